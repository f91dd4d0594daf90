"""A variant's lower prices: for larger quantities, and during a sale."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date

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


@dataclass(frozen=True, slots=True, kw_only=True)
class SalePrice:
    """A lower price for everybody, until the end of a day in the shop's time zone."""

    price: Money
    last_day: date


class Priced:
    """A variant's current price, for the entity and its read model alike."""

    __slots__ = ()

    price: Money
    sale: SalePrice | None
    """A variant is loaded without its sale once the last day is over."""

    @property
    def running_sale(self) -> SalePrice | None:
        """The sale, unless ``price`` has fallen to its price or below."""
        return self.sale if self.sale and self.sale.price.amount < self.price.amount else None

    @property
    def current_price(self) -> Money:
        """The price of a single unit today."""
        return sale.price if (sale := self.running_sale) else self.price
