"""The page for a member's own alerts."""

from typing import Annotated, Final
from uuid import UUID

from fastapi import Form, Request, Response
from pydantic import Field

from commerce_agent.domain.value_objects.alert import AlertKind, PushSubscription
from commerce_agent.domain.value_objects.customers.phone import BadPhone
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import after_step
from gateway.interface.console.view import CurrentView
from gateway.interface.http.console_session import cookie_name
from gateway.interface.i18n.translations import N_, _, current_language
from shared.kernel import limits

router = console_router("/console/settings/alerts")

KINDS: Final = {
    AlertKind.NEEDS_PERSON: N_("A chat, ticket or request needs a person"),
    AlertKind.CUSTOMER_REPLY: N_("A customer writes in a chat of mine, or in an unassigned one"),
    AlertKind.ASSIGNED: N_("A chat is assigned to me"),
    AlertKind.MENTIONED: N_("Somebody mentions me in a note"),
    AlertKind.ORDER_PAID: N_("An order is paid"),
    AlertKind.PAYMENT_PROOF: N_("A customer sends a payment proof"),
    AlertKind.PART_PAID: N_("A deposit or another part of an order is paid"),
    AlertKind.REST_OVERDUE: N_("The rest of an order is overdue"),
    AlertKind.CASH_ORDER: N_("A cash or COD order is placed"),
    AlertKind.LOW_STOCK: N_("A product is running low"),
    AlertKind.DISCONNECTED: N_("The WhatsApp number is disconnected"),
    AlertKind.BROADCAST_STOPPED: N_("A broadcast stops automatically"),
    AlertKind.BACKUP_FAILED: N_("Backups fail or are missing"),
    AlertKind.SERVER_PROBLEM: N_("The server or the AI model has a problem"),
}


class PreferencesForm(FormModel):
    kinds: list[AlertKind] = []
    phone: str = Field(default="", max_length=limits.PHONE)


class DeviceForm(FormModel):
    endpoint: str
    p256dh: str
    auth: str
    name: str = ""


@router.get("")
async def alerts_page(view: CurrentView) -> Response:
    alerts = view.services.alert_settings
    member = view.session.session.user_id
    preferences = await alerts.preferences(view.tenant_id, member)
    return await view.page(
        "console/settings/alerts.html",
        kinds=KINDS,
        preferences=preferences,
        devices=await alerts.devices(view.tenant_id, member),
        public_key=await alerts.public_key(view.tenant_id),
    )


@router.post("")
async def save_preferences(view: CurrentView, form: Annotated[PreferencesForm, Form()]) -> Response:
    alerts = view.services.alert_settings
    member = view.session.session.user_id
    with errors_on("phone", BadPhone):
        saved = await alerts.set_preferences(
            view.tenant_id,
            member,
            kinds=form.kinds,
            phone=form.phone,
            language=current_language.get(),
        )

    if await alerts.customer_with(view.tenant_id, saved.phone):
        return done(_("Saved. This is also a customer's number, so check that it is yours."))
    if saved.phone and not await alerts.devices(view.tenant_id, member):
        return done(_("Saved. Turn on alerts for this device too, to hear of an outage."))
    return done(_("Saved"), go_to=after_step(view))


@router.post("/devices")
async def add_device(
    request: Request, view: CurrentView, form: Annotated[DeviceForm, Form()]
) -> Response:
    await view.services.alert_settings.subscribe(
        view.tenant_id,
        view.session.session.user_id,
        PushSubscription(endpoint=form.endpoint, p256dh=form.p256dh, auth=form.auth),
        session_token=request.cookies[cookie_name(request)],
        name=form.name,
        language=current_language.get(),
    )
    return done(_("Alerts are on for this device."), go_to=after_step(view))


@router.post("/devices/{device_id}/delete")
async def remove_device(view: CurrentView, device_id: UUID) -> Response:
    member = view.session.session.user_id
    await view.services.alert_settings.unsubscribe(view.tenant_id, member, device_id)
    return done(_("That device gets no more alerts."))


@router.post("/test")
async def send_test(view: CurrentView) -> Response:
    await view.services.alert_settings.send_test(view.tenant_id, view.session.session.user_id)
    return done(_("The test is on its way."))
