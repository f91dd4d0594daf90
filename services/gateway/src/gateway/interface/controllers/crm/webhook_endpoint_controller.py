"""Addresses that are told of everything that happens in a shop."""

from collections.abc import Sequence
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Response

from commerce_agent.application.ports.webhook_endpoints import (
    EndpointChanges,
    EndpointRow,
)
from commerce_agent.application.queries.webhook_delivery_queries import DeliveryRow
from gateway.crm.dependencies import CallerTenant, Deliveries, WebhookEndpointsDep
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import (
    Cursor,
    Limit,
    PageOf,
    expected_version,
    page_of,
    set_etag,
)
from gateway.interface.schemas.webhooks import (
    DeliveryResponse,
    DeliveryState,
    EndpointCreate,
    EndpointResponse,
    EndpointUpdate,
    NewEndpointResponse,
    ReplayResponse,
    ReplaySince,
)
from shared.kernel.ids import TenantId

router = APIRouter(prefix="/v1/crm/webhook-endpoints", tags=["webhooks"], route_class=ApiRoute)

Reader = Annotated[TenantId, Depends(CallerTenant(Scope.WEBHOOKS_READ))]
Writer = Annotated[TenantId, Depends(CallerTenant(Scope.WEBHOOKS_WRITE))]


@router.get("", response_model=list[EndpointResponse])
async def list_endpoints(tenant: Reader, endpoints: WebhookEndpointsDep) -> Sequence[EndpointRow]:
    """All of them, the oldest first."""
    return await endpoints.list(tenant)


@router.post("", status_code=201, responses=errors(409))
async def create_endpoint(
    body: EndpointCreate, tenant: Writer, endpoints: WebhookEndpointsDep, response: Response
) -> NewEndpointResponse:
    """Tell an address of what happens from now on. The answer holds the secret, this once."""
    secret, endpoint = await endpoints.create(
        tenant, url=body.url, events=body.events, description=body.description
    )
    set_etag(response, endpoint.version)
    return NewEndpointResponse.of(secret, endpoint)


@router.get("/{endpoint_id}", response_model=EndpointResponse)
async def get_endpoint(
    endpoint_id: UUID, tenant: Reader, endpoints: WebhookEndpointsDep, response: Response
) -> EndpointRow:
    """One: what it wants to hear of, and how it is."""
    endpoint = await endpoints.get(tenant, endpoint_id)
    set_etag(response, endpoint.version)
    return endpoint


@router.patch("/{endpoint_id}", response_model=EndpointResponse, responses=errors(412))
async def update_endpoint(
    endpoint_id: UUID,
    body: EndpointUpdate,
    tenant: Writer,
    endpoints: WebhookEndpointsDep,
    expected: Annotated[int | None, Depends(expected_version)],
    response: Response,
) -> EndpointRow:
    """Change what is given. One that is switched on again hears of what happens from then on."""
    changes = EndpointChanges(**body.changes())
    endpoint = await endpoints.change(tenant, endpoint_id, changes, expected_version=expected)
    set_etag(response, endpoint.version)
    return endpoint


@router.delete("/{endpoint_id}", status_code=204)
async def delete_endpoint(
    endpoint_id: UUID, tenant: Writer, endpoints: WebhookEndpointsDep
) -> None:
    """Tell it nothing more, and forget what it was told."""
    await endpoints.remove(tenant, endpoint_id)


@router.post("/{endpoint_id}/rotate-secret")
async def rotate_endpoint_secret(
    endpoint_id: UUID, tenant: Writer, endpoints: WebhookEndpointsDep
) -> NewEndpointResponse:
    """Make a new secret, shown this once. For a day the one before signs too."""
    return NewEndpointResponse.of(*await endpoints.rotate_secret(tenant, endpoint_id))


@router.post("/{endpoint_id}/ping", status_code=202, response_model=DeliveryResponse)
async def ping_endpoint(
    endpoint_id: UUID, tenant: Writer, endpoints: WebhookEndpointsDep
) -> DeliveryRow:
    """Send it a `webhook.ping`; what came of it stands in the log."""
    return await endpoints.ping(tenant, endpoint_id)


@router.get("/{endpoint_id}/deliveries")
async def list_endpoint_deliveries(
    endpoint_id: UUID,
    tenant: Reader,
    endpoints: WebhookEndpointsDep,
    deliveries: Deliveries,
    limit: Limit = 50,
    cursor: Cursor = None,
    state: DeliveryState | None = None,
) -> PageOf[DeliveryResponse]:
    """What it was told, newest first."""
    await endpoints.get(tenant, endpoint_id)
    page = await deliveries.list(
        tenant, endpoint_id=endpoint_id, state=state, limit=limit, cursor=cursor
    )
    return page_of(page, DeliveryResponse.model_validate)


@router.post("/{endpoint_id}/replay", status_code=202)
async def replay_endpoint(
    endpoint_id: UUID, body: ReplaySince, tenant: Writer, endpoints: WebhookEndpointsDep
) -> ReplayResponse:
    """Tell it what it has not taken since then, and what happened while it was switched off. At
    most a thousand of each; the rest by asking again."""
    replayed = await endpoints.replay_failed(tenant, endpoint_id, since=body.since)
    return ReplayResponse(replayed=replayed)
