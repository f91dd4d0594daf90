"""Knowledge entries: what the shop tells its agent beyond the catalogue."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Final, Literal, TypeAlias
from uuid import UUID

from commerce_agent.domain.services.knowledge.plain_text import with_tables, without_struck_text
from commerce_agent.domain.services.reply_check.amounts import find_amounts
from commerce_agent.domain.services.reply_check.vocabulary import PERCENT
from commerce_agent.domain.value_objects.ids import KnowledgeId, ProductId
from commerce_agent.domain.value_objects.text import BadText, line, paragraph
from shared.kernel import limits
from shared.kernel.errors import Conflict, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId

MAX_SHOP_BYTES: Final = 5_000_000
"""For the titles and texts of all entries. Their index takes up to thirty times as much."""
MAX_UNREAD_ENTRIES: Final = 200


class EntryNotFound(NotFound):
    code = "knowledge_not_found"
    message = "Knowledge entry not found."


class EntryBeingRead(Conflict):
    code = "knowledge_being_read"
    message = "This entry is still being read. Try again in a moment."


class NotAWebPage(Conflict):
    code = "not_a_web_page"
    message = "Only a web page can be read again. To replace a file, upload it again."


class KnowledgeFull(Conflict):
    code = "knowledge_full"
    message = "The shop's knowledge is limited to 5 MB of text. Delete entries to make room."


class TooManyUnread(Conflict):
    code = "knowledge_busy"
    message = "200 files and pages are waiting to be read. Add more when they are done."


class ReadWarning(StrEnum):
    """Something in a document that its entry lacks or may have wrong."""

    STRUCK_TEXT = "struck_text"
    PICTURES = "pictures"
    SCANNED_PAGES = "scanned_pages"
    NEEDS_SCRIPT = "needs_script"
    HIDDEN_CELLS = "hidden_cells"
    FAILED_FORMULAS = "failed_formulas"
    UNCLEAR_LAYOUT = "unclear_layout"
    UNCLEAR_CHARACTERS = "unclear_characters"

    @property
    def message(self) -> str:
        """The cause and the fix, for the shop's owner."""
        return _WARNINGS[self]


_WARNINGS: Final = {
    ReadWarning.STRUCK_TEXT: "Struck-out text is not used.",
    ReadWarning.PICTURES: "Pictures and embedded content were not read. Add any text from them.",
    ReadWarning.SCANNED_PAGES: "Some pages are only pictures and were not read. Add their text.",
    ReadWarning.NEEDS_SCRIPT: "Text that the page loads with JavaScript may be missing. Check it.",
    ReadWarning.HIDDEN_CELLS: "Hidden sheets, rows and columns were not read.",
    ReadWarning.FAILED_FORMULAS: "Some formulas have no result. Their cells were left empty.",
    ReadWarning.UNCLEAR_LAYOUT: "Some columns or struck-out text may be misread. Check the text.",
    ReadWarning.UNCLEAR_CHARACTERS: "Some characters may be wrong or missing. Check the text.",
}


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
    warnings: tuple[ReadWarning, ...] = ()
    """They last until the text is changed."""
    image: str | None = None
    """The media path of an image that the agent may send. The file belongs to this entry."""
    is_correction: bool = False
    """A correction of a reply. A search ranks it above other entries."""
    in_every_turn: bool = False
    """A correction that a model found to set no price, stock or consent. It needs no search."""
    wordings: str = ""
    """Other ways to ask the title. They are only searched, and last until the title is changed."""
    updated_at: datetime
    version: int = 1

    def edit(self, *, title: str | None, text: str | None, at: datetime) -> None:
        """Change the title or the text. Raises `BadText`, `EntryBeingRead`."""
        if self.status is EntryStatus.READING:
            raise EntryBeingRead
        if self.in_every_turn and _figures(title, text) - _figures(self.title, self.text):
            self.in_every_turn = False  # no model has judged the new figure
        if title is not None and valid_title(title) != self.title:
            self.title = valid_title(title)
            self.wordings = ""
        if text is not None:
            if (text := valid_text(text)) != self.text:
                is_struck = without_struck_text(text) != text
                self.warnings = (ReadWarning.STRUCK_TEXT,) if is_struck else ()
            self.text = text
            self.status = EntryStatus.READY
            self.error = None
        self.updated_at = at

    def read_again(self) -> None:
        """Mark a web page for another download. Raises `NotAWebPage`."""
        if self.kind is not EntryKind.PAGE:
            raise NotAWebPage
        self.status = EntryStatus.READING
        self.error = None

    def finish_reading(
        self, *, text: str, title: str, at: datetime, warnings: tuple[ReadWarning, ...] = ()
    ) -> None:
        """Store the extracted text. The document's own title replaces a mere URL."""
        if title and self.title == self.source[: limits.KNOWLEDGE_TITLE]:
            self.title = title
        self.text = text
        self.status = EntryStatus.READY
        self.error = None
        self.updated_at = at
        self.warnings = warnings

    def fail_reading(self, error: str, *, at: datetime) -> None:
        """Record the failure. The text of an earlier successful read stays in use."""
        self.status = EntryStatus.FAILED
        self.error = error
        self.updated_at = at

    def replace_image(self, path: str | None) -> None:
        self.image = path

    def use_as_correction(self, wordings: str, *, in_every_turn: bool) -> None:
        """Make it the correction of a reply. ``wordings`` are the questions that should find it."""
        self.is_correction = True
        self.in_every_turn = in_every_turn
        self.wordings = wordings

    def forget_wordings(self) -> None:
        self.wordings = ""


CorrectionKind: TypeAlias = Literal["knowledge", "instruction", "price", "stock", "consent"]
"""Only the first two are saved. The others are matters of the catalogue or the settings."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ReplyCorrection:
    """The owner's correction of one reply, and what became of it."""

    id: UUID
    """The id of the reply, or of a message that was typed on the shop's phone."""
    text: str
    kind: CorrectionKind
    title: str = ""
    """The entry's question, or the standing instruction."""
    is_judged: bool = False
    """False if no model gave it a title. Its entry is then found by the customer's question."""
    entry_id: KnowledgeId | None = None
    product_id: ProductId | None = None
    conflict: str = ""
    """The passage or standing instruction that may contradict it."""
    conflict_entry_id: KnowledgeId | None = None


def _figures(*texts: str | None) -> set[str]:
    text = "\n".join(filter(None, texts))
    return {*(each.value for each in find_amounts(text)), *PERCENT.findall(text)}


def valid_title(title: str) -> str:
    """Validate and normalize a title. Raises `BadText`."""
    return line(title, field="title", max_length=limits.KNOWLEDGE_TITLE)


def valid_text(text: str) -> str:
    """Validate and normalize an entry's text. Raises `BadText`."""
    # text pasted from Word or a PDF has these kinds of line break
    text = with_tables("\n".join(text.splitlines()))
    cleaned = paragraph(text, field="text", max_length=limits.KNOWLEDGE_TEXT)
    if not cleaned:
        raise BadText("text must not be empty", field="text")
    return cleaned
