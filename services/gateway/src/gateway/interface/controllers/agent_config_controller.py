"""Routes for the versioned configurations of the job pipeline's agents."""

from typing import Annotated

from fastapi import APIRouter, Depends, Response

from gateway.application.services.llm.agents import AgentConfigs
from gateway.crm.dependencies import CallerTenantOrPlatform, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import (
    Cursor,
    ExpectedVersion,
    Limit,
    PageOf,
    page_of,
    with_etag,
)
from gateway.interface.schemas.llm.models import (
    AgentConfigBody,
    AgentConfigResponse,
    NewName,
    PublishBody,
)
from llm_worker.domain.entities.agent_config import AgentConfig, AgentType
from shared.kernel.ids import TenantId

router = APIRouter(prefix="/v1/agent-configs", tags=["models"], route_class=ApiRoute)

Reader = Annotated[TenantId | None, Depends(CallerTenantOrPlatform(Scope.MODELS_READ))]
Writer = Annotated[TenantId | None, Depends(CallerTenantOrPlatform(Scope.MODELS_WRITE))]


@router.get("")
async def list_agent_configs(
    tenant: Reader, agents: Service[AgentConfigs], limit: Limit = 50, cursor: Cursor = None
) -> PageOf[AgentConfigResponse]:
    """List the published agent configurations.

    Yours take precedence over the platform's. A job uses those whose `name` is its
    `agent_config_name`, or else its `config_name`. `default` supplies the missing types.
    """
    page = await agents.list(tenant, limit=limit, cursor=cursor)
    return page_of(page, AgentConfigResponse.of)


@router.get("/{name}/{type}")
async def get_agent_config(
    name: str, type: AgentType, tenant: Reader, agents: Service[AgentConfigs], response: Response
) -> AgentConfigResponse:
    """Get the published version of an agent configuration."""
    return _to_response(await agents.get(tenant, name, type), response)


@router.put("/{name}/{type}", responses=errors(409, 412))
async def save_agent_config(
    name: NewName,
    type: AgentType,
    body: AgentConfigBody,
    tenant: Writer,
    agents: Service[AgentConfigs],
    expected: ExpectedVersion,
    response: Response,
) -> AgentConfigResponse:
    """Save a new version of your agent configuration.

    Creates the configuration if it does not exist. Workers use a published version within five
    seconds. A job selects it with `agent_config_name`. Returns 422 `invalid_agent_config` for
    invalid settings.
    """
    agent = await agents.save(
        tenant, body.agent(tenant, name, type), publish=body.publish, expected_version=expected
    )
    return _to_response(agent, response)


@router.delete("/{name}/{type}", status_code=204)
async def withdraw_agent_config(
    name: str, type: AgentType, tenant: Writer, agents: Service[AgentConfigs]
) -> None:
    """Unpublish your agent configuration. The platform's, if any, applies again."""
    await agents.withdraw(tenant, name, type)


@router.get("/{name}/{type}/versions")
async def list_agent_config_versions(
    name: str,
    type: AgentType,
    tenant: Reader,
    agents: Service[AgentConfigs],
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[AgentConfigResponse]:
    """List the versions of an agent configuration, newest first."""
    page = await agents.versions(tenant, name, type, limit=limit, cursor=cursor)
    return page_of(page, AgentConfigResponse.of)


@router.post("/{name}/{type}/publish", responses=errors(409))
async def publish_agent_config(
    name: str,
    type: AgentType,
    body: PublishBody,
    tenant: Writer,
    agents: Service[AgentConfigs],
    response: Response,
) -> AgentConfigResponse:
    """Publish a version of your agent configuration.

    Returns 404 `version_not_found` for an unknown version.
    """
    published = await agents.publish(tenant, name, type, version=body.version)
    return _to_response(published, response)


@router.post("/{name}/{type}/rollback", responses=errors(409))
async def roll_back_agent_config(
    name: str, type: AgentType, tenant: Writer, agents: Service[AgentConfigs], response: Response
) -> AgentConfigResponse:
    """Roll your agent configuration back to the previous version.

    Returns 409 `no_earlier_version` if there is none.
    """
    return _to_response(await agents.roll_back(tenant, name, type), response)


def _to_response(agent: AgentConfig, response: Response) -> AgentConfigResponse:
    return AgentConfigResponse.of(with_etag(response, agent))
