"""Domain events of orders. Amounts are in minor units."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any, ClassVar

from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, VariantId
from shared.kernel.events import DomainEvent
from shared.kernel.exact import Exact


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderEvent(DomainEvent):
    order_id: OrderId
    customer_id: CustomerId


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderStarted(OrderEvent):
    name: ClassVar[str] = "order.started"


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderLineSet(OrderEvent):
    """A variant's quantity over all its lines was set; 0 means that it was removed."""

    name: ClassVar[str] = "order.line_set"

    variant_id: VariantId
    quantity: Exact


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderRepriced(OrderEvent):
    """Lines were updated to the shop's current prices."""

    name: ClassVar[str] = "order.repriced"

    variant_ids: tuple[VariantId, ...]


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderDealProposed(OrderEvent):
    """A discount or shipping fee from the chat waits for approval."""

    name: ClassVar[str] = "order.deal_proposed"


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderApprovalRequested(OrderEvent):
    """The customer has agreed to an order that staff must approve before it is placed."""

    name: ClassVar[str] = "order.approval_requested"


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderApprovalDecided(OrderEvent):
    """Staff have approved or declined an order without prepayment."""

    name: ClassVar[str] = "order.approval_decided"

    is_approved: bool
    actor: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderPaymentQuestioned(OrderEvent):
    """Staff are asked whether the order was paid, before its customer is asked to pay."""

    name: ClassVar[str] = "order.payment_questioned"


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderDealDecided(OrderEvent):
    """A deal no longer waits; ``status`` is a `DealStatus`."""

    name: ClassVar[str] = "order.deal_decided"

    status: str
    actor: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderConfirmed(OrderEvent):
    name: ClassVar[str] = "order.confirmed"

    number: str
    amount: int
    currency: str
    expires_at: datetime
    payment_method: str | None = None
    at_counter: bool = False
    """It was placed and handed over in one step, paid or on a tab, so nobody is told of it."""


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderHoldExtended(OrderEvent):
    """The stock reservation was extended."""

    name: ClassVar[str] = "order.hold_extended"

    expires_at: datetime


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderPaid(OrderEvent):
    name: ClassVar[str] = "order.paid"

    number: str
    amount: int
    currency: str
    is_correction: bool = False
    """A correction made the order paid, with money that the shop already had."""
    at_counter: bool = False


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderPartPaid(OrderEvent):
    """``amount`` was applied to the order, and ``amount_due`` is still to pay."""

    name: ClassVar[str] = "order.part_paid"

    number: str
    amount: int
    amount_due: int
    currency: str
    is_carried: bool = False
    """The shop held the money already, as in an exchange or a correction."""


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderRestRequested(OrderEvent):
    """The customer is asked for the rest. ``actor`` is empty if staff did not ask."""

    name: ClassVar[str] = "order.rest_requested"

    number: str
    actor: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderRestOverdue(OrderEvent):
    """The day on which ``amount_due`` was due is over."""

    name: ClassVar[str] = "order.rest_overdue"

    number: str
    amount_due: int
    currency: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderCreditGranted(OrderEvent):
    """Staff let the goods leave before they are paid, or moved the due date."""

    name: ClassVar[str] = "order.credit_granted"

    number: str
    due_at: datetime
    actor: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderWrittenOff(OrderEvent):
    """Staff gave up a part of the total; ``kind`` is a `WriteOffKind`."""

    name: ClassVar[str] = "order.written_off"

    number: str
    kind: str
    amount: int
    currency: str
    actor: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderCorrected(OrderEvent):
    """A placed order was corrected. Its total went from ``previous_amount`` to ``amount``."""

    name: ClassVar[str] = "order.corrected"

    number: str
    amount: int
    previous_amount: int
    currency: str
    changed: tuple[str, ...]
    actor: str
    changes: tuple[dict[str, Any], ...] = ()
    """Each value's ``field``, ``old`` and ``new``. Personal, so webhooks leave it out."""


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderCorrectionRequested(OrderEvent):
    name: ClassVar[str] = "order.correction_requested"

    number: str
    cancels: bool = False


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderCorrectionDeclined(OrderEvent):
    name: ClassVar[str] = "order.correction_declined"

    number: str
    actor: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderExpired(OrderEvent):
    name: ClassVar[str] = "order.expired"

    number: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderCancelled(OrderEvent):
    name: ClassVar[str] = "order.cancelled"
    REPLACED_BY: ClassVar[str] = "Replaced by "
    """How the platform's ``reason`` begins if an order's number follows. Stored events have it."""

    actor: str
    reason: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderPrepared(OrderEvent):
    """The shop started processing the order."""

    name: ClassVar[str] = "order.processing"

    number: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderShipped(OrderEvent):
    name: ClassVar[str] = "order.shipped"

    number: str
    tracking: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderTrackingSet(OrderEvent):
    """The tracking number was added, corrected or removed, other than by shipping the order."""

    name: ClassVar[str] = "order.tracking_set"

    number: str
    is_shipped: bool
    changes: tuple[dict[str, Any], ...] = ()
    """As in `OrderCorrected`, if the order had a tracking number before."""


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderDelivered(OrderEvent):
    name: ClassVar[str] = "order.delivered"

    number: str
    at_counter: bool = False


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderDeliveredSilently(OrderDelivered):
    """A delivery that causes no message. It is a subclass, because a field would be published."""


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderRefunded(OrderEvent):
    name: ClassVar[str] = "order.refunded"

    number: str
    amount: int
    currency: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderResumed(OrderEvent):
    """The refund that had ended the order was reversed, so it is paid again."""

    name: ClassVar[str] = "order.resumed"

    number: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderRestored(OrderEvent):
    """An undo took a step back, such as a hand-over, a waiver or a cancellation."""

    name: ClassVar[str] = "order.restored"

    number: str
    actor: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderReversed(OrderEvent):
    """The provider reversed the order's payment."""

    name: ClassVar[str] = "order.reversed"

    number: str
    amount: int
    currency: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderReopened(OrderEvent):
    """The order's recorded payment was reversed, and it waits for payment again."""

    name: ClassVar[str] = "order.reopened"

    number: str
    expires_at: datetime | None
    """``None`` if the order no longer expires."""


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderReturned(OrderEvent):
    """An unpaid parcel was refused or not collected, and is back in stock."""

    name: ClassVar[str] = "order.returned"

    number: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderProofReceived(OrderEvent):
    """The customer sent a payment proof, which staff have to check."""

    name: ClassVar[str] = "order.proof_received"

    number: str


@dataclass(frozen=True, kw_only=True, slots=True)
class OrderProofRejected(OrderEvent):
    name: ClassVar[str] = "order.proof_rejected"

    number: str
    actor: str
