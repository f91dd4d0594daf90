"""Accessors for the products and variants in tool results."""

import re
from collections.abc import Mapping
from typing import Any, TypeAlias

from offline_model.dialogue import Result

Product: TypeAlias = Mapping[str, Any]
Variant: TypeAlias = Mapping[str, Any]


def products_of(result: Result | None) -> list[Product]:
    if result is None or result.failed:
        return []
    found = result.data.get("products")
    return [each for each in found if isinstance(each, Mapping)] if isinstance(found, list) else []


def variants_of(product: Product) -> list[Variant]:
    found = product.get("variants")
    return [each for each in found if isinstance(each, Mapping)] if isinstance(found, list) else []


def name_of(product: Product) -> str:
    return str(product.get("name") or "")


def is_available(product: Product) -> bool:
    """Check whether any variant is available. Missing stock data counts as available."""
    variants = variants_of(product)
    if not variants:
        return product.get("available") is not False
    return any(each.get("available") is not False for each in variants)


def lowest_price(product: Product) -> int:
    """Return the lowest price, for comparison only. Replies show the tool's formatted price."""
    prices = [amount_of(str(each.get("price", ""))) for each in variants_of(product)]
    return min((price for price in prices if price is not None), default=0)


def amount_of(price: str) -> int | None:
    """Parse a price into whole units: ``Rp25.000`` is 25000 and ``$12.50`` is 12."""
    digits = re.sub(r"[.,]\d{1,2}(?!\d)", "", price)
    digits = re.sub(r"\D", "", digits)
    return int(digits) if digits else None
