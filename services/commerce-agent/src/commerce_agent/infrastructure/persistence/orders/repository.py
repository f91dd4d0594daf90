"""SQL storage for orders and their lines."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from itertools import pairwise
from typing import Any
from uuid import UUID

from sqlalchemy import (
    Boolean,
    ColumnElement,
    Select,
    and_,
    bindparam,
    exists,
    func,
    insert,
    literal_column,
    null,
    or_,
    select,
    text,
)
from sqlalchemy.dialects.postgresql import array
from sqlalchemy.dialects.postgresql import insert as upsert
from sqlalchemy.ext.asyncio import AsyncConnection
from sqlalchemy.types import Text

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import OrderNotFound
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.entities.orders.write_off import WriteOff
from commerce_agent.domain.services.pricing import NO_TERMS, PriceTerms
from commerce_agent.domain.value_objects.catalogue.options import ChosenOption
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.ids import (
    WALK_IN,
    CustomerId,
    OrderId,
    VariantId,
)
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.orders.cancellation import CancellationRequest
from commerce_agent.domain.value_objects.orders.corrections import RequestedCorrection
from commerce_agent.domain.value_objects.orders.deals import Deal
from commerce_agent.domain.value_objects.orders.open_line import OpenLine
from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay
from commerce_agent.domain.value_objects.orders.selling import Recap
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.infrastructure.persistence.base.identity_map import (
    IdentityMap,
    Row,
    changed_columns,
)
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.catalogue.values import (
    to_pack,
    to_unit,
    unit_columns,
)
from commerce_agent.infrastructure.persistence.orders.costs import close_bill, record_costs
from commerce_agent.infrastructure.persistence.orders.delivery_times import read_delivery_times
from commerce_agent.infrastructure.persistence.orders.derived import derived_values
from commerce_agent.infrastructure.persistence.orders.due_dates import (
    due_date_row,
    refresh_due_date,
    to_due_date,
)
from commerce_agent.infrastructure.persistence.orders.pricing_rows import (
    adjustments_row,
    charge_rows,
    refunds_row,
    to_adjustments,
    to_charges,
    to_refunds,
)
from commerce_agent.infrastructure.persistence.orders.tables import (
    order_lines,
    order_numbers,
    orders,
)
from commerce_agent.infrastructure.persistence.orders.versions import (
    EARLIER_LINES,
    EARLIER_ORDER,
    SAVE_VERSION,
    order_versions,
)
from commerce_agent.infrastructure.persistence.payments.tables import payments
from commerce_agent.infrastructure.persistence.tables import conversations
from shared.channels.waiting_sql import HAS_WAITING_DEAL
from shared.kernel.events import DomainEvent
from shared.kernel.exact import exact
from shared.kernel.ids import ChannelId, TenantId, new_id
from shared.kernel.money import Price
from shared.persistence.mapping import from_row, from_stored, to_row, to_stored
from shared.persistence.tables import bank_feeds, channels

_LOCK_BASKET = text(
    "SELECT pg_advisory_xact_lock(hashtextextended('basket ' || :tenant || ' ' || :customer, 0))"
).bindparams(bindparam("tenant", type_=Text), bindparam("customer", type_=Text))
_LOCK_TOTALS = text(
    "SELECT pg_advisory_xact_lock(hashtextextended('order totals ' || :tenant, 0))"
).bindparams(bindparam("tenant", type_=Text))
_NEEDS_PROOF = orders.c.payment_method.in_([m.value for m in PaymentMethod if m.needs_proof])
_WRITTEN_ELSEWHERE = (
    *("customer_id", "currency", "earlier_bills", "marked_left_at"),
    *("derived_version", "created_at", "updated_at"),
)

_WITH_SIBLING = text(
    """
    SELECT o.id FROM variants v
    JOIN variants s ON s.tenant_id = :tenant AND s.product_id = v.product_id
    JOIN order_lines l ON l.tenant_id = :tenant AND l.variant_id = s.id
    JOIN orders o ON o.tenant_id = :tenant AND o.id = l.order_id
    WHERE v.tenant_id = :tenant AND v.id = :variant
      AND o.confirmed_at IS NOT NULL AND o.updated_at >= :since
    GROUP BY o.id HAVING bool_and(l.variant_id <> :variant)
    """
)


class SqlOrderRepository(TenantStore):
    """SQL repository for one tenant's orders, inside a transaction."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id)
        self._identity_map: IdentityMap[Order] = IdentityMap(_to_row)

    async def get(self, order_id: OrderId) -> Order:
        order = await self.find(order_id)
        if order is None:
            raise OrderNotFound
        return order

    async def find(self, order_id: OrderId) -> Order | None:
        return self._identity_map.find(order_id) or await self._first(orders.c.id == order_id)

    async def find_draft(self, customer_id: CustomerId) -> Order | None:
        await self._connection.execute(
            _LOCK_BASKET, {"tenant": str(self._tenant_id), "customer": str(customer_id)}
        )
        return await self._first(
            (orders.c.customer_id == customer_id) & (orders.c.status == OrderStatus.DRAFT)
        )

    async def find_with_waiting_deal(self, customer_id: CustomerId) -> Order | None:
        is_waiting = literal_column(f"({HAS_WAITING_DEAL})", Boolean)
        return await self._first((orders.c.customer_id == customer_id) & is_waiting)

    async def count_holds(self, customer_id: CustomerId) -> int:
        query = select(func.count()).where(
            orders.c.tenant_id == self._tenant_id,
            orders.c.customer_id == customer_id,
            orders.c.holds_stock | orders.c.awaits_cash,
            orders.c.fulfilment_status != FulfilmentStatus.DELIVERED,
            ~orders.c.is_on_credit,
        )
        return int((await self._connection.execute(query)).scalar_one())

    async def is_replaced(self, order: Order) -> bool:
        query = select_replacement(order).with_only_columns(orders.c.id)
        return await self._connection.scalar(query) is not None

    async def has_waiting_correction(self, customer_id: CustomerId) -> bool:
        has_deal = literal_column(f"({HAS_WAITING_DEAL})", Boolean)
        query = select(orders.c.id).where(
            orders.c.tenant_id == self._tenant_id,
            orders.c.customer_id == customer_id,
            orders.c.status == OrderStatus.DRAFT,
            orders.c.is_correction,
            orders.c.approval_requested_at.is_not(None) | has_deal,
        )
        return await self._connection.scalar(query) is not None

    async def change_awaits_approval_since(self, order: Order) -> datetime | None:
        query = select(orders.c.approval_requested_at).where(
            orders.c.tenant_id == self._tenant_id,
            orders.c.customer_id == order.customer_id,
            orders.c.status == OrderStatus.DRAFT,
            orders.c.replaces == order.id,
        )
        since: datetime | None = await self._connection.scalar(query)
        return since

    async def channels_with_staff_message(
        self, order: Order, *, since: datetime
    ) -> list[ChannelId]:
        query = select(conversations.c.channel_id).where(
            conversations.c.tenant_id == self._tenant_id,
            conversations.c.customer_id == order.customer_id,
            conversations.c.staff_wrote_at > since,
        )
        return list(await self._connection.scalars(query))

    async def heard_until(self, order: Order) -> datetime | None:
        query = select(func.min(channels.c.heard_until)).where(
            orders.c.tenant_id == self._tenant_id,
            orders.c.id == order.id,
            _is_chat_of_order(),
            channels.c.tenant_id == self._tenant_id,
            channels.c.id == conversations.c.channel_id,
            channels.c.active,
        )
        earliest: datetime | None = await self._connection.scalar(query)
        return earliest

    async def unpaid_on_channel(self, channel_id: ChannelId) -> list[OrderId]:
        query = select(orders.c.id).where(
            orders.c.tenant_id == self._tenant_id,
            orders.c.status == OrderStatus.CONFIRMED,
            orders.c.expires_at.is_not(None) | orders.c.due_at.is_not(None),
            _is_chat_of_order(),
            conversations.c.channel_id == channel_id,
        )
        return list(await self._connection.scalars(query.order_by(orders.c.id)))

    async def feed_failing_since(self, order: Order) -> datetime | None:
        query = select(bank_feeds.c.failing_since).where(
            bank_feeds.c.tenant_id == self._tenant_id,
            self._select_chat_transfers().where(orders.c.id == order.id).exists(),
        )
        since: datetime | None = await self._connection.scalar(query)
        return since

    async def unpaid_chat_transfers(self) -> list[OrderId]:
        query = self._select_chat_transfers().where(orders.c.status == OrderStatus.CONFIRMED)
        return list(await self._connection.scalars(query.distinct().order_by(orders.c.id)))

    def _select_chat_transfers(self) -> Select[*tuple[Any, ...]]:
        return select(orders.c.id).where(
            orders.c.tenant_id == self._tenant_id,
            orders.c.payment_method == PaymentMethod.BANK_TRANSFER,
            _is_chat_of_order(),
        )

    async def is_ordered_again(self, order: Order) -> bool:
        has_same_product = exists().where(
            order_lines.c.tenant_id == self._tenant_id,
            order_lines.c.order_id == orders.c.id,
            order_lines.c.product_id.in_([each.product_id for each in order.catalogue_lines]),
        )
        query = select(orders.c.id).where(
            orders.c.tenant_id == self._tenant_id,
            orders.c.customer_id == order.customer_id,
            orders.c.confirmed_at > order.confirmed_at,
            or_(
                orders.c.confirmed_at >= (order.expires_at or order.confirmed_at),
                and_(has_same_product, orders.c.status.not_in(("cancelled", "expired"))),
            ),
        )
        return await self._connection.scalar(query.limit(1)) is not None

    async def transfer_totals(
        self, amounts: range, *, for_order: Order, since: datetime | None = None
    ) -> set[int]:
        await self._connection.execute(_LOCK_TOTALS, {"tenant": str(self._tenant_id)})
        found = await self._connection.scalars(_select_awaited([amounts], for_order, since))
        return {amount for amount in found if amount in amounts}

    async def taken_amounts(
        self, ranges: Sequence[range], *, for_order: Order, since: datetime, paid_since: datetime
    ) -> dict[int, datetime | None]:
        await self._connection.execute(_LOCK_TOTALS, {"tenant": str(self._tenant_id)})
        paid = (
            select(payments.c.amount, func.max(payments.c.created_at))
            .where(
                payments.c.tenant_id == self._tenant_id,
                payments.c.account_id.is_(None),
                payments.c.created_at > paid_since,
                _is_in_any(ranges, payments.c.amount),
            )
            .group_by(payments.c.amount)
        )
        awaited = _select_awaited(ranges, for_order, since).add_columns(null())
        earlier = select(func.unnest(orders.c.earlier_dues), null()).where(
            _is_awaiting_transfer(for_order, since)
        )
        rows = (await self._connection.execute(paid.union_all(awaited, earlier))).all()
        return dict(rows) | {amount: None for amount, paid_at in rows if paid_at is None}

    async def awaiting_proof(self, customer_id: CustomerId, *, since: datetime) -> list[Order]:
        has_just_expired = and_(orders.c.status == OrderStatus.EXPIRED, orders.c.expires_at > since)
        query = select(orders).where(
            orders.c.tenant_id == self._tenant_id,
            orders.c.customer_id == customer_id,
            _NEEDS_PROOF,
            or_(orders.c.status == OrderStatus.CONFIRMED, has_just_expired, orders.c.holds_stock),
        )
        query = query.order_by(orders.c.id).with_for_update()
        found = await read_orders(self._connection, self._tenant_id, query)
        return [
            self._identity_map.load(each)
            for each in found
            if each.accepts_proof and not await self.is_replaced(each)
        ]

    async def next_number(self, month: str) -> int:
        claim = (
            upsert(order_numbers)
            .values(tenant_id=self._tenant_id, month=month, last=1)
            .on_conflict_do_update(
                index_elements=["tenant_id", "month"], set_={"last": order_numbers.c.last + 1}
            )
            .returning(order_numbers.c.last)
        )
        return int((await self._connection.execute(claim)).scalar_one())

    async def lock_numbers(self) -> None:
        months = select(order_numbers.c.month).filter_by(tenant_id=self._tenant_id)
        await self._connection.execute(months.order_by(order_numbers.c.month).with_for_update())

    async def follow_customer(self, *, source: CustomerId, target: CustomerId) -> None:
        await self._update_rows(orders, {"customer_id": source}, customer_id=target)

    async def save_version(self, order_id: OrderId) -> UUID:
        version_id = new_id()
        await self._run(SAVE_VERSION, order=order_id, version=version_id)
        return version_id

    async def drop_versions(self, order_id: OrderId) -> None:
        await self._delete_rows(order_versions, order_id=order_id)

    async def ids_with_sibling(self, variant_id: VariantId, since: datetime) -> Sequence[OrderId]:
        values = {"tenant": self._tenant_id, "variant": variant_id, "since": since}
        return (await self._connection.scalars(_WITH_SIBLING, values)).all()

    async def delivery_times(self, order_id: OrderId) -> Sequence[datetime]:
        return await read_delivery_times(self._connection, self._tenant_id, order_id)

    async def find_version(self, version_id: UUID) -> Order | None:
        version = {"version": version_id}
        order = select(orders).add_cte(text(EARLIER_ORDER).columns().cte(orders.name))
        row = (await self._connection.execute(order, version)).mappings().first()
        lines = select(order_lines).add_cte(text(EARLIER_LINES).columns().cte(order_lines.name))
        found = await self._connection.execute(lines.order_by(order_lines.c.position), version)
        return to_order(row, found.mappings().all()) if row else None

    def add(self, order: Order) -> None:
        self._identity_map.add(order)

    async def flush(self) -> list[DomainEvent]:
        """Write each order once for every step that it has taken since it was last written.

        The triggers accept a new order only as a draft, and check and book one change at a time.
        """
        for order in self._identity_map.new():
            steps = (*order.pull_steps(), order)
            await self._insert(steps[0])
            await self._write_later(steps)
        for order, row in self._identity_map.stored():
            steps = (*order.pull_steps()[1:], order)  # the row has the first one's status
            await self._update(steps[0], row)
            await self._write_later(steps)
        return self._identity_map.settle()

    async def _write_later(self, steps: Sequence[Order]) -> None:
        for saved, step in pairwise(steps):
            step.continue_from(saved)
            await self._update(step, _to_row(saved))

    async def _insert(self, order: Order) -> None:
        row = _to_row(order)
        lines = row.pop("lines")
        del row["paid"]
        # A customer has only one draft. So that their basket can stay, an order beside it is the
        # walk-in customer's until it is confirmed.
        customer_id = WALK_IN if order.is_beside_basket else order.customer_id
        await self._insert_row(
            orders,
            id=order.id,
            customer_id=customer_id,
            currency=order.currency,
            created_at=order.created_at,
            version=order.version,
            derived_version=order.version,
            **row,
        )
        await self._write_lines(order, lines, before=())

    async def _update(self, order: Order, before: Row) -> None:
        changes = changed_columns(before, _to_row(order))
        if not changes:
            return
        costs = None
        if before["confirmed_at"] is not None and changes.keys() & {"lines", "charges"}:
            stays_sold = order.status.is_paid and OrderStatus(before["status"]).is_paid
            costs = await close_bill(
                self._connection, order, stays_sold=stays_sold, at=changes.get("corrected_at")
            )
        elif "refunds" in changes and OrderStatus.CONFIRMED in (order.status, before["status"]):
            # An unpaid order's credits can be taken back, and an earlier sale keeps them.
            await close_bill(self._connection, order, stays_sold=False)

        # The ledger's trigger writes `paid`, but a change of it is a new version too.
        own = {name: value for name, value in changes.items() if name not in ("lines", "paid")}
        if order.is_beside_basket and "confirmed_at" in changes:
            own["customer_id"] = order.customer_id
        # All of them, because those of the loaded row may have been stale.
        own |= derived_values(order) | {"derived_version": order.version + 1}
        await refresh_due_date(self._connection, order, changed_at=func.platform_now())
        own |= due_date_row(order.due_date)
        await self._write_changes(orders, order, own | {"updated_at": func.platform_now()})
        if "lines" in changes:
            await self._write_lines(order, changes["lines"], before=before["lines"])
        if costs or ("confirmed_at" in changes and before["confirmed_at"] is None):
            await record_costs(self._connection, order, costs)

    async def _first(self, where: Any) -> Order | None:
        query = select(orders).where(orders.c.tenant_id == self._tenant_id, where).with_for_update()
        found = await read_orders(self._connection, self._tenant_id, query)
        return self._identity_map.load(found[0]) if found else None

    async def _write_lines(
        self, order: Order, lines: Sequence[OrderLine], *, before: Sequence[OrderLine]
    ) -> None:
        """Replace all lines. An order has few."""
        if before:
            await self._delete_rows(order_lines, order_id=order.id)
        if lines:
            await self._connection.execute(
                insert(order_lines),
                [
                    {
                        "tenant_id": self._tenant_id,
                        "order_id": order.id,
                        "variant_id": None if line.is_custom else line.variant_id,
                        "custom_id": line.variant_id if line.is_custom else None,
                        "position": position,
                        "product_id": line.product_id,
                        "sku": line.sku,
                        "name": line.name,
                        "amount": None if line.is_in_whole_steps else line.amount.amount,
                        "options": line.options,
                        "note": line.note,
                        "price_kind": line.price_kind.value,
                        "unit_price": line.unit_price.amount,
                        "quantity": line.quantity,
                        "saving": line.saving,
                        **unit_columns(line.unit, line.pack),
                    }
                    for position, line in enumerate(lines)
                ],
            )


