"""Where an order's goods are and when it is to be paid, as an undo restores it."""

from dataclasses import dataclass
from datetime import datetime

from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.domain.value_objects.payments import PaymentMethod


@dataclass(frozen=True, slots=True, kw_only=True)
class Standing:
    """The order's fields of the same names. Of the tracking number, only that it has one."""

    fulfilment_status: FulfilmentStatus
    has_tracking: bool = False
    payment_method: PaymentMethod | None = None
    collect_later: bool = False
    due_at: datetime | None = None
    agreed_due_at: datetime | None = None
    rest_asked_at: datetime | None = None
    collected_at: datetime | None = None
    hand_over_proposed_at: datetime | None = None
    hand_over_declined_at: datetime | None = None
