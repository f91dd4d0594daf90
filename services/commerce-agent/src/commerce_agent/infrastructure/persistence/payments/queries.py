"""SQL read queries for payments."""

from collections.abc import Sequence
from datetime import date
from uuid import UUID

from sqlalchemy import ColumnElement, select

from commerce_agent.application.ports.payments.stores import Reconciliation
from commerce_agent.application.queries.page import (
    Page,
    decode_cursor,
    encode_cursor,
    page_of,
    validate_limit,
)
from commerce_agent.domain.entities.payment import Payment, PaymentNotFound
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, PaymentId
from commerce_agent.domain.value_objects.payments import PaymentStatus
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.payments.reconciliations import to_reconciliation
from commerce_agent.infrastructure.persistence.payments.repository import concerns_order, to_payment
from commerce_agent.infrastructure.persistence.payments.tables import payments, reconciliations
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction


class SqlPaymentQueries:
    """Reads a tenant's payments. Each call is its own transaction."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def get(self, tenant_id: TenantId, payment_id: PaymentId) -> Payment:
        """Raises `PaymentNotFound`."""
        found = await self._select(tenant_id, payments.c.id == payment_id, limit=1)
        if not found:
            raise PaymentNotFound
        return found[0]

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
        limit = validate_limit(limit)
        which: list[ColumnElement[bool]] = []
        if cursor is not None:
            which.append(payments.c.id < decode_cursor(cursor, id=UUID)["id"])
        if order_id is not None:
            which.append(concerns_order(tenant_id, order_id))
        if customer_id is not None:
            theirs = select(orders.c.id).filter_by(tenant_id=tenant_id, customer_id=customer_id)
            which.append(payments.c.order_id.in_(theirs))
        if status is not None:
            which.append(payments.c.status == status.value)
        if reference is not None:
            which.append(payments.c.reference == reference)
        if unapplied:
            which.append(payments.c.unapplied > 0)
        found = await self._select(tenant_id, *which, limit=limit + 1)
        return page_of(found, limit, lambda payment: encode_cursor(id=payment.id))

    async def reconciliations(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[Reconciliation]:
        """List daily reconciliations, newest first. Raises `BadCursor`, `BadLimit`."""
        limit = validate_limit(limit)
        query = select(reconciliations).where(reconciliations.c.tenant_id == tenant_id)
        if cursor is not None:
            query = query.where(
                reconciliations.c.day < decode_cursor(cursor, day=date.fromisoformat)["day"]
            )
        query = query.order_by(reconciliations.c.day.desc()).limit(limit + 1)
        async with Transaction(self._database, tenant_id) as tx:
            rows = (await tx.connection.execute(query)).mappings().all()
        found = [to_reconciliation(row) for row in rows]
        return page_of(found, limit, lambda each: encode_cursor(day=each.day))

    async def _select(
        self, tenant_id: TenantId, *which: ColumnElement[bool], limit: int
    ) -> Sequence[Payment]:
        query = (
            select(payments)
            .where(payments.c.tenant_id == tenant_id, *which)
            .order_by(payments.c.id.desc())
            .limit(limit)
        )
        async with Transaction(self._database, tenant_id) as tx:
            return [to_payment(row) for row in (await tx.connection.execute(query)).mappings()]
