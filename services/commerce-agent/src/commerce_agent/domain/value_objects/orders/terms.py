"""Parts of an order's `PriceTerms`."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction
from itertools import product
from operator import attrgetter

from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.value_objects.delivery import ShippingQuote
from commerce_agent.domain.value_objects.ids import LineId, ProductId
from commerce_agent.domain.value_objects.pricing import StaffShippingFee
from shared.kernel.exact import Exact


@dataclass(frozen=True, slots=True)
class UnitDiscount:
    """One of an order's discounts, as it applies to a replacing unit."""

    rate: Fraction
    most: Fraction | None = None
    """The unit's part of a flat amount or of a maximum."""
    product_ids: frozenset[ProductId] = frozenset()


def price_after(discounts: Iterable[UnitDiscount], line: OrderLine) -> Fraction:
    """Return a line's unit price after each discount in turn, not rounded yet."""
    left = Fraction(line.unit_price.amount)
    for each in discounts:
        if not each.product_ids or line.product_id in each.product_ids:
            left -= min(left * each.rate, left if each.most is None else each.most)
    return left


@dataclass(frozen=True, slots=True)
class KeptDiscount:
    """The amount taken off some exchanged units. A correction can lower it, but not raise it."""

    line: OrderLine
    amount: int
    if_exchanged: tuple[UnitDiscount, ...] = ()
    """The discounts that gave it; empty if the amount was fixed, as by staff's price."""


@dataclass(frozen=True, slots=True, kw_only=True)
class KeptTotal:
    """The rounding and deposit that keep an order's bill after a weighing, in minor units."""

    rounding: int
    line_ids: frozenset[LineId]
    """The lines that were weighed."""
    deposit: int
    weighed_deposit: int
    """The deposit by weight. ``deposit`` takes its place, until a correction gives another."""


@dataclass(frozen=True, slots=True)
class EarlierTotal:
    """The total and the deposit that an order had before a correction, in minor units."""

    total: int
    deposit: int = 0


def covered_units(
    kept: Sequence[KeptDiscount], lines: Sequence[OrderLine]
) -> Iterator[tuple[KeptDiscount, OrderLine, Exact]]:
    """Find the exchanged units on their own lines, or else on other lines of their products."""
    left = [each.line.quantity for each in kept]
    free = {each.id: each.quantity for each in lines}
    for key in (attrgetter("id"), attrgetter("product_id", "unit.steps")):
        for (index, each), line in product(enumerate(kept), lines):
            if key(each.line) == key(line) and (units := min(left[index], free[line.id])):
                left[index] -= units
                free[line.id] -= units
                yield each, line, units


def kept_amounts(kept: Sequence[KeptDiscount], lines: Sequence[OrderLine]) -> list[Fraction]:
    """Return what is taken off each line. It falls in proportion for fewer or cheaper units."""
    off = {each.id: Fraction(0) for each in lines}
    for each, line, units in covered_units(kept, lines):
        price = min(line.unit_price.amount, each.line.unit_price.amount)
        exchanged = each.line.unit_price.amount * each.line.quantity
        off[line.id] += Fraction(each.amount * price * units) / Fraction(exchanged or 1)
    return list(off.values())


@dataclass(frozen=True, slots=True, kw_only=True)
class ParcelFee:
    """The fee that a parcel had for one address and weight."""

    amount: int | None
    label: str = ""
    quote: ShippingQuote | None = None
    by_staff: StaffShippingFee | None = None
    free_from: int | None = None
    """The threshold of that address's zone or distance, if it has its own."""
