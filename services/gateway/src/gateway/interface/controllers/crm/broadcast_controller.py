"""Routes for broadcasts: one marketing message to many customers."""

from typing import Annotated

from fastapi import APIRouter, Depends, Response

from commerce_agent.application.queries.broadcasts.queries import BroadcastProgress, RecipientStatus
from commerce_agent.domain.value_objects.ids import BroadcastId
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.broadcasts import (
    BroadcastBody,
    BroadcastPreviewBody,
    BroadcastPreviewResponse,
    BroadcastReportResponse,
    BroadcastResponse,
    BroadcastSchedule,
    BroadcastTest,
    BroadcastTestResponse,
    RecipientResponse,
)
from gateway.interface.schemas.common import (
    Cursor,
    Limit,
    PageOf,
    expected_version,
    page_of,
    set_etag,
)
from gateway.wiring.container import BroadcastServices
from shared.kernel.ids import TenantId

router = APIRouter(
    prefix="/v1/crm/tenants/{tenant_id}/broadcasts", tags=["broadcasts"], route_class=ApiRoute
)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.BROADCASTS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.BROADCASTS_WRITE))]


@router.get("")
async def list_broadcasts(
    tenant: Reader, broadcasts: Service[BroadcastServices], limit: Limit = 50, cursor: Cursor = None
) -> PageOf[BroadcastResponse]:
    """List broadcasts, newest first."""
    page = await broadcasts.queries.list(tenant, limit=limit, cursor=cursor)
    progress = await broadcasts.queries.progress(tenant, [each.id for each in page.data])
    return page_of(page, lambda each: BroadcastResponse.of(each, progress[each.id]))


@router.post("", status_code=201)
async def create_broadcast(
    body: BroadcastBody,
    tenant: Writer,
    caller: CurrentCaller,
    broadcasts: Service[BroadcastServices],
    response: Response,
) -> BroadcastResponse:
    """Create a draft. Returns 422 `bad_broadcast_pace` for a pace that the number forbids."""
    broadcast = await broadcasts.service.create(tenant, body.draft(), actor=caller.name)
    response.headers["location"] = f"/v1/crm/tenants/{tenant}/broadcasts/{broadcast.id}"
    set_etag(response, broadcast.version)
    return BroadcastResponse.of(broadcast, BroadcastProgress())


@router.post("/preview")
async def preview_broadcast(
    body: BroadcastPreviewBody, tenant: Reader, broadcasts: Service[BroadcastServices]
) -> BroadcastPreviewResponse:
    """Count an audience and fill in a message, without saving or sending anything."""
    preview = await broadcasts.service.preview(tenant, body.draft())
    return BroadcastPreviewResponse.model_validate(preview)


@router.get("/{broadcast_id}")
async def get_broadcast(
    broadcast_id: BroadcastId,
    tenant: Reader,
    broadcasts: Service[BroadcastServices],
    response: Response,
) -> BroadcastResponse:
    """Get a broadcast with its progress."""
    found = await _current(broadcasts, tenant, broadcast_id)
    set_etag(response, found.version)
    return found


@router.put("/{broadcast_id}", responses=errors(409, 412))
async def replace_broadcast(
    broadcast_id: BroadcastId,
    body: BroadcastBody,
    tenant: Writer,
    broadcasts: Service[BroadcastServices],
    expected: Annotated[int | None, Depends(expected_version)],
    response: Response,
) -> BroadcastResponse:
    """Replace the settings. Returns 409 `broadcast_status_conflict` once it has started."""
    broadcast = await broadcasts.service.edit(
        tenant, broadcast_id, body.draft(), expected_version=expected
    )
    set_etag(response, broadcast.version)
    return BroadcastResponse.of(broadcast, BroadcastProgress())


@router.delete("/{broadcast_id}", status_code=204, responses=errors(409))
async def delete_broadcast(
    broadcast_id: BroadcastId, tenant: Writer, broadcasts: Service[BroadcastServices]
) -> None:
    """Delete a draft. Any other broadcast can only be cancelled."""
    await broadcasts.service.remove(tenant, broadcast_id)


