"""Schemas for the shop's knowledge."""

from datetime import datetime
from typing import Literal
from uuid import UUID

from pydantic import Field

from commerce_agent.domain.entities.knowledge import (
    MAX_TEXT_LENGTH,
    MAX_TITLE_LENGTH,
    EntryKind,
    EntryStatus,
)
from gateway.interface.schemas.common import RequestBody, ResponseBody


class KnowledgeCreate(RequestBody):
    """A question with its answer, or any text."""

    title: str = Field(max_length=MAX_TITLE_LENGTH, examples=["Apakah ada wifi?"])
    text: str = Field(max_length=MAX_TEXT_LENGTH, examples=["Ada, gratis untuk pelanggan."])
    kind: Literal["qa", "text"] | None = Field(
        default=None, description="By default `qa` if the title ends with a question mark."
    )


class KnowledgeUpdate(RequestBody):
    """The fields to change."""

    title: str | None = Field(default=None, max_length=MAX_TITLE_LENGTH)
    text: str | None = Field(default=None, max_length=MAX_TEXT_LENGTH)


class _Entry(ResponseBody):
    id: UUID
    kind: EntryKind
    title: str
    source: str = Field(description="The file's name or the page's URL.")
    status: EntryStatus
    error: str | None = Field(description="Why the file or page could not be read, as a code.")
    updated_at: datetime
    version: int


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
