"""SQL read queries for orders."""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, time
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import (
    BigInteger,
    ColumnElement,
    RowMapping,
    Select,
    Text,
    any_,
    false,
    func,
    or_,
    select,
    text,
)
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.queries.order_queries import (
    MAX_COUNT,
    OrderFilter,
    OrderOverview,
    OrderTab,
    TimelineEntry,
)
from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import OrderNotFound
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.events.order_events import OrderPrepared
from commerce_agent.domain.services.imports.cells import BadCell, read_money
from commerce_agent.domain.services.orders.approvals import suggested_limit
from commerce_agent.domain.services.orders.progress import OrderFacts
from commerce_agent.domain.value_objects.customers.phone import phone_search_digits
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.infrastructure.persistence.base.paging import select_page
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.conversations.trial import REACHES_CUSTOMER
from commerce_agent.infrastructure.persistence.orders.conditions import (
    HAS_LEFT,
    IS_CONFIRMED,
    IS_PLACED,
    RUNS_UNPAID,
    SENT,
    TO_SEND,
    is_due_on,
)
from commerce_agent.infrastructure.persistence.orders.debt_rule import IS_DEBT
from commerce_agent.infrastructure.persistence.orders.facts import read_facts
from commerce_agent.infrastructure.persistence.orders.held_money import read_covered
from commerce_agent.infrastructure.persistence.orders.recorded_sales import IS_FOR_TODAY
from commerce_agent.infrastructure.persistence.orders.repository import (
    read_orders,
    select_replacement,
    with_lines,
)
from commerce_agent.infrastructure.persistence.orders.sale_kinds import COUNTS_AS_SALE
from commerce_agent.infrastructure.persistence.orders.tables import HAS_RECIPIENT, orders
from commerce_agent.infrastructure.persistence.payments.repository import to_payment
from commerce_agent.infrastructure.persistence.payments.tables import UNSETTLED, payments
from commerce_agent.infrastructure.persistence.shipments import shipments
from commerce_agent.infrastructure.persistence.tables import conversations, customers, variants
from shared.kernel.ids import ConversationId, TenantId
from shared.persistence.tables import domain_events, tenants
from shared.persistence.unit_of_work import Transaction

ORDER_NUMBER = re.compile(r"[A-Z0-9]*[A-Z][A-Z0-9]*-\d{4}-\d{4,}")
ORDER_NUMBER_PART = re.compile(r"(?!.*\d{7})[A-Z0-9-]*[\d-][A-Z0-9-]*")
"""Looking for a part reads all of the shop's orders, so names and phone numbers skip it."""
_AMOUNT = re.compile(r"(?![0+]\d)\D*\d.*")
_MAX_AMOUNT = 10**10
"""Looking for an amount reads all orders too, so phone numbers must not pass for one."""
_TABS = {
    OrderTab.UNPAID: IS_CONFIRMED & or_(~HAS_LEFT & ~TO_SEND, IS_DEBT),
    OrderTab.TO_SEND: TO_SEND,
    OrderTab.SENT: SENT,
}
_RECENT_ORDERS = 50
_MIN_TRACKING_DIGITS = 6
_MAX_LISTED_IDS = 200
_FIRST_DAY = date(2000, 1, 1)
_LAST_DAY = date(9000, 1, 1)
"""Days are clamped to these, because the extremes overflow in a time zone conversion."""


def of_test_order(table: str) -> str:
    """Build the condition that a row of ``table`` belongs to a test order."""
    return f"""(SELECT o.is_test FROM orders o
                WHERE o.tenant_id = {table}.tenant_id AND o.id = {table}.order_id)"""  # noqa: S608


