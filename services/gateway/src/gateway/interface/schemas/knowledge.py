"""Schemas for the shop's knowledge."""

from datetime import datetime
from typing import Literal
from uuid import UUID

from pydantic import Field, computed_field

from commerce_agent.domain.entities.knowledge import EntryKind, EntryStatus, ReadWarning
from commerce_agent.domain.value_objects.knowledge import ReadFailure
from gateway.interface.schemas.common import RequestBody, ResponseBody
from shared.kernel import limits


class KnowledgeCreate(RequestBody):
    """A question with its answer, or any text."""

    title: str = Field(max_length=limits.KNOWLEDGE_TITLE, examples=["Apakah ada wifi?"])
    text: str = Field(max_length=limits.KNOWLEDGE_TEXT, examples=["Ada, gratis untuk pelanggan."])
    kind: Literal["qa", "text"] | None = Field(
        default=None, description="By default `qa` if the title ends with a question mark."
    )


class KnowledgeUpdate(RequestBody):
    """The fields to change."""

    title: str | None = Field(default=None, max_length=limits.KNOWLEDGE_TITLE)
    text: str | None = Field(default=None, max_length=limits.KNOWLEDGE_TEXT)


class PageCreate(RequestBody):
    """A public web page or PDF."""

    url: str = Field(max_length=limits.URL, examples=["https://example.com/faq"])
    title: str = Field(
        default="", max_length=limits.KNOWLEDGE_TITLE, description="By default the page's."
    )


class QuestionAnswer(RequestBody):
    """The answer to an unanswered question."""

    text: str = Field(max_length=limits.PARAGRAPH)
    title: str | None = Field(
        default=None,
        max_length=limits.KNOWLEDGE_TITLE,
        description="By default the question as asked, without the customer's name.",
    )
    is_for_everyone: bool = Field(
        default=False,
        description="Save it although it has a customer's name, a phone number or the like, "
        "for which it gets 422 `personal_details` otherwise.",
    )
    send: bool = Field(default=False, description="Also send it to customers who still wait.")


class _Entry(ResponseBody):
    id: UUID
    kind: EntryKind
    title: str
    source: str = Field(description="The file's name or the page's URL.")
    status: EntryStatus
    error: ReadFailure | None = Field(description="Why the file or page could not be read.")
    warnings: list[ReadWarning] = Field(
        default=[], description="What the text lacks or may have wrong."
    )
    image: str | None = Field(default=None, description="A path under `/media/`.")
    updated_at: datetime
    version: int

    @computed_field(description="The `error` in words, with what to do.")  # type: ignore[prop-decorator]
    @property
    def error_message(self) -> str | None:
        return self.error.message if self.error else None

    @computed_field(description="The `warnings` in words, with what to do.")  # type: ignore[prop-decorator]
    @property
    def warning_messages(self) -> list[str]:
        return [each.message for each in self.warnings]


class KnowledgeResponse(_Entry):
    """A knowledge entry."""

    text: str


class KnowledgeSummary(_Entry):
    """A knowledge entry with the beginning of its text."""

    excerpt: str


class KnowledgeHitResponse(ResponseBody):
    """A passage of an entry."""

    entry_id: UUID
    title: str
    source: str
    text: str
    score: float = Field(description="0 to 1, relative to the other results of this search.")
    relevant: bool = Field(description="False if it only shares a few words with the query.")


class QuestionResponse(ResponseBody):
    """A question that the agent could not answer, as it was last asked."""

    id: UUID
    question: str
    conversation_id: UUID
    asked_at: datetime
    times_asked: int = Field(description="The number of conversations in which it was asked.")
    staff_answer: str | None = Field(description="What staff have since written in that chat.")


class SourceResponse(ResponseBody):
    """A passage that the model was shown for a reply, as it read at the time."""

    entry_id: UUID
    title: str
    text: str
    relevant: bool
