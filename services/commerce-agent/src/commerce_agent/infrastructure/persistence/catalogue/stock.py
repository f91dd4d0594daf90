"""Stock in SQL: one conditional UPDATE per SKU, and a movement row for each change.

The available units have the variant's cost, and those that an order or a return holds have their
own. Units that change sides take their value with them.

A pack's line moves the row of its base. A line from before its variant became a pack still moves
the variant's own row, which takes the units from the base and passes on those that come back.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from decimal import Decimal
from typing import Any, TypeAlias
from uuid import UUID

from sqlalchemy import Row, bindparam, case, exists, func, insert, select, update
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.services.catalogue.average_cost import (
    average_cost,
    average_with_packs,
    costs_when_taken_again,
)
from commerce_agent.domain.services.catalogue.stock_use import (
    Goods,
    Line,
    first_short,
    sellable_from,
    stock_used,
)
from commerce_agent.domain.services.optimistic_lock import VersionConflict
from commerce_agent.domain.value_objects.catalogue.stock import (
    MovementKind,
    Shelf,
    StockCause,
)
from commerce_agent.domain.value_objects.catalogue.units import Pack
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.catalogue.cost_changes import CostSource, change_cost
from commerce_agent.infrastructure.persistence.catalogue.cost_history import CostHistory, Place
from commerce_agent.infrastructure.persistence.catalogue.counted_sales import CountedSales
from commerce_agent.infrastructure.persistence.catalogue.low_stock import low_stock_events
from commerce_agent.infrastructure.persistence.catalogue.movements import (
    movement_row,
    record_stock_adjustments,
    stock_change,
)
from commerce_agent.infrastructure.persistence.catalogue.shelves import read_shelves
from commerce_agent.infrastructure.persistence.catalogue.stock_losses import (
    record_losses,
)
from commerce_agent.infrastructure.persistence.orders.costs import (
    STOCK_SKU,
    STOCK_STEPS,
    replace_cost,
)
from commerce_agent.infrastructure.persistence.orders.tables import (
    MOVEMENT,
    order_lines,
    stock_movements,
)
from commerce_agent.infrastructure.persistence.tables import variants
from shared.kernel.events import DomainEvent
from shared.kernel.exact import Exact, Tally, exact
from shared.kernel.ids import TenantId
from shared.persistence.metadata import EXACT

AVAILABLE = variants.c.on_hand - variants.c.reserved

_BY_ID = (variants.c.tenant_id == bindparam("tenant"), variants.c.id == bindparam("variant"))
_QUANTITY = bindparam("wanted", type_=EXACT)
_WAS_MADE_TO_ORDER = exists().where(
    stock_movements.c.tenant_id == bindparam("tenant"),
    stock_movements.c.order_id == bindparam("order"),
    stock_movements.c.variant_id == bindparam("variant"),
    stock_movements.c.kind == MovementKind.MADE_TO_ORDER,
)
_ORDERS_COST = (
    select(func.max(order_lines.c.cost / STOCK_STEPS, type_=EXACT))
    .where(
        order_lines.c.tenant_id == bindparam("tenant"), order_lines.c.order_id == bindparam("order")
    )
    .where(variants.c.sku == STOCK_SKU)
    .correlate(variants)
)
"""Null for an order that is being placed: `record_costs` then copies the variant's."""
_CHANGE = (
    update(variants)
    .where(*_BY_ID)
    .returning(
        *variants.c["id", "cost", "pack_sku", "steps_per_unit"],
        AVAILABLE.label("available"),
        _ORDERS_COST.label("own_cost"),
    )
)
_MOVE = _CHANGE.where(~_WAS_MADE_TO_ORDER)
_RESERVE = _MOVE.where(variants.c.track_stock, AVAILABLE >= _QUANTITY).values(
    stock_change(reserved=_QUANTITY)
)
_RELEASE = _MOVE.values(stock_change(reserved=-_QUANTITY))
_CONSUME = _RELEASE.values(stock_change(on_hand=-_QUANTITY))
_PUT_BACK = _MOVE.values(stock_change(on_hand=_QUANTITY))
LOCK_VARIANT = select(variants.c.id).where(*_BY_ID).with_for_update(key_share=True)
_MOVEMENT = insert(stock_movements)
_BASE = variants.alias("base")
_IS_BASE = (_BASE.c.tenant_id == variants.c.tenant_id) & (
    _BASE.c.sku == case((variants.c.pack_sku.is_(None), variants.c.sku), else_=variants.c.pack_sku)
)
"""Under row-level security, a condition with ``coalesce`` would not use the index."""
SUPPLY = (
    select(
        *_BASE.c["id", "sku", "cost", "track_stock", "steps_per_unit"],
        (_BASE.c.on_hand - _BASE.c.reserved).label("available"),
        func.coalesce(variants.c.pack_count, 1).label("steps"),
        variants.c.pack_sku,
        _WAS_MADE_TO_ORDER.label("was_made_to_order"),
        _ORDERS_COST.label("own_cost"),
    )
    .join_from(variants, _BASE, _IS_BASE)
    .where(*_BY_ID)
)
"""The row that has a variant's available stock today, and its ``steps`` in one of the variant."""
LOCK_SUPPLY = SUPPLY.with_for_update(key_share=True)
_IDS = select(variants.c.sku, variants.c.id).where(
    variants.c.tenant_id == bindparam("tenant"), variants.c.sku == func.any(bindparam("skus"))
)
_RESERVED_BY_RETURN = select(
    func.sum(MOVEMENT.reserved),
    func.sum(MOVEMENT.reserved * MOVEMENT.cost),
    func.min(MOVEMENT.created_at),
).where(
    MOVEMENT.tenant_id == bindparam("tenant"),
    MOVEMENT.order_id == bindparam("order"),
    MOVEMENT.variant_id == bindparam("variant"),
    MOVEMENT.return_id == bindparam("return"),
)

