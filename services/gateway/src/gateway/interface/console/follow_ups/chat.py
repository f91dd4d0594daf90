"""Routes for a chat's follow-ups: schedule a message, record a stock request, cancel, send now."""

from datetime import datetime, time, timedelta
from typing import Annotated, Final

from fastapi import Form, Response
from pydantic import Field, NaiveDatetime

from commerce_agent.application.services.follow_ups.follow_up_service import (
    BadSendTime,
    TemplateNeeded,
)
from commerce_agent.application.services.notifications.send import NothingToSend
from commerce_agent.application.services.quick_reply_service import ReplyIncomplete
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind
from commerce_agent.domain.value_objects.ids import FollowUpId, ProductId, VariantId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, Search, done, errors_on
from gateway.interface.console.inbox.page import CurrentInboxPage
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.clock import utc_now
from shared.kernel.ids import ConversationId

router = console_router("/console/inbox/{conversation_id}", Scope.CONVERSATIONS_WRITE)

_MORNING: Final = time(9)
_MAX_CHOICES: Final = 12


class ScheduleForm(FormModel):
    text: str = Field(max_length=limits.MESSAGE)
    send_at: NaiveDatetime
    """In the shop's time zone."""
    only_if_unchanged: bool = False
    template: str = Field(default="", max_length=limits.TEMPLATE_NAME)


@router.post("/schedule/new")
async def schedule_dialog(
    conversation_id: ConversationId,
    read: CurrentInboxPage,
    view: CurrentView,
    text: Annotated[str, Form()] = "",
) -> Response:
    """Open the dialog with the composer's text, which is posted to keep it out of logs."""
    await read.conversation(conversation_id)
    tomorrow = utc_now().astimezone(read.view.zone) + timedelta(days=1)
    return read.view.fragment(
        "console/follow_ups/schedule.html",
        url=f"/console/inbox/{conversation_id}/schedule",
        text=text,
        suggested=datetime.combine(tomorrow, _MORNING),
        templates=await view.helpdesk.follow_ups.settings.template_names(
            read.tenant_id, FollowUpKind.SCHEDULED
        ),
    )


@router.post("/schedule")
async def schedule_message(
    conversation_id: ConversationId, view: CurrentView, form: Annotated[ScheduleForm, Form()]
) -> Response:
    send_at = form.send_at.replace(tzinfo=view.zone)
    with (
        errors_on("send_at", BadSendTime, TemplateNeeded),
        errors_on("text", NothingToSend, ReplyIncomplete),
    ):
        message = await view.helpdesk.follow_ups.actions.schedule(
            view.tenant_id,
            conversation_id,
            form.text,
            send_at=send_at,
            actor=view.caller.name,
            is_unconditional=not form.only_if_unchanged,
            template=form.template,
        )
    if message.due_at != send_at:
        return done(_("Scheduled for the end of your quiet hours."))
    return done(_("Message scheduled."))


@router.get("/stock-request")
async def stock_request_dialog(
    conversation_id: ConversationId, read: CurrentInboxPage, view: CurrentView, search: Search = ""
) -> Response:
    await read.conversation(conversation_id)
    rules = await view.helpdesk.follow_ups.settings.rules(read.tenant_id)
    found = (
        await view.services.catalogue_search.search(read.tenant_id, search, limit=_MAX_CHOICES)
        if search
        else None
    )
    return read.view.fragment(
        "console/follow_ups/stock_request.html",
        is_enabled=rules[FollowUpKind.BACK_IN_STOCK].enabled,
        found=found,
    )


@router.post("/stock-request")
async def record_stock_request(
    conversation_id: ConversationId,
    view: CurrentView,
    product_id: Annotated[ProductId, Form()],
    variant_id: Annotated[VariantId, Form()],
) -> Response:
    await view.helpdesk.follow_ups.stock_requests.record(
        view.tenant_id, conversation_id, product_id, variant_id, actor=view.caller.name
    )
    return done(_("The customer will be told when it is back."))


@router.post("/follow-ups/{follow_up_id}/cancel")
async def cancel(follow_up_id: FollowUpId, view: CurrentView) -> Response:
    await view.helpdesk.follow_ups.actions.cancel(view.tenant_id, follow_up_id)
    return done(_("It will not be sent."))


@router.post("/follow-ups/{follow_up_id}/send")
async def send_now(follow_up_id: FollowUpId, view: CurrentView) -> Response:
    await view.helpdesk.follow_ups.actions.send_now(view.tenant_id, follow_up_id)
    return done()
