"""The decisions on the chats that To record lists as personal."""

from contextlib import suppress
from typing import Annotated, Final

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.domain.entities.conversation import ConversationNotFound
from gateway.application.services.conversations.personal_chats import ChatNotPaused
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from gateway.interface.schemas.common import Moment
from shared.kernel.errors import Conflict
from shared.kernel.ids import ConversationId

router = console_router("/console/proposals/personal", Scope.CHANNELS_WRITE)

MAX_PERSONAL_CHATS: Final = 50


class ListedChatsForm(FormModel):
    chats: list[ConversationId] = Field(default=[], max_length=MAX_PERSONAL_CHATS)
    shown_until: Moment | None = None
    """The time of the latest message on the page."""


@router.post("/read")
async def allow_reading(view: CurrentView, form: Annotated[ListedChatsForm, Form()]) -> Response:
    for conversation_id in form.chats:
        with suppress(ConversationNotFound, ChatNotPaused):  # decided meanwhile
            await view.helpdesk.personal_chats.allow_reading(view.tenant_id, conversation_id)
    return done(_("The AI is reading."))


@router.post("/private")
async def make_private(view: CurrentView, form: Annotated[ListedChatsForm, Form()]) -> Response:
    message = _("Private contacts saved")
    for conversation_id in form.chats:
        try:
            await view.helpdesk.personal_chats.make_private(
                view.tenant_id,
                conversation_id,
                view.caller,
                erase=True,
                shown_until=form.shown_until,
            )
        except ConversationNotFound:  # erased by an earlier tap, or with the contact's other chat
            continue
        except Conflict as error:
            message = _("Not all were made private. %(reason)s", reason=error_message(error))
    return done(message)
