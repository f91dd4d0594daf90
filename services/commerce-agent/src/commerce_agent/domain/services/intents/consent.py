"""Verification of a consent that the model recognised, such as "oke kak, saya ambil jam 4 ya".

The code does not try to understand every way of saying yes. It removes harmless details (a time, a
name, a request for the payment link) and searches the rest for an objection: a question, a
negation, a condition, a delay, a number, another place. Every clause must also be such a detail or
part of the model's quote, so a yes cannot be picked out of an objection. A false positive costs one
more question; a false negative would place an unwanted order.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from enum import StrEnum
from typing import Final

from commerce_agent.domain.services.intents.order_confirmation import (
    agrees,
    unknown_words,
    without_restated,
)
from commerce_agent.domain.services.intents.thanks import is_courtesy
from commerce_agent.domain.services.reply_check.visible_text import visible_text
from commerce_agent.domain.services.text.number_words import find_numbers

MAX_LENGTH: Final = 400
"""Characters. A longer message says more than a yes and a few details."""


class Objection(StrEnum):
    """The reason a message is not an unconditional yes."""

    REFUSAL = "refusal"
    DOUBT = "doubt"
    POSTPONEMENT = "postponement"
    CHANGE = "change"


@dataclass(frozen=True, slots=True, kw_only=True)
class Terms:
    """The parts of a recap that a customer may repeat without changing anything."""

    code: str = ""
    delivery: str = ""
    address: str = ""
    product: str = ""
    """The name of the order's only line. Naming one of several lines may mean "only that one"."""
    numbers: frozenset[int] = frozenset()
    """The total, and the quantity if the order has a single line."""


def _any(*patterns: str) -> re.Pattern[str]:
    return re.compile(rf"(?<![\w'])(?:{'|'.join(patterns)})(?![\w'])")


_NOT: Final = r"tidak|tdk|tak|n?d?ga+k?|e?ngg?a+k?|ndak|kagak|gk|g"
_COUNT: Final = (
    r"(?:\d{1,2}|satu|dua|tiga|empat|lima|enam|tujuh|delapan|sembilan|sepuluh|sebelas"
    r"|one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve)(?: belas)?"
)
_TIME: Final = _any(
    rf"(?:jam|jm|pukul|pkl|tanggal|tgl|at|around|by|before|after) ?(?:setengah |half past )?"
    rf"{_COUNT}(?:[.:]\d\d)?(?: ?-?(?:an|am|pm))?",
    rf"\d{{1,2}}[.:][0-5]\d(?: ?[ap]m)?|{_COUNT} ?(?:[ap]m|o'?clock)",
    rf"(?:{_COUNT}|setengah|half an) ?(?:menit(?:an)?|mnt|jam|minutes?|mins?|hours?)(?: lagi)?",
)
_NAME_LABEL: Final = (
    r"atas nama|a\.n\.?|a/n|nama(?:nya| saya| aku)|under(?: the name(?: of)?)?|name(?: is|'s)"
)
_NAME: Final = re.compile(rf"(?<![\w'])(?:{_NAME_LABEL}|^an |^for ):? *\w+(?: \w+)?")
_PHONE: Final = re.compile(r"(?:\b(?:no|nomor)\b\.? (?:hp |wa )?)?(?:\+62|\b0)8[\d -]{7,14}\d")
_PAY: Final = r"(?:link|tautan|qris|rekening|(?:pem)?bayar(?:an)?|transfer|tf|pay(?:ment)?)(?:nya)?"
_HOW_TO_PAY: Final = _any(
    r"(?:(?:bisa|boleh|(?:can|could) you)(?: tolong| please)? )?"
    rf"(?:minta|kirim(?:kan|in)?|kasih|send(?: me)?|share)(?: the)?(?: aja| saja)?(?: {_PAY})+"
    r"(?: ya| kak| dong| please)*\??",
    rf"(?:{_PAY} )+(?:ke |di |lewat )?(?:mana|kemana|dimana|gimana|gmn|bagaimana)(?: \w+)?\??",
    rf"(?:mana|gimana|gmn|bagaimana)(?: cara)?(?: {_PAY})+(?: \w+)?\??",
    r"(?:how|where) (?:do|can|should) i pay\??|where(?:'s| is) the (?:payment )?link\??",
)
_IDIOM: Final = _any(
    rf"(?:{_NOT})(?: ada)?(?: yang| yg)? (?:masalah|apa[- ]apa|papa|tambahan|perubahan|diubah)",
    rf"(?:{_NOT}) (?:sabar|pak(?:e|ai) lama)|(?:kalau|kalo|klo) (?:be)?gitu|(?:saya|aku) tunggu",
    r"no (?:problem|worries|changes?)|can'?t wait|why not|nothing else|(?:makasih|kasih) juga",
    r"cuman? itu|only that",
)
"""Idioms that contain an objection keyword but do not object."""