_Moves: TypeAlias = list[tuple[tuple[str, VariantId], Exact]]
"""Steps for each SKU and its id, sorted by SKU, which is the lock order for all writers."""


class SqlStock(TenantStore):
    """The part of `Stock` that moves goods. `UndoableStock` adds the rest."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id)
        # Netted, so that a changed order, which releases and reserves again, crosses no limit.
        self._added: Tally[VariantId] = Tally()
        self._events: list[DomainEvent] = []
        self._costs = CostHistory(connection, tenant_id)
        self._counted = CountedSales(connection, tenant_id, self._costs)

    async def reserve(
        self,
        order: Order,
        *,
        had: Order | None = None,
        corrects_stock: bool = False,
        sold_at: datetime | None = None,
    ) -> None:
        await self._reserve(order, had, corrects_stock=corrects_stock, sold_at=sold_at)

    async def _reserve(
        self,
        order: Order,
        had: Order | None,
        *,
        corrects_stock: bool,
        sold_at: datetime | None,
        undone: Mapping[VariantId, list[UUID]] | None = None,
    ) -> None:
        """``undone`` names the movements that an undo takes back, and is ``None`` for a sale."""
        is_undo = undone is not None
        if order.is_test and not corrects_stock:
            await self.require_available(order)
        for (sku, variant_id), wanted in await self._to_move(order):
            kept = min(stock_used(_lines(had))[sku], wanted) if had else 0
            # A count may have missed the units that it had, and not those that a change adds.
            is_given = await self._give_counted(order, variant_id, wanted, is_undo=is_undo)
            if not is_given and 0 < kept < wanted:
                await self._give_counted(order, variant_id, kept)
            if sold_at is not None:
                self._costs.add_late_sale(variant_id, order.id, sold_at)

            moved = await self._update(_RESERVE, order, variant_id, wanted)
            if moved is None:
                supply = await self._supply(LOCK_SUPPLY, order, variant_id)
                if supply.was_made_to_order or not supply.track_stock:
                    facts: dict[str, Any] = {
                        "kept": None if supply.own_cost is None else 0,
                        "sold_at": sold_at,
                    }
                    await self._record(order, variant_id, MovementKind.MADE_TO_ORDER, **facts)
                    continue
                if corrects_stock:
                    await self._raise_count(order, supply, wanted)
                    supply = await self._supply(SUPPLY, order, variant_id)
                _require(_lines(order), sku, _sellable(supply, supply.available))
                await self._repack(supply, variant_id, wanted, supply.own_cost)
                moved = await self._update(_RESERVE, order, variant_id, wanted)
                assert moved is not None

            facts = {"kept": None if moved.own_cost is None else kept, "sold_at": sold_at}
            facts["undoes"] = (undone or {}).get(variant_id)
            await self._record(order, variant_id, MovementKind.RESERVED, reserved=wanted, **facts)
            if _differ(moved.cost, moved.own_cost):
                await self._take_again(order, moved, wanted, kept)

    async def try_reserve(self, order: Order) -> bool:
        await self.lock(order)
        try:
            await self.require_available(order)
        except OutOfStock:
            return False
        await self.reserve(order)
        return True

    async def lock(self, *orders: Order) -> None:
        keys = {key for order in orders for key, _ in await self._to_move(order)}
        for _, variant_id in sorted(keys):
            await self._connection.execute(
                LOCK_VARIANT, {"tenant": self._tenant_id, "variant": variant_id}
            )

    async def release(self, order: Order) -> None:
        for (_, variant_id), wanted in await self._to_move(order):
            if moved := await self._update(_RELEASE, order, variant_id, wanted):
                await self._record(order, variant_id, MovementKind.RELEASED, reserved=-wanted)
                await self._take_back(order, moved, wanted, moved.own_cost)
                await self._withdraw_counted(order, variant_id, wanted)

    async def consume(self, order: Order) -> None:
        for (_, variant_id), wanted in await self._to_move(order):
            if await self._update(_CONSUME, order, variant_id, wanted):
                await self._record(
                    order, variant_id, MovementKind.CONSUMED, reserved=-wanted, on_hand=-wanted
                )

    async def put_back(self, order: Order, *, keeps_counted: bool = False) -> None:
        for (_, variant_id), wanted in await self._to_move(order):
            if moved := await self._update(_PUT_BACK, order, variant_id, wanted):
                await self._record(order, variant_id, MovementKind.RETURNED, on_hand=wanted)
                await self._take_back(order, moved, wanted, moved.own_cost)
                if not keeps_counted:
                    await self._withdraw_counted(order, variant_id, wanted)

    async def already_counted(self, order: Order) -> Tally[str]:
        counted: Tally[str] = Tally()
        if not order.may_have_left:
            return counted
        for (sku, variant_id), wanted in await self._to_move(order):
            if found := await self._counted.find(order, variant_id, wanted):
                _, counted[sku] = found
        return counted

    async def give_counted(self, order: Order, *, is_undo: bool = False) -> bool:
        if not order.may_have_left:
            return False
        given = [
            await self._give_counted(order, variant_id, wanted, is_undo=is_undo)
            for (_, variant_id), wanted in await self._to_move(order)
        ]
        return any(given)

    async def withdraw_counted(self, order: Order) -> None:
        if not order.may_have_left:
            return
        await self.lock(order)
        for (_, variant_id), wanted in await self._to_move(order):
            await self._withdraw_counted(order, variant_id, wanted)

    async def reserve_wanted(self, order: Order, order_return: Return) -> None:
        goods = _wanted(order_return)
        for (sku, variant_id), wanted in await self._moves(goods):
            supply = await self._supply(LOCK_SUPPLY, order, variant_id)
            if not supply.track_stock:
                continue
            _require(goods, sku, _sellable(supply, supply.available))
            if not order.is_test:
                await self._repack(supply, variant_id, wanted, None)
                await self._shift(order, order_return, variant_id, MovementKind.RESERVED, 0, wanted)

    async def release_wanted(self, order: Order, order_return: Return) -> None:
        for (_, variant_id), _ in await self._moves(_wanted(order_return)):
            values = self._key(order, variant_id) | {"return": order_return.id}
            found = await self._connection.execute(_RESERVED_BY_RETURN, values)
            reserved, value, since = found.one()
            if reserved:
                kind = MovementKind.RELEASED
                cost = None if value is None else exact(Decimal(value) / reserved)
                await self._shift(order, order_return, variant_id, kind, 0, -reserved, cost)
                self._costs.replay_later(variant_id, Place(since))  # ``cost`` may be outdated

    async def restock(self, order: Order, order_return: Return) -> None:
        lines = [
            replace(order.line(line.line_id), quantity=line.restocked)
            for line in order_return.lines
            if line.restocked and not order.is_test
        ]
        for (_, variant_id), steps in await self._moves(lines):
            supply = await self._supply(LOCK_SUPPLY, order, variant_id)
            if supply.track_stock:
                await self._shift(order, order_return, variant_id, MovementKind.RETURNED, steps, 0)

    async def received(self, receipt_id: UUID) -> dict[VariantId, Exact]:
        query = select(stock_movements.c.variant_id, MOVEMENT.on_hand).filter_by(
            tenant_id=self._tenant_id, receipt_id=receipt_id
        )
        return {row.variant_id: row.on_hand for row in await self._connection.execute(query)}

    async def shelves(self, product_ids: Collection[ProductId]) -> dict[VariantId, Shelf]:
        return await read_shelves(self._connection, self._tenant_id, product_ids)

    async def record_losses(self, movement_ids: Collection[UUID]) -> dict[UUID, VariantId]:
        return await record_losses(self._connection, self._tenant_id, movement_ids)

    async def flush(self) -> list[DomainEvent]:
        await self._costs.flush()
        events = await low_stock_events(self._connection, self._tenant_id, self._added)
        self._added = +self._added
        recorded = self._events
        self._events = []
        return recorded + events

    async def _to_move(self, order: Order) -> _Moves:
        return [] if order.is_test else await self._moves(_lines(order))

    async def _moves(self, lines: Sequence[Line]) -> _Moves:
        """Return the stock that lines use. Raises `OutOfStock` for a variant that was deleted."""
        used = stock_used(lines)
        ids = {line.sku: line.variant_id for line in lines if isinstance(line, OrderLine)}
        if unknown := list(used.keys() - ids.keys()):
            rows = await self._connection.execute(
                _IDS, {"tenant": self._tenant_id, "skus": unknown}
            )
            ids |= {row.sku: row.id for row in rows}
        for sku in used.keys() - ids.keys():
            _require(lines, sku, 0)
        return sorted(((sku, ids[sku]), steps) for sku, steps in used.items())

    async def _supply(self, query: Any, order: Order, variant_id: VariantId) -> Row[Any]:
        """Raises `OutOfStock` if a line's variant is gone, and `VersionConflict` if a base is."""
        row = (await self._connection.execute(query, self._key(order, variant_id))).first()
        if row is None:
            for sku in (line.sku for line in order.lines if line.variant_id == variant_id):
                _require(order.lines, sku, 0)
            raise VersionConflict
        return row

    async def _give_counted(
        self, order: Order, variant_id: VariantId, wanted: Exact, *, is_undo: bool = False
    ) -> bool:
        if not order.may_have_left:
            return False
        supply = await self._supply(LOCK_SUPPLY, order, variant_id)
        found = await self._counted.find(order, variant_id, wanted, is_undo=is_undo)
        if found is None or supply.was_made_to_order:
            return False
        count, units = found
        await self._counted.give(order, variant_id, count, units)
        self._added[variant_id] += units
        return True

    async def _withdraw_counted(self, order: Order, variant_id: VariantId, wanted: Exact) -> None:
        """Goods that come back from the customer are real, so only those that never left go."""
        if order.may_have_left:
            self._added[variant_id] -= await self._counted.withdraw(order, variant_id, wanted)

    async def _raise_count(self, order: Order, supply: Row[Any], wanted: Exact) -> None:
        """Add the steps that a locked supply lacks for an order, as a count by its seller."""
        missing = wanted * supply.steps - supply.available
        if missing <= 0:
            return

        change = update(variants).filter_by(tenant_id=self._tenant_id, id=supply.id)
        await self._connection.execute(change.values(stock_change(on_hand=missing)))
        self._added[supply.id] += missing
        row = movement_row(self._tenant_id, supply.id, MovementKind.COUNTED, missing)
        await self._connection.execute(_MOVEMENT, row | {"corrected_for": order.id})

    async def _repack(
        self, base: Row[Any], variant_id: VariantId, packs: Exact, cost: Exact | None
    ) -> None:
        """Move packs of this cost from a locked base to the pack's row, or back if negative."""
        if base.id == variant_id:
            return

        added = {variant_id: packs, base.id: -packs * base.steps}
        for row_id, steps in added.items():
            change = update(variants).filter_by(tenant_id=self._tenant_id, id=row_id)
            await self._connection.execute(change.values(stock_change(on_hand=steps)))
            self._added[row_id] += steps
        cause = StockCause(MovementKind.REPACKED)
        await record_stock_adjustments(self._connection, self._tenant_id, added, cause)

        if cost is not None and base.cost is not None:
            average = average_with_packs(
                base.available,
                base.cost,
                packs=-packs,
                count=base.steps,
                pack_cost=cost,
                steps=base.steps_per_unit,
            )
            await self._set_cost(base, average, CostSource.SET)

    async def _take_back(
        self, order: Order, moved: Row[Any], units: Exact, cost: Exact | None
    ) -> None:
        """Add units of this cost that came back to the average cost, or pass them to the base."""
        if moved.pack_sku:
            base = await self._supply(LOCK_SUPPLY, order, moved.id)
            await self._repack(base, moved.id, -units, cost)
        if cost is not None and _differ(moved.cost, cost):
            cost = average_cost(
                moved.available - units,
                moved.cost,
                added=units,
                added_cost=cost,
                steps=moved.steps_per_unit,
            )
            await self._set_cost(moved, cost)

    async def _take_again(self, order: Order, moved: Row[Any], units: Exact, kept: Exact) -> None:
        """Value units that are taken again: ``kept`` at the order's cost, others at today's."""
        cost, own = costs_when_taken_again(
            moved.available + units,
            moved.cost,
            moved.own_cost,
            units=units,
            kept=kept,
            steps=moved.steps_per_unit,
        )
        await self._set_cost(moved, cost)
        if kept < units:
            await replace_cost(self._connection, order, moved.id, own)

    async def _set_cost(
        self, variant: Row[Any], cost: Exact, source: CostSource = CostSource.AVERAGE
    ) -> None:
        await change_cost(self._connection, self._tenant_id, variant.id, variant.cost, cost, source)

    async def _shift(
        self,
        order: Order,
        cause: Return,
        variant_id: VariantId,
        kind: MovementKind,
        on_hand: Exact,
        reserved: Exact,
        cost: Exact | None = None,
    ) -> None:
        """Change a variant's counts for a return. A reservation's movement keeps its cost."""
        change = _CHANGE.values(stock_change(on_hand=on_hand, reserved=reserved))
        moved = (await self._connection.execute(change, self._key(order, variant_id))).one()
        cost = moved.cost if reserved > 0 else cost
        self._added[variant_id] += on_hand - reserved
        row = movement_row(self._tenant_id, variant_id, kind, on_hand, reserved)
        await self._connection.execute(
            _MOVEMENT, row | {"order_id": order.id, "return_id": cause.id, "cost": cost}
        )
        if reserved <= 0:
            own_cost = moved.own_cost if on_hand else cost
            await self._take_back(order, moved, on_hand - reserved, own_cost)

    async def require_available(self, order: Order) -> None:
        lines = _lines(order)
        counted = await self.already_counted(order)
        taken: Tally[VariantId] = Tally()
        for (sku, variant_id), wanted in await self._moves(lines):
            supply = await self._supply(SUPPLY, order, variant_id)
            if supply.track_stock and not supply.was_made_to_order:
                available = supply.available + counted[sku] - taken[supply.id]
                _require(lines, sku, _sellable(supply, available))
                taken[supply.id] += wanted * supply.steps

    async def _update(
        self, statement: Any, order: Order, variant_id: VariantId, wanted: Exact
    ) -> Row[Any] | None:
        values = self._key(order, variant_id) | {"wanted": wanted}
        return (await self._connection.execute(statement, values)).first()

    async def _record(
        self,
        order: Order,
        variant_id: VariantId,
        kind: MovementKind,
        *,
        reserved: Exact = 0,
        on_hand: Exact = 0,
        **facts: Any,
    ) -> None:
        self._added[variant_id] += on_hand - reserved
        row = movement_row(self._tenant_id, variant_id, kind, on_hand, reserved)
        await self._connection.execute(_MOVEMENT, row | facts | {"order_id": order.id})

    def _key(self, order: Order, variant_id: VariantId) -> dict[str, Any]:
        return {"tenant": self._tenant_id, "order": order.id, "variant": variant_id}


def _sellable(supply: Row[Any], available: Exact) -> Exact:
    return sellable_from(available, Pack(supply.sku, supply.steps) if supply.pack_sku else None)


def _differ(cost: Exact | None, other: Exact | None) -> bool:
    return None not in (cost, other) and cost != other


def _lines(order: Order) -> Sequence[OrderLine]:
    """Leave out refunded units: their refund has decided whether they return to stock."""
    return order.refunds.remaining(order.lines)


def _wanted(order_return: Return) -> list[Goods]:
    return [
        Goods(line.wanted.sku, line.wanted.pack, line.quantity, line.unit)
        for line in order_return.lines
        if line.wanted
    ]


def _require(lines: Sequence[Line], sku: str, available: Exact) -> None:
    """Raise `OutOfStock` for an ordered variant, unless the stock of ``sku`` covers the lines."""
    if short := first_short(lines, sku, available):
        goods, left = short
        raise OutOfStock(sku=goods.sku, wanted=goods.quantity, available=left, unit=goods.unit)
