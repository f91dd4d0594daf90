"""Writes the movements that undo earlier ones.

A count that was made since has found what was really there. So the undo changes what that count
found missing, in a movement that ``explains`` it, and leaves the stock as it was counted.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from datetime import datetime
from typing import Any, Final, NamedTuple
from uuid import UUID

from sqlalchemy import ColumnElement, Row, select, tuple_, update

from commerce_agent.application.ports.catalogue import StockUsed
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.catalogue.stock import MovementKind
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.infrastructure.persistence.base.bulk import insert_many
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.catalogue.movements import (
    SETS_COUNT,
    movement_row,
    stock_change,
)
from commerce_agent.infrastructure.persistence.catalogue.stock_losses import IS_UNDONE
from commerce_agent.infrastructure.persistence.orders.tables import (
    MOVEMENT,
    orders,
    stock_movements,
)
from commerce_agent.infrastructure.persistence.tables import variants
from shared.kernel.exact import Exact, Tally

_OWNERS: Final = ("order_id", "return_id", "corrected_for", "explains")
"""The columns that a movement passes on to the one that undoes it."""


class Undone(NamedTuple):
    """A variant after an undo."""

    variant: Row[Any]
    added: Exact
    """The change of its available units."""


class Surplus(NamedTuple):
    """The units on hand that the books have too many after a mistake, with the goods in the shop.

    A count of the units on hand ends it. A count of the shelf leaves out the paid units, so it
    repeats a mistake about those.
    """

    at_first: Exact
    after_shelf_count: Exact


class StockUndo(TenantStore):
    """A part of `UndoableStock`, which replays the costs afterwards."""

    async def find(self, *where: ColumnElement[bool]) -> dict[VariantId, list[Row[Any]]]:
        """Lock the variants of some movements, and return those by variant, oldest first."""
        wanted = (MOVEMENT.tenant_id == self._tenant_id, *where)
        lock = select(variants.c.id).where(
            variants.c.tenant_id == self._tenant_id,
            variants.c.id.in_(select(MOVEMENT.variant_id).where(*wanted)),
        )
        lock = lock.order_by(variants.c.sku).with_for_update(key_share=True)
        await self._connection.execute(lock)
        found = defaultdict(list)
        for row in await self._read(*wanted):
            found[row.variant_id].append(row)
        return found

    async def reverse(self, own: Sequence[Row[Any]], *, left_at: datetime | None = None) -> Undone:
        """Undo movements of one variant. ``left_at`` is when their order's goods left the shop.

        Raises `StockUsed`.
        """
        variant, history = await self._history(own[0])
        ids = {row.id for row in own}
        undone = [row for row in history if row.id in ids or row.explains in ids]
        counted = _counted_since(undone, history, variant.reserved, left_at)
        rows = [*self._reversals(undone), *self._explanations(variant.id, counted)]

        on_hand = sum(counted.values()) - sum(row.on_hand for row in undone)
        reserved = -sum(row.reserved for row in undone)
        if variant.on_hand + on_hand < variant.reserved + reserved:
            raise await self._stock_used(variant, [row for row in history if row.id not in ids])
        undoes = [row.id for row in undone]
        await self._write(variant.id, rows, undoes, on_hand=on_hand, reserved=reserved)
        return Undone(variant, on_hand - reserved)

    async def give_counted(self, returned: Row[Any]) -> Exact:
        """Add the units of a restock that a count has taken off since. Returns how many."""
        variant, history = await self._history(returned)
        counted = _counted_since([returned], history, variant.reserved, None)
        rows = [
            row | {"corrected_for": returned.order_id}
            for row in self._explanations(variant.id, counted)
        ]
        units = sum(counted.values())
        if rows:
            await self._write(variant.id, rows, [returned.id], on_hand=units)
        return units

    async def mark(self, movements: Sequence[Row[Any]]) -> None:
        """Mark as undone some movements of one variant that cancel each other."""
        await self._write(movements[0].variant_id, [], [row.id for row in movements], on_hand=0)

    async def explain_counts(
        self, order: Order, variant_id: VariantId, since: datetime, surplus: Surplus
    ) -> Exact:
        """Correct what the counts since a mistake on an order have found. Returns the sum."""
        counts = await self._read(
            MOVEMENT.tenant_id == self._tenant_id,
            MOVEMENT.variant_id == variant_id,
            MOVEMENT.created_at > since,
            SETS_COUNT & ~IS_UNDONE,
        )
        counted: Tally[UUID] = Tally()
        left = surplus.at_first
        for count in counts:
            after = surplus.after_shelf_count if count.is_shelf_count else 0
            counted[count.id] = left - after
            left = after
        units = surplus.at_first - left
        if rows := self._explanations(variant_id, counted):
            rows = [row | {"corrected_for": order.id} for row in rows]
            await self._write(variant_id, rows, [], on_hand=units)
        return units

    async def _history(self, first: Row[Any]) -> tuple[Row[Any], Sequence[Row[Any]]]:
        """Return a movement's variant, and its movements from that one on."""
        query = select(*variants.c["id", "product_id", "sku", "on_hand", "reserved", "pack_sku"])
        query = query.where(variants.c.tenant_id == self._tenant_id)
        variant = await self._connection.execute(query.where(variants.c.id == first.variant_id))
        history = await self._read(
            MOVEMENT.tenant_id == self._tenant_id,
            MOVEMENT.variant_id == first.variant_id,
            tuple_(MOVEMENT.created_at, MOVEMENT.id) >= (first.created_at, first.id),
        )
        return variant.one(), history

    async def _stock_used(self, variant: Row[Any], later: Sequence[Row[Any]]) -> StockUsed:
        last = _last_use(later)
        order_id = last.order_id if last else None
        number = select(orders.c.number).filter_by(tenant_id=self._tenant_id, id=order_id)
        return StockUsed(
            sku=variant.sku,
            product_id=variant.product_id,
            movement_id=last.id if last else None,
            order_id=order_id,
            order_number=await self._connection.scalar(number),
        )

    async def _read(self, *where: ColumnElement[bool]) -> Sequence[Row[Any]]:
        query = select(*MOVEMENT, SETS_COUNT.label("sets_count")).where(*where)
        query = query.order_by(MOVEMENT.created_at, MOVEMENT.id)
        return list(await self._connection.execute(query))

    def _reversals(self, undone: Sequence[Row[Any]]) -> Iterator[dict[str, Any]]:
        groups = defaultdict(list)
        for row in undone:
            groups[tuple(getattr(row, name) for name in _OWNERS)].append(row)

        for owners, group in groups.items():
            on_hand = -sum(row.on_hand for row in group)
            reserved = -sum(row.reserved for row in group)
            last = group[-1]
            columns = dict(zip(_OWNERS, owners, strict=True))
            columns["cost"] = last.cost if last.return_id and not on_hand else None
            moves = [(MovementKind.COUNTED, on_hand, 0)] if on_hand else []
            for move in _order_moves(on_hand, reserved) if last.order_id else moves:
                yield movement_row(self._tenant_id, last.variant_id, *move) | columns

    def _explanations(self, variant_id: VariantId, counted: Tally[UUID]) -> list[dict[str, Any]]:
        return [
            movement_row(self._tenant_id, variant_id, MovementKind.COUNTED, units)
            | {"explains": count_id}
            for count_id, units in counted.items()
            if units
        ]

    async def _write(
        self,
        variant_id: VariantId,
        rows: Sequence[dict[str, Any]],
        undoes: Collection[UUID],
        *,
        on_hand: Exact,
        reserved: Exact = 0,
    ) -> None:
        change = stock_change(on_hand=on_hand, reserved=reserved)
        variant = update(variants).filter_by(tenant_id=self._tenant_id, id=variant_id)
        await self._connection.execute(variant.values(change))
        # Movements that cancel each other, as those of a cancelled order, still need the mark.
        rows = rows or [movement_row(self._tenant_id, variant_id, MovementKind.COUNTED, 0)]
        empty = dict.fromkeys((*_OWNERS, "cost"))
        marked = [empty | row | {"undoes": sorted(undoes)} for row in rows]
        await insert_many(self._connection, stock_movements, marked)