async def order_conditions(
    connection: AsyncConnection, tenant_id: TenantId, which: OrderFilter
) -> list[ColumnElement[bool]]:
    """Translate the filter into conditions on `orders`."""
    conditions = [_TABS[which.tab]] if which.tab else []
    if which.statuses:
        matches = [orders.c.status == each.value for each in which.statuses]
        if which.cash_in_statuses:
            matches.append(RUNS_UNPAID & orders.c.fulfilment_status.in_(which.statuses))
            if OrderStatus.PAID in which.statuses:
                is_new = orders.c.fulfilment_status == FulfilmentStatus.UNFULFILLED.value
                matches.append(orders.c.is_on_credit & ~orders.c.awaits_cash & is_new)
        conditions.append(or_(*matches))
    if which.fulfilment_status is not None:
        conditions.append(orders.c.fulfilment_status == which.fulfilment_status.value)
    if which.payment_method is not None:
        conditions.append(orders.c.payment_method == which.payment_method.value)
    if which.awaits_cash:
        conditions.append(orders.c.awaits_cash)
    if which.number is not None:
        conditions.append(orders.c.number == which.number)
    if which.customer_id is not None:
        conditions.append(orders.c.customer_id == which.customer_id)
    if which.placed_before is not None:
        conditions.append(orders.c.confirmed_at < which.placed_before)
    if not which.include_tests:
        conditions.append(~orders.c.is_test)
    if not which.include_debts:
        conditions.append(~IS_DEBT)
    if not which.include_opening_balances and which.tab is not OrderTab.UNPAID:
        conditions.append(COUNTS_AS_SALE)
    if which.only_tests:
        conditions.append(orders.c.is_test)
    if which.first_day or which.last_day:
        timezone = select(tenants.c.timezone).where(tenants.c.id == tenant_id)
        zone = ZoneInfo((await connection.execute(timezone)).scalar_one())
        start = _moment(which.first_day or _FIRST_DAY, time.min, zone)
        end = _moment(which.last_day or _LAST_DAY, time.max, zone)
        conditions.append(orders.c.confirmed_at.between(start, end))
    if which.recorded_today:
        conditions.append(IS_FOR_TODAY)
    if which.due_day:
        conditions.append(is_due_on(tenant_id, which.due_day))
    if search := which.search.replace("\0", "").strip().removeprefix("#"):
        conditions.append(await _matches(connection, tenant_id, search))
    return conditions


def _moment(day: date, clock: time, zone: ZoneInfo) -> datetime:
    return datetime.combine(min(max(day, _FIRST_DAY), _LAST_DAY), clock, zone)


async def _matches(
    connection: AsyncConnection, tenant_id: TenantId, search: str
) -> ColumnElement[bool]:
    number = search.upper()
    if ORDER_NUMBER.fullmatch(number):
        return orders.c.number == number
    matches = await _of_people(connection, tenant_id, search)
    # Tracking numbers have no index, so they are read only if no person was found.
    if matches.compare(false()) and sum(map(str.isdigit, search)) >= _MIN_TRACKING_DIGITS:
        matches = orders.c.tracking.icontains(search, autoescape=True)
    if ORDER_NUMBER_PART.fullmatch(number):
        matches |= orders.c.number.contains(number)
    return matches | await _of_amount(connection, tenant_id, search)


async def _of_amount(
    connection: AsyncConnection, tenant_id: TenantId, search: str
) -> ColumnElement[bool]:
    """Match the orders that total an amount such as ``Rp156.000``, or still await it."""
    if not _AMOUNT.fullmatch(search):
        return false()
    currency = select(tenants.c.currency).where(tenants.c.id == tenant_id)
    try:
        money = read_money(search, (await connection.execute(currency)).scalar_one())
    except BadCell:
        return false()
    if not 0 < money.amount < _MAX_AMOUNT:
        return false()
    is_unpaid = orders.c.status.in_([OrderStatus.CONFIRMED, OrderStatus.EXPIRED])
    is_awaited = (orders.c.due_now == money.amount) | (orders.c.outstanding == money.amount)
    return (orders.c.total == money.amount) | (is_unpaid & is_awaited)


