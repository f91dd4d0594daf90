"""Detection of a document's format from its content, whatever its name says."""

import io
import re
from enum import StrEnum
from typing import Final
from zipfile import BadZipFile, ZipFile

from commerce_agent.domain.value_objects.knowledge import ReadFailure, UnreadableDocument

_SAMPLE_BYTES: Final = 1024
_MAX_UNPACKED_XML_BYTES: Final = 25_000_000
"""Enough for the longest text that an entry may have. Pictures do not count."""
_OLD_OFFICE: Final = b"\xd0\xcf\x11\xe0"
_ENCRYPTED_OFFICE: Final = "EncryptedPackage".encode("utf-16-le")
_HTML: Final = re.compile(rb"(?:\xef\xbb\xbf)?\s*<(?:[!?]|[a-z][a-z0-9]*[\s/>])", re.IGNORECASE)
_WIDE_TEXT: Final = re.compile(rb"\xff\xfe|\xfe\xff|\0\0\xfe\xff|(?:[\t-~]\0){4}|(?:\0[\t-~]){4}")
_BINARY: Final = re.compile(rb"[\x01-\x08\x0e-\x19]|\A\{\\rtf")


class DocumentFormat(StrEnum):
    PDF = "pdf"
    WORD = "docx"
    WORKBOOK = "xlsx"
    HTML = "html"
    TEXT = "txt"


def format_of(content: bytes) -> DocumentFormat:
    """Detect the format. Raises `UnreadableDocument` if it is none that can be read."""
    start = content[:_SAMPLE_BYTES]
    if not content.strip():
        raise UnreadableDocument(ReadFailure.EMPTY)
    if start.startswith(_OLD_OFFICE):  # also the container of a .docx with a password
        is_encrypted = _ENCRYPTED_OFFICE in content
        raise UnreadableDocument(ReadFailure.ENCRYPTED if is_encrypted else ReadFailure.OLD_WORD)
    if start.startswith(b"PK\x03\x04"):
        return _office_format(content)
    if b"%PDF-" in start:
        return DocumentFormat.PDF
    if _HTML.match(content):
        return DocumentFormat.HTML
    if _BINARY.search(start) and not _WIDE_TEXT.match(start):
        raise UnreadableDocument(ReadFailure.UNSUPPORTED)
    return DocumentFormat.TEXT


def _office_format(content: bytes) -> DocumentFormat:
    try:
        parts = ZipFile(io.BytesIO(content)).infolist()
    except (BadZipFile, ValueError, NotImplementedError) as error:
        is_office = b"word/" in content or b"xl/worksheets/" in content
        reason = ReadFailure.BROKEN if is_office else ReadFailure.UNSUPPORTED
        raise UnreadableDocument(reason) from error
    xml = [each for each in parts if each.filename.endswith((".xml", ".rels"))]
    if sum(each.file_size for each in xml) > _MAX_UNPACKED_XML_BYTES:
        raise UnreadableDocument(ReadFailure.TOO_COMPLEX)
    if any(each.filename.startswith("word/") for each in xml):
        return DocumentFormat.WORD
    if any(each.filename == "xl/workbook.xml" for each in xml):
        return DocumentFormat.WORKBOOK
    raise UnreadableDocument(ReadFailure.UNSUPPORTED)
