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


class PlacedOrderEvent(OrderEvent):
    """An event of an order that has its number."""

    number: str


class OrderConfirmed(PlacedOrderEvent):
    name = "order.confirmed"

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


class OrderPaid(PlacedOrderEvent):
    name = "order.paid"

    amount: int
    currency: str
    is_correction: bool = False
    """A correction made the order paid, with money that the shop already had."""
    at_counter: bool = False


class OrderPartPaid(PlacedOrderEvent):
    """``amount`` was applied to the order, and ``amount_due`` is still to pay."""

    name = "order.part_paid"

    amount: int
    amount_due: int
    currency: str
    is_carried: bool = False
    """The shop held the money already, as in an exchange or a correction."""


class OrderRestRequested(PlacedOrderEvent):
    """The customer is asked for the rest. ``actor`` is empty if staff did not ask."""

    name = "order.rest_requested"

    actor: str


class OrderRestOverdue(PlacedOrderEvent):
    """The day on which ``amount_due`` was due is over."""

    name = "order.rest_overdue"

    amount_due: int
    currency: str


class OrderCreditGranted(PlacedOrderEvent):
    """Staff let the goods leave before they are paid, or moved the due date."""

    name = "order.credit_granted"

    due_at: datetime
    actor: str


class OrderWrittenOff(PlacedOrderEvent):
    """Staff gave up a part of the total; ``kind`` is a `WriteOffKind`."""

    name = "order.written_off"

    kind: str
    amount: int
    currency: str
    actor: str


class OrderCorrected(PlacedOrderEvent):
    """A placed order was corrected. Its total went from ``previous_amount`` to ``amount``."""

    name = "order.corrected"

    amount: int
    previous_amount: int
    currency: str
    changed: tuple[str, ...]
    actor: str
    changes: tuple[dict[str, Any], ...] = ()
    """Each value's ``field``, ``old`` and ``new``. Personal, so webhooks leave it out."""


class OrderCorrectionRequested(PlacedOrderEvent):
    name = "order.correction_requested"

    cancels: bool = False


class OrderCorrectionDeclined(PlacedOrderEvent):
    name = "order.correction_declined"

    actor: str


class OrderExpired(PlacedOrderEvent):
    name = "order.expired"


class OrderCancelled(OrderEvent):
    name = "order.cancelled"

    actor: str
    reason: str


class OrderPrepared(PlacedOrderEvent):
    """The shop started processing the order."""

    name = "order.processing"


class OrderShipped(PlacedOrderEvent):
    name = "order.shipped"

    tracking: str


class OrderTrackingSet(PlacedOrderEvent):
    """The tracking number was added, corrected or removed, other than by shipping the order."""

    name = "order.tracking_set"

    is_shipped: bool
    changes: tuple[dict[str, Any], ...] = ()
    """As in `OrderCorrected`, if the order had a tracking number before."""


class OrderDelivered(PlacedOrderEvent):
    name = "order.delivered"

    at_counter: bool = False


class OrderDeliveredSilently(OrderDelivered):
    """A delivery that causes no message. It is a subclass, because a field would be published."""


class OrderRefunded(PlacedOrderEvent):
    name = "order.refunded"

    amount: int
    currency: str


class OrderResumed(PlacedOrderEvent):
    """The refund that had ended the order was reversed, so it is paid again."""

    name = "order.resumed"


class OrderRestored(PlacedOrderEvent):
    """An undo took a step back, such as a hand-over, a waiver or a cancellation."""

    name = "order.restored"

    actor: str


class OrderReversed(PlacedOrderEvent):
    """The provider reversed the order's payment."""

    name = "order.reversed"

    amount: int
    currency: str


class OrderReopened(PlacedOrderEvent):
    """The order's recorded payment was reversed, and it waits for payment again."""

    name = "order.reopened"

    expires_at: datetime | None
    """``None`` if the order no longer expires."""


class OrderReturned(PlacedOrderEvent):
    """An unpaid parcel was refused or not collected, and is back in stock."""

    name = "order.returned"


class OrderProofReceived(PlacedOrderEvent):
    """The customer sent a payment proof, which staff have to check."""

    name = "order.proof_received"


class OrderProofRejected(PlacedOrderEvent):
    name = "order.proof_rejected"

    actor: str