_OBJECTION_PATTERNS: Final = {
    Objection.REFUSAL: _any(
        rf"(?:{_NOT})(?:jadi|usah|mau|bisa)?|bukan|belum|blm|jangan|jgn|ogah|males|malas|salah",
        r"lupa(?:kan|in)|(?:tempat|toko) lain|i'll pass|elsewhere",
        r"(?:di)?(?:batal|cancel)\w*|no|nope|not|never|\w+n't|dont|wont|cant|wrong|skip|forget",
    ),
    Objection.POSTPONEMENT: _any(
        r"dulu|dlu|dl|[tn]unggu|(?:se)?be?nta?r|tunda|tahan|(?:di|ku)?kabar(?:i|in)",
        r"lain (?:kali|waktu|hari)|(?:lihat|liat)(?:2|[- ]liha?a?t)|putus\w*|diskusi\w*|banding\w*",
        r"kapan(?:2|[- ]kapan)|gajian",
        r"wait|hold|let (?:me|you)|lemme|get back|(?:next|another) time",
        r"decide|sleep on|(?:talk|speak) (?:to|with)|check with|a (?:minute|moment|sec(?:ond)?)",
    ),
    Objection.CHANGE: _any(
        r"(?:di|n)?(?:t?ambah|ganti|r?ubah|kurang|hapus|tukar|tuker|pindah)\w*|lagi|lg|juga|jg",
        r"sekalian|tanpa|add|change[ds]?|instead|remove|drop|swap|switch|make (?:it|that)",
        r"more|less",
        r"another|also|too|plus|extra|without|double|dobel|setengah\w*",
        r"(?:se)?lusin|dozen|diskon\w*|discount",
        r"gratis|free|nego|potong\w*|ongkir\w*|voucher|promo|\w*murah\w*|cheap\w*",
    ),
    Objection.DOUBT: _any(
        r"^(?:\w+ )?kok|(?:te)?tapi|tp|cuman?|hanya|asal(?:kan)?|kalau|kalo|klo|kl|jika",
        r"kecuali|atau|tergantung",
        r"but|if|unless|except|only|provided|(?:al)?though|as long as|or|depends",
        r"mungkin|kayak?nya|sepertinya|ragu|bingung|[pm]ikir\w*",
        r"timbang\w*|ta?nya?\w*|h+m+|e+m+|u+m+",
        r"maybe|perhaps|probably|might|think\w*|guess|unsure|ask|\w*mahal\w*|expensive|pric[ey]+",
        r"apa(?:kah)?|berapa|brp|kenapa|kapan|gimana|(?:di|ke)?mana|bisa(?:kah)? \w+",
        r"what|why|when|where|how|which|(?:can|could|do) (?:i|you|we)|is (?:it|there|that)",
    ),
}
_DOUBT_SYMBOLS: Final = frozenset("?？👎❌✖🚫🤔🙅✋")
_LATER: Final = _any(r"nanti|nnti|nti|e?nta?r|tar|besok|bsk|lusa|depan|later|tomorrow|tonight|next")
_PICK_UP: Final = _any(
    r"(?:di|ku|ng)?(?:ambil|jemput)(?:nya)?|mampir|datang|dateng|ke ?(?:sana|situ|toko)",
    r"samp(?:ai|e)(?= \d| jam| sekitar)|nyampe|tiba|otw|meluncur|arrive|on (?:my|the) way",
    r"pick(?:ing)?(?: \w+)? ?up|collect|come|(?:drop|stop|swing) by|be there",
    r"see you (?:at|in|around|soon)",
)
_SELF_PICK_UP: Final = _any(
    r"(?:di|ku)?ambil (?:sendiri|langsung|di|ke|aja|saja|jam|nanti|besok)|diambil|jemput|mampir",
    r"pick(?:ing)?(?: \w+)? ?up|collect",
)
"""Narrower than `_PICK_UP`: "saya ambil" alone also means "I'll take it"."""
_SHIPPING: Final = _any(
    r"(?:di)?(?:kirim|antar|anter)\w*|gosend|gojek|ojol|kurir|deliver\w*|ship\w*|send|bring"
)
_ADDRESS: Final = _any(
    r"jl|jln|jalan \w+ \d+|gang|gg|alamat\w* (?!(?:sudah|udah|benar|bener|betul))\w+|street|road",
    r"(?:new|other|different) address|https?|www",
)
_PLACE: Final = _any(r"(?:ke|di) \w+|ke(?:kantor|rumah)|(?:to|at) (?!go|pay|me\b|order)\w+")
_THE_ORDER: Final = _any(r"pesanan\w*|order(?:an)?nya|orderan|ringkasan\w*|(?:the|my|that) order")
_DIGIT_IN_WORD: Final = re.compile(r"\b(?!rp)[a-z]+\d|\d(?!rb|ribu|k\b)[a-z]")
_APPROVAL: Final = _any(r"(?:sounds|looks|all|that's) (?:good|great|fine)|^great")
_DECIDES_LATER: Final = _any(r"(?:saya|aku|i'll|will) (?:konfirmasi|confirm|pesan|order)")
_FILLER: Final = _any(
    r"pagi|siang|sore|malam|hari \w+|ini|nanti|sekitar|kira-kira|buat|untuk|wib|total\w*",
    r"pakai|pake|dengan|pay",
    r"morning|afternoon|evening|today|noon|for|in|around|about|will|i'd|like|to|put|[a-z]*\d\w*",
)
"""Words around a time, a total or a payment method."""
_CLAUSE_END: Final = re.compile(
    r"[,;!\n]|(?<!\ba)(?<!\ba\.n)(?<!\bjl)(?<!\bjln)\.(?!\d)", re.IGNORECASE
)
_WORD: Final = re.compile(r"[^\W_]+")


