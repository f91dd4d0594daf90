"""``/console/settings/shipping``: the basic fee, with the other delivery settings."""

import re
from datetime import timedelta
from itertools import zip_longest
from typing import Annotated, Final

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.services.tenants import TenantService
from commerce_agent.domain.services.delivery.couriers import COURIERS
from commerce_agent.domain.services.delivery.routes import Charge, chosen_charge
from commerce_agent.domain.services.delivery.schedule import opening_hours
from commerce_agent.domain.services.text.map_links import find_map_link
from commerce_agent.domain.value_objects.delivery import Location
from commerce_agent.domain.value_objects.orders.shipping_rule import (
    MAX_FEE,
    MAX_TIERS,
    DistanceTier,
    ShippingRule,
)
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.delivery.settings import (
    AreaForm,
    TimesForm,
    read_threshold,
    save_area,
    save_times,
)
from gateway.interface.console.forms import FieldError, FormModel, errors_on, parse_money
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import is_from_setup, step_done
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.errors import Invalid
from shared.kernel.money import Money
from shared.persistence.unit_of_work import all_or_nothing

router = console_router("/console/settings", Scope.TENANT_WRITE)

_COORDINATES: Final = re.compile(r"\(?(-?\d+[.,]?\d*)\s*[,;]\s*(-?\d+[.,]?\d*)\)?")
_MAX_KILOMETRES: Final = 20_000


class ShippingForm(FormModel):
    pick_up: bool = False
    charge: Charge | None = None
    by_distance: bool = False
    flat_fee: str = ""
    free_from: str = ""
    service_fee: str = ""
    origin: str = Field(default="", max_length=limits.URL)
    kilometres: list[str] = Field(default=[], max_length=MAX_TIERS)
    fee: list[str] = Field(default=[], max_length=MAX_TIERS)
    tier_free_from: list[str] = Field(default=[], max_length=MAX_TIERS)

    @property
    def offers_pick_up(self) -> bool:
        return self.pick_up or self.charge is Charge.PICK_UP


class ShippingPageForm(ShippingForm, AreaForm, TimesForm):
    """Everything that the page's one save button sends."""

    shop_address: str = Field(default="", max_length=limits.PROFILE_LINE)
    """The page has this field only while the profile has no address."""


@router.get("/shipping")
async def shipping_page(view: CurrentView) -> Response:
    tenant = await view.services.tenants.get(view.tenant_id)
    rule = tenant.selling.shipping
    blank_rows = min(max(2, 4 - len(rule.tiers)), MAX_TIERS - len(rule.tiers))
    return await view.page(
        "console/delivery/shipping.html",
        rule=rule,
        rules=tenant.delivery,
        charge=chosen_charge(tenant.delivery, rule),
        tiers=[*rule.tiers, *[None] * blank_rows],
        amount=lambda value: None if value is None else Money(value, view.shop.currency),
        couriers=COURIERS,
        has_test_key=view.services.shipping.settings.has_test_key(tenant),
        webhook_url=view.services.addresses.courier_webhook(tenant.id),
        has_sandbox=view.services.settings.http.simulator_enabled,
        has_hours=not opening_hours(tenant.business_hours, tenant.profile.hours).is_always,
        lead_minutes=tenant.delivery.lead_time // timedelta(minutes=1),
    )


@router.post("/shipping/all")
async def save_shipping_page(
    view: CurrentView, form: Annotated[ShippingPageForm, Form()]
) -> Response:
    async with all_or_nothing():
        await save_area(view, form)
        await save_times(view, form)
        response = await save_shipping(view, form)
        if form.offers_pick_up and not view.shop.profile.address:
            await _save_address(view, view.services.tenants, form.shop_address)
        return response


@router.post("/shipping")
async def save_shipping(view: CurrentView, form: Annotated[ShippingForm, Form()]) -> Response:
    await view.services.tenants.set_shipping(view.tenant_id, await _shipping_rule(view, form))
    return step_done(view, _("Shipping saved"))


async def _save_address(view: CurrentView, tenants: TenantService, address: str) -> None:
    """Store the pick-up address. Only set-up insists, because a shop may give it as knowledge."""
    if address:
        with errors_on("shop_address", Invalid):
            await tenants.update(view.tenant_id, profile_changes={"address": address})
    elif is_from_setup(view):
        raise FieldError("shop_address", _("Enter the address, or switch pick-up off."))


async def _shipping_rule(view: CurrentView, form: ShippingForm) -> ShippingRule:
    """Read the fees, and refuse a form whose rule would not do what was chosen."""
    currency = view.shop.currency
    charge = Charge.DISTANCE if form.by_distance else form.charge or Charge.FLAT
    flat_fee = _fee("flat_fee", form.flat_fee, currency) if charge is Charge.FLAT else None
    has_zones = (await view.services.shipping.settings.get(view.tenant_id)).has_fees
    if charge is Charge.FLAT and not flat_fee:
        raise FieldError("charge", _("Choose what delivery costs. One fee needs an amount."))
    if charge is Charge.ZONES and not has_zones:
        raise FieldError("charge", _("First add a zone or connect a courier, below."))
    if charge is Charge.FREE and has_zones:
        raise FieldError("charge", _("First remove your zones and switch courier rates off."))
    return ShippingRule(
        pick_up=form.offers_pick_up,
        flat_fee=0 if charge is Charge.FREE else flat_fee,
        service_fee=_fee("service_fee", form.service_fee, currency),
        free_from=read_threshold("free_from", form.free_from, currency),
        origin=_location(form.origin) if charge is Charge.DISTANCE else None,
        tiers=_tiers(form, currency) if charge is Charge.DISTANCE else (),
        delivers=charge is not Charge.PICK_UP,
    )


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
    tiers: dict[float, DistanceTier] = {}
    rows = zip_longest(form.kilometres, form.fee, form.tier_free_from, fillvalue="")
    for distance, fee, free_from in rows:
        if not (distance or fee or free_from):
            continue
        is_number = re.fullmatch(r"[0-9]+([.,][0-9]+)?", distance)
        kilometres = float(distance.replace(",", ".")) if is_number else 0
        if not (0 < kilometres <= _MAX_KILOMETRES and fee) or kilometres in tiers:
            raise FieldError("kilometres", _("Give each row its own distance and a fee."))
        threshold = read_threshold("tier_free_from", free_from, currency)
        tiers[kilometres] = DistanceTier(kilometres, _fee("fee", fee, currency), threshold)
    if not tiers:
        raise FieldError("kilometres", _("Fill in at least one distance and its fee."))
    return tuple(tiers[kilometres] for kilometres in sorted(tiers))
