"""Routes for outgoing webhook endpoints: URLs that receive a shop's events."""

from collections.abc import Sequence
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Response

from commerce_agent.application.ports.webhooks import EndpointChanges, EndpointRow
from commerce_agent.application.queries.webhook_delivery_queries import DeliveryRow
from commerce_agent.infrastructure.persistence.webhooks.endpoints import SqlWebhookEndpoints
from commerce_agent.infrastructure.persistence.webhooks.queries import SqlWebhookDeliveries
from gateway.crm.dependencies import CallerTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas import common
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
async def list_endpoints(
    tenant: Reader, endpoints: Service[SqlWebhookEndpoints]
) -> Sequence[EndpointRow]:
    """List all webhook endpoints, oldest first."""
    return await endpoints.list(tenant)


@router.post("", status_code=201, responses=errors(409))
async def create_endpoint(
    body: EndpointCreate,
    tenant: Writer,
    endpoints: Service[SqlWebhookEndpoints],
    response: Response,
) -> NewEndpointResponse:
    """Register a webhook endpoint.

    It receives events from now on. The signing secret is shown only in this response. Returns 409
    `too_many_webhook_endpoints` at the shop's limit, 422 `bad_webhook_url` for a URL that is not
    allowed and 422 `unknown_event` for an unknown event name.
    """
    secret, endpoint = await endpoints.create(
        tenant, url=body.url, events=body.events, description=body.description
    )
    common.with_etag(response, endpoint)
    return NewEndpointResponse.of(secret, endpoint)


@router.get("/{endpoint_id}", response_model=EndpointResponse)
async def get_endpoint(
    endpoint_id: UUID, tenant: Reader, endpoints: Service[SqlWebhookEndpoints], response: Response
) -> EndpointRow:
    """Get a webhook endpoint with its subscribed events and state."""
    return common.with_etag(response, await endpoints.get(tenant, endpoint_id))


@router.patch("/{endpoint_id}", response_model=EndpointResponse, responses=errors(412))
async def update_endpoint(
    endpoint_id: UUID,
    body: EndpointUpdate,
    tenant: Writer,
    endpoints: Service[SqlWebhookEndpoints],
    expected: common.ExpectedVersion,
    response: Response,
) -> EndpointRow:
    """Update a webhook endpoint.

    A re-enabled endpoint receives events from then on. Returns 422 `bad_webhook_url` for a URL that
    is not allowed and 422 `unknown_event` for an unknown event name.
    """
    changes = EndpointChanges(**body.changes())
    endpoint = await endpoints.change(tenant, endpoint_id, changes, expected_version=expected)
    return common.with_etag(response, endpoint)


@router.delete("/{endpoint_id}", status_code=204)
async def delete_endpoint(
    endpoint_id: UUID, tenant: Writer, endpoints: Service[SqlWebhookEndpoints]
) -> None:
    """Delete a webhook endpoint and its delivery log."""
    await endpoints.remove(tenant, endpoint_id)


@router.post("/{endpoint_id}/rotate-secret")
async def rotate_endpoint_secret(
    endpoint_id: UUID, tenant: Writer, endpoints: Service[SqlWebhookEndpoints]
) -> NewEndpointResponse:
    """Rotate a webhook endpoint's signing secret.

    The new secret is shown only in this response. For one day, deliveries are also signed with the
    previous secret.
    """
    return NewEndpointResponse.of(*await endpoints.rotate_secret(tenant, endpoint_id))


@router.post("/{endpoint_id}/ping", status_code=202, response_model=DeliveryResponse)
async def ping_endpoint(
    endpoint_id: UUID, tenant: Writer, endpoints: Service[SqlWebhookEndpoints]
) -> DeliveryRow:
    """Send a `webhook.ping` event to an endpoint. The result appears in its delivery log."""
    return await endpoints.ping(tenant, endpoint_id)


@router.get("/{endpoint_id}/deliveries")
async def list_endpoint_deliveries(
    endpoint_id: UUID,
    tenant: Reader,
    endpoints: Service[SqlWebhookEndpoints],
    deliveries: Service[SqlWebhookDeliveries],
    limit: common.Limit = 50,
    cursor: common.Cursor = None,
    state: DeliveryState | None = None,
) -> common.PageOf[DeliveryResponse]:
    """List a webhook endpoint's deliveries, newest first."""
    await endpoints.get(tenant, endpoint_id)
    page = await deliveries.list(
        tenant, endpoint_id=endpoint_id, state=state, limit=limit, cursor=cursor
    )
    return common.page_of(page, DeliveryResponse.model_validate)


@router.post("/{endpoint_id}/replay", status_code=202)
async def replay_endpoint(
    endpoint_id: UUID, body: ReplaySince, tenant: Writer, endpoints: Service[SqlWebhookEndpoints]
) -> ReplayResponse:
    """Replay the events that a webhook endpoint missed since a given time.

    This covers failed deliveries and events that it was never sent, up to 1000 of each. Such
    events occurred while it was disabled, or before it subscribed to them. Call again for the rest.
    """
    replayed = await endpoints.replay_failed(tenant, endpoint_id, since=body.since)
    return ReplayResponse(replayed=replayed)
