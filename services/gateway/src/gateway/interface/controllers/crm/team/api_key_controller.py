"""Routes for a shop's owners to create, list and revoke its API keys."""

from datetime import datetime
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request, Response
from pydantic import Field

from gateway.crm.dependencies import CurrentCaller, PathTenant, get_container
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.fresh_caller import FRESH_CALLER
from gateway.interface.schemas.common import Moment, PageOf, RequestBody, ResponseBody, read_fields
from shared.kernel import limits
from shared.kernel.ids import TenantId


class ApiKeyResponse(ResponseBody):
    id: UUID
    name: str
    prefix: str = Field(description="The part of the key after `aip_`. The rest is not stored.")
    scopes: list[str]
    active: bool = Field(description="Neither revoked nor expired.")
    created_at: datetime
    last_used_at: datetime | None
    expires_at: datetime | None
    revoked_at: datetime | None
    created_by: UUID | None = Field(
        default=None, description="The member or key whose loss of access revokes this key."
    )


class ApiKeyCreate(RequestBody):
    name: str = Field(
        min_length=1,
        max_length=limits.API_KEY_NAME,
        description="Recorded as the actor of changes.",
    )
    scopes: list[str] = Field(min_length=1, max_length=limits.SCOPES, examples=[["orders:read"]])
    expires_at: Moment | None = None


class NewApiKeyResponse(ApiKeyResponse):
    key: str = Field(description="Shown only in this response.")


router = APIRouter(
    prefix="/v1/crm/tenants/{tenant_id}/keys", tags=["keys"], dependencies=FRESH_CALLER
)

Owner = Annotated[TenantId, Depends(PathTenant(Scope.ALL))]


@router.get("")
async def list_api_keys(tenant: Owner, request: Request) -> PageOf[ApiKeyResponse]:
    """List all of the shop's API keys, oldest first, including revoked ones."""
    keys = await get_container(request).authentication.api_keys.list(tenant)
    return PageOf(data=[ApiKeyResponse.model_validate(key) for key in keys])


@router.post("", status_code=201)
async def create_api_key(
    body: ApiKeyCreate,
    tenant: Owner,
    request: Request,
    caller: CurrentCaller,
) -> NewApiKeyResponse:
    """Create an API key. One that another key creates expires with that key at the latest.

    Returns 422 `unknown_scope` or `expiry_in_past`, 403 `grant_exceeds_caller` for a later expiry,
    and 403 `confirmation_required` to a session that asks for `*`, `members:write` or
    `payment-accounts:write`.

    The key also ends when the owner who created it is deactivated or becomes an agent. A key with
    `*` ends when that owner becomes an admin.
    """
    key, row = await get_container(request).authentication.api_keys.issue(
        tenant, body.name, body.scopes, expires_at=body.expires_at, by=caller
    )
    return NewApiKeyResponse(key=key, **read_fields(row, ApiKeyResponse))


@router.delete("/{key_id}", status_code=204)
async def revoke_api_key(
    key_id: str,
    tenant: Owner,
    request: Request,
    caller: CurrentCaller,
    successor: Annotated[
        str | None, Query(description="The id or prefix of a key that stays.")
    ] = None,
) -> Response:
    """Revoke an API key by its id or prefix.

    The key, its open streams and its password links stop working within ten seconds. So do the keys
    that it created, and theirs, except for `successor` and its own keys. Without that parameter, a
    caller that descends from the key is the successor. Returns 422 `bad_successor` if the named key
    is not active, or does not descend from this one.
    """
    authentication = get_container(request).authentication
    await authentication.api_keys.revoke(tenant, key_id, successor=successor, by=caller)
    authentication.clear_cache()
    return Response(status_code=204)
