"""Routes for members: the staff who work in a shop and sign in to its console."""

from typing import Annotated

from fastapi import Depends, Request

from commerce_agent.domain.entities.member import Member
from commerce_agent.domain.value_objects.ids import UserId
from gateway.application.services.auth.staff import StaffService
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service, get_container
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.http.fresh_caller import FRESH_CALLER
from gateway.interface.schemas.common import read_fields
from gateway.interface.schemas.team.members import (
    ListedMember,
    MemberCreate,
    MemberResponse,
    MemberUpdate,
)
from shared.kernel.ids import TenantId

router = tenant_router("/members", tag="members", dependencies=FRESH_CALLER)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.MEMBERS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.MEMBERS_WRITE))]


async def _enrolled(tenant: Reader, request: Request) -> frozenset[UserId]:
    return await get_container(request).two_factor.enrolled(tenant)


@router.get("")
async def list_members(
    tenant: Reader,
    staff: Service[StaffService],
    enrolled: Annotated[frozenset[UserId], Depends(_enrolled)] = frozenset(),
) -> list[ListedMember]:
    """List all members by name, including deactivated ones."""
    return [
        ListedMember(**read_fields(each, MemberResponse), two_factor_enabled=each.id in enrolled)
        for each in await staff.list(tenant)
    ]


@router.post("", status_code=201, response_model=MemberResponse, responses=errors(403, 409))
async def add_member(
    body: MemberCreate, tenant: Writer, staff: Service[StaffService], caller: CurrentCaller
) -> Member:
    """Add a member to the shop.

    Returns 403 `owners_only` if a non-owner adds an owner, 403 `grant_exceeds_caller` if the role
    has a scope that the caller lacks, 403 `confirmation_required` to a session that adds an owner
    or an admin, and 409 `already_member` if the e-mail address is already a member's.
    """
    return await staff.add(tenant, **dict(body), by=caller)


@router.patch("/{user_id}", response_model=MemberResponse, responses=errors(403, 409))
async def update_member(
    user_id: UserId,
    body: MemberUpdate,
    tenant: Writer,
    staff: Service[StaffService],
    caller: CurrentCaller,
) -> Member:
    """Update a member.

    `active: false` or a new `password` ends their sessions and streams. Returns 403 `owners_only`
    for a change that only an owner may make, 403 `current_password_required` for your own password,
    and 409 `last_owner` if the shop would have no owner left. A change that gives access is checked
    as adding a member is. Returns 422 `bad_rights` if role, preset and rights do not fit.

    `rights` replaces the whole list, and a new preset without it brings its defaults. Removing the
    preset or changing the role removes both. Only an agent can have a preset, and `refund` and
    `discount` need `manage_orders`. A member who loses access to chats is unassigned from their
    chats and unsolved tickets.
    """
    is_set = "preset" in body.model_fields_set
    return await staff.change(tenant, user_id, **body.changes(), sets_preset=is_set, by=caller)
