"""Text normalisation: tokenise a message, expand slang and correct typos."""

import re
import unicodedata
from dataclasses import dataclass
from difflib import get_close_matches

from offline_model.parsing import lexicon
from offline_model.parsing.quantities import join_measures

_TOKEN = re.compile(
    r"\d+(?:[.,]\d+)?(?:x\d+(?:[.,]\d+)?)+|\d+(?:[.,]\d+)+(?:(?:kg|l|m)\b)?"
    r"|[^\W_]+(?:['’-][^\W_]+)*|[,&+]"
)
_THREE_OR_MORE = re.compile(r"(.)\1{2,}")
_JOINED_PREPOSITION = re.compile(
    r"\b(di|ke)(toko|tempat|sana|sini|situ|rumah|kantor|kos|kost|kosan|outlet|gerai|lokasi"
    r"|alamat|jalan"
    r"|jl|dalam|depan|proyek|gudang|ruko|warung|kedai|cafe|kafe)(?=nya\b|ku\b|\b)"
)
"""A preposition typed without its space: "ditempat"."""
_CONTEXT_REWRITES = (
    (re.compile(r"\bku(?=(?:ambil|jemput|pes[ae]n|beli|bayar|tunggu|transfer)\b)"), "saya "),
    (re.compile(r"(?<!\S)\+ ?(?=\d{1,2}\b(?! ?\d))"), "tambah "),
    (re.compile(r"\bno\.? ?rek(?:ening)?(?: ?nya)?\b(?: berapa| brp)?"), "nomor rekening"),
    (re.compile(r"\btanggal merah\b"), "hari libur"),
    (re.compile(r"\btanah liat\b"), "tanah-liat"),
    (re.compile(r"\bwith (?=(?:an?|one|two|three|some|\d+) )"), "and "),
    (re.compile(r"(?<=[a-z]{3}) nya\b"), "nya"),
    (re.compile(r"(\d+) ?(?:rb|ribu|k) ?(?=mah\b)"), r"\g<1>000 "),
    (re.compile(r"\bkrim (?=ke\b)"), "kirim "),
    (
        re.compile(
            r"\bgas(?= \d| (?:elpiji|lpg|melon|ijo|hijau|ada|habis|kosong|ready|isi|tabung)\b)"
            r"|(?<=\btabung )gas\b|(?<=\d )gas\b"
        ),
        "elpiji",
    ),
    (re.compile(r"\btahu isi\b"), "tahu-isi"),
    (re.compile(r"\btahu(?= \d)|(?<=\d )tahu\b|\btahu(?= (?:tempe|goreng|bulat|putih)\b)"), "tofu"),
    (
        re.compile(r"\bkok(?= \d+(?: (?:slop|pcs|buah|biji|lusin|set|dan|sama)\b|[.!]*$|[,\n]))"),
        "shuttlecock",
    ),
    (re.compile(r"\btak? (?=ambil|jupuk|pesen|beli|bayar|tunggu|transfer|tf\b)"), "saya "),
    (re.compile(r"\bka (?=toko|proyek|bumi|imah|rumah|kantor|jalan|jl|dieu|ditu)"), "ke "),
    (
        re.compile(r"\b(?:paling|ter) ?(?:banyak|besar|gede|panjang|tinggi)\b(?: isinya)?"),
        "terbesar",
    ),
    (re.compile(r"\b(?:paling|ter) ?(?:sedikit|dikit|kecil|pendek)\b(?: isinya)?"), "terkecil"),
    (re.compile(r"\bdua ?dua ?nya\b"), "keduanya"),
    (
        re.compile(r"\b(?:usb[ -]?|type[ -]?)?c (?:to|ke|2) (?:usb[ -]?|type[ -]?)?c\b"),
        "type-c type-c",
    ),
    (re.compile(r"\busb[ -]?c\b"), "type-c"),
    (re.compile(r"\b(?:yang|yg) ada (?=\w{3,}nya\b)"), "yang "),
    (re.compile(r"^\W*(?:yg |yang )?item\W*$"), "yang hitam"),
    (re.compile(r"\bitem(?= (?:aja|saja|deh|dong|ada|satu|dua|\d))|(?<=warna )item\b"), "hitam"),
    (
        re.compile(
            r"^(\W*(?:\w+ )?)teh(?= (?:mau|pes[ae]n(?:an)?|order(?:an)?|kalau|kalo|klo|ini|itu"
            r"|yang|yg|tolong|minta|bisa|boleh|jadi|kirim|alamat|ongkir|udah|udh|sudah|ada|beli"
            r"|saya|aku|bener|punten)\b)"
        ),
        r"\1",
    ),
    (
        re.compile(
            r"\b(dong|deh|ya|yah|nih|atuh|euy|lagi|lama|hari|kan|ga|gak|brp|berapa|apa|mana|aja|saja)"
            r" teh\b(?! ?\w)"
        ),
        r"\1",
    ),
    (re.compile(r"\bberdua\b"), "2 orang"),
    (re.compile(r"\bbertiga\b"), "3 orang"),
    (re.compile(r"\b(?:apa (?:itu )?nama(?:nya)?|itu l[ou]h)\b"), " "),
)
"""Context-dependent rewrites: "tak ambil" is Javanese for "I'll fetch it"."""
_SUNDANESE = re.compile(
    r"\b(?:punten|hoyong|hayang|aya|nuhun|muhun|abdi|teu|sabaraha|dicandak|meser|leres|mah|atuh"
    r"|hiji|dinya)\b"
)
_SUNDANESE_POSSESSIVE = re.compile(r"\b(\w{4,})na\b")
"""Sundanese for "-nya"."""
_TEH_VOCATIVE = re.compile(r"(?<!\d )\bteh\b(?! tarik| manis| melati| hijau| botol)")
"""In Sundanese "teh" is a form of address or a filler; elsewhere it is tea."""
_MAKASSARESE = re.compile(r"\b(?:sa|tabe|kodong|tokota|adaji|adami)\b")
_PARTICLE = re.compile(
    r"\b(?:mi|ji|pi|ki|nah)\b(?! (?:goreng|ayam|kuah|rebus|telur|instan|kering))"
)
"""Makassarese particles: "ambil mi dua" orders two, while elsewhere "mi" is noodles."""
_GLUED = re.compile(r"(?<![\w.,/-])(\d{1,4})([a-z]{2,})\b")
_DOUBLED = re.compile(r"^([^\W\d_]{3,})2(nya)?$")
_KNOWN = lexicon.INDONESIAN | lexicon.ENGLISH | lexicon.FOOD | lexicon.FILLER | set(lexicon.SLANG)
_VOWELS = re.compile("[aeiou]")
_SHORTENED = {
    short: word
    for word in sorted(lexicon.INDONESIAN_TALK, key=len, reverse=True)
    for short in (_VOWELS.sub("", word), _VOWELS.sub("", word).replace("ng", "g"))
    if len(short) > 2
}
"""Common words indexed by their consonants, to expand "nnti", "jgn" and "smpe"."""
MAX_MESSAGE_LENGTH = 1000
"""Messages are truncated to this many characters before parsing."""


