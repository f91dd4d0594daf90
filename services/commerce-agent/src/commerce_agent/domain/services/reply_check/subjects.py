"""What a clause is about: money, an order or something else."""

from enum import Enum, auto

from commerce_agent.domain.services.reply_check.reading import Range
from commerce_agent.domain.services.reply_check.vocabulary import MONEY, words


class Subject(Enum):
    MONEY = auto()
    ORDER = auto()
    OTHER = auto()


_START = Range(0, 0)
NOUNS = {
    Subject.OTHER: words(
        r"""(?:bukti|link|tautan|cara|metode|batas|info\w*|kode|halaman)(?:nya)?
            (?:\s(?:transfer|tf|pembayaran|bayar|pesanan)\w*)?
        | (?:payment|transfer|order)\s(?:link|page|methods?|proof|receipt|summary|details)
        | proof\sof\s\w+ | (?:alamat|catatan|nama|foto|gambar|lokasi|ringkasan|pesan|tiket)(?:nya)?
        | (?:keluhan|komplain|permintaan|laporan|masukan|data|nomor)(?:nya)? | complaint | request
        | bud?get\w* | bujet\w* | anggaran\w*
        | screenshot | address | message | note | link | photo | picture | location | ticket"""
    ),
    Subject.MONEY: words(rf"{MONEY.pattern} | ¤+"),
    Subject.ORDER: words(
        r"""pesanan\w* | order\w* | paket\w* | barang\w* | kiriman\w* | kurir\w* | driver\w*
        | parcel | package | courier | purchase | checkout\w*"""
    ),
}


def asked_about(message: str) -> Subject | None:
    """Return the subject of the customer's message. Money comes first: "ini bukti transfernya"."""
    return Subject.MONEY if NOUNS[Subject.MONEY].search(message) else subject_of(message)


def subject_of(text: str, predicate: Range = _START) -> Subject | None:
    """Return the kind of the noun before a predicate, or else of the first one after it."""
    nouns: list[tuple[int, Subject]] = []
    for kind, pattern in NOUNS.items():
        nouns += [(match.start(), kind) for match in pattern.finditer(text)]
        text = pattern.sub(lambda match: " " * len(match[0]), text)
    nouns.sort(key=lambda noun: noun[0])
    before = [kind for at, kind in nouns if at < predicate.start]
    # the head of "pembayaran pesanan Kakak" is its first noun
    return next(iter(before or [kind for at, kind in nouns if at >= predicate.end]), None)