def select_replacement(order: Order) -> Select[Any]:
    """Select the placed order that is a changed version of this one."""
    return select_replacements(order.tenant_id, [order]).limit(1)


def select_replacements(tenant_id: TenantId, originals: Sequence[Order]) -> Select[Any]:
    return select(orders).where(
        orders.c.tenant_id == tenant_id,
        orders.c.customer_id.in_({each.customer_id for each in originals}),
        orders.c.replaces.in_([each.id for each in originals]),
        orders.c.number.is_not(None),
    )


async def read_orders(
    connection: AsyncConnection, tenant_id: TenantId, query: Select[Any]
) -> list[Order]:
    """Run a query on `orders` and load the orders' lines with one extra statement."""
    rows = (await connection.execute(query)).mappings().all()
    return await with_lines(connection, tenant_id, rows)


async def with_lines(
    connection: AsyncConnection, tenant_id: TenantId, rows: Sequence[Mapping[Any, Any]]
) -> list[Order]:
    if not rows:
        return []
    lines_query = (
        select(order_lines)
        .where(
            order_lines.c.tenant_id == tenant_id,
            order_lines.c.order_id.in_([row["id"] for row in rows]),
        )
        .order_by(order_lines.c.position)
    )
    lines: dict[OrderId, list[Mapping[Any, Any]]] = {row["id"]: [] for row in rows}
    for line in (await connection.execute(lines_query)).mappings():
        lines[line["order_id"]].append(line)
    return [to_order(row, lines[row["id"]]) for row in rows]


