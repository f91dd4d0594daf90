"""Routes for prompt templates: versioned system prompts with one published version."""

from typing import Annotated

from fastapi import APIRouter, Depends, Response

from gateway.application.services.llm.templates import PromptTemplates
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
from gateway.interface.schemas.llm import models as schemas
from llm_worker.domain.entities.prompt_template import PromptTemplate
from shared.kernel.ids import TenantId

router = APIRouter(prefix="/v1/prompt-templates", tags=["models"], route_class=ApiRoute)

Reader = Annotated[TenantId | None, Depends(CallerTenantOrPlatform(Scope.MODELS_READ))]
Writer = Annotated[TenantId | None, Depends(CallerTenantOrPlatform(Scope.MODELS_WRITE))]


@router.post("", status_code=201, responses=errors(409))
async def create_prompt_template(
    body: schemas.PromptTemplateCreate,
    tenant: Writer,
    templates: Service[PromptTemplates],
    response: Response,
) -> schemas.PromptTemplateResponse:
    """Create a prompt template.

    It overrides a platform template of the same name. Returns 409 `prompt_template_exists` if you
    already have one with this name and 422 `invalid_template` for a syntax error.
    """
    template = await templates.create(body.template(tenant, body.name), publish=body.publish)
    response.headers["location"] = f"/v1/prompt-templates/{template.name}"
    return _to_response(template, response)


@router.get("")
async def list_prompt_templates(
    tenant: Reader, templates: Service[PromptTemplates], limit: Limit = 50, cursor: Cursor = None
) -> PageOf[schemas.PromptTemplateResponse]:
    """List the published prompt templates, sorted by name.

    Yours take precedence over the platform's.
    """
    page = await templates.list(tenant, limit=limit, cursor=cursor)
    return page_of(page, schemas.PromptTemplateResponse.of)


@router.get("/{name}")
async def get_prompt_template(
    name: str, tenant: Reader, templates: Service[PromptTemplates], response: Response
) -> schemas.PromptTemplateResponse:
    """Get the published version of a prompt template."""
    return _to_response(await templates.get(tenant, name), response)


@router.put("/{name}", responses=errors(409, 412))
async def save_prompt_template(
    name: schemas.NewName,
    body: schemas.PromptTemplateBody,
    tenant: Writer,
    templates: Service[PromptTemplates],
    expected: ExpectedVersion,
    response: Response,
) -> schemas.PromptTemplateResponse:
    """Save a new version of your prompt template.

    Creates the template if it does not exist. Workers use a published version within five seconds.
    Returns 422 `invalid_template` for a syntax error.
    """
    template = await templates.update(
        body.template(tenant, name), publish=body.publish, expected_version=expected
    )
    return _to_response(template, response)


@router.delete("/{name}", status_code=204)
async def withdraw_prompt_template(
    name: str, tenant: Writer, templates: Service[PromptTemplates]
) -> None:
    """Unpublish your prompt template.

    The platform's template of the same name, if any, applies again.
    """
    await templates.withdraw(tenant, name)


@router.get("/{name}/versions")
async def list_prompt_template_versions(
    name: str,
    tenant: Reader,
    templates: Service[PromptTemplates],
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[schemas.PromptTemplateResponse]:
    """List the versions of a prompt template, newest first."""
    page = await templates.versions(tenant, name, limit=limit, cursor=cursor)
    return page_of(page, schemas.PromptTemplateResponse.of)


@router.post("/{name}/publish", responses=errors(409))
async def publish_prompt_template(
    name: str,
    body: schemas.PublishBody,
    tenant: Writer,
    templates: Service[PromptTemplates],
    response: Response,
) -> schemas.PromptTemplateResponse:
    """Publish a version of your prompt template.

    Returns 404 `version_not_found` for an unknown version.
    """
    published = await templates.publish(tenant, name, version=body.version)
    return _to_response(published, response)


@router.post("/{name}/rollback", responses=errors(409))
async def roll_back_prompt_template(
    name: str, tenant: Writer, templates: Service[PromptTemplates], response: Response
) -> schemas.PromptTemplateResponse:
    """Roll your prompt template back to the previous version.

    Returns 409 `no_earlier_version` if there is none.
    """
    return _to_response(await templates.roll_back(tenant, name), response)


@router.post("/{name}/render")
async def render_prompt_template(
    name: str, body: schemas.RenderBody, tenant: Reader, templates: Service[PromptTemplates]
) -> schemas.RenderedTemplateResponse:
    """Render a prompt template with the given variables, as a job would.

    Returns 404 `version_not_found` for an unknown version, and 422 `template_values_missing`,
    `template_value_invalid` or `rendered_template_too_long` if the variables do not fit.
    """
    text = await templates.render(tenant, name, body.variables, version=body.version)
    return schemas.RenderedTemplateResponse(text=text)


def _to_response(template: PromptTemplate, response: Response) -> schemas.PromptTemplateResponse:
    return schemas.PromptTemplateResponse.of(with_etag(response, template))
