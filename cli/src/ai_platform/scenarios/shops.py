"""Shop definitions for scenarios: the demo shop, or a ``NAME.shop.yaml`` file."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta
from functools import cache
from pathlib import Path
from typing import Any

from pydantic import Field, ValidationError, model_validator

from ai_platform.demo import vouchers
from ai_platform.demo.delivery import DEMO_DELIVERY, SHOP_LOCATION
from ai_platform.demo.payments import DEMO_PAYMENT
from ai_platform.demo.shop import DemoOptions, kopi_braga
from ai_platform.errors import CommandFailed
from ai_platform.scenarios.scenario import StrictModel, documents, problem_of
from ai_platform.scenarios.vouchers import TaxSpec, VoucherSpec
from commerce_agent.domain.entities.product import ProductDraft, VariantDraft
from commerce_agent.domain.entities.tenant import ShopProfile
from commerce_agent.domain.services.delivery.rules import Area, DeliveryRules, OutsideArea, Zone
from commerce_agent.domain.services.pricing import DistanceTier, ShippingRule
from commerce_agent.domain.value_objects.delivery import Location
from commerce_agent.domain.value_objects.payments import CodRule, PaymentMethod, PaymentSettings
from shared.kernel.money import Money


class VariantSpec(StrictModel):
    sku: str
    name: str = ""
    price: int
    """In minor units of the shop's currency: whole rupiah."""
    stock: int = 100
    weight_grams: int = 0


class ProductSpec(StrictModel):
    """A product with ``variants``, or with the fields of a single variant inline."""

    name: str
    category: str = ""
    description: str = ""
    variants: tuple[VariantSpec, ...]
    options: tuple[DemoOptions, ...] = ()

    @model_validator(mode="before")
    @classmethod
    def _has_one_variant(cls, fields: Any) -> Any:
        if not isinstance(fields, dict) or "variants" in fields:
            return fields
        own = {
            name: fields[name]
            for name in ("sku", "price", "stock", "weight_grams")
            if name in fields
        }
        return {name: value for name, value in fields.items() if name not in own} | {
            "variants": [own]
        }


class ZoneSpec(StrictModel):
    name: str
    places: tuple[str, ...]
    fee: int
    fee_per_kg: int = 0

    def zone(self) -> Zone:
        area = Area.parse(self.places)
        return Zone(name=self.name, area=area, fee=self.fee, fee_per_kg=self.fee_per_kg)


class ShippingSpec(StrictModel):
    flat_fee: int = 0
    free_from: int | None = None
    pick_up: bool = True
    service_fee: int = 0
    origin: tuple[float, float] | None = None
    """Latitude and longitude."""
    by_kilometres: Mapping[float, int] = Field(default_factory=dict)
    """Fees by maximum distance in kilometres."""
    area: tuple[str, ...] = ()
    outside: OutsideArea = OutsideArea.DECLINE
    zones: tuple[ZoneSpec, ...] = ()
    lead_minutes: int | None = None
    """If set, customers can choose a time."""
    like_demo: bool = False
    """Take the demo shop's zones, couriers and lead time instead."""

    def delivery_rules(self) -> DeliveryRules:
        if self.like_demo:
            return DEMO_DELIVERY
        return DeliveryRules(
            area=Area.parse(self.area),
            outside=self.outside,
            zones=tuple(each.zone() for each in self.zones),
            takes_times=self.lead_minutes is not None,
            lead_time=timedelta(minutes=self.lead_minutes or 0),
        )


class PaymentSpec(StrictModel):
    """Payment methods, with the demo shop's bank account and QRIS code."""

    methods: tuple[PaymentMethod, ...] = (PaymentMethod.LINK,)
    unique_amount: bool = False
    cod_fee: int = 0
    cod_limit: int | None = None
    cod_area: tuple[str, ...] = ()

    @property
    def settings(self) -> PaymentSettings:
        cod = CodRule(fee=self.cod_fee, limit=self.cod_limit, area=Area.parse(self.cod_area))
        return replace(
            DEMO_PAYMENT, methods=self.methods, unique_amount=self.unique_amount, cod=cod
        )


class ShopSpec(StrictModel):
    name: str
    language: str = "id"
    about: str = ""
    address: str = ""
    hours: str = ""
    policies: tuple[str, ...] = ()
    shipping: ShippingSpec = ShippingSpec()
    payment: PaymentSpec | None = None
    synonyms: Mapping[str, tuple[str, ...]] = Field(default_factory=dict)
    products: tuple[ProductSpec, ...] = Field(min_length=1)
    faq: Mapping[str, str] = Field(default_factory=dict)
    """Answers by question."""
    tax: TaxSpec = TaxSpec()
    vouchers: Mapping[str, VoucherSpec] = Field(default_factory=dict)
    """Terms by code."""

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
    """Return the demo shop, or the shop defined in ``folder/NAME.shop.yaml``.

    Raises:
        CommandFailed: the file is missing or invalid.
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
        shipping=ShippingSpec(origin=SHOP_LOCATION, like_demo=True),
        payment=PaymentSpec(
            methods=DEMO_PAYMENT.methods,
            cod_fee=DEMO_PAYMENT.cod.fee,
            cod_limit=DEMO_PAYMENT.cod.limit,
        ),
        synonyms=shop.synonyms,
        faq=dict(shop.faq),
        vouchers={
            vouchers.CODE: VoucherSpec(
                percent_off=vouchers.PERCENT_OFF, min_spend=vouchers.MIN_SPEND
            )
        },
        products=tuple(
            ProductSpec(
                name=product.name,
                category=product.category,
                description=product.description,
                options=product.options,
                variants=tuple(
                    VariantSpec(
                        sku=v.sku,
                        name=v.name,
                        price=v.price,
                        stock=v.stock,
                        weight_grams=v.weight_grams,
                    )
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
        option_groups=[each.group() for each in product.options],
        variants=[
            VariantDraft(
                sku=variant.sku,
                name=variant.name,
                price=Money(variant.price, "IDR"),
                on_hand=variant.stock,
                weight_grams=variant.weight_grams,
            )
            for variant in product.variants
        ],
    )
