"""Routes for a shop's team: invitations, password links, availability and agents' rights."""

from typing import Annotated

from fastapi import APIRouter, Depends, Request

from commerce_agent.domain.value_objects.ids import UserId
from gateway.crm.dependencies import CurrentCaller, PathTenant, SignedInMember, Staff, get_container
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.members import (
    AgentRightsResponse,
    AgentRightsUpdate,
    Availability,
    InvitationCreate,
    MemberResponse,
    PasswordLinkResponse,
)
from shared.kernel.ids import TenantId

router = APIRouter(prefix="/v1/crm/tenants/{tenant_id}", tags=["members"], route_class=ApiRoute)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.MEMBERS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.MEMBERS_WRITE))]


@router.get("/agent-rights")
async def get_agent_rights(tenant: Reader, staff: Staff) -> AgentRightsResponse:
    """Get what the shop allows members with the role `agent`."""
    return AgentRightsResponse.of(await staff.agent_rights(tenant))


@router.patch("/agent-rights")
async def update_agent_rights(
    body: AgentRightsUpdate, tenant: Writer, staff: Staff
) -> AgentRightsResponse:
    """Grant or withdraw rights of agents. The change applies within ten seconds."""
    return AgentRightsResponse.of(await staff.change_agent_rights(tenant, body.rights()))


@router.post("/invitations", status_code=201, responses=errors(403, 409))
async def invite_member(
    body: InvitationCreate, tenant: Writer, caller: CurrentCaller, request: Request
) -> PasswordLinkResponse:
    """Add a member, who chooses their own password by a link that is valid for seven days.

    Returns 403 `owners_only` if a non-owner invites an owner, and 409 `already_member` if the
    e-mail address is already a member's.
    """
    links = get_container(request).password_links
    return PasswordLinkResponse.model_validate(await links.invite(tenant, **dict(body), by=caller))


@router.post("/members/{user_id}/password-link", status_code=201, responses=errors(403, 409))
async def create_password_link(
    user_id: UserId, tenant: Writer, caller: CurrentCaller, request: Request
) -> PasswordLinkResponse:
    """Renew an invitation, or create a link that resets a password and is valid for a day.

    The member's earlier links stop working. Returns 403 `owners_only` if a non-owner asks for a
    reset, 403 `current_password_required` for yourself and 409 `member_inactive` for a former
    member.
    """
    links = get_container(request).password_links
    return PasswordLinkResponse.model_validate(await links.issue(tenant, user_id, by=caller))


@router.put("/me/availability", responses=errors(403))
async def set_own_availability(
    body: Availability, tenant: Reader, member: SignedInMember, staff: Staff
) -> MemberResponse:
    """Start or end your break. Returns 403 `members_only` for an API key."""
    changed = await staff.change(tenant, member, available=body.available)
    return MemberResponse.model_validate(changed)
