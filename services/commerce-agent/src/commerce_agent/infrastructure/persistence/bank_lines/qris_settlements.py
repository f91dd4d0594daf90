"""SQL searches for QRIS settlements and the receipts that they pay out."""

from datetime import datetime
from uuid import UUID

from sqlalchemy import func, select

from commerce_agent.domain.entities.bank_line import LineOrigin
from commerce_agent.domain.services.bank_lines.qris_settlements import QrisReceipt
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentStatus
from commerce_agent.infrastructure.persistence.bank_lines.tables import bank_lines
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.payments.tables import payments
from commerce_agent.infrastructure.persistence.reports.cash_totals import read_balances


class SqlQrisSettlementStore(TenantStore):
    """SQL implementation of `QrisSettlementStore`."""

    async def unexplained(self, *, since: datetime) -> list[UUID]:
        line = bank_lines.c
        query = select(line.id).where(
            line.tenant_id == self._tenant_id,
            line.paid_at >= since,
            line.origin == LineOrigin.QRIS,
            ~line.is_explained,
            ~line.is_held,
            line.private_at.is_(None),
        )
        return list(await self._connection.scalars(query))

    async def receipts(self, *, since: datetime) -> list[QrisReceipt]:
        payment = payments.c
        account_key = func.money_account_key(payment.method, payment.paid_into, payment.account_id)
        paid_at = func.coalesce(payment.paid_at, payment.created_at)
        query = select(payment.captured, paid_at).where(
            payment.tenant_id == self._tenant_id,
            payment.created_at >= since,
            account_key == ManualMethod.QRIS.value,
            payment.status != PaymentStatus.REVERSED,
            payment.is_production,
        )
        rows = await self._connection.execute(query.order_by(paid_at, payment.id))
        return [QrisReceipt(*row) for row in rows]

    async def balance(self, account_id: MoneyAccountId) -> int:
        balances = await read_balances(self._connection, self._tenant_id)
        return balances.of(account_id).balance.amount
