"""Changes to many variants at once: a product's grid, its copy, and prices and stock in bulk."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from types import EllipsisType
from zoneinfo import ZoneInfo

from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.catalogue.errors import BadProduct, VariantNotFound
from commerce_agent.domain.entities.catalogue.variant import Variant, VariantDraft
from commerce_agent.domain.entities.product import Product, ProductDraft
from commerce_agent.domain.services.imports.cells import make_sku
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.services.payments.deposits import start_of_day
from commerce_agent.domain.value_objects.catalogue.axes import Axis
from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice, SalePrice
from commerce_agent.domain.value_objects.catalogue.stock import (
    CountReason,
    StockCause,
    StockMode,
)
from commerce_agent.domain.value_objects.catalogue.units import Pack
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from shared.kernel.clock import Clock
from shared.kernel.errors import Detail
from shared.kernel.exact import Exact
from shared.kernel.ids import TenantId
from shared.kernel.money import Price


@dataclass(frozen=True, slots=True, kw_only=True)
class VariantChange:
    """New values for the variant with this SKU. A field that is left out stays as it is."""

    sku: str
    price: Price | None = None
    on_hand: Exact | None = None
    available: Exact | None = None
    """The units that can still be sold, so without those that orders have reserved."""
    counted: Exact | None = None
    """The units in the shop, as in `Shelf.units`. `VariantService` makes it ``available``."""
    name: str | None = None
    attributes: Mapping[str, str] | None = None
    active: bool | None = None
    unit_name: str | None = None
    order_steps: int | None = None
    weight_grams: int | None = None
    track_stock: bool | None = None
    stock_mode: StockMode | None = None
    quantity_prices: Sequence[QuantityPrice] | None = None
    low_stock_at: Exact | EllipsisType | None = ...
    cost: Price | EllipsisType | None = ...
    sale: SalePrice | EllipsisType | None = ...
    pack: Pack | EllipsisType | None = ...

    def apply_to(self, product: Product, variant: Variant, *, at: datetime) -> None:
        """Raises `BadProduct`, `BadText`, `CurrencyMismatch`, `StockBelowReserved`."""
        if self.pack is None:  # first, so that it can be given a stock and a cost
            product.set_pack(variant.id, None, at=at)
        product.change_variant(
            variant.id,
            name=self.name,
            attributes=self.attributes,
            active=self.active,
            unit_name=self.unit_name,
            order_steps=self.order_steps,
            weight_grams=self.weight_grams,
            track_stock=self.track_stock,
            stock_mode=self.stock_mode,
            quantity_prices=self.quantity_prices,
            low_stock_at=self.low_stock_at,
            cost=self.cost,
            at=at,
        )
        if self.price is not None:
            product.set_price(variant.id, self.price, at=at)
        if self.sale is not ...:
            product.set_sale(variant.id, self.sale, at=at)
        if self.on_hand is not None:
            product.set_stock(variant.id, self.on_hand, at=at)
        if self.available is not None:
            product.set_stock(variant.id, variant.reserved + self.available, at=at)
        if isinstance(self.pack, Pack):  # last, so that the new count is what moves to the base
            product.set_pack(variant.id, self.pack, at=at)


@dataclass(frozen=True, slots=True, kw_only=True)
class GridEdit:
    axes: Sequence[Axis]
    new_images: Sequence[str] = ()
    added: Sequence[VariantDraft] = ()
    """Their SKUs are made from their names."""
    changed: Sequence[VariantChange] = ()
    removed: Collection[VariantId] = ()


@dataclass(frozen=True, slots=True)
class VariantService:
    """Each method changes everything that it is given, or nothing."""

    uow: UnitOfWorkFactory
    now: Clock

    async def by_sku(self, tenant_id: TenantId, skus: Sequence[str]) -> dict[str, Variant]:
        """Return the variants of the products that have these SKUs."""
        async with self.uow(tenant_id) as uow:
            products = await uow.products.find_listed(skus=skus, names=(), lock=False)
        return {variant.sku: variant for product in products for variant in product.variants}

    async def change_many(
        self,
        tenant_id: TenantId,
        changes: Sequence[VariantChange],
        stock_reason: CountReason = CountReason.CORRECTION,
    ) -> tuple[Variant, ...]:
        """Change variants of any products. Return them as they are now.

        Raises:
            VariantNotFound: the shop has no such SKU.
            BadProduct, BadText, CurrencyMismatch, StockBelowReserved, StockNotTracked
        """
        skus = [change.sku for change in changes]
        if len(set(skus)) < len(skus):
            duplicate = next(sku for sku in skus if skus.count(sku) > 1)
            raise BadProduct(Detail("%(name)s appears twice", name=duplicate))
        async with self.uow(tenant_id) as uow:
            await reject_ended_sales(uow, (each.sale for each in changes))
            products = await uow.products.find_listed(skus=skus, names=(), lock=True)
            changed = await _apply(uow, changes, products, self.now(), stock_reason)
            await commit_edits(uow)
        return changed

    async def save_grid(
        self,
        tenant_id: TenantId,
        product_id: ProductId,
        edit: GridEdit,
        *,
        expected_version: int | None = None,
    ) -> Product:
        """Replace a product's axes, and add, change and remove its variants.

        A removed variant that an order, a basket or a pack holds is taken off sale instead.

        Raises:
            ProductNotFound, VersionConflict, BadAxes, and the errors of `change_many`.
        """
        async with self.uow(tenant_id) as uow:
            product = await uow.products.get(product_id)
            expect_version(product.version, expected_version)
            at = self.now()
            ordered = await uow.products.ordered_variants(product)
            await _apply(uow, edit.changed, [product], at)
            deleted = set(edit.removed) - ordered
            kept = [variant for variant in product.variants if variant.id not in deleted]
            deleted -= {product.base_of(variant).id for variant in kept}
            for variant_id in set(edit.removed) - deleted:
                product.change_variant(variant_id, active=False, at=at)
            product.replace_variants(
                removed=deleted,
                added=await _with_free_skus(uow, product.name, edit.added),
                at=at,
            )
            product.set_images(dict.fromkeys((*product.images, *edit.new_images)), at=at)
            product.set_axes(edit.axes, at=at)
            product.sort_variants()
            await commit_edits(uow)
        return product

    async def duplicate(
        self, tenant_id: TenantId, product_id: ProductId, *, name: str, active: bool = False
    ) -> Product:
        """Copy a product under a new name, with new SKUs and no stock.

        Raises:
            ProductNotFound, BadText
        """
        async with self.uow(tenant_id) as uow:
            source = await uow.products.get(product_id)
            drafts = [variant.copy() for variant in source.variants]
            draft = ProductDraft(
                name=name,
                active=active,
                variants=_with_packs_of(source, await _with_free_skus(uow, name, drafts)),
                category=source.category,
                description=source.description,
                images=source.images,
                option_groups=source.option_groups,
                deposit=source.deposit,
                axes=source.axes,
                lead_days=source.lead_days,
                min_quantity=source.min_quantity,
            )
            currency = drafts[0].price.currency
            copy = Product.create(draft, tenant_id=tenant_id, currency=currency, at=self.now())
            uow.products.add(copy)
            await uow.commit()
        return copy


async def commit_edits(uow: UnitOfWork) -> None:
    """Commit changes to variants, with the steps that undo their stock, costs and prices."""
    await uow.flush()
    for step in uow.products.pull_steps():
        await uow.activity.note(step)
    await uow.commit()


async def reject_ended_sales(
    uow: UnitOfWork, sales: Iterable[SalePrice | EllipsisType | None]
) -> None:
    """Raise `BadProduct` if the last day of a new sale is over in the shop's time zone."""
    if days := [each.last_day for each in sales if isinstance(each, SalePrice)]:
        zone = ZoneInfo((await uow.tenants.get(uow.tx.tenant_id)).timezone)
        if min(days) < (await uow.now()).astimezone(zone).date():
            raise BadProduct("the last day of a sale must not be in the past", field="last_day")


