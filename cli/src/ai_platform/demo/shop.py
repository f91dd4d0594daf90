"""The demo shops' descriptions: profile, delivery, products and simulated customers."""

import hashlib
import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from importlib import resources
from typing import Any, Final

from commerce_agent.domain.value_objects.catalogue.options import OptionChoice, OptionGroup
from shared.kernel.money import Money

COLOUR: Final = "Warna"
SIZE: Final = "Ukuran"


@dataclass(frozen=True, kw_only=True)
class DemoVariant:
    sku: str
    name: str
    price: int
    """Rupiah."""
    stock: int
    weight_grams: int = 0
    attributes: Mapping[str, str] = field(default_factory=dict)
    track_stock: bool = True
    cost: int | None = None
    quantity_prices: Mapping[int, int] = field(default_factory=dict)
    """Unit prices by the quantity from which they apply."""
    unit: str = ""
    steps: int = 1
    """The steps in one unit. Prices, cost, stock and weight are those of steps."""


@dataclass(frozen=True, kw_only=True)
class DemoOptions:
    name: str
    choices: Mapping[str, int]
    """Surcharges in rupiah, by name."""
    required: bool = False
    multiple: bool = False
    by_count: bool = False

    def group(self) -> OptionGroup:
        choices = tuple(
            OptionChoice(name=name, surcharge=Money(surcharge, "IDR"))
            for name, surcharge in self.choices.items()
        )
        return OptionGroup(
            name=self.name,
            choices=choices,
            required=self.required,
            multiple=self.multiple,
            by_count=self.by_count,
        )


@dataclass(frozen=True, kw_only=True)
class Illustration:
    """The input of `images.draw`: a motif in two colours."""

    motif: str
    colour: str
    accent: str


@dataclass(frozen=True, kw_only=True)
class DemoProduct:
    code: str
    """The base name of the image file."""
    name: str
    category: str
    description: str
    picture: Illustration
    variants: tuple[DemoVariant, ...]
    options: tuple[DemoOptions, ...] = ()
    colours: Mapping[str, str] = field(default_factory=dict)
    """The colour to draw for each value of the colour axis."""
    lead_days: int = 0
    min_quantity: int = 1
    deposit_percent: int | None = None

    @property
    def illustrations(self) -> Mapping[str, Illustration]:
        """An illustration for each colour, or a single one under an empty name."""
        each = {name: replace(self.picture, colour=rgb) for name, rgb in self.colours.items()}
        return each or {"": self.picture}

    def image_name(self, colour: str = "") -> str:
        return "-".join([self.code, *colour.lower().split()]) + ".jpg"


@dataclass(frozen=True, kw_only=True)
class DemoZone:
    name: str
    cities: Sequence[str]
    fee: int
    fee_per_kg: int = 0
    is_fallback: bool = False


@dataclass(frozen=True, kw_only=True)
class DemoDelivery:
    location: tuple[float, float] = (-6.9175, 107.6091)
    city: str = "Bandung"
    postal_code: str = "40111"
    couriers: Sequence[str] = ("jne",)
    default_grams: int = 300
    zones: tuple[DemoZone, ...] = ()
    lead_minutes: int | None = None
    """If set, customers can choose a time."""


@dataclass(frozen=True, kw_only=True)
class DemoCustomer:
    name: str
    phone: str
    price_list: str | None = None


@dataclass(frozen=True, kw_only=True)
class DemoShop:
    slug: str
    name: str
    about: str
    address: str
    hours: str
    policies: tuple[str, ...]
    products: tuple[DemoProduct, ...]
    customers: tuple[DemoCustomer, ...]
    synonyms: Mapping[str, tuple[str, ...]]
    """Customers' search terms, mapped to the catalogue's words."""
    fingerprint: str
    """Changes when the data does."""
    faq: tuple[tuple[str, str], ...] = ()
    """Questions with their answers."""
    delivery: DemoDelivery = DemoDelivery()
    price_lists: Mapping[str, int] = field(default_factory=dict)
    """The percentage that each list takes off, by name."""
    first_skus: tuple[str, ...] = ()
    """Their products lead the public catalogue."""
    ai_tests: tuple[tuple[tuple[str, ...], Mapping[str, Any]], ...] = ()
    """A customer's messages, with the fields of the `Ending` that they must have."""


def kopi_braga() -> DemoShop:
    """Return the first demo shop, a coffee and bakery shop in Bandung."""
    return _read("kopi_braga")


def sekar_busana() -> DemoShop:
    """Return the second demo shop, a clothes shop in Solo."""
    return _read("sekar_busana")


def demo_shops() -> Mapping[str, DemoShop]:
    """Return the demo shops by slug, the coffee shop first."""
    return {shop.slug: shop for shop in (kopi_braga(), sekar_busana())}


@cache
def _read(name: str) -> DemoShop:
    text = resources.files("ai_platform.demo").joinpath(f"data/{name}.json").read_text("utf-8")
    data = json.loads(text)
    policies = tuple(data["shop"].pop("policies"))
    delivery = data["delivery"]
    zones = tuple(DemoZone(**zone) for zone in delivery.pop("zones"))
    return DemoShop(
        **data["shop"],
        policies=policies,
        delivery=DemoDelivery(location=tuple(delivery.pop("location")), zones=zones, **delivery),
        products=tuple(_product(entry, data) for entry in data["products"]),
        customers=tuple(DemoCustomer(**entry) for entry in data["customers"]),
        synonyms={word: tuple(meanings) for word, meanings in data["synonyms"].items()},
        faq=tuple((entry["question"], entry["answer"]) for entry in data["faq"]),
        price_lists=data.get("price_lists", {}),
        first_skus=tuple(data.get("first_skus", ())),
        ai_tests=tuple((tuple(test["messages"]), test["expected"]) for test in data["ai_tests"]),
        fingerprint=hashlib.sha256(text.encode()).hexdigest()[:16],
    )


def _product(entry: dict[str, Any], shop: Mapping[str, Any]) -> DemoProduct:
    """Read a product that has either a list of ``variants`` or a ``grid`` of colours and sizes."""
    illustration = entry.pop("picture")
    grid = entry.pop("grid", None)
    colours = {name: shop["colours"][name] for name in grid["stock"]} if grid else {}
    variants = _grid(grid) if grid else (DemoVariant(**each) for each in entry.pop("variants"))
    options = shop.get("options", {}).get(entry["category"], ())
    return DemoProduct(
        **entry,
        picture=Illustration(**{"colour": next(iter(colours.values()), "")} | illustration),
        variants=tuple(variants),
        options=tuple(DemoOptions(**each) for each in options),
        colours=colours,
    )


def _grid(grid: Mapping[str, Any]) -> Iterator[DemoVariant]:
    """Yield a variant for each colour and size.

    ``sizes`` holds surcharges. ``stock`` holds each colour's counts in the order of the sizes, or
    null if it is made to order.
    """
    for colour, counts in grid["stock"].items():
        for position, (size, surcharge) in enumerate(grid.get("sizes", {"": 0}).items()):
            attributes = {COLOUR: colour} | ({SIZE: size} if size else {})
            yield DemoVariant(
                sku="-".join(filter(None, (grid["sku"], colour[:3].upper(), size))),
                name=" / ".join(attributes.values()),
                price=grid["price"] + surcharge,
                stock=counts[position] if counts else 0,
                weight_grams=grid["weight_grams"],
                attributes=attributes,
                track_stock=counts is not None,
                cost=grid["cost"],
                quantity_prices={
                    int(quantity): price + surcharge
                    for quantity, price in grid.get("quantity_prices", {}).items()
                },
            )
