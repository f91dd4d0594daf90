"""Port for the audit log of raw provider responses."""

from datetime import datetime
from enum import StrEnum
from typing import Protocol

from commerce_agent.application.ports.payments.gateway import TransactionStatus
from commerce_agent.domain.value_objects.ids import PaymentId


class ProviderOperation(StrEnum):
    """An operation requested from a payment provider."""

    OPEN = "open"
    STATUS = "status"
    END = "end"
    REFUND = "refund"
    RECORD = "record"
    """No provider was asked: staff stated what happened."""


class PaymentAuditLog(Protocol):
    """Append-only log of provider responses. No payment counts as paid without a row here."""

    async def keep(
        self,
        payment_id: PaymentId,
        question: ProviderOperation,
        answer: TransactionStatus,
        *,
        asked_at: datetime,
    ) -> None:
        """Record a response, in the transaction that applies it."""
        ...

    async def belongs_to_another(
        self, transaction_id: str, payment_id: PaymentId, *, only_inferred: bool = False
    ) -> bool:
        """Check whether an earlier response tied this transaction to a different payment.

        Locks the id until the commit, so two payments cannot both take it. ``only_inferred``
        ignores responses in which the provider itself named the reference.
        """
        ...

    async def find_payment_id(self, provider_id: str) -> PaymentId | None:
        """Find the payment that a response tied this transaction or invoice to."""
        ...
