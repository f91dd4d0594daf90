"""The people at a conversation: who is there, who takes part, and what one has begun to write."""

from fastapi import APIRouter, Request, Response

from commerce_agent.domain.value_objects.ids import UserId
from gateway.application.services.conversations.presence import Doing
from gateway.crm.dependencies import AtHand, ConversationList, Inbox
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.access import AtDesk
from gateway.interface.console.inbox import Read
from gateway.interface.console.login import HOME, form_of
from gateway.interface.pages import page
from shared.kernel.ids import ConversationId

router = APIRouter(include_in_schema=False)


@router.get(HOME + "/{conversation_id}/presence")
async def present(
    conversation_id: ConversationId, desk: AtDesk, rows: ConversationList, presence: AtHand
) -> Response:
    """Who else is here."""
    desk.require(Scope.CONVERSATIONS_READ)
    await rows.get(desk.tenant_id, conversation_id)
    there = await presence.at(desk.tenant_id, conversation_id)
    others = [each for each in there if each.member_id != desk.session.user_id]
    return page("console/parts/people.html", people=others)


@router.post(HOME + "/{conversation_id}/presence/{doing}")
async def be_present(
    conversation_id: ConversationId,
    doing: Doing,
    desk: AtDesk,
    rows: ConversationList,
    presence: AtHand,
) -> Response:
    """Say that one looks or writes, or has gone."""
    desk.require(Scope.CONVERSATIONS_READ)
    await rows.get(desk.tenant_id, conversation_id)
    me, name = desk.session.user_id, desk.caller.name
    await presence.note(desk.tenant_id, conversation_id, me, name, doing)
    return Response(status_code=204)


@router.put(HOME + "/{conversation_id}/draft")
async def keep_draft(
    request: Request,
    conversation_id: ConversationId,
    desk: AtDesk,
    inbox: Inbox,
    presence: AtHand,
) -> Response:
    """Keep what one has begun to write."""
    desk.require(Scope.CONVERSATIONS_WRITE)
    text, me = (await form_of(request)).get("text", ""), desk.session.user_id
    await inbox.keep_draft(desk.tenant_id, conversation_id, me, text)
    await presence.draft_kept(desk.tenant_id, conversation_id, me)
    return Response(status_code=204)


@router.post(HOME + "/{conversation_id}/participants/{member_id}")
async def join(
    conversation_id: ConversationId, member_id: UserId, read: Read, inbox: Inbox
) -> Response:
    """Let a member take part."""
    desk = read.desk
    desk.require(Scope.CONVERSATIONS_WRITE)
    await inbox.add_participant(desk.tenant_id, conversation_id, member_id, actor=desk.caller.name)
    return await read.about(conversation_id)


@router.delete(HOME + "/{conversation_id}/participants/{member_id}")
async def leave(
    conversation_id: ConversationId, member_id: UserId, read: Read, inbox: Inbox
) -> Response:
    """They take part no longer."""
    desk = read.desk
    desk.require(Scope.CONVERSATIONS_WRITE)
    await inbox.remove_participant(
        desk.tenant_id, conversation_id, member_id, actor=desk.caller.name
    )
    return await read.about(conversation_id)
