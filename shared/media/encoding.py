"""Decoding of users' text files, whose encoding is seldom declared."""

import codecs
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
        UnicodeDecodeError: it starts as Unicode but is damaged.
    """
    result = chardet.detect(data, max_bytes=len(data) + 1, include_encodings=_ENCODINGS)
    found = result["encoding"]
    if found is None:
        raise NotText
    if found.lower().startswith("utf") or data.isascii():
        return DecodedText(without_padding(data.decode(found)))
    with suppress(LookupError, ValueError):
        # browsers read these two as Windows-1252
        is_latin = codecs.lookup(declared).name in ("iso8859-1", "ascii")
        return DecodedText(without_padding(data.decode("cp1252" if is_latin else declared)))
    guess = found if result["confidence"] >= _MIN_CONFIDENCE else "Windows-1252"
    return DecodedText(without_padding(data.decode(guess, "replace")), guess)


def without_padding(text: str) -> str:
    """Remove byte order marks, the NULs of fixed-width exports and the end mark of DOS."""
    return text.replace("\0", "").lstrip("\ufeff").removesuffix("\x1a")
