"""Routes for the inbox's counts, the AI's pause, and messages that staff begin."""

from datetime import datetime
from typing import Annotated

from fastapi import Depends
from pydantic import Field

from commerce_agent.application.queries.conversation_queries import ConversationFilter
from commerce_agent.application.queries.tenant_queries import TenantQueries, TenantRow
from commerce_agent.application.services.conversations.ai_pause import AiPauseService
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus
from commerce_agent.domain.value_objects.ids import LabelId, OrderId, ProductId
from commerce_agent.infrastructure.persistence.conversations.inbox import SqlInboxQueries
from gateway.application.services.conversations.outreach import Outreach
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import RequestBody, ResponseBody
from gateway.interface.schemas.whatsapp import SentMessageResponse
from shared.kernel import limits
from shared.kernel.ids import ChannelId, ConversationId, TenantId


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
    def of(cls, shop: TenantRow) -> AiStateResponse:
        return cls(
            paused=shop.ai_paused_at is not None,
            paused_at=shop.ai_paused_at,
            paused_by=shop.ai_paused_by,
        )


class ChatStart(RequestBody):
    phone: str = Field(max_length=limits.PHONE, examples=["0812-3456-7890"])
    text: str = Field(min_length=1, max_length=limits.MESSAGE)
    name: str | None = Field(
        default=None,
        max_length=limits.NEW_CHAT_NAME,
        description="Used if the customer has no name yet.",
    )
    channel_id: ChannelId | None = Field(
        default=None, description="Required unless the shop has exactly one active channel."
    )


class ProductSend(RequestBody):
    product_id: ProductId


class PaymentLinkSend(RequestBody):
    order_id: OrderId


router = tenant_router("", tag="conversations")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.CONVERSATIONS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.CONVERSATIONS_WRITE))]
ShopReader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
ShopWriter = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


@router.get("/inbox")
async def get_inbox_summary(
    tenant: Reader,
    caller: CurrentCaller,
    inbox: Service[SqlInboxQueries],
    status: ConversationStatus = ConversationStatus.OPEN,
    label_id: LabelId | None = None,
) -> InboxSummaryResponse:
    """Count the conversations in each view of the inbox, and list the caller's unread mentions."""
    member_id = caller.member_id
    filters = ConversationFilter(status=status, label_id=label_id)
    counts = await inbox.counts(tenant, filters, member_id)
    mentions = await inbox.unread_mentions(tenant, member_id) if member_id else ()
    return InboxSummaryResponse(
        **{view.value: count for view, count in counts.items()}, unread_mentions=sorted(mentions)
    )


@router.get("/ai-pause")
async def get_ai_pause(tenant: ShopReader, shops: Service[TenantQueries]) -> AiStateResponse:
    """Get whether the AI is paused for the whole shop."""
    return AiStateResponse.of(await shops.get(tenant))


@router.put("/ai-pause")
async def pause_ai(
    tenant: ShopWriter,
    caller: CurrentCaller,
    ai: Service[AiPauseService],
    shops: Service[TenantQueries],
) -> AiStateResponse:
    """Pause the AI for the whole shop.

    Replies in progress are dropped. Customers who write appear in the view `needs_person`. Order
    and payment notifications are still sent.
    """
    await ai.pause(tenant, actor=caller.name)
    return AiStateResponse.of(await shops.get(tenant))


@router.delete("/ai-pause")
async def resume_ai(
    tenant: ShopWriter,
    caller: CurrentCaller,
    ai: Service[AiPauseService],
    shops: Service[TenantQueries],
) -> AiStateResponse:
    """Resume the AI. It answers customers who still wait; staff keep the chats they took over."""
    await ai.resume(tenant, actor=caller.name)
    return AiStateResponse.of(await shops.get(tenant))


@router.post("/conversations", status_code=202, responses=errors(409))
async def start_chat(
    body: ChatStart, tenant: Writer, caller: CurrentCaller, outreach: Service[Outreach]
) -> SentMessageResponse:
    """Write to a phone number as a staff member, creating the conversation if needed.

    This takes the conversation over from the AI. Returns 409 `customer_opted_out` for a customer
    who has opted out or is blocked, and `not_only_simulated` for a real customer on a simulator.
    """
    conversation_id, sent = await outreach.start_chat(tenant, sender=caller, **dict(body))
    return SentMessageResponse(conversation_id=conversation_id, send_ids=list(sent))


@router.post(
    "/conversations/{conversation_id}/send-product", status_code=202, responses=errors(409)
)
async def send_product(
    conversation_id: ConversationId,
    body: ProductSend,
    tenant: Writer,
    caller: CurrentCaller,
    outreach: Service[Outreach],
) -> SentMessageResponse:
    """Send a product's photo, description and prices as a staff member.

    Returns 409 `product_not_for_sale` for a retired product.
    """
    sent = await outreach.send_product(tenant, conversation_id, body.product_id, sender=caller)
    return SentMessageResponse(conversation_id=conversation_id, send_ids=list(sent))


@router.post(
    "/conversations/{conversation_id}/send-payment-link", status_code=202, responses=errors(409)
)
async def send_payment_link(
    conversation_id: ConversationId,
    body: PaymentLinkSend,
    tenant: Writer,
    caller: CurrentCaller,
    outreach: Service[Outreach],
) -> SentMessageResponse:
    """Send the payment link of one of the customer's unpaid orders as a staff member.

    Returns 409 `order_of_other_customer`, `nothing_to_pay`,
    `payment_too_late` or `no_payment_account`.
    """
    sent = await outreach.send_payment_link(tenant, conversation_id, body.order_id, sender=caller)
    return SentMessageResponse(conversation_id=conversation_id, send_ids=list(sent))
