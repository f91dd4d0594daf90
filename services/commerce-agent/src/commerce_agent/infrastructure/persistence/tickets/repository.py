"""SQL storage for tickets."""

from dataclasses import asdict
from typing import Any

from sqlalchemy import RowMapping, bindparam, func, insert, select, text
from sqlalchemy.dialects.postgresql import insert as upsert
from sqlalchemy.types import Text

from commerce_agent.application.tasks import clock_task
from commerce_agent.domain.entities.ticket import (
    ChecklistItem,
    Comment,
    Ticket,
    TicketLinks,
    TicketNotFound,
)
from commerce_agent.domain.events.ticket_events import TicketEvent
from commerce_agent.domain.repositories.ticket_repository import MAX_TICKETS_IN_CHAT
from commerce_agent.domain.services.sla import SlaClock
from commerce_agent.domain.value_objects.ids import BoardId, CustomerId, OrderId, TicketId, UserId
from commerce_agent.domain.value_objects.ticket_status import UNSOLVED, TicketStatus
from commerce_agent.domain.value_objects.ticket_texts import SystemText
from commerce_agent.infrastructure.persistence.base.identity_map import (
    Row,
)
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from commerce_agent.infrastructure.persistence.base.visibility import EVERYTHING, VisibilityFilter
from commerce_agent.infrastructure.persistence.conversations.trial import not_test_customer
from commerce_agent.infrastructure.persistence.tickets.tables import (
    ticket_comments,
    ticket_events,
    ticket_numbers,
    tickets,
)
from shared.kernel.events import DomainEvent
from shared.kernel.ids import ConversationId, new_id
from shared.persistence.mapping import from_row, to_row
from shared.persistence.unit_of_work import Transaction

_LOCK_SOURCE = text(
    "SELECT pg_advisory_xact_lock(hashtextextended('ticket ' || :tenant || ' ' || :source, 0))"
).bindparams(bindparam("tenant", type_=Text), bindparam("source", type_=Text))
_LAST_RANK = (
    "(SELECT coalesce(floor(max(rank)), 0) + 1 FROM tickets"
    " WHERE tenant_id = :tenant AND board_id = :board)"
)
_PLACE_FIRST = text(
    """
    UPDATE tickets SET updated_at = platform_now(), rank = (
        SELECT ceil(min(rank)) - 1 FROM tickets WHERE tenant_id = :tenant AND board_id = :board)
    WHERE tenant_id = :tenant AND id = :ticket
    """
)
# The new rank is halfway to the next ticket of the whole board, so ranks never collide. Halving a
# numeric is exact.
_PLACE_AFTER = text(
    """
    UPDATE tickets SET updated_at = platform_now(), rank = trim_scale((before.rank + coalesce((
        SELECT min(rank) FROM tickets
        WHERE tenant_id = :tenant AND board_id = :board AND rank > before.rank AND id <> :ticket
    ), before.rank + 2)) * 0.5)
    FROM (SELECT rank FROM tickets
          WHERE tenant_id = :tenant AND board_id = :board AND id = :after) AS before
    WHERE tenant_id = :tenant AND id = :ticket
    """
)
_IS_REAL_CUSTOMER = text(
    f"SELECT {not_test_customer('c', 'id')} FROM customers c"  # noqa: S608 - constants
    " WHERE c.tenant_id = :tenant AND c.id = :customer"
)
_TEST_NUMBERS_AFTER = 9_000_000
"""The maximum number of a customer's tickets that are listed in a chat."""
_CLOCKS = ("first_reply", "resolution")
_CLOCK_FIELDS = ("target", "due_at", "left", "warned_at", "breached_at")


def _event_body(event: TicketEvent) -> dict[str, Any]:
    return {k: v for k, v in event.body().items() if k not in ("ticket_id", "actor")}