def _order_moves(on_hand: Exact, reserved: Exact) -> Iterator[tuple[MovementKind, Exact, Exact]]:
    """Express a change in the kinds of movement that an order has."""
    if on_hand > 0:
        yield MovementKind.RETURNED, on_hand, 0
    if change := reserved - min(on_hand, 0):
        yield MovementKind.RESERVED if change > 0 else MovementKind.RELEASED, 0, change
    if on_hand < 0:
        yield MovementKind.CONSUMED, on_hand, on_hand


def _counted_since(
    undone: Sequence[Row[Any]],
    history: Sequence[Row[Any]],
    reserved_now: Exact,
    left_at: datetime | None,
) -> Tally[UUID]:
    """Return what later counts would have added without the undone movements, by count.

    A count of the shelf leaves paid units to their order until they leave, so it corrects none of
    them. A count that a sale raised would have been raised by less, had there been more in stock.
    """
    ids = {row.id for row in undone}
    void = ids.union(*(row.undoes for row in history if row.undoes))
    explained: Tally[UUID] = Tally()
    for row in history:
        if row.explains:
            explained[row.explains] += row.on_hand

    # The counts that an undone shipping has lowered, which the order no longer remembers.
    while_shipped = {row.explains for row in undone if row.undoes is not None and row.on_hand < 0}
    counted: Tally[UUID] = Tally()
    reserved = reserved_now - sum(row.reserved for row in history)
    extra: Exact = 0
    undone_reserved: Exact = 0
    given_later = sum(row.on_hand for row in history if row.explains in ids and row.corrected_for)
    for row in history:
        reserved += row.reserved
        if row.explains in ids and row.corrected_for and given_later:
            given_later -= row.on_hand
        if row.id in ids and row.explains not in ids:
            extra += row.on_hand + explained[row.id]
            undone_reserved += row.reserved
        elif row.id in void or row.explains:
            continue
        elif row.sets_count:
            # A later sale keeps what an undone count gave it, if this count misses as much.
            if given_later > 0 and row.on_hand + explained[row.id] + extra > 0:
                extra -= given_later
            given_later = 0
            has_paid_units = (row.set_aside or 0) > reserved
            has_left = row.id in while_shipped or (left_at and left_at <= row.created_at)
            is_in_shop = undone[0].order_id and not has_left
            if not (extra < 0 and has_paid_units and is_in_shop):
                counted[row.id] = extra
        elif row.corrected_for and not row.order_id and undone_reserved > extra:
            counted[row.id] = -min(row.on_hand + explained[row.id], undone_reserved - extra)
        extra -= counted.get(row.id, 0)
    return counted


def standing(movements: Sequence[Row[Any]]) -> list[Row[Any]]:
    """Leave out the movements that undo others, and those that they undo."""
    undone = {movement_id for row in movements for movement_id in row.undoes or ()}
    return [row for row in movements if not (row.undoes or row.id in undone)]


def _last_use(movements: Sequence[Row[Any]]) -> Row[Any] | None:
    """Find the last movement that took units which have not been given back."""
    rows = standing(movements)
    net: Tally[UUID] = Tally()
    for row in rows:
        net[row.order_id or row.id] += row.on_hand - row.reserved
    return next((row for row in reversed(rows) if net[row.order_id or row.id] < 0), None)
