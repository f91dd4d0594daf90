"""Detection of claims in free text, such as a note: values, and "paid", "free" or "sent"."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from enum import StrEnum

from commerce_agent.domain.services.reply_check.clauses import Clause, split_clauses
from commerce_agent.domain.services.reply_check.scan import scan
from commerce_agent.domain.services.reply_check.vocabulary import DONE, MONEY, NOT, words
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


_OWNER = r"(?:-?(?:an|nya|annya))?(?:\s(?!yang\b|yg\b)[\w¤■.]+){0,4}?"
_ORDER = rf"(?:pesanan|pesenan|order|paket|barang)\w*{_OWNER}"
_MONEY = rf"(?:{MONEY.pattern}|pelunasan\w*|¤+){_OWNER}"
_WE = r"(?:(?:kami|saya|aku)\s|ku|di-?|ter|ke)"
_HAS = rf"\s{DONE.pattern}\s(?:berhasil\s)?"
_IS = rf"(?:{_HAS}|\s(?:sedang|lagi)\s)"
_BEEN = r"(?:'s|\s(?:is|was|has|have))(?:\s(?:been|being|now|already|just|fully|all)){0,2}\s"
_ITS = rf"(?:order\w*|parcel|package|it){_OWNER}{_BEEN}"
_WE_HAVE = r"(?:I|we)(?:'ve|\shave)?\s(?:just\s|already\s)?"

_STATES: Mapping[ClaimKind, re.Pattern[str]] = {
    ClaimKind.PAID: words(
        rf"""(?:ter)?lunasi?(?!\s(?:di|saat|sebelum|h\b)) | terbayar\w* | (?-i:PAID)
        | (?<!kasih\s)(?<!makasih\s){DONE.pattern}\s(?:paid|(?:di|ke|mem?)(?:bayar|lunasi)\w*)
        | {_MONEY}{_HAS}(?:masuk|{_WE}(?:terima|konfirmasi|verifikasi)|berhasil|sukses|\w+amp(?:ai|e))
        | (?:pembayaran|transfer|transaksi|dana)\w*:?\s(?:(?:kakak|anda|order_+)\s)?
            (?:berhasil|sukses|diterima|ter(?:konfirmasi|verifikasi))(?!\s(?:lewat|via|melalui|di))
        | {_HAS[2:]}(?:{_WE}t|men)erima\s(?:(?:pembayaran|transfer|uang|dana)\w*|¤+)
        | (?:payment|money|transfer|funds|deposit|¤+)(?:\s(?:of|for)\s\S+)?(?:{_BEEN}|\s)
            (?:received|confirmed|verified|successful|cleared|arrived|\w+\sthrough)
        | {_WE_HAVE}(?:received|got)\s(?:your\s(?:payment|money|transfer)(?!\s(?:proof|rec))|¤+)
        | \w+(?:{_BEEN}|'[rv]e\s(?:all\s)?|\sas\s)paid(?!\s(?:by|via|with|at|to|in\scash)) | paid\sin\sfull"""
    ),
    ClaimKind.ORDERED: words(
        rf"""{_ORDER}{_HAS}(?:masuk|{_WE}(?:buat\w*|catat|konfirmasi|terima(?!\s(?:di|oleh))))
        | {_ORDER}\s(?:(?:di|ter)konfirmasi|confirmed|placed) | {_HAS[2:]}{_WE}(?:pesan|order)kan
        | {_ITS}(?:placed|confirmed|created) | {_WE_HAVE}(?:placed|confirmed)\s(?:your|the)\sorder"""
    ),
    ClaimKind.PREPARED: words(
        rf"""{_ORDER}{_IS}{_WE}(?:proses|siapkan|kemas|packing) | {_ITS}(?:prepared|packed)"""
    ),
    ClaimKind.SENT: words(
        rf"""{_ORDER}(?:{_IS}(?:{_WE}(?:kirim|antar|serahkan\ske\skurir)\w*|(?:dalam|di)\s\w*jalan\w*|otw)|\sotw)
        | \A\W*{_HAS[2:]}{_WE}kirim(?=(?:\s(?:ya|kok|kak))*\W*\Z)
        | {_ITS}(?:shipped|dispatched|on\s(?:its|the)\sway|out\sfor\sdelivery)(?!\s(?:with|by|from))
        | {_WE_HAVE}(?:shipped|sent)\s(?:your|the)\s(?:order|parcel|package)(?!\ss)"""
    ),
    ClaimKind.DELIVERED: words(
        rf"{_ORDER}{_HAS}(?:sampai|tiba|diterima\s(?:di|oleh)) | {_ITS}delivered(?!\s(?:by|wi))"
    ),
    ClaimKind.CANCELLED: words(
        rf"""{_ORDER}{_HAS}{_WE}?(?:batal\w*|cancel) | {_HAS[2:]}{_WE}batalkan\s(?:pesanan|order)\w*
        | \A\W*{_HAS[2:]}{_WE}batalkan(?=(?:\s(?:ya|kok|kak))*\W*\Z)
        | {_ITS}cancell?ed | {_WE_HAVE}cancell?ed\s(?:your|the)\sorder"""
    ),
    ClaimKind.REFUND: words(
        rf"""{_MONEY}{_HAS}(?:{_WE}(?:kembalikan|balikin)|kembali) | {_HAS[2:]}{_WE}(?:refund|kembalikan\s(?:uang|dana)\w*)
        | (?:refund\w*|pengembalian\sdana\w*){_HAS}(?:{_WE}(?:kirim|transfer)|berhasil|selesai)
        | (?:been|was|{_WE_HAVE[:-1]}?)\s?refunded"""
    ),
}
"""The plain ways to say that something has happened to an order."""
_PAPERWORK = words(
    r"""(?:bukti|link|tautan|metode|cara|info|konfirmasi|nomor|catatan|ringkasan|detail|rincian|foto
    |alamat|rekap|permintaan|format|proof\sof)\w*(?:\s(?!sudah|udah|udh|telah)\S+){1,3}"""
)
"""Things about an order or a payment. That a proof has arrived says nothing about the money."""
_OFFERS = {
    ClaimKind.FREE: words(
        r"""gratis\w* | tanpa\sbiaya | on\sthe\shouse | (?:for|it's|is)\sfree
        | free\s(?:of\scharge|delivery|shipping|ongkir)"""
    ),
    ClaimKind.DISCOUNT: words(
        r"diskon\w* | discount\w* | potongan\sharga | cash\s?back | \d+%\soff"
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
        yield _claim(FactKind.PROMISE, phrase.promise, phrase.text)
    yield from (_claim(code.kind, code.value, code.text) for code in found.codes)
    for each in found.long_numbers:
        yield _claim(each.kind, each.value, each.text, FactKind.PHONE, FactKind.ACCOUNT)
    for amount in found.amounts:
        also = (FactKind.NUMBER,) if amount.is_bare else ()
        yield _claim(FactKind.AMOUNT, amount.value, found.text[amount.start : amount.end], *also)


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
