"""Stock in SQL: one conditional UPDATE per SKU, and a movement row for each change.

The available units have the variant's cost, and those that an order or a return holds have their
own. Units that change sides take their value with them.
"""

from collections import Counter
from collections.abc import Collection, Mapping
from typing import Any
from uuid import UUID

from sqlalchemy import Integer, Row, bindparam, case, exists, func, insert, select, update
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return
from commerce_agent.domain.events.product_events import StockLow
from commerce_agent.domain.services.catalogue.average_cost import average_cost
from commerce_agent.domain.value_objects.catalogue.stock import (
    CountReason,
    MovementKind,
    Shelf,
    StockCause,
)
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from commerce_agent.infrastructure.persistence.base.bulk import insert_many
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.catalogue.shelves import read_shelves
from commerce_agent.infrastructure.persistence.catalogue.stock_losses import record_losses
from commerce_agent.infrastructure.persistence.orders.costs import replace_cost
from commerce_agent.infrastructure.persistence.orders.tables import order_lines, stock_movements
from commerce_agent.infrastructure.persistence.tables import products, variants
from shared.kernel.audit_actor import current_actor
from shared.kernel.events import DomainEvent
from shared.kernel.ids import TenantId, new_id
from shared.persistence.metadata import NOW
from shared.persistence.tables import tenants

AVAILABLE = variants.c.on_hand - variants.c.reserved
LOW_STOCK_LIMIT = func.coalesce(
    variants.c.low_stock_at,
    select(tenants.c.selling["low_stock_at"].astext.cast(Integer))
    .where(tenants.c.id == bindparam("tenant"))
    .scalar_subquery(),
)
"""A variant's own limit, or else that of the shop ``:tenant``. Null if neither has one."""
IS_LOW = (
    products.c.active & variants.c.active & variants.c.track_stock & (AVAILABLE <= LOW_STOCK_LIMIT)
)

_BY_ID = (variants.c.tenant_id == bindparam("tenant"), variants.c.id == bindparam("variant"))
_QUANTITY = bindparam("wanted", type_=variants.c.reserved.type)
_WAS_MADE_TO_ORDER = exists().where(
    stock_movements.c.tenant_id == bindparam("tenant"),
    stock_movements.c.order_id == bindparam("order"),
    stock_movements.c.variant_id == bindparam("variant"),
    stock_movements.c.kind == MovementKind.MADE_TO_ORDER,
)
_ORDERS_COST = select(func.max(order_lines.c.cost)).filter_by(
    tenant_id=bindparam("tenant"), order_id=bindparam("order"), variant_id=bindparam("variant")
)
"""Null for an order that is being placed: `record_costs` then copies the variant's."""
_CHANGE = (
    update(variants)
    .where(*_BY_ID)
    .returning(
        variants.c.id, AVAILABLE.label("available"), variants.c.cost, _ORDERS_COST.label("own_cost")
    )
)
_MOVE = _CHANGE.where(~_WAS_MADE_TO_ORDER)
_RESERVE = _MOVE.where(variants.c.track_stock, AVAILABLE >= _QUANTITY).values(
    reserved=variants.c.reserved + _QUANTITY
)
_RELEASE = _MOVE.values(reserved=variants.c.reserved - _QUANTITY)
_CONSUME = _RELEASE.values(on_hand=variants.c.on_hand - _QUANTITY)
_PUT_BACK = _MOVE.values(on_hand=variants.c.on_hand + _QUANTITY)
_LOCK = select(variants.c.id).where(*_BY_ID).with_for_update(key_share=True)
_MOVEMENT = insert(stock_movements)
_AVAILABLE = select(case((variants.c.track_stock & ~_WAS_MADE_TO_ORDER, AVAILABLE))).where(*_BY_ID)
"""Null if the order needs no stock of the variant."""
_HELD_BY_RETURN = select(
    func.sum(stock_movements.c.reserved),
    func.sum(stock_movements.c.reserved * stock_movements.c.cost),
).filter_by(
    tenant_id=bindparam("tenant"),
    order_id=bindparam("order"),
    variant_id=bindparam("variant"),
    return_id=bindparam("return"),
)
_LOW = (
    select(variants.c.id, variants.c.product_id, AVAILABLE, LOW_STOCK_LIMIT, NOW)
    .join_from(variants, products)
    .where(
        variants.c.tenant_id == bindparam("tenant"),
        variants.c.id == func.any(bindparam("variants")),
        IS_LOW,
    )
)


