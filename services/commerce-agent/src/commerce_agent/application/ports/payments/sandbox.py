"""Port for the sandbox provider's own payment records.

Business code never reads them: it uses a `PaymentGateway`, as for any provider.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import Protocol
from uuid import UUID

from commerce_agent.application.ports.payments.gateway import PaymentItem, PaymentPage
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from shared.kernel.errors import Conflict, NotFound
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


class NoSandboxPayment(NotFound):
    code = "no_sandbox_payment"
    message = "There is no such payment page."


class SandboxPaymentEnded(Conflict):
    code = "sandbox_payment_ended"
    message = "This page no longer accepts payments."


class SandboxState(StrEnum):
    OPEN = "open"
    FAILED = "failed"
    """An attempt failed; the customer may try again."""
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
    """The secret last part of the page's URL. Knowing it is enough to pay."""
    reference: str
    amount: Money
    items: Sequence[PaymentItem]
    description: str
    shop: str
    language: str
    """The shop's language, used if the page supports none that the browser requests."""
    timezone: str
    return_url: str | None
    closes_at: datetime
    state: SandboxState
    paid: Money | None
    """The amount paid, which may differ from ``amount``."""
    refunds: Mapping[str, int]
    """The refunded amounts, by idempotency key."""
    changed_at: datetime

    @property
    def refunded(self) -> Money:
        return Money(sum(self.refunds.values()), self.amount.currency)


class SandboxPayments(Protocol):
    """Stores sandbox payments. Each call is one short transaction."""

    async def open(
        self, tenant_id: TenantId, account_id: PaymentAccountId, page: PaymentPage
    ) -> SandboxPayment:
        """Create a page, or return the existing one with this reference."""
        ...

    async def find(
        self, tenant_id: TenantId, account_id: PaymentAccountId, reference: str
    ) -> SandboxPayment | None: ...

    async def of_code(self, code: str) -> SandboxPayment:
        """Get a page by its code. Raises `NoSandboxPayment`, also if the shop's sandbox is off."""
        ...

    async def become(
        self, payment: SandboxPayment, state: SandboxState, *, paid: Money | None = None
    ) -> SandboxPayment:
        """Change the state. Raises `SandboxPaymentEnded` if it is paid, cancelled or overdue."""
        ...

    async def refund(self, payment: SandboxPayment, amount: Money, *, key: str) -> SandboxPayment:
        """Refund once per key. Raises `SandboxPaymentEnded` if the amount exceeds what is left."""
        ...
