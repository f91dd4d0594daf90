"""Read models for money that staff collect themselves: proofs to check, and cash orders."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Protocol

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payments.proof import PaymentProof, UnmatchedProof
from commerce_agent.domain.services.payments.proof_matching import total_read
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class ProofOverview:
    """A proof, and the other orders for which the same file was sent."""

    proof: PaymentProof
    also_sent_for: Mapping[OrderId, str]
    """Order numbers by id."""
    other_unpaid: Mapping[OrderId, str] = field(default_factory=dict)
    """The customer's other orders that await payment, which the same transfer may cover."""
    is_also_unmatched: bool = False
    """True if another message with the same file is on no order."""

    def likely_amount(self, order: Order) -> Money | None:
        """Return the amount that a model read, unless the file stands for other orders too."""
        amount = None if self.also_sent_for else self.proof.read_amount
        return Money(amount, order.currency) if amount else None

    def likely_time(self, order: Order) -> datetime:
        """Return the time that a model read if it is between order and photo, else the photo's."""
        read = self.proof.read_paid_at
        sent = self.proof.created_at
        return read if read and (order.confirmed_at or sent) <= read <= sent else sent


def likely_total(waiting: Sequence[ProofOverview], order: Order) -> Money | None:
    """Return the sum of an order's waiting proofs if that is due, else the last one's amount."""
    own = (row.proof.file for row in waiting if row.likely_amount(order))
    total = Money(total_read(own), order.currency)
    if total.amount and total in (order.due_now, order.outstanding):
        return total
    return waiting[-1].likely_amount(order) if waiting else None


@dataclass(frozen=True, slots=True, kw_only=True)
class UnmatchedOverview:
    """A proof that is on no order. Its other fields mean what those of `ProofOverview` do."""

    proof: UnmatchedProof
    customer_name: str
    also_sent_for: Mapping[OrderId, str]
    is_also_unmatched: bool


class PaymentCheckQueries(Protocol):
    async def of_order(self, tenant_id: TenantId, order_id: OrderId) -> Sequence[ProofOverview]:
        """List an order's proofs, oldest first."""
        ...
