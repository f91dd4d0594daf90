"""Decode a text file whose encoding is not declared."""

import codecs
import re
from typing import Final

from commerce_agent.application.ports.imports.sheets import UnreadableFile
from commerce_agent.application.services.imports.options import BadImportOption
from commerce_agent.application.services.imports.report import Warnings
from shared.kernel.errors import Detail

_BYTE_ORDER_MARKS: Final = {
    codecs.BOM_UTF32_LE: "utf-32",  # before UTF-16, whose mark it starts with
    codecs.BOM_UTF32_BE: "utf-32",
    codecs.BOM_UTF16_LE: "utf-16",
    codecs.BOM_UTF16_BE: "utf-16",
}
_SAMPLE_BYTES: Final = 1 << 16
_TYPICAL_UTF8: Final = re.compile(rb"[\xc2\xc3][\x80-\xbf]|[\xe2-\xf0][\x80-\xbf]{2}")
_CONTROL: Final = re.compile(rb"[\x01-\x08\x0e-\x19]")
_UNDECODED: Final = re.compile("[\udc80-\udcff]+")
_CODE_PAGES: Final = ["gb18030", "big5", "cp932", "cp949", "cp874", "cp1251", "cp1253", "cp1256"]
"""The code pages that Excel uses for CSV in non-Latin scripts."""


def decode(data: bytes, encoding: str | None, warnings: Warnings) -> str:
    """Decode with the caller's encoding, else detect one. A guess is reported as a warning.

    Raises:
        UnreadableFile: it is not text.
        BadImportOption: the caller's encoding is unknown or does not fit.
    """
    if encoding:
        try:
            encoding.encode("ascii")  # Python warns of any other name
            text = data.decode(encoding)
            text.encode()  # codecs such as unicode_escape can produce lone surrogates
        except (LookupError, ValueError) as error:
            raise BadImportOption(
                Detail("the file is not in the encoding %(encoding)s", encoding=repr(encoding[:40]))
            ) from error
    elif wide := _wide_encoding(data):
        try:
            text = data.decode(wide)
        except UnicodeDecodeError as error:
            raise UnreadableFile(
                Detail("the file starts as %(encoding)s but is damaged", encoding=wide.upper())
            ) from error
    elif b"\0" in data and _CONTROL.search(data):
        raise UnreadableFile
    else:  # fixed-width exports pad their texts with NUL
        text = _decode_bytes(data.replace(b"\0", b""), warnings)
    return text.lstrip("\ufeff").removesuffix("\x1a")


def _wide_encoding(data: bytes) -> str | None:
    for mark, encoding in _BYTE_ORDER_MARKS.items():
        if data.startswith(mark):
            return encoding
    if re.match(rb"(?:[\t-~]\0){4}", data):
        return "utf-16-le"
    return "utf-16-be" if re.match(rb"(?:\0[\t-~]){4}", data) else None


def _decode_bytes(data: bytes, warnings: Warnings) -> str:
    text = data.decode("utf-8", "surrogateescape")
    first = _UNDECODED.search(text)
    if first is None:
        return text
    line = text.count("\n", 0, first.start())
    if encoding := _non_latin_encoding(data, text[first.start() :][:_SAMPLE_BYTES]):
        text = data.decode(encoding, "replace")
    elif _TYPICAL_UTF8.search(data):  # UTF-8, with some bytes pasted in from elsewhere
        encoding = "Windows-1252"
        text = _UNDECODED.sub(_as_windows_1252, text)
    else:
        encoding = "Windows-1252"
        text = data.decode("cp1252", "replace")
    example = text.split("\n", line + 1)[line].strip()[:80]
    warnings.add(
        "encoding_guessed",
        f"text that is not UTF-8 was read as {encoding}, first in line {line + 1}: {example!r}. "
        "If that looks wrong, set the encoding or save the file as CSV UTF-8",
    )
    return text


def _non_latin_encoding(data: bytes, undecoded: str) -> str | None:
    """Latin text has single accented letters among ASCII; other scripts have whole words."""
    runs = [run for run in re.findall(r"[^\0-\x7f]+", undecoded) if _UNDECODED.search(run)]
    if 2 * sum(len(run) for run in runs if len(run) > 2) <= sum(map(len, runs)):
        return None
    from charset_normalizer import from_bytes  # slow to import, and seldom needed

    words = b" ".join(re.findall(rb"[\x80-\xff][^,;\t\r\n\"]*", data)[:2000])
    best = from_bytes(words, cp_isolation=_CODE_PAGES).best()
    if best is None:
        raise UnreadableFile(
            "the file's encoding is not recognised: set the encoding or save it as CSV UTF-8"
        )
    return best.encoding


def _as_windows_1252(match: re.Match[str]) -> str:
    return match[0].encode("utf-8", "surrogateescape").decode("cp1252", "replace")
