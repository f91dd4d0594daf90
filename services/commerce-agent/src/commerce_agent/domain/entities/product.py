"""Product entity and its variants, with prices and stock."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime

from commerce_agent.domain.events.product_events import (
    PriceChanged,
    ProductCreated,
    ProductRestored,
    ProductRetired,
    ProductUpdated,
    StockSet,
    VariantAdded,
    VariantUpdated,
)
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from commerce_agent.domain.value_objects.locale import currency as read_currency
from commerce_agent.domain.value_objects.options import OptionGroup, validate_option_groups
from commerce_agent.domain.value_objects.text import line, lines, optional_line, paragraph
from shared.kernel.errors import Conflict, Detail, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import CurrencyMismatch, Money
from shared.media.shop import may_choose


class ProductNotFound(NotFound):
    code = "product_not_found"
    message = "There is no such product."


class VariantNotFound(NotFound):
    code = "variant_not_found"
    message = "This product has no such variant."


class SkuTaken(Conflict):
    """Duplicate SKU; ``data['skus']`` lists the conflicts."""

    code = "sku_taken"
    message = "Another variant of this shop has this SKU."

    def __init__(self, skus: Sequence[str]) -> None:
        super().__init__(
            Detail("already in use: %(skus)s", skus=", ".join(skus[:5])), skus=list(skus)
        )


class StockBelowReserved(Conflict):
    code = "stock_below_reserved"
    message = "Stock cannot be lower than the quantity reserved for orders."


class BadProduct(Invalid):
    code = "bad_product"
    message = "The product is not valid."


MAX_VARIANTS = 100
MAX_PRICE = 10**12
"""In minor units. A higher price is assumed to be a typing error."""
MAX_STOCK = 10**9
MAX_WEIGHT_GRAMS = 10**6


@dataclass(frozen=True, slots=True, kw_only=True)
class VariantDraft:
    """Unvalidated input for a variant."""

    sku: str
    price: Money
    name: str = ""
    on_hand: int = 0
    attributes: Mapping[str, str] = field(default_factory=dict)
    active: bool = True
    weight_grams: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class ProductDraft:
    """Unvalidated input for a product."""

    name: str
    variants: Sequence[VariantDraft]
    category: str = ""
    description: str = ""
    images: Sequence[str] = ()
    active: bool = True
    option_groups: Sequence[OptionGroup] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Variant:
    """One size, flavour or packaging of a product: the unit that is priced, stocked and sold."""

    id: VariantId
    sku: str
    name: str
    """Empty for a product with only one variant."""
    price: Money
    on_hand: int = 0
    reserved: int = 0
    """Units reserved for confirmed orders. Only orders change it."""
    attributes: Mapping[str, str] = field(default_factory=dict)
    active: bool = True
    weight_grams: int = 0
    """The packed weight of one unit; 0 for the shop's default."""

    @property
    def stock(self) -> int:
        """Units available for sale."""
        return self.on_hand - self.reserved

    @property
    def is_available(self) -> bool:
        return self.active and self.stock > 0


