"""Order lines and product options as the model sees and names them."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.free_text import validate_free_text
from commerce_agent.application.agent_tools.products.quantities import (
    full_name,
    in_own_unit,
    require_their_quantity,
    to_steps,
)
from commerce_agent.application.ports.turns.shop_agent import Handle
from commerce_agent.application.queries.product_queries import (
    ProductQueries,
    ProductRow,
    VariantRow,
    for_sale,
)
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import ReturnReason
from commerce_agent.domain.entities.orders.errors import LineAmbiguous, LineNotFound, NotForSale
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.services.catalogue.option_choice import OptionRequest, count_repeats
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.catalogue.options import OptionChoice, OptionGroup
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit, Units
from commerce_agent.domain.value_objects.ids import CUSTOM_PRODUCT, ProductId, VariantId
from commerce_agent.domain.value_objects.orders.corrections import ItemChange
from shared.kernel.errors import Invalid

_LINE_CODE_LENGTH = 6


class VariantRequired(Invalid):
    code = "which_variant"
    message = (
        "This product has several variants. Ask which one, or take the one that the customer named."
    )


class RepeatedItem(Invalid):
    code = "repeated_item"
    message = "Nothing was changed: two items are the same. Give one, with the total."


class CustomItem(Invalid):
    code = "custom_item"
    message = "Staff priced this item. You can only remove it; hand any other wish over to staff."


@dataclass(frozen=True, slots=True)
class WantedChange:
    """The new values of a line, or a product to add. ``None`` keeps a value."""

    product: str
    quantity: Units | None
    replace_with: str | None
    line: str | None
    options: Sequence[str] | None = None
    note: str | None = None
    unit: str = ""
    """The customer's unit of ``quantity``, if it is not the variant's."""


@dataclass(frozen=True, slots=True)
class WantedReturn:
    """Units of a line that the customer wants to send back or exchange."""

    product: str
    quantity: Units
    replace_with: str | None
    line: str | None
    reason: ReturnReason
    note: str
    unit: str = ""


def line_code(line: OrderLine) -> str:
    """Return a short code that stays the same while other lines come and go."""
    return line.id.hex[-_LINE_CODE_LENGTH:]


def line_details(order: Order, line: OrderLine) -> dict[str, Any]:
    """Describe a line's options and note, with its code if its variant has other lines."""
    details = {
        "line": line_code(line) if order.units_of(line.variant_id) > line.quantity else "",
        "options": [f"{each.group}: {each.choice}" for each in line.repeated_options],
        "note": line.note,
        "added_by_staff": line.is_custom,
    }
    return {name: value for name, value in details.items() if value}


async def find_variant(
    context: AgentContext, products: ProductQueries, code: str
) -> tuple[ProductId, VariantId]:
    """Resolve a code to the ids of a variant. Raises as `get_variant` does."""
    row, variant = await get_variant(context, products, code)
    return row.id, variant.id


async def get_variant(
    context: AgentContext, products: ProductQueries, code: str, loaded: Sequence[ProductRow] = ()
) -> tuple[ProductRow, VariantRow]:
    """Resolve a code to a variant. Its product is read unless it is among the ``loaded``.

    Raises `UnknownHandle`, `NotForSale`, `VariantRequired`, `CustomItem`.
    """
    handle = context.handles.get(code)
    if handle.product_id == CUSTOM_PRODUCT:
        raise CustomItem
    rows = [row for row in loaded if row.id == handle.product_id]
    rows = rows or list(await products.get_many(context.tenant_id, [handle.product_id]))
    if handle.variant_id is None:
        rows = for_sale(rows)

    variants = [v for row in rows for v in row.variants if handle.variant_id in (None, v.id)]
    if not variants:
        raise NotForSale
    if len(variants) > 1:
        raise variant_required(context, handle.product_id, variants)
    return rows[0], variants[0]


def variant_required(
    context: AgentContext, product_id: ProductId, variants: Sequence[VariantRow]
) -> VariantRequired:
    _, codes = context.handles.show(product_id, [variant.id for variant in variants])
    choices = [{"code": codes[variant.id], "name": variant.name} for variant in variants]
    return VariantRequired(variants=choices)


def option_requests(row: ProductRow, words: Sequence[str]) -> tuple[OptionRequest, ...]:
    """Turn repeats into counts. Without any, keep the customer's words. Raises `UnknownOption`."""
    requests = tuple(map(OptionRequest, words))
    counted = count_repeats(row.option_groups, requests)
    return counted if len(counted) < len(requests) else requests


