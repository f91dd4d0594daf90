"""The editor of a product's option groups. A group is addressed by its name."""

from collections.abc import Iterator
from functools import partial
from typing import Annotated

from fastapi import Form, Response
from pydantic import Field
from starlette.datastructures import FormData

from commerce_agent.application.queries.page import all_pages
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.value_objects.catalogue.options import (
    MAX_CHOICES,
    OptionChoice,
    OptionGroup,
    is_charged_by_count,
)
from commerce_agent.domain.value_objects.ids import ProductId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done, parse_count, parse_money
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from shared.kernel import limits

router = console_router("/console/products/{product_id}/options", Scope.PRODUCTS_WRITE)


class GroupForm(FormModel):
    name: str
    required: bool = False
    multiple: bool = False
    exactly: str = Field(default="", max_length=limits.AMOUNT)
    per_unit: bool = False
    whole_category: bool = False


@router.get("")
async def group_dialog(view: CurrentView, product_id: ProductId, group: str = "") -> Response:
    product = await view.services.products.get(view.tenant_id, product_id)
    return view.fragment(
        "console/products/option_group.html",
        product=product,
        group=next((each for each in product.option_groups if each.name == group), None),
        max_choices=MAX_CHOICES,
        currency=view.shop.currency,
    )


@router.post("")
async def save_group(
    view: CurrentView, product_id: ProductId, form: Annotated[GroupForm, Form()], group: str = ""
) -> Response:
    """Save a group, whose choices' fields are numbered: ``choice-0``."""
    choices = tuple(_choices(await view.request.form(), view.shop.currency))
    if not choices:
        raise FieldError("choice-0", _("Enter at least one choice."))
    exactly = parse_count("exactly", form.exactly) if form.multiple and form.exactly else None
    product = await view.services.products.get(view.tenant_id, product_id)
    saved = OptionGroup(
        name=form.name,
        choices=choices,
        required=form.required,
        multiple=form.multiple,
        exactly=exactly,
        by_count=_is_charged_by_count(form, product, group),
    )
    others = await _same_category(view, product_id) if form.whole_category else []
    await view.services.products.save_option_group(
        view.tenant_id, product_id, saved, replacing=group, also=others
    )
    return done(_("Options saved"))


def _is_charged_by_count(form: GroupForm, product: Product, replaced: str) -> bool:
    """The form asks only about choices that can be counted, on measured goods."""
    if form.multiple and any(unit.is_measured for unit in product.units):
        return not form.per_unit
    earlier = next((group for group in product.option_groups if group.name == replaced), None)
    return is_charged_by_count(multiple=form.multiple, earlier=earlier)


@router.post("/remove")
async def remove_group(view: CurrentView, product_id: ProductId, group: str) -> Response:
    product = await view.services.products.get(view.tenant_id, product_id)
    await view.services.products.update(
        view.tenant_id,
        product_id,
        option_groups=[each for each in product.option_groups if each.name != group],
        expected_version=product.version,
    )
    return done(_("Options removed"))


def _choices(fields: FormData, currency: str) -> Iterator[OptionChoice]:
    for row in range(MAX_CHOICES):
        if name := str(fields.get(f"choice-{row}", "")).strip():
            typed = str(fields.get(f"surcharge-{row}", "")).strip()
            surcharge = parse_money(f"surcharge-{row}", typed or "0", currency)
            yield OptionChoice(name=name, surcharge=surcharge, active=f"active-{row}" in fields)


async def _same_category(view: View, product_id: ProductId) -> list[ProductId]:
    queries = view.services.product_queries
    category = (await queries.get(view.tenant_id, product_id)).category
    pages = all_pages(partial(queries.list, view.tenant_id, category=category))
    return [each.id async for page in pages for each in page if each.id != product_id]
