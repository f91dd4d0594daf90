"""Shop definitions for scenarios: a demo shop, or a ``NAME.shop.yaml`` file."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta
from functools import cache
from pathlib import Path
from typing import Any, Final

from pydantic import Field, ValidationError, field_validator, model_validator

from ai_platform.demo import vouchers
from ai_platform.demo.delivery import delivery_rules
from ai_platform.demo.drafts import draft_of
from ai_platform.demo.payments import DEMO_PAYMENT, payment_of
from ai_platform.demo.shop import DemoOptions, DemoShop, demo_shops
from ai_platform.errors import CommandFailed
from ai_platform.scenarios.scenario import StrictModel, documents, problem_of
from ai_platform.scenarios.vouchers import TaxSpec, VoucherSpec
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.entities.tenant import ShopProfile
from commerce_agent.domain.services.delivery.rules import Area, DeliveryRules, OutsideArea, Zone
from commerce_agent.domain.value_objects.catalogue.units import Pack, Unit
from commerce_agent.domain.value_objects.delivery import Location
from commerce_agent.domain.value_objects.orders.shipping_rule import DistanceTier, ShippingRule
from commerce_agent.domain.value_objects.payment_settings import CodRule, PaymentSettings
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.demo import COFFEE_SHOP
from shared.kernel.money import Money

EXAM_FOLDER: Final = Path(__file__).parent / "exam" / "data"
"""The cases of the exam, and its shops, which any scenario may use."""


class VariantSpec(StrictModel):
    sku: str
    name: str = ""
    price: int
    """In minor units of the shop's currency: whole rupiah."""
    stock: int = 100
    weight_grams: int = 0
    unit: str = ""
    """Such as kg. The price and the stock are those of whole units."""
    order_steps: int = 1
    """The smallest orders in one unit: 20 sells a kilo in steps of 50 grams."""
    pack: Pack | None = None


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
            for name in (VariantSpec.model_fields.keys() - {"name"}) & fields.keys()
        }
        return {name: value for name, value in fields.items() if name not in own} | {
            "variants": [own]
        }


class ZoneSpec(StrictModel):
    name: str
    places: tuple[str, ...]
    fee: int
    fee_per_kg: int = 0
    free_from: int | None = None

    def zone(self) -> Zone:
        area = Area.parse(self.places)
        return Zone(area=area, **self.model_dump(exclude={"places"}))


class ShippingSpec(StrictModel):
    flat_fee: int | None = None
    free_from: int | None = None
    pick_up: bool = True
    delivers: bool = True
    service_fee: int = 0
    origin: tuple[float, float] | None = None
    """Latitude and longitude."""
    by_kilometres: Mapping[float, int] = Field(default_factory=dict)
    """Fees by maximum distance in kilometres."""
    free_by_kilometres: Mapping[float, int] = Field(default_factory=dict)
    """The subtotal from which one of those distances is free."""
    area: tuple[str, ...] = ()
    outside: OutsideArea = OutsideArea.DECLINE
    zones: tuple[ZoneSpec, ...] = ()
    lead_minutes: int | None = None
    """If set, customers can choose a time."""
    like_demo: bool | str = False
    """Take that demo shop's zones, couriers and lead time instead; true for the coffee shop's."""

    @field_validator("like_demo")
    @classmethod
    def _names_a_demo_shop(cls, value: bool | str) -> bool | str:
        if isinstance(value, str) and value not in demo_shops():
            raise ValueError(f"must be true, false or one of {', '.join(demo_shops())}")
        return value

    def delivery_rules(self) -> DeliveryRules:
        if self.like_demo:
            slug = COFFEE_SHOP if self.like_demo is True else self.like_demo
            return delivery_rules(demo_shops()[slug])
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
    holder: str = DEMO_PAYMENT.bank_accounts[0].holder

    @property
    def settings(self) -> PaymentSettings:
        cod = CodRule(fee=self.cod_fee, limit=self.cod_limit, area=Area.parse(self.cod_area))
        return replace(
            payment_of(self.holder), methods=self.methods, unique_amount=self.unique_amount, cod=cod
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
            delivers=rule.delivers,
            service_fee=rule.service_fee,
            origin=Location(*rule.origin) if rule.origin else None,
            tiers=tuple(
                DistanceTier(reach, fee, rule.free_by_kilometres.get(reach))
                for reach, fee in rule.by_kilometres.items()
            ),
        )

    def drafts(self) -> list[ProductDraft]:
        return [_draft(product) for product in self.products]


class DemoShopSpec(ShopSpec):
    """A demo shop, whose products and prices have more terms than a shop file can give."""

    slug: str

    def drafts(self) -> list[ProductDraft]:
        return [draft_of(each, with_images=False) for each in demo_shops()[self.slug].products]


@cache
def shop_of(name: str, folder: Path) -> ShopSpec:
    """Return a demo shop, the shop defined in ``folder/NAME.shop.yaml``, or one of the exam.

    Raises:
        CommandFailed: the file is missing or invalid.
    """
    if name in demo_shops():
        return _demo_shop(demo_shops()[name])
    file = folder / f"{name}.shop.yaml"
    if not file.exists():
        if (EXAM_FOLDER / file.name).exists():
            return shop_of(name, EXAM_FOLDER)
        raise CommandFailed(f"There is no shop {name}: neither the demo shop nor {file}")
    try:
        return ShopSpec.model_validate(documents(file)[0])
    except ValidationError as error:
        raise CommandFailed(f"{file}: {problem_of(error)}") from error


def _demo_shop(shop: DemoShop) -> ShopSpec:
    return DemoShopSpec(
        slug=shop.slug,
        name=shop.name,
        about=shop.about,
        address=shop.address,
        hours=shop.hours,
        policies=shop.policies,
        shipping=ShippingSpec(origin=shop.delivery.location, like_demo=shop.slug),
        payment=PaymentSpec(
            methods=DEMO_PAYMENT.methods,
            cod_fee=DEMO_PAYMENT.cod.fee,
            cod_limit=DEMO_PAYMENT.cod.limit,
            holder=shop.name,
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
                on_hand=0 if variant.pack else variant.stock,
                weight_grams=variant.weight_grams,
                unit=Unit(variant.unit, order_steps=variant.order_steps),
                pack=variant.pack,
            )
            for variant in product.variants
        ],
    )