@dataclass(eq=False, kw_only=True)
class Product(Aggregate):
    """A catalogue item with at least one variant, each with a unique SKU."""

    id: ProductId
    tenant_id: TenantId
    name: str
    variants: tuple[Variant, ...]
    category: str = ""
    description: str = ""
    images: tuple[str, ...] = ()
    """Paths relative to the media store. The first is the main image."""
    active: bool = True
    version: int = 1
    option_groups: tuple[OptionGroup, ...] = ()

    @classmethod
    def create(
        cls, draft: ProductDraft, *, tenant_id: TenantId, currency: str, at: datetime
    ) -> "Product":
        """Create a product priced in the shop's ``currency``.

        Raises:
            BadText, BadProduct: a text, number or image path is invalid.
            CurrencyMismatch: a price is in another currency.
            SkuTaken: two variants share a SKU.
        """
        if not draft.variants:
            raise BadProduct("a product needs at least one variant")
        product = cls(
            id=ProductId(new_id()),
            tenant_id=tenant_id,
            name=line(draft.name, field="name"),
            variants=(),
            category=optional_line(draft.category, field="category", longest=100),
            description=paragraph(draft.description, field="description"),
            images=_images(draft.images, tenant_id),
            active=draft.active,
            option_groups=validate_option_groups(draft.option_groups, currency),
        )
        for variant in draft.variants:
            product._append_variant(variant, currency=currency)
        product._record(ProductCreated(tenant_id=tenant_id, occurred_at=at, product_id=product.id))
        return product

    def variant(self, variant_id: VariantId) -> Variant:
        """Return a variant by id. Raises `VariantNotFound`."""
        for variant in self.variants:
            if variant.id == variant_id:
                return variant
        raise VariantNotFound

    def rename(self, name: str, *, at: datetime) -> None:
        """Change the name. Raises `BadText`."""
        self._change(at, name=line(name, field="name"))

    def describe(
        self, *, at: datetime, category: str | None = None, description: str | None = None
    ) -> None:
        """Update category and description; ``None`` skips a field and ``""`` clears it."""
        changes = {}
        if category is not None:
            changes["category"] = optional_line(category, field="category", longest=100)
        if description is not None:
            changes["description"] = paragraph(description, field="description")
        self._change(at, **changes)

    def set_images(self, images: Iterable[str], *, at: datetime) -> None:
        """Replace the images. Raises `BadProduct` for a new path that the shop may not use."""
        self._change(at, images=_images(images, self.tenant_id, current=self.images))

    def set_option_groups(self, groups: Sequence[OptionGroup], *, at: datetime) -> None:
        """Replace the option groups. Raises as `validate_option_groups` does."""
        currency = self.variants[0].price.currency
        self._change(at, option_groups=validate_option_groups(groups, currency))

    def save_option_group(self, group: OptionGroup, *, replacing: str, at: datetime) -> None:
        """Put a group in the place of the one named ``replacing``, or else at the end."""
        groups = list(self.option_groups)
        names = [each.name.casefold() for each in groups]
        position = (
            names.index(replacing.casefold()) if replacing.casefold() in names else len(names)
        )
        groups[position : position + 1] = [group]
        self.set_option_groups(groups, at=at)

    def retire(self, *, at: datetime) -> None:
        """Withdraw the product from sale without affecting existing orders. Idempotent."""
        if self.active:
            self.active = False
            self._record(
                ProductRetired(tenant_id=self.tenant_id, occurred_at=at, product_id=self.id)
            )

    def restore(self, *, at: datetime) -> None:
        """Put the product back on sale. Idempotent."""
        if not self.active:
            self.active = True
            self._record(
                ProductRestored(tenant_id=self.tenant_id, occurred_at=at, product_id=self.id)
            )

    def add_variant(self, draft: VariantDraft, *, at: datetime) -> Variant:
        """Add a variant. Raises the same errors as `create`."""
        added = self._append_variant(draft, currency=self.variants[0].price.currency)
        self._record(
            VariantAdded(
                tenant_id=self.tenant_id,
                occurred_at=at,
                product_id=self.id,
                variant_id=added.id,
                sku=added.sku,
            )
        )
        return added

    def set_price(self, variant_id: VariantId, price: Money, *, at: datetime) -> None:
        """Set a variant's price. Confirmed orders keep their prices.

        Raises:
            VariantNotFound: the variant does not belong to this product.
            BadProduct: the price is negative or above `MAX_PRICE`.
            CurrencyMismatch: the price is in another currency.
        """
        variant = self.variant(variant_id)
        checked = _price(price, variant.price.currency)
        if checked == variant.price:
            return
        self._replace_variant(replace(variant, price=checked))
        self._record(
            PriceChanged(
                tenant_id=self.tenant_id,
                occurred_at=at,
                product_id=self.id,
                variant_id=variant_id,
                amount=checked.amount,
                currency=checked.currency,
            )
        )

    def set_stock(self, variant_id: VariantId, on_hand: int, *, at: datetime) -> None:
        """Set a variant's on-hand quantity, including reserved units.

        Raises:
            VariantNotFound: the variant does not belong to this product.
            BadProduct: the quantity is negative or above `MAX_STOCK`.
            StockBelowReserved: the quantity is below the reserved units.
        """
        variant = self.variant(variant_id)
        _validate_stock(on_hand)
        if on_hand < variant.reserved:
            raise StockBelowReserved(sku=variant.sku, reserved=variant.reserved, wanted=on_hand)
        if on_hand == variant.on_hand:
            return
        self._replace_variant(replace(variant, on_hand=on_hand))
        self._record(
            StockSet(
                tenant_id=self.tenant_id,
                occurred_at=at,
                product_id=self.id,
                variant_id=variant_id,
                on_hand=on_hand,
            )
        )

    def change_variant(
        self,
        variant_id: VariantId,
        *,
        at: datetime,
        name: str | None = None,
        attributes: Mapping[str, str] | None = None,
        active: bool | None = None,
        weight_grams: int | None = None,
    ) -> None:
        """Update the given fields of a variant; ``None`` leaves a field unchanged."""
        before = self.variant(variant_id)
        after = replace(
            before,
            name=before.name if name is None else _variant_name(name),
            attributes=before.attributes if attributes is None else _attributes(attributes),
            active=before.active if active is None else active,
            weight_grams=before.weight_grams if weight_grams is None else _weight(weight_grams),
        )
        fields = tuple(
            name
            for name in ("name", "attributes", "active", "weight_grams")
            if getattr(before, name) != getattr(after, name)
        )
        if not fields:
            return
        self._replace_variant(after)
        self._record(
            VariantUpdated(
                tenant_id=self.tenant_id,
                occurred_at=at,
                product_id=self.id,
                variant_id=variant_id,
                fields=fields,
            )
        )

    def _append_variant(self, draft: VariantDraft, *, currency: str) -> Variant:
        if len(self.variants) >= MAX_VARIANTS:
            raise BadProduct(Detail("a product has at most %(limit)s variants", limit=MAX_VARIANTS))
        sku = _sku(draft.sku)
        if any(variant.sku == sku for variant in self.variants):
            raise SkuTaken([sku])
        variant = Variant(
            id=VariantId(new_id()),
            sku=sku,
            name=_variant_name(draft.name),
            price=_price(draft.price, currency),
            on_hand=_validate_stock(draft.on_hand),
            attributes=_attributes(draft.attributes),
            weight_grams=_weight(draft.weight_grams),
            active=draft.active,
        )
        self.variants = (*self.variants, variant)
        return variant

    def _replace_variant(self, changed: Variant) -> None:
        self.variants = tuple(changed if v.id == changed.id else v for v in self.variants)

    def _change(self, at: datetime, **values: object) -> None:
        changes = {name: value for name, value in values.items() if value != getattr(self, name)}
        for name, value in changes.items():
            setattr(self, name, value)
        if changes:
            self._record(
                ProductUpdated(
                    tenant_id=self.tenant_id,
                    occurred_at=at,
                    product_id=self.id,
                    fields=tuple(changes),
                )
            )


