"""The steps that staff take on orders."""

from dataclasses import dataclass, field
from typing import ClassVar
from uuid import UUID

from commerce_agent.domain.entities.activity.step import Step
from commerce_agent.domain.value_objects.ids import MessageId, OrderId, PaymentId, ReturnId
from commerce_agent.domain.value_objects.orders.standing import Standing


@dataclass(frozen=True, kw_only=True)
class OrderStep(Step):
    order_id: OrderId


@dataclass(frozen=True, kw_only=True)
class SaleEntered(OrderStep):
    kind: ClassVar[str] = "sale_entered"


@dataclass(frozen=True, kw_only=True)
class OldDebtEntered(OrderStep):
    kind: ClassVar[str] = "old_debt_entered"


@dataclass(frozen=True, kw_only=True)
class SaleCorrected(OrderStep):
    kind: ClassVar[str] = "sale_corrected"

    version_id: UUID
    """The stored copy of the order before it."""


@dataclass(frozen=True, kw_only=True)
class DealApproved(OrderStep):
    """Staff approved a deposit or a day to pay for a placed order."""

    kind: ClassVar[str] = "deal_approved"

    version_id: UUID
    """The stored copy of the order before it."""


@dataclass(frozen=True, kw_only=True)
class SaleCancelled(OrderStep):
    """An order was cancelled, replaced, or came back unpaid."""

    kind: ClassVar[str] = "sale_cancelled"

    before: Standing
    receipts: dict[PaymentId, int] = field(default_factory=dict)
    """What each receipt had paid of it."""
    refund_count: int = 0
    """How many refunds and credits it had. A lost parcel adds one."""
    ended_return_ids: tuple[ReturnId, ...] = ()


@dataclass(frozen=True, kw_only=True)
class RestWaived(OrderStep):
    kind: ClassVar[str] = "rest_waived"

    payment_id: PaymentId | None = None
    """The receipt with which it was waived, and with which it is undone."""


@dataclass(frozen=True, kw_only=True)
class ProofsDecided(OrderStep):
    kind: ClassVar[str] = "proofs_decided"

    proof_ids: tuple[MessageId, ...]


@dataclass(frozen=True, kw_only=True)
class ProofIgnored(Step):
    """A proof that was on no order was closed."""

    kind: ClassVar[str] = "proof_ignored"

    proof_id: MessageId


@dataclass(frozen=True, kw_only=True)
class RequestDeclined(OrderStep):
    kind: ClassVar[str] = "request_declined"


@dataclass(frozen=True, kw_only=True)
class AnsweredUnpaid(OrderStep):
    """Staff answered "Was it paid?" with "Not yet"."""

    kind: ClassVar[str] = "answered_unpaid"


@dataclass(frozen=True, kw_only=True)
class StandingChanged(OrderStep):
    """A step that moves an order's goods or its day to pay, and no money."""

    before: Standing
    after: Standing

    @property
    def has_dispatched(self) -> bool:
        """True if the goods left the shop with this step."""
        was_in_shop = not self.before.fulfilment_status.is_dispatched
        return was_in_shop and self.after.fulfilment_status.is_dispatched


@dataclass(frozen=True, kw_only=True)
class PackingStarted(StandingChanged):
    kind: ClassVar[str] = "packing_started"


@dataclass(frozen=True, kw_only=True)
class GoodsShipped(StandingChanged):
    kind: ClassVar[str] = "goods_shipped"


@dataclass(frozen=True, kw_only=True)
class GoodsDelivered(StandingChanged):
    kind: ClassVar[str] = "goods_handed_over"


@dataclass(frozen=True, kw_only=True)
class GoodsKept(StandingChanged):
    """Staff said that they still have the goods of a recorded sale."""

    kind: ClassVar[str] = "goods_kept"


@dataclass(frozen=True, kw_only=True)
class PaydaySet(StandingChanged):
    kind: ClassVar[str] = "payday_set"
