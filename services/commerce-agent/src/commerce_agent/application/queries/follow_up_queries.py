"""Read model of follow-ups, with the outcome of their sends."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind
from commerce_agent.domain.value_objects.ids import FollowUpId, OrderId, ProductId, VariantId
from shared.kernel.ids import ConversationId


class FollowUpStatus(StrEnum):
    """A follow-up's state or, once it is queued, that of its send."""

    WAITING = "waiting"
    SCHEDULED = "scheduled"
    QUEUED = "queued"
    SENT = "sent"
    UNKNOWN = "unknown"
    FAILED = "failed"
    SKIPPED = "skipped"
    CANCELLED = "cancelled"


@dataclass(frozen=True, slots=True, kw_only=True)
class FollowUpRow:
    id: FollowUpId
    conversation_id: ConversationId
    customer_name: str | None
    kind: FollowUpKind
    status: FollowUpStatus
    reason: str | None
    """Why it was skipped or has failed. While scheduled, what would prevent it now."""
    text: str
    author: str | None
    is_unconditional: bool
    order_id: OrderId | None
    product_id: ProductId | None
    variant_id: VariantId | None
    product_name: str | None
    due_at: datetime
    queued_at: datetime | None
    rating: int | None
    created_at: datetime

    @property
    def is_open(self) -> bool:
        return self.status in (FollowUpStatus.WAITING, FollowUpStatus.SCHEDULED)


@dataclass(frozen=True, slots=True, kw_only=True)
class FollowUpFilter:
    conversation_id: ConversationId | None = None
    kind: FollowUpKind | None = None
    is_open: bool | None = None
    """Whether it is waiting or scheduled."""
