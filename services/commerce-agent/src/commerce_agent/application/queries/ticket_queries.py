"""Ticket queries for the console and the REST API."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any
from uuid import UUID

from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, UserId
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from shared.kernel.ids import ConversationId


@dataclass(frozen=True, slots=True, kw_only=True)
class TicketFilter:
    """Filters for a list of tickets. ``None`` disables a filter."""

    status: TicketStatus | None = None
    priority: TicketPriority | None = None
    assignee: UserId | None = None
    watcher: UserId | None = None
    conversation_id: ConversationId | None = None
    customer_id: CustomerId | None = None
    order_id: OrderId | None = None
    breached: bool | None = None
    """Filters on a missed SLA target."""
    unsolved: bool | None = None
    """Filters on tickets that still need work."""
    text: str | None = None
    """Matches the subject or the ticket number."""
    opened_by: str | None = None
    include_tests: bool = True
    include_duplicates: bool = True
    """False leaves out the unsolved tickets that stand for open work of another kind."""

    def with_tests_if_searching(self) -> TicketFilter:
        """Let a search by text, chat, customer or order find test tickets too."""
        text = (self.text or "").strip()
        is_search = text or self.conversation_id or self.customer_id or self.order_id
        return replace(self, include_tests=True) if is_search else self


@dataclass(frozen=True, slots=True, kw_only=True)
class TicketHistoryEntry:
    """One entry of a ticket's history; ``name`` and ``body`` are the event's."""

    id: UUID
    name: str
    actor: str
    body: Mapping[str, Any]
    occurred_at: datetime
