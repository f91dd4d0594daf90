"""Read models for money that staff collect themselves: proofs to check, and cash orders."""

from collections.abc import Mapping
from dataclasses import dataclass

from commerce_agent.domain.entities.payment_proof import PaymentProof
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus


@dataclass(frozen=True, slots=True, kw_only=True)
class ProofOverview:
    """A proof, and the other orders for which the same file was sent."""

    proof: PaymentProof
    also_sent_for: Mapping[OrderId, str]
    """Order numbers by id."""


@dataclass(frozen=True, slots=True, kw_only=True)
class UnpaidCounts:
    """The unpaid orders that wait for staff."""

    to_check: int
    cash: Mapping[FulfilmentStatus, int]
    """Cash and COD orders."""
