"""SQL storage for proposals."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, Final, get_args
from uuid import UUID

from sqlalchemy import ColumnElement, RowMapping, Select, Uuid, any_, cast, exists, func, select
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.expense import Expense, ExpenseSource
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.proposals.content import ProposalContent
from commerce_agent.domain.entities.proposals.proposal import (
    Proposal,
    ProposalNotFound,
    ProposalStatus,
)
from commerce_agent.domain.services.payments.debts import oldest_first
from commerce_agent.domain.value_objects.ids import (
    WALK_IN,
    CustomerId,
    OrderId,
    ProposalId,
    VariantId,
)
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from commerce_agent.infrastructure.persistence.base.visibility import VisibilityFilter
from commerce_agent.infrastructure.persistence.expenses.repository import to_expense
from commerce_agent.infrastructure.persistence.expenses.tables import expenses, supplier_entries
from commerce_agent.infrastructure.persistence.orders.conditions import IS_CONFIRMED
from commerce_agent.infrastructure.persistence.orders.debt_rule import IS_DEBT
from commerce_agent.infrastructure.persistence.orders.repository import (
    read_orders,
    select_replacement,
)
from commerce_agent.infrastructure.persistence.orders.tables import order_lines, orders
from commerce_agent.infrastructure.persistence.payments.repository import to_payment
from commerce_agent.infrastructure.persistence.payments.tables import payments
from commerce_agent.infrastructure.persistence.proposals.tables import (
    ASKS,
    IS_OPEN,
    proposals,
)
from commerce_agent.infrastructure.persistence.tables import conversations
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.money import Money
from shared.persistence.mapping import from_row, from_stored, to_row, to_stored

_RECORDED: Final = (
    ProposalStatus.ACCEPTED,
    ProposalStatus.EDITED,
    ProposalStatus.RECORDED_ELSEWHERE,
)


_CONTENTS: Final = {each.kind: each for each in get_args(ProposalContent)}


def _to_row(proposal: Proposal) -> Row:
    return to_row(
        proposal,
        proposals,
        kind=proposal.content.kind.value,
        content=to_stored(type(proposal.content), proposal.content),
    )


def to_proposal(row: RowMapping) -> Proposal:
    return from_row(Proposal, row, content=from_stored(_CONTENTS[row["kind"]], row["content"]))


class SqlProposalRepository(OneRowRepository[Proposal]):
    """SQL implementation of `ProposalRepository`."""

    _mapping = AggregateMapping(
        table=proposals, to_row=_to_row, from_row=to_proposal, missing=ProposalNotFound
    )

    def __init__(
        self, connection: AsyncConnection, tenant_id: TenantId, visibility: VisibilityFilter
    ) -> None:
        super().__init__(connection, tenant_id)
        self._visibility = visibility

    async def find(self, wanted: UUID) -> Proposal | None:
        return await self._first(proposals.c.id == wanted)

    async def recorded_as(self, record_id: UUID) -> Sequence[Proposal]:
        is_its = (proposals.c.id == record_id) | (proposals.c.recorded_as == record_id)
        return await self._all(is_its, proposals.c.status.in_(_RECORDED))

    async def conversation_of(self, wanted: ProposalId) -> ConversationId:
        query = select(proposals.c.conversation_id).filter_by(tenant_id=self._tenant_id, id=wanted)
        found = await self._connection.scalar(query.where(self._visibility.allows(proposals)))
        if found is None:
            raise ProposalNotFound
        return ConversationId(found)

    async def chats_to_read(self, *, due_after: datetime | None = None) -> Sequence[ConversationId]:
        query = (
            select(conversations.c.id)
            .filter_by(tenant_id=self._tenant_id)
            .where(
                conversations.c.reading_due_at.is_not(None), self._visibility.allows(conversations)
            )
            .order_by(conversations.c.id)
        )
        if due_after is not None:
            query = query.where(conversations.c.reading_due_at > due_after)
        return (await self._connection.scalars(query)).all()

    async def of_conversation(
        self, conversation_id: ConversationId, *, closed_since: datetime | None = None
    ) -> Sequence[Proposal]:
        is_wanted = proposals.c.status == ProposalStatus.OPEN
        if closed_since is not None:
            is_wanted |= proposals.c.decided_at >= closed_since
        return await self._all(proposals.c.conversation_id == conversation_id, is_wanted)

    async def recorded_ids(self, conversation_id: ConversationId) -> Mapping[UUID, UUID]:
        query = (
            select(proposals.c.id, func.coalesce(proposals.c.recorded_as, proposals.c.id))
            .filter_by(tenant_id=self._tenant_id, conversation_id=conversation_id)
            .where(proposals.c.status.in_(_RECORDED))
        )
        return dict((await self._connection.execute(query)).all())

    async def has_booked(self, receipt: Payment) -> bool:
        query = select(proposals.c.id).filter_by(tenant_id=self._tenant_id, recorded_as=receipt.id)
        since_booking = query.where(proposals.c.decided_at >= receipt.created_at)  # for the index
        return await self._connection.scalar(since_booking) is not None

    async def open_since(self, order_id: OrderId) -> datetime | None:
        content = proposals.c.content
        named = func.coalesce(content["replaces"].astext, content["order_id"].astext)
        query = select(func.min(proposals.c.created_at)).filter_by(tenant_id=self._tenant_id)
        waiting = query.where(IS_OPEN, ~ASKS, named == str(order_id))
        since: datetime | None = await self._connection.scalar(waiting)
        return since

    async def current_order(self, order_id: UUID) -> Order | None:
        current = None
        query = self._placed().where(orders.c.id == order_id)
        while found := await read_orders(self._connection, self._tenant_id, query):
            [current] = found
            query = select_replacement(current)
        return current

    async def orders_since(self, customer_id: CustomerId, since: datetime) -> Sequence[Order]:
        return await self._sales(
            orders.c.customer_id == customer_id, orders.c.confirmed_at >= since
        )

    async def debts_of(self, customer_id: CustomerId, *, with_awaited: bool) -> Sequence[Order]:
        is_unpaid = IS_CONFIRMED if with_awaited else IS_DEBT
        unpaid = await self._sales(orders.c.customer_id == customer_id, is_unpaid)
        return oldest_first(unpaid)

    async def receipts_since(
        self, customer_id: CustomerId, since: datetime, *, order_id: OrderId | None
    ) -> Sequence[Payment]:
        own = select(orders.c.id).filter_by(tenant_id=self._tenant_id, customer_id=customer_id)
        # A list of ids, so that each is found by the index whatever the shop's size.
        order_ids = func.array_append(func.array(own.scalar_subquery()), cast(order_id, Uuid))
        query = (
            select(payments)
            .filter_by(tenant_id=self._tenant_id)
            .where(payments.c.order_id == any_(order_ids), payments.c.updated_at >= since)
            .order_by(payments.c.created_at)
        )
        found = map(to_payment, (await self._connection.execute(query)).mappings())
        return [payment for payment in found if payment.status.has_money]

    async def walk_in_sales(
        self, variant_id: VariantId, start: datetime, end: datetime
    ) -> Sequence[Order]:
        has_variant = exists().where(
            order_lines.c.tenant_id == self._tenant_id,
            order_lines.c.order_id == orders.c.id,
            order_lines.c.variant_id == variant_id,
        )
        return await self._sales(
            orders.c.customer_id == WALK_IN, orders.c.created_at.between(start, end), has_variant
        )

    async def expenses_of(
        self,
        amount: Money,
        start: datetime,
        end: datetime,
        *,
        supplier_id: UUID,
        with_proposed: bool,
    ) -> Sequence[Expense]:
        own = {"tenant_id": self._tenant_id}
        reversals = expenses.alias("reversals")
        uses = [
            select(reversals).filter_by(**own, source_id=expenses.c.id, position=1),
            select(supplier_entries)
            .filter_by(**own, expense_id=expenses.c.id, is_void=False)
            .where(supplier_entries.c.supplier_id != supplier_id),
        ]
        if not with_proposed:
            uses.append(select(proposals).filter_by(**own, recorded_as=expenses.c.id))
        paid_at = func.coalesce(expenses.c.paid_at, expenses.c.created_at)
        query = (
            select(expenses)
            .filter_by(**own, source=ExpenseSource.MANUAL, is_move_fee=False, amount=amount.amount)
            .where(expenses.c.created_at >= start, paid_at.between(start, end))
            .where(*(~use.exists() for use in uses))
            .order_by(paid_at)
        )
        return list(map(to_expense, (await self._connection.execute(query)).mappings()))

    async def _sales(self, *where: ColumnElement[bool]) -> list[Order]:
        query = self._placed().where(orders.c.status != OrderStatus.CANCELLED, *where)
        return await read_orders(
            self._connection, self._tenant_id, query.order_by(orders.c.confirmed_at)
        )

    def _placed(self) -> Select[Any]:
        return (
            select(orders).filter_by(tenant_id=self._tenant_id).where(orders.c.number.is_not(None))
        )
