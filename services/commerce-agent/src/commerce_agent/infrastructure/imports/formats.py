"""Choose the reader for a file by its content, not by its name."""

import re
from typing import Final

from commerce_agent.application.ports.imports.sheets import UnreadableFile
from commerce_agent.application.services.imports.options import BadImportOption
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.application.services.imports.table import ENCODING_GUESSED, Table
from commerce_agent.infrastructure.imports.csv_reader import read_csv
from commerce_agent.infrastructure.imports.vcard_reader import read_vcards
from commerce_agent.infrastructure.imports.workbook_reader import read_workbook
from shared.kernel.errors import Detail
from shared.media.encoding import NotText, decode_text, without_padding

COMPOUND_FILE: Final = b"\xd0\xcf\x11\xe0"
"""The start of an .xls file, and of any workbook that has a password."""
_WORKBOOKS: Final = (b"PK\x03\x04", COMPOUND_FILE)
_VCARD_CHARSET: Final = re.compile(rb"(?is)\s*BEGIN:VCARD.*?;CHARSET=([\w-]+)")
_UNSUPPORTED: Final = {
    rb"%PDF": "a PDF document",
    rb"\x89PNG|\xff\xd8\xff|RIFF....WEBP": "a picture",
    rb"\x1f\x8b|Rar!|7z\xbc\xaf": "a compressed archive",
    rb"(?i:<(?:!doctype|html|table|\?xml|meta|head|body|div|style))": "an HTML or XML page",
    rb"\[\s*\{|\{\s*\"": "JSON",
}


def read_tables(data: bytes, warnings: Warnings, *, encoding: str | None = None) -> list[Table]:
    """Read the tables of a workbook, CSV or vCard file. Raises `UnreadableFile` for others."""
    if data.startswith(_WORKBOOKS):
        return read_workbook(data)
    start = data[:200].removeprefix(b"\xef\xbb\xbf").lstrip()
    for pattern, kind in _UNSUPPORTED.items():
        if re.match(pattern, start, re.DOTALL):
            raise UnreadableFile(
                Detail("this file is %(kind)s: save the list as .xlsx or CSV", kind=kind)
            )
    text = _decode(data, encoding, warnings)
    is_vcard = re.match(r"\s*BEGIN:VCARD", text, re.IGNORECASE)
    return [read_vcards(text) if is_vcard else read_csv(text)]


def text_of(data: bytes, encoding: str | None = None) -> str | None:
    """Decode a text file; ``None`` for a workbook. Raises `UnreadableFile`."""
    return None if data.startswith(_WORKBOOKS) else _decode(data, encoding, Warnings())


def _decode(data: bytes, encoding: str | None, warnings: Warnings) -> str:
    """Decode with the caller's encoding, else detect one. A guess is reported as a warning."""
    if encoding:
        return _decode_as(data, encoding)
    declared = _VCARD_CHARSET.match(data)
    try:
        text, guess = decode_text(data, declared[1].decode() if declared else "")
    except NotText as error:
        raise UnreadableFile(
            "this file is not text, or has control characters: save the list as .xlsx or CSV"
        ) from error
    except UnicodeDecodeError as error:
        raise UnreadableFile(
            Detail(
                "the file is %(encoding)s, but line %(line)s is damaged or in another encoding",
                encoding=error.encoding.upper(),
                line=data.count(b"\n", 0, error.start) + 1,
            )
        ) from error
    if guess and (first := re.search(r"[^\0-\x7f]", text)):
        line = text.count("\n", 0, first.start())
        example = text.split("\n", line + 1)[line].strip()[:80]
        warnings.add(
            ENCODING_GUESSED,
            f"text that is not UTF-8 was read as {guess}, first in line {line + 1}: {example!r}. "
            "If that looks wrong, set the encoding or save the file as CSV UTF-8",
        )
    return text


def _decode_as(data: bytes, encoding: str) -> str:
    try:
        encoding.encode("ascii")  # Python warns of any other name
        text = data.decode(encoding)
        text.encode()  # codecs such as unicode_escape can produce lone surrogates
    except (LookupError, ValueError) as error:
        raise BadImportOption(
            Detail("the file is not in the encoding %(encoding)s", encoding=repr(encoding[:40]))
        ) from error
    return without_padding(text)
