"""Read models of broadcasts: lists, progress, recipients and the report."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Final

from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.ids import ConversationId
from shared.kernel.money import Money

ATTRIBUTION_WINDOW: Final = timedelta(days=7)
"""Replies, opt-outs and orders count for this long, or until the customer's next broadcast."""


class RecipientStatus(StrEnum):
    """``unknown`` may or may not have been sent, and is never sent again."""

    WAITING = "waiting"
    SENDING = "sending"
    SENT = "sent"
    FAILED = "failed"
    UNKNOWN = "unknown"
    SKIPPED = "skipped"


@dataclass(frozen=True, slots=True, kw_only=True)
class BroadcastProgress:
    """The number of recipients in each status."""

    waiting: int = 0
    sending: int = 0
    sent: int = 0
    failed: int = 0
    unknown: int = 0
    skipped: int = 0

    @property
    def done(self) -> int:
        return self.sent + self.failed + self.unknown + self.skipped

    @property
    def recipients(self) -> int:
        return self.done + self.waiting + self.sending


@dataclass(frozen=True, slots=True, kw_only=True)
class BroadcastReport:
    """A broadcast's results. ``delivered`` includes ``read``."""

    progress: BroadcastProgress
    delivered: int
    read: int
    replied: int
    """Recipients who wrote back and did not opt out."""
    opted_out: int
    failed_by_reason: Mapping[str, int]
    skipped_by_reason: Mapping[str, int]
    orders: int
    """Orders that were placed in the `ATTRIBUTION_WINDOW` and are paid."""
    revenue: Money
    """Of those orders, less refunds."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RecipientRow:
    customer_id: CustomerId
    name: str | None
    phone: str | None
    conversation_id: ConversationId | None
    status: RecipientStatus
    reason: str | None
    """The error code of a failed or skipped recipient."""
    is_delivered: bool
    is_read: bool
    released_at: datetime | None
