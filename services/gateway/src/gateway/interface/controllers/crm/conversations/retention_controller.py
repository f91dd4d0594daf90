"""Routes for the setting that forgets quiet chats."""

from typing import Annotated

from fastapi import Depends

from commerce_agent.application.services.tenants import TenantService
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import RequestBody
from shared.kernel.ids import TenantId

router = tenant_router("", tag="conversations")

ShopReader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
ShopWriter = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


class ChatRetentionBody(RequestBody):
    forgets_quiet_chats: bool


@router.get("/chat-retention")
async def get_chat_retention(
    tenant: ShopReader, tenants: Service[TenantService]
) -> ChatRetentionBody:
    """Get whether quiet chats are forgotten."""
    shop = await tenants.get(tenant)
    return ChatRetentionBody(forgets_quiet_chats=bool(shop.forgets_quiet_chats))


@router.put("/chat-retention")
async def set_chat_retention(
    body: ChatRetentionBody, tenant: ShopWriter, tenants: Service[TenantService]
) -> ChatRetentionBody:
    """Switch the forgetting of quiet chats on or off.

    An assisted chat without an order, proposal or ticket is erased after 30 quiet days. This
    includes the chats that are that old already, and cannot be undone.
    """
    await tenants.switch_forgetting(tenant, is_on=body.forgets_quiet_chats)
    return body
