"""Formatting of products for customers, using only data from tool results."""

from collections.abc import Mapping, Sequence
from typing import Any

from offline_model.policy.products import Product, amount_of, is_available, variants_of

MAX_PRODUCTS = 8
_MAX_VARIANTS_IN_LINE = 3

Phrases = Mapping[str, str]


def line(product: Product, words: Phrases) -> str:
    """Format a product as one line: ``**Kopi Susu** – Panas Rp18.000 · Dingin Rp20.000``."""
    text = f"**{product.get('name', '')}**"
    if prices := _prices(product, words):
        text += f" – {prices}"
    return text if is_available(product) else f"{text} {words['sold_out_mark']}"


def numbered(products: Sequence[Product], words: Phrases, *, first: int = 1) -> str:
    return "\n".join(
        f"{position}. {line(product, words)}"
        for position, product in enumerate(products, start=first)
    )


def block(product: Product, words: Phrases, *, description: bool = True) -> str:
    """Format a product in full, with one line per variant and its description."""
    name, variants = f"**{product.get('name', '')}**", variants_of(product)
    if len(variants) > 1:
        rows = [f"- {_variant(each, words)}" for each in variants]
        text = "\n".join((name, *rows))
    else:
        kind = str(variants[0].get("name") or "") if variants else ""
        full = f"{name} {kind}".rstrip()
        text = f"{full} – {variants[0]['price']}" if _has_price(variants) else full
    about = str(product.get("description") or "").strip()
    return f"{text}\n{about}" if description and about else text


def stock(data: Mapping[str, Any], words: Phrases) -> str:
    """Format a `check_stock` result, with prices because the customer probably wants to buy."""
    name, variants = f"**{data.get('name', '')}**", variants_of(data)
    if not is_available(data) or data.get("stock") == 0:
        kinds = f" {variants[0].get('name') or ''}" if len(variants) == 1 else ""
        return words["out_of_stock"].format(product=f"{name}{kinds}".rstrip())
    if len(variants) > 1:
        rows = [_stock_row(each, words) for each in variants]
        return "\n".join((words["stock_head"].format(product=name), *rows))
    one = variants[0] if variants else data
    amount, price = one.get("stock"), one.get("price")
    if isinstance(amount, int) and price:
        full = f"{name} {one.get('name') or ''}".strip()
        return words["in_stock_number"].format(product=full, stock=amount, price=price)
    return words["in_stock"].format(product=name)


def categories(products: Sequence[Product], data: Mapping[str, Any]) -> list[str]:
    """Return the categories that the tool lists, else those of the products."""
    listed = data.get("categories")
    found = listed if isinstance(listed, list) else [each.get("category") for each in products]
    return list(dict.fromkeys(str(each) for each in found if each))[:MAX_PRODUCTS]


def _stock_row(variant: Mapping[str, Any], words: Phrases) -> str:
    amount = variant.get("stock")
    is_gone = variant.get("available") is False or amount == 0 or amount is None
    key = "stock_line_none" if is_gone else "stock_line"
    return words[key].format(
        variant=variant.get("name", ""), stock=amount, price=variant.get("price", "")
    )


def _has_price(variants: Sequence[Mapping[str, Any]]) -> bool:
    return bool(variants) and bool(variants[0].get("price"))


def _variant(variant: Mapping[str, Any], words: Phrases) -> str:
    text = f"{variant.get('name', '')}: {variant.get('price', '')}"
    gone = variant.get("available") is False
    return f"{text} {words['sold_out_mark']}" if gone else text


def _prices(product: Product, words: Phrases) -> str:
    variants = [each for each in variants_of(product) if each.get("price")]
    prices = list(dict.fromkeys(str(each["price"]) for each in variants))
    if len(prices) <= 1:
        return "".join(prices)
    if len(variants) <= _MAX_VARIANTS_IN_LINE:
        return " · ".join(f"{each.get('name', '')} {each['price']}".strip() for each in variants)
    lowest = min(prices, key=lambda price: amount_of(price) or 0)
    return words["from_price"].format(price=lowest)