@router.post("/{broadcast_id}/test", status_code=202, responses=errors(409))
async def send_broadcast_test(
    broadcast_id: BroadcastId,
    body: BroadcastTest,
    tenant: Writer,
    caller: CurrentCaller,
    broadcasts: Service[BroadcastServices],
) -> BroadcastTestResponse:
    """Send the message to one phone number. It is not part of the report.

    The number needs marketing consent, unless it is an owner's or admin's number for alerts.
    """
    send_id = await broadcasts.service.send_test(
        tenant, broadcast_id, phone=body.phone, actor=caller.name
    )
    return BroadcastTestResponse(send_id=send_id)


@router.post("/{broadcast_id}/schedule", responses=errors(409))
async def schedule_broadcast(
    broadcast_id: BroadcastId,
    body: BroadcastSchedule,
    tenant: Writer,
    broadcasts: Service[BroadcastServices],
) -> BroadcastResponse:
    """Start now or at `starts_at`. Returns 409 `no_recipients` if it would start now with none."""
    await broadcasts.service.schedule(tenant, broadcast_id, body.starts_at)
    return await _current(broadcasts, tenant, broadcast_id)


@router.post("/{broadcast_id}/pause", responses=errors(409))
async def pause_broadcast(
    broadcast_id: BroadcastId, tenant: Writer, broadcasts: Service[BroadcastServices]
) -> BroadcastResponse:
    """Pause a scheduled or running broadcast and withdraw its queued messages."""
    await broadcasts.service.pause(tenant, broadcast_id)
    return await _current(broadcasts, tenant, broadcast_id)


@router.post("/{broadcast_id}/resume", responses=errors(409))
async def resume_broadcast(
    broadcast_id: BroadcastId, tenant: Writer, broadcasts: Service[BroadcastServices]
) -> BroadcastResponse:
    """Continue a paused broadcast with the recipients who wait."""
    await broadcasts.service.resume(tenant, broadcast_id)
    return await _current(broadcasts, tenant, broadcast_id)


@router.post("/{broadcast_id}/cancel", responses=errors(409))
async def cancel_broadcast(
    broadcast_id: BroadcastId, tenant: Writer, broadcasts: Service[BroadcastServices]
) -> BroadcastResponse:
    """End a broadcast for good. The recipients who wait are skipped."""
    await broadcasts.service.cancel(tenant, broadcast_id)
    return await _current(broadcasts, tenant, broadcast_id)


@router.get("/{broadcast_id}/report")
async def get_broadcast_report(
    broadcast_id: BroadcastId, tenant: Reader, broadcasts: Service[BroadcastServices]
) -> BroadcastReportResponse:
    """Get a broadcast's deliveries, replies, failures, orders and revenue."""
    report = await broadcasts.queries.report(tenant, broadcast_id)
    return BroadcastReportResponse.model_validate(report)


@router.get("/{broadcast_id}/recipients")
async def list_broadcast_recipients(
    broadcast_id: BroadcastId,
    tenant: Reader,
    broadcasts: Service[BroadcastServices],
    status: RecipientStatus | None = None,
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[RecipientResponse]:
    """List a broadcast's recipients in the order of sending. It has none before it starts."""
    await broadcasts.queries.get(tenant, broadcast_id)
    page = await broadcasts.queries.recipients(
        tenant, broadcast_id, status=status, limit=limit, cursor=cursor
    )
    return page_of(page, RecipientResponse.model_validate)


async def _current(
    broadcasts: BroadcastServices, tenant: TenantId, broadcast_id: BroadcastId
) -> BroadcastResponse:
    broadcast = await broadcasts.queries.get(tenant, broadcast_id)
    progress = await broadcasts.queries.progress(tenant, [broadcast_id])
    return BroadcastResponse.of(broadcast, progress[broadcast_id])
