"""Domain events of tickets."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any, ClassVar
from uuid import UUID

from commerce_agent.domain.value_objects.ids import TicketId
from shared.kernel.events import DomainEvent


@dataclass(frozen=True, kw_only=True, slots=True)
class TicketEvent(DomainEvent):
    """Base class for the events that form a ticket's history.

    ``actor`` names the person, API key or platform component that made the change.
    """

    ticket_id: TicketId
    actor: str


@dataclass(frozen=True, kw_only=True, slots=True)
class TicketOpened(TicketEvent):
    name: ClassVar[str] = "ticket.opened"

    number: int
    priority: str


@dataclass(frozen=True, kw_only=True, slots=True)
class TicketMoved(TicketEvent):
    """The status changed."""

    name: ClassVar[str] = "ticket.moved"

    before: str
    after: str


@dataclass(frozen=True, kw_only=True, slots=True)
class TicketEdited(TicketEvent):
    """A field other than the status changed."""

    name: ClassVar[str] = "ticket.edited"

    field: str
    before: Any
    after: Any


@dataclass(frozen=True, kw_only=True, slots=True)
class TicketCommented(TicketEvent):
    """A comment was added. A ``public`` one was also sent to the customer."""

    name: ClassVar[str] = "ticket.commented"

    comment_id: UUID
    public: bool


@dataclass(frozen=True, kw_only=True, slots=True)
class TicketAnswered(TicketEvent):
    """Staff replied to the customer for the first time."""

    name: ClassVar[str] = "ticket.answered"


@dataclass(frozen=True, kw_only=True, slots=True)
class SlaWarned(TicketEvent):
    """A quarter of an SLA target remains. ``promise`` is first_reply or resolution."""

    name: ClassVar[str] = "ticket.sla_warned"

    promise: str
    due_at: datetime


@dataclass(frozen=True, kw_only=True, slots=True)
class SlaBreached(TicketEvent):
    """An SLA target was missed."""

    name: ClassVar[str] = "ticket.sla_breached"

    promise: str
    due_at: datetime
