"""The composer's 24-hour window, and its dialog for sending a template."""

from typing import Annotated, Final

from fastapi import Form, Request, Response

from commerce_agent.application.services.whatsapp_templates import (
    TemplateChoice,
)
from commerce_agent.domain.value_objects.ids import OrderId, WhatsAppTemplateId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.console.whatsapp_templates.settings import FIELDS
from shared.kernel.ids import ConversationId

router = console_router("/console/inbox", Scope.CONVERSATIONS_WRITE)

_MAX_ORDERS: Final = 10
_VALUE_PREFIX: Final = "value."


@router.get("/{conversation_id}/window")
async def window_notice(conversation_id: ConversationId, view: CurrentView) -> Response:
    chat = await view.helpdesk.conversation_queries.get(view.tenant_id, conversation_id)
    return view.fragment(
        "console/whatsapp_templates/window.html",
        window=await view.helpdesk.chat_templates.window(view.tenant_id, chat.channel_id, chat.id),
        chat_url=f"/console/inbox/{chat.id}",
    )


@router.get("/{conversation_id}/template")
async def send_template_dialog(
    conversation_id: ConversationId,
    view: CurrentView,
    template_id: WhatsAppTemplateId | None = None,
    order_id: OrderId | None = None,
) -> Response:
    """Show the chosen template, filled from the customer and the chosen or latest order."""
    chat = await view.helpdesk.conversation_queries.get(view.tenant_id, conversation_id)
    usable = [
        t
        for t in await view.services.whatsapp_templates.list(view.tenant_id, chat.channel_id)
        if t.is_sendable
    ]
    listed = await view.services.order_queries.list(
        view.tenant_id, customer_id=chat.customer_id, limit=_MAX_ORDERS
    )
    placed = [order for order in listed.data if order.number]
    choice = preview = None
    if usable:
        choice = TemplateChoice(
            template_id=template_id or usable[0].id,
            order_id=order_id or (placed[0].id if placed else None),
            values={},
        )
        preview = await view.helpdesk.chat_templates.preview(view.tenant_id, chat.id, choice)
    return view.fragment(
        "console/whatsapp_templates/send.html",
        templates=usable,
        orders=placed,
        choice=choice,
        filled=preview,
        fields=FIELDS,
    )


@router.post("/{conversation_id}/template/preview")
async def preview_template(
    request: Request,
    conversation_id: ConversationId,
    view: CurrentView,
    template_id: Annotated[WhatsAppTemplateId, Form()],
    order_id: Annotated[OrderId | None, Form()] = None,
) -> Response:
    choice = await _choice(request, template_id, order_id)
    preview = await view.helpdesk.chat_templates.preview(view.tenant_id, conversation_id, choice)
    return view.fragment("console/settings/preview.html", preview=preview.text, problem=None)


@router.post("/{conversation_id}/template")
async def send_template(
    request: Request,
    conversation_id: ConversationId,
    view: CurrentView,
    template_id: Annotated[WhatsAppTemplateId, Form()],
    order_id: Annotated[OrderId | None, Form()] = None,
) -> Response:
    await view.helpdesk.chat_templates.send(
        view.tenant_id,
        conversation_id,
        await _choice(request, template_id, order_id),
        actor=view.caller.name,
        member_id=view.caller.member_id,
    )
    return done()


async def _choice(
    request: Request, template_id: WhatsAppTemplateId, order_id: OrderId | None
) -> TemplateChoice:
    values = {
        name.removeprefix(_VALUE_PREFIX): value
        for name, value in (await request.form()).items()
        if name.startswith(_VALUE_PREFIX) and isinstance(value, str)
    }
    return TemplateChoice(template_id=template_id, order_id=order_id, values=values)
