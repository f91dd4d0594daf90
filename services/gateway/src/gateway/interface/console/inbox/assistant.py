"""Routes of the composer's writing help."""

from typing import Annotated

from fastapi import Form, Response
from fastapi.responses import PlainTextResponse
from pydantic import Field

from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import current_language
from shared.kernel import limits
from shared.kernel.ids import ConversationId

router = console_router("/console/inbox", Scope.CONVERSATIONS_WRITE)


class TextForm(FormModel):
    text: str = Field(default="", max_length=limits.MESSAGE)
    language: str = Field(default="", max_length=limits.LANGUAGE_TAG)


@router.post("/{conversation_id}/suggest-reply")
async def suggest_reply(conversation_id: ConversationId, view: CurrentView) -> Response:
    text = await view.helpdesk.assistant.propose_reply(view.tenant_id, conversation_id, view.caller)
    return PlainTextResponse(text)


@router.post("/{conversation_id}/summary")
async def summarise(conversation_id: ConversationId, view: CurrentView) -> Response:
    summary = await view.helpdesk.assistant.summarise(
        view.tenant_id, conversation_id, current_language.get()
    )
    return view.fragment("console/inbox/_summary.html", summary=summary)


@router.post("/{conversation_id}/improve-text")
async def improve_text(
    conversation_id: ConversationId, view: CurrentView, form: Annotated[TextForm, Form()]
) -> Response:
    return PlainTextResponse(
        await view.helpdesk.assistant.improve(view.tenant_id, conversation_id, form.text)
    )


@router.post("/{conversation_id}/translate-text")
async def translate_text(
    conversation_id: ConversationId, view: CurrentView, form: Annotated[TextForm, Form()]
) -> Response:
    text = await view.helpdesk.assistant.translate(
        view.tenant_id, conversation_id, form.text, form.language
    )
    return PlainTextResponse(text)
