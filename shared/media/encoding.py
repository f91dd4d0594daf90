"""Decoding of users' text files, whose encoding is seldom declared."""

import codecs
import re
from contextlib import suppress
from typing import Final, NamedTuple

lazy import chardet

_ENCODINGS: Final = (
    *("ascii", "utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32"),
    *("cp1252", "gb18030", "big5", "cp932", "cp949", "cp874", "cp1251", "cp1253", "cp1256"),
)
"""What Excel and Notepad write. Among all encodings, a lone "½" or "–" is often misread."""
_MIN_CONFIDENCE: Final = 0.05
"""Below this, chardet takes the one "é" of a short file for Greek or Thai."""
_UTF_8_SIGN: Final = re.compile(r"[^\0-\x7f\u0100-\u036f]")
"""Without the letters that two signs of Windows-1252, such as "É’", form by chance."""


class NotText(ValueError):
    """The bytes are a binary file, or have many control characters."""


class DecodedText(NamedTuple):
    text: str
    guess: str = ""
    """The code page, if it was guessed."""


def decode_text(data: bytes, declared: str = "") -> DecodedText:
    """Decode a file. ``declared`` counts unless it is Unicode: servers declare wrong defaults.

    Raises:
        NotText: it is a binary file.
        UnicodeDecodeError: it is Unicode, but damaged.
    """
    result = chardet.detect(data, max_bytes=len(data) + 1, include_encodings=_ENCODINGS)
    found = result["encoding"]
    if found is None:
        # fixed-width exports pad their texts with NUL
        if b"\0" in data and result["mime_type"] == "application/octet-stream":
            return decode_text(data.replace(b"\0", b""), declared)
        raise NotText
    if found.lower().startswith("utf") or data.isascii():
        return DecodedText(without_padding(data.decode(found)))
    with suppress(LookupError, ValueError):
        # browsers read these two as Windows-1252
        is_latin = codecs.lookup(declared).name in ("iso8859-1", "ascii")
        return DecodedText(without_padding(data.decode("cp1252" if is_latin else declared)))
    if _is_mostly_utf_8(data):
        data.decode()  # raises, since a code page would garble every other letter
    guess = found if result["confidence"] >= _MIN_CONFIDENCE else "Windows-1252"
    return DecodedText(without_padding(data.decode(guess, "replace")), guess)


def _is_mostly_utf_8(data: bytes) -> bool:
    text = data.decode(errors="ignore")
    stray_bytes = len(data) - len(text.encode())
    return data.startswith(codecs.BOM_UTF8) or len(_UTF_8_SIGN.findall(text)) >= stray_bytes


def without_padding(text: str) -> str:
    """Remove byte order marks, the NULs of fixed-width exports and the end mark of DOS."""
    return text.replace("\0", "").lstrip("\ufeff").removesuffix("\x1a")
