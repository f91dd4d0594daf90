"""Units that a stock count lost or found again, with their cost, for the profit report."""

from collections.abc import Collection
from typing import Any, Final
from uuid import UUID

from sqlalchemy import ColumnElement, Row, Select, case, exists, func, insert, select, update
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.services.catalogue.average_cost import average_cost, step_cost
from commerce_agent.domain.value_objects.catalogue.stock import MovementKind
from commerce_agent.infrastructure.persistence.base.exact import EXACT, exact_columns, stored
from commerce_agent.infrastructure.persistence.orders.tables import MOVEMENT, stock_movements
from commerce_agent.infrastructure.persistence.reports.tables import stock_losses
from commerce_agent.infrastructure.persistence.tables import VARIANT, variants
from shared.kernel.exact import Exact, nearest
from shared.kernel.ids import TenantId
from shared.kernel.money import divide_half_up

_LOSS: Final = exact_columns(stock_losses)
_OF_VARIANT: Final = (_LOSS.tenant_id == MOVEMENT.tenant_id) & (
    _LOSS.variant_id == MOVEMENT.variant_id
)
_OF_MOVEMENT: Final = (_LOSS.tenant_id == MOVEMENT.tenant_id) & (_LOSS.id == MOVEMENT.id)
_STILL_LOST: Final = select(func.sum(_LOSS.units)).where(_OF_VARIANT).scalar_subquery()
_STILL_LOST_COST: Final = select(func.sum(_LOSS.cost)).where(_OF_VARIANT).scalar_subquery()
_FOLLOWS_LOSS: Final = exists().where(_OF_VARIANT, _LOSS.counted_at <= MOVEMENT.created_at)
_IS_COUNT: Final = (
    (MOVEMENT.kind == MovementKind.COUNTED)
    & MOVEMENT.receipt_id.is_(None)
    & MOVEMENT.explains.is_(None)
)
_LATER: Final = exact_columns(stock_movements.alias("later"))
_EXPLAINS: Final = (
    (_LATER.tenant_id == MOVEMENT.tenant_id)
    & (_LATER.variant_id == MOVEMENT.variant_id)
    & _LATER.order_id.is_(None)
    & (_LATER.explains == MOVEMENT.id)
)
_SOLD: Final = select(func.coalesce(func.sum(_LATER.on_hand), 0)).where(_EXPLAINS).scalar_subquery()
_MISSING: Final = func.greatest(-MOVEMENT.on_hand - _SOLD, 0)
"""The units that a count took off, without those of sales that were recorded afterwards."""

LOST_UNITS: Final = func.coalesce(select(_LOSS.units).where(_OF_MOVEMENT).scalar_subquery(), 0)
"""The units that a movement has recorded as lost, or negative, as found."""
UNEXPLAINED_UNITS: Final = case(
    (~_IS_COUNT | exists().where(_OF_MOVEMENT), 0),
    (MOVEMENT.on_hand < 0, _MISSING),
    (_FOLLOWS_LOSS, -func.least(MOVEMENT.on_hand, _STILL_LOST)),
    else_=0,
).cast(EXACT)
"""The units that `record_losses` would record for a movement. Only lost units can be found."""


async def record_losses(
    connection: AsyncConnection, tenant: TenantId, movement_ids: Collection[UUID]
) -> None:
    """Do as `Stock.record_losses`."""
    counts = (
        select(MOVEMENT.id)
        .join_from(stock_movements, variants)
        .where(MOVEMENT.tenant_id == tenant, MOVEMENT.id.in_(movement_ids))
        .order_by(variants.c.sku, MOVEMENT.created_at, MOVEMENT.id)
        .with_for_update(of=variants, key_share=True)
    )
    for movement_id in (await connection.scalars(counts)).all():
        await _record_loss(connection, tenant, movement_id)


async def revise_loss(
    connection: AsyncConnection, tenant: TenantId, count_id: UUID, *, movement_id: UUID
) -> None:
    """Make a count's loss what it is now that a movement explains it, at the loss's own cost."""
    revisions = exact_columns(stock_losses.alias("revisions"))
    revised = select(func.coalesce(func.sum(revisions.units), 0)).where(
        _EXPLAINS, revisions.tenant_id == tenant, revisions.id == _LATER.id
    )
    first = stock_losses.alias("first")
    lost = exact_columns(first).units
    query = (
        _select_count(tenant, count_id, _MISSING - lost - revised.scalar_subquery())
        .add_columns(lost.label("lost"), first.c.cost.label("lost_cost"))
        .join(first, (first.c.tenant_id == tenant) & (first.c.id == MOVEMENT.id))
        .where(lost > 0)
    )
    count = (await connection.execute(query)).first()
    if count is None:
        return

    units = max(count.units, -count.still_lost)  # a later count may have found them again
    cost = divide_half_up(count.lost_cost * abs(units), count.lost)
    if units:
        await _book(connection, tenant, movement_id, count, units, cost if units > 0 else -cost)


async def _record_loss(connection: AsyncConnection, tenant: TenantId, movement_id: UUID) -> None:
    count = (await connection.execute(_select_count(tenant, movement_id, UNEXPLAINED_UNITS))).one()
    if not count.units:
        return

    cost = nearest(count.units * (count.cost or 0))
    if count.units < 0:  # found units are worth what they were lost at
        cost = -divide_half_up(int(count.still_lost_cost) * -count.units, count.still_lost)
    await _book(connection, tenant, movement_id, count, count.units, cost)


def _select_count(
    tenant: TenantId, movement_id: UUID, units: ColumnElement[Any]
) -> Select[*tuple[Any, ...]]:
    query = select(
        *MOVEMENT["variant_id", "created_at"],
        *VARIANT["cost", "on_hand", "reserved", "steps_per_unit"],
        units.label("units"),
        _STILL_LOST.label("still_lost"),
        _STILL_LOST_COST.label("still_lost_cost"),
    ).join_from(stock_movements, variants)
    return query.where(MOVEMENT.tenant_id == tenant, MOVEMENT.id == movement_id)


async def _book(
    connection: AsyncConnection,
    tenant: TenantId,
    movement_id: UUID,
    count: Row[Any],
    units: Exact,
    cost: int,
) -> None:
    """Record a loss. Units that are no longer lost enter the average cost at their own."""
    found = -units
    available = count.on_hand - count.reserved
    if cost and count.cost is not None and available >= found > 0:
        steps = count.steps_per_unit
        own_cost = step_cost(-cost, found, steps=steps)
        average = average_cost(
            available - found, count.cost, added=found, added_cost=own_cost, steps=steps
        )
        variant = update(variants).filter_by(tenant_id=tenant, id=count.variant_id)
        await connection.execute(variant.values(stored(cost=average)))

    loss = insert(stock_losses).values(
        tenant_id=tenant,
        id=movement_id,
        variant_id=count.variant_id,
        **stored(units=units),
        cost=cost,
        counted_at=count.created_at,
    )
    await connection.execute(loss)
