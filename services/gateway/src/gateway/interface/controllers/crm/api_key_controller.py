"""Routes for a shop's owners to create, list and revoke its API keys."""

from typing import Annotated

from fastapi import APIRouter, Depends, Request, Response

from gateway.crm.dependencies import PathTenant, get_container
from gateway.domain.entities.api_key import Scope
from gateway.interface.schemas.api_keys import ApiKeyCreate, ApiKeyResponse, NewApiKeyResponse
from gateway.interface.schemas.common import PageOf, read_fields
from shared.kernel.ids import TenantId

router = APIRouter(prefix="/v1/crm/tenants/{tenant_id}/keys", tags=["keys"])

Owner = Annotated[TenantId, Depends(PathTenant(Scope.ALL))]


@router.get("")
async def list_api_keys(tenant: Owner, request: Request) -> PageOf[ApiKeyResponse]:
    """List all of the shop's API keys, oldest first, including revoked ones."""
    keys = await get_container(request).authentication.api_keys.list(tenant)
    return PageOf(data=[ApiKeyResponse.model_validate(key) for key in keys])


@router.post("", status_code=201)
async def create_api_key(body: ApiKeyCreate, tenant: Owner, request: Request) -> NewApiKeyResponse:
    """Create an API key. Returns 422 `unknown_scope` or `expiry_in_past`."""
    key, row = await get_container(request).authentication.api_keys.issue(
        tenant, body.name, body.scopes, expires_at=body.expires_at
    )
    return NewApiKeyResponse(key=key, **read_fields(row, ApiKeyResponse))


@router.delete("/{key_id}", status_code=204)
async def revoke_api_key(key_id: str, tenant: Owner, request: Request) -> Response:
    """Revoke an API key by its id or prefix.

    The key and its open streams stop working within ten seconds.
    """
    authentication = get_container(request).authentication
    await authentication.api_keys.revoke(tenant, key_id)
    authentication.clear_cache()
    return Response(status_code=204)
