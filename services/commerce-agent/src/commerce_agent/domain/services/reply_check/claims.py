"""Detection of claims in free text, such as a note: values, and "paid", "free" or "sent"."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from enum import StrEnum

from commerce_agent.domain.services.reply_check.scan import scan
from commerce_agent.domain.services.text.number_words import NumberMatch
from commerce_agent.domain.value_objects.replies import FactKind


class ClaimKind(StrEnum):
    """The kind of claim that a sentence makes."""

    FREE = "free"
    DISCOUNT = "discount"
    PAID = "paid"
    REFUND = "refund"
    ORDERED = "ordered"
    PREPARED = "prepared"
    SENT = "sent"
    CANCELLED = "cancelled"
    DELIVERED = "delivered"


@dataclass(frozen=True, slots=True)
class ClaimMatch:
    """A claim found in a text."""

    promise: ClaimKind
    text: str


@dataclass(frozen=True, slots=True)
class Claim:
    """A statement that needs a supporting fact of one of the ``kinds``."""

    kinds: frozenset[FactKind]
    kind: FactKind
    value: str
    text: str


def _pattern(text: str) -> re.Pattern[str]:
    """Compile a verbose, case-insensitive pattern; ``~`` matches a gap of up to four words."""
    return re.compile(text.replace("~", r"(?:\s\w+){0,4}\s"), re.IGNORECASE | re.VERBOSE)


def _has_happened(done: str, doing: str, english: str, *, also: str = "") -> re.Pattern[str]:
    """Build a pattern for order status claims: "pesanan sudah dikirim", "I've shipped it"."""
    order = r"\b(?:pesanan|order|orderan|paket|barang)\w*"
    return _pattern(
        rf"""
        {order}(?:\s\w+){{0,3}}\s(?:sudah|telah|berhasil|udah|sedang|lagi)(?:\s\w+){{0,2}}\s
            (?:{done} | (?:kami|saya)\s(?:{doing})\w*)\b
        | \b(?:order|parcel|package)(?:\s\w+){{0,3}}\s(?:(?:has|have)\sbeen|is|was|been)
            \s(?:\w+\s)?(?:{english})\b
        | \bI(?:'ve|\shave)\s(?:\w+\s){{0,2}}(?:{english})\b
        {also}
        """
    )


_PATTERNS: dict[ClaimKind, re.Pattern[str]] = {
    ClaimKind.FREE: _pattern(
        r"""
        \b(?: gratis\w* | cuma-cuma | bebas\s(?:biaya|ongkir|ongkos|bayar) | tanpa\sbiaya
            | complimentary | on\sthe\shouse | free\sof\scharge | for\sfree
            | no\s(?:extra\s)?charge )\b
        | (?<![\w-]) (?<!feel\s)(?<!sugar\s)(?<!gluten\s)(?<!dairy\s)(?<!lactose\s)(?<!fat\s)
          (?<!caffeine\s)(?<!nut\s)(?<!egg\s)
          free\b (?! -\w | \s(?:range|time|to|from|wi-?fi|if|when)\b )
        | \b(?: buy\s\w+\sget\s\w+ | beli\s\w+\s(?:dapat|gratis|free)\s\w+ | half[ -]price
            | (?:setengah|separuh)\sharga
            | (?:tidak|tak|nggak|gak|ga)\s(?:perlu|usah)\s(?:mem)?bayar
            | (?:no|don't)\sneed\sto\spay )\b
        """
    ),
    ClaimKind.DISCOUNT: _pattern(
        r"""
        \b(?: diskon\w* | discount\w* | potongan(?:\sharga)? | cash\s?back | promo\w* | voucher\w*
            | kupon | coupon | hemat | off | sale | korting )\b
        """
    ),
    ClaimKind.PAID: _pattern(
        r"""
        \blunas\b | \b(?-i:PAID)\b
        | \b(?:sudah|telah|udah|berhasil)\s(?:di|ter|mem)?bayar\w*
        | \b(?:pembayaran|transfer)\w*~(?:diterima|masuk|berhasil|sukses|selesai|lunas
            |terkonfirmasi|dikonfirmasi|terverifikasi|kami\sterima)\b
        | \bpayment~(?:received|confirmed|successful|completed?|cleared|accepted|verified|through)\b
        | \b(?:received|got|confirmed)(?:\s\w+){0,2}\spayment\b
        | \b(?:is|are|been|was|fully|already)\spaid\b | \bpaid\sin\sfull\b
        """
    ),
    ClaimKind.REFUND: _pattern(
        r"""
        \brefund\w* | \bmoney[ -]back\b | \bpengembalian\s(?:dana|uang)\b
        | \b(?:uang|dana)\w*(?:\s\w+){0,2}\s(?:(?:di)?kembali\w*|balik)
        | \bkembalikan\s(?:uang|dana)\w*
        """
    ),
    ClaimKind.ORDERED: _has_happened(
        r"dibuat | dicatat | catat | dikonfirmasi | masuk | diterima",
        r"buat | catat | terima | konfirmasi",
        r"placed | confirmed | created | ordered",
        also=r"""
        | \b(?:sudah|telah|berhasil)\s(?:\w+\s){0,2}(?:pesankan|orderkan|catatkan
            |buatkan\spesanan)\b
        | \b(?:pesanan|order|orderan|paket)\w*\s(?:dikonfirmasi|terkonfirmasi|berhasil
            |confirmed|placed)\b
        """,
    ),
    ClaimKind.PREPARED: _has_happened(
        r"diproses | proses | disiapkan | siap | dikemas",
        r"proses | siap | kemas",
        r"processed | prepared | packed | ready",
    ),
    ClaimKind.SENT: _has_happened(
        r"dikirim | diantar | dalam\sperjalanan | otw | sampai",
        r"kirim | antar",
        r"shipped | sent | dispatched | delivered | on\s(?:its|the)\sway",
        also=r"| \b(?:pesanan|order|orderan|paket)\w*\s(?:otw|shipped)\b",
    ),
    ClaimKind.CANCELLED: _has_happened(r"dibatalkan | batal", r"batal", r"cancell?ed"),
}
_HAPPENED = frozenset(
    {ClaimKind.PAID, ClaimKind.ORDERED, ClaimKind.PREPARED, ClaimKind.SENT, ClaimKind.CANCELLED}
)
"""Claims of completed actions. In a question or a condition they do not count."""
_OFFER = _pattern(
    r"""
    \d\s?(?:%|persen|percent) | \bRp | \b\d+\s?(?:rb|ribu|k)\b
    | \b(?: ada | adakan | dapat | dapatkan | dpt | beri\w* | kasih | kasi | pakai | gunakan
        | berlaku | spesial | khusus | sedang | lagi | get | gets | have | has | offer\w* | give
        | giving | use | apply | applied | enjoy | special | with | there(?:'s|\sis|\sare) | now )\b
    """
)
_NO_OFFER = _pattern(
    r"""
    \b(?: for\ssale | on\ssale\snow\sat | take[ -]?off | drop[ -]?off | day\soff
        | off[ -](?:the|menu|peak|to) | turn(?:ed)?\soff | hemat\s(?:waktu|tempat|energi|listrik)
        | sale\sprice )\b
    """
)
_NOT = _pattern(
    r"""
    \b(?: tidak | tak | nggak | ngga | enggak | gak | ga | gk | tdk | belum | blm | bukan | tanpa
        | jangan | not | no | never | none | cannot | without | unable | \w+n't )\b
    """
)
_NOT_AFTER = _pattern(
    r"""
    (?:\s\w+){0,2}?\s (?: (?:tidak|belum|nggak|gak|ga)\s(?:ada|berlaku|tersedia)
        | (?:is|are)(?:n't|\snot) )\b
    """
)
_IF = _pattern(
    r"""
    \b(?: kalau | kalo | jika | bila | apabila | setelah | sebelum | begitu | saat(?!\sini) | ketika
        | if | when | once | after | before | until | unless )\b
    """
)
_STAFF_WORD = _pattern(
    r"""
    \b(?: tim | staff? | admin | petugas | pemilik | rekan | kasir | manusia | orang | team | human
        | person | colleagues? | owner | manager )\b
    """
)
_SURELY = _pattern(
    r"""
    \b(?: akan | pasti | sudah | telah | will | \w+'ll | have | has\sbeen )\s
    (?: (?! \w*bantu | \w*cek | \w*periksa | help | check )\w+\s){0,2}
    (?: refund\w* | (?:di)?kembalikan | balik )\b
    """
)
_ASKS = _pattern(r"\W*(?:apakah|apa|kapan|sudahkah|have|has|did|do|is|are|was|when)\b")
_SENTENCE_BREAK = re.compile(r"(?<=[.!?;])\s|\n|[,;:]\s(?=(?:tapi|namun|tetapi|but|however)\b)")
_MAX_DENIALS = 10
"""After this many dismissed matches in one sentence, the next counts as a claim regardless."""
_NEEDS_A_NUMBER = frozenset({"off", "sale", "hemat"})
_STOCK_BEFORE = re.compile(
    r"\b(?:stok|stock|persediaan)(?:nya)?[ \t:]{1,2}(?:\w+[ \t]){0,3}\Z", re.IGNORECASE
)
_STOCK_AFTER = re.compile(
    r"[ \t](?:(?:pcs|buah|porsi|cup|pack|bungkus|botol|loyang|potong|units?|pieces?|items?|bags?"
    r"|more)[ \t])?(?:left|in stock|remaining|tersisa|yang tersisa|lagi tersisa)\b",
    re.IGNORECASE,
)
_DISCOUNT_WORD = re.compile(
    r"\b(?:diskon|discount|potongan|promo|cash ?back|voucher|off|hemat|sale)\w*", re.IGNORECASE
)
_PERCENT = re.compile(
    r"(?<![\d.,])(\d{1,6}(?:[.,]\d{1,4})?) ?(?:%|persen\b|percent\b)", re.IGNORECASE
)


def find_claims(text: str, *, currency: str = "IDR") -> Iterator[Claim]:
    """Find all claims in a text that need a supporting fact."""
    found = scan(text, currency)
    yield from (_claim(FactKind.URL, link.value, link.text) for link in found.links)
    yield from _phrase_claims(found.text)
    yield from (_claim(code.kind, code.value, code.text) for code in found.codes)
    for each in found.long_numbers:
        yield _claim(each.kind, each.value, each.text, FactKind.PHONE, FactKind.ACCOUNT)
    for amount in found.amounts:
        also = (FactKind.NUMBER,) if amount.is_bare else ()
        yield _claim(FactKind.AMOUNT, amount.value, found.text[amount.start : amount.end], *also)
    yield from _stock(found.text, found.numbers)


def find_claim_phrases(text: str) -> Iterator[ClaimMatch]:
    """Find claims in text normalized by `visible_text`, at most one of a kind per sentence.

    Negations ("belum ada diskon"), refunds left for staff to decide, questions and conditions
    ("kalau sudah dibayar") are not claims.
    """
    for sentence in _SENTENCE_BREAK.split(text):
        for kind, pattern in _PATTERNS.items():
            for count, match in enumerate(pattern.finditer(sentence)):
                if count >= _MAX_DENIALS or _is_claim(kind, sentence, match):
                    yield ClaimMatch(kind, match[0])
                    break


def _is_claim(kind: ClaimKind, sentence: str, match: re.Match[str]) -> bool:
    if _is_denied(sentence, match):
        return False
    if kind is ClaimKind.DISCOUNT:
        return _is_offer(sentence, match) and not _STAFF_WORD.search(sentence)
    if kind is ClaimKind.REFUND:
        return not _STAFF_WORD.search(sentence) or _SURELY.search(sentence) is not None
    if kind in _HAPPENED:
        before = sentence[max(0, match.start() - 50) : match.start()]
        return not (_is_question(sentence) or _IF.search(before))
    return True


def _is_denied(sentence: str, match: re.Match[str]) -> bool:
    """Detect a negation: "belum ada diskon", but not "tidak masalah, ada diskon"."""
    clause = re.split(r"[,;:]", sentence[max(0, match.start() - 50) : match.start()])[-1]
    return bool(_NOT.search(clause) or _NOT_AFTER.match(sentence, match.end()))


def _is_offer(sentence: str, match: re.Match[str]) -> bool:
    if _NO_OFFER.search(sentence):
        return False
    near = sentence[max(0, match.start() - 40) : match.end() + 40]
    if match[0].lower() in _NEEDS_A_NUMBER:
        return re.search(r"\d", near) is not None
    return _OFFER.search(near) is not None


def _is_question(sentence: str) -> bool:
    return sentence.rstrip().endswith("?") and _ASKS.match(sentence) is not None


def _stock(text: str, numbers: Iterable[NumberMatch]) -> Iterator[Claim]:
    for number in numbers:
        before = text[max(0, number.start - 40) : number.start]
        if _STOCK_BEFORE.search(before) or _STOCK_AFTER.match(text, number.end):
            yield _claim(FactKind.NUMBER, f"{number.value:f}", text[number.start : number.end])


def _phrase_claims(text: str) -> Iterator[Claim]:
    for phrase in find_claim_phrases(text):
        yield _claim(FactKind.PROMISE, phrase.promise, phrase.text)
    for match in _PERCENT.finditer(text):
        near = text[max(0, match.start() - 40) : match.end() + 25]
        if _DISCOUNT_WORD.search(near):
            value = f"{match[1].replace(',', '.')}%"
            yield _claim(FactKind.PROMISE, value, match[0])


def _claim(kind: FactKind, value: str, text: str, *also: FactKind) -> Claim:
    return Claim(frozenset({kind, *also}), kind, value, text.strip())
