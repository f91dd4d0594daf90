"""The sandbox's own memory: payments on its page, which stand where a provider's books stand.

Business code reads none of it; like everybody it asks a `PaymentGateway`.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import Protocol
from uuid import UUID

from commerce_agent.application.ports.payment_gateway import PaymentItem, PaymentPage
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from shared.kernel.errors import Conflict, NotFound
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


class NoSandboxPayment(NotFound):
    """There is no such payment page."""

    code = "no_sandbox_payment"
    message = "There is no such payment page."


class SandboxPaymentEnded(Conflict):
    """Nobody can pay on this page any more."""

    code = "sandbox_payment_ended"
    message = "Nobody can pay on this page any more."


class SandboxState(StrEnum):
    OPEN = "open"
    FAILED = "failed"
    """One try failed; the customer may try again."""
    PAID = "paid"
    CANCELLED = "cancelled"
    EXPIRED = "expired"

    @property
    def can_be_paid(self) -> bool:
        return self in (SandboxState.OPEN, SandboxState.FAILED)


@dataclass(frozen=True, slots=True, kw_only=True)
class SandboxPayment:
    id: UUID
    tenant_id: TenantId
    account_id: PaymentAccountId
    code: str = field(repr=False)
    """What the page's address ends with: who knows it may pay."""
    reference: str
    amount: Money
    items: Sequence[PaymentItem]
    description: str
    shop: str
    language: str
    """The shop's, for who asks in none that the page speaks."""
    timezone: str
    return_url: str | None
    closes_at: datetime
    state: SandboxState
    paid: Money | None
    """What the customer paid, which may be something else than ``amount``."""
    refunds: Mapping[str, int]
    """What went back under each key."""
    changed_at: datetime

    @property
    def refunded(self) -> Money:
        return Money(sum(self.refunds.values()), self.amount.currency)


class SandboxPayments(Protocol):
    """Each call is one short transaction of its own."""

    async def open(
        self, tenant_id: TenantId, account_id: PaymentAccountId, page: PaymentPage
    ) -> SandboxPayment:
        """Make a page, or return the one that this reference has."""
        ...

    async def find(
        self, tenant_id: TenantId, account_id: PaymentAccountId, reference: str
    ) -> SandboxPayment | None: ...

    async def of_code(self, code: str) -> SandboxPayment:
        """Raises `NoSandboxPayment`, also where the shop's sandbox is switched off."""
        ...

    async def become(
        self, payment: SandboxPayment, state: SandboxState, *, paid: Money | None = None
    ) -> SandboxPayment:
        """Raises `SandboxPaymentEnded` when it was paid, cancelled or too late before."""
        ...

    async def refund(self, payment: SandboxPayment, amount: Money, *, key: str) -> SandboxPayment:
        """Send money back, once for each key. Raises `SandboxPaymentEnded` when there is not so
        much left."""
        ...
