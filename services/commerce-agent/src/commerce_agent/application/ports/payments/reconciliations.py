"""Port for the daily reconciliation of payments with their providers."""

from dataclasses import dataclass
from datetime import date, datetime
from typing import Protocol

from commerce_agent.domain.value_objects.ids import PaymentId


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentSnapshot:
    """A payment's state in the platform's or the provider's records, in minor units."""

    status: str
    captured: int
    refunded: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """A mismatch between the provider's record and the platform's, which was then corrected."""

    payment_id: PaymentId
    reference: str
    currency: str
    ours: PaymentSnapshot
    theirs: PaymentSnapshot


@dataclass(frozen=True, slots=True, kw_only=True)
class Reconciliation:
    """The reconciliation of one day, in the shop's time zone."""

    day: date
    checked: int
    differences: tuple[Difference, ...]
    done_at: datetime | None
    """``None`` while it is in progress."""


class ReconciliationStore(Protocol):
    """The reconciliations of one tenant."""

    async def next(self, day: date) -> PaymentId | None:
        """Return the day's next unchecked payment, or ``None`` if all are checked."""
        ...

    async def note(self, day: date, payment_id: PaymentId, difference: Difference | None) -> None:
        """Record that a payment was checked, with its difference if any."""
        ...

    async def close(self, day: date) -> None:
        """Mark the day as reconciled."""
        ...
