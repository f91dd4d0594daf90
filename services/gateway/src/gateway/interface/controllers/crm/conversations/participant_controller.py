"""Routes for a conversation's participants, staff presence and reply drafts."""

from collections.abc import Sequence
from datetime import datetime
from typing import Annotated

from fastapi import Depends
from pydantic import Field

from commerce_agent.application.queries.conversation_queries import DraftRow, ParticipantRow
from commerce_agent.application.services.conversations.inbox_service import InboxService
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from gateway.application.services.conversations.presence import (
    Presence,
    PresenceActivity,
    PresentMember,
)
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service, SignedInMember
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import RequestBody, ResponseBody
from shared.kernel import limits
from shared.kernel.ids import ConversationId, TenantId


class ParticipantResponse(ResponseBody):
    member_id: UserId
    name: str
    added_by: str
    since: datetime


class PresenceUpdate(RequestBody):
    doing: PresenceActivity = PresenceActivity.VIEWING


class PresenceResponse(ResponseBody):
    member_id: UserId
    name: str
    doing: PresenceActivity
    until: datetime = Field(description="When the presence expires unless renewed.")


class DraftUpdate(RequestBody):
    text: str = Field(max_length=limits.RAW_TEXT)


class DraftResponse(ResponseBody):
    text: str = ""
    updated_at: datetime | None = None


router = tenant_router("/conversations/{conversation_id}", tag="conversations")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.CONVERSATIONS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.CONVERSATIONS_WRITE))]


@router.get("/participants", response_model=list[ParticipantResponse])
async def list_participants(
    conversation_id: ConversationId, tenant: Reader, rows: Service[SqlConversationQueries]
) -> Sequence[ParticipantRow]:
    """List a conversation's participants, sorted by name.

    Participants are members besides the assignee. They can see the conversation whatever their
    role.

    A member who is mentioned, or assigned one of the conversation's tickets, is added
    automatically.
    """
    return await rows.participants(tenant, conversation_id)


@router.put("/participants/{user_id}", response_model=list[ParticipantResponse])
async def add_participant(
    conversation_id: ConversationId,
    user_id: UserId,
    tenant: Writer,
    caller: CurrentCaller,
    inbox: Service[InboxService],
    rows: Service[SqlConversationQueries],
) -> Sequence[ParticipantRow]:
    """Add a member to a conversation's participants.

    Idempotent. Returns 404 `member_not_found` for an unknown member.
    """
    await inbox.add_participant(tenant, conversation_id, user_id, actor=caller.name)
    return await rows.participants(tenant, conversation_id)


@router.delete("/participants/{user_id}", status_code=204)
async def remove_participant(
    conversation_id: ConversationId,
    user_id: UserId,
    tenant: Writer,
    caller: CurrentCaller,
    inbox: Service[InboxService],
) -> None:
    """Remove a member from a conversation's participants."""
    await inbox.remove_participant(tenant, conversation_id, user_id, actor=caller.name)


@router.get("/presence", response_model=list[PresenceResponse])
async def list_presence(
    conversation_id: ConversationId,
    tenant: Reader,
    rows: Service[SqlConversationQueries],
    presence: Service[Presence],
) -> Sequence[PresentMember]:
    """List the members who are viewing or typing in a conversation, sorted by name."""
    await rows.get(tenant, conversation_id)
    return await presence.at(tenant, conversation_id)


@router.put("/presence", response_model=list[PresenceResponse])
async def update_presence(
    conversation_id: ConversationId,
    body: PresenceUpdate,
    tenant: Reader,
    member: SignedInMember,
    caller: CurrentCaller,
    rows: Service[SqlConversationQueries],
    presence: Service[Presence],
) -> Sequence[PresentMember]:
    """Report that you are viewing or typing in a conversation.

    Presence expires after 30 seconds, so repeat the call before then. Returns 403 `members_only`
    for an API key.

    Presence is stored only in the cache, so it needs Redis.
    """
    await rows.get(tenant, conversation_id)
    return await presence.note(tenant, conversation_id, member, caller.name, body.doing)


@router.get("/draft", response_model=DraftResponse)
async def get_draft(
    conversation_id: ConversationId,
    tenant: Reader,
    member: SignedInMember,
    rows: Service[SqlConversationQueries],
) -> DraftRow | DraftResponse:
    """Get your private reply draft. Returns 403 `members_only` for an API key."""
    return await rows.draft(tenant, conversation_id, member) or DraftResponse()


@router.put("/draft", status_code=204)
async def save_draft(
    conversation_id: ConversationId,
    body: DraftUpdate,
    tenant: Writer,
    member: SignedInMember,
    inbox: Service[InboxService],
    presence: Service[Presence],
) -> None:
    """Save your private reply draft, replacing the previous one.

    Saving an empty text or sending a reply deletes the draft. Returns 403 `members_only` for an API
    key.
    """
    await inbox.keep_draft(tenant, conversation_id, member, body.text)
    await presence.notify_draft_saved(tenant, conversation_id, member)