def lines_of(context: AgentContext, order: Order | None, code: str) -> list[OrderLine]:
    """Return the lines of the product or variant with this code. Raises `UnknownHandle`."""
    handle = context.handles.get(code)
    return [
        each
        for each in (order.lines if order else ())
        if each.product_id == handle.product_id and handle.variant_id in (None, each.variant_id)
    ]


def find_line(context: AgentContext, order: Order, code: str, line: str | None) -> OrderLine:
    """Resolve codes to a line. Raises `UnknownHandle`, `VariantRequired`, and as `choose_line`."""
    lines = lines_of(context, order, code)
    names = {each.variant_id: each.name for each in lines}
    if len(names) > 1 and not line:
        _, codes = context.handles.show(lines[0].product_id, list(names))
        raise VariantRequired(variants=[{"code": codes[v], "name": n} for v, n in names.items()])
    return choose_line(lines, line)


async def item_changes(
    context: AgentContext,
    products: ProductQueries,
    basket: Order | None,
    items: Sequence[WantedChange],
    loaded: Sequence[ProductRow] = (),
) -> list[ItemChange]:
    """Resolve the items of a call, so that repeating the call changes nothing.

    Several items for one variant, such as with different options, replace all of its lines.

    Raises `RepeatedItem`, and as `item_change` does.
    """
    by_variant: dict[Handle, list[WantedChange]] = {}
    for item in _not_yet_applied(context, basket, _as_totals(context, basket, items)):
        by_variant.setdefault(context.handles.get(item.product), []).append(item)

    changes = []
    for handle, own in by_variant.items():
        if len(own) == 1 or all(item.line for item in own):
            changes += [await item_change(context, products, basket, e, loaded) for e in own]
            continue
        old = lines_of(context, basket, handle.code)
        changes += [ItemChange(line_id=line.id, quantity=0) for line in old]
        for item in (each for each in own if each.quantity != 0):
            new = replace(item, product=item.replace_with or item.product, replace_with=None)
            changes.append(await item_change(context, products, None, new, loaded))

    lines = [e.line_id or (e.variant_id, e.options or (), e.note or "") for e in changes]
    if len(set(lines)) < len(lines):
        raise RepeatedItem
    return changes


def _as_totals(
    context: AgentContext, basket: Order | None, items: Sequence[WantedChange]
) -> list[WantedChange]:
    """Turn a replacement that would add to a stated total into a removal and that total.

    Raises `RepeatedItem` for a swap, which a repeated call would undo.
    """
    swaps = {item.product: item.replace_with for item in items if item.replace_with}
    if len(swaps) > 1 and set(swaps) == set(swaps.values()):
        raise RepeatedItem("Nothing was changed. Instead of a swap, give each product's total.")

    stated = {item.product for item in items if item.quantity and not item.replace_with}
    totals = []
    for item in items:
        new = item.replace_with
        moved = {e.unit.to_number(e.quantity) for e in lines_of(context, basket, item.product)}
        is_held = new and new not in swaps and lines_of(context, basket, new)
        removal = WantedChange(item.product, 0, None, item.line)
        if new in stated and new != item.product:
            totals.append(removal)
        elif new and is_held and moved and item.quantity not in (None, *moved):
            totals += [removal, replace(item, product=new, replace_with=None, line=None)]
        else:
            totals.append(item)
    return totals


def _not_yet_applied(
    context: AgentContext, basket: Order | None, items: Sequence[WantedChange]
) -> list[WantedChange]:
    """Leave out the removals and replacements that an earlier, equal call has made."""
    gone = [item for item in items if not lines_of(context, basket, item.product)]
    replaced = [e for e in gone if e.replace_with and lines_of(context, basket, e.replace_with)]
    removed = [item for item in gone if item.quantity == 0 and not item.replace_with]
    # after "M becomes L, and L becomes XL", the basket's L is the new one
    results = {item.replace_with for item in replaced}
    replaced += [item for item in items if item.replace_with and item.product in results]
    return [item for item in items if item not in replaced and item not in removed]


