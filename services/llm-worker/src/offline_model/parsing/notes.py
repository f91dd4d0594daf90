"""Extraction of order notes, such as the text on a cake or "less sugar"."""

import re
from typing import Final

_NOTE: Final = re.compile(
    r"(?:^|[\n,.;!?]\s*|\s)(?:(?:catatan|notes?(?!\s*\d)|nb|pesan khusus|request)\s*[:=-]?\s+"
    r"|(?:card|cake|message|it|kartu(?:nya)?)?\s*(?:should|to|can|please)?\s*(?:say|saying|read"
    r"|reading|bertuliskan)\s*[:\"“']\s*"
    r"|(?=(?:kartu|kue)(?:nya)?\s+(?:tolong\s+)?(?:di)?tulis\w*\s+[\"“'\w])"
    r"|(?=(?:write|tulis)\s+[\"“'])"
    r"|(?=(?:(?:di)?tulis(?:an|in|kan|i)(?:nya)?|ditulis|(?:kartu )?ucapan(?:nya)?)"
    r"\s*[:=\"“']?\s*[^\W\d])"
    r"|(?=(?:nota|kwitansi|kuitansi|invoice|faktur|struk)(?:nya)?\s+(?:atas|pakai|a\.?n)\b)"
    r"|(?<=tolong )(?=tulis\s)|(?<=minta )(?=tulis\s))"
    r"(?P<note>[^\n]{2,200})",
    re.IGNORECASE,
)
_TASTE: Final = re.compile(
    r"\b(?P<note>(?:(?:tanpa|jangan(?:\s+(?:pakai|pake|terlalu|banyak|yang))?|(?:ga|gak|nggak"
    r"|tidak)\s*(?:usah\s+)?"
    r"(?:pakai|pake|terlalu)|less|no|normal|extra|ekstra|sedikit|dikit|kurangi|kurangin|with|without"
    r"|light)\s+"
    r"(?:gula|es|ice|sugar|pedas|pedes|sambal|sambel|bawang|onions?|cabe|cabai|micin|manis|kecap"
    r"|mayo"
    r"|spicy|sweet|plastik|sedotan|straw|sendok)"
    r"|(?:pedas|pedes|manis)(?:nya)?\s+(?:level|lv)\s*\d+"
    r"|(?:gula|es|manis|pedas|pedes|sambal|sambel)\s?nya\s+(?:dikit|sedikit|banyak|dipisah|setengah"
    r"|normal|biasa|sedang|standar|dikurangi|dikurangin|jangan\s+\w+)(?:\s+aja|\s+saja)?))\b",
    re.IGNORECASE,
)


_WRAPPED: Final = re.compile(
    r"\b(?P<note>(?:di)?(?:bungkus|packing)(?:nya|in)?\s+(?:(?:pakai|pake|yang|yg)\s+)?"
    r"(?:kado|rapi|aman|tebal|kayu|bubble ?wrap)|gift ?wrap(?:ped)?|bubble ?wrap)\b",
    re.IGNORECASE,
)
_ASKS: Final = re.compile(r"\A[^\"“']*\?|\A.*(?<!\w)ada\Z", re.DOTALL)
"""A question such as "tulisannya bisa custom ga?", which is not a note."""


_SOME: Final = re.compile(
    r"\b(?:yang|yg)\s+(?:\d+|satu|dua|tiga)(?:\s*nya)?\s+(?:tolong\s+)?\Z", re.IGNORECASE
)
"""A number that belongs to the note and is not a quantity: "yang 2 tanpa sambal"."""


def read_note(message: str) -> tuple[str, str]:
    """Return the note in the customer's words, and the message without it."""
    for pattern in (_NOTE, _TASTE, _WRAPPED):
        match = pattern.search(message)
        if match is not None and not _ASKS.search(match["note"] + message[match.end() :][:4]):
            before, note = message[: match.start("note")], match["note"]
            if (some := _SOME.search(before)) is not None:
                note, before = f"{some[0]}{note}", before[: some.start()]
            else:
                before = message[: match.start()]
            return " ".join(note.split()).strip(" .,"), f"{before}, {message[match.end() :]}"
    return "", message