def _is_chat_of_order() -> ColumnElement[bool]:
    other = conversations.alias()
    has_later_chat = exists().where(
        other.c.tenant_id == conversations.c.tenant_id,
        other.c.customer_id == conversations.c.customer_id,
        other.c.last_message_at > conversations.c.last_message_at,
    )
    return and_(
        conversations.c.tenant_id == orders.c.tenant_id,
        conversations.c.customer_id == orders.c.customer_id,
        (conversations.c.last_message_at >= orders.c.created_at) | ~has_later_chat,
    )


def _select_awaited(ranges: Sequence[range], order: Order, since: datetime | None) -> Select[Any]:
    """Select each amount of the other orders that await one in the ranges."""
    rest = orders.c.outstanding - orders.c.due_now
    awaited = (orders.c.due_now, orders.c.outstanding, rest)
    return select(func.unnest(array(awaited))).where(
        _is_awaiting_transfer(order, since),
        or_(*(_is_in_any(ranges, amount) for amount in awaited)),
    )


def _is_awaiting_transfer(order: Order, since: datetime | None) -> ColumnElement[bool]:
    """Match the orders other than this one and its original for which a transfer may come."""
    is_taken = or_(orders.c.status == OrderStatus.CONFIRMED, orders.c.proof_at.is_not(None))
    if since is not None:
        is_taken = or_(is_taken, _may_still_be_paid(order.customer_id, since))
    return and_(
        orders.c.tenant_id == order.tenant_id,
        orders.c.id.not_in([each for each in (order.id, order.replaces) if each]),
        _NEEDS_PROOF,
        is_taken,
    )


