"""Sentence splitting and question detection for chat messages with little punctuation."""

import re
from collections.abc import Iterator
from typing import Final

from offline_model.parsing.lexicon import VOCATIVES
from offline_model.parsing.normalise import read

_NON_QUANTITY: Final = re.compile(
    r"(?:\b[a-z0-9]{1,8}-\d{4}-\d{4,6}\b|rp\.?\s*\d[\d.,]*"
    r"|\b\d[\d.,]*\s*(?:rb|ribu|k|jt|juta|rupiah|perak)(?:an)?\b(?! ?mah)"
    r"|\d+\s*(?:%|persen|percent)"
    r"|\b(?:jam|pukul|jm)\s+(?:\d{1,2}(?:[.:]\d\d)?|[a-z]+(?:an)?)(?:\s+(?:pagi|siang|sore|malam"
    r"|an))?"
    r"|\b(?:(?:ten|five|fifteen|twenty|thirty|half an?|an|few|sepuluh|lima|lima belas|setengah)\s+"
    r"(?:menit|jam|minutes?|hours?)|se(?:jam|menit))\b(?: lagi)?"
    r"|\b\d+\s*(?:menit|jam(?! tangan| dinding)|hari|minggu|bulan|minutes?|mins?|hours?|days?"
    r"|weeks?)\b"
    r"(?: lagi)?|\b\d{1,2}(?::\d\d)?\s*(?:am|pm|o'?clock)\b|\b(?:tanggal|tgl|umur|usia)\.? ?\d\d?\b"
    r"|\b(?:lt|tower|gang|gg|rt|rw|km|floor|room)\.? ?\d+[a-z]?\b"
    r"|\b(?:di|ke) (?:lantai|kamar|meja|pintu) ?\d+[a-z]?\b"  # else "sapu lantai 1" is a broom
    r"|\+?\d[\d -]{8,}\d)",
    re.IGNORECASE,
)
"""Numbers that are not quantities: order and phone numbers, money, percentages, times, floors."""
_PERSON_NAME: Final = re.compile(
    r"\b(?:[Ii]ni|[Ss]aya|[Aa]ku|[Dd]engan|[Aa]tas nama|a\.?n\.?) (?:(?:[Bb]u|[Pp]ak|[Mm]as"
    r"|[Mm]bak?|[Kk]ak"
    r"|[Mm]ama|[Pp]apa|[Bb]unda) [A-Za-z]+|[A-Z][a-z]+(?= dari| mau|,|$))"
    r"|\b(?:[Bb]u|[Pp]ak|[Bb]ang|[Mm]as|[Mm]bak?|[Kk]ang|[Tt]eh|[Oo]m|[Tt]ante|[Mm]r"
    r"|[Mm]rs) [A-Z][a-z]+"
    r"|\b(?:atas nama|a/n)\b(?: \w+){1,3}"
)
"""The names of the addressee and the sender: "Pak Haji, ini Bu Yuni"."""
_SENTENCE: Final = re.compile(
    r"(?:[\n;!?]+|:(?=\s)|(?<!\d)[.,]|[.,](?!\d)"
    r"|\b(?:terus|trus|trs|habis itu|abis itu|and then|btw|by the way"
    r"|(?<!bulan )(?<!minggu )(?<!tahun )(?<!hari )(?<!yang )(?<!yg )lalu)\b)"
)


_HYPOTHETICAL: Final = re.compile(
    r"(?<!\S)(?:kalau|jika|misal(?:nya|kan)?|seandainya|if|in case|(?:aturan|syarat|ketentuan"
    r"|kebijakan|garansi|cara)(?:nya)?|rules?|policy|warranty)(?!\S)"
)
_OWN_ORDER: Final = re.compile(
    r"(?<!\S)(?:(?:pesanan|order|orderan|paket|barang)(?:nya)? (?:saya|kami|ini)|my \S+)(?!\S)"
)
"""A mention of the customer's own order, which makes a problem real rather than hypothetical."""
_REMARK: Final = re.compile(
    r"(?<!\S)(?:(?:anak|istri|suami|ibu|bapak|mama|papa|adik|kakak|teman|ponakan|bos|orang|rumah)"
    r"(?:nya|ku|mu)?|saya|kami|soalnya|karena|biar|supaya|lagi|keburu|ternyata"
    r"|my|i|we|because)(?= \S)"
)
_SEEKS: Final = re.compile(
    r"(?<!\S)(?:mau|cari|butuh|perlu|minta|pesan|beli|ambil|tambah|want|need|looking)(?!\S)"
)
_ASKS: Final = re.compile(
    r"(?<!\S)(?:berapa|kapan|bagaimana|kenapa|siapa|apa saja|(?:pakai|lewat|via) apa|di mana"
    r"|yang mana"
    r"|how|what|when|where|why|\S+ kan$|(?:\S+ ){2,}tidak(?: ya)?$|^\S+(?: \S+)? apa \S+$"
    r"|(?:bisa|boleh|ada|masih)(?: \S+){0,6}? (?:tidak|kah)|can you|do you|is it|is there)(?!\S)"
)


def asks(text: str, mark: str) -> bool:
    """Check whether a normalised sentence is a question, with or without a question mark."""
    return "?" in mark or _ASKS.search(text) is not None


def is_question(message: str) -> bool:
    return any(asks(plain(each), mark) for each, mark in sentences(message))


def is_remark(message: str) -> bool:
    """Check whether a message is only a personal remark: "anak saya demam soalnya"."""
    text = read(message).text
    return not is_question(message) and _REMARK.search(text) is not None and not _SEEKS.search(text)


def is_own_order(text: str) -> bool:
    return _OWN_ORDER.search(text) is not None


def is_hypothetical(text: str, mark: str) -> bool:
    """Check whether a question is hypothetical: "kalau rusak gimana?" asks for a policy."""
    return asks(text, mark) and bool(_HYPOTHETICAL.search(text)) and not is_own_order(text)


def sentences(message: str) -> Iterator[tuple[str, str]]:
    """Yield each sentence with the delimiter that ends it."""
    at = 0
    for end in _SENTENCE.finditer(message):
        if message[at : end.start()].strip():
            yield message[at : end.start()], end[0]
        at = end.end()
    if message[at:].strip():
        yield message[at:], ""


def plain(sentence: str) -> str:
    """Normalise a sentence and drop money, times, names and forms of address."""
    words = read(_NON_QUANTITY.sub(" ", _PERSON_NAME.sub(" ", sentence))).words
    remaining = (
        word
        for before, word in zip(("", *words), words, strict=False)
        if word not in VOCATIVES or before in ("untuk", "for")  # "yang buat adek"
    )
    return " ".join(remaining).strip(" ,")
