"""The dialog in which the owner corrects a reply, or saves a staff reply as the answer."""

from typing import Annotated
from uuid import UUID

from fastapi import Form, Response
from pydantic import Field

from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel
from gateway.interface.console.knowledge import asking_about_personal_details
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from shared.kernel import limits
from shared.kernel.ids import ConversationId

router = console_router("/console/inbox", Scope.KNOWLEDGE_WRITE)


class CorrectionForm(FormModel):
    text: str = Field(max_length=limits.MESSAGE)
    is_for_everyone: bool = False
    as_knowledge: bool = False


@router.get("/{conversation_id}/messages/{message_id}/correction")
async def correction_dialog(
    conversation_id: ConversationId, message_id: UUID, view: CurrentView
) -> Response:
    rows, earlier = await view.helpdesk.reply_corrections.read(
        view.tenant_id, conversation_id, message_id
    )
    return view.fragment("console/inbox/_correction.html", reply=rows[0], earlier=earlier)


@router.post("/{conversation_id}/messages/{message_id}/correction")
async def correct_reply(
    conversation_id: ConversationId,
    message_id: UUID,
    view: CurrentView,
    form: Annotated[CorrectionForm, Form()],
) -> Response:
    with asking_about_personal_details():
        result = await view.helpdesk.reply_corrections.correct(
            view.tenant_id,
            conversation_id,
            message_id,
            form.text,
            as_knowledge=form.as_knowledge,
            is_for_everyone=form.is_for_everyone,
        )
    return view.fragment("console/inbox/_correction.html", result=result, form=form)
