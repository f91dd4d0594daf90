"""The rows of the reports on products that were sold or returned."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from decimal import ROUND_UP, Decimal
from typing import Any, TypedDict

from commerce_agent.application.services.reports.figures import Amount
from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from shared.kernel.exact import Exact, Tally


def _optional(description: str) -> Any:
    """Declare a field that responses and exports have only when it is set."""
    return field(
        default=None,
        metadata={"description": description, "exclude_if": lambda value: value is None},
    )


_EXACT = "The quantity, if it has a fraction. The whole number beside it is then rounded up."
_UNIT = "The name of the unit, if the goods of the row have only one."


class Units(TypedDict):
    units: int
    exact_units: float | None


def units_of(quantity: Decimal) -> Units:
    """Return a row's fields for a quantity in whole units."""
    units = int(quantity.to_integral_value(ROUND_UP))
    return {"units": units, "exact_units": None if units == quantity else float(quantity)}


@dataclass(frozen=True, slots=True)
class UnitQuantity:
    unit: str
    quantity: float


def by_unit(quantities: Iterable[tuple[Unit, Exact]]) -> tuple[UnitQuantity, ...]:
    """Add up steps in whole units, separately for each unit's name."""
    names: dict[str, str] = {}
    sums = Tally[str]()
    for unit, steps in quantities:
        sums[names.setdefault(unit.key, unit.name)] += unit.to_units(steps)
    return tuple(UnitQuantity(name, float(total)) for name, total in sums.items())


def common_unit(parts: Sequence[UnitQuantity]) -> str | None:
    return (parts[0].unit or None) if len(parts) == 1 else None


@dataclass(frozen=True, slots=True, kw_only=True)
class TopProductRow:
    product_id: ProductId
    name: str
    units: int = field(
        metadata={
            "description": "Units in orders that are paid in full. Refunded, exchanged or returned"
            " units are subtracted once, on that day. A reversal subtracts the order."
        }
    )
    sales: Amount = field(metadata={"description": "Their price after discounts."})
    exact_units: float | None = _optional(_EXACT)
    unit: str | None = _optional(_UNIT)
    by_unit: tuple[UnitQuantity, ...] = field(
        default=(),
        metadata={
            "description": "The parts of `units`. Absent unless they have different units.",
            "exclude_if": lambda parts: len(parts) < 2,
        },
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class AxisValueRow:
    axis: str = field(
        metadata={
            "description": "An axis such as size, or any attribute of a product without axes."
            " `limit` is per axis."
        }
    )
    value: str = field(metadata={"description": "The variants' present value."})
    units: int = field(
        metadata={"description": "Units sold over all products, counted as in `top-products`."}
    )
    sales: Amount = field(metadata={"description": "Their price after discounts."})
    exact_units: float | None = _optional(_EXACT)


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnedProductRow:
    product_id: ProductId
    name: str
    units: int = field(
        metadata={
            "description": "Units of returns and exchanges, restocked or not, on the day their"
            " parcel arrived. Refunds without a return do not count."
        }
    )
    units_sold: int = field(metadata={"description": "Units sold, before refunds and returns."})
    exact_units: float | None = _optional(_EXACT)
    exact_units_sold: float | None = _optional(_EXACT)
    unit: str | None = _optional(_UNIT)


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnedVariantRow:
    variant_id: VariantId
    name: str
    variant: str
    reason: str
    units: int = field(
        metadata={
            "description": "Units of returns and exchanges, restocked or not, on the day their"
            " parcel arrived."
        }
    )
    exact_units: float | None = _optional(_EXACT)
    unit: str | None = _optional(_UNIT)


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnReasonRow:
    reason: str
    units: int = field(
        metadata={
            "description": "Units of returns and exchanges, restocked or not, on the day their"
            " parcel arrived."
        }
    )
    exact_units: float | None = _optional(_EXACT)