async def _of_people(
    connection: AsyncConnection, tenant_id: TenantId, search: str
) -> ColumnElement[bool]:
    """Match a customer's or a recipient's name or phone number. A few are listed, for the indexes.

    Under row-level security no index serves ``->>`` or ``ILIKE``, so a partial index limits the
    search for recipients to the orders that have one.
    """
    digits = phone_search_digits(search) or ""
    to = orders.c.delivery
    with_recipient = select(orders.c.id).where(text(f"({HAS_RECIPIENT})")).correlate(None)
    conditions: list[ColumnElement[bool]] = []
    for key, rows, name, phone in (
        (orders.c.customer_id, select(customers.c.id), customers.c.name, customers.c.phone),
        (orders.c.id, with_recipient, to["recipient_name"].astext, to["recipient_phone"].astext),
    ):
        matches = name.icontains(search, autoescape=True)
        if len(digits) >= 3:  # "0042" is the end of an order number
            matches |= phone.contains(digits)
        query = rows.filter_by(tenant_id=tenant_id).where(matches)
        if found := (await connection.scalars(query.limit(_MAX_LISTED_IDS + 1))).all():
            conditions.append(key.in_(query if len(found) > _MAX_LISTED_IDS else found))
    return or_(*conditions) if conditions else false()


class SqlOrderQueries(SqlQueries):
    """SQL implementation of `OrderQueries`. Each call is its own transaction."""

    async def get(self, tenant_id: TenantId, order_id: OrderId) -> Order:
        query = select(orders).filter_by(tenant_id=tenant_id, id=order_id)
        async with Transaction(self._database, tenant_id) as tx:
            found = await read_orders(tx.connection, tenant_id, query)
        if not found:
            raise OrderNotFound
        return found[0]

    async def list(
        self,
        tenant_id: TenantId,
        *,
        limit: int = 50,
        cursor: str | None = None,
        status: OrderStatus | None = None,
        customer_id: CustomerId | None = None,
        matching: OrderFilter | None = None,
    ) -> Page[Order]:
        # The basket of a correction that was made or dropped is no order of its own.
        is_listed = ~orders.c.is_correction | (orders.c.status == OrderStatus.DRAFT)
        where: list[ColumnElement[bool]] = [is_listed]
        if status is not None:
            where.append(orders.c.status == status.value)
        if customer_id is not None:
            where.append(orders.c.customer_id == customer_id)
        if matching is not None:
            async with Transaction(self._database, tenant_id) as tx:
                where += await order_conditions(tx.connection, tenant_id, matching)
        query = select(orders).where(orders.c.tenant_id == tenant_id, *where)
        async with Transaction(self._database, tenant_id) as tx:
            page = await select_page(tx.connection, query, limit, cursor, id=orders.c.id.desc())
            found = await with_lines(tx.connection, tenant_id, page.data)
        return Page(tuple(found), page.next_cursor)


_SAMPLE_SIZE = 200
_MINOR_EVENTS = ("order.started", "order.line_set", "order.repriced", "order.hold_extended")
_LATEST_CONVERSATION = (
    select(conversations.c.id)
    .filter_by(tenant_id=customers.c.tenant_id, customer_id=customers.c.id)
    .where(REACHES_CUSTOMER)
    .order_by(conversations.c.last_message_at.desc().nulls_last(), conversations.c.id)
    .limit(1)
    .scalar_subquery()
)


def _latest(tenant_id: TenantId) -> Select[Any]:
    placed = select(orders.c.id).where(orders.c.tenant_id == tenant_id, IS_PLACED)
    return placed.order_by(orders.c.confirmed_at.desc())


def _count(tenant_id: TenantId, *where: ColumnElement[bool]) -> ColumnElement[int]:
    rows = _latest(tenant_id).where(*where).limit(MAX_COUNT)
    return select(func.count()).select_from(rows.subquery()).scalar_subquery()


