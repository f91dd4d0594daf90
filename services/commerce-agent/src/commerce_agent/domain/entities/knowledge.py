"""Knowledge entries: what the shop tells its agent beyond the catalogue."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Final

from commerce_agent.domain.value_objects.ids import KnowledgeId
from commerce_agent.domain.value_objects.text import BadText, line, paragraph
from shared.kernel.errors import Conflict, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId

MAX_TITLE_LENGTH: Final = 300
MAX_TEXT_LENGTH: Final = 300_000
"""In characters, about 100 pages."""


class EntryNotFound(NotFound):
    code = "knowledge_not_found"
    message = "Knowledge entry not found."


class EntryBeingRead(Conflict):
    code = "knowledge_being_read"
    message = "This entry is still being read. Try again in a moment."


class NotAWebPage(Conflict):
    code = "not_a_web_page"
    message = "Only a web page can be read again. To replace a file, upload it again."


class EntryKind(StrEnum):
    QA = "qa"
    """The title is a question and the text is its answer."""
    TEXT = "text"
    FILE = "file"
    PAGE = "page"


class EntryStatus(StrEnum):
    READING = "reading"
    """A worker has yet to extract the text of the file or page."""
    READY = "ready"
    FAILED = "failed"


@dataclass(eq=False, kw_only=True)
class KnowledgeEntry(Aggregate):
    """A text that the agent may answer from. It is searched whenever it has text."""

    id: KnowledgeId
    tenant_id: TenantId
    kind: EntryKind
    title: str
    text: str = ""
    source: str = ""
    """The file's name or the page's URL."""
    status: EntryStatus = EntryStatus.READY
    error: str | None = None
    """The `ReadFailure` of the last attempt to read the source."""
    updated_at: datetime
    version: int = 1

    def edit(self, *, title: str | None, text: str | None, at: datetime) -> None:
        """Change the title or the text. Raises `BadText`, `EntryBeingRead`."""
        if self.status is EntryStatus.READING:
            raise EntryBeingRead
        if title is not None:
            self.title = valid_title(title)
        if text is not None:
            self.text, self.status, self.error = valid_text(text), EntryStatus.READY, None
        self.updated_at = at

    def read_again(self) -> None:
        """Mark a web page for another download. Raises `NotAWebPage`."""
        if self.kind is not EntryKind.PAGE:
            raise NotAWebPage
        self.status, self.error = EntryStatus.READING, None

    def finish_reading(self, *, text: str, title: str, at: datetime) -> None:
        """Store the extracted text. The document's own title replaces a mere URL."""
        if title and self.title == self.source[:MAX_TITLE_LENGTH]:
            self.title = title
        self.text, self.status, self.error, self.updated_at = text, EntryStatus.READY, None, at

    def fail_reading(self, error: str, *, at: datetime) -> None:
        """Record the failure. The text of an earlier successful read stays in use."""
        self.status, self.error, self.updated_at = EntryStatus.FAILED, error, at


def valid_title(title: str) -> str:
    """Validate and normalize a title. Raises `BadText`."""
    return line(title, field="title", longest=MAX_TITLE_LENGTH)


def valid_text(text: str) -> str:
    """Validate and normalize an entry's text. Raises `BadText`."""
    # text pasted from Word or a PDF has these kinds of line break
    cleaned = paragraph("\n".join(text.splitlines()), field="text", longest=MAX_TEXT_LENGTH)
    if not cleaned:
        raise BadText("text must not be empty", field="text")
    return cleaned
