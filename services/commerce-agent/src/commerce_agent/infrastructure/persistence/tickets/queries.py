"""SQL read queries for tickets."""

import builtins
from typing import Any

from sqlalchemy import (
    Boolean,
    ColumnElement,
    RowMapping,
    Select,
    literal_column,
    or_,
    select,
    union_all,
)

from commerce_agent.application.queries.page import Page
from commerce_agent.application.queries.ticket_queries import TicketFilter, TicketHistoryEntry
from commerce_agent.domain.entities.ticket import Comment, Ticket, TicketNotFound
from commerce_agent.domain.entities.ticket_board import BoardNotFound, TicketBoard
from commerce_agent.domain.entities.ticket_template import TicketTemplate, TicketTemplateNotFound
from commerce_agent.domain.value_objects.ids import BoardId, TicketId, TicketTemplateId
from commerce_agent.domain.value_objects.ticket_status import UNSOLVED
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.base.visibility import EVERYTHING, VisibilityFilter
from commerce_agent.infrastructure.persistence.conversations.trial import not_test_customer
from commerce_agent.infrastructure.persistence.tickets.boards import to_board, to_template
from commerce_agent.infrastructure.persistence.tickets.repository import to_ticket
from commerce_agent.infrastructure.persistence.tickets.tables import (
    ticket_boards,
    ticket_comments,
    ticket_events,
    ticket_templates,
    tickets,
)
from commerce_agent.infrastructure.persistence.work.kinds import CHECKS, TICKETS
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.mapping import from_row

_IS_REAL = literal_column(not_test_customer("tickets"), Boolean)


class SqlTicketQueries(SqlQueries):
    """Reads tickets, boards and templates. Tickets of hidden conversations are not found."""

    def __init__(self, database: Database, visibility: VisibilityFilter = EVERYTHING) -> None:
        super().__init__(database)
        self._is_visible = visibility.allows(tickets)

    async def get(self, tenant_id: TenantId, ticket_id: TicketId) -> Ticket:
        """Raises `TicketNotFound`."""
        query = self._tickets(tenant_id, tickets.c.id == ticket_id)
        return to_ticket(await self._get_row(tenant_id, query, TicketNotFound))

    async def list(
        self,
        tenant_id: TenantId,
        which: TicketFilter,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[Ticket]:
        """List tickets, newest first. Raises `BadCursor`, `BadLimit`."""
        wanted = _conditions(which)
        if not which.include_tests:
            wanted.append(_IS_REAL)
        if not which.include_duplicates:
            ids = (kind.items.with_only_columns(tickets.c.id) for kind in (TICKETS, CHECKS))
            work = union_all(*(each.correlate(None) for each in ids))
            is_work = tickets.c.id.in_(work.params(tenant=tenant_id))
            wanted.append(is_work | tickets.c.status.not_in(UNSOLVED))
        query = self._tickets(tenant_id, *wanted)
        page = await self._select_page(tenant_id, query, limit, cursor, id=tickets.c.id.desc())
        return page.map(to_ticket)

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
        board = await self.board(tenant_id, board_id)
        wanted = [tickets.c.board_id == board_id]
        if column is not None:
            wanted.append(tickets.c.status.in_(board.column(column).statuses))
        query = self._tickets(tenant_id, *wanted)
        page = await self._select_page(tenant_id, query, limit, cursor, rank=tickets.c.rank)
        return page.map(to_ticket)

    async def comments(
        self,
        tenant_id: TenantId,
        ticket_id: TicketId,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[Comment]:
        """List comments, oldest first. Raises `TicketNotFound`, `BadCursor`, `BadLimit`."""
        page = await self._page_for_ticket(tenant_id, ticket_comments, ticket_id, limit, cursor)
        return page.map(lambda row: from_row(Comment, row, text=row["body"]))

    async def history(
        self,
        tenant_id: TenantId,
        ticket_id: TicketId,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[TicketHistoryEntry]:
        """List changes, oldest first. Raises `TicketNotFound`, `BadCursor`, `BadLimit`."""
        page = await self._page_for_ticket(tenant_id, ticket_events, ticket_id, limit, cursor)
        return page.map(lambda row: from_row(TicketHistoryEntry, row))

    async def board(self, tenant_id: TenantId, board_id: BoardId) -> TicketBoard:
        """Raises `BoardNotFound`."""
        query = select(ticket_boards).filter_by(tenant_id=tenant_id, id=board_id)
        return to_board(await self._get_row(tenant_id, query, BoardNotFound))

    async def boards(self, tenant_id: TenantId) -> builtins.list[TicketBoard]:
        """List all boards, the default one first."""
        query = (
            select(ticket_boards)
            .where(ticket_boards.c.tenant_id == tenant_id)
            .order_by(ticket_boards.c.is_default.desc(), ticket_boards.c.name)
        )
        return [to_board(row) for row in await self._select(tenant_id, query)]

    async def template(self, tenant_id: TenantId, template_id: TicketTemplateId) -> TicketTemplate:
        """Raises `TicketTemplateNotFound`."""
        query = select(ticket_templates).filter_by(tenant_id=tenant_id, id=template_id)
        return to_template(await self._get_row(tenant_id, query, TicketTemplateNotFound))

    async def templates(self, tenant_id: TenantId) -> builtins.list[TicketTemplate]:
        """List all templates by name."""
        query = (
            select(ticket_templates)
            .where(ticket_templates.c.tenant_id == tenant_id)
            .order_by(ticket_templates.c.name)
        )
        return [to_template(row) for row in await self._select(tenant_id, query)]

    async def _page_for_ticket(
        self, tenant_id: TenantId, table: Any, ticket_id: TicketId, limit: int, cursor: str | None
    ) -> Page[RowMapping]:
        """Page through one ticket's rows in ``table``, oldest first."""
        query = select(table).where(table.c.tenant_id == tenant_id, table.c.ticket_id == ticket_id)
        await self.get(tenant_id, ticket_id)
        return await self._select_page(tenant_id, query, limit, cursor, id=table.c.id)

    def _tickets(self, tenant_id: TenantId, *where: ColumnElement[bool]) -> Select[Any]:
        return select(tickets).where(tickets.c.tenant_id == tenant_id, self._is_visible, *where)

    async def _select(self, tenant_id: TenantId, query: Select[Any]) -> builtins.list[RowMapping]:
        return list((await self._execute(tenant_id, query)).mappings())


def _conditions(which: TicketFilter) -> list[ColumnElement[bool]]:
    same = {
        "status": which.status,
        "priority": which.priority,
        "assignee": which.assignee,
        "conversation_id": which.conversation_id,
        "customer_id": which.customer_id,
        "order_id": which.order_id,
        "opened_by": which.opened_by,
    }
    wanted = [tickets.c[name] == value for name, value in same.items() if value is not None]
    if which.watcher is not None:
        wanted.append(tickets.c.watchers.contains([which.watcher]))
    if which.unsolved is not None:
        to_do = tickets.c.status.in_(UNSOLVED)
        wanted.append(to_do if which.unsolved else ~to_do)
    if which.breached is not None:
        late = or_(
            tickets.c.first_reply_breached_at.is_not(None),
            tickets.c.resolution_breached_at.is_not(None),
        )
        wanted.append(late if which.breached else ~late)
    if which.text:
        in_subject = tickets.c.subject.icontains(which.text, autoescape=True)
        number = which.text.removeprefix("#")
        is_number = number.isascii() and number.isdecimal() and len(number) < 10
        wanted.append(or_(in_subject, tickets.c.number == int(number)) if is_number else in_subject)
    return wanted