def _is_in_any(ranges: Sequence[range], amount: ColumnElement[int]) -> ColumnElement[bool]:
    return or_(*(amount.between(amounts[0], amounts[-1]) for amounts in ranges))


def _may_still_be_paid(customer_id: CustomerId, since: datetime) -> ColumnElement[bool]:
    """Match recent expired orders, and other customers' recent baskets and cancelled orders."""
    is_not_placed = orders.c.status.in_([OrderStatus.DRAFT, OrderStatus.CANCELLED])
    return and_(
        func.coalesce(orders.c.expires_at, orders.c.created_at) > since,
        or_(
            orders.c.status == OrderStatus.EXPIRED,
            and_(is_not_placed, orders.c.customer_id != customer_id),
        ),
    )


def _to_row(order: Order) -> Row:
    return to_row(
        order,
        orders,
        but=_WRITTEN_ELSEWHERE,
        **derived_values(order),
        **due_date_row(order.due_date),
        subtotal=order.subtotal.amount,
        charges=charge_rows(order.charges),
        included_charges=charge_rows(order.included_charges),
        adjustments=adjustments_row(order.adjustments),
        voucher_id=order.used_voucher.id if order.number and order.used_voucher else None,
        terms=to_stored(PriceTerms, order.terms) or None,
        open_lines=order.open_lines or None,
        deal=order.deal,
        refunds=refunds_row(order.refunds),
        write_offs=order.write_offs,
        charged=order.total.amount - order.subtotal.amount,
        total=order.total.amount,
        delivery=to_stored(Delivery | None, order.delivery),
        shown_digest=order.shown.digest if order.shown else None,
        called_off=order.called_off,
        requested=to_stored(RequestedCorrection | None, order.requested),
        ready_on=order.ready and order.ready.day,
        ready_at=order.ready and order.ready.starts_at,
        lines=order.lines,
    )