class SqlStock(TenantStore):
    """SQL implementation of `Stock`."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id)
        # Netted, so that a changed order, which releases and reserves again, crosses no limit.
        self._added: Counter[VariantId] = Counter()

    async def reserve(self, order: Order, *, had: Order | None = None) -> None:
        if order.is_test:
            await self.require_available(order)
        for (sku, variant_id), wanted in _to_move(order):
            if moved := await self._update(_RESERVE, order, variant_id, wanted):
                await self._record(order, variant_id, MovementKind.RESERVED, reserved=wanted)
                if _differ(moved.cost, moved.own_cost):
                    kept = dict(_sorted(had)).get((sku, variant_id), 0) if had else 0
                    await self._take_again(order, moved, wanted, min(kept, wanted))
            elif (left := await self._available(order, variant_id)) is None:
                await self._record(order, variant_id, MovementKind.MADE_TO_ORDER)
            else:
                raise OutOfStock(sku=sku, wanted=wanted, available=left)

    async def try_reserve(self, order: Order) -> bool:
        await self.lock(order)
        try:
            await self.require_available(order)
        except OutOfStock:
            return False
        await self.reserve(order)
        return True

    async def lock(self, *orders: Order) -> None:
        for _, variant_id in sorted({key for each in orders for key, _ in _to_move(each)}):
            await self._connection.execute(
                _LOCK, {"tenant": self._tenant_id, "variant": variant_id}
            )

    async def release(self, order: Order) -> None:
        for (_, variant_id), wanted in _to_move(order):
            if moved := await self._update(_RELEASE, order, variant_id, wanted):
                await self._record(order, variant_id, MovementKind.RELEASED, reserved=-wanted)
                await self._average_in(moved, wanted, moved.own_cost)

    async def consume(self, order: Order) -> None:
        for (_, variant_id), wanted in _to_move(order):
            if await self._update(_CONSUME, order, variant_id, wanted):
                await self._record(
                    order, variant_id, MovementKind.CONSUMED, reserved=-wanted, on_hand=-wanted
                )

    async def put_back(self, order: Order) -> None:
        for (_, variant_id), wanted in _to_move(order):
            if moved := await self._update(_PUT_BACK, order, variant_id, wanted):
                await self._record(order, variant_id, MovementKind.RETURNED, on_hand=wanted)
                await self._average_in(moved, wanted, moved.own_cost)

    async def reserve_wanted(self, order: Order, order_return: Return) -> None:
        for (sku, variant_id), wanted in _wanted(order_return):
            left = await self._lock_available(variant_id)
            if left is not None and left < wanted:
                raise OutOfStock(sku=sku, wanted=wanted, available=left)
            if left is not None:
                await self._shift(order, order_return, variant_id, MovementKind.RESERVED, 0, wanted)

    async def release_wanted(self, order: Order, order_return: Return) -> None:
        for (_, variant_id), _ in _wanted(order_return):
            values = self._key(order, variant_id) | {"return": order_return.id}
            held, value = (await self._connection.execute(_HELD_BY_RETURN, values)).one()
            if held:
                kind = MovementKind.RELEASED
                cost = None if value is None else int(value) // held
                await self._shift(order, order_return, variant_id, kind, 0, -held, cost)

    async def restock(self, order: Order, order_return: Return) -> None:
        for line in sorted(order_return.lines, key=lambda each: order.line(each.line_id).sku):
            is_goods = not order.line(line.line_id).is_custom
            if (
                is_goods
                and line.restocked
                and await self._lock_available(line.variant_id) is not None
            ):
                kind = MovementKind.RETURNED
                await self._shift(order, order_return, line.variant_id, kind, line.restocked, 0)

    async def received(self, receipt_id: UUID) -> dict[VariantId, int]:
        query = select(stock_movements.c.variant_id, stock_movements.c.on_hand).filter_by(
            tenant_id=self._tenant_id, receipt_id=receipt_id
        )
        return {row.variant_id: row.on_hand for row in await self._connection.execute(query)}

    async def shelves(self, product_ids: Collection[ProductId]) -> dict[VariantId, Shelf]:
        return await read_shelves(self._connection, self._tenant_id, product_ids)

    async def record_losses(self, movement_ids: Collection[UUID]) -> None:
        await record_losses(self._connection, self._tenant_id, movement_ids)

    async def flush(self) -> list[DomainEvent]:
        events = await low_stock_events(self._connection, self._tenant_id, self._added)
        self._added = +self._added
        return events

    async def _lock_available(self, variant_id: VariantId) -> int | None:
        """Lock a variant, and return its available units; ``None`` if it is made to order."""
        query = _LOCK.with_only_columns(case((variants.c.track_stock, AVAILABLE)))
        values = {"tenant": self._tenant_id, "variant": variant_id}
        row = (await self._connection.execute(query, values)).first()
        return row[0] if row else 0

    async def _average_in(self, moved: Row[Any], units: int, cost: int | None) -> None:
        """Bring a variant's cost up to date with units of this cost that came back."""
        if cost is not None and _differ(moved.cost, cost):
            cost = average_cost(moved.available - units, moved.cost, added=units, added_cost=cost)
            await self._set_cost(moved.id, cost)

    async def _take_again(self, order: Order, moved: Row[Any], units: int, kept: int) -> None:
        """Value units that are taken again: ``kept`` at the order's cost, others at today's."""
        own = moved.own_cost
        cost = average_cost(moved.available + units, moved.cost, added=-kept, added_cost=own)
        await self._set_cost(moved.id, cost)
        if kept < units:
            cost = average_cost(kept, own, added=units - kept, added_cost=cost)
            await replace_cost(self._connection, order, moved.id, cost)

    async def _set_cost(self, variant_id: VariantId, cost: int) -> None:
        key = {"tenant": self._tenant_id, "variant": variant_id}
        await self._connection.execute(update(variants).where(*_BY_ID).values(cost=cost), key)

    async def _shift(
        self,
        order: Order,
        cause: Return,
        variant_id: VariantId,
        kind: MovementKind,
        on_hand: int,
        reserved: int,
        cost: int | None = None,
    ) -> None:
        """Change a variant's counts for a return. A reservation's movement keeps its cost."""
        if order.is_test:
            return
        change = _CHANGE.values(
            on_hand=variants.c.on_hand + on_hand, reserved=variants.c.reserved + reserved
        )
        moved = (await self._connection.execute(change, self._key(order, variant_id))).one()
        cost = moved.cost if reserved > 0 else cost
        await self._average_in(moved, on_hand - reserved, moved.own_cost if on_hand else cost)
        self._added[variant_id] += on_hand - reserved
        row = _movement(self._tenant_id, variant_id, kind, on_hand, reserved)
        await self._connection.execute(
            _MOVEMENT, row | {"order_id": order.id, "return_id": cause.id, "cost": cost}
        )

    async def require_available(self, order: Order) -> None:
        for (sku, variant_id), quantity in _sorted(order):
            available = await self._available(order, variant_id)
            if available is not None and available < quantity:
                raise OutOfStock(sku=sku, wanted=quantity, available=available)

    async def _available(self, order: Order, variant_id: VariantId) -> int | None:
        row = (await self._connection.execute(_AVAILABLE, self._key(order, variant_id))).first()
        return row[0] if row else 0

    async def _update(
        self, statement: Any, order: Order, variant_id: VariantId, wanted: int
    ) -> Row[Any] | None:
        values = self._key(order, variant_id) | {"wanted": wanted}
        return (await self._connection.execute(statement, values)).first()

    async def _record(
        self,
        order: Order,
        variant_id: VariantId,
        kind: MovementKind,
        *,
        reserved: int = 0,
        on_hand: int = 0,
    ) -> None:
        self._added[variant_id] += on_hand - reserved
        row = _movement(self._tenant_id, variant_id, kind, on_hand, reserved)
        await self._connection.execute(_MOVEMENT, row | {"order_id": order.id})

    def _key(self, order: Order, variant_id: VariantId) -> dict[str, Any]:
        return {"tenant": self._tenant_id, "order": order.id, "variant": variant_id}


