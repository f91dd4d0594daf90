"""Request and response schemas for follow-ups and their rules."""

from datetime import datetime, timedelta
from enum import StrEnum
from typing import Annotated, Final

from pydantic import Field

from commerce_agent.application.queries.follow_up_queries import FollowUpStatus
from commerce_agent.domain.services.customer_texts.follow_ups import PLACEHOLDERS, text_in_effect
from commerce_agent.domain.value_objects.follow_up_rules import (
    MAX_DELAY,
    FollowUpKind,
    FollowUpRule,
)
from commerce_agent.domain.value_objects.ids import FollowUpId, OrderId, ProductId, VariantId
from commerce_agent.domain.value_objects.tenants.locale import Language
from gateway.interface.schemas.common import Moment, RequestBody, ResponseBody
from shared.kernel import limits
from shared.kernel.ids import ConversationId

_MINUTE: Final = timedelta(minutes=1)

TemplateName = Annotated[
    str,
    Field(
        max_length=limits.TEMPLATE_NAME,
        description="The name of the WhatsApp template to send outside the 24-hour window.",
    ),
]


class AutomaticKind(StrEnum):
    """The kinds of follow-up that have a rule."""

    ABANDONED_BASKET = "abandoned_basket"
    BACK_IN_STOCK = "back_in_stock"
    ORDER_RATING = "order_rating"
    CHAT_RATING = "chat_rating"


class ScheduledMessageCreate(RequestBody):
    text: str = Field(min_length=1, max_length=limits.MESSAGE)
    send_at: Moment
    is_unconditional: bool = Field(
        default=False,
        description="Send it even if the customer writes or buys, or a colleague takes over.",
    )
    template: TemplateName = ""


class StockRequestCreate(RequestBody):
    product_id: ProductId
    variant_id: VariantId | None = Field(default=None, description="By default, any variant.")


class FollowUpResponse(ResponseBody):
    id: FollowUpId
    conversation_id: ConversationId
    kind: FollowUpKind
    status: FollowUpStatus
    reason: str | None = Field(
        description="Why it was skipped or has failed. While scheduled, what would prevent it now."
    )
    text: str = Field(description="Empty for an automatic follow-up until it is queued.")
    author: str | None
    is_unconditional: bool
    order_id: OrderId | None
    product_id: ProductId | None
    variant_id: VariantId | None
    due_at: datetime = Field(description="While it is waiting for stock, when it expires.")
    queued_at: datetime | None
    rating: int | None
    created_at: datetime


class FollowUpRuleBody(RequestBody):
    enabled: bool
    delay_minutes: int = Field(strict=True, ge=1, le=MAX_DELAY // _MINUTE)
    texts: dict[Language, Annotated[str, Field(max_length=limits.FOLLOW_UP_TEXT)]] = Field(
        default={}, description="By language. Other languages use the default text."
    )
    template: TemplateName = ""

    def rule(self) -> FollowUpRule:
        return FollowUpRule(
            enabled=self.enabled,
            delay=self.delay_minutes * _MINUTE,
            texts={language.value: text for language, text in self.texts.items()},
            template=self.template,
        )


class FollowUpRuleResponse(ResponseBody):
    kind: FollowUpKind
    enabled: bool
    delay_minutes: int
    texts: dict[str, str] = Field(description="The texts in effect, by language.")
    placeholders: list[str]
    template: str

    @classmethod
    def of(cls, kind: FollowUpKind, rule: FollowUpRule) -> FollowUpRuleResponse:
        return cls(
            kind=kind,
            enabled=rule.enabled,
            delay_minutes=rule.delay // _MINUTE,
            texts={each.value: text_in_effect(kind, rule, each) for each in Language},
            placeholders=list(PLACEHOLDERS[kind]),
            template=rule.template,
        )


class FollowUpRulesResponse(ResponseBody):
    data: list[FollowUpRuleResponse]
