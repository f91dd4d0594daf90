"""Catalogue management: products, variants, prices and stock."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from types import EllipsisType
from typing import Literal, Unpack

from commerce_agent.application.services.variants import (
    VariantChange,
    commit_edits,
    end_of_today,
    reject_ended_sales,
)
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.catalogue.errors import BadProduct, SkuTaken
from commerce_agent.domain.entities.catalogue.variant import Variant, VariantDraft
from commerce_agent.domain.entities.product import Product, ProductDraft, VariantTerms
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.catalogue.axes import Axis
from commerce_agent.domain.value_objects.catalogue.options import OptionGroup
from commerce_agent.domain.value_objects.catalogue.prices import SalePrice
from commerce_agent.domain.value_objects.catalogue.stock import CountReason, StockCause
from commerce_agent.domain.value_objects.catalogue.units import BadUnit, Pack, Unit
from commerce_agent.domain.value_objects.deposits import DepositRule
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from shared.kernel.clock import Clock
from shared.kernel.exact import Exact
from shared.kernel.ids import TenantId
from shared.kernel.money import Price


@dataclass(frozen=True, slots=True, kw_only=True)
class BulkLoadResult:
    """The result of creating products in bulk."""

    created: tuple[Product, ...]
    skipped: int
    """The number of drafts skipped because one of their SKUs existed already."""


@dataclass(frozen=True, slots=True)
class ProductService:
    """Product operations for staff and importers."""

    uow: UnitOfWorkFactory
    now: Clock

    async def create(self, tenant_id: TenantId, draft: ProductDraft) -> Product:
        """Add a product.

        Raises:
            SkuTaken: another variant of the shop has the SKU.
            CurrencyMismatch: a price is not in the shop's currency.
            BadProduct, BadText: a value is invalid.
        """
        loaded = await self.create_many(tenant_id, [draft])
        return loaded.created[0]

    async def create_many(
        self,
        tenant_id: TenantId,
        drafts: Iterable[ProductDraft],
        *,
        on_existing: Literal["refuse", "skip"] = "refuse",
    ) -> BulkLoadResult:
        """Create products in one transaction.

        With ``on_existing="skip"``, a draft with an existing SKU is skipped, so loading the same
        file again adds nothing.

        Raises:
            SkuTaken: a SKU is in use, or appears twice among the drafts.
            CurrencyMismatch, BadProduct, BadText: raised for the first invalid draft.
        """
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            at = self.now()
            products = [
                Product.create(draft, tenant_id=tenant_id, currency=tenant.currency, at=at)
                for draft in drafts
            ]
            _reject_duplicate_skus(products)
            await reject_ended_sales(uow, (v.sale for each in products for v in each.variants))
            taken = await uow.products.taken_skus(_skus(products))
            if taken and on_existing == "refuse":
                raise SkuTaken(sorted(taken))
            fresh = [product for product in products if taken.isdisjoint(_skus([product]))]
            for product in fresh:
                uow.products.add(product)
            await uow.commit()
        return BulkLoadResult(created=tuple(fresh), skipped=len(products) - len(fresh))

    async def get(self, tenant_id: TenantId, product_id: ProductId) -> Product:
        """Raises `ProductNotFound`."""
        async with self.uow(tenant_id) as uow:
            return await uow.products.get(product_id)

    async def update(
        self,
        tenant_id: TenantId,
        product_id: ProductId,
        *,
        name: str | None = None,
        category: str | None = None,
        description: str | None = None,
        images: Sequence[str] | None = None,
        active: bool | None = None,
        expected_version: int | None = None,
        option_groups: Sequence[OptionGroup] | None = None,
        deposit: DepositRule | EllipsisType | None = ...,
        axes: Sequence[Axis] | None = None,
        lead_days: int | None = None,
        min_quantity: int | None = None,
    ) -> Product:
        """Update a product. ``None`` leaves a field unchanged, but removes the ``deposit`` rule.

        Raises:
            ProductNotFound, VersionConflict, BadProduct, BadText: nothing is changed.
        """
        async with self.uow(tenant_id) as uow:
            product = await _get_at_version(uow, product_id, expected_version)
            at = self.now()
            if name is not None:
                product.rename(name, at=at)
            product.describe(category=category, description=description, at=at)
            if images is not None:
                product.set_images(images, at=at)
            if option_groups is not None:
                product.set_option_groups(option_groups, at=at)
            if deposit is not ...:
                product.set_deposit(deposit, at=at)
            if axes is not None:
                product.set_axes(axes, at=at)
            product.set_order_terms(lead_days=lead_days, min_quantity=min_quantity, at=at)
            if active is not None:
                product.restore(at=at) if active else product.retire(at=at)
            await uow.commit()
        return product

    async def save_option_group(
        self,
        tenant_id: TenantId,
        product_id: ProductId,
        group: OptionGroup,
        *,
        replacing: str = "",
        also: Iterable[ProductId] = (),
    ) -> None:
        """Add an option group, or replace the one named ``replacing``.

        The products in ``also`` get it too, in place of a group of its old or new name.

        Raises:
            ProductNotFound, BadOptionGroup, OptionNameRepeated, BadText: nothing is changed.
        """
        async with self.uow(tenant_id) as uow:
            product = await uow.products.get(product_id)
            product.save_option_group(group, replacing=replacing, at=self.now())
            for other_id in also:
                other = await uow.products.get(other_id)
                has_old = any(each.name == replacing for each in other.option_groups)
                name = replacing if has_old else group.name
                other.save_option_group(group, replacing=name, at=self.now())
            await uow.commit()

    async def add_image(self, tenant_id: TenantId, product_id: ProductId, path: str) -> Product:
        """Append an image, unless the product has it already.

        Raises:
            ProductNotFound: there is no such product.
            BadProduct: the product has the maximum number of images.
        """
        async with self.uow(tenant_id) as uow:
            product = await uow.products.get(product_id)
            product.set_images(dict.fromkeys((*product.images, path)), at=self.now())
            await uow.commit()
        return product

    async def retire(self, tenant_id: TenantId, product_id: ProductId) -> Product:
        """Take a product off sale."""
        return await self.update(tenant_id, product_id, active=False)

    async def delete(
        self, tenant_id: TenantId, product_id: ProductId, *, expected_version: int | None = None
    ) -> bool:
        """Delete a product, or archive one that is in use. Return whether it was deleted.

        Raises:
            ProductNotFound, VersionConflict: nothing is changed.
        """
        async with self.uow(tenant_id) as uow:
            product = await _get_at_version(uow, product_id, expected_version)
            deleted = await uow.products.delete_unused([product], at=self.now())
            if not deleted:
                product.retire(at=self.now())
            await uow.commit()
        return bool(deleted)

    async def add_variant(
        self,
        tenant_id: TenantId,
        product_id: ProductId,
        draft: VariantDraft,
        *,
        expected_version: int | None = None,
    ) -> tuple[Product, Variant]:
        """Add a variant to a product. Raises as `create` does, and `ProductNotFound`."""
        async with self.uow(tenant_id) as uow:
            product = await _get_at_version(uow, product_id, expected_version)
            await reject_ended_sales(uow, [draft.sale])
            variant = product.add_variant(draft, at=self.now())
            if await uow.products.taken_skus([variant.sku]):
                raise SkuTaken([variant.sku])
            await uow.commit()
        return product, variant

    async def update_variant(
        self,
        tenant_id: TenantId,
        product_id: ProductId,
        variant_id: VariantId,
        *,
        price: Price | None = None,
        on_hand: Exact | None = None,
        attribute_changes: Mapping[str, str | None] | None = None,
        expected_version: int | None = None,
        sold_out_today: bool | None = None,
        sale: SalePrice | EllipsisType | None = ...,
        pack: Pack | EllipsisType | None = ...,
        stock_reason: CountReason = CountReason.CORRECTION,
        unit: Unit | None = None,
        **terms: Unpack[VariantTerms],
    ) -> Product:
        """Update a variant atomically, as a `VariantChange` does.

        ``attributes`` replaces all attributes. ``attribute_changes`` sets those that it names, and
        removes those whose value is ``None``.

        Raises:
            ProductNotFound, VariantNotFound, VersionConflict, StockBelowReserved,
            CurrencyMismatch, BadProduct, BadText: nothing is changed.
        """
        async with self.uow(tenant_id) as uow:
            product = await _get_at_version(uow, product_id, expected_version)
            variant = product.variant(variant_id)
            if unit and unit.steps != variant.unit.steps:
                raise BadUnit("a variant's steps cannot change: set order_steps instead")
            if attribute_changes:
                merged = {**variant.attributes, **attribute_changes}
                terms["attributes"] = {k: value for k, value in merged.items() if value is not None}
            change = VariantChange(
                sku=variant.sku,
                price=price,
                on_hand=on_hand,
                pack=pack,
                sale=sale,
                unit_name=unit.name if unit else None,
                order_steps=unit.order_steps if unit else None,
                **terms,
            )
            await reject_ended_sales(uow, [sale])
            change.apply_to(product, variant, at=self.now())
            if sold_out_today is not None:
                until = await end_of_today(uow) if sold_out_today else None
                product.set_sold_out(variant_id, until, at=self.now())
            set_aside = {variant.id: variant.reserved}  # ``on_hand`` includes them
            uow.products.explain_stock(StockCause(reason=stock_reason, set_aside=set_aside))
            await commit_edits(uow)
        return product

    async def set_price(
        self, tenant_id: TenantId, product_id: ProductId, variant_id: VariantId, price: Price
    ) -> Product:
        """Set a variant's price."""
        return await self.update_variant(tenant_id, product_id, variant_id, price=price)

    async def set_stock(
        self, tenant_id: TenantId, product_id: ProductId, variant_id: VariantId, on_hand: Exact
    ) -> Product:
        """Set a variant's stock on hand, including reserved units."""
        return await self.update_variant(tenant_id, product_id, variant_id, on_hand=on_hand)

    async def set_available(
        self, tenant_id: TenantId, product_id: ProductId, variant_id: VariantId | None, units: Exact
    ) -> Product:
        """Set the units that can still be sold, of one variant or of all that have a count.

        Zero means sold out. Units that orders have reserved stay reserved.

        Raises:
            ProductNotFound, VariantNotFound, BadProduct, StockNotTracked: nothing is changed.
        """
        if units < 0:
            raise BadProduct("stock must not be negative")
        async with self.uow(tenant_id) as uow:
            product = await uow.products.get(product_id)
            bases = [variant for variant in product.variants if not variant.pack]
            counted = [variant for variant in bases if variant.track_stock] or bases
            chosen = counted if variant_id is None else [product.variant(variant_id)]
            for variant in chosen:
                variant.require_tracked()
                product.set_stock(variant.id, variant.reserved + units, at=self.now())
            await commit_edits(uow)
        return product


async def _get_at_version(uow: UnitOfWork, product_id: ProductId, expected: int | None) -> Product:
    product = await uow.products.get(product_id)
    expect_version(product.version, expected)
    return product


def _skus(products: Iterable[Product]) -> list[str]:
    return [variant.sku for product in products for variant in product.variants]


def _reject_duplicate_skus(products: Iterable[Product]) -> None:
    seen: set[str] = set()
    for sku in _skus(products):
        if sku in seen:
            raise SkuTaken([sku])
        seen.add(sku)
