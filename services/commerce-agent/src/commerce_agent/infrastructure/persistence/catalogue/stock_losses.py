"""Units that a stock count lost or found again, with their cost, for the profit report."""

from collections.abc import Collection
from datetime import datetime
from typing import Any, Final, NamedTuple
from uuid import UUID

from sqlalchemy import ColumnElement, Row, Select, case, exists, func, insert, select
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.services.catalogue.average_cost import average_with_found
from commerce_agent.domain.services.catalogue.cost_replay import Loss, loss_of
from commerce_agent.domain.value_objects.catalogue.stock import MovementKind
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.infrastructure.persistence.catalogue.cost_changes import change_cost
from commerce_agent.infrastructure.persistence.orders.tables import MOVEMENT, stock_movements
from commerce_agent.infrastructure.persistence.reports.tables import stock_losses
from commerce_agent.infrastructure.persistence.tables import variants
from shared.kernel.exact import exact
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import divide_half_up
from shared.persistence.metadata import EXACT

_LOSS: Final = stock_losses.c
_OF_VARIANT: Final = (_LOSS.tenant_id == MOVEMENT.tenant_id) & (
    _LOSS.variant_id == MOVEMENT.variant_id
)
_OF_MOVEMENT: Final = _OF_VARIANT & (func.coalesce(_LOSS.count_id, _LOSS.id) == MOVEMENT.id)
_STILL_LOST: Final = select(func.sum(_LOSS.units)).where(_OF_VARIANT).scalar_subquery()
_STILL_LOST_COST: Final = select(func.sum(_LOSS.cost)).where(_OF_VARIANT).scalar_subquery()
_FOLLOWS_LOSS: Final = exists().where(_OF_VARIANT, _LOSS.counted_at <= MOVEMENT.created_at)
_LATER: Final = stock_movements.alias("later").c
_ADJUSTS_VARIANT: Final = (
    (_LATER.tenant_id == MOVEMENT.tenant_id)
    & (_LATER.variant_id == MOVEMENT.variant_id)
    & _LATER.order_id.is_(None)
)
IS_UNDONE: Final = exists().where(
    _ADJUSTS_VARIANT,
    _LATER.created_at >= MOVEMENT.created_at,
    MOVEMENT.id == func.any(_LATER.undoes),
)
"""Whether a movement that no order made was undone."""
_IS_COUNT: Final = (
    (MOVEMENT.kind == MovementKind.COUNTED)
    & MOVEMENT.explains.is_(None)
    & MOVEMENT.undoes.is_(None)
    & ~IS_UNDONE
)
_EXPLAINS: Final = _ADJUSTS_VARIANT & (_LATER.explains == MOVEMENT.id)
_SOLD: Final = select(func.coalesce(func.sum(_LATER.on_hand), 0)).where(_EXPLAINS).scalar_subquery()
_MISSING: Final = func.greatest(-MOVEMENT.on_hand - _SOLD, 0)
"""The units that a count took off, without those of sales that were recorded afterwards."""

LOST_UNITS: Final = (
    select(func.coalesce(func.sum(_LOSS.units), 0)).where(_OF_MOVEMENT).scalar_subquery()
)
"""The units that a movement has recorded as lost, or negative, as found."""
_LOST_COST: Final = select(func.sum(_LOSS.cost)).where(_OF_MOVEMENT).scalar_subquery()
UNEXPLAINED_UNITS: Final = case(
    (~_IS_COUNT | (LOST_UNITS != 0), 0),
    ((MOVEMENT.on_hand < 0) | (_MISSING > 0), _MISSING),  # an undo can turn a surplus into a loss
    (_FOLLOWS_LOSS, -func.least(MOVEMENT.on_hand, _STILL_LOST)),
    else_=0,
).cast(EXACT)
"""The units that `record_losses` would record for a movement. Only lost units can be found."""


class RecordedLoss(NamedTuple):
    total: Loss
    recorded_at: datetime


async def read_losses(
    connection: AsyncConnection, tenant: TenantId, variant_id: VariantId
) -> dict[UUID, RecordedLoss]:
    """Return what each count of a variant has lost, with all later revisions."""
    count_id = func.coalesce(_LOSS.count_id, MOVEMENT.explains, _LOSS.id)
    query = (
        select(count_id, func.sum(_LOSS.units), func.sum(_LOSS.cost), func.min(_LOSS.created_at))
        .outerjoin_from(stock_losses, stock_movements, _OF_VARIANT & (_LOSS.id == MOVEMENT.id))
        .where(_LOSS.tenant_id == tenant, _LOSS.variant_id == variant_id)
        .group_by(count_id)
    )
    rows = await connection.execute(query)
    return {key: RecordedLoss(Loss(exact(units), int(cost)), at) for key, units, cost, at in rows}


