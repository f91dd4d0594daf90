"""The steps of a return, and a refund that staff paid themselves."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Self

from commerce_agent.domain.entities.activity.step import Step
from commerce_agent.domain.entities.order_return import WantedItem
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.value_objects.ids import LineId, OrderId, PaymentId, RefundId, ReturnId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.domain.value_objects.orders.standing import Standing
from shared.kernel.money import Money


class RefundPaid(Step):
    kind = "refund_paid"

    refund_id: RefundId
    payment_id: PaymentId
    order_ids: tuple[OrderId, ...]

    @classmethod
    def of(cls, receipts: Sequence[Payment], refund_id: RefundId) -> Self:
        """Describe the refund that these receipts have paid out."""
        payouts = [e for receipt in receipts for e in receipt.payouts if e.id == refund_id]
        order_ids = {part.order_id for payout in payouts for part in payout.parts}
        return cls(
            refund_id=refund_id,
            payment_id=receipts[0].id,
            order_ids=tuple(sorted(order_ids or [receipts[0].order_id])),
            amount=Money(sum(payout.amount for payout in payouts), receipts[0].balance.currency),
        )


@dataclass(frozen=True, kw_only=True)
class OrderEffect:
    """What a return's step did to its order, apart from credits and refunds."""

    before: Standing
    after: Standing
    has_settled: bool = False
    """Nothing was due any more, so the order became paid, or was cancelled if it had no money."""
    refund_count: int = 0
    """How many refunds and final credits it had."""
    ended_return_ids: tuple[ReturnId, ...] = ()
    """The returns that ended with the step. A cancellation ends all."""

    @property
    def has_delivered(self) -> bool:
        """True if the step showed that a parcel in transit had reached its customer."""
        statuses = (self.before.fulfilment_status, self.after.fulfilment_status)
        return statuses == (FulfilmentStatus.SHIPPED, FulfilmentStatus.DELIVERED)


class ReturnStep(Step):
    return_id: ReturnId
    order_id: OrderId
    effect: OrderEffect | None = None


class ReturnRequested(ReturnStep):
    kind = "return_requested"


class ReturnApproved(ReturnStep):
    kind = "return_approved"

    wanted: dict[LineId, WantedItem | None] = field(default_factory=dict)
    """What the request had asked for."""


class ReturnRefused(ReturnStep):
    kind = "return_refused"


class ReturnCancelled(ReturnStep):
    """It was cancelled, or closed after its goods had arrived."""

    kind = "return_cancelled"


class ReturnReceived(ReturnStep):
    kind = "return_received"


class ReturnRefunded(ReturnStep):
    kind = "return_refunded"


class ReturnReplaced(ReturnStep):
    kind = "return_replaced"

    replacement_id: OrderId | None = None
    receipts: dict[PaymentId, int] = field(default_factory=dict)
    """The money that each receipt took from the order."""
    was_paid: bool = False
    """The order counted as paid before it."""