_SKU = re.compile(r"[A-Za-z0-9][A-Za-z0-9._/-]{0,63}")


def _sku(text: str) -> str:
    sku = text.strip()
    if not _SKU.fullmatch(sku):
        raise BadProduct("a SKU must be 1 to 64 letters, digits or . _ / -")
    return sku


def _variant_name(text: str) -> str:
    return optional_line(text, field="variant name", longest=100)


def _price(price: Money, currency: str) -> Money:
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
    return price


def _validate_stock(number: int) -> int:
    if not 0 <= number <= MAX_STOCK:
        raise BadProduct("stock must be between 0 and one billion")
    return number


def _weight(grams: int) -> int:
    if not 0 <= grams <= MAX_WEIGHT_GRAMS:
        raise BadProduct("a weight must be between 0 and 1000 kg")
    return grams


def _attributes(given: Mapping[str, str]) -> dict[str, str]:
    if len(given) > 20:
        raise BadProduct("a variant has at most 20 attributes")
    return {
        line(name, field="attribute name", longest=50): optional_line(
            value, field="attribute", longest=200
        )
        for name, value in given.items()
    }


def _images(
    paths: Iterable[str], tenant_id: TenantId, current: Sequence[str] = ()
) -> tuple[str, ...]:
    cleaned = lines(paths, field="images", most=10, longest=300)
    if not all(path in current or may_choose(tenant_id, path) for path in cleaned):
        raise BadProduct("an image must be one that this shop has uploaded", field="images")
    return cleaned
