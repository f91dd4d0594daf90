"""Console routes for a conversation's presence, participants and reply drafts."""

from fastapi import APIRouter, Request, Response

from commerce_agent.domain.value_objects.ids import UserId
from gateway.application.services.conversations.presence import PresenceActivity
from gateway.crm.dependencies import ConversationList, Inbox, PresenceDep
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.access import CurrentSession
from gateway.interface.console.inbox import CurrentInboxView
from gateway.interface.console.login import HOME, read_form
from gateway.interface.pages import page
from shared.kernel.ids import ConversationId

router = APIRouter(include_in_schema=False)


@router.get(HOME + "/{conversation_id}/presence")
async def presence_fragment(
    conversation_id: ConversationId,
    desk: CurrentSession,
    rows: ConversationList,
    presence: PresenceDep,
) -> Response:
    """Render the other members who have the conversation open."""
    desk.require(Scope.CONVERSATIONS_READ)
    await rows.get(desk.tenant_id, conversation_id)
    present = await presence.at(desk.tenant_id, conversation_id)
    others = [each for each in present if each.member_id != desk.session.user_id]
    return page("console/parts/people.html", people=others)


@router.post(HOME + "/{conversation_id}/presence/{doing}")
async def update_presence(
    conversation_id: ConversationId,
    doing: PresenceActivity,
    desk: CurrentSession,
    rows: ConversationList,
    presence: PresenceDep,
) -> Response:
    """Record that the member is viewing, is typing or has left."""
    desk.require(Scope.CONVERSATIONS_READ)
    await rows.get(desk.tenant_id, conversation_id)
    me, name = desk.session.user_id, desk.caller.name
    await presence.note(desk.tenant_id, conversation_id, me, name, doing)
    return Response(status_code=204)


@router.put(HOME + "/{conversation_id}/draft")
async def save_draft(
    request: Request,
    conversation_id: ConversationId,
    desk: CurrentSession,
    inbox: Inbox,
    presence: PresenceDep,
) -> Response:
    """Save the member's reply draft."""
    desk.require(Scope.CONVERSATIONS_WRITE)
    text, me = (await read_form(request)).get("text", ""), desk.session.user_id
    await inbox.keep_draft(desk.tenant_id, conversation_id, me, text)
    await presence.notify_draft_saved(desk.tenant_id, conversation_id, me)
    return Response(status_code=204)


@router.post(HOME + "/{conversation_id}/participants/{member_id}")
async def add_participant(
    conversation_id: ConversationId, member_id: UserId, read: CurrentInboxView, inbox: Inbox
) -> Response:
    """Add a member to the conversation's participants."""
    desk = read.desk
    desk.require(Scope.CONVERSATIONS_WRITE)
    await inbox.add_participant(desk.tenant_id, conversation_id, member_id, actor=desk.caller.name)
    return await read.about(conversation_id)


@router.delete(HOME + "/{conversation_id}/participants/{member_id}")
async def remove_participant(
    conversation_id: ConversationId, member_id: UserId, read: CurrentInboxView, inbox: Inbox
) -> Response:
    """Remove a member from the conversation's participants."""
    desk = read.desk
    desk.require(Scope.CONVERSATIONS_WRITE)
    await inbox.remove_participant(
        desk.tenant_id, conversation_id, member_id, actor=desk.caller.name
    )
    return await read.about(conversation_id)
