"""Routes for broadcasts: one marketing message to many customers."""

from collections.abc import Mapping
from datetime import datetime
from decimal import Decimal
from typing import Annotated

from fastapi import Depends, Response
from pydantic import Field

from commerce_agent.application.queries.broadcast_queries import BroadcastProgress, RecipientStatus
from commerce_agent.domain.entities.broadcast import (
    Broadcast,
    BroadcastDraft,
    BroadcastStatus,
    PauseReason,
    WaitReason,
)
from commerce_agent.domain.value_objects.audience import Audience
from commerce_agent.domain.value_objects.ids import (
    BroadcastId,
    CustomerId,
    LabelId,
    ProductId,
    WhatsAppTemplateId,
)
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import (
    Cursor,
    ExpectedVersion,
    Limit,
    Moment,
    MoneyAmount,
    PageOf,
    RequestBody,
    ResponseBody,
    page_of,
    read_fields,
    with_etag,
)
from gateway.interface.schemas.money import MoneyInput
from gateway.wiring.commerce import BroadcastServices
from shared.kernel import limits
from shared.kernel.ids import ChannelId, ConversationId, SendId, TenantId


class AudienceBody(RequestBody):
    """Customers who match every filter that is set. Consent is always required as well."""

    label_ids: tuple[LabelId, ...] = Field(
        default=(), description="One of their chats has one of these labels."
    )
    product_ids: tuple[ProductId, ...] = Field(
        default=(), description="They have paid for one of these products."
    )
    min_orders: int | None = None
    max_orders: int | None = Field(default=None, description="0 selects those who never bought.")
    min_spent: Annotated[int, MoneyInput()] | None = Field(
        default=None, description="In minor units of the currency."
    )
    wrote_within_days: int | None = None
    silent_for_days: int | None = None


class BroadcastPreviewBody(RequestBody):
    """The number, the audience, and either `text` or `template_id`."""

    channel_id: ChannelId
    text: str = Field(
        default="",
        max_length=limits.BROADCAST_TEXT,
        description="May use `{{name}}`, `{{first_name}}`, `{{phone}}` and `{{shop}}`.",
    )
    photo_product_id: ProductId | None = Field(
        default=None, description="Send `text` as the caption of this product's main photo."
    )
    poster: str = Field(
        default="",
        max_length=limits.BROADCAST_IMAGE,
        description="The path of a poster uploaded in the console.",
    )
    template_id: WhatsAppTemplateId | None = None
    template_values: dict[str, str] = Field(
        default={},
        max_length=limits.TEMPLATE_VALUES,
        description="The template's other variables, by name.",
    )
    audience: AudienceBody = AudienceBody()

    def draft(self) -> BroadcastDraft:
        fields = {"name": "", **dict(self), "audience": Audience(**dict(self.audience))}
        return BroadcastDraft(**fields)


class BroadcastBody(BroadcastPreviewBody):
    """All settings of a broadcast."""

    name: str = Field(max_length=limits.BROADCAST_NAME, description="Only staff see it.")
    per_minute: int | None = Field(default=None, description="Null is the number's default.")
    daily_limit: int | None = Field(default=None, description="Null is the number's default.")
    respects_quiet_hours: bool = True


class BroadcastSchedule(RequestBody):
    starts_at: Moment | None = Field(default=None, description="Null starts it now.")


class BroadcastTest(RequestBody):
    phone: str = Field(max_length=limits.PHONE)


class BroadcastTestResponse(ResponseBody):
    send_id: SendId


class AudienceCountResponse(ResponseBody):
    matching: int
    without_consent: int
    unreachable: int = Field(description="They have agreed, but this message cannot reach them.")
    recipients: int


class SendingLimitsResponse(ResponseBody):
    """The defaults and maximums of the number."""

    per_minute: int
    max_per_minute: int
    daily_limit: int | None = Field(
        description="On the Cloud API, Meta's messaging limit. Null if there is none."
    )
    max_daily_limit: int


class AllowanceResponse(ResponseBody):
    """Meta's messaging limit: different customers outside their window, in any 24 hours."""

    limit: int
    for_broadcasts: int = Field(description="The rest is left for order notifications.")
    left: int = Field(description="How many more of them broadcasts may reach now.")


