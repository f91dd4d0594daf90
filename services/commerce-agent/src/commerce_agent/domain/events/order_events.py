"""Domain events of orders. Amounts are in minor units."""

from datetime import datetime
from typing import Any

from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, VariantId
from shared.kernel.events import DomainEvent
from shared.kernel.exact import Exact


class OrderEvent(DomainEvent):
    order_id: OrderId
    customer_id: CustomerId


class OrderStarted(OrderEvent):
    name = "order.started"


class OrderLineSet(OrderEvent):
    """A variant's quantity over all its lines was set; 0 means that it was removed."""

    name = "order.line_set"

    variant_id: VariantId
    quantity: Exact


class OrderRepriced(OrderEvent):
    """Lines were updated to the shop's current prices."""

    name = "order.repriced"

    variant_ids: tuple[VariantId, ...]


class OrderDealProposed(OrderEvent):
    """A discount or shipping fee from the chat waits for approval."""

    name = "order.deal_proposed"


class OrderApprovalRequested(OrderEvent):
    """The customer has agreed to an order that staff must approve before it is placed."""

    name = "order.approval_requested"


class OrderApprovalDecided(OrderEvent):
    """Staff have approved or declined an order without prepayment."""

    name = "order.approval_decided"

    is_approved: bool
    actor: str


class OrderPaymentQuestioned(OrderEvent):
    """Staff are asked whether the order was paid, before its customer is asked to pay."""

    name = "order.payment_questioned"


class OrderDealDecided(OrderEvent):
    """A deal no longer waits; ``status`` is a `DealStatus`."""

    name = "order.deal_decided"

    status: str
    actor: str


class OrderConfirmed(OrderEvent):
    name = "order.confirmed"

    number: str
    amount: int
    currency: str
    expires_at: datetime
    payment_method: str | None = None
    at_counter: bool = False
    """It was placed and handed over in one step, paid or on a tab, so nobody is told of it."""


class OrderHoldExtended(OrderEvent):
    """The stock reservation was extended."""

    name = "order.hold_extended"

    expires_at: datetime


class OrderPaid(OrderEvent):
    name = "order.paid"

    number: str
    amount: int
    currency: str
    is_correction: bool = False
    """A correction made the order paid, with money that the shop already had."""
    at_counter: bool = False


class OrderPartPaid(OrderEvent):
    """``amount`` was applied to the order, and ``amount_due`` is still to pay."""

    name = "order.part_paid"

    number: str
    amount: int
    amount_due: int
    currency: str
    is_carried: bool = False
    """The shop held the money already, as in an exchange or a correction."""


class OrderRestRequested(OrderEvent):
    """The customer is asked for the rest. ``actor`` is empty if staff did not ask."""

    name = "order.rest_requested"

    number: str
    actor: str


class OrderRestOverdue(OrderEvent):
    """The day on which ``amount_due`` was due is over."""

    name = "order.rest_overdue"

    number: str
    amount_due: int
    currency: str


class OrderCreditGranted(OrderEvent):
    """Staff let the goods leave before they are paid, or moved the due date."""

    name = "order.credit_granted"

    number: str
    due_at: datetime
    actor: str


class OrderWrittenOff(OrderEvent):
    """Staff gave up a part of the total; ``kind`` is a `WriteOffKind`."""

    name = "order.written_off"

    number: str
    kind: str
    amount: int
    currency: str
    actor: str


class OrderCorrected(OrderEvent):
    """A placed order was corrected. Its total went from ``previous_amount`` to ``amount``."""

    name = "order.corrected"

    number: str
    amount: int
    previous_amount: int
    currency: str
    changed: tuple[str, ...]
    actor: str
    changes: tuple[dict[str, Any], ...] = ()
    """Each value's ``field``, ``old`` and ``new``. Personal, so webhooks leave it out."""


class OrderCorrectionRequested(OrderEvent):
    name = "order.correction_requested"

    number: str
    cancels: bool = False


class OrderCorrectionDeclined(OrderEvent):
    name = "order.correction_declined"

    number: str
    actor: str


class OrderExpired(OrderEvent):
    name = "order.expired"

    number: str


class OrderCancelled(OrderEvent):
    name = "order.cancelled"

    actor: str
    reason: str


class OrderPrepared(OrderEvent):
    """The shop started processing the order."""

    name = "order.processing"

    number: str


class OrderShipped(OrderEvent):
    name = "order.shipped"

    number: str
    tracking: str


class OrderTrackingSet(OrderEvent):
    """The tracking number was added, corrected or removed, other than by shipping the order."""

    name = "order.tracking_set"

    number: str
    is_shipped: bool
    changes: tuple[dict[str, Any], ...] = ()
    """As in `OrderCorrected`, if the order had a tracking number before."""


class OrderDelivered(OrderEvent):
    name = "order.delivered"

    number: str
    at_counter: bool = False


class OrderDeliveredSilently(OrderDelivered):
    """A delivery that causes no message. It is a subclass, because a field would be published."""


class OrderRefunded(OrderEvent):
    name = "order.refunded"

    number: str
    amount: int
    currency: str


class OrderResumed(OrderEvent):
    """The refund that had ended the order was reversed, so it is paid again."""

    name = "order.resumed"

    number: str


class OrderRestored(OrderEvent):
    """An undo took a step back, such as a hand-over, a waiver or a cancellation."""

    name = "order.restored"

    number: str
    actor: str


class OrderReversed(OrderEvent):
    """The provider reversed the order's payment."""

    name = "order.reversed"

    number: str
    amount: int
    currency: str


class OrderReopened(OrderEvent):
    """The order's recorded payment was reversed, and it waits for payment again."""

    name = "order.reopened"

    number: str
    expires_at: datetime | None
    """``None`` if the order no longer expires."""


class OrderReturned(OrderEvent):
    """An unpaid parcel was refused or not collected, and is back in stock."""

    name = "order.returned"

    number: str


class OrderProofReceived(OrderEvent):
    """The customer sent a payment proof, which staff have to check."""

    name = "order.proof_received"

    number: str


class OrderProofRejected(OrderEvent):
    name = "order.proof_rejected"

    number: str
    actor: str
