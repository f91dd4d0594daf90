"""Lower unit prices for larger quantities."""

from collections.abc import Iterable
from dataclasses import dataclass

from shared.kernel.money import Money

MAX_QUANTITY_PRICES = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class QuantityPrice:
    min_quantity: int
    """Counted over all variants of the product in one order."""
    price: Money


def price_for(quantity: int, regular: Money, steps: Iterable[QuantityPrice]) -> Money:
    """Return the lowest unit price that the quantity reaches. It is never above ``regular``."""
    reached = (step.price for step in steps if quantity >= step.min_quantity)
    return min([regular, *reached], key=lambda price: price.amount)
