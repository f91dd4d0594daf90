"""Request and response schemas for broadcasts."""

from collections.abc import Mapping
from datetime import datetime

from pydantic import AwareDatetime, Field

from commerce_agent.application.queries.broadcasts.queries import BroadcastProgress, RecipientStatus
from commerce_agent.domain.entities.broadcast import (
    MAX_TEXT_LENGTH,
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
from gateway.interface.schemas.common import MoneyAmount, RequestBody, ResponseBody, read_fields
from shared.kernel.ids import ChannelId, ConversationId, SendId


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
    min_spent: int | None = Field(default=None, description="In minor units of the currency.")
    wrote_within_days: int | None = None
    silent_for_days: int | None = None


class BroadcastPreviewBody(RequestBody):
    """The number, the audience, and either `text` or `template_id`."""

    channel_id: ChannelId
    text: str = Field(
        default="",
        max_length=MAX_TEXT_LENGTH,
        description="May use `{{name}}`, `{{first_name}}`, `{{phone}}` and `{{shop}}`.",
    )
    photo_product_id: ProductId | None = Field(
        default=None, description="Send `text` as the caption of this product's main photo."
    )
    template_id: WhatsAppTemplateId | None = None
    template_values: dict[str, str] = Field(
        default={}, max_length=50, description="The template's other variables, by name."
    )
    audience: AudienceBody = AudienceBody()

    def draft(self) -> BroadcastDraft:
        fields = {"name": "", **dict(self), "audience": Audience(**dict(self.audience))}
        return BroadcastDraft(**fields)


class BroadcastBody(BroadcastPreviewBody):
    """All settings of a broadcast."""

    name: str = Field(max_length=100, description="Only staff see it.")
    per_minute: int | None = Field(default=None, description="Null is the number's default.")
    daily_limit: int | None = Field(default=None, description="Null is the number's default.")
    respects_quiet_hours: bool = True


class BroadcastSchedule(RequestBody):
    starts_at: AwareDatetime | None = Field(default=None, description="Null starts it now.")


class BroadcastTest(RequestBody):
    phone: str = Field(max_length=40)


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


class BroadcastPreviewResponse(ResponseBody):
    text: str = Field(description="As one of the recipients would read it.")
    photo: str | None
    audience: AudienceCountResponse
    limits: SendingLimitsResponse
    ban_risk: bool = Field(description="WhatsApp may ban this number for sending broadcasts.")
    allowance: AllowanceResponse | None = None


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
    def of(cls, broadcast: Broadcast, progress: BroadcastProgress) -> "BroadcastResponse":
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
