"""Routes for the tools that a shop gives its agent."""

from typing import Annotated
from uuid import UUID

from fastapi import Depends

from commerce_agent.application.services.custom_tools import CustomToolCaller, CustomToolService
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas import custom_tools as schemas
from shared.kernel.ids import TenantId

router = tenant_router("/tools", tag="webhooks")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.WEBHOOKS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.WEBHOOKS_WRITE))]


@router.get("")
async def list_custom_tools(
    tenant: Reader, tools: Service[CustomToolService]
) -> list[schemas.CustomToolResponse]:
    """List the shop's tools, oldest first."""
    return [schemas.CustomToolResponse.of(tool) for tool in await tools.list(tenant)]


@router.post("", status_code=201, responses=errors(409))
async def create_custom_tool(
    body: schemas.CustomToolBody, tenant: Writer, tools: Service[CustomToolService]
) -> schemas.NewCustomToolResponse:
    """Give the agent a tool.

    The signing secret is shown only in this response. Returns 409 `tool_name_taken` or
    `too_many_tools`, and 422 `bad_tool_name`, `bad_tool_url`, `bad_tool_schema`, `bad_tool_auth` or
    `bad_link_host`.

    `name` has 2 to 40 characters, and the model sees it as `custom_<name>`. `auth_header` is
    `Authorization`, `Api-Key` or `X-…`.

    `parameters` is a subset of JSON Schema 2020-12, of at most 4,000 bytes and five levels. The
    root is an object, which refuses unknown arguments unless `additionalProperties` is true. Every
    property has `type` or `anyOf`, and every array has `items`. The other keywords are `title`,
    `description`, `properties`, `required`, `enum`, `const`, `default`, `format`, `pattern`,
    `multipleOf` and the bounds of numbers, strings and arrays. There is no `$ref`, and a pattern
    has no look-around or back-reference.
    """
    secret, tool = await tools.create(tenant, body.definition(), auth_value=body.auth_value)
    return schemas.NewCustomToolResponse.of(tool, secret=secret)


@router.get("/{tool_id}")
async def get_custom_tool(
    tool_id: UUID, tenant: Reader, tools: Service[CustomToolService]
) -> schemas.CustomToolResponse:
    """Get a tool."""
    return schemas.CustomToolResponse.of(await tools.get(tenant, tool_id))


@router.put("/{tool_id}", responses=errors(409))
async def replace_custom_tool(
    tool_id: UUID, body: schemas.CustomToolBody, tenant: Writer, tools: Service[CustomToolService]
) -> schemas.CustomToolResponse:
    """Replace a tool. A saved `auth_value` is kept unless the URL's host changes."""
    tool = await tools.update(tenant, tool_id, body.definition(), auth_value=body.auth_value)
    return schemas.CustomToolResponse.of(tool)


@router.delete("/{tool_id}", status_code=204, responses=errors(409))
async def delete_custom_tool(
    tool_id: UUID, tenant: Writer, tools: Service[CustomToolService]
) -> None:
    """Delete a tool."""
    await tools.delete(tenant, tool_id)


@router.post("/{tool_id}/rotate-secret", responses=errors(409))
async def rotate_custom_tool_secret(
    tool_id: UUID, tenant: Writer, tools: Service[CustomToolService]
) -> schemas.NewCustomToolResponse:
    """Issue a new signing secret. Calls are signed with the old one too for 24 hours."""
    secret, tool = await tools.rotate_secret(tenant, tool_id)
    return schemas.NewCustomToolResponse.of(tool, secret=secret)


@router.post("/{tool_id}/try")
async def try_custom_tool(
    tool_id: UUID, body: schemas.ToolTrialBody, tenant: Writer, caller: Service[CustomToolCaller]
) -> schemas.ToolTrialResponse:
    """Call the tool as a test, without a customer.

    A failure of the endpoint is reported with status 200. Returns 422 `bad_tool_arguments` if the
    arguments do not match the schema.

    Its cause is `timeout` (the endpoint may still have acted), `unreachable` (DNS, connection or
    TLS), `address_refused` (not a public address), `bad_status` (not 2xx; redirects are not
    followed) or `too_large` (more than 8 KB).
    """
    return schemas.ToolTrialResponse.of(await caller.try_out(tenant, tool_id, body.arguments))