def to_order(row: Mapping[Any, Any], lines: Sequence[Mapping[Any, Any]]) -> Order:
    currency = row["currency"]
    return from_row(
        Order,
        row,
        lines=tuple(_to_line(line, currency) for line in lines),
        ready=ReadyDay(row["ready_on"], row["ready_at"]) if row["ready_on"] else None,
        due_date=to_due_date(row),
        delivery=from_stored(Delivery | None, row["delivery"]),
        charges=to_charges(row["charges"], currency),
        included_charges=to_charges(row["included_charges"], currency),
        terms=from_stored(PriceTerms, row["terms"]) if row["terms"] else NO_TERMS,
        open_lines=from_stored(tuple[OpenLine, ...], row["open_lines"] or ()),
        deal=from_stored(Deal | None, row["deal"]),
        refunds=to_refunds(row["refunds"]),
        write_offs=from_stored(tuple[WriteOff, ...], row["write_offs"]),
        adjustments=to_adjustments(row["adjustments"]),
        shown=Recap(row["shown_digest"]) if row["shown_digest"] else None,
        called_off=from_stored(CancellationRequest | None, row["called_off"]),
        requested=from_stored(RequestedCorrection | None, row["requested"]),
    )


def _to_option(stored: Row) -> ChosenOption:
    values: Row = stored | {"surcharge": Price.of(**stored["surcharge"])}
    return ChosenOption(**values)


def _to_line(row: Mapping[Any, Any], currency: str) -> OrderLine:
    return from_row(
        OrderLine,
        row,
        variant_id=VariantId(row["variant_id"] or row["custom_id"]),
        unit_price=Price.of(row["unit_price"], currency),
        quantity=exact(row["quantity"]),
        options=tuple(map(_to_option, row["options"])),
        saving=exact(row["saving"]),
        unit=to_unit(row),
        pack=to_pack(row),
    )
