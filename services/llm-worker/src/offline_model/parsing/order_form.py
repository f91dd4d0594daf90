"""Rewriting of a pasted order form ("Nama : …", "Alamat : …") as an ordinary message."""

import re
from typing import Final

_FIELD: Final = re.compile(r"^\W*([^\W\d][\w ./]{1,24}?)[\s*]*:(?!//)(.*)")
_KINDS: Final = re.compile(
    r"(?P<pesan>(?:nama )?(?:order|pesan|produk|barang|item|warna|ukuran|size|jumlah|qty))"
    r"|(?P<kirim>alamat|address|kel|kec|kota|kab|prov|kode ?pos)|(?P<bayar>(?:\w+ )?(?:pem)?bayar)",
    re.IGNORECASE,
)
_MIN_FIELDS: Final = 3


def as_message(text: str) -> str:
    """Return a form as an order, an address and notes. Any other text is returned unchanged."""
    lines = [(line.strip(), _FIELD.match(line)) for line in text.splitlines() if line.strip()]
    if sum(field is not None for _, field in lines) < _MIN_FIELDS:
        return text
    values: dict[str, list[str]] = {"pesan": [], "kirim": [], "bayar": [], "note": [], "head": []}
    kind = "head"
    for line, field in lines:
        if field is not None:
            known = _KINDS.match(field[1])
            kind = str(known.lastgroup) if known else "note"
        if value := field[2].strip(" *") if field else f", {line}":
            values[kind].append(line if kind == "note" else value)
    parts = {
        "pesan ": " ".join(values["pesan"]).strip(", "),
        "kirim ke ": ", ".join(each.strip(", ") for each in values["kirim"]),
        "bayar ": " ".join(values["bayar"]),
    }
    said = [verb + value for verb, value in parts.items() if value]
    return "\n".join((*said, *(f"catatan: {each}" for each in values["note"]))) if said else text
