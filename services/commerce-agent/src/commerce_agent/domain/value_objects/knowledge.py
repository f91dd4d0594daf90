"""The limits on knowledge files and web pages, and the reasons why one cannot be read."""

from enum import StrEnum
from typing import Final

from commerce_agent.domain.entities.knowledge import KnowledgeFull
from shared.kernel import limits
from shared.kernel.errors import Invalid

MAX_FILE_BYTES: Final = 10_000_000
MAX_PDF_PAGES: Final = 300
READ_TIMEOUT_SECONDS: Final = 60


class ReadFailure(StrEnum):
    UNSUPPORTED = "unsupported"
    OLD_WORD = "old_word"
    BROKEN = "broken"
    ENCRYPTED = "encrypted"
    SCANNED = "scanned"
    EMPTY = "empty"
    TOO_LARGE = "too_large"
    TOO_LONG = "too_long"
    TOO_COMPLEX = "too_complex"
    ADDRESS_REFUSED = "address_refused"
    UNREACHABLE = "unreachable"
    PAGE_MISSING = "page_missing"
    PAGE_FORBIDDEN = "page_forbidden"
    PAGE_EMPTY = "page_empty"
    KNOWLEDGE_FULL = "knowledge_full"

    @property
    def message(self) -> str:
        """The cause and the fix, for the shop's owner."""
        return _MESSAGES[self]


_MESSAGES: Final = {
    ReadFailure.UNSUPPORTED: (
        "Only PDF, Word (.docx), Excel (.xlsx), CSV, HTML and text files can be read."
    ),
    ReadFailure.OLD_WORD: "This is an old Office format. Save it as .docx, .xlsx or PDF.",
    ReadFailure.BROKEN: "The file is damaged. Save or export it again.",
    ReadFailure.ENCRYPTED: "The file has a password. Save a copy without one.",
    ReadFailure.SCANNED: "The PDF has only pictures, such as scans. Paste its text instead.",
    ReadFailure.EMPTY: "The file has no text.",
    ReadFailure.TOO_LARGE: f"It is larger than {MAX_FILE_BYTES // 10**6} MB. Split it.",
    ReadFailure.TOO_LONG: (
        f"It has more than {MAX_PDF_PAGES} pages or {limits.KNOWLEDGE_TEXT:,} characters. Split it."
    ),
    ReadFailure.TOO_COMPLEX: "It is too complex to read. Split it, or paste its text.",
    ReadFailure.ADDRESS_REFUSED: "The address must be a public web page that starts with https://.",
    ReadFailure.UNREACHABLE: "The website did not answer. Check the address, or try again later.",
    ReadFailure.PAGE_MISSING: "The website has no page at this address.",
    ReadFailure.PAGE_FORBIDDEN: "The website needs a login or blocks robots. Paste the text.",
    ReadFailure.PAGE_EMPTY: "The page has no text without JavaScript. Paste its text instead.",
    ReadFailure.KNOWLEDGE_FULL: KnowledgeFull.message,
}


class UnreadableDocument(Invalid):
    """``data['reason']`` is the `ReadFailure`."""

    code = "unreadable_document"
    message = "The document cannot be read."

    def __init__(self, reason: ReadFailure) -> None:
        super().__init__(reason.message, reason=reason.value)
        self.reason = reason
