"""Routes to list and replay webhook deliveries, and for the secret that signs job callbacks."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends

from commerce_agent.application.ports.webhooks import WebhookSecretStatus
from commerce_agent.application.queries.webhook_delivery_queries import DeliveryRow
from commerce_agent.infrastructure.persistence.webhooks.queries import SqlWebhookDeliveries
from commerce_agent.infrastructure.persistence.webhooks.secrets import SqlWebhookSecrets
from gateway.crm.dependencies import CallerTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import Cursor, Limit, PageOf, page_of
from gateway.interface.schemas.webhooks import (
    DeliveryDetails,
    DeliveryResponse,
    DeliveryState,
    NewWebhookSecret,
    WebhookSecretResponse,
)
from shared.kernel.ids import TenantId

router = APIRouter(tags=["webhooks"], route_class=ApiRoute)

Reader = Annotated[TenantId, Depends(CallerTenant(Scope.JOBS_READ))]
DeliveryReader = Annotated[TenantId, Depends(CallerTenant(Scope.JOBS_READ, Scope.WEBHOOKS_READ))]
Writer = Annotated[TenantId, Depends(CallerTenant(Scope.JOBS_WRITE))]
DeliveryWriter = Annotated[TenantId, Depends(CallerTenant(Scope.JOBS_WRITE, Scope.WEBHOOKS_WRITE))]


@router.get("/v1/webhook-deliveries")
async def list_deliveries(
    tenant: DeliveryReader,
    deliveries: Service[SqlWebhookDeliveries],
    limit: Limit = 50,
    cursor: Cursor = None,
    state: DeliveryState | None = None,
    job_id: UUID | None = None,
) -> PageOf[DeliveryResponse]:
    """List deliveries to job callback URLs and webhook endpoints, newest first."""
    page = await deliveries.list(tenant, state=state, job_id=job_id, limit=limit, cursor=cursor)
    return page_of(page, DeliveryResponse.model_validate)


@router.get("/v1/webhook-deliveries/{delivery_id}")
async def get_delivery(
    delivery_id: UUID, tenant: DeliveryReader, deliveries: Service[SqlWebhookDeliveries]
) -> DeliveryDetails:
    """Get a webhook delivery with the log of its attempts."""
    return DeliveryDetails.of(*await deliveries.get(tenant, delivery_id))


@router.post(
    "/v1/webhook-deliveries/{delivery_id}/replay", status_code=202, response_model=DeliveryResponse
)
async def replay_delivery(
    delivery_id: UUID, tenant: DeliveryWriter, deliveries: Service[SqlWebhookDeliveries]
) -> DeliveryRow:
    """Send a webhook delivery again, whatever its state. The `webhook-id` stays the same."""
    return await deliveries.replay(tenant, delivery_id)


@router.get("/v1/webhook-secret", response_model=WebhookSecretResponse)
async def get_webhook_secret(
    tenant: Reader, secrets: Service[SqlWebhookSecrets]
) -> WebhookSecretStatus:
    """Get the status of the secret that signs job callbacks.

    The secret itself is shown only when it is created.
    """
    return await secrets.status(tenant)


@router.post("/v1/webhook-secret/rotate")
async def rotate_webhook_secret(
    tenant: Writer, secrets: Service[SqlWebhookSecrets]
) -> NewWebhookSecret:
    """Create or rotate the secret that signs job callbacks.

    For one day, callbacks are also signed with the previous secret, so receivers have time to
    switch.
    """
    return NewWebhookSecret.of(*await secrets.rotate(tenant))
