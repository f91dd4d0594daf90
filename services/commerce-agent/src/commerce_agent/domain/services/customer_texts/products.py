"""Localized texts about products: one that staff present, and the price list."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import Final, NamedTuple

from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from shared.kernel.money import Money, Price

_MAX_NAMES_LENGTH: Final = 160
"""The most characters for the variants of one product. Longer ones are summed up."""
_MAX_CATEGORIES: Final = 30
_TEXTS: Final = {
    "id": {
        "head": "📋 *Daftar harga*",
        "other": "Lainnya",
        "sold_out": "habis",
        "sold_out_today": "habis hari ini",
        "holds": "isi",
        "some_sold_out": "sebagian habis",
        "minimum": "min. {quantity}",
        "step": "beli {quantity}+ {price}",
        "more": "Masih ada {count} produk lain. Sebut saja yang dicari.",
        "page": "Daftar lengkapnya: {url}",
        "categories": "📋 *Kategori produk kami*",
        "more_categories": "dan {count} lainnya",
        "which": "Mau daftar harga yang mana?",
    },
    "en": {
        "head": "📋 *Price list*",
        "other": "Other",
        "sold_out": "sold out",
        "sold_out_today": "sold out today",
        "holds": "of",
        "some_sold_out": "some sold out",
        "minimum": "min. {quantity}",
        "step": "{price}{each} for {quantity}+",
        "more": "There are {count} more. Just say what you are looking for.",
        "page": "The full list: {url}",
        "categories": "📋 *Our categories*",
        "more_categories": "and {count} more",
        "which": "Which one would you like the prices of?",
    },
}


@dataclass(frozen=True, slots=True, kw_only=True)
class ListedProduct:
    """A product in the price list."""

    name: str
    category: str
    prices: Mapping[str, Sequence[str]]
    """Each `price_text` with the names of its variants, the cheapest first."""
    axes: Sequence[Sequence[str]]
    """The values to choose from, such as the colours and the sizes."""
    sold_out: Sequence[str]
    in_stock: bool
    min_quantity: int
    quantity_prices: Sequence[QuantityPrice]
    """Empty unless all variants have the same."""
    unit: Unit = NO_UNIT
    """Set if all variants have the same."""
    minimum_unit: Unit = NO_UNIT
    sold_out_today: bool = False
    """True if all that is sold out is so only for today."""


class ShownVariant(NamedTuple):
    """A variant in a product's text. The price is that of one step."""

    name: str
    price: Price
    in_stock: bool
    unit: Unit = NO_UNIT
    content: str = ""
    """The formatted content of a pack."""
    sold_out_today: bool = False


def price_text(variant: ShownVariant, language: str) -> str:
    """Format the price of a whole unit, with a pack's content: ``Rp118.000/dus isi 40 pcs``."""
    price = variant.unit.format_price(variant.price, language)
    return f"{price} {_words(language)['holds']} {variant.content}" if variant.content else price


def product_text(
    name: str,
    description: str,
    variants: Sequence[ShownVariant | tuple[str, Money, bool]],
    language: str,
) -> str:
    """Format a product in Markdown."""
    prices = [_variant_line(ShownVariant(*variant), language) for variant in variants]
    return "\n".join(line for line in (f"**{name}**", description, *prices) if line)


def price_list_text(
    products: Sequence[ListedProduct], language: str, *, left_out: int = 0, url: str = ""
) -> str:
    """Format products by category, one per line. The page at ``url`` has those ``left_out``."""
    words = _words(language)
    ordered = sorted(products, key=lambda e: (not e.category, e.category, e.name.casefold()))
    has_categories = any(product.category for product in products)
    lines = [words["head"]]
    for category, members in groupby(ordered, key=lambda product: product.category):
        if has_categories:
            lines += ["", f"*{category or words['other']}*"]
        lines += [_product_line(product, language) for product in members]

    if left_out:
        lines += ["", words["more"].format(count=left_out), *_page_line(url, language)]
    return "\n".join(lines)


def categories_text(categories: Sequence[str], language: str, url: str = "") -> str:
    """Format the answer of a shop whose price list is too long for one message."""
    words = _words(language)
    lines = [words["categories"], *(f"• {name}" for name in categories[:_MAX_CATEGORIES])]
    if len(categories) > _MAX_CATEGORIES:
        lines.append(words["more_categories"].format(count=len(categories) - _MAX_CATEGORIES))
    return "\n".join((*lines, *_page_line(url, language), words["which"]))


def _variant_line(variant: ShownVariant, language: str) -> str:
    line = ": ".join(filter(None, (variant.name, price_text(variant, language))))
    sold_out = _words(language)["sold_out_today" if variant.sold_out_today else "sold_out"]
    return line if variant.in_stock else f"{line} ({sold_out})"


def _product_line(product: ListedProduct, language: str) -> str:
    remarks = "; ".join(_remarks(product, language))
    line = f"• {product.name}{_prices(product)}"
    return f"{line} ({remarks})" if remarks else line


def _prices(product: ListedProduct) -> str:
    """Format each price with its variants, or else the one price or the range."""
    prices = product.prices
    by_variant = "; ".join(f"{', '.join(names)} {price}" for price, names in prices.items())
    if len(prices) > 1 and len(by_variant) <= _MAX_NAMES_LENGTH:
        return f" – {by_variant}"

    lowest, *higher = prices
    span = f"{lowest}–{higher[-1]}" if higher else lowest
    choices = "; ".join(", ".join(values) for values in product.axes)
    return f" ({choices}) – {span}" if 0 < len(choices) <= _MAX_NAMES_LENGTH else f" – {span}"


def _remarks(product: ListedProduct, language: str) -> Iterator[str]:
    words = _words(language)
    unit = product.unit
    sold_out = words["sold_out_today" if product.sold_out_today else "sold_out"]
    if not product.in_stock:
        yield sold_out
        return
    if product.min_quantity > 1:
        minimum = product.minimum_unit.format(product.min_quantity, language)
        yield words["minimum"].format(quantity=minimum)
    for step in product.quantity_prices:
        yield words["step"].format(
            quantity=unit.number(step.min_quantity, language),
            price=unit.format_price(step.price, language),
            each="" if unit.name else " each",
        )
    if names := ", ".join(product.sold_out):
        is_short = len(names) <= _MAX_NAMES_LENGTH
        yield f"{sold_out}: {names}" if is_short else words["some_sold_out"]


def _page_line(url: str, language: str) -> Iterator[str]:
    if url:
        yield _words(language)["page"].format(url=url)


def _words(language: str) -> dict[str, str]:
    return _TEXTS.get(language, _TEXTS["id"])
