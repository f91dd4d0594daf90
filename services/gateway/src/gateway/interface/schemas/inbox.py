"""Request and response schemas for the inbox's counts, the AI's pause and staff outreach."""

from datetime import datetime

from pydantic import Field

from commerce_agent.application.queries.tenant_queries import TenantRow
from commerce_agent.domain.value_objects.ids import OrderId, ProductId
from gateway.interface.schemas.common import RequestBody, ResponseBody
from shared.kernel.ids import ChannelId, ConversationId


class InboxSummaryResponse(ResponseBody):
    """The number of conversations in each view. Counting stops at 100."""

    needs_person: int
    mine: int | None = Field(default=None, description="Null for an API key.")
    unassigned: int
    all: int
    unread_mentions: list[ConversationId] = Field(
        description="Conversations in which a note mentions the member, who has not read them yet."
    )


class AiStateResponse(ResponseBody):
    paused: bool
    paused_at: datetime | None
    paused_by: str | None

    @classmethod
    def of(cls, shop: TenantRow) -> "AiStateResponse":
        return cls(
            paused=shop.ai_paused_at is not None,
            paused_at=shop.ai_paused_at,
            paused_by=shop.ai_paused_by,
        )


class ChatStart(RequestBody):
    phone: str = Field(max_length=40, examples=["0812-3456-7890"])
    text: str = Field(min_length=1, max_length=4096)
    name: str | None = Field(
        default=None, max_length=100, description="Used if the customer has no name yet."
    )
    channel_id: ChannelId | None = Field(
        default=None, description="Required unless the shop has exactly one active channel."
    )


class ProductSend(RequestBody):
    product_id: ProductId


class PaymentLinkSend(RequestBody):
    order_id: OrderId
