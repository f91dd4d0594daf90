"""The pages for a shop's price lists, and the choice of one for a customer."""

from typing import Annotated, Final

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.domain.entities.catalogue.price_list import BadPriceList, PriceListNameTaken
from commerce_agent.domain.value_objects.ids import CustomerId, PriceListId, ProductId, VariantId
from commerce_agent.domain.value_objects.text import BadText
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.catalogue.fields import money_in
from gateway.interface.console.catalogue.price_changes import (
    NewPrice,
    price_warnings,
    require_agreement,
)
from gateway.interface.console.forms import FieldError, FormModel, Search, done, errors_on
from gateway.interface.console.pricing.fields import parse_percent
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.money import Price

# Members have this scope with the right to manage orders. A packer needs no prices.
router = console_router("/console/price-lists", Scope.ORDERS_WRITE)

_MAX_FOUND: Final = 20


class PriceListForm(FormModel):
    name: str = Field(default="", max_length=limits.PRICE_LIST_NAME)
    percent: str = Field(default="", max_length=limits.PERCENTAGE)
    version: int | None = None


class ChoiceForm(FormModel):
    price_list: PriceListId | None = None


@router.get("")
async def price_lists_page(view: CurrentView) -> Response:
    overviews = await view.services.price_lists.overviews(view.tenant_id)
    return await view.page("console/price_lists/list.html", overviews=overviews)


@router.post("")
async def create_price_list(view: CurrentView, form: Annotated[PriceListForm, Form()]) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    percent = parse_percent("percent", form.percent)
    with errors_on("name", BadText, PriceListNameTaken), errors_on("percent", BadPriceList):
        new = await view.services.price_lists.create(view.tenant_id, form.name, percent)
    return done(_("Saved"), go_to=f"/console/price-lists/{new.id}")


@router.get("/{list_id:uuid}")
async def price_list_page(view: CurrentView, list_id: PriceListId, q: Search = "") -> Response:
    overview, prices = await view.services.price_lists.get(view.tenant_id, list_id)
    found = await view.services.catalogue_search.search(view.tenant_id, q, limit=_MAX_FOUND)
    return await view.page(
        "console/price_lists/price_list.html", overview=overview, prices=prices, found=found, q=q
    )


@router.post("/{list_id:uuid}")
async def update_price_list(
    view: CurrentView, list_id: PriceListId, form: Annotated[PriceListForm, Form()]
) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    with errors_on("name", BadText, PriceListNameTaken), errors_on("percent", BadPriceList):
        await view.services.price_lists.change(
            view.tenant_id,
            list_id,
            name=form.name,
            percent_off=parse_percent("percent", form.percent),
            expected_version=form.version,
        )
    return done(_("Saved"), reload=True)


@router.post("/{list_id:uuid}/delete")
async def delete_price_list(view: CurrentView, list_id: PriceListId) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    await view.services.price_lists.remove(view.tenant_id, list_id)
    return done(_("Price list deleted."), go_to="/console/price-lists")


@router.get("/{list_id:uuid}/products/{product_id}")
async def single_prices_dialog(
    view: CurrentView, list_id: PriceListId, product_id: ProductId
) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    overview, prices = await view.services.price_lists.get(view.tenant_id, list_id)
    return view.fragment(
        "console/price_lists/single_prices.html",
        price_list=overview.price_list,
        product=await view.services.product_queries.get(view.tenant_id, product_id),
        prices={each.variant_id: each.price for each in prices},
    )


@router.post("/{list_id:uuid}/products/{product_id}")
async def set_single_prices(
    view: CurrentView, list_id: PriceListId, product_id: ProductId
) -> Response:
    """Save a field for each variant, named by its id. An empty one removes the single price."""
    view.require(Scope.PRODUCTS_WRITE)
    form = await view.request.form()
    product = await view.services.product_queries.get(view.tenant_id, product_id)
    _overview, saved = await view.services.price_lists.get(view.tenant_id, list_id)
    old = {each.variant_id: each.price for each in saved}
    prices: dict[VariantId, Price | None] = {}
    new = []
    for variant in (each for each in product.variants if str(each.id) in form):
        price = money_in(form, str(variant.id), view.shop.currency, variant.unit)
        prices[variant.id] = price
        if price is None:
            continue
        if price.amount > variant.price.amount:
            raise FieldError(str(variant.id), _("This is more than the regular price."))
        before = old.get(variant.id, variant.price)
        new.append(NewPrice(variant.name or product.name, price, before, unit=variant.unit))
    await require_agreement(view, price_warnings(new))
    await view.services.price_lists.change(view.tenant_id, list_id, prices=prices)
    return done(_("Saved"))


@router.get("/customers/{customer_id}")
async def choice_dialog(view: CurrentView, customer_id: CustomerId) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    return view.fragment(
        "console/price_lists/choice.html",
        customer_id=customer_id,
        chosen=await view.services.price_lists.of_customer(view.tenant_id, customer_id),
        overviews=await view.services.price_lists.overviews(view.tenant_id),
    )


@router.post("/customers/{customer_id}")
async def choose_price_list(
    view: CurrentView, customer_id: CustomerId, form: Annotated[ChoiceForm, Form()]
) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    await view.services.price_lists.assign(view.tenant_id, customer_id, form.price_list)
    return done(_("Saved"))
