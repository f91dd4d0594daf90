"""Comparing a day's payments with what their providers say afterwards."""

from dataclasses import dataclass
from datetime import date, datetime
from typing import Protocol

from commerce_agent.domain.value_objects.ids import PaymentId


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentSnapshot:
    """How a payment stands in somebody's books; minor units."""

    status: str
    captured: int
    refunded: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """A payment that its provider and we saw differently. Ours has been put right since."""

    payment_id: PaymentId
    reference: str
    currency: str
    ours: PaymentSnapshot
    theirs: PaymentSnapshot


@dataclass(frozen=True, slots=True, kw_only=True)
class Reconciliation:
    """A day by the shop's clock."""

    day: date
    checked: int
    differences: tuple[Difference, ...]
    done_at: datetime | None
    """``None``: still under way."""


class ReconciliationStore(Protocol):
    """The days of the unit of work's tenant."""

    async def next(self, day: date) -> PaymentId | None:
        """The first payment of the day that was not compared yet; ``None``: the day is done."""
        ...

    async def note(self, day: date, payment_id: PaymentId, difference: Difference | None) -> None:
        """Keep that this one was compared."""
        ...

    async def close(self, day: date) -> None:
        """All of them were."""
        ...