def find_objection(text: str, terms: Terms) -> Objection | None:
    """Return the first sign that the customer is not agreeing to the recap as it stands."""
    message = _plain(text)
    if len(message) > MAX_LENGTH:
        return Objection.DOUBT
    for clause in _clauses(_PHONE.sub(" ", message)):
        if (found := _objection_in(clause, terms)) is not None:
            return found
    return None


def is_quote(quote: str, text: str) -> bool:
    """Check that the quoted words occur in the text in order, ignoring case and punctuation."""
    words, whole = (" ".join(_WORD.findall(_plain(each))) for each in (quote, text))
    if not words:  # an emoji
        return bool(quote.strip()) and _plain(quote) in _plain(text)
    return f" {words} " in f" {whole} "


def has_yes(text: str, terms: Terms) -> bool:
    """Check whether a clause starts with a yes that code can recognise without the model."""
    return bool(_APPROVAL.search(_plain(text))) or any(
        _agrees(" ".join(words[:length]), terms)
        for words in map(str.split, _clauses(_plain(text)))
        for length in range(1, min(len(words), 5) + 1)
    )


def unquoted_remarks(text: str, quote: str, terms: Terms) -> list[str]:
    """Return the clauses that code cannot classify and that the model has not quoted as consent."""
    repeated = set(_WORD.findall(f"{terms.product} {terms.address}".lower()))
    return [
        clause
        for clause in _clauses(_PHONE.sub(" ", _plain(text)))
        if not (_NAME.search(clause) or _PICK_UP.search(clause) or _SHIPPING.search(clause))
        and not is_courtesy(clause)
        and any(
            word.removesuffix("nya") not in repeated and not is_quote(word, quote)
            for word in _unexplained(clause, terms)
        )
    ]


