"""A product: its texts, terms and axes, and the changes to its variants."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from types import EllipsisType
from typing import Any, TypedDict, Unpack

from commerce_agent.domain.entities.catalogue.errors import (
    BadPack,
    BadProduct,
    SkuTaken,
    StockBelowReserved,
    VariantNotFound,
)
from commerce_agent.domain.entities.catalogue.packs import pack_fault, validate_packs, with_contents
from commerce_agent.domain.entities.catalogue.variant import (
    Variant,
    VariantDraft,
    validate_price,
    validate_stock,
)
from commerce_agent.domain.events.product_events import (
    PriceChanged,
    ProductCreated,
    ProductRestored,
    ProductRetired,
    ProductUpdated,
    StockSet,
    VariantAdded,
    VariantDeleted,
    VariantUpdated,
)
from commerce_agent.domain.services.catalogue.stock_use import content_of
from commerce_agent.domain.value_objects.catalogue.axes import (
    Axis,
    axis_positions,
    fit_axes,
    validate_axes,
)
from commerce_agent.domain.value_objects.catalogue.options import (
    OptionGroup,
    validate_option_groups,
)
from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice, SalePrice
from commerce_agent.domain.value_objects.catalogue.stock import StockMode
from commerce_agent.domain.value_objects.catalogue.units import Pack, Unit
from commerce_agent.domain.value_objects.deposits import DepositRule
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from commerce_agent.domain.value_objects.text import line, lines, optional_line, paragraph
from shared.kernel import limits
from shared.kernel.errors import Detail
from shared.kernel.events import Aggregate
from shared.kernel.exact import Exact, Tally, exact
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import Price
from shared.media.shop import may_choose

MAX_VARIANTS = 100
MAX_IMAGES = 30
MAX_LEAD_DAYS = 365
MAX_MIN_QUANTITY = 10_000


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
    deposit: DepositRule | None = None
    axes: Sequence[Axis] = ()
    lead_days: int = 0
    min_quantity: int = 1


class VariantTerms(TypedDict, total=False):
    """``None`` leaves a field unchanged, but clears ``low_stock_at`` and ``cost``."""

    name: str | None
    attributes: Mapping[str, str] | None
    active: bool | None
    weight_grams: int | None
    track_stock: bool | None
    stock_mode: StockMode | None
    quantity_prices: Sequence[QuantityPrice] | None
    low_stock_at: Exact | EllipsisType | None
    cost: Price | EllipsisType | None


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
    deposit: DepositRule | None = None
    """``None`` if the shop's rule applies."""
    axes: tuple[Axis, ...] = ()
    """They list every value that a variant has. A variant need not have a value on each."""
    lead_days: int = 0
    """The days that the shop needs to make it."""
    min_quantity: int = 1
    """The fewest units in one order, over all variants."""
    _repacked: Tally[VariantId] = field(default_factory=Tally, init=False, repr=False)

    def __post_init__(self) -> None:
        self._follow_bases()

    @classmethod
    def create(
        cls, draft: ProductDraft, *, tenant_id: TenantId, currency: str, at: datetime
    ) -> Product:
        """Create a product priced in the shop's ``currency``.

        Raises:
            BadText, BadProduct: a text, number or image path is invalid.
            CurrencyMismatch: a price is in another currency.
            SkuTaken: two variants share a SKU.
            BadPack, PackSharesStock: a pack has no valid base, or a stock or cost of its own.
        """
        if not draft.variants:
            raise BadProduct("a product needs at least one variant")
        product = cls(
            id=ProductId(new_id()),
            tenant_id=tenant_id,
            name=line(draft.name, field="name"),
            variants=(),
            category=optional_line(draft.category, field="category", max_length=limits.CATEGORY),
            description=paragraph(draft.description, field="description"),
            images=_images(draft.images, tenant_id),
            active=draft.active,
            option_groups=validate_option_groups(draft.option_groups, currency),
            deposit=draft.deposit,
            lead_days=_lead_days(draft.lead_days),
            min_quantity=_min_quantity(draft.min_quantity),
        )
        product.axes = validate_axes(draft.axes, product.images)
        for variant in draft.variants:
            product._append_variant(variant, currency=currency)
        validate_packs(product.variants)
        product._record(ProductCreated(tenant_id=tenant_id, occurred_at=at, product_id=product.id))
        return product

    def variant(self, variant_id: VariantId) -> Variant:
        """Return a variant by id. Raises `VariantNotFound`."""
        for variant in self.variants:
            if variant.id == variant_id:
                return variant
        raise VariantNotFound

    @property
    def units(self) -> tuple[Unit, ...]:
        """The units of the variants that are on sale."""
        return tuple(variant.unit for variant in self.variants if variant.active)

    @property
    def base_units(self) -> dict[str, Unit]:
        """The unit of each variant that is no pack, by SKU."""
        return {variant.sku: variant.unit for variant in self.variants if not variant.pack}

    def base_of(self, variant: Variant) -> Variant:
        """Return the variant that has this one's stock: a pack's base, or else itself."""
        sku = content_of(variant).sku
        return next(other for other in self.variants if other.sku == sku)

    def packs_of(self, base: Variant) -> tuple[Variant, ...]:
        return tuple(other for other in self.variants if other.pack and other.pack.sku == base.sku)

    def bases_for(self, variant: Variant | None) -> tuple[Variant, ...]:
        """Return the variants that this one, or a new one, could hold as a pack."""
        bases = (other for other in self.variants if other.pack is None)
        if variant is None:
            return tuple(bases)
        return tuple(
            base for base in bases if not pack_fault(variant, Pack(base.sku, 1), self.variants)
        )

    def cost_of(self, variant: Variant) -> Price | None:
        """Return the cost of one step, which for a pack is that of its content."""
        cost = self.base_of(variant).cost
        return None if cost is None else cost * content_of(variant).count

    def rename(self, name: str, *, at: datetime) -> None:
        """Change the name. Raises `BadText`."""
        self._change(at, name=line(name, field="name"))

    def describe(
        self, *, at: datetime, category: str | None = None, description: str | None = None
    ) -> None:
        """Update category and description; ``None`` skips a field and ``""`` clears it."""
        changes = {}
        if category is not None:
            changes["category"] = optional_line(
                category, field="category", max_length=limits.CATEGORY
            )
        if description is not None:
            changes["description"] = paragraph(description, field="description")
        self._change(at, **changes)

    def set_images(self, images: Iterable[str], *, at: datetime) -> None:
        """Replace the images. Raises `BadProduct` for a new path that the shop may not use."""
        self._change(at, images=_images(images, self.tenant_id, current=self.images))
        self._fit_axes()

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

    def set_deposit(self, rule: DepositRule | None, *, at: datetime) -> None:
        self._change(at, deposit=rule)

    def set_axes(self, axes: Sequence[Axis], *, at: datetime) -> None:
        """Replace the axes. A value that a variant has stays. Raises `BadAxes`, `BadText`."""
        self._change(at, axes=self._fitted(validate_axes(axes, self.images)))

    def set_order_terms(
        self, *, at: datetime, lead_days: int | None = None, min_quantity: int | None = None
    ) -> None:
        """Update the given terms. Raises `BadProduct`."""
        self._change(
            at,
            lead_days=self.lead_days if lead_days is None else _lead_days(lead_days),
            min_quantity=self.min_quantity if min_quantity is None else _min_quantity(min_quantity),
        )

    def retire(self, *, at: datetime) -> None:
        """Withdraw the product from sale without affecting existing orders. Idempotent."""
        if self.active:
            self.active = False
            self._record(ProductRetired(**self._event_fields(at)))

    def restore(self, *, at: datetime) -> None:
        """Put the product back on sale. Idempotent."""
        if not self.active:
            self.active = True
            self._record(ProductRestored(**self._event_fields(at)))

    def add_variant(self, draft: VariantDraft, *, at: datetime) -> Variant:
        """Add a variant. Raises the same errors as `create`."""
        self.replace_variants(added=[draft], at=at)
        return self.variants[-1]

    def replace_variants(
        self, *, added: Sequence[VariantDraft], removed: Collection[VariantId] = (), at: datetime
    ) -> None:
        """Delete variants that were never ordered, and add others. Raises as `create` does."""
        currency = self.variants[0].price.currency
        changes = [(VariantDeleted, each) for each in self.variants if each.id in removed]
        self.variants = tuple(each for each in self.variants if each.id not in removed)
        new = [(VariantAdded, self._append_variant(each, currency=currency)) for each in added]
        if not self.variants:
            raise BadProduct("a product needs at least one variant")
        validate_packs(self.variants)
        for event, variant in (*changes, *new):
            self._record(event(**self._event_fields(at), variant_id=variant.id, sku=variant.sku))

    def sort_variants(self) -> None:
        """Put the variants in the order of the axes. Those without a value come last."""
        self.variants = tuple(
            sorted(self.variants, key=lambda each: axis_positions(self.axes, each.attributes))
        )

    def set_price(self, variant_id: VariantId, price: Price, *, at: datetime) -> None:
        """Set a variant's price. Confirmed orders keep their prices.

        Raises:
            VariantNotFound: the variant does not belong to this product.
            BadProduct: the price is negative or above `MAX_PRICE`.
            CurrencyMismatch: the price is in another currency.
        """
        variant = self.variant(variant_id)
        checked = validate_price(price, variant.price.currency, variant.unit)
        if checked == variant.price:
            return
        self._replace_variant(replace(variant, price=checked))
        self._record(
            PriceChanged(
                **self._event_fields(at),
                variant_id=variant_id,
                amount=checked.amount,
                currency=checked.currency,
            )
        )

    def set_sale(self, variant_id: VariantId, sale: SalePrice | None, *, at: datetime) -> None:
        """Start, change or end a variant's sale. Raises as `set_price` does."""
        before = self.variant(variant_id)
        if sale != before.sale:
            self._update_variant(before, before.with_sale(sale), at)

    def set_stock(self, variant_id: VariantId, on_hand: Exact, *, at: datetime) -> None:
        """Set a variant's on-hand quantity, including reserved units.

        Raises:
            VariantNotFound: the variant does not belong to this product.
            BadProduct: the quantity is negative or above `MAX_STOCK`.
            StockBelowReserved: the quantity is below the reserved units.
            StockNotTracked: the variant is made to order.
        """
        variant = self.variant(variant_id)
        on_hand = validate_stock(exact(on_hand))
        if on_hand != variant.on_hand:
            variant.require_tracked()
            variant.unit.require_recordable(on_hand - variant.reserved)
        if on_hand < variant.reserved:
            raise StockBelowReserved(sku=variant.sku, reserved=variant.reserved, wanted=on_hand)
        if on_hand == variant.on_hand:
            return
        self._replace_variant(replace(variant, on_hand=on_hand))
        self._record(StockSet(**self._event_fields(at), variant_id=variant_id, on_hand=on_hand))

    def set_sold_out(self, variant_id: VariantId, until: datetime | None, *, at: datetime) -> None:
        """Stop or resume the sale of goods without a count, together with their packs.

        Raises `VariantNotFound`, and `BadProduct` for a variant that is counted.
        """
        before = self.base_of(self.variant(variant_id))
        if before.track_stock and until is not None:
            raise BadProduct(
                Detail("%(sku)s is counted, so set its stock to 0 instead", sku=before.sku),
                field="sold_out_today",
            )
        self._update_variant(before, replace(before, sold_out_until=until), at)

    def set_pack(self, variant_id: VariantId, pack: Pack | None, *, at: datetime) -> None:
        """Make a variant a pack, change its content, or end that. Placed orders keep their count.

        Its available stock moves to the base, at its cost. An ended pack leaves all stock there.

        Raises:
            VariantNotFound, BadPack, BadProduct: nothing is changed.
        """
        before = self.variant(variant_id)
        if pack == before.pack:
            return
        if pack is None:
            cost = self.cost_of(before)
            ended = replace(before, pack=None, base_stock=0, cost=cost and cost.rounded())
            self._update_variant(before, ended.validated(), at)
            return
        if fault := pack_fault(before, pack, self.variants):
            raise BadPack(fault, field="pack", sku=before.sku)

        after = replace(before, pack=pack, on_hand=before.reserved, cost=None, low_stock_at=None)
        base = self.base_of(after)
        packs = before.stock if before.has_own_count else 0
        self._update_variant(base, with_contents(base, packs, pack.count, before.cost), at)
        self._update_variant(before, after, at)
        self._repacked[before.id] -= packs
        self._repacked[base.id] += packs * pack.count

    def pull_repacked(self) -> Tally[VariantId]:
        """Return and forget the changes to the stock on hand that `set_pack` has made."""
        repacked = self._repacked
        self._repacked = Tally()
        return repacked

    def change_variant(
        self,
        variant_id: VariantId,
        *,
        at: datetime,
        unit_name: str | None = None,
        order_steps: int | None = None,
        **terms: Unpack[VariantTerms],
    ) -> None:
        """Update the given fields of a variant. Raises as `Variant.create` does."""
        before = self.variant(variant_id)
        given: dict[str, Any] = {
            name: value
            for name, value in terms.items()
            if value is not (... if name in ("low_stock_at", "cost") else None)
        }
        if mode := given.pop("stock_mode", None):
            given["track_stock"] = mode is StockMode.COUNTED
            given["not_counted"] = mode is StockMode.NOT_COUNTED
        unit = Unit(
            before.unit.name if unit_name is None else unit_name,
            before.unit.steps,
            before.unit.order_steps if order_steps is None else order_steps,
        )
        self._update_variant(before, replace(before, unit=unit, **given).validated(), at)

    def _update_variant(self, before: Variant, after: Variant, at: datetime) -> None:
        if after.pack:
            after = after.following(self.base_of(after))
        fields = tuple(
            name for name in Variant.__slots__ if getattr(before, name) != getattr(after, name)
        )
        if not fields:
            return
        self._replace_variant(after)
        self._record(VariantUpdated(**self._event_fields(at), variant_id=after.id, fields=fields))

    def _append_variant(self, draft: VariantDraft, *, currency: str) -> Variant:
        if len(self.variants) >= MAX_VARIANTS:
            raise BadProduct(Detail("a product has at most %(limit)s variants", limit=MAX_VARIANTS))
        variant = Variant.create(draft, currency=currency)
        if any(each.sku == variant.sku for each in self.variants):
            raise SkuTaken([variant.sku])
        self.variants = (*self.variants, variant)
        self._follow_bases()
        self._fit_axes()
        return variant

    def _replace_variant(self, changed: Variant) -> None:
        self.variants = tuple(changed if v.id == changed.id else v for v in self.variants)
        self._follow_bases()
        self._fit_axes()

    def _follow_bases(self) -> None:
        by_sku = {variant.sku: variant for variant in self.variants}
        followed = []
        for variant in self.variants:
            base = by_sku.get(variant.pack.sku) if variant.pack else None
            followed.append(variant.following(base) if base else variant)
        self.variants = tuple(followed)

    def _fit_axes(self) -> None:
        if self.axes:
            self.axes = self._fitted(self.axes)

    def _fitted(self, axes: Sequence[Axis]) -> tuple[Axis, ...]:
        return fit_axes(axes, [each.attributes for each in self.variants], self.images)

    def _change(self, at: datetime, **values: object) -> None:
        if fields := self._assign(**values):
            self._record(ProductUpdated(**self._event_fields(at), fields=fields))

    def _event_fields(self, at: datetime) -> _EventFields:
        return {"tenant_id": self.tenant_id, "occurred_at": at, "product_id": self.id}


class _EventFields(TypedDict):
    """Fields common to all product events."""

    tenant_id: TenantId
    occurred_at: datetime
    product_id: ProductId


def _lead_days(days: int) -> int:
    if not 0 <= days <= MAX_LEAD_DAYS:
        raise BadProduct("a lead time is 0 to 365 days", field="lead_days")
    return days


def _min_quantity(units: int) -> int:
    if not 1 <= units <= MAX_MIN_QUANTITY:
        raise BadProduct("a minimum quantity is 1 to 10,000 units", field="min_quantity")
    return units


def _images(
    paths: Iterable[str], tenant_id: TenantId, current: Sequence[str] = ()
) -> tuple[str, ...]:
    cleaned = lines(paths, field="images", max_count=MAX_IMAGES, max_length=limits.IMAGE_PATH)
    if not all(path in current or may_choose(tenant_id, path) for path in cleaned):
        raise BadProduct("an image must be one that this shop has uploaded", field="images")
    return cleaned
