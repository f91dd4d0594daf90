"""Routes for members: the staff who work in a shop and sign in to its console."""

from typing import Annotated

from fastapi import APIRouter, Depends

from commerce_agent.domain.entities.member import Member
from commerce_agent.domain.value_objects.ids import UserId
from gateway.crm.dependencies import CurrentCaller, PathTenant, Staff
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.members import MemberCreate, MemberResponse, MemberUpdate
from shared.kernel.ids import TenantId

router = APIRouter(
    prefix="/v1/crm/tenants/{tenant_id}/members", tags=["members"], route_class=ApiRoute
)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.MEMBERS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.MEMBERS_WRITE))]


@router.get("")
async def list_members(tenant: Reader, staff: Staff) -> list[MemberResponse]:
    """List all members by name, including deactivated ones."""
    return [MemberResponse.model_validate(member) for member in await staff.list(tenant)]


@router.post("", status_code=201, response_model=MemberResponse, responses=errors(403, 409))
async def add_member(
    body: MemberCreate, tenant: Writer, staff: Staff, caller: CurrentCaller
) -> Member:
    """Add a member to the shop.

    Returns 403 `owners_only` if a non-owner adds an owner, and 409 `already_member` if the e-mail
    address is already a member's.
    """
    return await staff.add(tenant, **dict(body), by=caller)


@router.patch("/{user_id}", response_model=MemberResponse, responses=errors(403, 409))
async def update_member(
    user_id: UserId,
    body: MemberUpdate,
    tenant: Writer,
    staff: Staff,
    caller: CurrentCaller,
) -> Member:
    """Update a member.

    `active: false` or a new `password` ends their sessions and streams. Returns 403 `owners_only`
    for a change that only an owner may make, 403 `current_password_required` for your own password,
    and 409 `last_owner` if the shop would have no owner left.
    """
    return await staff.change(tenant, user_id, **body.changes(), by=caller)
