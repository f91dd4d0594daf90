"""The undo methods of `Stock`. Each picks the movements to reverse, and asks for new costs."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import Row, select
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.activity.step import CannotUndo
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return, ReturnStatus
from commerce_agent.domain.events.product_events import StockSet
from commerce_agent.domain.services.catalogue.cost_replay import Loss
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.infrastructure.persistence.catalogue.cost_history import Place
from commerce_agent.infrastructure.persistence.catalogue.stock import (
    LOCK_SUPPLY,
    LOCK_VARIANT,
    SUPPLY,
    SqlStock,
)
from commerce_agent.infrastructure.persistence.catalogue.stock_losses import (
    correct_loss,
    read_losses,
)
from commerce_agent.infrastructure.persistence.catalogue.stock_undo import (
    StockUndo,
    Surplus,
    Undone,
    standing,
)
from commerce_agent.infrastructure.persistence.orders.tables import (
    MOVEMENT,
    stock_movements,
)
from shared.kernel.errors import Detail
from shared.kernel.exact import Exact
from shared.kernel.ids import TenantId
from shared.persistence.database import database_now


class UndoableStock(SqlStock):
    """SQL implementation of `Stock`."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id)
        self._undo = StockUndo(connection, tenant_id)

    async def reserve_again(self, order: Order) -> None:
        found = await self._undo.find(MOVEMENT.order_id == order.id, MOVEMENT.return_id.is_(None))
        undone = {}
        for (_, variant_id), wanted in await self._to_move(order):
            if back := _last_given_back(found[variant_id], wanted):
                undone[variant_id] = [back.id]
                if order.fulfilment_status.is_dispatched:
                    self._added[variant_id] += await self._undo.give_counted(back)
                    self._costs.replay_later(variant_id, Place(back.created_at, back.id))
                else:
                    await self._revise_since(order, [back])
        await self._reserve(order, order, corrects_stock=False, sold_at=None, undone=undone)

    async def undo_correction(self, order: Order, *, restored_at: datetime) -> None:
        found = await self._undo.find(MOVEMENT.order_id == order.id, MOVEMENT.return_id.is_(None))
        for movements in found.values():
            rows = _last_that_cancel_out(standing(movements))
            if rows and rows[0].created_at < restored_at <= rows[-1].created_at:
                await self._undo.mark(rows)
                await self._withdraw_given_since(order, rows[0])
                since = movements[movements.index(rows[0]) :]
                await self._revise_since(order, [e for e in since if e.created_at < restored_at])

    async def _withdraw_given_since(self, order: Order, first: Row[Any]) -> None:
        """Take off the counted units that only the two corrections have given an unpacked sale."""
        if order.fulfilment_status is not FulfilmentStatus.UNFULFILLED:
            return
        found = await self._undo.find(
            MOVEMENT.variant_id == first.variant_id,
            MOVEMENT.corrected_for == order.id,
            MOVEMENT.explains.is_not(None),
            MOVEMENT.undoes.is_(None),
            MOVEMENT.created_at >= first.created_at,
        )
        if (units := sum(row.on_hand for row in found[first.variant_id])) > 0:
            await self._withdraw_counted(order, first.variant_id, units)

    async def _revise_since(self, order: Order, wrong: Sequence[Row[Any]]) -> None:
        """Correct the counts and costs since these movements of goods that stayed in the shop."""
        first = wrong[0]
        units = sum(row.on_hand for row in wrong)
        self._added[first.variant_id] += await self._undo.explain_counts(
            order, first.variant_id, first.created_at, Surplus(units, units)
        )
        self._costs.replay_later(first.variant_id, Place(first.created_at, first.id))

    async def void(self, order: Order, *, left_at: datetime | None) -> None:
        moved = select(stock_movements.c.variant_id).filter_by(
            tenant_id=self._tenant_id, order_id=order.id
        )
        own = (MOVEMENT.order_id == order.id) | (MOVEMENT.corrected_for == order.id)
        found = await self._undo.find(MOVEMENT.variant_id.in_(moved.correlate(None)), own)
        for variant_id, movements in found.items():
            variant, added = await self._reverse(movements, left_at=left_at)
            if variant.pack_sku and added > 0:
                base = await self._supply(LOCK_SUPPLY, order, variant_id)
                await self._repack(base, variant_id, -added, base.own_cost)

    async def undo(self, movement_id: UUID) -> None:
        for movements in (await self._undo.find(MOVEMENT.id == movement_id)).values():
            variant, added = await self._reverse(movements)
            if variant.pack_sku:
                raise CannotUndo(Detail("%(sku)s has become a pack since.", sku=variant.sku))
            self._events.append(
                StockSet(
                    tenant_id=self._tenant_id,
                    occurred_at=await database_now(self._connection),
                    product_id=variant.product_id,
                    variant_id=variant.id,
                    on_hand=variant.on_hand + added,
                )
            )

    async def undo_loss(self, count_id: UUID) -> None:
        store = (self._connection, self._tenant_id)
        for variant_id, [count] in (await self._undo.find(MOVEMENT.id == count_id)).items():
            if recorded := (await read_losses(*store, variant_id)).get(count_id):
                change = Loss().minus(recorded.total)
                await correct_loss(*store, variant_id, count_id, count.created_at, change)
                self._costs.replay_later(variant_id, Place(count.created_at, count_id))

    async def undo_cost(self, variant_id: VariantId, change_id: UUID) -> None:
        await self._connection.execute(
            LOCK_VARIANT, {"tenant": self._tenant_id, "variant": variant_id}
        )
        await self._costs.undo_cost(variant_id, change_id)

    async def undo_return_step(self, order_return: Return) -> None:
        found = await self._undo.find(
            MOVEMENT.order_id == order_return.order_id, MOVEMENT.return_id == order_return.id
        )
        for movements in found.values():
            if last := _moved_by_last_step(order_return, standing(movements)):
                await self._reverse(last)

    async def _reverse(
        self, movements: Sequence[Row[Any]], *, left_at: datetime | None = None
    ) -> Undone:
        undone = await self._undo.reverse(movements, left_at=left_at)
        self._added[undone.variant.id] += undone.added
        first = min(Place(row.sold_at or row.created_at, row.id) for row in movements)
        self._costs.replay_later(undone.variant.id, first)
        return undone

    async def set_aside_counted(self, order: Order, *, since: datetime) -> None:
        await self.lock(order)
        for (_, variant_id), wanted in await self._to_move(order):
            supply = await self._supply(SUPPLY, order, variant_id)
            units = min(wanted, supply.available)
            if supply.id != variant_id or supply.was_made_to_order or units <= 0:
                continue
            surplus = Surplus(-units, 0) if order.holds_stock else Surplus(0, units)
            self._added[variant_id] += await self._undo.explain_counts(
                order, variant_id, since, surplus
            )
            self._costs.replay_later(variant_id, Place(since))


def _last_given_back(movements: Sequence[Row[Any]], units: Exact) -> Row[Any] | None:
    """Find an order's last movement that gave back this many units and was not undone."""
    rows = reversed(standing(movements))
    return next((row for row in rows if row.on_hand - row.reserved == units), None)


def _last_that_cancel_out(movements: Sequence[Row[Any]]) -> list[Row[Any]]:
    """Return the fewest last movements that together leave the available units as they were."""
    rows = [row for row in movements if row.on_hand != row.reserved]
    for start in reversed(range(len(rows))):
        if not sum(row.on_hand - row.reserved for row in rows[start:]):
            return rows[start:]
    return []


def _moved_by_last_step(order_return: Return, movements: Sequence[Row[Any]]) -> list[Row[Any]]:
    """Choose among a return's movements of one variant."""
    reservations = [row for row in movements if row.reserved]
    if order_return.status is ReturnStatus.APPROVED:
        return reservations
    if order_return.status is ReturnStatus.RECEIVED:
        return [row for row in movements if row.on_hand]
    return [row for row in reservations[-1:] if row.reserved < 0]
