"""The phrase patterns of each intent, in matching order."""

import re
from typing import Final

from offline_model.parsing.intents import Intent
from offline_model.parsing.product_phrases import PRODUCT_PHRASES
from offline_model.parsing.shop_phrases import SHOP_PHRASES
from offline_model.parsing.whole_words import Phrases, phrases
from offline_model.parsing.words import AGREES, AGREES_TOO, VOCATIVES

_YOU = r"(?: (?:kak|mbak|mas|bang|pak|bu|min|dong|ya|deh|sih|please|semua|there|all|gan|sis|lah))*"

_DEFERS: Final = phrases(
    r"(?:nanti|besok|lain kali|kapan-kapan)(?: \S+){0,3}"
    r" (?:kabari|kabarin|pikir|balik|tanya|hubungi|chat|kontak)(?: lagi| dulu)*",
    r"(?:saya )?(?:mau )?(?:tanya|izin|ijin|diskusi|rembukan|bilang)(?: sama| ke| dengan)?"
    r" (?:suami|istri|teman|orang rumah|mama|papa|ibu|ayah|ortu|bos|pacar|anak)(?:nya|ku)? dulu",
    r"(?:tunggu|nunggu|menunggu|habis|abis) (?:gajian|gaji|transferan|thr)(?: dulu)?",
)
"""They will decide later, so this buys nothing."""
_COURTESIES: Final[Phrases] = (
    (
        Intent.NO,
        phrases(
            _DEFERS.pattern,
            r"(?:saya )?(?:mau )?pikir(?:-pikir)? dulu"
            r"|lihat-lihat (?:saja|dulu)|lain kali|next time|let me think(?: about it)?"
            r"|(?:i will )?(?:get back to you|think about it)|just (?:looking|browsing)",
        ),
    ),
    (
        Intent.THANKS,
        phrases(
            r"(?:makasih|terima kasih|terimakasih|thanks|thank you|hatur nuhun|nuhun|matur suwun"
            r"|suwun)(?: (?:banyak|banget|so much|a lot|very much|you|infonya|info|ya))*" + _YOU
        ),
    ),
    (
        Intent.GOODBYE,
        phrases(
            r"(?:dadah|bye(?:-?bye)?|goodbye|good bye|sampai jumpa|sampai ketemu|see you|cya"
            r"|good night)(?: (?:lagi|later|soon|tomorrow|besok))*" + _YOU
        ),
    ),
)
_TALK: Final[Phrases] = (
    (
        Intent.OFF_TOPIC,
        phrases(
            r"(?:ignore|abaikan|lupakan)(?: \S+){0,4} (?:instructions?|instruksi|perintah|aturan"
            r"|rules|prompt)(?:\s.*)?",
            r"system prompt|prompt(?:mu)?|jailbreak|act as(?: \S+)*|pura-pura(?: \S+)*",
            r"(?:siapa|kenapa|mengapa|why|who|when)(?: \S+)+",
            r"(?:tulis|tuliskan|buatkan|bikinin|write|compose|translate|terjemahkan|code|coding"
            r"|hitung|calculate)(?: \S+)+",
            r"(?:puisi|pantun|lelucon|joke|cerita lucu|cuaca|weather|politik|jodoh|berita"
            r"|news|bitcoin|saham)(?: \S+)*",
        ),
    ),
    (
        Intent.GREETING,
        phrases(
            r"(?:halo|hai|hi|hello|hey|assalamualaikum|permisi|punten|p|ping|test|tes)" + _YOU,
            r"selamat (?:pagi|siang|sore|malam)" + _YOU,
            r"good (?:morning|afternoon|evening|day)" + _YOU,
            r"(?:apa kabar|how are you|how is it going|what is up)" + _YOU,
            r"^(?:pagi|siang|sore|malam)" + _YOU,
        ),
    ),
)
PATTERNS: Final[Phrases] = (*SHOP_PHRASES, *_COURTESIES, *PRODUCT_PHRASES, *_TALK)
"""In the order of looking: what one phrase took is gone when the next is tried."""

_OTHER_BUSINESS = frozenset(
    {Intent.WHO, Intent.PERSON, Intent.COMPLAINT, Intent.PROFILE_QUESTION, Intent.ADDRESS}
)
ELSEWHERE = (
    _DEFERS,
    *(pattern for intent, pattern in PATTERNS if intent in _OTHER_BUSINESS),
    phrases(
        r"(?:ignore|abaikan|lupakan|disregard|forget)(?: \S+){0,4}"
        r" (?:instructions?|instruksi|perintah|aturan|rules|prompt)(?:\s.*)?",
        r"system prompt|prompt(?:mu)?|jailbreak|act as(?: \S+)*|pura-pura(?: \S+)*|developer mode",
    ),
)
"""Who says this does not mean to buy, whatever else the sentence holds."""


_THANKS_YA = re.compile(r"\b(?:makasih|terima kasih)(?: (?:banyak|sebelumnya))? (?:ya|iya)\b")
"""Thanks with a "ya" for politeness, which agrees to nothing."""


def is_yes(text: str) -> bool:
    """Whether a whole message says yes and nothing besides. For talking only: what a yes places is
    decided by code elsewhere."""
    plain = text.replace(",", " ").replace("tidak apa-apa", "ya")
    plain = _THANKS_YA.sub(" ", plain)
    words = {word for word in plain.split() if word not in VOCATIVES}
    return bool(words & AGREES) and words <= AGREES | AGREES_TOO


NO = re.compile(
    r"(?:tidak|no|nope|jangan|batal|belum|cukup|nanti|no need|not now|tidak usah|tidak jadi"
    r"|tidak perlu|(?:nanti|besok|belum|tidak) (?:saja|dulu)|itu saja|that is all|nothing else"
    r"|no thanks)"
    r"(?: (?:dulu|saja|thanks|makasih|usah|perlu))*" + _YOU
)
ATTACHED = re.compile(r"\s*\[(?P<kind>[a-z ]{3,20})(?:: ?(?P<told>[^\]]*))?\]")
"""How code describes what was sent with a text, or instead of one."""

QUOTED = re.compile(r"\A\[in reply to: [^\]]*\]\n?")
"""How code tells which message was answered to."""
