"""Routes of the composer: replies, notes, files and the draft."""

from typing import Annotated
from urllib.parse import unquote
from uuid import UUID

from fastapi import Header, Request, Response

from commerce_agent.application.services.quick_reply_service import ReplyIncomplete
from commerce_agent.domain.value_objects.whatsapp_templates import WindowClosed
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, done
from gateway.interface.console.inbox.page import CurrentInboxPage
from gateway.interface.console.routing import console_router
from gateway.interface.console.sign_in.login import read_form
from gateway.interface.console.view import CurrentView
from gateway.interface.formatting.placeholders import STAFF_TEXTS
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.ids import ConversationId

router = console_router("/console/inbox", Scope.CONVERSATIONS_WRITE)

QuotedId = Annotated[str, Header(max_length=limits.MESSAGE_ID)]
"""The WhatsApp id of the message that a reply quotes."""


@router.post("/{conversation_id}/messages")
async def send_message_or_note(
    request: Request,
    conversation_id: ConversationId,
    read: CurrentInboxPage,
    view: CurrentView,
    x_reply_to: QuotedId = "",
) -> Response:
    """Send a staff reply, which takes over from the AI, or with ``as=note`` an internal note."""
    form = await read_form(request)
    tenant_id = view.tenant_id
    text = form.get("text", "")
    actor = view.caller.name
    if form.get("as") == "note":
        await view.helpdesk.inbox.write_note(tenant_id, conversation_id, text, actor=actor)
        # The note may have begun as a reply, whose draft would come back as one.
        await view.helpdesk.inbox.keep_draft(tenant_id, conversation_id, view.member_id, "")
        return done()
    # The messenger would fail it. Refusing now keeps the text in the composer.
    if not (await read.window(await read.conversation(conversation_id))).is_open:
        raise WindowClosed
    try:
        await view.helpdesk.conversations.send_as_staff(
            tenant_id,
            conversation_id,
            text,
            actor=actor,
            reply_to=x_reply_to or None,
            member_id=view.member_id,
        )
    except ReplyIncomplete as error:
        raise FieldError("text", _missing_values(error)) from error
    return done()


@router.post("/{conversation_id}/messages/{message_id}/again")
async def resend_message(
    request: Request, conversation_id: ConversationId, message_id: UUID, view: CurrentView
) -> Response:
    """Resend a message that was not delivered."""
    text = (await read_form(request)).get("text", "")
    actor = view.caller.name
    await view.helpdesk.chat_files.send_again(
        view.tenant_id, conversation_id, message_id, text, actor=actor
    )
    return done()


@router.post("/{conversation_id}/files")
async def send_file(
    request: Request,
    conversation_id: ConversationId,
    view: CurrentView,
    x_file_name: Annotated[str, Header(max_length=limits.URL)] = "",
    x_caption: Annotated[str, Header(max_length=limits.RAW_TEXT)] = "",
    x_reply_to: QuotedId = "",
) -> Response:
    """Send the request body as a file.

    The name and caption come URL-encoded in headers, because headers are not logged.
    """
    await view.helpdesk.chat_files.send(
        view.tenant_id,
        conversation_id,
        await request.body(),
        name=unquote(x_file_name),
        text=unquote(x_caption),
        reply_to=x_reply_to or None,
        actor=view.caller.name,
        member_id=view.member_id,
    )
    return done()


@router.put("/{conversation_id}/draft")
async def save_draft(
    request: Request, conversation_id: ConversationId, view: CurrentView
) -> Response:
    """Save the member's reply draft."""
    text = (await read_form(request)).get("text", "")
    me = view.member_id
    await view.helpdesk.inbox.keep_draft(view.tenant_id, conversation_id, me, text)
    await view.services.presence.notify_draft_saved(view.tenant_id, conversation_id, me)
    return Response(status_code=204)


def _missing_values(error: ReplyIncomplete) -> str:
    variables = str(error.data["missing"]).split(", ")
    missing = ", ".join(f"“{_(STAFF_TEXTS[name])}”" for name in variables)
    return _("Not sent: this quick reply needs %(missing)s. Fill that in first.", missing=missing)
