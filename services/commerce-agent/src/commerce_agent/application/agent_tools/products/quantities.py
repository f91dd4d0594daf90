"""Converts between the model's quantities, which count whole units, and a variant's steps."""

from collections import Counter
from collections.abc import Container, Iterator, Sequence
from typing import Any

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.queries.product_queries import ProductRow, VariantRow
from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.domain.services.catalogue.stock_use import Goods, sellable_beside
from commerce_agent.domain.value_objects.catalogue.units import QuantityNotInSteps, Unit, Units
from commerce_agent.domain.value_objects.ids import VariantId

_ASK = "Nothing was changed. Do not round it yourself: the customer chooses."


def to_steps(quantity: Units, unit: Unit, name: str) -> int:
    """Convert exactly. Raises `QuantityNotInSteps`, with the nearest quantities that are sold."""
    try:
        return unit.to_steps(quantity)
    except QuantityNotInSteps as error:
        below = max(int(quantity * unit.steps), 1)
        possible = [unit.to_number(below), unit.to_number(below + 1)]
        raise QuantityNotInSteps(
            error.detail, name=name, possible=possible, **unit_data(unit), note=_ASK
        ) from error


def unit_data(unit: Unit) -> dict[str, Any]:
    """Name the unit of a result's quantities, and its step if it has fractions."""
    step = {"step": unit.to_number(1)} if unit.is_divisible else {}
    return {"unit": unit.name, **step} if unit.name else {}


def pack_content(variant: VariantRow, language: str) -> str:
    """Format the content of a pack, such as "40 pcs". Empty for another variant."""
    return variant.pack_unit.format(variant.pack.count, language) if variant.pack else ""


def full_name(row: ProductRow, variant: VariantRow) -> str:
    return f"{row.name} {variant.name}".strip()


def shortages(row: ProductRow, items: Sequence[OrderItem]) -> Iterator[dict[str, Any]]:
    """Describe each variant of which the items need more than can be sold."""
    wanted: Counter[VariantId] = Counter()
    for item in items:
        wanted[item.variant_id] += item.quantity

    covered: list[Goods] = []
    for variant in row.variants:
        if not (row.active and variant.active and wanted[variant.id]):
            continue
        left = sellable_beside(variant, row.variants, covered)
        if left is None or wanted[variant.id] <= left:
            covered.append(Goods(variant.sku, variant.pack, wanted[variant.id]))
        else:
            is_shared = left < (variant.sellable or 0)
            yield _shortage(row, variant, left) | (
                {"beside_other_lines": True} if is_shared else {}
            )


def sold_out_today(
    rows: Sequence[ProductRow], ids: Container[VariantId | None]
) -> list[dict[str, Any]]:
    """Describe each of these variants that is sold out today."""
    return [
        _shortage(row, variant, 0)
        for row in rows
        for variant in row.variants
        if variant.id in ids and variant.sold_out_today
    ]


def in_units(error: OutOfStock, rows: Sequence[ProductRow]) -> OutOfStock:
    """Return the error with the variant's name, and its stock in whole units."""
    for row in rows:
        for variant in row.variants:
            if variant.sku == error.data["sku"]:
                return OutOfStock(
                    sku=variant.sku, **_shortage(row, variant, error.data["available"])
                )
    return error


def _shortage(row: ProductRow, variant: VariantRow, available: int) -> dict[str, Any]:
    return {
        "name": full_name(row, variant),
        "available": variant.unit.to_number(available),
        **unit_data(variant.unit),
        **({"sold_out_today": True} if variant.sold_out_today else {}),
    }
