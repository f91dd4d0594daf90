"""What providers answered, kept as it came."""

from datetime import datetime
from enum import StrEnum
from typing import Protocol

from commerce_agent.application.ports.payment_gateway import TransactionStatus
from commerce_agent.domain.value_objects.ids import PaymentId


class ProviderOperation(StrEnum):
    """What a provider was asked to do, or to tell."""

    OPEN = "open"
    STATUS = "status"
    END = "end"
    REFUND = "refund"


class PaymentAuditLog(Protocol):
    """The evidence: without a row that says so no payment counts as paid. Rows are only added."""

    async def keep(
        self,
        payment_id: PaymentId,
        question: ProviderOperation,
        answer: TransactionStatus,
        *,
        asked_at: datetime,
    ) -> None:
        """Keep an answer, in the transaction that acts on it."""
        ...

    async def belongs_to_another(
        self, transaction_id: str, payment_id: PaymentId, *, only_inferred: bool = False
    ) -> bool:
        """Check whether an earlier answer tied this transaction to a different payment.

        Locks the id until the commit, so two payments cannot both take it. ``only_inferred``
        ignores answers in which the provider itself named the reference.
        """
        ...

    async def find_payment_id(self, provider_id: str) -> PaymentId | None:
        """Find the payment that an answer tied this transaction or invoice to."""
        ...
