"""Convert a row, which is written in whole units, to the steps that its variant stores."""

from collections.abc import Mapping
from dataclasses import replace
from decimal import Decimal
from typing import Any, Final

from commerce_agent.application.services.imports.rows import MissingCell
from commerce_agent.domain.entities.catalogue.errors import BadPack
from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.imports.unit_cells import takes_fractions
from commerce_agent.domain.value_objects.catalogue.units import (
    DEFAULT_STEPS,
    Pack,
    Unit,
)
from shared.kernel.errors import Conflict, Detail

_PER_UNIT: Final = frozenset({"price", "sale_price", "cost", "on_hand", "weight_grams"})


class UnclearUnit(Conflict):
    code = "unclear_unit"
    message = "This row does not fit the unit in which its variant is sold."


def known_unit(values: Mapping[str, Any], old: Variant) -> Unit:
    """Return a variant's unit, which a row can only name for the first time.

    Raises:
        UnclearUnit: the row has another unit or step, or its figures may be those of a step.
    """
    unit = old.unit
    name = values.get("unit", "")
    is_other = bool(name and unit.name) and Unit(name).key != unit.key
    if is_other or values.get("step", unit.orderable_steps) != unit.orderable_steps:
        detail = Detail(
            "%(sku)s is sold in steps of %(step)s, which an import cannot change:"
            " use the product's page, or add another variant",
            sku=old.sku,
            step=unit.detail(unit.smallest_order),
        )
        raise UnclearUnit(detail, field="unit" if is_other else "step")

    if unit.is_divisible and not name and values.keys() & _PER_UNIT:
        detail = Detail(
            "%(sku)s is sold in fractions: give its figures for 1 %(unit)s, and write %(unit)s"
            " in a column that is read as the unit",
            sku=old.sku,
            unit=unit.name,
        )
        raise UnclearUnit(detail, field="unit")
    return replace(unit, name=unit.name or name)


def new_unit(values: Mapping[str, Any]) -> Unit:
    """Return a new variant's unit. Customers order a kilo or metre in the default steps."""
    name = values.get("unit", "")
    is_measured = "pack_sku" not in values and takes_fractions(name)
    return Unit(name, values.get("step", DEFAULT_STEPS if is_measured else 1)).validated()


def with_whole_prices(variant: Variant) -> Variant:
    """Return a variant with the prices of a whole unit, to compare a row's prices with."""
    unit = variant.unit
    if not unit.is_divisible:
        return variant
    sale = variant.sale and replace(variant.sale, price=unit.whole_price(variant.sale.price))
    return replace(variant, price=unit.whole_price(variant.price), sale=sale)


def rounded_down(quantity: Decimal, unit: Unit) -> Decimal:
    return unit.to_units(quantity * unit.steps // unit.smallest_record * unit.smallest_record)


def in_steps(values: Mapping[str, Any], unit: Unit) -> dict[str, Any]:
    """Convert a row's figures. Raises `QuantityNotInSteps`."""
    result = {**values, "unit": unit}
    if "price" in values:
        result["price"] = unit.step_price(values["price"])
    if "sale" in values:
        result["sale"] = replace(values["sale"], price=unit.step_price(values["sale"].price))
    if "cost" in values:
        result["cost"] = unit.step_price(values["cost"])
    if "on_hand" in values:
        result["on_hand"] = unit.to_steps(values["on_hand"])
    if "weight_grams" in values:
        result["weight_grams"] = unit.step_weight(values["weight_grams"])
    return result


def read_pack(
    values: Mapping[str, Any], product: Product | None, old: Variant | None
) -> Pack | None:
    """Return the content of the row's variant. Raises `BadPack`, `MissingCell`."""
    missing = {"pack_sku", "pack_count"} - values.keys()
    if len(missing) == 2:
        return old.pack if old else None
    if missing:
        raise MissingCell(
            "a pack needs both the SKU and the count of its content", field=min(missing)
        )

    variants = product.variants if product else ()
    base = next((variant for variant in variants if variant.sku == values["pack_sku"]), None)
    if base is None:
        detail = Detail(
            "this product has no variant %(sku)s yet: put its row above the pack's",
            sku=values["pack_sku"][:80],
        )
        raise BadPack(detail, field="pack_sku")

    pack = Pack(base.sku, base.unit.to_steps(values["pack_count"]))
    if old and pack != old.pack:
        raise BadPack(
            "an import cannot change what a variant holds: use the product's page",
            field="pack_count",
        )
    return pack
