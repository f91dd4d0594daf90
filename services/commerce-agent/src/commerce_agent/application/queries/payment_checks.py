"""Read models for money that staff collect themselves: proofs to check, and cash orders."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Protocol

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.payment_proof import PaymentProof
from commerce_agent.domain.value_objects.fulfilment_status import FulfilmentStatus
from commerce_agent.domain.value_objects.ids import MessageId, OrderId
from shared.kernel.ids import TenantId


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


class PaymentCheckQueries(Protocol):
    async def queue(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[ProofOverview]:
        """List the proofs that wait for staff, oldest first. Raises `BadCursor`, `BadLimit`."""
        ...

    async def of_order(self, tenant_id: TenantId, order_id: OrderId) -> Sequence[ProofOverview]:
        """List an order's proofs, oldest first."""
        ...

    async def get(self, tenant_id: TenantId, proof_id: MessageId) -> PaymentProof:
        """Raises `ProofNotFound`."""
        ...

    async def counts(self, tenant_id: TenantId) -> UnpaidCounts: ...
