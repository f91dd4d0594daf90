"""Gives a recorded sale the units that a later count has taken off, so that they leave once.

The units come back in a movement that ``explains`` the count, and the order then moves them as any
order does. If they turn out not to have left, a second such movement takes them off again.
"""

from collections.abc import Container, Sequence
from datetime import datetime
from typing import Any, Final
from uuid import UUID

from sqlalchemy import Row, exists, func, insert, select, update
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.orders.counted_sales import Count, departure_of, find_counted
from commerce_agent.domain.value_objects.catalogue.stock import MovementKind
from commerce_agent.domain.value_objects.ids import OrderId, VariantId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.catalogue.cost_history import CostHistory, Place
from commerce_agent.infrastructure.persistence.catalogue.movements import (
    SETS_COUNT,
    movement_row,
    stock_change,
)
from commerce_agent.infrastructure.persistence.catalogue.stock_losses import IS_UNDONE, revise_loss
from commerce_agent.infrastructure.persistence.orders.tables import (
    MOVEMENT,
    orders,
    stock_movements,
)
from commerce_agent.infrastructure.persistence.tables import products, variants
from shared.kernel.exact import Exact, Tally
from shared.kernel.ids import TenantId
from shared.persistence.tables import tenants

_OTHER: Final = stock_movements.alias("other").c
_OF_SAME_VARIANT: Final = (_OTHER.tenant_id == MOVEMENT.tenant_id) & (
    _OTHER.variant_id == MOVEMENT.variant_id
)
_IS_FIRST: Final = ~exists().where(
    _OF_SAME_VARIANT, _OTHER.order_id.is_(None), _OTHER.created_at < MOVEMENT.created_at
)