async def end_of_today(uow: UnitOfWork) -> datetime:
    """Return the shop's next midnight."""
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    return start_of_day(await uow.now(), tenant.timezone, days_later=1)


async def _apply(
    uow: UnitOfWork,
    changes: Sequence[VariantChange],
    products: Sequence[Product],
    at: datetime,
    reason: CountReason = CountReason.CORRECTION,
) -> tuple[Variant, ...]:
    has_counts = any(change.counted is not None for change in changes)
    shelves = await uow.stock.shelves([product.id for product in products]) if has_counts else {}
    by_sku = {each.sku: (product, each) for product in products for each in product.variants}
    changed = []
    set_aside = {}
    shelf_counts = set()
    for change in changes:
        found = by_sku.get(change.sku)
        if found is None:
            raise VariantNotFound(Detail("no variant has the SKU %(sku)s", sku=change.sku))
        product, variant = found
        available = change.available
        if change.counted is not None:
            available = shelves[variant.id].available_after(change.counted)
            set_aside[variant.id] = change.counted - available
            shelf_counts.add(variant.id)
        elif change.on_hand is not None:
            set_aside[variant.id] = variant.reserved
        replace(change, available=available).apply_to(product, variant, at=at)
        changed.append(product.variant(variant.id))
    cause = StockCause(reason=reason, set_aside=set_aside, shelf_counts=frozenset(shelf_counts))
    uow.products.explain_stock(cause)
    return tuple(changed)


def _with_packs_of(source: Product, copies: Sequence[VariantDraft]) -> list[VariantDraft]:
    """Let the copy of each pack hold the copy of its base."""
    by_sku = {variant.sku: copy for variant, copy in zip(source.variants, copies, strict=True)}
    for variant in source.variants:
        if variant.pack:
            pack = replace(variant.pack, sku=by_sku[variant.pack.sku].sku)
            by_sku[variant.sku] = replace(by_sku[variant.sku], pack=pack)
    return list(by_sku.values())


async def _with_free_skus(
    uow: UnitOfWork, product_name: str, drafts: Sequence[VariantDraft]
) -> list[VariantDraft]:
    """Make each SKU from the names, with a number if that one is taken."""
    named: dict[str, VariantDraft] = {}
    for draft in drafts:
        sku = make_sku(product_name, draft.name)
        number = 1
        while sku in named or await uow.products.taken_skus([sku]):
            number += 1
            sku = make_sku(f"{product_name} {number}", draft.name)
        named[sku] = replace(draft, sku=sku)
    return list(named.values())
