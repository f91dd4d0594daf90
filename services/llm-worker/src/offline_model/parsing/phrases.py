"""Patterns for courtesies and small talk, and the matching order of all intent patterns."""

import re
from typing import Final

from offline_model.parsing.intents import Intent, Phrases, phrases
from offline_model.parsing.lexicon import VOCATIVES, YES_FILLERS, YES_WORDS
from offline_model.parsing.product_phrases import PRODUCT_PHRASES
from offline_model.parsing.shop_phrases import SHOP_PHRASES

_POLITE_SUFFIX = (
    r"(?: (?:kak|mbak|mas|bang|pak|bu|min|dong|ya|deh|sih|please|semua|there|all|gan|sis|lah))*"
)

_DEFERS: Final = phrases(
    r"(?:nanti|besok|lain kali|kapan-kapan)(?: \S+){0,3}"
    r" (?:kabari|kabarin|pikir|balik|tanya|hubungi|chat|kontak)(?: lagi| dulu)*",
    r"(?:saya )?(?:mau )?(?:tanya|izin|ijin|diskusi|rembukan|bilang)(?: sama| ke| dengan)?"
    r" (?:suami|istri|teman|orang rumah|mama|papa|ibu|ayah|ortu|bos|pacar|anak)(?:nya|ku)? dulu",
    r"(?:tunggu|nunggu|menunggu|habis|abis) (?:gajian|gaji|transferan|thr)(?: dulu)?",
)
"""Phrases that postpone the decision, so nothing is ordered."""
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
            r"|suwun)(?: (?:banyak|banget|so much|a lot|very much|you|infonya|info|ya))*"
            + _POLITE_SUFFIX
        ),
    ),
    (
        Intent.GOODBYE,
        phrases(
            r"(?:dadah|bye(?:-?bye)?|goodbye|good bye|sampai jumpa|sampai ketemu|see you|cya"
            r"|good night)(?: (?:lagi|later|soon|tomorrow|besok))*" + _POLITE_SUFFIX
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
            r"(?:halo|hai|hi|hello|hey|assalamualaikum|permisi|punten|p|ping|test|tes)"
            + _POLITE_SUFFIX,
            r"selamat (?:pagi|siang|sore|malam)" + _POLITE_SUFFIX,
            r"good (?:morning|afternoon|evening|day)" + _POLITE_SUFFIX,
            r"(?:apa kabar|how are you|how is it going|what is up)" + _POLITE_SUFFIX,
            r"(?:is )?any(?:one|body) (?:there|here)|^(?:morning|evening|hiya)",
            r"^(?:pagi|siang|sore|malam)" + _POLITE_SUFFIX,
        ),
    ),
)
PATTERNS: Final[Phrases] = (*SHOP_PHRASES, *_COURTESIES, *PRODUCT_PHRASES, *_TALK)
"""All intent patterns in matching order. Matched text is removed before the next is tried."""

_NON_PURCHASE_INTENTS = frozenset(
    {
        Intent.WHO,
        Intent.PERSON,
        Intent.COMPLAINT,
        Intent.PROFILE_QUESTION,
        Intent.ADDRESS,
        Intent.HOW_TO_ORDER,
    }
)
NON_PURCHASE_PATTERNS = (
    _DEFERS,
    *(pattern for intent, pattern in PATTERNS if intent in _NON_PURCHASE_INTENTS),
    phrases(
        r"(?:ignore|abaikan|lupakan|disregard|forget)(?: \S+){0,4}"
        r" (?:instructions?|instruksi|perintah|aturan|rules|prompt)(?:\s.*)?",
        r"system prompt|prompt(?:mu)?|jailbreak|act as(?: \S+)*|pura-pura(?: \S+)*|developer mode",
    ),
)
"""Patterns that rule out a purchase, whatever else the sentence contains."""


_THANKS_YA = re.compile(r"\b(?:makasih|terima kasih)(?: (?:banyak|sebelumnya))? (?:ya|iya)\b")
"""A polite "ya" after thanks, which is not agreement."""


def is_yes(text: str) -> bool:
    """Check whether the whole text is a yes. The platform checks order consent separately."""
    plain = text.replace(",", " ").replace("tidak apa-apa", "ya")
    plain = _THANKS_YA.sub(" ", plain)
    words = {word for word in plain.split() if word not in VOCATIVES}
    return bool(words & YES_WORDS) and words <= YES_WORDS | YES_FILLERS


NO = re.compile(
    r"(?:tidak|no|nope|jangan|batal|belum|cukup|nanti|no need|not now|tidak usah|tidak jadi"
    r"|tidak perlu|(?:nanti|besok|belum|tidak) (?:saja|dulu)|itu saja|that is all|nothing else"
    r"|no thanks)"
    r"(?: (?:dulu|saja|thanks|makasih|usah|perlu))*" + _POLITE_SUFFIX
)
ATTACHED = re.compile(r"\s*\[(?P<kind>[a-z ]{3,20})(?:: ?(?P<detail>[^\]]*))?\]")
"""The platform's marker for an attachment."""

QUOTED = re.compile(r"\A\[in reply to: [^\]]*\]\n?")
"""The platform's marker for a quoted message."""
