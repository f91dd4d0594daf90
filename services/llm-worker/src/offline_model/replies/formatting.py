"""Formatting of replies and of the products in them, using only data from tool results."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from offline_model.policy.naming import (
    Product,
    Variant,
    amount_of,
    is_available,
    is_cut,
    values_of,
    variants_of,
)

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
    name = f"**{product.get('name', '')}**"
    variants = variants_of(product)
    has_two_axes = all(len(values_of(each)) == 2 for each in variants)
    gone = [each for each in variants if each.get("available") is False]
    if len(variants) > MAX_PRODUCTS and len(gone) < len(variants) and has_two_axes:
        rows = [
            f"- {value}: {', '.join(values_of(each)[-1] for each in kinds)}"
            for value, kinds in by_first_axis([v for v in variants if v not in gone]).items()
        ]
        text = "\n".join((line(product, words), *rows, *(_stock_row(v, words) for v in gone)))
    elif len(variants) > 1:
        rows = [f"- {_variant(each, words)}" for each in variants]
        text = "\n".join((name, *rows))
    else:
        text = name + "".join(
            f" {v.get('name', '')}".rstrip() + f" – {v['price']}" for v in variants
        )
    about = str(product.get("description") or "").strip()
    return f"{text}\n{about}" if description and about else text


def stock(data: Mapping[str, Any], words: Phrases) -> str:
    """Format a product's stock, with prices because the customer probably wants to buy."""
    name = f"**{data.get('name', '')}**"
    variants = variants_of(data)
    if not is_available(data) or data.get("stock") == 0:
        kinds = f" {variants[0].get('name') or ''}" if len(variants) == 1 else ""
        return words["out_of_stock"].format(product=f"{name}{kinds}".rstrip())
    if len(variants) > 1:
        rows = [_stock_row(each, words) for each in variants]
        return "\n".join((words["stock_head"].format(product=name), *rows))
    [one] = variants
    full = f"{name} {one.get('name') or ''}".strip()
    return words["in_stock_number"].format(product=full, stock=one["stock"], price=one["price"])


def categories(products: Sequence[Product], data: Mapping[str, Any]) -> list[str]:
    """Return the categories that the tool lists, else those of the products."""
    listed = data.get("categories")
    found = listed if isinstance(listed, list) else [each.get("category") for each in products]
    return list(dict.fromkeys(str(each) for each in found if each))[:MAX_PRODUCTS]


def by_first_axis(variants: Sequence[Variant], at: int = 1) -> dict[str, list[Variant]]:
    """Group variants by their leading values, up to the first axis on which they differ."""
    groups: dict[str, list[Variant]] = {}
    for each in variants:
        groups.setdefault(" / ".join(values_of(each)[:at]), []).append(each)
    is_last = len(groups) > 1 or at >= len(values_of(variants[0]))
    return groups if is_last else by_first_axis(variants, at + 1)


def _stock_row(variant: Mapping[str, Any], words: Phrases) -> str:
    amount = variant.get("stock")
    is_sold_out = variant.get("available") is False or amount == 0 or amount is None
    key = "stock_line_none" if is_sold_out else "stock_line"
    return words[key].format(
        variant=variant.get("name", ""), stock=amount, price=variant.get("price", "")
    )


def _variant(variant: Mapping[str, Any], words: Phrases) -> str:
    text = f"{variant.get('name', '')}: {variant.get('price', '')}"
    is_sold_out = variant.get("available") is False
    return f"{text} {words['sold_out_mark']}" if is_sold_out else text


def _prices(product: Product, words: Phrases) -> str:
    if is_cut(product):
        return str(product.get("price", ""))
    variants = [each for each in variants_of(product) if each.get("price")]
    prices = list(dict.fromkeys(str(each["price"]) for each in variants))
    if len(prices) <= 1:
        return "".join(prices)
    if len(variants) <= _MAX_VARIANTS_IN_LINE:
        return " · ".join(f"{each.get('name', '')} {each['price']}".strip() for each in variants)
    lowest = min(prices, key=lambda price: amount_of(price) or 0)
    return words["from_price"].format(price=lowest)


_SENTENCE_ENDS = (".", "!", "?", "🙏", "😊", "👋")


class Reply:
    """A reply built from named templates. Only the last question asked is sent."""

    def __init__(self, words: Mapping[str, str]) -> None:
        self.words = words
        self.parts: list[str] = []
        self.question: str | None = None

    @property
    def is_empty(self) -> bool:
        return not self.parts and self.question is None

    def say(self, key: str, **values: object) -> None:
        self.parts.append(self.words[key].format(**values))

    def ask(self, key: str, **values: object) -> None:
        self.question = self.words[key].format(**values)

    def text(self, greeting: str) -> str:
        """Join the parts in order, without duplicates."""
        parts = [greeting] if greeting else []
        parts += dict.fromkeys(self.parts)
        return "\n\n".join(_paragraphs([*parts, *([self.question] if self.question else [])]))


def _paragraphs(parts: Sequence[str]) -> Iterator[str]:
    """Join short sentences into one paragraph; lists and long parts get their own."""
    line: list[str] = []
    for part in parts:
        if "\n" not in part and len(part) <= 160 and part.endswith(_SENTENCE_ENDS):
            line.append(part)
            continue
        if line:
            yield " ".join(line)
            line = []
        yield part
    if line:
        yield " ".join(line)
