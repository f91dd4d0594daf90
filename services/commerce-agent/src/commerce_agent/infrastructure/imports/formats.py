"""Choose the reader for a file by its content, not by its name."""

import re
from typing import Final

from commerce_agent.application.ports.imports.sheets import UnreadableFile
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.application.services.imports.table import Table
from commerce_agent.infrastructure.imports.csv_reader import read_csv
from commerce_agent.infrastructure.imports.encoding import decode
from commerce_agent.infrastructure.imports.vcard_reader import read_vcards
from commerce_agent.infrastructure.imports.workbook_reader import read_workbook
from shared.kernel.errors import Detail

COMPOUND_FILE: Final = b"\xd0\xcf\x11\xe0"
"""The start of an .xls file, and of any workbook that has a password."""
_WORKBOOKS: Final = (b"PK\x03\x04", COMPOUND_FILE)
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
    text = decode(data, encoding, warnings)
    is_vcard = re.match(r"\s*BEGIN:VCARD", text, re.IGNORECASE)
    return [read_vcards(text) if is_vcard else read_csv(text)]


def text_of(data: bytes, encoding: str | None = None) -> str | None:
    """Decode a text file; ``None`` for a workbook. Raises `UnreadableFile`."""
    return None if data.startswith(_WORKBOOKS) else decode(data, encoding, Warnings())
