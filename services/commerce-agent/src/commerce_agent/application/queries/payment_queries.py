"""Payment queries for the console and the REST API."""

from typing import Protocol

from commerce_agent.application.ports.payments.reconciliations import Reconciliation
from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId
from commerce_agent.domain.value_objects.payment_status import PaymentStatus
from shared.kernel.ids import TenantId


class PaymentQueries(Protocol):
    """Read-only queries on a tenant's payments. Results are not saved back."""

    async def get(self, tenant_id: TenantId, payment_id: PaymentId) -> Payment:
        """Raises `PaymentNotFound`."""
        ...

    async def list(
        self,
        tenant_id: TenantId,
        *,
        limit: int = 50,
        cursor: str | None = None,
        order_id: OrderId | None = None,
        status: PaymentStatus | None = None,
        reference: str | None = None,
        unapplied: bool = False,
    ) -> Page[Payment]:
        """List payments, newest first. ``unapplied`` selects those with money that pays no order.

        Raises `BadCursor`, `BadLimit`.
        """
        ...

    async def reconciliations(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[Reconciliation]:
        """List daily reconciliations, newest first. Raises `BadCursor`, `BadLimit`."""
        ...
