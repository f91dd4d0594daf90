"""``/console/settings/shop`` and ``/shipping``."""

import re
from itertools import zip_longest
from typing import Annotated, Final

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.domain.entities.tenant import BadLink, UnknownTimezone
from commerce_agent.domain.services.pricing import MAX_FEE, MAX_TIERS, DistanceTier, ShippingRule
from commerce_agent.domain.services.text.map_links import find_map_link
from commerce_agent.domain.value_objects.delivery import Location
from commerce_agent.domain.value_objects.locale import Language
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, errors_on, parse_money
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import (
    LANGUAGES,
    errors_by_field,
    read_lines,
    step_done,
    time_zones,
)
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel.errors import Invalid
from shared.kernel.money import Money

router = console_router("/console/settings", Scope.TENANT_WRITE)

_COORDINATES: Final = re.compile(r"\(?(-?\d+[.,]?\d*)\s*[,;]\s*(-?\d+[.,]?\d*)\)?")
_MAX_KILOMETRES: Final = 20_000


class ShopForm(FormModel):
    name: str = Field(min_length=1, max_length=200)
    about: str = Field(default="", max_length=2100)
    address: str = Field(default="", max_length=520)
    policies: str = ""
    links: str = ""
    language: Language
    timezone: str = Field(max_length=64)


@router.get("/shop")
async def shop_page(view: CurrentView) -> Response:
    return await view.page(
        "console/setup/shop.html", zones=time_zones(view.shop.timezone), languages=LANGUAGES
    )


@router.post("/shop")
async def save_shop(view: CurrentView, form: Annotated[ShopForm, Form()]) -> Response:
    links = read_lines("links", form.links, most=20, longest=490)
    profile = {
        "about": form.about,
        "address": form.address,
        "policies": read_lines("policies", form.policies, most=30, longest=500),
        "links": tuple(link if "://" in link else f"https://{link}" for link in links),
    }
    with errors_by_field(), errors_on("links", BadLink), errors_on("timezone", UnknownTimezone):
        await view.container.tenants.update(
            view.tenant_id,
            name=form.name,
            language=form.language,
            timezone=form.timezone,
            profile_changes=profile,
        )
    return step_done(view, _("Shop profile saved"))


class ShippingForm(FormModel):
    pick_up: bool = False
    by_distance: bool = False
    flat_fee: str = ""
    free_from: str = ""
    service_fee: str = ""
    origin: str = Field(default="", max_length=2000)
    kilometres: list[str] = Field(default=[], max_length=MAX_TIERS)
    fee: list[str] = Field(default=[], max_length=MAX_TIERS)


@router.get("/shipping")
async def shipping_page(view: CurrentView) -> Response:
    rule = (await view.container.tenants.selling(view.tenant_id)).shipping
    blank_rows = min(max(2, 4 - len(rule.tiers)), MAX_TIERS - len(rule.tiers))
    return await view.page(
        "console/setup/delivery.html",
        rule=rule,
        tiers=[*rule.tiers, *[None] * blank_rows],
        amount=lambda value: None if value is None else Money(value, view.shop.currency),
    )


@router.post("/shipping")
async def save_shipping(view: CurrentView, form: Annotated[ShippingForm, Form()]) -> Response:
    currency = view.shop.currency
    free_from = parse_money("free_from", form.free_from, currency) if form.free_from else None
    rule = ShippingRule(
        pick_up=form.pick_up,
        flat_fee=_fee("flat_fee", form.flat_fee, currency),
        service_fee=_fee("service_fee", form.service_fee, currency),
        free_from=free_from.amount if free_from is not None else None,
        origin=_location(form.origin) if form.by_distance else None,
        tiers=_tiers(form, currency) if form.by_distance else (),
    )
    await view.container.tenants.set_shipping(view.tenant_id, rule)
    return step_done(view, _("Shipping saved"))


def _fee(field: str, text: str, currency: str) -> int:
    amount = parse_money(field, text, currency).amount if text else 0
    if amount > MAX_FEE:
        raise FieldError(field, _("This fee is too high."))
    return amount


def _location(text: str) -> Location:
    found = find_map_link(text)
    if isinstance(found, Location):
        return found
    message = _("Paste the shop's coordinates, such as -6.9175, 107.6091.")
    match = _COORDINATES.fullmatch(text)
    if match is None:
        raise FieldError("origin", message)
    try:
        return Location(*(float(each.replace(",", ".")) for each in match.groups()))
    except Invalid as error:
        raise FieldError("origin", message) from error


def _tiers(form: ShippingForm, currency: str) -> tuple[DistanceTier, ...]:
    fees: dict[float, int] = {}
    for distance, fee in zip_longest(form.kilometres, form.fee, fillvalue=""):
        if not (distance or fee):
            continue
        is_number = re.fullmatch(r"[0-9]+([.,][0-9]+)?", distance)
        kilometres = float(distance.replace(",", ".")) if is_number else 0
        if not (0 < kilometres <= _MAX_KILOMETRES and fee) or kilometres in fees:
            raise FieldError("kilometres", _("Give each row its own distance and a fee."))
        fees[kilometres] = _fee("fee", fee, currency)
    if not fees:
        raise FieldError("kilometres", _("Fill in at least one distance and its fee."))
    return tuple(DistanceTier(*tier) for tier in sorted(fees.items()))
