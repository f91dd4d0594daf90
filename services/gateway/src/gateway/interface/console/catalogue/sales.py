"""The page that starts and ends the sales of one product or several."""

from datetime import date
from typing import Annotated

from fastapi import Form, Response

from commerce_agent.application.queries.product_queries import ProductQueries, VariantRow
from commerce_agent.application.services.variants import VariantChange
from commerce_agent.domain.value_objects.catalogue.prices import SalePrice
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.catalogue.bulk import BulkForm, ChosenProducts, price_for_all
from gateway.interface.console.catalogue.fields import text_in
from gateway.interface.console.catalogue.price_changes import (
    NewPrice,
    price_warnings,
    require_agreement,
)
from gateway.interface.console.forms import FieldError, done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _

router = console_router("/console/products/sale", Scope.PRODUCTS_WRITE)


class SaleForm(BulkForm):
    last_day: date


@router.get("")
async def sale_page(view: CurrentView, chosen: ChosenProducts) -> Response:
    return await view.page("console/products/sale.html", **chosen)


@router.post("")
async def start_sale(view: CurrentView, form: Annotated[SaleForm, Form()]) -> Response:
    """Put the ticked products on sale, in place of any sale that they have."""
    fields = await view.request.form()
    if not text_in(fields, "price"):
        raise FieldError("price", _("Enter the discount or the sale price."))
    prices = {
        variant.sku: NewPrice(
            name,
            price_for_all(fields, form.mode, variant.price, variant.unit),
            variant.price,
            variant.unit,
        )
        for name, variant in await _ticked(view, form, view.services.product_queries)
        if variant.price.amount  # what is free cannot get cheaper
    }
    await require_agreement(view, price_warnings(prices.values()))
    changes = [
        VariantChange(sku=sku, sale=SalePrice(price=new.price, last_day=form.last_day))
        for sku, new in prices.items()
    ]
    await view.services.variants.change_many(view.tenant_id, changes)
    return done(_("Variants changed: %(count)s", count=len(changes)))


@router.post("/end")
async def end_sale(view: CurrentView, form: Annotated[BulkForm, Form()]) -> Response:
    ticked = await _ticked(view, form, view.services.product_queries)
    changes = [VariantChange(sku=each.sku, sale=None) for _name, each in ticked if each.sale]
    await view.services.variants.change_many(view.tenant_id, changes)
    return done(_("Variants changed: %(count)s", count=len(changes)))


async def _ticked(
    view: View, form: BulkForm, products: ProductQueries
) -> list[tuple[str, VariantRow]]:
    """Return the variants of the ticked products, with their full names."""
    if not (found := await products.get_many(view.tenant_id, form.product)):
        raise FieldError("", _("Tick at least one product."))
    return [(f"{p.name} {each.name}".strip(), each) for p in found for each in p.variants]