@dataclass(frozen=True, slots=True)
class Utterance:
    """A message as normalised words."""

    words: tuple[str, ...]

    @property
    def text(self) -> str:
        return " ".join(self.words)


def read(message: str) -> Utterance:
    """Normalise a message into the vocabulary that the patterns use."""
    # Truncate twice: NFKC can expand one ligature to eighteen characters.
    plain = (
        unicodedata.normalize("NFKC", message[:MAX_MESSAGE_LENGTH])[:MAX_MESSAGE_LENGTH]
        .lower()
        .replace("’", "'")
    )
    if _SUNDANESE.search(plain):
        plain = _SUNDANESE_POSSESSIVE.sub(r"\1nya", _TEH_VOCATIVE.sub(" ", plain))
    if _MAKASSARESE.search(plain):
        plain = _PARTICLE.sub(" ", plain)
    plain = _JOINED_PREPOSITION.sub(r"\1 \2", lexicon.EMOJI.sub(" ", plain))
    for written, replacement in _CONTEXT_REWRITES:
        plain = written.sub(replacement, plain)
    plain = _GLUED.sub(_split_number, join_measures(plain))
    words: list[str] = []
    for token in _TOKEN.findall(plain):
        words.extend(_normalise_token(token).split())
    return Utterance(words=tuple(words))


def _split_number(match: re.Match[str]) -> str:
    """Split "5pcs" and "2aja" into two words, but not "70gsm"."""
    word = lexicon.SLANG.get(match[2], match[2])
    return (
        f"{match[1]} {match[2]}" if word in lexicon.COUNTERS or word in lexicon.FILLER else match[0]
    )


def language_of(utterance: Utterance) -> str | None:
    """Detect ``id`` or ``en``; return ``None`` on a tie."""
    lead = sum((word in lexicon.INDONESIAN) - (word in lexicon.ENGLISH) for word in utterance.words)
    if lead == 0:
        return None
    return "id" if lead > 0 else "en"


def _normalise_token(token: str) -> str:
    if not token[0].isalpha():
        return token
    word = _unstretch(token)
    if word not in lexicon.SLANG and (doubled := _DOUBLED.match(word)):
        word = doubled[1]  # "roti2" is how "roti-roti" is typed
    if word in lexicon.SLANG:
        return lexicon.SLANG[word]
    if (stem := word.removesuffix("nya")) != word and stem in lexicon.SLANG:
        return f"{lexicon.SLANG[stem]}nya"  # "telornya"
    if word in _KNOWN:
        return word
    if (whole := _SHORTENED.get(_VOWELS.sub("", word))) and _is_shortened(word, whole):
        return whole
    if len(word) < 5:
        return word
    close = get_close_matches(word, lexicon.TYPO_TARGETS, n=1, cutoff=0.86)
    return close[0] if close else word


def _is_shortened(word: str, whole: str) -> bool:
    """Check whether ``word`` is ``whole`` with some inner letters left out."""
    letters = iter(whole)
    is_within = len(word) < len(whole) and all(letter in letters for letter in word)
    return is_within and (word[0], word[-1]) == (whole[0], whole[-1])


def _unstretch(token: str) -> str:
    """Collapse repeated letters ("haloooo"), preferring a known spelling."""
    if token in _KNOWN:
        return token
    twice = _THREE_OR_MORE.sub(r"\1\1", token)
    once = _THREE_OR_MORE.sub(r"\1", token)
    for candidate in (twice, once, re.sub(r"(.)\1+$", r"\1", once)):
        if candidate in _KNOWN:
            return candidate
    return once
