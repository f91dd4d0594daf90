"""The delivery area, zones, couriers and times: parts of the shipping page."""

import asyncio
from dataclasses import replace
from datetime import timedelta
from typing import Annotated

from fastapi import Form, Query, Response
from fastapi.responses import JSONResponse
from pydantic import Field

from commerce_agent.application.ports.delivery import CourierKeyRefused
from commerce_agent.domain.services.delivery.couriers import (
    COURIERS,
    CollectionMethod,
    RateProvider,
)
from commerce_agent.domain.services.delivery.regions import suggest_regions
from commerce_agent.domain.services.delivery.rules import (
    AmbiguousPlace,
    DeliveryRules,
    OutsideArea,
    UnknownPlace,
    Zone,
)
from commerce_agent.domain.value_objects.customers.phone import BadPhone
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.text import BadText
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done, errors_on, parse_money
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import read_area
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.money import Money

router = console_router("/console/settings/delivery", Scope.TENANT_WRITE)

Grams = Annotated[int, Field(ge=1, le=10**6)]
Places = Annotated[str, Field(max_length=limits.RAW_TEXT)]


class AreaForm(FormModel):
    places: Places = ""
    outside: OutsideArea
    home_city: str = Field(default="", max_length=limits.PLACE_NAME)
    default_grams: Grams


class ZoneForm(FormModel):
    name: str = Field(min_length=1, max_length=limits.ZONE_NAME)
    places: Places
    fee: str = ""
    included_grams: Grams
    fee_per_kg: str = "0"
    is_fallback: bool = False
    free_from: str = ""


class CourierForm(FormModel):
    provider: RateProvider = RateProvider.BITESHIP
    api_key: str = Field(default="", max_length=limits.COURIER_KEY)
    origin_postal_code: str = Field(max_length=limits.RAW_TEXT)
    couriers: list[str] = Field(default=[], max_length=len(COURIERS))
    contact_name: str = Field(default="", max_length=limits.CONTACT_NAME)
    contact_phone: str = Field(default="", max_length=limits.PHONE)
    origin_address: str = Field(default="", max_length=limits.ADDRESS)
    collection: CollectionMethod = CollectionMethod.PICK_UP


class TimesForm(FormModel):
    takes_times: bool = False
    lead_minutes: int = Field(default=0, ge=0, le=14 * 24 * 60)
    serves_at_once: bool = False


class TrialForm(FormModel):
    address: str = Field(min_length=1, max_length=limits.ADDRESS)
    grams: Grams


def read_threshold(field: str, text: str, currency: str) -> int | None:
    """Read the subtotal from which delivery is free. An empty field means none."""
    return parse_money(field, text, currency).amount if text else None


@router.post("/area")
async def save_area(view: CurrentView, form: Annotated[AreaForm, Form()]) -> Response:
    changes = form.model_dump(include={"outside", "home_city", "default_grams"})
    changes["area"] = read_area("places", form.places)
    with errors_on("home_city", UnknownPlace, AmbiguousPlace, BadText):
        await view.services.shipping.settings.change(
            view.tenant_id, lambda rules: replace(rules, **changes)
        )
    return done(_("Saved"))


@router.get("/places")
async def suggest_places(view: CurrentView, name: Annotated[Places, Query()] = "") -> Response:
    regions = await asyncio.to_thread(suggest_regions, name, 6)  # they may not be loaded yet
    return JSONResponse([each.label for each in regions])


@router.get("/zone")
async def zone_dialog(view: CurrentView, name: str = "") -> Response:
    rules = await view.services.shipping.settings.get(view.tenant_id)
    return view.fragment(
        "console/delivery/zone.html",
        zone_to_edit=next((each for each in rules.zones if each.name == name), None),
        amount=lambda value: None if value is None else Money(value, view.shop.currency),
    )


@router.post("/zone")
async def save_zone(
    view: CurrentView, form: Annotated[ZoneForm, Form()], replaces: str = ""
) -> Response:
    """Add a zone, or replace the one that has the name ``replaces``."""
    zone = Zone(
        name=form.name,
        area=read_area("places", form.places),
        fee=parse_money("fee", form.fee, view.shop.currency).amount,
        included_grams=form.included_grams,
        fee_per_kg=parse_money("fee_per_kg", form.fee_per_kg, view.shop.currency).amount,
        is_fallback=form.is_fallback,
        free_from=read_threshold("free_from", form.free_from, view.shop.currency),
    )

    def with_zone(rules: DeliveryRules) -> DeliveryRules:
        zones = [zone if each.name == replaces else each for each in rules.zones]
        is_new = all(each.name != replaces for each in rules.zones)
        return replace(rules, zones=(*zones, zone) if is_new else tuple(zones))

    await view.services.shipping.settings.change(view.tenant_id, with_zone)
    return done(_("Saved"))


@router.post("/zone/delete")
async def delete_zone(view: CurrentView, name: str) -> Response:
    await view.services.shipping.settings.change(
        view.tenant_id,
        lambda rules: replace(rules, zones=tuple(e for e in rules.zones if e.name != name)),
    )
    return done(_("Zone deleted"))


@router.post("/couriers")
async def save_couriers(view: CurrentView, form: Annotated[CourierForm, Form()]) -> Response:
    with errors_on("api_key", CourierKeyRefused), errors_on("contact_phone", BadPhone):
        await view.services.shipping.settings.connect(
            view.tenant_id, key=form.api_key, **form.model_dump(exclude={"api_key"})
        )
    return done(_("Courier rates are on"), reload=True)


@router.post("/couriers/delete")
async def delete_couriers(view: CurrentView) -> Response:
    await view.services.shipping.settings.disconnect(view.tenant_id)
    return done(_("Courier rates are off"), reload=True)


@router.post("/times")
async def save_times(view: CurrentView, form: Annotated[TimesForm, Form()]) -> Response:
    lead_time = timedelta(minutes=form.lead_minutes)
    await view.services.shipping.settings.change(
        view.tenant_id,
        lambda rules: replace(
            rules,
            takes_times=form.takes_times,
            lead_time=lead_time,
            serves_at_once=form.serves_at_once,
        ),
    )
    return done(_("Saved"))


@router.post("/try")
async def try_address(view: CurrentView, form: Annotated[TrialForm, Form()]) -> Response:
    """Show what a customer would be quoted."""
    delivery = Delivery(method=DeliveryMethod.SHIPPING, address=form.address)
    offer = await view.services.shipping.offer(
        view.tenant_id, delivery, grams=form.grams, is_estimate=True
    )
    return view.fragment("console/delivery/rates.html", offer=offer)
