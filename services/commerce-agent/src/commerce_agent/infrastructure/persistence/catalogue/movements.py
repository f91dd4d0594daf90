"""Writes the stock history."""

from collections.abc import Mapping
from typing import Any, Final
from uuid import UUID

from sqlalchemy import func
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.value_objects.catalogue.stock import (
    CountReason,
    MovementKind,
    StockCause,
)
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.infrastructure.persistence.base.bulk import insert_many
from commerce_agent.infrastructure.persistence.catalogue.stock_losses import record_losses
from commerce_agent.infrastructure.persistence.orders.tables import MOVEMENT, stock_movements
from commerce_agent.infrastructure.persistence.tables import variants
from shared.kernel.audit_actor import current_actor
from shared.kernel.exact import Exact
from shared.kernel.ids import TenantId, new_id

SETS_COUNT: Final = (
    MOVEMENT.kind.in_([MovementKind.COUNTED, MovementKind.IMPORTED])
    & MOVEMENT.corrected_for.is_(None)
    & MOVEMENT.undoes.is_(None)
)
"""Whether a movement says what was in stock, instead of what came or went."""


def stock_change(**added: Any) -> dict[str, Any]:
    """Return the values that add to a variant's counts. A sum such as 180.00 loses its zeros."""
    return {name: func.trim_scale(variants.c[name] + steps) for name, steps in added.items()}


def movement_row(
    tenant_id: TenantId,
    variant_id: VariantId,
    kind: MovementKind,
    on_hand: Exact,
    reserved: Exact = 0,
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
    added: Mapping[VariantId, Exact],
    cause: StockCause = StockCause(),  # noqa: B008 - immutable
) -> dict[VariantId, UUID]:
    """Record changes to the quantity on hand that no order made, and return the movements' ids."""
    costs = {variant_id: cost.amount for variant_id, cost in cause.costs.items()}
    rows: list[dict[str, Any]] = [
        movement_row(tenant_id, variant_id, cause.kind, number)
        | {"note": cause.note, "receipt_id": cause.receipt_id}
        | {"is_stocktake": cause.reason is CountReason.STOCKTAKE}
        | {"is_shelf_count": variant_id in cause.shelf_counts}
        | {"cost": costs.get(variant_id), "set_aside": cause.set_aside.get(variant_id)}
        for variant_id, number in added.items()
        if number
    ]
    await insert_many(connection, stock_movements, rows)
    if cause.reason is CountReason.STOCKTAKE:
        await record_losses(connection, tenant_id, [row["id"] for row in rows])
    return {row["variant_id"]: row["id"] for row in rows}
