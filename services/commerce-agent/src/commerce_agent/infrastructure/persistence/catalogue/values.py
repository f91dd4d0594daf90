"""The JSON form of a product's axes and of a variant's quantity prices."""

from collections.abc import Iterable, Mapping
from dataclasses import asdict
from typing import Any

from commerce_agent.domain.value_objects.catalogue.axes import Axis
from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice
from shared.kernel.money import Money


def axis_rows(axes: Iterable[Axis]) -> list[dict[str, Any]]:
    return [asdict(each) for each in axes]


def to_axes(rows: Iterable[Mapping[str, Any]]) -> tuple[Axis, ...]:
    return tuple(
        Axis(name=row["name"], values=tuple(row["values"]), images=row["images"]) for row in rows
    )


def quantity_price_rows(steps: Iterable[QuantityPrice]) -> list[dict[str, int]]:
    return [{"min_quantity": step.min_quantity, "price": step.price.amount} for step in steps]


def to_quantity_prices(variant: Mapping[Any, Any]) -> tuple[QuantityPrice, ...]:
    """Read the quantity prices of a row of ``variants``."""
    return tuple(
        QuantityPrice(
            min_quantity=step["min_quantity"], price=Money(step["price"], variant["currency"])
        )
        for step in variant["quantity_prices"]
    )