class BroadcastCostResponse(ResponseBody):
    """What Meta charges if every message is delivered and none is free, at the shop's rates."""

    category: str = Field(description="The template's category, or `service` for a text.")
    rate: Decimal | None = Field(description="In major units; null if the shop has no such rate.")
    total: MoneyAmount | None


class BroadcastPreviewResponse(ResponseBody):
    text: str = Field(description="As one of the recipients would read it.")
    photo: str | None
    audience: AudienceCountResponse
    limits: SendingLimitsResponse
    ban_risk: bool = Field(description="WhatsApp may ban this number for sending broadcasts.")
    allowance: AllowanceResponse | None = None
    cost: BroadcastCostResponse | None = Field(default=None, description="Only on the Cloud API.")


class BroadcastProgressResponse(ResponseBody):
    """The number of recipients, and how many are in each status."""

    recipients: int
    waiting: int
    sending: int
    sent: int
    failed: int
    unknown: int = Field(description="Possibly sent. They are never sent again.")
    skipped: int


class BroadcastResponse(ResponseBody):
    id: BroadcastId
    name: str
    channel_id: ChannelId
    text: str
    photo_product_id: ProductId | None
    poster: str = ""
    template_id: WhatsAppTemplateId | None
    template_values: Mapping[str, str]
    audience: Audience
    per_minute: int | None
    daily_limit: int | None
    respects_quiet_hours: bool
    status: BroadcastStatus
    pause_reason: PauseReason | None
    wait_reason: WaitReason | None = Field(description="Why a running broadcast is not sending.")
    waits_until: datetime | None
    progress: BroadcastProgressResponse
    starts_at: datetime | None
    started_at: datetime | None
    ended_at: datetime | None
    created_by: str
    created_at: datetime
    version: int

    @classmethod
    def of(cls, broadcast: Broadcast, progress: BroadcastProgress) -> BroadcastResponse:
        settings = {name: getattr(broadcast.draft, name) for name in BroadcastBody.model_fields}
        state = read_fields(broadcast, cls, but={*settings, "progress"})
        return cls.model_validate(settings | state | {"progress": progress})


class BroadcastReportResponse(ResponseBody):
    """Replies, opt-outs and orders count for 7 days, or until the customer's next broadcast."""

    progress: BroadcastProgressResponse
    delivered: int = Field(description="Includes `read`.")
    read: int
    replied: int = Field(description="Recipients who wrote back and did not opt out.")
    opted_out: int
    failed_by_reason: Mapping[str, int]
    skipped_by_reason: Mapping[str, int]
    orders: int = Field(description="Orders that were placed in that time and are paid.")
    revenue: MoneyAmount


class RecipientResponse(ResponseBody):
    customer_id: CustomerId
    name: str | None
    phone: str | None
    conversation_id: ConversationId | None
    status: RecipientStatus
    reason: str | None = Field(description="The error code of a failed or skipped recipient.")
    is_delivered: bool
    is_read: bool
    released_at: datetime | None


router = tenant_router("/broadcasts", tag="broadcasts")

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
    return BroadcastResponse.of(with_etag(response, broadcast), BroadcastProgress())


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
    """Get a broadcast with its progress.

    A broadcast with a `pause_reason` needs `resume`. One with a `wait_reason` continues by itself;
    `daily_limit` also covers a WAHA number that WhatsApp has limited or warned. Each change of
    status is a `broadcast.moved` event.
    """
    return with_etag(response, await _current(broadcasts, tenant, broadcast_id))


@router.put("/{broadcast_id}", responses=errors(409, 412))
async def replace_broadcast(
    broadcast_id: BroadcastId,
    body: BroadcastBody,
    tenant: Writer,
    broadcasts: Service[BroadcastServices],
    expected: ExpectedVersion,
    response: Response,
) -> BroadcastResponse:
    """Replace the settings. Returns 409 `broadcast_status_conflict` once it has started."""
    broadcast = await broadcasts.service.edit(
        tenant, broadcast_id, body.draft(), expected_version=expected
    )
    return BroadcastResponse.of(with_etag(response, broadcast), BroadcastProgress())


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

    Returns 409 `no_marketing_consent`, or 409 `customer_opted_out` after a STOP.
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
