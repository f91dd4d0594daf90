"""The page that changes many prices and stocks at once."""

import re
from decimal import Decimal
from enum import StrEnum
from typing import Annotated, Any, Final, Literal, NamedTuple

from fastapi import Depends, Form, Response
from pydantic import Field
from starlette.datastructures import FormData

from commerce_agent.application.queries.product_queries import VariantRow
from commerce_agent.application.services.variants import VariantChange
from commerce_agent.domain.value_objects.catalogue.stock import StockMode
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.ids import ProductId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.catalogue.counts import (
    counting_warning,
    counts_saved,
    shortfall_warnings,
)
from gateway.interface.console.catalogue.fields import count_in, first_filled, money_in, text_in
from gateway.interface.console.catalogue.price_changes import (
    NewPrice,
    examples_of,
    price_warnings,
    require_agreement,
    shortened,
)
from gateway.interface.console.forms import (
    FieldError,
    FormModel,
    Search,
    done,
    parse_step_price,
)
from gateway.interface.console.pricing.fields import parse_percent
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.formatting.values import quantity, unit_price
from gateway.interface.i18n.translations import _
from shared.kernel.exact import Exact, exact
from shared.kernel.money import Money, Price, divide_half_up

router = console_router("/console/products/bulk", Scope.STOCK_WRITE)

_PAGE_SIZE: Final = 100
_SHOWN_ENTRY: Final = re.compile(r"([0-9a-f-]+)" + r":([0-9]{1,18}(?:\.[0-9]{1,9})?)" * 2)
_PERCENT_STEP: Final = {"IDR": 100}
"""A change by a percentage is rounded to this many minor units."""


class PriceMode(StrEnum):
    """What the price field for all products means."""

    SET = "set"
    ADD = "add"
    SUBTRACT = "subtract"
    ADD_PERCENT = "add_percent"
    SUBTRACT_PERCENT = "subtract_percent"


class BulkForm(FormModel):
    product: list[ProductId] = Field(default=[], max_length=_PAGE_SIZE)
    mode: PriceMode = PriceMode.SET
    stock_mode: StockMode | Literal[""] = ""

    def new_stock_mode(self, variant: VariantRow) -> StockMode | None:
        """Return the variant's mode if it changes. A pack follows its base."""
        if variant.pack or self.stock_mode is variant.stock_mode:
            return None
        return self.stock_mode or None

    def takes_count(self, variant: VariantRow) -> bool:
        return not variant.pack and (self.stock_mode or variant.stock_mode) is StockMode.COUNTED


class _Shown(NamedTuple):
    """A variant's price in minor units and its units on the shelf, as the sheet showed them."""

    amount: Exact
    units: Exact

    def price_warnings(self, name: str, stored: Price, entered: Price, unit: Unit) -> list[str]:
        if stored.amount in (self.amount, entered.amount):
            return []
        warning = _(
            "The price of %(name)s has changed to %(stored)s meanwhile. Saving makes it %(new)s.",
            name=name,
            stored=unit_price(stored, unit),
            new=unit_price(entered, unit),
        )
        return [warning]

    def count_warnings(
        self, name: str, stored: Exact, count: Exact | None, unit: Unit
    ) -> list[str]:
        if count is None or stored in (self.units, count):
            return []
        warning = _(
            "The stock of %(name)s has changed from %(shown)s to %(stored)s meanwhile."
            " Saving makes it %(count)s.",
            name=name,
            shown=quantity(self.units, unit),
            stored=quantity(stored, unit),
            count=quantity(count, unit),
        )
        return [warning]


def _shown_values(fields: FormData) -> dict[str, _Shown]:
    """Read the field ``shown``, by variant id. A post without it is not checked."""
    entries = (_SHOWN_ENTRY.fullmatch(each) for each in text_in(fields, "shown").split())
    return {
        entry[1]: _Shown(*(exact(Decimal(each)) for each in entry.group(2, 3)))
        for entry in entries
        if entry
    }


async def chosen_products(
    view: CurrentView,
    q: Search = "",
    category: str = "",
    product: ProductId | None = None,
    cursor: str | None = None,
) -> dict[str, Any]:
    """Return one product or a page of a search, as the template's ``products`` and ``page``."""
    if product:
        page = None
        products = [await view.services.product_queries.get(view.tenant_id, product)]
    else:
        page = await view.services.product_queries.list(
            view.tenant_id,
            limit=_PAGE_SIZE,
            cursor=cursor,
            search=q,
            category=category or None,
            active=True,
            by_name=True,
        )
        products = list(page.data)
    return {"products": products, "page": page}


