"""Domain events of tickets."""

from datetime import datetime
from typing import Any
from uuid import UUID

from commerce_agent.domain.value_objects.ids import TicketId
from shared.kernel.events import DomainEvent


class TicketEvent(DomainEvent):
    """Base class for the events that form a ticket's history.

    ``actor`` names the person, API key or platform component that made the change.
    """

    ticket_id: TicketId
    actor: str


class TicketOpened(TicketEvent):
    name = "ticket.opened"

    number: int
    priority: str


class TicketMoved(TicketEvent):
    """The status changed."""

    name = "ticket.moved"

    before: str
    after: str


class TicketEdited(TicketEvent):
    """A field other than the status changed."""

    name = "ticket.edited"

    field: str
    before: Any
    after: Any


class TicketCommented(TicketEvent):
    """A comment was added. A ``public`` one was also sent to the customer."""

    name = "ticket.commented"

    comment_id: UUID
    public: bool


class TicketAnswered(TicketEvent):
    """Staff replied to the customer for the first time."""

    name = "ticket.answered"


class SlaWarned(TicketEvent):
    """A quarter of an SLA target remains. ``promise`` is first_reply or resolution."""

    name = "ticket.sla_warned"

    promise: str
    due_at: datetime


class SlaBreached(TicketEvent):
    """An SLA target was missed."""

    name = "ticket.sla_breached"

    promise: str
    due_at: datetime
