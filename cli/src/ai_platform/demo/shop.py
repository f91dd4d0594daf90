"""The demo shop's data: profile, products and simulated customers."""

import hashlib
import json
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from importlib import resources
from typing import Any

from commerce_agent.domain.value_objects.options import OptionChoice, OptionGroup
from shared.kernel.money import Money


@dataclass(frozen=True, kw_only=True)
class DemoVariant:
    sku: str
    name: str
    price: int
    """Rupiah."""
    stock: int
    weight_grams: int = 0


@dataclass(frozen=True, kw_only=True)
class DemoOptions:
    name: str
    choices: Mapping[str, int]
    """Surcharges in rupiah, by name."""
    required: bool = False
    multiple: bool = False

    def group(self) -> OptionGroup:
        choices = tuple(
            OptionChoice(name=name, surcharge=Money(surcharge, "IDR"))
            for name, surcharge in self.choices.items()
        )
        return OptionGroup(
            name=self.name, choices=choices, required=self.required, multiple=self.multiple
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


@dataclass(frozen=True, kw_only=True)
class DemoCustomer:
    name: str
    phone: str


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


@cache
def kopi_braga() -> DemoShop:
    """Return the demo shop, a coffee and bakery shop in Bandung."""
    text = resources.files("ai_platform.demo").joinpath("data/kopi_braga.json").read_text("utf-8")
    data = json.loads(text)
    policies = tuple(data["shop"].pop("policies"))
    return DemoShop(
        **data["shop"],
        policies=policies,
        products=tuple(_product(entry, data["options"]) for entry in data["products"]),
        customers=tuple(DemoCustomer(**entry) for entry in data["customers"]),
        synonyms={word: tuple(means) for word, means in data["synonyms"].items()},
        faq=tuple((entry["question"], entry["answer"]) for entry in data["faq"]),
        fingerprint=hashlib.sha256(text.encode()).hexdigest()[:16],
    )


def _product(entry: dict[str, object], options: Mapping[object, Any]) -> DemoProduct:
    fields = dict(entry)
    picture, variants = fields.pop("picture"), fields.pop("variants")
    assert isinstance(picture, dict)
    assert isinstance(variants, list)
    return DemoProduct(
        **fields,  # type: ignore[arg-type]
        picture=Illustration(**picture),
        variants=tuple(DemoVariant(**variant) for variant in variants),
        options=tuple(DemoOptions(**each) for each in options.get(entry["category"], ())),
    )
