"""The fields of a variant that the forms for adding and editing share."""

from dataclasses import replace
from typing import Any

from starlette.datastructures import FormData

from commerce_agent.domain.entities.catalogue.errors import BadProduct
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.services.imports.cells import make_sku
from commerce_agent.domain.value_objects.catalogue.stock import StockMode
from commerce_agent.domain.value_objects.catalogue.units import DEFAULT_STEPS, BadUnit, Unit
from commerce_agent.domain.value_objects.text import BadText
from gateway.interface.console.catalogue.fields import (
    count_in,
    money_in,
    parse_weight,
    quantity_prices_in,
    text_in,
)
from gateway.interface.console.catalogue.grid import GridForm, new_variant
from gateway.interface.console.forms import (
    FieldError,
    errors_on,
    parse_count,
    parse_step_price,
    parse_steps,
)
from gateway.interface.formatting.values import number
from gateway.interface.i18n.translations import _
from shared.kernel.money import Price


def unit_in(fields: FormData, current: Unit | None = None) -> Unit:
    """Read the fields ``unit`` and ``steps``. One that is not sent leaves its part as it is."""
    text = text_in(fields, "steps")
    steps = parse_count("steps", text) if text else None
    # A new variant gets no finer steps than the default, because a reseller's price and the
    # packed weight are rounded for each step. Its order step can be finer.
    unit = current or Unit(steps=1 if steps is None else min(steps, DEFAULT_STEPS))
    name = text_in(fields, "unit") if "unit" in fields else unit.name
    with errors_on("unit", BadUnit, BadText):
        return Unit(name, unit.steps, unit.order_steps if steps is None else steps).validated()


def counting_answer(fields: FormData) -> bool | None:
    """Read the answer to "Do you count stock?"."""
    return {"true": True, "false": False}.get(text_in(fields, "counts_stock"))


def stock_mode_in(fields: FormData) -> StockMode:
    if "made_to_order" in fields:
        return StockMode.MADE_TO_ORDER
    if fields.get("counted") == "false" or counting_answer(fields) is False:
        return StockMode.NOT_COUNTED
    return StockMode.COUNTED


def terms_in(fields: FormData, price: Price, unit: Unit) -> dict[str, Any]:
    """Read the optional numbers, by their names in a variant. ``price`` is that of a step."""
    return {
        "weight_grams": unit.step_weight(parse_weight("weight", text_in(fields, "weight"))),
        "low_stock_at": count_in(fields, "low_stock_at", unit),
        "cost": money_in(fields, "cost", price.currency, unit),
        "quantity_prices": quantity_prices_in(fields, price, unit),
    }


def rounding_warnings(fields: FormData, unit: Unit) -> list[str]:
    """Warn of a packed weight that a step cannot hold exactly."""
    grams = parse_weight("weight", text_in(fields, "weight"))
    if not grams % unit.steps:
        return []
    saved = f"{number(unit.step_weight(grams) * unit.steps)} g{unit.per}"
    return [_("The weight will be rounded to %(weight)s.", weight=saved)]


def single_draft(fields: FormData, currency: str, product_name: str) -> VariantDraft:
    name = text_in(fields, "variant")
    unit = unit_in(fields)
    price = parse_step_price("price", text_in(fields, "price"), currency, unit)
    draft = _draft(fields, text_in(fields, "sku") or make_sku(product_name, name), price, unit)
    if not draft.track_stock:
        return replace(draft, name=name)

    if fields.get("counts_stock") == "" and not text_in(fields, "stock"):
        raise FieldError("counts_stock", _("Choose an answer, or enter the stock."))
    return replace(draft, name=name, on_hand=parse_steps("stock", text_in(fields, "stock"), unit))


def grid_drafts(grid: GridForm, product_name: str) -> list[VariantDraft]:
    """Return a draft for each ticked cell. A code that was typed starts each SKU."""
    code = text_in(grid.fields, "sku") or product_name
    unit = unit_in(grid.fields)
    drafts = []
    for cell in filter(grid.is_on_sale, grid.cells):
        if (price := grid.price(cell, unit)) is None:
            raise FieldError("price", _("%(name)s has no price yet.", name=cell.name))
        model = _draft(grid.fields, make_sku(code, cell.name), price, unit)
        if (stock := grid.stock(cell, unit) if model.track_stock else 0) is None:
            raise FieldError("stock", _("%(name)s has no stock yet.", name=cell.name))
        drafts.append(new_variant(cell, model, price, stock))
    if not drafts:
        raise BadProduct("a product needs at least one variant")
    return drafts


def _draft(fields: FormData, sku: str, price: Price, unit: Unit) -> VariantDraft:
    mode = stock_mode_in(fields)
    return VariantDraft(
        sku=sku,
        price=price,
        unit=unit,
        track_stock=mode is StockMode.COUNTED,
        not_counted=mode is StockMode.NOT_COUNTED,
        **terms_in(fields, price, unit),
    )
