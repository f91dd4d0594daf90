"""Routes for the colleagues in a chat: who has it open, and who follows it."""

from fastapi import Response

from commerce_agent.domain.value_objects.ids import UserId
from gateway.application.services.conversations.presence import PresenceActivity
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import done
from gateway.interface.console.inbox.page import CurrentInboxPage
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.http.console_session import CurrentSession
from gateway.interface.pages import page
from shared.kernel.ids import ConversationId

router = console_router("/console/inbox", Scope.CONVERSATIONS_READ)


@router.get("/{conversation_id}/presence")
async def presence_fragment(
    conversation_id: ConversationId, session: CurrentSession, view: CurrentView
) -> Response:
    """Render the other members who have the conversation open."""
    await view.helpdesk.conversation_queries.get(session.tenant_id, conversation_id)
    present = await view.services.presence.at(session.tenant_id, conversation_id)
    others = [each for each in present if each.member_id != session.session.user_id]
    return page("console/inbox/_presence.html", people=others)


@router.post("/{conversation_id}/presence/{doing}")
async def update_presence(
    conversation_id: ConversationId,
    doing: PresenceActivity,
    session: CurrentSession,
    view: CurrentView,
) -> Response:
    """Record that the member is viewing, is typing or has left."""
    await view.helpdesk.conversation_queries.get(session.tenant_id, conversation_id)
    me = session.session.user_id
    name = session.caller.name
    await view.services.presence.note(session.tenant_id, conversation_id, me, name, doing)
    return Response(status_code=204)


@router.post("/{conversation_id}/participants/{member_id}")
async def add_participant(
    conversation_id: ConversationId, member_id: UserId, read: CurrentInboxPage, view: CurrentView
) -> Response:
    read.view.require(Scope.CONVERSATIONS_WRITE)
    actor = read.view.caller.name
    await view.helpdesk.inbox.add_participant(
        read.tenant_id, conversation_id, member_id, actor=actor
    )
    return done()


@router.delete("/{conversation_id}/participants/{member_id}")
async def remove_participant(
    conversation_id: ConversationId, member_id: UserId, read: CurrentInboxPage, view: CurrentView
) -> Response:
    read.view.require(Scope.CONVERSATIONS_WRITE)
    actor = read.view.caller.name
    await view.helpdesk.inbox.remove_participant(
        read.tenant_id, conversation_id, member_id, actor=actor
    )
    return done()
