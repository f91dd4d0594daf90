"""Detection of a document's format from its content, whatever its name says."""

import re
from enum import StrEnum
from typing import Final

from commerce_agent.domain.value_objects.knowledge import ReadFailure, UnreadableDocument

_SAMPLE_BYTES: Final = 1024
_OLD_OFFICE: Final = b"\xd0\xcf\x11\xe0"
_ENCRYPTED_OFFICE: Final = "EncryptedPackage".encode("utf-16-le")
_HTML: Final = re.compile(rb"(?:\xef\xbb\xbf)?\s*<(?:[!?]|[a-z][a-z0-9]*[\s/>])", re.IGNORECASE)
_WIDE_TEXT: Final = re.compile(rb"\xff\xfe|\xfe\xff|\0\0\xfe\xff|(?:[\t-~]\0){4}|(?:\0[\t-~]){4}")
_BINARY: Final = re.compile(rb"[\x01-\x08\x0e-\x19]|\A\{\\rtf")


class DocumentFormat(StrEnum):
    PDF = "pdf"
    WORD = "docx"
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
        if b"word/" not in content:
            raise UnreadableDocument(ReadFailure.UNSUPPORTED)
        return DocumentFormat.WORD
    if b"%PDF-" in start:
        return DocumentFormat.PDF
    if _HTML.match(content):
        return DocumentFormat.HTML
    if _BINARY.search(start) and not _WIDE_TEXT.match(start):
        raise UnreadableDocument(ReadFailure.UNSUPPORTED)
    return DocumentFormat.TEXT
