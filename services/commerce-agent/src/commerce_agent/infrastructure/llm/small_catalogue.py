"""A small catalogue in the system text, and its facts for the reply check."""

from collections.abc import Collection, Sequence
from functools import lru_cache
from itertools import groupby
from typing import Final

from commerce_agent.application.ports.turns.shop_agent import Turn
from commerce_agent.application.ports.turns.small_catalogue import ListedVariant
from commerce_agent.domain.services.text.untrusted import neutralize
from commerce_agent.domain.value_objects.catalogue.stock import StockMode
from commerce_agent.domain.value_objects.replies import ProductFact

_HEADING: Final = (
    "Products. Tools take a name with its variant in place of a code. Read the details of one"
    " marked * (options or terms), and search for anything else they ask for:"
)


def product_list(turn: Turn) -> str:
    """Return `product_lines` below the agent's instructions on them."""
    lines = product_lines(turn)
    return f"{_HEADING}\n{lines}" if lines else ""


def product_lines(turn: Turn) -> str:
    """Return the turn's catalogue as text, or nothing if that is too long."""
    lines = _lines(turn.background.catalogue, turn.shop.language)
    return lines if len(lines) <= turn.background.max_catalogue_length else ""


@lru_cache(maxsize=256)
def _lines(catalogue: tuple[ListedVariant, ...], language: str) -> str:
    """List names and prices. Stock counts are left out, so that a sale keeps the prompt cached."""
    products = groupby(catalogue, key=lambda each: each.product_id)
    return "\n".join(_product_line(list(variants), language) for _, variants in products)


def listed_facts(turn: Turn, *, besides: Collection[str]) -> tuple[ProductFact, ...]:
    """Return the prompt's products, except those named in ``besides``."""
    if turn.customer.has_price_list or not product_lines(turn):
        return ()
    return tuple(each for each in _facts(turn.background.catalogue) if each.name not in besides)


@lru_cache(maxsize=256)
def _facts(catalogue: tuple[ListedVariant, ...]) -> tuple[ProductFact, ...]:
    return tuple(map(_fact, catalogue))


def _fact(variant: ListedVariant) -> ProductFact:
    return ProductFact(
        name=variant.product,
        variant=variant.name,
        price=variant.unit.whole_price(variant.price).amount,
        stock=None if variant.stock is None else variant.unit.to_number(variant.stock),
        is_made_to_order=variant.stock_mode is StockMode.MADE_TO_ORDER,
        is_not_counted=variant.stock_mode is StockMode.NOT_COUNTED,
        unit=variant.unit,
        holds=variant.pack_unit.to_number(variant.pack_count),
    )


def _offer_text(variant: ListedVariant, language: str) -> str:
    unit = variant.unit
    remarks = []
    if unit.is_divisible:
        remarks.append(f"quantity in steps of {unit.step}")
    if variant.pack_count:
        remarks.append(f"holds {variant.pack_unit.format(variant.pack_count, language)}")
    if variant.stock == 0:
        lasts = variant.stock_mode is StockMode.COUNTED or variant.awaits_list
        remarks.append("sold out" if lasts else "sold out today")

    price = unit.format_price(variant.price, language)
    return f"{price} ({', '.join(remarks)})" if remarks else price


def _product_line(variants: Sequence[ListedVariant], language: str) -> str:
    names: dict[str, list[str]] = {}
    for variant in variants:
        names.setdefault(_offer_text(variant, language), []).append(variant.name)
    prices = "; ".join(f"{', '.join(each)} {price}" for price, each in names.items())
    mark = "*" if any(each.has_terms for each in variants) else ""
    return " ".join(neutralize(f"- {variants[0].product}{mark}: {prices}").split())