def _differ(cost: int | None, other: int | None) -> bool:
    return None not in (cost, other) and cost != other


def _to_move(order: Order) -> list[tuple[tuple[str, VariantId], int]]:
    return [] if order.is_test else _sorted(order)


def _sorted(order: Order) -> list[tuple[tuple[str, VariantId], int]]:
    """Return the quantity per variant, sorted by SKU, which is the lock order for all writers.

    Refunded units are left out: their refund has decided whether they return to stock.
    """
    wanted: Counter[tuple[str, VariantId]] = Counter()
    for line in order.refunds.remaining(order.lines):
        if not line.is_custom:
            wanted[line.sku, line.variant_id] += line.quantity
    return sorted(wanted.items())


def _wanted(order_return: Return) -> list[tuple[tuple[str, VariantId], int]]:
    units: Counter[tuple[str, VariantId]] = Counter()
    for line in order_return.lines:
        if line.wanted:
            units[line.wanted.sku, line.wanted.variant_id] += line.quantity
    return sorted(units.items())


def _movement(
    tenant_id: TenantId, variant_id: VariantId, kind: MovementKind, on_hand: int, reserved: int = 0
) -> dict[str, Any]:
    actor = current_actor()
    return {
        "tenant_id": tenant_id,
        "id": new_id(),
        "variant_id": variant_id,
        "kind": kind.value,
        "on_hand": on_hand,
        "reserved": reserved,
        "actor": actor.name,
        "via": actor.via.value if actor.via and actor.name else "",
    }


