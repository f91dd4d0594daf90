"""Writes the history of each variant's cost, which `CostHistory` replays.

A change that follows from a movement is written after that movement.
"""

from collections.abc import Mapping
from enum import StrEnum
from typing import Any
from uuid import UUID

from sqlalchemy import update
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.infrastructure.persistence.base.bulk import insert_many
from commerce_agent.infrastructure.persistence.tables import cost_changes, variants
from shared.kernel.exact import Exact
from shared.kernel.ids import TenantId, new_id


class CostSource(StrEnum):
    AVERAGE = "average"
    """It follows from the movements, so a replay writes it again."""
    SET = "set"
    OPENING = "opening"
    """The cost when the history began. Nothing before it can be replayed."""


async def record_cost_changes(
    connection: AsyncConnection,
    tenant_id: TenantId,
    changes: Mapping[VariantId, tuple[Exact | None, Exact | None]],
    source: CostSource,
) -> dict[VariantId, UUID]:
    """Store each variant's cost before and after, and return the ids of the rows."""
    rows: list[dict[str, Any]] = [
        {"tenant_id": tenant_id, "variant_id": variant_id, "id": new_id(), "source": source.value}
        | {"old_cost": before, "new_cost": after}
        for variant_id, (before, after) in changes.items()
    ]
    await insert_many(connection, cost_changes, rows)
    return {row["variant_id"]: row["id"] for row in rows}


async def change_cost(
    connection: AsyncConnection,
    tenant_id: TenantId,
    variant_id: VariantId,
    before: Exact | None,
    after: Exact | None,
    source: CostSource = CostSource.AVERAGE,
) -> None:
    """Give a locked variant another cost."""
    if before != after:
        variant = update(variants).filter_by(tenant_id=tenant_id, id=variant_id)
        await connection.execute(variant.values(cost=after))
        await record_cost_changes(connection, tenant_id, {variant_id: (before, after)}, source)