async def correct_loss(
    connection: AsyncConnection,
    tenant: TenantId,
    variant_id: VariantId,
    count_id: UUID,
    counted_at: datetime,
    change: Loss,
) -> None:
    """Add to a count's loss with an entry of today."""
    if change != Loss():
        row = {"tenant_id": tenant, "id": new_id(), "variant_id": variant_id, "count_id": count_id}
        loss = {"units": change.units, "cost": change.cost, "counted_at": counted_at}
        await connection.execute(insert(stock_losses), row | loss)


async def record_losses(
    connection: AsyncConnection, tenant: TenantId, movement_ids: Collection[UUID]
) -> dict[UUID, VariantId]:
    """Do as `Stock.record_losses`."""
    counts = (
        select(MOVEMENT.id, MOVEMENT.variant_id)
        .join_from(stock_movements, variants)
        .where(MOVEMENT.tenant_id == tenant, MOVEMENT.id.in_(movement_ids))
        .order_by(variants.c.sku, MOVEMENT.created_at, MOVEMENT.id)
        .with_for_update(of=variants, key_share=True)
    )
    rows = (await connection.execute(counts)).all()
    return {
        row.id: row.variant_id for row in rows if await _record_loss(connection, tenant, row.id)
    }


async def revise_loss(
    connection: AsyncConnection, tenant: TenantId, count_id: UUID, *, movement_id: UUID
) -> None:
    """Make a count's loss what it is now that a movement explains it, at the loss's own cost."""
    revisions = stock_losses.alias("revisions").c
    revised = select(func.coalesce(func.sum(revisions.units), 0)).where(
        _EXPLAINS, revisions.tenant_id == tenant, revisions.id == _LATER.id
    )
    query = (
        _select_count(tenant, count_id, _MISSING - LOST_UNITS - revised.scalar_subquery())
        .add_columns(LOST_UNITS.label("lost"), _LOST_COST.label("lost_cost"))
        .where(LOST_UNITS > 0)
    )
    count = (await connection.execute(query)).first()
    if count is None:
        return

    units = max(count.units, -count.still_lost)  # a later count may have found them again
    cost = divide_half_up(int(count.lost_cost) * abs(units), count.lost)
    if units:
        loss = Loss(units, cost if units > 0 else -cost)
        row = {"tenant_id": tenant, "id": movement_id, "variant_id": count.variant_id}
        row |= {"units": loss.units, "cost": loss.cost, "counted_at": count.created_at}
        await connection.execute(insert(stock_losses), row)
        await _value_found(connection, tenant, count, loss)


async def _record_loss(connection: AsyncConnection, tenant: TenantId, count_id: UUID) -> bool:
    count = (await connection.execute(_select_count(tenant, count_id, UNEXPLAINED_UNITS))).one()
    if not count.units:
        return False

    still_lost = Loss(count.still_lost or 0, int(count.still_lost_cost or 0))
    loss = loss_of(count.units, count.cost, still_lost)
    await correct_loss(connection, tenant, count.variant_id, count_id, count.created_at, loss)
    await _value_found(connection, tenant, count, loss)
    return True


def _select_count(
    tenant: TenantId, movement_id: UUID, units: ColumnElement[Any]
) -> Select[*tuple[Any, ...]]:
    query = select(
        *MOVEMENT["variant_id", "created_at"],
        *variants.c["cost", "on_hand", "reserved", "steps_per_unit"],
        units.label("units"),
        _STILL_LOST.label("still_lost"),
        _STILL_LOST_COST.label("still_lost_cost"),
    ).join_from(stock_movements, variants)
    return query.where(MOVEMENT.tenant_id == tenant, MOVEMENT.id == movement_id)


async def _value_found(
    connection: AsyncConnection, tenant: TenantId, count: Row[Any], loss: Loss
) -> None:
    """Let units that are no longer lost enter the average cost at their own."""
    average = average_with_found(
        count.on_hand - count.reserved,
        count.cost,
        found=-loss.units,
        value=-loss.cost,
        steps=count.steps_per_unit,
    )
    await change_cost(connection, tenant, count.variant_id, count.cost, average)
