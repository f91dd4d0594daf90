"""What screens and REST show of tickets."""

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
    """What a list is narrowed to; ``None`` leaves it as wide as it is."""

    status: TicketStatus | None = None
    priority: TicketPriority | None = None
    assignee: UserId | None = None
    watcher: UserId | None = None
    conversation_id: ConversationId | None = None
    customer_id: CustomerId | None = None
    order_id: OrderId | None = None
    breached: bool | None = None
    """Whether a promise was broken."""
    unsolved: bool | None = None
    """Whether somebody still has to do something."""
    text: str | None = None
    """Stands in the subject, or is the number."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TicketHistoryEntry:
    """One entry of a ticket's history; ``name`` and ``body`` are the event's."""

    id: UUID
    name: str
    actor: str
    body: Mapping[str, Any]
    occurred_at: datetime


class TicketQueries(Protocol):
    """Reads of one tenant's tickets: nothing is locked, and what is read is not written back."""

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
        """A page, the newest first. Raises `BadCursor`, `BadLimit`."""
        ...

    async def to_do(self, tenant_id: TenantId) -> int:
        """How many are unsolved."""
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
        """A column of a board from the top, or all of it in its order.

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
        """What was said, the oldest first. Raises `TicketNotFound`, `BadCursor`, `BadLimit`."""
        ...

    async def history(
        self,
        tenant_id: TenantId,
        ticket_id: TicketId,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[TicketHistoryEntry]:
        """Every change, the oldest first. Raises `TicketNotFound`, `BadCursor`, `BadLimit`."""
        ...

    async def board(self, tenant_id: TenantId, board_id: BoardId) -> TicketBoard:
        """Raises `BoardNotFound`."""
        ...

    async def boards(self, tenant_id: TenantId) -> builtins.list[TicketBoard]:
        """All of them, the default one first."""
        ...

    async def template(self, tenant_id: TenantId, template_id: TicketTemplateId) -> TicketTemplate:
        """Raises `TicketTemplateNotFound`."""
        ...

    async def templates(self, tenant_id: TenantId) -> builtins.list[TicketTemplate]:
        """All of them, by name."""
        ...
