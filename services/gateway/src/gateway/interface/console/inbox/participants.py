"""Routes for the colleagues in a chat: who has it open, and who follows it."""

from fastapi import Response

from commerce_agent.domain.value_objects.ids import UserId
from gateway.application.services.conversations.presence import PresenceActivity
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.pages import page
from shared.kernel.ids import ConversationId

router = console_router("/console/inbox", Scope.CONVERSATIONS_READ)


@router.get("/{conversation_id}/presence")
async def presence_fragment(conversation_id: ConversationId, view: CurrentView) -> Response:
    """Render the other members who have the conversation open."""
    await view.helpdesk.conversation_queries.get(view.tenant_id, conversation_id)
    present = await view.services.presence.at(view.tenant_id, conversation_id)
    others = [each for each in present if each.member_id != view.member_id]
    return page("console/inbox/_presence.html", people=others)


@router.post("/{conversation_id}/presence/{doing}")
async def update_presence(
    conversation_id: ConversationId, doing: PresenceActivity, view: CurrentView
) -> Response:
    """Record that the member is viewing, is typing or has left."""
    await view.helpdesk.conversation_queries.get(view.tenant_id, conversation_id)
    me = view.member_id
    name = view.caller.name
    await view.services.presence.note(view.tenant_id, conversation_id, me, name, doing)
    return Response(status_code=204)


@router.post("/{conversation_id}/participants/{member_id}")
async def add_participant(
    conversation_id: ConversationId, member_id: UserId, view: CurrentView
) -> Response:
    view.require(Scope.CONVERSATIONS_WRITE)
    actor = view.caller.name
    await view.helpdesk.inbox.add_participant(
        view.tenant_id, conversation_id, member_id, actor=actor
    )
    return done()


@router.delete("/{conversation_id}/participants/{member_id}")
async def remove_participant(
    conversation_id: ConversationId, member_id: UserId, view: CurrentView
) -> Response:
    view.require(Scope.CONVERSATIONS_WRITE)
    actor = view.caller.name
    await view.helpdesk.inbox.remove_participant(
        view.tenant_id, conversation_id, member_id, actor=actor
    )
    return done()
