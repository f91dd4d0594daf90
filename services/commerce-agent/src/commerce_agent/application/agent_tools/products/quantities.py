"""Converts between the model's quantities, which count whole units, and a variant's steps."""

import re
from collections.abc import Container, Iterable, Iterator, Sequence
from typing import Any

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.queries.product_queries import ProductRow, VariantRow
from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.domain.services.catalogue.stock_use import Goods, sellable_beside
from commerce_agent.domain.services.reply_check.vocabulary import content_words
from commerce_agent.domain.services.text import measures
from commerce_agent.domain.services.text.number_words import find_numbers
from commerce_agent.domain.value_objects.catalogue.units import QuantityNotInSteps, Unit, Units
from commerce_agent.domain.value_objects.ids import VariantId
from shared.kernel.errors import Invalid
from shared.kernel.exact import Exact, Tally, exact, json_number

_ASK = "Nothing was changed. Do not round it yourself: the customer chooses."
_ENTRY_END = re.compile(r"[\n;]|,(?!\d)")


class WrongUnit(Invalid):
    code = "wrong_unit"
    message = (
        "Nothing was changed: this is not the quantity that they wrote. Give their number as"
        " quantity and their word as unit, or ask."
    )


def in_own_unit(
    quantity: Units, word: str, unit: Unit, name: str, others: Iterable[Unit] = ()
) -> Units:
    """Convert a quantity in the customer's unit, such as 250 gram.

    Raises `WrongUnit`, also for a carton of pieces if that is a unit of the product's ``others``.
    """
    if word.casefold() in ("", unit.key):
        return quantity
    ratio = measures.ratio(word, unit)
    if ratio is None or (ratio == 1 and word.casefold() in {each.key for each in others}):
        detail = "Nothing was changed: it is not sold in that unit. Give it in this one, or ask."
        raise WrongUnit(detail, name=name, unit=unit.name or "pcs")
    return json_number(exact(quantity) * ratio)


def require_their_quantity(
    context: AgentContext, quantity: Units, unit: Unit, name: str, *, held: Units = 0
) -> None:
    """Raise `WrongUnit` if this quantity can only be a misreading of the customer's weight or size.

    That is her weight with a shifted decimal point, a size as a count, or another quantity than
    the only one that she wrote. ``held`` is the line's quantity so far, to which she may add.
    """
    latest = context.customer_text if any(find_numbers(context.customer_text)) else context.written
    own = _words_about(name, latest) or _words_about(name, context.written)
    if quantity == held or exact(quantity) in measures.bare_numbers(own):
        return
    if not measures.is_metric(unit.key):
        is_wrong = measures.is_size(quantity, latest, name)
    elif written := measures.written(latest, unit):
        theirs = written | measures.written(own, unit)
        is_theirs = bool(theirs & {exact(quantity), abs(exact(quantity) - exact(held))})
        is_wrong = not is_theirs and (
            _has_no_other_source(context, quantity, unit)
            or measures.is_shifted(quantity, written, latest)
        )
    else:
        older = measures.written(context.written, unit)
        is_wrong = exact(quantity) not in older and measures.is_shifted(quantity, older, latest)
    if is_wrong:
        raise WrongUnit(name=name, unit=unit.name or "pcs")


def _words_about(name: str, text: str) -> str:
    """Return the entries of a list that have a word of a product's name."""
    wanted = {word for word in content_words(name) if not measures.is_metric(word)}
    return "\n".join(entry for entry in _ENTRY_END.split(text) if wanted & content_words(entry))


def _has_no_other_source(context: AgentContext, quantity: Units, unit: Unit) -> bool:
    """Check that her message has one weight alone, and no earlier one has this quantity."""
    if measures.count_in(context.customer_text) != 1 or measures.bare_numbers(
        context.customer_text
    ):
        return False
    earlier = measures.written(context.written, unit) | measures.bare_numbers(context.written)
    return exact(quantity) not in earlier


def to_steps(quantity: Units, unit: Unit, name: str) -> Exact:
    """Convert a customer's quantity. Raises `QuantityNotInSteps`, with the nearest ones."""
    try:
        return unit.ordered_steps(quantity)
    except QuantityNotInSteps as error:
        possible = [unit.to_number(steps) for steps in unit.orderable_around(quantity)]
        raise QuantityNotInSteps(
            error.detail, name=name, possible=possible, **unit_data(unit), note=_ASK
        ) from error


def unit_data(unit: Unit) -> dict[str, Any]:
    """Name the unit of a result's quantities, and its step if it has fractions."""
    step = {"step": json_number(unit.step)} if unit.is_divisible else {}
    return {"unit": unit.name, **step} if unit.name else {}


def pack_content(variant: VariantRow, language: str) -> str:
    """Format the content of a pack, such as "40 pcs". Empty for another variant."""
    return variant.pack_unit.format(variant.pack.count, language) if variant.pack else ""


def full_name(row: ProductRow, variant: VariantRow) -> str:
    return f"{row.name} {variant.name}".strip()


def shortages(row: ProductRow, items: Sequence[OrderItem]) -> Iterator[dict[str, Any]]:
    """Describe each variant of which the items need more than can be sold."""
    wanted: Tally[VariantId] = Tally()
    for item in items:
        wanted[item.variant_id] += item.quantity

    covered: list[Goods] = []
    for variant in row.variants:
        if not (row.active and variant.active and wanted[variant.id]):
            continue
        left = sellable_beside(variant, row.variants, covered)
        if left is None or wanted[variant.id] <= left:
            covered.append(Goods(variant.sku, variant.pack, wanted[variant.id]))
        else:
            is_shared = left < (variant.sellable or 0)
            yield _shortage(row, variant, left) | (
                {"beside_other_lines": True} if is_shared else {}
            )


def sold_out_today(
    rows: Sequence[ProductRow], ids: Container[VariantId | None]
) -> list[dict[str, Any]]:
    """Describe each of these variants that is sold out today."""
    return [
        _shortage(row, variant, 0)
        for row in rows
        for variant in row.variants
        if variant.id in ids and variant.sold_out_today
    ]


def in_units(error: OutOfStock, rows: Sequence[ProductRow]) -> OutOfStock:
    """Return the error with the variant's name, and its stock in whole units."""
    for row in rows:
        for variant in row.variants:
            if variant.sku == error.data["sku"]:
                return OutOfStock(
                    sku=variant.sku, **_shortage(row, variant, error.data["available"])
                )
    return error


def _shortage(row: ProductRow, variant: VariantRow, available: Exact) -> dict[str, Any]:
    return {
        "name": full_name(row, variant),
        "available": variant.unit.to_number(variant.unit.orderable_within(available)),
        **unit_data(variant.unit),
        **({"sold_out_today": True} if variant.is_back_tomorrow else {}),
    }
