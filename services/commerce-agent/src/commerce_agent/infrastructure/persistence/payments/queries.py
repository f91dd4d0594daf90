"""SQL read queries for payments."""

from sqlalchemy import ColumnElement, select

from commerce_agent.application.ports.payments.stores import Reconciliation
from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.payment import Payment, PaymentNotFound
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, PaymentId
from commerce_agent.domain.value_objects.payments import PaymentStatus
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.payments.reconciliations import to_reconciliation
from commerce_agent.infrastructure.persistence.payments.repository import concerns_order, to_payment
from commerce_agent.infrastructure.persistence.payments.tables import payments, reconciliations
from shared.kernel.ids import TenantId


class SqlPaymentQueries(SqlQueries):
    """Reads a tenant's payments. Each call is its own transaction."""

    async def get(self, tenant_id: TenantId, payment_id: PaymentId) -> Payment:
        """Raises `PaymentNotFound`."""
        query = select(payments).filter_by(tenant_id=tenant_id, id=payment_id)
        return to_payment(await self._get_row(tenant_id, query, PaymentNotFound))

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
        customer_id: CustomerId | None = None,
    ) -> Page[Payment]:
        """List payments, newest first. ``unapplied`` selects those with money that pays no order.

        An order's payments include those of other orders that paid it.

        Raises `BadCursor`, `BadLimit`.
        """
        where: list[ColumnElement[bool]] = []
        if order_id is not None:
            where.append(concerns_order(tenant_id, order_id))
        if customer_id is not None:
            order_ids = select(orders.c.id).filter_by(tenant_id=tenant_id, customer_id=customer_id)
            where.append(payments.c.order_id.in_(order_ids))
        if status is not None:
            where.append(payments.c.status == status.value)
        if reference is not None:
            where.append(payments.c.reference == reference)
        if unapplied:
            where.append(payments.c.unapplied > 0)
        query = select(payments).where(payments.c.tenant_id == tenant_id, *where)
        page = await self._select_page(tenant_id, query, limit, cursor, id=payments.c.id.desc())
        return page.map(to_payment)

    async def reconciliations(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[Reconciliation]:
        """List daily reconciliations, newest first. Raises `BadCursor`, `BadLimit`."""
        query = select(reconciliations).where(reconciliations.c.tenant_id == tenant_id)
        key = reconciliations.c.day.desc()
        page = await self._select_page(tenant_id, query, limit, cursor, day=key)
        return page.map(to_reconciliation)
