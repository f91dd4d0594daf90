"""Routes for a shop's team: invitations, password links, rights and two-step sign-in."""

from typing import Annotated

from fastapi import Depends, Request

from commerce_agent.domain.value_objects.ids import UserId
from gateway.application.services.auth.staff import StaffService
from gateway.crm.dependencies import (
    CurrentCaller,
    PathTenant,
    Service,
    SignedInMember,
    get_container,
)
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.http.fresh_caller import FRESH_CALLER
from gateway.interface.schemas.team.members import (
    AgentRightsResponse,
    AgentRightsUpdate,
    Availability,
    InvitationCreate,
    MemberResponse,
    PasswordLinkResponse,
    TwoFactorRule,
    TwoFactorRuleResponse,
)
from shared.kernel.ids import TenantId

router = tenant_router("", tag="members", dependencies=FRESH_CALLER)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.MEMBERS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.MEMBERS_WRITE))]
Owner = Annotated[TenantId, Depends(PathTenant(Scope.ALL))]


@router.get("/agent-rights")
async def get_agent_rights(tenant: Reader, staff: Service[StaffService]) -> AgentRightsResponse:
    """Get what the shop allows members with the role `agent` and no preset."""
    return AgentRightsResponse.of(await staff.agent_rights(tenant))


@router.patch("/agent-rights")
async def update_agent_rights(
    body: AgentRightsUpdate,
    tenant: Writer,
    staff: Service[StaffService],
    caller: CurrentCaller,
) -> AgentRightsResponse:
    """Grant or withdraw rights of agents without a preset. The change applies within ten seconds.

    Returns 403 `grant_exceeds_caller` if the caller grants a right but lacks an agent's scopes.

    Without `refund`, `export` or `discount`, an agent gets 403 `right_missing`. `take_cash` opens
    `hand-over`, and `record-payment` by `cash` or `qris` without `fee` or `paid_into`.
    `check_proofs` opens a proof's file and the decisions on it. Without these two rights those
    routes return 403 `scope_missing`, and only a caller with `payments:record` can grant them.
    """
    return AgentRightsResponse.of(await staff.change_agent_rights(tenant, body.rights(), by=caller))


@router.get("/two-factor")
async def get_two_factor_rule(tenant: Reader, request: Request) -> TwoFactorRuleResponse:
    """Get whether the shop requires two-step sign-in."""
    required = await get_container(request).two_factor.is_required(tenant)
    return TwoFactorRuleResponse(required=required)


@router.put("/two-factor", responses=errors(403, 409))
async def set_two_factor_rule(
    body: TwoFactorRule, tenant: Owner, caller: CurrentCaller, request: Request
) -> TwoFactorRuleResponse:
    """Require two-step sign-in of all members, or stop. API keys are not affected.

    Returns 409 `two_factor_is_off` to an owner who does not have it, and 403
    `confirmation_required` to a session that ends the requirement.

    A member without it still signs in, but gets 403 `two_factor_required` outside
    `/v1/sessions/current` until they set it up. This reaches open sessions within ten seconds.
    """
    await get_container(request).two_factor.set_required(tenant, required=body.required, by=caller)
    return TwoFactorRuleResponse(required=body.required)


@router.delete("/members/{user_id}/two-factor", status_code=204, responses=errors(403, 409))
async def reset_two_factor(
    user_id: UserId,
    tenant: Owner,
    staff: Service[StaffService],
    caller: CurrentCaller,
    request: Request,
) -> None:
    """Turn off the two-step sign-in of a member who has lost their phone, and sign them out.

    Returns 403 `current_password_required` for yourself, 403 `confirmation_required` to a session
    and 409 `two_factor_is_off`.
    """
    member = await staff.get(tenant, user_id)
    await get_container(request).two_factor.reset(tenant, member.id, by=caller)


@router.post("/invitations", status_code=201, responses=errors(403, 409))
async def invite_member(
    body: InvitationCreate, tenant: Writer, caller: CurrentCaller, request: Request
) -> PasswordLinkResponse:
    """Add a member, who chooses their own password by a link that is valid for seven days.

    Returns 403 `owners_only` if a non-owner invites an owner, 403 `grant_exceeds_caller` if the
    role has a scope that the caller lacks, 403 `confirmation_required` to a session that invites an
    owner or an admin, and 409 `already_member` if the e-mail address is already a member's.

    An address that is not a plain `name@domain` returns 422 `bad_email`. In an hour, a shop e-mails
    at most 20 links that staff or keys made, five of them to one member. Further links are returned
    with `emailed: false`.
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
    member. The member's role is checked as in an invitation.
    """
    links = get_container(request).password_links
    return PasswordLinkResponse.model_validate(await links.issue(tenant, user_id, by=caller))


@router.put("/me/availability", responses=errors(403))
async def set_own_availability(
    body: Availability, tenant: Reader, member: SignedInMember, staff: Service[StaffService]
) -> MemberResponse:
    """Start or end your break. Returns 403 `members_only` for an API key.

    No chats are assigned to you automatically during a break.
    """
    changed = await staff.change(tenant, member, available=body.available)
    return MemberResponse.model_validate(changed)
