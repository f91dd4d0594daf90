"""Port for the payment proofs that customers send."""

from collections.abc import Sequence
from datetime import datetime
from typing import Protocol

from commerce_agent.domain.entities.payment_proof import PaymentProof, ProofStatus
from commerce_agent.domain.value_objects.ids import OrderId


class PaymentProofStore(Protocol):
    """One tenant's proofs. Writers hold the lock of the proof's order."""

    async def add(self, proof: PaymentProof) -> None: ...

    async def of_order(self, order_id: OrderId) -> Sequence[PaymentProof]:
        """Return an order's proofs, oldest first."""
        ...

    async def decide(
        self,
        order_id: OrderId,
        status: ProofStatus,
        *,
        at: datetime,
        actor: str = "",
        reason: str = "",
    ) -> None:
        """Give all of an order's waiting proofs their final status."""
        ...
