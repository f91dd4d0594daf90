"""Routes for the chats that are paused because they look personal."""

from datetime import datetime
from typing import Annotated
from uuid import UUID

from fastapi import Depends
from pydantic import Field

from commerce_agent.infrastructure.persistence.proposals.personal_chats import (
    SqlPersonalChatQueries,
)
from gateway.application.services.conversations.personal_chats import PersonalChats
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import (
    Cursor,
    Limit,
    PageOf,
    RequestBody,
    ResponseBody,
    from_attributes,
    page_of,
)
from shared.kernel.ids import ConversationId, TenantId

router = tenant_router("/personal-chats", tag="conversations")

ChatReader = Annotated[TenantId, Depends(PathTenant(Scope.CONVERSATIONS_READ))]
ModeWriter = Annotated[TenantId, Depends(PathTenant(Scope.CHANNELS_WRITE))]


class PersonalChatResponse(ResponseBody):
    conversation_id: UUID
    customer_id: UUID
    name: str | None
    phone: str | None
    paused_at: datetime
    last_message: str | None
    has_new_messages: bool = Field(description="Either side has written since `paused_at`.")


class MakePrivateBody(RequestBody):
    erase: bool = Field(
        default=False, description="Erase what is stored of the contact. Needs `tenant:write`."
    )


@router.get("")
async def list_personal_chats(
    tenant: ChatReader,
    queries: Service[SqlPersonalChatQueries],
    limit: Limit = 20,
    cursor: Cursor = None,
) -> PageOf[PersonalChatResponse]:
    """List the chats that look personal. They reach no model until they are decided."""
    page = await queries.list(tenant, limit=limit, cursor=cursor)
    return page_of(page, lambda chat: from_attributes(PersonalChatResponse, chat))


@router.post("/{conversation_id}/allow-reading", status_code=204, responses=errors(409))
async def allow_reading_of_chat(
    conversation_id: ConversationId, tenant: ModeWriter, personal: Service[PersonalChats]
) -> None:
    """Read what came during the pause, and never pause this contact again.

    Returns 409 `chat_not_paused` if the chat was decided, or its contact has ordered.
    """
    await personal.allow_reading(tenant, conversation_id)


@router.post("/{conversation_id}/make-private", status_code=204, responses=errors(409))
async def make_chat_private(
    conversation_id: ConversationId,
    body: MakePrivateBody,
    tenant: ModeWriter,
    caller: CurrentCaller,
    personal: Service[PersonalChats],
) -> None:
    """Make the chat's contact private.

    Returns 409 `chat_not_paused` if the chat was decided, or its contact has ordered.
    """
    await personal.make_private(tenant, conversation_id, caller, erase=body.erase)
