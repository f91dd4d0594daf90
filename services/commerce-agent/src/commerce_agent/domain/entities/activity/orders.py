"""The steps that staff take on orders."""

from dataclasses import field
from uuid import UUID

from commerce_agent.domain.entities.activity.step import Step
from commerce_agent.domain.value_objects.ids import MessageId, OrderId, PaymentId, ReturnId
from commerce_agent.domain.value_objects.orders.standing import Standing


class OrderStep(Step):
    order_id: OrderId


class SaleEntered(OrderStep):
    kind = "sale_entered"


class OldDebtEntered(OrderStep):
    kind = "old_debt_entered"


class SaleCorrected(OrderStep):
    kind = "sale_corrected"

    version_id: UUID
    """The stored copy of the order before it."""


class DealApproved(OrderStep):
    """Staff approved a deposit or a day to pay for a placed order."""

    kind = "deal_approved"

    version_id: UUID
    """The stored copy of the order before it."""


class SaleCancelled(OrderStep):
    """An order was cancelled, replaced, or came back unpaid."""

    kind = "sale_cancelled"

    before: Standing
    receipts: dict[PaymentId, int] = field(default_factory=dict)
    """What each receipt had paid of it."""
    refund_count: int = 0
    """How many refunds and credits it had. A lost parcel adds one."""
    ended_return_ids: tuple[ReturnId, ...] = ()


class RestWaived(OrderStep):
    kind = "rest_waived"

    payment_id: PaymentId | None = None
    """The receipt with which it was waived, and with which it is undone."""


class ProofsDecided(OrderStep):
    kind = "proofs_decided"

    proof_ids: tuple[MessageId, ...]


class ProofIgnored(Step):
    """A proof that was on no order was closed."""

    kind = "proof_ignored"

    proof_id: MessageId


class RequestDeclined(OrderStep):
    kind = "request_declined"


class AnsweredUnpaid(OrderStep):
    """Staff answered "Was it paid?" with "Not yet"."""

    kind = "answered_unpaid"


class StandingChanged(OrderStep):
    """A step that moves an order's goods or its day to pay, and no money."""

    before: Standing
    after: Standing

    @property
    def has_dispatched(self) -> bool:
        """True if the goods left the shop with this step."""
        was_in_shop = not self.before.fulfilment_status.is_dispatched
        return was_in_shop and self.after.fulfilment_status.is_dispatched


class PackingStarted(StandingChanged):
    kind = "packing_started"


class GoodsShipped(StandingChanged):
    kind = "goods_shipped"


class GoodsDelivered(StandingChanged):
    kind = "goods_handed_over"


class GoodsKept(StandingChanged):
    """Staff said that they still have the goods of a recorded sale."""

    kind = "goods_kept"


class PaydaySet(StandingChanged):
    kind = "payday_set"