def _to_row(ticket: Ticket) -> Row:
    return to_row(
        ticket,
        tickets,
        but=("number", "opened_by", "source_key", "created_at", "updated_at", "rank"),
        system_text=ticket.system_text and asdict(ticket.system_text),
        checklist=[{"text": item.text, "done": item.done} for item in ticket.checklist],
        **asdict(ticket.links),
        **{
            f"{name}_{field}": getattr(getattr(ticket, name), field, None)
            for name in _CLOCKS
            for field in _CLOCK_FIELDS
        },
    )


def to_ticket(row: RowMapping) -> Ticket:
    clocks = {name: _to_clock(row, name) for name in _CLOCKS}
    return from_row(
        Ticket,
        row,
        links=from_row(TicketLinks, row),
        checklist=tuple(ChecklistItem(item["text"], item["done"]) for item in row["checklist"]),
        system_text=row["system_text"] and SystemText(**row["system_text"]),
        first_reply=clocks["first_reply"],
        resolution=clocks["resolution"],
    )


def _to_clock(row: RowMapping, name: str) -> SlaClock | None:
    if row[f"{name}_target"] is None:
        return None
    return SlaClock(**{field: row[f"{name}_{field}"] for field in _CLOCK_FIELDS})


class SqlTicketRepository(OneRowRepository[Ticket]):
    """SQL repository for one tenant's tickets. Tickets of hidden conversations are not found."""

    _mapping = AggregateMapping(
        table=tickets, to_row=_to_row, from_row=to_ticket, missing=TicketNotFound
    )

    def __init__(self, tx: Transaction, visibility: VisibilityFilter = EVERYTHING) -> None:
        super().__init__(tx.connection, tx.tenant_id)
        self._tx = tx
        self._is_visible = visibility.allows(tickets)

    async def conversation_of(self, ticket_id: TicketId) -> ConversationId | None:
        query = select(tickets.c.conversation_id).where(
            tickets.c.tenant_id == self._tenant_id, tickets.c.id == ticket_id, self._is_visible
        )
        row = (await self._connection.execute(query)).one_or_none()
        if row is None:
            raise TicketNotFound
        conversation: ConversationId | None = row.conversation_id
        return conversation

    async def unanswered_in(self, conversation_id: ConversationId) -> list[Ticket]:
        return await self._all(
            tickets.c.conversation_id == conversation_id,
            tickets.c.replied_at.is_(None),
            tickets.c.status.in_(UNSOLVED),
        )

    async def unsolved_of_order(self, order_id: OrderId) -> list[Ticket]:
        return await self._all(tickets.c.order_id == order_id, tickets.c.status.in_(UNSOLVED))

    async def unsolved_of_member(self, member_id: UserId) -> list[Ticket]:
        return await self._all(tickets.c.assignee == member_id, tickets.c.status.in_(UNSOLVED))

    async def resolved_in(self, conversation_id: ConversationId) -> list[Ticket]:
        return await self._all(
            tickets.c.conversation_id == conversation_id, tickets.c.status == TicketStatus.RESOLVED
        )

    async def of_customer(
        self, customer_id: CustomerId, *, number: int | None = None
    ) -> list[Ticket]:
        query = select(tickets).filter_by(tenant_id=self._tenant_id, customer_id=customer_id)
        if number is not None:
            query = query.where(tickets.c.number == number)
        query = query.order_by(tickets.c.id.desc()).limit(MAX_TICKETS_IN_CHAT)
        return [to_ticket(row) for row in (await self._connection.execute(query)).mappings()]

    async def find_by_source(self, source_key: str) -> Ticket | None:
        params = {"tenant": str(self._tenant_id), "source": source_key}
        await self._connection.execute(_LOCK_SOURCE, params)
        new = next(
            (each for each in self._identity_map.new() if each.source_key == source_key), None
        )
        return new or await self._first(tickets.c.source_key == source_key)

    async def next_number(self, customer_id: CustomerId | None = None) -> int:
        if customer_id is None or await self._scalar(_IS_REAL_CUSTOMER, customer=customer_id):
            return await self._lock_counter(step=1)
        await self._lock_counter(step=0)
        stored = select(func.max(tickets.c.number)).filter_by(tenant_id=self._tenant_id)
        unsaved = (each.number for each in self._identity_map.new())
        return max(_TEST_NUMBERS_AFTER, await self._connection.scalar(stored) or 0, *unsaved) + 1

    async def place(self, ticket: Ticket, *, after: TicketId | None) -> None:
        await self._lock_counter(step=0)
        statement = _PLACE_FIRST if after is None else _PLACE_AFTER
        params = {"tenant": self._tenant_id, "board": ticket.board_id, "ticket": ticket.id}
        if after is not None:
            params["after"] = after
        if (await self._connection.execute(statement, params)).rowcount != 1:
            raise TicketNotFound("that ticket is not on this board")

    async def comment(self, ticket: Ticket, comment: Comment) -> None:
        row = to_row(comment, ticket_comments, ticket_id=ticket.id, body=comment.text)
        await self._insert_row(ticket_comments, id=comment.id, **row)

    async def follow_customer(self, *, source: CustomerId, target: CustomerId) -> None:
        await self._update_rows(tickets, {"customer_id": source}, customer_id=target)

    async def flush(self) -> list[DomainEvent]:
        for ticket in self._identity_map.new():
            await self._insert_row(
                tickets,
                id=ticket.id,
                number=ticket.number,
                opened_by=ticket.opened_by,
                source_key=ticket.source_key,
                created_at=ticket.created_at,
                version=ticket.version,
                rank=self._last_rank(ticket.board_id),
                **_to_row(ticket),
            )
            await self._schedule_timer(ticket)
        for ticket, changes, _ in self._identity_map.changed():
            if "board_id" in changes:
                await self._lock_counter(step=0)
                changes["rank"] = self._last_rank(ticket.board_id)
            if "next_at" in changes:
                await self._schedule_timer(ticket)
            await self._write_changes(
                tickets, ticket, changes | {"updated_at": func.platform_now()}
            )
        events = self._identity_map.settle()
        await self._write_history(events)
        return events

    async def _lock_counter(self, *, step: int) -> int:
        """Lock the shop's ticket counter, which also guards ranks, and advance it by ``step``."""
        claim = (
            upsert(ticket_numbers)
            .values(tenant_id=self._tenant_id, last=step)
            .on_conflict_do_update(
                index_elements=["tenant_id"], set_={"last": ticket_numbers.c.last + step}
            )
            .returning(ticket_numbers.c.last)
        )
        return int((await self._connection.execute(claim)).scalar_one())

    def _last_rank(self, board_id: BoardId) -> Any:
        return text(_LAST_RANK).bindparams(tenant=self._tenant_id, board=board_id)

    async def _schedule_timer(self, ticket: Ticket) -> None:
        if ticket.next_at is not None:
            await self._tx.enqueue(clock_task(ticket.id, ticket.next_at))

    async def _write_history(self, events: list[DomainEvent]) -> None:
        history = [event for event in events if isinstance(event, TicketEvent)]
        if history:
            rows = [
                {
                    "tenant_id": self._tenant_id,
                    "id": new_id(),
                    "ticket_id": event.ticket_id,
                    "name": event.name,
                    "actor": event.actor,
                    "body": _event_body(event),
                    "occurred_at": event.occurred_at,
                }
                for event in history
            ]
            await self._connection.execute(insert(ticket_events), rows)

    async def _all(self, *where: Any) -> list[Ticket]:
        query = (
            select(tickets)
            .where(tickets.c.tenant_id == self._tenant_id, self._is_visible, *where)
            .order_by(tickets.c.id)
            .with_for_update(key_share=True)
        )
        rows = (await self._connection.execute(query)).mappings()
        return [self._identity_map.load(to_ticket(row)) for row in rows]
