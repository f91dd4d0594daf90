"""A product's variant, with its price and stock."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from itertools import pairwise

from commerce_agent.domain.entities.catalogue.errors import (
    BadProduct,
    PackSharesStock,
    StockNotTracked,
)
from commerce_agent.domain.value_objects.catalogue.prices import (
    MAX_QUANTITY_PRICES,
    QuantityPrice,
    SalePrice,
    offer,
)
from commerce_agent.domain.value_objects.catalogue.stock import Stocked, StockMode
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Pack, Unit
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.domain.value_objects.tenants.locale import currency as read_currency
from commerce_agent.domain.value_objects.text import line, optional_line
from shared.kernel import limits
from shared.kernel.errors import Detail
from shared.kernel.exact import Exact, exact, with_decimals
from shared.kernel.ids import new_id
from shared.kernel.money import CurrencyMismatch, Price

MAX_PRICE = 10**12
"""In minor units. A higher price is assumed to be a typing error."""
MAX_STOCK = 10**9
MAX_WEIGHT_GRAMS = 10**6


@dataclass(frozen=True, slots=True, kw_only=True)
class VariantDraft:
    """Unvalidated input for a variant."""

    sku: str
    price: Price
    name: str = ""
    on_hand: Exact = 0
    attributes: Mapping[str, str] = field(default_factory=dict)
    active: bool = True
    weight_grams: int = 0
    track_stock: bool = True
    low_stock_at: Exact | None = None
    cost: Price | None = None
    quantity_prices: Sequence[QuantityPrice] = ()
    sale: SalePrice | None = None
    unit: Unit = NO_UNIT
    pack: Pack | None = None
    not_counted: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Variant(Stocked):
    """One size, flavour or packaging of a product: the unit that is priced, stocked and sold."""

    id: VariantId
    sku: str
    name: str
    """Empty for a product with only one variant."""
    price: Price
    on_hand: Exact = 0
    reserved: Exact = 0
    """Units reserved for confirmed orders and approved exchanges. Only they change it."""
    attributes: Mapping[str, str] = field(default_factory=dict)
    active: bool = True
    weight_grams: int = 0
    """The packed weight of one unit; 0 for the shop's default."""
    track_stock: bool = True
    """False for goods that have no count. They are made to order, unless `not_counted`."""
    low_stock_at: Exact | None = None
    """The available units at which staff are alerted. ``None`` if the shop's limit applies."""
    cost: Price | None = None
    """What one unit costs the shop. Customers and the model never see it."""
    quantity_prices: tuple[QuantityPrice, ...] = ()
    sale: SalePrice | None = None
    unit: Unit = NO_UNIT
    """All of the variant's numbers count its steps."""
    pack: Pack | None = None
    not_counted: bool = False
    """True for goods without a count that are not made to order."""
    sold_out_until: datetime | None = None
    """Only without a count. A time that has passed is loaded as ``None``."""
    base_stock: Exact = field(default=0, compare=False)
    """The counted `stock` of the variant that a pack holds. Its product keeps it current."""

    @classmethod
    def create(cls, draft: VariantDraft, *, currency: str) -> Variant:
        """Raises `BadProduct`, `BadText`, `CurrencyMismatch`."""
        variant = cls(
            id=VariantId(new_id()),
            sku=_sku(draft.sku),
            name=draft.name,
            price=validate_price(draft.price, currency, draft.unit),
            on_hand=validate_stock(draft.on_hand) if draft.track_stock else 0,
            attributes=draft.attributes,
            active=draft.active,
            weight_grams=draft.weight_grams,
            track_stock=draft.track_stock,
            low_stock_at=draft.low_stock_at,
            cost=draft.cost,
            quantity_prices=tuple(draft.quantity_prices),
            unit=draft.unit,
            pack=draft.pack,
            not_counted=draft.not_counted,
        )
        if variant.on_hand:
            variant.require_own_stock()
        variant = variant.validated()
        variant.unit.require_recordable(variant.on_hand)
        return variant.with_sale(draft.sale)

    def with_sale(self, sale: SalePrice | None) -> Variant:
        """Return the variant with another sale, or none. Raises as `create` does."""
        if (
            sale
            and validate_price(sale.price, self.price.currency, self.unit).amount
            >= self.price.amount
        ):
            raise BadProduct(
                Detail("the sale price of %(sku)s must be below its regular price", sku=self.sku)
            )
        return replace(self, sale=sale)

    def validated(self) -> Variant:
        """Check and normalize what `Product.change_variant` may change. Raises as `create` does."""
        if self.cost is not None or self.low_stock_at is not None:
            self.require_own_stock()

        unit = self.unit.validated()
        currency = self.price.currency
        return replace(
            self,
            name=optional_line(self.name, field="variant name", max_length=limits.VARIANT_NAME),
            attributes=_attributes(self.attributes),
            weight_grams=_weight(self.weight_grams),
            low_stock_at=self.low_stock_at and validate_stock(self.low_stock_at),
            cost=None if self.cost is None else validate_price(self.cost, currency, unit),
            quantity_prices=_quantity_prices(self.quantity_prices, currency, unit),
            unit=unit,
            not_counted=self.not_counted and not self.track_stock,
            sold_out_until=None if self.track_stock else self.sold_out_until,
        )

    def copy(self) -> VariantDraft:
        """Return a draft with the same price and terms, but without a SKU, stock, pack or sale."""
        return VariantDraft(
            sku="",
            name=self.name,
            price=self.price,
            attributes=self.attributes,
            active=self.active,
            weight_grams=self.weight_grams,
            track_stock=self.track_stock,
            low_stock_at=self.low_stock_at,
            cost=self.cost,
            quantity_prices=self.quantity_prices,
            unit=self.unit,
            not_counted=self.not_counted,
        )

    @property
    def current_price(self) -> Price:
        """The price of a single unit today, without a price list."""
        return offer(self).price

    @property
    def stock(self) -> Exact:
        """The counted steps that no order holds, or the full packs that those of its base make."""
        if self.pack:
            return int(self.base_stock // self.pack.count)
        return exact(self.on_hand - self.reserved)

    @property
    def sold_out_today(self) -> bool:
        return self.sold_out_until is not None

    @property
    def is_available(self) -> bool:
        return self.active and self.in_stock

    def following(self, base: Variant) -> Variant:
        """Return this pack with the stock of the variant that it holds."""
        return replace(
            self,
            track_stock=base.track_stock,
            not_counted=base.not_counted,
            sold_out_until=base.sold_out_until,
            base_stock=base.sellable or 0,
        )

    @property
    def has_own_count(self) -> bool:
        return self.track_stock and self.pack is None

    def require_own_stock(self) -> None:
        """Raises `PackSharesStock`."""
        if self.pack:
            raise PackSharesStock(self.sku, self.pack.sku)

    def require_tracked(self) -> None:
        """Raises `StockNotTracked`, `PackSharesStock`."""
        self.require_own_stock()
        if self.stock_mode is StockMode.NOT_COUNTED:
            raise StockNotTracked(Detail("the stock of %(sku)s is not counted", sku=self.sku))
        if not self.track_stock:
            raise StockNotTracked(
                Detail("%(sku)s is made to order, so it has no stock count", sku=self.sku)
            )


def awaits_price(price: Price, *, active: bool) -> bool:
    """Check for a variant that is off sale at 0, as an import leaves one without a price."""
    return not active and not price.amount


_SKU = re.compile(r"[A-Za-z0-9][A-Za-z0-9._/-]*")


def is_sku(text: str) -> bool:
    return len(text) <= limits.SKU and _SKU.fullmatch(text) is not None


def _sku(text: str) -> str:
    sku = text.strip()
    if not is_sku(sku):
        raise BadProduct(
            Detail("a SKU must be 1 to %(limit)s letters, digits or . _ / -", limit=limits.SKU)
        )
    return sku


def validate_price[P: Price](price: P, currency: str, unit: Unit = NO_UNIT) -> P:
    """Check the price of one step of ``unit``. Raises `BadProduct`, `CurrencyMismatch`."""
    if read_currency(price.currency) != currency:
        raise CurrencyMismatch(
            Detail(
                "this shop's currency is %(currency)s, not %(other)s",
                currency=currency,
                other=price.currency,
            )
        )
    if not 0 <= price.amount <= MAX_PRICE:
        raise BadProduct("a price must not be negative or have more than 12 digits")
    if with_decimals(price.amount * unit.steps):
        raise BadProduct("the price of a whole unit must be a whole amount")
    return price


def validate_stock[N: Exact](number: N) -> N:
    if not 0 <= number <= MAX_STOCK:
        raise BadProduct("stock must be between 0 and one billion")
    return number


def _weight(grams: int) -> int:
    if not 0 <= grams <= MAX_WEIGHT_GRAMS:
        raise BadProduct("a weight must be between 0 and 1000 kg")
    return grams


def _attributes(given: Mapping[str, str]) -> dict[str, str]:
    if len(given) > limits.ATTRIBUTES:
        raise BadProduct(
            Detail("a variant has at most %(limit)s attributes", limit=limits.ATTRIBUTES)
        )
    return {
        line(name, field="attribute name", max_length=limits.ATTRIBUTE_NAME): optional_line(
            value, field="attribute", max_length=limits.ATTRIBUTE_VALUE
        )
        for name, value in given.items()
    }


def _quantity_prices(
    given: Sequence[QuantityPrice], currency: str, unit: Unit
) -> tuple[QuantityPrice, ...]:
    steps = tuple(sorted(given, key=lambda step: step.min_quantity))
    if len(steps) > MAX_QUANTITY_PRICES:
        raise BadProduct(
            Detail("a variant has at most %(limit)s quantity prices", limit=MAX_QUANTITY_PRICES)
        )
    for step in steps:
        validate_price(step.price, currency, unit)
        if not min(1, unit.smallest_order) < step.min_quantity <= MAX_STOCK:
            raise BadProduct("a quantity price starts at 2 units or more")
    for fewer, more in pairwise(steps):
        if fewer.min_quantity == more.min_quantity or more.price.amount >= fewer.price.amount:
            raise BadProduct("each larger quantity must have a lower price")
    return steps
