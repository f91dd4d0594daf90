"""The stored form of a variant's quantity prices, unit and pack."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final

from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Pack, Unit
from shared.kernel.exact import Exact, exact
from shared.kernel.money import Price

UNIT_COLUMNS: Final = ("unit", "steps_per_unit", "order_steps")
"""The columns that `to_unit` reads."""


def quantity_price_rows(steps: Iterable[QuantityPrice]) -> list[dict[str, Exact]]:
    return [{"min_quantity": step.min_quantity, "price": step.price.amount} for step in steps]


def to_quantity_prices(variant: Mapping[Any, Any]) -> tuple[QuantityPrice, ...]:
    """Read the quantity prices of a row of ``variants``."""
    return tuple(
        QuantityPrice(
            min_quantity=exact(step["min_quantity"]),
            price=Price.of(step["price"], variant["currency"]),
        )
        for step in variant["quantity_prices"]
    )


def unit_columns(unit: Unit, pack: Pack | None) -> dict[str, Any]:
    """Return the columns that ``variants`` and ``order_lines`` have for a unit and a pack."""
    return {
        "unit": unit.name,
        "steps_per_unit": unit.steps,
        "order_steps": unit.order_steps,
        "pack_sku": pack and pack.sku,
        "pack_count": pack and pack.count,
    }


def to_unit(row: Mapping[Any, Any]) -> Unit:
    return Unit(row["unit"], row["steps_per_unit"], row["order_steps"]) if row["unit"] else NO_UNIT


def to_pack(row: Mapping[Any, Any]) -> Pack | None:
    return Pack(row["pack_sku"], exact(row["pack_count"])) if row["pack_sku"] else None


def pack_unit_sql(alias: str) -> str:
    """Select the unit of a pack's content. The variant that it holds may be off sale."""
    return f"""CASE WHEN {alias}.pack_sku IS NOT NULL THEN (
        SELECT jsonb_build_array(base.unit, base.steps_per_unit, base.order_steps)
        FROM variants base
        WHERE base.tenant_id = {alias}.tenant_id AND base.sku = {alias}.pack_sku) END
    """  # noqa: S608 - constants


def to_pack_unit(stored: Sequence[Any] | None) -> Unit:
    return Unit(*stored) if stored else NO_UNIT
