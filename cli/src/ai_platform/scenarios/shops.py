"""The shops of scenarios: the demo shop, or a small catalogue of their own beside them."""

from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any

from pydantic import Field, ValidationError, model_validator

from ai_platform.demo.shop import kopi_braga
from ai_platform.errors import CommandFailed
from ai_platform.scenarios.scenario import StrictModel, documents, problem_of
from commerce_agent.domain.entities.product import ProductDraft, VariantDraft
from commerce_agent.domain.entities.tenant import ShopProfile
from commerce_agent.domain.services.pricing import DistanceTier, ShippingRule
from commerce_agent.domain.value_objects.delivery import Location
from shared.kernel.money import Money


class VariantSpec(StrictModel):
    sku: str
    name: str = ""
    price: int
    """In minor units of the shop's currency: whole rupiah."""
    stock: int = 100


class ProductSpec(StrictModel):
    """With ``variants``, or with the fields of its only one."""

    name: str
    category: str = ""
    description: str = ""
    variants: tuple[VariantSpec, ...]

    @model_validator(mode="before")
    @classmethod
    def _has_one_variant(cls, written: Any) -> Any:
        if not isinstance(written, dict) or "variants" in written:
            return written
        own = {name: written[name] for name in ("sku", "price", "stock") if name in written}
        return {name: value for name, value in written.items() if name not in own} | {
            "variants": [own]
        }


class ShippingSpec(StrictModel):
    flat_fee: int = 0
    free_from: int | None = None
    pick_up: bool = True
    service_fee: int = 0
    origin: tuple[float, float] | None = None
    """Latitude and longitude."""
    by_kilometres: Mapping[float, int] = Field(default_factory=dict)
    """The fee for everything up to so many kilometres."""


class ShopSpec(StrictModel):
    name: str
    language: str = "id"
    about: str = ""
    address: str = ""
    hours: str = ""
    policies: tuple[str, ...] = ()
    shipping: ShippingSpec = ShippingSpec()
    synonyms: Mapping[str, tuple[str, ...]] = Field(default_factory=dict)
    products: tuple[ProductSpec, ...] = Field(min_length=1)

    @property
    def profile(self) -> ShopProfile:
        return ShopProfile(
            about=self.about, address=self.address, hours=self.hours, policies=self.policies
        )

    @property
    def shipping_rule(self) -> ShippingRule:
        rule = self.shipping
        return ShippingRule(
            flat_fee=rule.flat_fee,
            free_from=rule.free_from,
            pick_up=rule.pick_up,
            service_fee=rule.service_fee,
            origin=Location(*rule.origin) if rule.origin else None,
            tiers=tuple(DistanceTier(reach, fee) for reach, fee in rule.by_kilometres.items()),
        )

    def drafts(self) -> list[ProductDraft]:
        return [_draft(product) for product in self.products]


@cache
def shop_of(name: str, folder: Path) -> ShopSpec:
    """The demo shop, or the one of ``folder/NAME.shop.yaml``.

    Raises:
        CommandFailed: there is no such file, or it cannot be understood.
    """
    if name == kopi_braga().slug:
        return _demo_shop()
    file = folder / f"{name}.shop.yaml"
    if not file.exists():
        raise CommandFailed(f"There is no shop {name}: neither the demo shop nor {file}")
    try:
        return ShopSpec.model_validate(documents(file)[0])
    except ValidationError as error:
        raise CommandFailed(f"{file}: {problem_of(error)}") from error


def _demo_shop() -> ShopSpec:
    shop = kopi_braga()
    return ShopSpec(
        name=shop.name,
        about=shop.about,
        address=shop.address,
        hours=shop.hours,
        policies=shop.policies,
        synonyms=shop.synonyms,
        products=tuple(
            ProductSpec(
                name=product.name,
                category=product.category,
                description=product.description,
                variants=tuple(
                    VariantSpec(sku=v.sku, name=v.name, price=v.price, stock=v.stock)
                    for v in product.variants
                ),
            )
            for product in shop.products
        ),
    )


def _draft(product: ProductSpec) -> ProductDraft:
    return ProductDraft(
        name=product.name,
        category=product.category,
        description=product.description,
        variants=[
            VariantDraft(
                sku=variant.sku,
                name=variant.name,
                price=Money(variant.price, "IDR"),
                on_hand=variant.stock,
            )
            for variant in product.variants
        ],
    )