class CountedSales(TenantStore):
    """A part of `SqlStock`, which locks a variant before it changes one here."""

    def __init__(
        self, connection: AsyncConnection, tenant_id: TenantId, costs: CostHistory
    ) -> None:
        super().__init__(connection, tenant_id)
        self._costs = costs

    async def find(
        self, order: Order, variant_id: VariantId, units: Exact, *, is_undo: bool = False
    ) -> tuple[Count, Exact] | None:
        """Apply `find_counted` to the counts for which the order has not been given units yet.

        An undo gives only what the order had before: a count that was made while it held its
        units waits until it is packed or leaves.
        """
        zone = select(tenants.c.timezone).where(tenants.c.id == self._tenant_id)
        timezone = (await self._connection.execute(zone)).scalar_one()
        versions = await self._versions(order)
        departure = departure_of(order, timezone, agreed_at=min(versions.values()))

        rows = await self._adjustments(order, variant_id, MOVEMENT.created_at > departure.earliest)
        given = _still_given(order, rows)
        newer = rows[rows.index(given[-1]) :] if given else rows
        counts = [
            _to_count(row, rows, versions)
            for row in newer
            # A new product's first stock says nothing of a sale from before it was entered.
            if row.sets_count and not (row.is_first and row.entered_at > departure.earliest)
        ]
        if is_undo:
            is_packed = order.fulfilment_status is not FulfilmentStatus.UNFULFILLED
            counts = [e for e in counts if e.set_aside is None or (is_packed and e.covered > 0)]
        return find_counted(units, departure, counts)

    async def give(self, order: Order, variant_id: VariantId, count: Count, units: Exact) -> None:
        await self._explain(order, variant_id, count.id, units)

    async def withdraw(self, order: Order, variant_id: VariantId, units: Exact) -> Exact:
        """Take off again up to this many of the units that the order was given. Returns how many.

        A later count of the shelf has settled them. Units that were sold since stay sold.
        """
        rows = await self._adjustments(order, variant_id, MOVEMENT.created_at > order.created_at)
        own = _explaining(order, rows)
        if not own:
            return 0

        later_counts = [row for row in rows[rows.index(own[-1]) :] if row.sets_count]
        if later_counts and later_counts[-1].set_aside:
            return 0
        given = sum(row.on_hand for row in own if row.explains == own[-1].explains)
        units = min(units, given, own[-1].available)
        if units > 0:
            await self._explain(order, variant_id, own[-1].explains, -units)
        return max(units, 0)

    async def _versions(self, order: Order) -> dict[OrderId, datetime]:
        """Return when the order was made, and each earlier one that a change replaced."""
        versions = {order.id: order.created_at}
        query = select(*orders.c["created_at", "replaces"]).filter_by(tenant_id=self._tenant_id)
        earlier_id = order.replaces
        while earlier_id is not None:
            earlier = (await self._connection.execute(query.filter_by(id=earlier_id))).one()
            versions[earlier_id] = earlier.created_at
            earlier_id = earlier.replaces
        return versions

    async def _adjustments(
        self, order: Order, variant_id: VariantId, *where: Any
    ) -> list[Row[Any]]:
        """Read a variant's movements that no order made, oldest first."""
        reserved_since = select(func.min(_OTHER.created_at)).where(
            _OTHER.tenant_id == self._tenant_id, _OTHER.order_id == order.id
        )
        query = (
            select(
                *MOVEMENT["id", "created_at", "on_hand", "set_aside", "explains", "corrected_for"],
                (SETS_COUNT & ~IS_UNDONE).label("sets_count"),
                (IS_UNDONE | MOVEMENT.undoes.is_not(None)).label("is_void"),
                _IS_FIRST.label("is_first"),
                (MOVEMENT.created_at > reserved_since.scalar_subquery()).label("was_reserved"),
                products.c.created_at.label("entered_at"),
                (variants.c.on_hand - variants.c.reserved).label("available"),
            )
            .join_from(stock_movements, variants)
            .join_from(variants, products)
            .where(MOVEMENT.tenant_id == self._tenant_id, MOVEMENT.variant_id == variant_id)
            .where(MOVEMENT.order_id.is_(None), variants.c.track_stock, *where)
            .order_by(MOVEMENT.created_at, MOVEMENT.id)
        )
        return list(await self._connection.execute(query))

    async def _explain(
        self, order: Order, variant_id: VariantId, count_id: UUID, units: Exact
    ) -> None:
        change = update(variants).filter_by(tenant_id=self._tenant_id, id=variant_id)
        await self._connection.execute(change.values(stock_change(on_hand=units)))
        row = movement_row(self._tenant_id, variant_id, MovementKind.COUNTED, units)
        row |= {"corrected_for": order.id, "explains": count_id}
        await self._connection.execute(insert(stock_movements), row)
        await revise_loss(self._connection, self._tenant_id, count_id, movement_id=row["id"])
        count = select(stock_movements.c.created_at).filter_by(
            tenant_id=self._tenant_id, id=count_id
        )
        counted_at = (await self._connection.execute(count)).scalar_one()
        self._costs.revise_units(variant_id, Place(counted_at, count_id))


def _explaining(order: Order, rows: Sequence[Row[Any]]) -> list[Row[Any]]:
    return [
        row for row in rows if row.explains and row.corrected_for == order.id and not row.is_void
    ]


def _still_given(order: Order, rows: Sequence[Row[Any]]) -> list[Row[Any]]:
    """Return the order's movements for the counts whose units it still has."""
    own = _explaining(order, rows)
    units: Tally[UUID] = Tally()
    for row in own:
        units[row.explains] += row.on_hand
    return [row for row in own if units[row.explains] > 0]


def _to_count(row: Row[Any], rows: Sequence[Row[Any]], sale_ids: Container[OrderId]) -> Count:
    explaining = [other for other in rows if other.explains == row.id]
    explained = sum(other.on_hand for other in explaining)
    covered = [other.on_hand for other in explaining if other.corrected_for in sale_ids]
    set_aside = (row.set_aside or 0) - explained if row.was_reserved else None
    return Count(
        id=row.id,
        at=row.created_at,
        missing=-row.on_hand - explained,
        set_aside=set_aside,
        covered=max(covered, default=0),
    )
