"""Detection of claims in free text, such as a note: values, and "paid", "free" or "sent"."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from enum import StrEnum

from commerce_agent.domain.services.reply_check.clauses import Clause, split_clauses
from commerce_agent.domain.services.reply_check.scan import scan
from commerce_agent.domain.services.reply_check.vocabulary import (
    DISCOUNT,
    DONE,
    MONEY,
    NOT,
    PERCENT,
    words,
)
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

    kind: ClaimKind
    text: str


@dataclass(frozen=True, slots=True)
class Claim:
    """A statement that needs a supporting fact of one of the ``kinds``."""

    kinds: frozenset[FactKind]
    kind: FactKind
    value: str
    text: str


_SUM = r"(?<!¤)¤+(?!¤)"
_OWNER = r"(?:-?(?:an|nya|annya))?(?:\s(?!yang\b|yg\b)[\w¤■.]+){0,4}?\s"
_ORDER = rf"(?:pesanan|pesenan|order|paket|barang)\w*{_OWNER}"
_MONEY = rf"(?:{MONEY.pattern}|pelunasan\w*|{_SUM}){_OWNER}"
_WE = r"(?:(?:kami|saya|aku)\s|ku|di-?|ter|ke)"
_HAS = rf"{DONE.pattern}\s(?:berhasil\s)?"
_IS = rf"(?:{_HAS}|(?:sedang|lagi)\s)"
_ALONE = r"(?=(?:\s(?:ya|kok|kak))*\W*\Z)"
_BEEN = r"(?:'[sr]e?|\s(?:is|was|has|have))(?:\s(?:been|being|now|already|just|fully|all)){0,2}\s"
_ITS = rf"(?:order\w*|parcel|package|it)(?:\s\S+){{0,3}}?{_BEEN}"
_WE_HAVE = r"(?:I|we)(?:'ve|\shave)?\s(?:just\s|already\s)?"

_STATES: Mapping[ClaimKind, re.Pattern[str]] = {
    ClaimKind.PAID: words(
        rf"""(?:ter)?lunasi?(?!\s(?:di|saat|sebelum|h\b)) | terbayar\w* | (?-i:PAID)
        | (?<!kasih\s)(?<!makasih\s){_HAS}(?:paid|(?:di|ke|mem?)(?:bayar|lunasi)\w*)
        | {_MONEY}{_HAS}(?:masuk|{_WE}(?:terima|konfirmasi|verifikasi)|berhasil|sukses|\w+amp[aie]+)
        | (?:pembayaran|transfer|transaksi|dana)\w*:?\s(?:(?:kakak|anda|order_+)\s)?
            (?:berhasil|sukses|diterima|ter(?:konfirmasi|verifikasi))(?!\s(?:lewat|via|melalui|di))
        | {_HAS}(?:{_WE}t|men)erima\s(?:(?:pembayaran|transfer|uang|dana)\w*|{_SUM})
        | (?:payment|money|transfer|funds|deposit|{_SUM})(?:\s(?:of|for)\s\S+)?(?:{_BEEN}|\s)
            (?:received|confirmed|verified|successful|cleared|arrived|(?:went|c[ao]me)\sthrough)
        | {_WE_HAVE}(?:received|got)\s(?:your\s(?:payment|money|transfer)(?!\sproof)|{_SUM})
        | \w+(?:{_BEEN}|\sas\s)paid(?!\s(?:by|via|with|at|to|in\scash)) | paid\sin\sfull"""
    ),
    ClaimKind.ORDERED: words(
        rf"""{_ORDER}{_HAS}(?:masuk|{_WE}(?:buat\w*|catat|konfirmasi|terima(?!\s(?:di|oleh))))
        | {_ORDER}(?:(?:di|ter)konfirmasi|confirmed|placed) | {_HAS}{_WE}(?:pesan|order)kan
        | {_ITS}(?:placed|confirmed|created) | {_WE_HAVE}placed\s(?:your|the)\sorder"""
    ),
    ClaimKind.PREPARED: words(
        rf"{_ORDER}{_IS}{_WE}(?:proses|siapkan|kemas|packing) | {_ITS}(?:prepared|packed)"
    ),
    ClaimKind.SENT: words(
        rf"""{_ORDER}(?:{_IS}(?:{_WE}(?:kirim|antar|serahkan\ske\sk)\w*|(?:dalam|di)\s\w*jalan\w*)
        |otw) | \A\W*{_HAS}{_WE}kirim{_ALONE} | {_WE_HAVE}shipped
        | {_ITS}(?:shipped(?!\s(?:with|by|from))|on\s(?:its|the)\sway|out\sfor\sdelivery)"""
    ),
    ClaimKind.DELIVERED: words(
        rf"{_ORDER}{_HAS}(?:sampai|tiba|diterima\s(?:di|oleh)) | {_ITS}delivered(?!\s(?:by|with))"
    ),
    ClaimKind.CANCELLED: words(
        rf"""{_ORDER}{_HAS}{_WE}?(?:batal\w*|cancel) | {_HAS}{_WE}batalkan\s(?:pesanan|order)\w*
        | \A\W*{_HAS}{_WE}batalkan{_ALONE} | {_ITS}cancell?ed
        | {_WE_HAVE}cancell?ed\s(?:your|the)\sorder"""
    ),
    ClaimKind.REFUND: words(
        rf"""{_MONEY}{_HAS}{_WE}?(?:kembali(?:kan)?|balikin) | (?:been\s|was\s|{_WE_HAVE})refunded
        | {_HAS}{_WE}(?:refund|kembalikan\s(?:uang|dana)\w*)
        | (?:refund|pengembalian\sdana)\w*\s{_HAS}(?:{_WE}(?:kirim|transfer)|berhasil|selesai)"""
    ),
}
"""The plain ways to say that something has happened to an order."""
_PAPERWORK = words(
    r"""(?:bukti|link|tautan|metode|cara|info|konfirmasi|nomor|catatan|ringkasan|detail|rincian|foto
    |alamat|rekap|permintaan|format|proof\sof)\w*(?:\s(?!sudah|udah|udh|telah)\S+){1,3}"""
)
"""Things about an order or a payment. That a proof has arrived says nothing about the money."""
_STOCK = words(r"sto[c]?k\w*:?\s(?:[a-z]+\s){0,3}(\d+) | (\d+)\s(?:\w+\s)?(?:left|tersisa)")
_OFFERS = {
    ClaimKind.FREE: words(
        r"""gratis\w* | tanpa\sbiaya | on\sthe\shouse | (?:for|it's|is)\sfree
        | free\s(?:of\scharge|delivery|shipping|ongkir)"""
    ),
    ClaimKind.DISCOUNT: words(
        r"diskon\w* | discount\w* | potongan\sharga | cash\s?back | \d+%\soff | hemat\s\d+"
    ),
    ClaimKind.REFUND: words(
        r"will\srefund | akan\s(?:\w+\s)?(?:refund|(?:di)?kembalikan) | money[\s-]back"
    ),
}


def find_claims(text: str, *, currency: str = "IDR") -> Iterator[Claim]:
    """Find all claims in a text that need a supporting fact."""
    found = scan(text, currency)
    yield from (_claim(FactKind.URL, link.value, link.text) for link in found.links)
    for phrase in find_claim_phrases(found.text):
        yield _claim(FactKind.PROMISE, phrase.kind, phrase.text)
    yield from (_claim(code.kind, code.value, code.text) for code in found.codes)
    for each in found.long_numbers:
        yield _claim(each.kind, each.value, each.text, FactKind.PHONE, FactKind.ACCOUNT)
    for amount in found.amounts:
        also = (FactKind.NUMBER,) if amount.is_bare else ()
        yield _claim(FactKind.AMOUNT, amount.value, found.text[amount.start : amount.end], *also)
    for match in _STOCK.finditer(found.text):
        yield _claim(FactKind.NUMBER, match[1] or match[2], match[1] or match[2])
    for match in PERCENT.finditer(found.text) if DISCOUNT.search(found.text) else ():
        yield _claim(FactKind.PROMISE, f"{match[1].replace(',', '.')}%", match[0])


def find_states(clause: Clause, text: str) -> Iterator[ClaimMatch]:
    """Find the states that a clause asserts. ``text`` is its text, perhaps with names replaced."""
    text = _PAPERWORK.sub(lambda match: "x" * len(match[0]), text)
    for kind, pattern in _STATES.items():
        if (match := pattern.search(text)) and clause.asserts(match.end()):
            yield ClaimMatch(kind, match[0])


def find_claim_phrases(text: str) -> Iterator[ClaimMatch]:
    """Find the offers and states in text normalized by `visible_text`, unless they are denied."""
    for clause in split_clauses(text):
        for kind, pattern in _OFFERS.items():
            if (match := pattern.search(clause.text)) and not NOT.search(clause.text):
                yield ClaimMatch(kind, match[0])
        yield from find_states(clause, clause.text)


def _claim(kind: FactKind, value: str, text: str, *also: FactKind) -> Claim:
    return Claim(frozenset({kind, *also}), kind, value, text.strip())
