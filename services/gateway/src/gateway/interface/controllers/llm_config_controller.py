"""Routes for LLM configurations: the platform's, and a shop's own with its own API key."""

from typing import Annotated

from fastapi import APIRouter, Depends, Response

from gateway.application.services.llm.configs import LLMConfigs
from gateway.crm.dependencies import CallerTenant, CallerTenantOrPlatform, Service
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
    LLMConfigBody,
    LLMConfigCreate,
    LLMConfigResponse,
    LLMConfigVersionResponse,
    NewName,
    ProbeResponse,
)
from llm_worker.domain.entities.llm_config import LLMConfig
from shared.kernel.ids import TenantId

router = APIRouter(prefix="/v1/llm-configs", tags=["models"], route_class=ApiRoute)

Reader = Annotated[TenantId | None, Depends(CallerTenantOrPlatform(Scope.MODELS_READ))]
Writer = Annotated[TenantId | None, Depends(CallerTenantOrPlatform(Scope.MODELS_WRITE))]
Tester = Annotated[TenantId, Depends(CallerTenant(Scope.MODELS_WRITE))]


@router.post("", status_code=201, responses=errors(409))
async def create_llm_config(
    body: LLMConfigCreate, tenant: Writer, models: Service[LLMConfigs], response: Response
) -> LLMConfigResponse:
    """Create an LLM configuration.

    It overrides a platform configuration of the same name. Returns 409 `llm_config_exists` if you
    already have one with this name and 422 `invalid_llm_config` for invalid settings.
    """
    config = await models.create(tenant, body.config(tenant, body.name))
    response.headers["location"] = f"/v1/llm-configs/{config.name}"
    return _to_response(config, response)


@router.get("")
async def list_llm_configs(
    tenant: Reader,
    models: Service[LLMConfigs],
    limit: Limit = 50,
    cursor: Cursor = None,
    inactive: bool = False,
) -> PageOf[LLMConfigResponse]:
    """List the LLM configurations available to you, sorted by name.

    Set `inactive` to include deactivated ones.
    """
    page = await models.list(tenant, inactive=inactive, limit=limit, cursor=cursor)
    return page_of(page, LLMConfigResponse.of)


@router.get("/{name}")
async def get_llm_config(
    name: str, tenant: Reader, models: Service[LLMConfigs], response: Response
) -> LLMConfigResponse:
    """Get an LLM configuration by name: yours, or else the platform's."""
    return _to_response(await models.get(tenant, name), response)


@router.put("/{name}", responses=errors(409, 412))
async def save_llm_config(
    name: NewName,
    body: LLMConfigBody,
    tenant: Writer,
    models: Service[LLMConfigs],
    expected: ExpectedVersion,
    response: Response,
) -> LLMConfigResponse:
    """Save a new version of your LLM configuration.

    Creates the configuration if it does not exist. Workers use it within five seconds. Returns 422
    `invalid_llm_config` for invalid settings and 403 `llm_key_not_allowed` for a key source that
    you may not use.

    With an operator's key, this changes the platform's configuration for every shop. If
    `sees_images` is omitted, a model that is already saved under this name and address keeps its
    value. Any other gets true only if it is known to read images.
    """
    config = await models.update(
        tenant, name, lambda current: body.config(tenant, name, current), expected_version=expected
    )
    return _to_response(config, response)


@router.delete("/{name}", status_code=204)
async def deactivate_llm_config(
    name: str, tenant: Writer, models: Service[LLMConfigs], use_platform: bool = False
) -> None:
    """Deactivate your LLM configuration.

    The platform's configuration of the same name applies again only with `use_platform`.
    """
    await models.deactivate(tenant, name, use_platform=use_platform)


@router.get("/{name}/versions")
async def list_llm_config_versions(
    name: str, tenant: Reader, models: Service[LLMConfigs], limit: Limit = 50, cursor: Cursor = None
) -> PageOf[LLMConfigVersionResponse]:
    """List the versions of an LLM configuration, newest first."""
    page = await models.versions(tenant, name, limit=limit, cursor=cursor)
    return page_of(page, LLMConfigVersionResponse.of_version)


@router.post("/{name}/test")
async def test_llm_config(name: str, tenant: Tester, models: Service[LLMConfigs]) -> ProbeResponse:
    """Test an LLM configuration with a tool call, its result and an image.

    This costs a few tokens. `ok` is true if the first two worked. Returns 503
    `llm_probe_unanswered` if no worker ran the test within 30 seconds.

    The code `model_no_tool_call` means that the model answers but calls no tool. The model also
    judges three planted doubts. That result is stored as `judges_doubts` for the shop, provider,
    address and model, and never fails the test. Fallbacks are not tested, so test each by its name.
    """
    return ProbeResponse.of(await models.test(tenant, name))


def _to_response(config: LLMConfig, response: Response) -> LLMConfigResponse:
    return LLMConfigResponse.of(with_etag(response, config))
