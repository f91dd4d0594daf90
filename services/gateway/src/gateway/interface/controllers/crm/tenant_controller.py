"""Routes for tenants (shops). Operators create, list and suspend them; each shop updates itself."""

from typing import Annotated, Any

from fastapi import APIRouter, Depends, Request, Response
from pydantic import Field

from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.domain.entities.tenant import ShopProfile, Tenant
from gateway.application.services.llm.configs import LLMConfigs, require_model
from gateway.crm.dependencies import (
    OperatedTenant,
    Operator,
    OwnTenant,
    PathTenant,
    Service,
    get_container,
)
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import (
    Cursor,
    ExpectedVersion,
    Limit,
    PageOf,
    RequestBody,
    ResponseBody,
    page_of,
    with_etag,
)
from gateway.interface.schemas.helpdesk.service import ServiceBody
from gateway.interface.schemas.selling import SellingBody
from shared.kernel import limits
from shared.kernel.ids import TenantId

Line = Annotated[str, Field(max_length=limits.PROFILE_LINE)]
Paragraph = Annotated[str, Field(max_length=limits.PARAGRAPH)]


class ProfileBody(RequestBody):
    """Facts about the shop that the AI may tell customers."""

    about: Paragraph = ""
    address: Line = ""
    hours: Line = ""
    persona: Paragraph = ""
    policies: list[Line] = Field(default=[], max_length=limits.SHOP_POLICIES)
    links: list[Line] = Field(default=[], max_length=limits.SHOP_LINKS)

    def profile(self) -> ShopProfile:
        """Build the profile. Raises the validation errors of `ShopProfile`."""
        return self.build(ShopProfile, policies=tuple(self.policies), links=tuple(self.links))


class ProfileUpdate(RequestBody):
    """Changes to the profile. Omitted fields keep their values; null or empty clears one."""

    about: Paragraph | None = None
    address: Line | None = None
    hours: Line | None = None
    persona: Paragraph | None = None
    policies: list[Line] | None = Field(default=None, max_length=limits.SHOP_POLICIES)
    links: list[Line] | None = Field(default=None, max_length=limits.SHOP_LINKS)

    def changes(self) -> dict[str, Any]:
        empty = ShopProfile()
        return {name: value or getattr(empty, name) for name, value in super().changes().items()}


class TenantCreate(RequestBody):
    slug: str = Field(max_length=limits.SLUG, examples=["toko-senja"])
    name: Line
    currency: str = Field(default="IDR", max_length=limits.CURRENCY)
    timezone: str = Field(default="Asia/Jakarta", max_length=limits.TIMEZONE)
    language: str = Field(default="id", max_length=limits.LANGUAGE)
    profile: ProfileBody = ProfileBody()
    llm_config_name: str = Field(default="offline", max_length=limits.CONFIG_NAME)


class TenantUpdate(RequestBody):
    """Changes to a shop. Omitted fields keep their values."""

    name: Line | None = None
    timezone: str | None = Field(default=None, max_length=limits.TIMEZONE)
    language: str | None = Field(default=None, max_length=limits.LANGUAGE)
    profile: ProfileUpdate | None = None
    llm_config_name: str | None = Field(default=None, max_length=limits.CONFIG_NAME)


class ProfileResponse(ResponseBody):
    about: str
    address: str
    hours: str
    persona: str
    policies: list[str]
    links: list[str]


class TenantResponse(ResponseBody):
    id: TenantId
    slug: str
    name: str
    status: str
    currency: str
    timezone: str
    language: str
    profile: ProfileResponse
    llm_config_name: str
    version: int


router = APIRouter(prefix="/v1/crm/tenants", tags=["tenants"], route_class=ApiRoute)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


@router.post("", status_code=201, response_model=TenantResponse, responses=errors(409))
async def create_tenant(
    body: TenantCreate, _: Operator, tenants: Service[TenantService], response: Response
) -> Tenant:
    """Create a shop.

    Operators only. Create its API keys with `ai-platform keys create`. Returns 409 `slug_taken` if
    the slug is in use, and `recovery_key_shown` while a shop's owner has the key of the backups.
    """
    fields = body.model_dump(exclude={"profile"})
    tenant = await tenants.create(**fields, profile=body.profile.profile())
    response.headers["location"] = f"/v1/crm/tenants/{tenant.id}"
    return with_etag(response, tenant)