def refers_to_order(text: str) -> bool:
    """Check whether a yes says what it is for: the order, paying for it, or when to collect it."""
    message = _plain(text)
    is_handover = _TIME.search(message) and (_PICK_UP.search(message) or _SHIPPING.search(message))
    return bool(is_handover or _THE_ORDER.search(message) or _HOW_TO_PAY.search(message))


def details(text: str, terms: Terms) -> list[str]:
    """Return the clauses that say more than yes, as typed: a pick-up time, a name, a request."""
    return [
        clause
        for clause in _clauses(visible_text(text))
        if not is_courtesy(clause)
        and (_TIME.search(_plain(clause)) or unknown_words(_rest(_plain(clause), terms)))
    ]


def other_words(text: str, terms: Terms) -> list[str]:
    """Return the words that may name a product: all but assent, times and the customer's name."""
    rest = (_rest(_TIME.sub(" ", _NAME.sub(" ", each)), terms) for each in _clauses(_plain(text)))
    return [word for clause in rest for word in unknown_words(clause) if "'" not in word]


def _objection_in(clause: str, terms: Terms) -> Objection | None:
    is_about_handover = _PICK_UP.search(clause) or _SHIPPING.search(_HOW_TO_PAY.sub(" ", clause))
    is_later = _LATER.search(clause) and not _is_only_a_time(clause, terms)
    if (is_later and not is_about_handover) or (
        _TIME.search(clause) and _DECIDES_LATER.search(clause) and not is_about_handover
    ):
        return Objection.POSTPONEMENT
    rest = _rest(_TIME.sub(" ", clause), terms)
    for objection, pattern in _OBJECTION_PATTERNS.items():
        if pattern.search(rest):
            return objection
    if _DOUBT_SYMBOLS.intersection(rest):
        return Objection.DOUBT
    has_other_number = any(each.value not in terms.numbers for each in find_numbers(rest))
    if has_other_number or _DIGIT_IN_WORD.search(rest) or _changes_delivery(clause, rest, terms):
        return Objection.CHANGE
    return None


def _is_only_a_time(clause: str, terms: Terms) -> bool:
    return bool(_TIME.search(clause)) and not _unexplained(clause, terms)


def _unexplained(clause: str, terms: Terms) -> list[str]:
    """Return a clause's words that are not assent, a time or a payment method."""
    return unknown_words(_FILLER.sub(" ", _rest(_TIME.sub(" ", clause), terms)))


def _changes_delivery(clause: str, rest: str, terms: Terms) -> bool:
    """Check whether the clause names another delivery method or address than the recap."""
    if terms.delivery == "shipping":
        return bool(_SELF_PICK_UP.search(clause) or _ADDRESS.search(rest) or _PLACE.search(rest))
    return bool(terms.delivery and (_SHIPPING.search(rest) or _ADDRESS.search(rest)))


def _rest(clause: str, terms: Terms) -> str:
    """Strip idioms, requests to pay, and repetitions of the recap from a clause."""
    rest = _IDIOM.sub(" ", _HOW_TO_PAY.sub(" ", clause))
    if terms.code:
        rest = re.sub(rf"\b{terms.code.lower()}\b", " ", rest)
    return without_restated(rest, terms.delivery, terms.address)


def _agrees(text: str, terms: Terms) -> bool:
    return agrees(text, terms.code, terms.delivery, terms.address)


def _clauses(text: str) -> Iterator[str]:
    return filter(None, (" ".join(each.split()) for each in _CLAUSE_END.split(text)))


def _plain(text: str) -> str:
    return visible_text(text).strip().lower()