ChosenProducts = Annotated[dict[str, Any], Depends(chosen_products)]


@router.get("")
async def bulk_page(view: CurrentView, chosen: ChosenProducts) -> Response:
    product_ids = [product.id for product in chosen["products"]]
    shelves = await view.services.stock_queries.shelves(view.tenant_id, product_ids)
    return await view.page("console/products/bulk.html", shelves=shelves, **chosen)


@router.post("")
async def save_bulk(view: CurrentView, form: Annotated[BulkForm, Form()]) -> Response:
    """Change the ticked products. A variant's field comes before its product's and all's."""
    fields = await view.request.form()
    currency = view.shop.currency
    products = await view.services.product_queries.get_many(view.tenant_id, form.product)
    shelves = await view.services.stock_queries.shelves(view.tenant_id, form.product)
    shown = _shown_values(fields)
    changes = []
    prices = []
    shortfalls = []
    still_on_sale = []
    overwritten = []
    has_counts = False
    for product in products:
        for variant in product.variants:
            name = f"{product.name} {variant.name}".strip()
            shelf = shelves[variant.id]
            unit = variant.unit
            stock_mode = form.new_stock_mode(variant)
            own = first_filled(fields, f"price-{variant.id}", f"price-{product.id}")
            price = money_in(fields, own, currency, unit) or price_for_all(
                fields, form.mode, variant.price, unit
            )
            field = first_filled(fields, f"stock-{variant.id}", f"stock-{product.id}", "stock")
            count = count_in(fields, field, unit) if form.takes_count(variant) else None
            has_counts |= count is not None
            shortfalls += shortfall_warnings(name, shelf, count, unit)
            if seen := shown.get(str(variant.id)):
                overwritten += seen.price_warnings(name, variant.price, price, unit)
                overwritten += seen.count_warnings(name, shelf.units, count, unit)
            if price != variant.price:
                prices.append(NewPrice(name, price, variant.price, unit))
            if stock_mode or price != variant.price or count not in (None, shelf.units):
                new_price = None if price == variant.price else price
                changes.append(
                    VariantChange(
                        sku=variant.sku, price=new_price, counted=count, stock_mode=stock_mode
                    )
                )
            if count and count != shelf.units and shelf.available_after(count):
                still_on_sale.append(variant.sku)
    if not changes and has_counts:
        return done(_("The count matches the stock."))
    if not changes:
        raise FieldError("", _("Nothing would change. Tick a product and enter a price or stock."))
    if prices or form.stock_mode:
        view.require(Scope.PRODUCTS_WRITE)
    sentences = price_warnings(prices)
    if form.stock_mode or first_filled(fields, "price", "stock"):
        extent = _("Variants that would change: %(count)s.", count=len(changes))
        sentences = [extent, *(sentences or examples_of(prices))]
    if any(change.stock_mode and change.counted is None for change in changes):
        sentences.append(counting_warning(counts=form.stock_mode is StockMode.COUNTED))
    await require_agreement(view, [*shortened(overwritten), *sentences, *shortened(shortfalls)])
    await view.services.variants.change_many(view.tenant_id, changes)
    message = _("Variants changed: %(count)s", count=len(changes))
    if prices:
        return done(message)
    return await counts_saved(view, view.services.stock_queries, still_on_sale, message)


def price_for_all(fields: FormData, mode: PriceMode, old: Price, unit: Unit = NO_UNIT) -> Price:
    """Return what the price field for all products makes of a step's price."""
    if not (text := text_in(fields, "price")):
        return old
    if mode in (PriceMode.ADD_PERCENT, PriceMode.SUBTRACT_PERCENT):
        rounding = _PERCENT_STEP.get(old.currency, 1)
        change = parse_percent("price", text).of(unit.whole_price(old).amount)
        rounded = Money(divide_half_up(change, rounding) * rounding, old.currency)
        amount = unit.step_price(rounded).amount
    else:
        amount = parse_step_price("price", text, old.currency, unit).amount
    if mode is PriceMode.SET:
        return Price.of(amount, old.currency)
    if mode in (PriceMode.ADD, PriceMode.ADD_PERCENT):
        return Price.of(old.amount + amount, old.currency)
    if amount > old.amount:
        raise FieldError("price", _("This is more than one of the prices."))
    return Price.of(old.amount - amount, old.currency)