async def record_stock_adjustments(
    connection: AsyncConnection,
    tenant_id: TenantId,
    added: Mapping[VariantId, int],
    cause: StockCause = StockCause(),  # noqa: B008 - immutable
) -> None:
    """Record stock movements for changes to the quantity on hand that no order made.

    A sale elsewhere is stored as a count with a receipt id, which release 0.3.0 can read.
    """
    costs = {variant_id: cost.amount for variant_id, cost in cause.costs.items()}
    kind = MovementKind.COUNTED if cause.kind is MovementKind.SOLD_ELSEWHERE else cause.kind
    rows = [
        _movement(tenant_id, variant_id, kind, number)
        | {"note": cause.note, "receipt_id": cause.receipt_id, "cost": costs.get(variant_id)}
        for variant_id, number in added.items()
        if number
    ]
    await insert_many(connection, stock_movements, rows)
    if cause.reason is CountReason.STOCKTAKE:
        await record_losses(connection, tenant_id, [row["id"] for row in rows])


async def low_stock_events(
    connection: AsyncConnection, tenant_id: TenantId, added: Mapping[VariantId, int]
) -> list[DomainEvent]:
    """Return an event for each variant that these changes, already written, took to its limit."""
    lowered = [variant_id for variant_id, units in added.items() if units < 0]
    if not lowered:
        return []
    rows = await connection.execute(_LOW, {"tenant": tenant_id, "variants": lowered})
    return [
        StockLow(
            tenant_id=tenant_id,
            occurred_at=at,
            product_id=product_id,
            variant_id=variant_id,
            available=available,
            limit=limit,
        )
        for variant_id, product_id, available, limit, at in rows
        if available - added[variant_id] > limit
    ]
