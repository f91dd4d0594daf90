"""Read models of the catalogue for the console, the REST API and agent tools."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Protocol

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.catalogue.price_list import CustomerPrices
from commerce_agent.domain.entities.catalogue.variant import awaits_price
from commerce_agent.domain.services.catalogue.stock_use import content_of
from commerce_agent.domain.value_objects.catalogue.axes import Axis, image_of
from commerce_agent.domain.value_objects.catalogue.options import OptionGroup
from commerce_agent.domain.value_objects.catalogue.prices import (
    Offer,
    PriceKind,
    QuantityPrice,
    SalePrice,
    offer,
)
from commerce_agent.domain.value_objects.catalogue.shown import ShownProduct
from commerce_agent.domain.value_objects.catalogue.stock import Stocked
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Pack, Unit
from commerce_agent.domain.value_objects.deposits import DepositRule
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from shared.kernel.exact import Exact, Tally
from shared.kernel.ids import TenantId
from shared.kernel.money import Money, Price


@dataclass(frozen=True, slots=True, kw_only=True)
class VariantRow(Stocked):
    """A variant as customers and the model may see it, so without its cost."""

    id: VariantId
    sku: str
    name: str
    price: Price
    """The regular price. Quote `offer` instead."""
    stock: Exact
    """The available quantity: on hand less reserved, or the full packs that its base makes."""
    on_hand: Exact
    reserved: Exact
    attributes: Mapping[str, str]
    active: bool
    weight_grams: int = 0
    track_stock: bool = True
    low_stock_at: Exact | None = None
    quantity_prices: tuple[QuantityPrice, ...] = ()
    sale: SalePrice | None = None
    unit: Unit = NO_UNIT
    pack: Pack | None = None
    pack_unit: Unit = NO_UNIT
    """The unit whose steps a pack's count is in."""
    not_counted: bool = False
    sold_out_today: bool = False
    awaits_list: bool = False
    """A list has marked it as sold out, which does not end with the day."""
    customer: CustomerPrices | None = None
    """The price list of the customer for whom this row was read."""

    @property
    def whole_price(self) -> Money:
        """The regular price of a whole unit."""
        return self.unit.whole_price(self.price)

    @property
    def is_back_tomorrow(self) -> bool:
        return self.sold_out_today and not self.awaits_list

    @property
    def awaits_price(self) -> bool:
        return awaits_price(self.price, active=self.active)

    def offer(self, quantity: Exact = 0) -> Offer:
        """Return the customer's offer for one unit, in an order of that many of the product."""
        return offer(self, self.customer, quantity)

    @property
    def current_price(self) -> Price:
        """The price of a single unit today."""
        return self.offer().price

    @property
    def current_whole_price(self) -> Money:
        """The current price of a whole unit, by which variants compare."""
        return self.unit.whole_price(self.current_price)

    @property
    def lower_prices(self) -> tuple[QuantityPrice, ...]:
        """The quantity prices that apply: a sale or a price list can leave some above it."""
        return tuple(
            step
            for step in self.quantity_prices
            if self.offer(step.min_quantity).kind is PriceKind.QUANTITY
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class ProductRow:
    id: ProductId
    name: str
    category: str
    description: str
    active: bool
    images: tuple[str, ...]
    variants: tuple[VariantRow, ...]
    version: int
    created_at: datetime
    updated_at: datetime
    option_groups: tuple[OptionGroup, ...] = ()
    deposit: DepositRule | None = None
    axes: tuple[Axis, ...] = ()
    lead_days: int = 0
    min_quantity: int = 1

    @property
    def base_units(self) -> dict[str, Unit]:
        """As `Product.base_units`, also for a pack's base that is left out as off sale."""
        return {
            content_of(variant).sku: variant.pack_unit if variant.pack else variant.unit
            for variant in self.variants
        }

    @property
    def units(self) -> tuple[Unit, ...]:
        """The units of the variants that are on sale."""
        return tuple(variant.unit for variant in self.variants if variant.active)

    def offers(self, quantity: Exact = 0) -> list[Offer]:
        """Return the offer of each variant, the cheapest first."""
        offers = (variant.offer(quantity) for variant in self.variants)
        return sorted(offers, key=lambda each: each.price.amount)

    def stock_by_unit(self, variants: Sequence[VariantRow]) -> dict[Unit, Exact]:
        """Add up the counted stock from which these variants sell, so a pack's only once."""
        skus = {content_of(variant).sku for variant in variants}
        stock: Tally[Unit] = Tally()
        for variant in self.variants:
            if variant.track_stock and variant.sku in skus:
                stock[variant.unit] += variant.stock
        return stock

    def priced_for(self, customer: CustomerPrices) -> ProductRow:
        """Return the product with the offers that a customer gets."""
        variants = tuple(replace(variant, customer=customer) for variant in self.variants)
        return replace(self, variants=variants)

    def photo_of(self, variant: VariantRow) -> str | None:
        """Return the path of a variant's own photo, or else of the product's first."""
        return image_of(self.axes, variant.attributes) or next(iter(self.images), None)

    def shown_in(self, *paths: str) -> ShownProduct:
        """Name the variants that these photos of the product stand for."""
        own = [each for each in self.variants if image_of(self.axes, each.attributes) in paths]
        values = (
            value for axis in self.axes for value, path in axis.images.items() if path in paths
        )
        name = f"{self.name} ({' / '.join(values)})" if own else self.name
        return ShownProduct(self.id, name, tuple(each.id for each in own))


def for_sale(products: Iterable[ProductRow]) -> list[ProductRow]:
    """Leave out the products and variants that are off sale."""
    return [
        replace(product, variants=variants)
        for product in products
        if product.active and (variants := tuple(each for each in product.variants if each.active))
    ]


class ProductQueries(Protocol):
    """Read-only queries on a tenant's catalogue, including retired products."""

    async def get(self, tenant_id: TenantId, product_id: ProductId) -> ProductRow:
        """Get a product with all its variants. Raises `ProductNotFound`."""
        ...

    async def get_many(
        self, tenant_id: TenantId, product_ids: Sequence[ProductId]
    ) -> tuple[ProductRow, ...]:
        """Return the products that exist, in the order of ``product_ids``."""
        ...

    async def has_made_to_order(self, tenant_id: TenantId) -> bool:
        """Check whether a product that is for sale has a lead time."""
        ...

    async def has_units_or_uncounted(self, tenant_id: TenantId) -> bool:
        """Check whether any variant has a unit, is a pack or is not counted."""
        ...

    async def list(
        self,
        tenant_id: TenantId,
        *,
        limit: int = 50,
        cursor: str | None = None,
        category: str | None = None,
        active: bool | None = None,
        search: str | None = None,
        sold_out: bool = False,
        by_name: bool = False,
    ) -> Page[ProductRow]:
        """List products, oldest first or by name.

        Each word of ``search`` must be part of the name or category, or of a variant's name or SKU.
        ``sold_out`` selects the products with a variant that is on sale but out of stock.

        Raises `BadCursor`, `BadLimit`.
        """
        ...
