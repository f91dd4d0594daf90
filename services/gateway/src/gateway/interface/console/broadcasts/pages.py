"""The list of broadcasts, and each broadcast's page with its actions, progress and report."""

from datetime import datetime
from typing import Annotated, Any, Final
from urllib.parse import quote

from fastapi import Form, Response

from commerce_agent.application.queries.broadcast_queries import RecipientStatus
from commerce_agent.application.services.broadcasts.broadcast_service import BroadcastService
from commerce_agent.domain.entities.broadcast import BadStartTime, Broadcast, NoMarketingConsent
from commerce_agent.domain.entities.customer import RecipientOptedOut
from commerce_agent.domain.services.broadcasts.limits import sending_limits
from commerce_agent.domain.services.intents.keywords import SUBSCRIBE_KEYWORD
from commerce_agent.domain.value_objects.customers.phone import BadPhone
from commerce_agent.domain.value_objects.ids import BroadcastId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.broadcasts.editor import list_numbers
from gateway.interface.console.broadcasts.texts import TEXTS
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _

router = console_router("/console/broadcasts", Scope.BROADCASTS_READ)

_BROADCASTS_PER_PAGE: Final = 15
_RECIPIENTS_PER_PAGE: Final = 30


class PhoneForm(FormModel):
    phone: str


class ScheduleForm(FormModel):
    starts_at: datetime | None = None


@router.get("")
async def broadcasts_page(view: CurrentView, cursor: str | None = None) -> Response:
    queries = view.services.broadcasts.queries
    tenant = view.tenant_id
    page = await queries.list(tenant, limit=_BROADCASTS_PER_PAGE, cursor=cursor)
    keyword = SUBSCRIBE_KEYWORD[view.shop.language]
    return await view.page(
        "console/broadcasts/list.html",
        broadcasts=page,
        progress=await queries.progress(tenant, [each.id for each in page.data]),
        subscribers=await queries.count_subscribers(tenant),
        keyword=keyword,
        links=[
            f"https://wa.me/{number.phone.removeprefix('+')}?text={quote(keyword)}"
            for number in await list_numbers(view)
            if number.phone and not number.capabilities.simulated
        ],
        texts=TEXTS,
    )


@router.get("/{broadcast_id}")
async def broadcast_page(
    view: CurrentView,
    broadcast_id: BroadcastId,
    status: RecipientStatus | None = None,
    cursor: str | None = None,
) -> Response:
    queries = view.services.broadcasts.queries
    tenant = view.tenant_id
    broadcast = await queries.get(tenant, broadcast_id)
    channel = await view.services.channel_queries.get(tenant, broadcast.draft.channel_id)
    values: dict[str, Any] = {"preview": None, "report": None, "recipients": None}
    # the progress is polled, so each region loads only what it shows
    confirms_cost = broadcast.is_editable and channel.capabilities.charges
    if view.region in (None, "message") or (confirms_cost and view.region != "results"):
        values["preview"] = await view.services.broadcasts.service.preview(tenant, broadcast.draft)
        values["filters"] = await _filter_names(view, broadcast)
    if broadcast.started_at and view.region in (None, "results"):
        values["report"] = await queries.report(tenant, broadcast_id)
        values["recipients"] = await queries.recipients(
            tenant, broadcast_id, status=status, limit=_RECIPIENTS_PER_PAGE, cursor=cursor
        )
    return await view.page(
        "console/broadcasts/broadcast.html",
        broadcast=broadcast,
        channel=channel,
        pace=sending_limits(channel.capabilities).pace(broadcast.draft),
        progress=(await queries.progress(tenant, [broadcast_id]))[broadcast_id],
        shown_status=status,
        texts=TEXTS,
        **values,
    )


@router.post("/{broadcast_id}/test")
async def send_test(
    view: CurrentView, broadcast_id: BroadcastId, form: Annotated[PhoneForm, Form()]
) -> Response:
    with errors_on("phone", BadPhone, RecipientOptedOut, NoMarketingConsent):
        await _writer(view).send_test(
            view.tenant_id, broadcast_id, phone=form.phone, actor=view.caller.name
        )
    return done(_("The test message is on its way."))


@router.post("/{broadcast_id}/schedule")
async def schedule(
    view: CurrentView, broadcast_id: BroadcastId, form: Annotated[ScheduleForm, Form()]
) -> Response:
    starts_at = form.starts_at and form.starts_at.replace(tzinfo=view.zone)
    with errors_on("starts_at", BadStartTime):
        await _writer(view).schedule(view.tenant_id, broadcast_id, starts_at)
    message = _("Broadcast scheduled") if starts_at else _("The broadcast is starting.")
    return done(message, reload=True)


@router.post("/{broadcast_id}/pause")
async def pause(view: CurrentView, broadcast_id: BroadcastId) -> Response:
    await _writer(view).pause(view.tenant_id, broadcast_id)
    return done(_("Broadcast paused"))


@router.post("/{broadcast_id}/resume")
async def resume(view: CurrentView, broadcast_id: BroadcastId) -> Response:
    await _writer(view).resume(view.tenant_id, broadcast_id)
    return done(_("Broadcast resumed"), reload=True)


@router.post("/{broadcast_id}/cancel")
async def cancel(view: CurrentView, broadcast_id: BroadcastId) -> Response:
    await _writer(view).cancel(view.tenant_id, broadcast_id)
    return done(_("Broadcast cancelled"), reload=True)


@router.post("/{broadcast_id}/delete")
async def delete(view: CurrentView, broadcast_id: BroadcastId) -> Response:
    await _writer(view).remove(view.tenant_id, broadcast_id)
    return done(_("Draft deleted"), go_to=router.prefix)


def _writer(view: View) -> BroadcastService:
    view.require(Scope.BROADCASTS_WRITE)
    return view.services.broadcasts.service


async def _filter_names(view: View, broadcast: Broadcast) -> dict[str, list[str]]:
    audience = broadcast.draft.audience
    labels = await view.helpdesk.helpdesk_queries.labels(view.tenant_id)
    products = await view.services.product_queries.get_many(view.tenant_id, audience.product_ids)
    return {
        "labels": [label.name for label, _uses in labels if label.id in audience.label_ids],
        "products": [each.name for each in products],
    }
