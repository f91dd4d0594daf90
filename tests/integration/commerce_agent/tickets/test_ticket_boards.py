"""Boards in PostgreSQL: an order that many change at once, and one default board."""

import asyncio
import random
from functools import partial

import pytest

from commerce_agent.application.queries.ticket_queries import TicketFilter
from commerce_agent.application.services.tickets.boards import (
    TicketBoardService,
    TicketTemplateService,
)
from commerce_agent.application.services.tickets.ticket_service import TicketChanges, TicketService
from commerce_agent.domain.entities.ticket import TicketDraft, TicketLinks, TicketNotFound
from commerce_agent.domain.entities.ticket_board import BoardInUse, BoardNameTaken
from commerce_agent.domain.entities.ticket_template import TemplateDraft, TicketTemplateNameTaken
from commerce_agent.domain.value_objects.ids import TicketId
from commerce_agent.domain.value_objects.ticket_status import TicketStatus
from commerce_agent.infrastructure.persistence.tickets.queries import SqlTicketQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import TenantId, new_id
from shared.persistence.database import Database
from tests.support import rows
from tests.support.servers.postgres import TestDatabase

MOVERS = 20


class BoardEnv:
    """A shop's boards and the hands that move tickets."""

    def __init__(self, database: Database, tenant: TenantId) -> None:
        self.uow = uow = partial(SqlUnitOfWork, database)
        self.tenant = tenant
        self.tickets = TicketService(uow)
        self.boards = TicketBoardService(uow)
        self.templates = TicketTemplateService(uow)
        self.seen = SqlTicketQueries(database)

    async def open(self, count: int) -> list[TicketId]:
        draft = TicketDraft(subject="Tanya")
        opened = [await self.tickets.open(self.tenant, draft, actor="Ani") for _ in range(count)]
        return [ticket.id for ticket in opened]

    async def column(self, name: str) -> list[TicketId]:
        """From the top, read in several pages."""
        (board, *_) = await self.seen.boards(self.tenant)
        found: list[TicketId] = []
        cursor = None
        while True:
            page = await self.seen.on_board(
                self.tenant, board.id, column=name, limit=7, cursor=cursor
            )
            found += [ticket.id for ticket in page.data]
            cursor = page.next_cursor
            if cursor is None:
                return found

    async def drop(self, ticket: TicketId, column: str, after: TicketId | None) -> None:
        await self.tickets.drop(self.tenant, ticket, column, after=after, actor="Ani")


@pytest.fixture
async def board_env(database: Database, test_database: TestDatabase) -> BoardEnv:
    return BoardEnv(database, await rows.a_tenant(test_database))


async def test_a_ticket_stands_where_it_was_dropped(board_env: BoardEnv) -> None:
    a, b, c, d = await board_env.open(4)

    await board_env.drop(d, "Open", a)
    await board_env.drop(b, "Open", None)
    assert await board_env.column("Open") == [b, a, d, c]

    await board_env.drop(a, "In progress", None)
    await board_env.drop(c, "In progress", a)
    assert (await board_env.column("Open"), await board_env.column("In progress")) == (
        [b, d],
        [a, c],
    )
    assert (await board_env.seen.get(board_env.tenant, c)).status is TicketStatus.IN_PROGRESS


async def test_twenty_who_move_at_once_leave_the_order_of_their_moves(
    board_env: BoardEnv, test_database: TestDatabase
) -> None:
    """Every move finds what the one before has left: done again one by one, in the order in which
    they were written, the moves lead to the same column."""
    tickets = await board_env.open(MOVERS)
    rng = random.Random(7)
    moves = {
        ticket: rng.choice([None, *(other for other in tickets if other != ticket)])
        for ticket in tickets
    }

    await asyncio.gather(
        *(board_env.drop(ticket, "Open", after) for ticket, after in moves.items())
    )

    written = await test_database.fetch("SELECT id FROM tickets ORDER BY updated_at, id")
    expected = list(tickets)
    for ticket in (row["id"] for row in written):
        expected.remove(ticket)
        after = moves[ticket]
        expected.insert(0 if after is None else expected.index(after) + 1, ticket)
    assert await board_env.column("Open") == expected


async def test_repeated_reordering_never_runs_out_of_positions(board_env: BoardEnv) -> None:
    first, second, third = await board_env.open(3)
    async with board_env.uow(board_env.tenant) as work:
        for _ in range(60):  # more halves than a floating-point number can tell apart
            second, third = third, second
            await work.tickets.place(await work.tickets.get(second), after=first)
        await work.commit()
    assert await board_env.column("Open") == [first, second, third]


async def test_moving_a_ticket_next_to_an_unknown_one_is_refused(board_env: BoardEnv) -> None:
    (ticket,) = await board_env.open(1)
    with pytest.raises(TicketNotFound):
        await board_env.drop(ticket, "Done", TicketId(new_id()))
    assert (await board_env.seen.get(board_env.tenant, ticket)).status is TicketStatus.OPEN


async def test_a_shop_has_one_default_board_however_many_open_its_first_tickets(
    board_env: BoardEnv, test_database: TestDatabase
) -> None:
    await asyncio.gather(*(board_env.open(1) for _ in range(8)))
    assert await test_database.fetchval("SELECT count(*) FROM ticket_boards") == 1

    other = await board_env.boards.create(board_env.tenant, name="Retur")
    await board_env.boards.change(board_env.tenant, other.id, make_default=True)
    assert [board.is_default for board in await board_env.seen.boards(board_env.tenant)] == [
        True,
        False,
    ]
    (late,) = await board_env.open(1)
    assert (await board_env.seen.get(board_env.tenant, late)).board_id == other.id


async def test_a_board_that_is_needed_stays(board_env: BoardEnv) -> None:
    (ticket,) = await board_env.open(1)
    other = await board_env.boards.create(board_env.tenant, name="Retur")
    with pytest.raises(BoardNameTaken):
        await board_env.boards.create(board_env.tenant, name="Retur")
    changes = TicketChanges(board_id=other.id)
    await board_env.tickets.change(board_env.tenant, ticket, changes, actor="Ani")
    with pytest.raises(BoardInUse):
        await board_env.boards.remove(board_env.tenant, other.id)

    (default, _) = await board_env.seen.boards(board_env.tenant)
    changes = TicketChanges(board_id=default.id)
    await board_env.tickets.change(board_env.tenant, ticket, changes, actor="Ani")
    await board_env.boards.remove(board_env.tenant, other.id)
    assert await board_env.seen.boards(board_env.tenant) != []


async def test_a_template_opens_a_ticket_about_a_customer(
    board_env: BoardEnv, test_database: TestDatabase
) -> None:
    customer = await rows.a_customer(test_database, board_env.tenant, name="Sari")
    content = TemplateDraft(
        name="Retur", subject="Retur {{customer.name}}", description="{{order.number}}"
    )
    template = await board_env.templates.create(board_env.tenant, content)
    with pytest.raises(TicketTemplateNameTaken):
        await board_env.templates.create(board_env.tenant, content)

    links = TicketLinks(customer_id=customer)  # type: ignore[arg-type] # rows know plain ids
    applied = await board_env.templates.apply(board_env.tenant, template.id, links, actor="Ani")

    assert applied.missing == ("order.number",)
    page = await board_env.seen.list(board_env.tenant, TicketFilter(text="retur sar"))
    assert [ticket.id for ticket in page.data] == [applied.ticket.id]
