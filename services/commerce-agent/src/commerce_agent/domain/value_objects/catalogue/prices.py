"""A variant's prices, and `offer`, which chooses among them for every quote and order line."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from typing import Final, Protocol
from uuid import UUID

from commerce_agent.domain.value_objects.ids import VariantId
from shared.kernel.exact import Exact, exact
from shared.kernel.money import Price

MAX_QUANTITY_PRICES = 5
_NO_VARIANT: Final = VariantId(UUID(int=0))


class PriceKind(StrEnum):
    """Which of a variant's prices applies."""

    REGULAR = "regular"
    QUANTITY = "quantity"
    PRICE_LIST = "price_list"
    SALE = "sale"


@dataclass(frozen=True, slots=True, kw_only=True)
class QuantityPrice:
    min_quantity: Exact
    """In steps, counted over the product's variants of the same unit in one order."""
    price: Price


@dataclass(frozen=True, slots=True, kw_only=True)
class SalePrice:
    """A lower price for everybody, until the end of a day in the shop's time zone."""

    price: Price
    last_day: date


class ListPrices(Protocol):
    """What `offer` reads of a customer: the prices of their price list."""

    def price_of(self, variant_id: VariantId, regular: Price) -> Price: ...


class Priced(Protocol):
    """What `offer` reads of a variant. One is loaded without its sale once the last day is over."""

    @property
    def id(self) -> VariantId: ...
    @property
    def price(self) -> Price: ...
    @property
    def sale(self) -> SalePrice | None: ...
    @property
    def quantity_prices(self) -> Sequence[QuantityPrice]: ...


@dataclass(frozen=True, slots=True, kw_only=True)
class VariantPrices:
    """A variant's prices without the variant, as an order's terms or a turn's facts keep them."""

    price: Price
    id: VariantId = _NO_VARIANT
    """Only a price list needs it."""
    sale: SalePrice | None = None
    quantity_prices: Sequence[QuantityPrice] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Offer:
    """What one unit of a variant costs a customer, without options."""

    price: Price
    regular_price: Price
    kind: PriceKind
    last_day: date | None = None
    """The last day of this price, if it is a sale's."""

    @property
    def saving(self) -> Exact:
        """How far the price is below the regular one, in minor units."""
        return exact(self.regular_price.amount - self.price.amount)


@dataclass(frozen=True, slots=True, kw_only=True)
class PricesAt:
    """A variant's prices at some moment, in minor units."""

    regular: Exact
    on_sale: Exact | None


def offer(variant: Priced, customer: ListPrices | None = None, quantity: Exact = 0) -> Offer:
    """Choose the lowest of the regular, sale, price-list and quantity price.

    ``quantity`` is counted as `QuantityPrice.min_quantity` is. The default reaches none.
    """
    regular = variant.price
    sale = variant.sale
    if not (sale or customer or variant.quantity_prices):
        return Offer(price=regular, regular_price=regular, kind=PriceKind.REGULAR)

    reached = [step for step in variant.quantity_prices if quantity >= step.min_quantity]
    candidates = [  # of equal prices, the first names the kind
        (PriceKind.REGULAR, regular),
        (PriceKind.SALE, sale.price if sale else regular),
        (PriceKind.PRICE_LIST, customer.price_of(variant.id, regular) if customer else regular),
        *((PriceKind.QUANTITY, step.price) for step in reached),
    ]
    kind, price = min(candidates, key=lambda candidate: candidate[1].amount)
    last_day = sale.last_day if sale and kind is PriceKind.SALE else None
    return Offer(price=price, regular_price=regular, kind=kind, last_day=last_day)