@router.get("")
async def list_tenants(
    _: Operator, tenants: Service[TenantQueries], limit: Limit = 50, cursor: Cursor = None
) -> PageOf[TenantResponse]:
    """List all shops, oldest first. Operators only."""
    return page_of(await tenants.list(limit=limit, cursor=cursor), TenantResponse.model_validate)


@router.get("/{tenant_id}", response_model=TenantResponse)
async def get_tenant(
    tenant: OwnTenant, tenants: Service[TenantService], response: Response
) -> Tenant:
    """Get a shop. Operators can get any shop, other callers only their own."""
    return with_etag(response, await tenants.get(tenant))


async def _checked_update(
    body: TenantUpdate, tenant: Writer, tenants: Service[TenantService], models: Service[LLMConfigs]
) -> TenantUpdate:
    name = body.llm_config_name
    if name and name != (await tenants.get(tenant)).llm_config_name:
        await require_model(models, tenant, name)
    return body


@router.patch("/{tenant_id}", response_model=TenantResponse, responses=errors(409, 412))
async def update_tenant(
    body: Annotated[TenantUpdate, Depends(_checked_update)],
    tenant: Writer,
    tenants: Service[TenantService],
    expected: ExpectedVersion,
    response: Response,
) -> Tenant:
    """Update a shop's settings and profile.

    The currency cannot be changed, because prices are stored in it. Returns 422 `unknown_model`
    if `llm_config_name` changes to a name that no active model has.
    """
    changes = body.changes()
    if profile := changes.pop("profile", None):
        changes["profile_changes"] = profile.changes()
    return with_etag(response, await tenants.update(tenant, **changes, expected_version=expected))


@router.post("/{tenant_id}/suspend", response_model=TenantResponse, responses=errors(409))
async def suspend_tenant(
    tenant: OperatedTenant, tenants: Service[TenantService], request: Request
) -> Tenant:
    """Suspend a shop. Operators only.

    Within ten seconds its keys and sessions stop working, and it sends no more messages. Incoming
    messages and payments are still recorded. Nothing is deleted.
    """
    shop = await tenants.suspend(tenant)
    get_container(request).authentication.clear_cache()
    return shop


@router.post("/{tenant_id}/resume", response_model=TenantResponse, responses=errors(409))
async def resume_tenant(
    tenant: OperatedTenant, tenants: Service[TenantService], request: Request
) -> Tenant:
    """Resume a suspended shop. Operators only.

    Returns 409 `tenant_being_deleted` once its deletion has begun.
    """
    shop = await tenants.resume(tenant)
    get_container(request).authentication.clear_cache()
    return shop


@router.get("/{tenant_id}/selling", response_model=SellingBody)
async def get_selling_rules(tenant: Reader, tenants: Service[TenantService]) -> SellingBody:
    """Get the selling rules: order numbers, reservations, quantities, shipping and fees."""
    return SellingBody.of(await tenants.selling(tenant))


@router.put("/{tenant_id}/selling", response_model=SellingBody)
async def set_selling_rules(
    body: SellingBody, tenant: Writer, tenants: Service[TenantService]
) -> SellingBody:
    """Replace the selling rules.

    Confirmed orders keep their terms. Returns 422 `bad_selling_rules` or `bad_shipping_rule` for
    inconsistent rules.
    """
    return SellingBody.of(await tenants.set_selling_rules(tenant, body.rules()))


@router.get("/{tenant_id}/service", response_model=ServiceBody)
async def get_service_rules(tenant: Reader, tenants: Service[TenantService]) -> ServiceBody:
    """Get the service rules: business hours, SLA targets and automatic return to the AI."""
    return ServiceBody.of(await tenants.service(tenant))


@router.put("/{tenant_id}/service", response_model=ServiceBody)
async def set_service_rules(
    body: ServiceBody, tenant: Writer, tenants: Service[TenantService]
) -> ServiceBody:
    """Replace the service rules.

    Running SLA timers keep their due times. Returns 422 `bad_service_rules` or `bad_business_hours`
    for inconsistent rules.
    """
    return ServiceBody.of(await tenants.set_service_rules(tenant, body.rules()))
