"""Ticket queries for the console and the REST API."""

import builtins
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Protocol
from uuid import UUID

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.ticket import Comment, Ticket
from commerce_agent.domain.entities.ticket_board import TicketBoard
from commerce_agent.domain.entities.ticket_template import TicketTemplate
from commerce_agent.domain.value_objects.ids import (
    BoardId,
    CustomerId,
    OrderId,
    TicketId,
    TicketTemplateId,
    UserId,
)
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from shared.kernel.ids import ConversationId, TenantId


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


@dataclass(frozen=True, slots=True, kw_only=True)
class TicketHistoryEntry:
    """One entry of a ticket's history; ``name`` and ``body`` are the event's."""

    id: UUID
    name: str
    actor: str
    body: Mapping[str, Any]
    occurred_at: datetime


class TicketQueries(Protocol):
    """Read-only queries on a tenant's tickets. Results are neither locked nor saved back."""

    async def get(self, tenant_id: TenantId, ticket_id: TicketId) -> Ticket:
        """Raises `TicketNotFound`."""
        ...

    async def list(
        self,
        tenant_id: TenantId,
        which: TicketFilter,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[Ticket]:
        """List tickets, newest first. Raises `BadCursor`, `BadLimit`."""
        ...

    async def to_do(self, tenant_id: TenantId) -> int:
        """Count the unsolved tickets."""
        ...

    async def on_board(
        self,
        tenant_id: TenantId,
        board_id: BoardId,
        *,
        column: str | None = None,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[Ticket]:
        """List the tickets of a board, or of one of its columns, in board order.

        Raises `BoardNotFound`, `ColumnNotFound`, `BadCursor`, `BadLimit`.
        """
        ...

    async def comments(
        self,
        tenant_id: TenantId,
        ticket_id: TicketId,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[Comment]:
        """List comments, oldest first. Raises `TicketNotFound`, `BadCursor`, `BadLimit`."""
        ...

    async def history(
        self,
        tenant_id: TenantId,
        ticket_id: TicketId,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[TicketHistoryEntry]:
        """List changes, oldest first. Raises `TicketNotFound`, `BadCursor`, `BadLimit`."""
        ...

    async def board(self, tenant_id: TenantId, board_id: BoardId) -> TicketBoard:
        """Raises `BoardNotFound`."""
        ...

    async def boards(self, tenant_id: TenantId) -> builtins.list[TicketBoard]:
        """List all boards, the default one first."""
        ...

    async def template(self, tenant_id: TenantId, template_id: TicketTemplateId) -> TicketTemplate:
        """Raises `TicketTemplateNotFound`."""
        ...

    async def templates(self, tenant_id: TenantId) -> builtins.list[TicketTemplate]:
        """List all templates by name."""
        ...