async def item_change(
    context: AgentContext,
    products: ProductQueries,
    order: Order | None,
    item: WantedChange,
    loaded: Sequence[ProductRow] = (),
) -> ItemChange:
    """Resolve a wanted change.

    Raises `UnsafeFreeText`, `WrongUnit`, `QuantityNotInSteps`, `UnknownOption`, and as `find_line`
    and `get_variant`.
    """
    change = ItemChange(note=item.note and validate_free_text(context, item.note))
    code = item.replace_with
    if order and (code or item.quantity == 0 or lines_of(context, order, item.product)):
        line = find_line(context, order, item.product, item.line)
        change = replace(change, line_id=line.id)
        sold_in = line.unit
        line = await _as_requested(context, products, order, line)
        product_id = line.product_id
        name = line.name
        unit = await _unit_today(context, products, line)
        steps = line.quantity
        held = unit.to_number(steps)
    else:
        code = code or item.product
        unit = sold_in = NO_UNIT
        steps = 1
        held = 0

    quantity = item.quantity
    if code:
        row, variant = await get_variant(context, products, code, loaded)
        change = replace(change, product_id=row.id, variant_id=variant.id)
        # a kept number of steps could mean another quantity
        if quantity is None and len({sold_in.steps, unit.steps, variant.unit.steps}) > 1:
            quantity = unit.to_number(steps)
        product_id = row.id
        name = full_name(row, variant)
        unit = variant.unit

    if item.quantity:
        others = (each.unit for row in loaded if row.id == product_id for each in row.variants)
        quantity = in_own_unit(item.quantity, item.unit, unit, name, others)
        require_their_quantity(context, quantity, unit, name, held=held)
    if quantity is not None:
        # Staff may have weighed the line, and that weight is no multiple of the step.
        is_as_weighed = change.line_id and not code and quantity == unit.to_number(steps)
        change = replace(
            change, quantity=steps if is_as_weighed else to_steps(quantity, unit, name)
        )
    if item.options is not None:
        rows = [row for row in loaded if row.id == product_id]
        rows = rows or list(await products.get_many(context.tenant_id, [product_id]))
        if item.options and not rows:
            raise CustomItem
        change = replace(change, options=option_requests(rows[0], item.options) if rows else ())
    return change


async def _unit_today(context: AgentContext, products: ProductQueries, line: OrderLine) -> Unit:
    """Return a line's unit with its variant's present step."""
    if not line.unit.name:
        return line.unit
    rows = await products.get_many(context.tenant_id, [line.product_id])
    units = (
        variant.unit for row in rows for variant in row.variants if variant.id == line.variant_id
    )
    return next(units, line.unit)


async def _as_requested(
    context: AgentContext, products: ProductQueries, order: Order, line: OrderLine
) -> OrderLine:
    """Give a line the product, unit and quantity of the waiting request that a change adds to."""
    waiting = order.waiting_request.items if order.waiting_request else ()
    earlier = next((change for change in waiting if change.line_id == line.id), None)
    if earlier is None or earlier.quantity == 0:
        return line

    line = replace(line, quantity=earlier.quantity or line.quantity)
    if earlier.product_id is None:
        return line
    row = await products.get(context.tenant_id, earlier.product_id)
    unit = next((v.unit for v in row.variants if v.id == earlier.variant_id), line.unit)
    return replace(
        line, product_id=row.id, variant_id=earlier.variant_id or line.variant_id, unit=unit
    )


def choose_line(lines: Sequence[OrderLine], code: str | None) -> OrderLine:
    """Pick one of a variant's lines. Raises `LineNotFound`, `LineAmbiguous`."""
    if code and len(code) == _LINE_CODE_LENGTH:  # a model may pass "1" where it has no code
        lines = [each for each in lines if line_code(each) == code.lower()]
    if not lines:
        raise LineNotFound
    if len(lines) > 1:
        choices = [{"line": line_code(each), "name": each.label} for each in lines]
        raise LineAmbiguous("It is on several lines. Give one of these as line.", lines=choices)
    return lines[0]


def options_data(
    context: AgentContext, groups: Sequence[OptionGroup], units: Sequence[Unit] = ()
) -> dict[str, Any]:
    """Describe a product's option groups, or nothing if it has none."""
    options = [
        {
            "group": group.name,
            "choices": [_choice(context, each, group.per(units)) for each in group.available],
            **({"required": True} if group.required else {}),
            **({"several": True} if group.multiple else {}),
            **({"exactly": group.exactly, "may_repeat": True} if group.exactly else {}),
        }
        for group in groups
        if group.available
    ]
    return {"options": options} if options else {}


def surcharge_facts(groups: Sequence[OptionGroup]) -> tuple[tuple[str, int], ...]:
    """List the priced choices for the reply check."""
    choices = (each for group in groups for each in group.available)
    return tuple((each.name, each.surcharge.amount) for each in choices if each.surcharge.amount)


def _choice(context: AgentContext, choice: OptionChoice, per: str) -> str:
    if not choice.surcharge.amount:
        return choice.name
    return f"{choice.name} (+{format_money(choice.surcharge, context.language)}{per})"
