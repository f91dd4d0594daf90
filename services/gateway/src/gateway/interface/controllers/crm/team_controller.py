"""Routes for a shop's team: the rights of agents."""

from typing import Annotated

from fastapi import APIRouter, Depends

from gateway.crm.dependencies import PathTenant, Staff
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.members import AgentRightsResponse, AgentRightsUpdate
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
