"""A refund that staff paid themselves, with all that its reversal needs to know."""

from dataclasses import dataclass
from datetime import datetime

from commerce_agent.domain.value_objects.ids import OrderId, RefundId, ReturnId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.errors import Conflict, NotFound


class RefundNotFound(NotFound):
    code = "refund_not_found"
    message = "This payment has no such recorded refund."


class CannotReverseRefund(Conflict):
    code = "cannot_reverse_refund"
    message = "This refund is already reversed."


@dataclass(frozen=True, slots=True)
class PayoutPart:
    """The money that a payout took from one order, and that order's status before."""

    order_id: OrderId
    amount: int
    status: OrderStatus


@dataclass(frozen=True, slots=True, kw_only=True)
class Payout:
    """One receipt's part of a refund. The parts of one refund have the same ``id``."""

    id: RefundId
    amount: int
    at: datetime
    actor: str
    paid_at: datetime | None = None
    """When the money left, if that was before ``at``."""
    method: ManualMethod | None = None
    """``None`` if the money left the way that its receipt came."""
    paid_from: str | None = None
    parts: tuple[PayoutPart, ...] = ()
    """The rest of ``amount`` was unapplied money."""
    return_id: ReturnId | None = None
    is_with_provider: bool = False
    """A provider paid another part of the same refund."""
    reversed_at: datetime | None = None
    reversed_by: str = ""

    @property
    def can_reverse(self) -> bool:
        return self.reversed_at is None and not self.is_with_provider

    @property
    def sources(self) -> list[RefundedMoney]:
        """Where its money came from. A reversed payout has none."""
        if self.reversed_at is not None:
            return []
        applied = [RefundedMoney(part.amount, part.order_id, self) for part in self.parts]
        unapplied = self.amount - sum(part.amount for part in self.parts)
        return [*applied, RefundedMoney(unapplied, None, self)]


@dataclass(frozen=True, slots=True)
class RefundedMoney:
    """Refunded money that had paid one order, or with ``order_id`` of ``None`` was unapplied."""

    amount: int
    order_id: OrderId | None = None
    payout: Payout | None = None
    """``None`` for refunds of which only the sum was stored."""