class SqlOrderOverviews(SqlQueries):
    """SQL implementation of `OrderOverviews`. Each call is its own transaction."""

    async def get(self, tenant_id: TenantId, order_id: OrderId) -> OrderOverview:
        """Raises `OrderNotFound`."""
        found = await self.get_many(tenant_id, [order_id])
        if not found:
            raise OrderNotFound
        return found[order_id]

    async def get_many(
        self, tenant_id: TenantId, order_ids: Sequence[OrderId]
    ) -> Mapping[OrderId, OrderOverview]:
        query = select(orders).where(orders.c.tenant_id == tenant_id, orders.c.id.in_(order_ids))
        async with Transaction(self._database, tenant_id) as tx:
            found = await read_orders(tx.connection, tenant_id, query)
            return {
                each.order.id: each for each in await overviews_of(tx.connection, tenant_id, found)
            }

    async def list(
        self, tenant_id: TenantId, which: OrderFilter, *, limit: int = 50, cursor: str | None = None
    ) -> Page[OrderOverview]:
        query = select(orders).where(orders.c.tenant_id == tenant_id, IS_PLACED)
        key = {"at": orders.c.confirmed_at.desc(), "id": orders.c.id.desc()}
        async with Transaction(self._database, tenant_id) as tx:
            query = query.where(*await order_conditions(tx.connection, tenant_id, which))
            if which.tab is OrderTab.TO_SEND or which.due_day:
                page = await select_by_due_date(tx.connection, query, limit, cursor)
            else:
                page = await select_page(tx.connection, query, limit, cursor, **key)
            return await overview_page(tx.connection, tenant_id, page)

    async def count(
        self, tenant_id: TenantId, statuses: Sequence[OrderStatus]
    ) -> Mapping[OrderStatus, int]:
        """Count the placed orders in each status, without test orders, up to `MAX_COUNT`."""
        counts = (_count(tenant_id, orders.c.status == e, ~orders.c.is_test) for e in statuses)
        row = (await self._execute(tenant_id, select(*counts))).one()
        return dict(zip(statuses, row, strict=True))

    async def count_tabs(
        self, tenant_id: TenantId, which: OrderFilter, *tabs: OrderTab
    ) -> Mapping[OrderTab, int]:
        """Count the filter's orders in each of these tabs, up to `MAX_COUNT`."""
        async with Transaction(self._database, tenant_id) as tx:
            where = await order_conditions(
                tx.connection, tenant_id, replace(which, tab=None, include_opening_balances=True)
            )
            query = select(*(_count(tenant_id, _TABS[each], *where) for each in tabs))
            return dict(zip(tabs, (await tx.connection.execute(query)).one(), strict=True))

    async def suggested_approval_limit(self, tenant_id: TenantId) -> int | None:
        """Suggest the amount above which an order without prepayment should wait for staff."""
        latest_totals = (
            select(orders.c.total)
            .where(orders.c.tenant_id == tenant_id, orders.c.confirmed_at.is_not(None))
            .where(~orders.c.is_test, COUNTS_AS_SALE, orders.c.total > 0)
            .order_by(orders.c.confirmed_at.desc())
        )
        on_offer = select((variants.c.price * variants.c.steps_per_unit).cast(BigInteger)).where(
            variants.c.tenant_id == tenant_id, variants.c.price > 0
        )
        async with Transaction(self._database, tenant_id) as tx:
            totals = await tx.connection.scalars(latest_totals.limit(_SAMPLE_SIZE))
            prices = await tx.connection.scalars(on_offer.limit(_SAMPLE_SIZE))
        return suggested_limit(totals.all(), prices.all())

    async def uses_preparing(self, tenant_id: TenantId) -> bool:
        """Check whether staff marked one of the shop's latest orders as being prepared."""
        recent = _latest(tenant_id).limit(_RECENT_ORDERS).subquery()
        is_booked = select(shipments).filter_by(tenant_id=tenant_id, order_id=recent.c.id).exists()
        # Booking a courier also marks its order, without staff choosing the step.
        keys = select(recent.c.id.cast(Text)).where(~is_booked)
        events = select(domain_events).filter_by(tenant_id=tenant_id, name=OrderPrepared.name)
        # with an array the planner looks up each order, and does not read the shop's events
        of_recent = domain_events.c.order_key == any_(func.array(keys.scalar_subquery()))
        query = select(events.where(of_recent).exists())
        return bool((await self._execute(tenant_id, query)).scalar_one())

    async def find_replacement(self, order: Order) -> Order | None:
        """Return the placed order that is a changed version of this one."""
        async with Transaction(self._database, order.tenant_id) as tx:
            found = await read_orders(tx.connection, order.tenant_id, select_replacement(order))
        return next(iter(found), None)

    async def facts(
        self, tenant_id: TenantId, found: Sequence[Order]
    ) -> Mapping[OrderId, OrderFacts]:
        """Return what `progress_of` needs to know about each of the orders."""
        async with Transaction(self._database, tenant_id) as tx:
            return await read_facts(tx.connection, tenant_id, found)

    async def latest_chat(
        self, tenant_id: TenantId, customer_id: CustomerId
    ) -> ConversationId | None:
        query = (
            select(_LATEST_CONVERSATION)
            .select_from(customers)
            .where(customers.c.tenant_id == tenant_id, customers.c.id == customer_id)
        )
        async with Transaction(self._database, tenant_id) as tx:
            found = await tx.connection.scalar(query)
        return None if found is None else ConversationId(found)

    async def timeline(self, tenant_id: TenantId, order_id: OrderId) -> Sequence[TimelineEntry]:
        """Return what happened since the order was placed, oldest first."""
        events = domain_events.c
        query = (
            select(events.name, events.body, events.occurred_at, events.caller_name)
            .where(
                events.tenant_id == tenant_id,
                events.order_key == str(order_id),
                events.name.startswith("order.") | events.name.startswith("payment."),
                events.name.not_in(_MINOR_EVENTS),
            )
            # Within one transaction the money moves first, and the order follows.
            .order_by(events.occurred_at, events.name.startswith("order."), events.id)
        )
        return [TimelineEntry(**row) for row in (await self._execute(tenant_id, query)).mappings()]

    async def unsettled_payments(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[Payment]:
        """List payments with unapplied money or a pending refund, oldest first. No test orders."""
        real = f"({UNSETTLED}) AND NOT {of_test_order('payments')}"
        return await self._payments(tenant_id, real, limit, cursor, oldest_first=True)

    async def _payments(
        self, tenant_id: TenantId, where: str, limit: int, cursor: str | None, *, oldest_first: bool
    ) -> Page[Payment]:
        query = select(payments).where(payments.c.tenant_id == tenant_id, text(f"({where})"))
        key = payments.c.id if oldest_first else payments.c.id.desc()
        page = await self._select_page(tenant_id, query, limit, cursor, id=key)
        return page.map(to_payment)


async def select_by_due_date(
    connection: AsyncConnection, query: Select[Any], limit: int, cursor: str | None
) -> Page[RowMapping]:
    """Read one page of orders, the earliest due date first."""
    # An unpaid order may have no due date, and one that awaits approval is not confirmed.
    times = (orders.c.due_date, orders.c.confirmed_at, orders.c.created_at)
    at = func.coalesce(*times).label("sorted_at")
    query = query.add_columns(at)
    return await select_page(connection, query, limit, cursor, at=at, id=orders.c.id)


async def overview_page(
    connection: AsyncConnection, tenant_id: TenantId, page: Page[RowMapping]
) -> Page[OrderOverview]:
    found = await with_lines(connection, tenant_id, page.data)
    return Page(tuple(await overviews_of(connection, tenant_id, found)), page.next_cursor)


async def overviews_of(
    connection: AsyncConnection, tenant_id: TenantId, found: Sequence[Order]
) -> Sequence[OrderOverview]:
    """Add customers and payments to the orders, with one statement for each."""
    if not found:
        return []
    buyers_query = select(
        customers.c.id, customers.c.name, customers.c.phone, _LATEST_CONVERSATION.label("chat")
    ).where(customers.c.tenant_id == tenant_id, customers.c.id.in_({o.customer_id for o in found}))
    buyers = {row.id: row for row in await connection.execute(buyers_query)}
    payments_query = (
        select(payments)
        .where(payments.c.tenant_id == tenant_id, payments.c.order_id.in_([o.id for o in found]))
        .order_by(payments.c.id)
    )
    attempts: dict[OrderId, list[Payment]] = defaultdict(list)
    for row in (await connection.execute(payments_query)).mappings():
        attempts[row["order_id"]].append(to_payment(row))
    unpaid = {order.customer_id for order in found if order.status is OrderStatus.CONFIRMED}
    covered = await read_covered(connection, tenant_id, unpaid) if unpaid else {}
    return [
        OrderOverview(
            order=order,
            customer_name=buyers[order.customer_id].name,
            customer_phone=buyers[order.customer_id].phone,
            conversation_id=buyers[order.customer_id].chat,
            payments=attempts[order.id],
            covered=covered.get(order.id, 0),
        )
        for order in found
    ]
