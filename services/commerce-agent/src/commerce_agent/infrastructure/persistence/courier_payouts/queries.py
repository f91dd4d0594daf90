"""SQL read queries for couriers' payouts."""

from collections.abc import Sequence

from sqlalchemy import select

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.payments.courier_payout import (
    CourierPayout,
    CourierPayoutNotFound,
)
from commerce_agent.domain.services.payments.courier_payouts import CodParcel
from commerce_agent.domain.value_objects.ids import CourierPayoutId, MoneyAccountId, PaymentId
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.courier_payouts.parcels import read_parcels
from commerce_agent.infrastructure.persistence.courier_payouts.repository import to_payout
from commerce_agent.infrastructure.persistence.courier_payouts.tables import courier_payouts
from shared.kernel.ids import TenantId
from shared.persistence.unit_of_work import Transaction


class SqlCourierPayoutQueries(SqlQueries):
    """Read-only queries on couriers' payouts."""

    async def get(self, tenant_id: TenantId, payout_id: CourierPayoutId) -> CourierPayout:
        """Raises `CourierPayoutNotFound`."""
        query = select(courier_payouts).filter_by(tenant_id=tenant_id, id=payout_id)
        return to_payout(await self._get_row(tenant_id, query, CourierPayoutNotFound))

    async def list(
        self,
        tenant_id: TenantId,
        *,
        courier_id: MoneyAccountId | None = None,
        payment_id: PaymentId | None = None,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[CourierPayout]:
        """List payouts, the newest first, also reversed ones. Raises `BadCursor`, `BadLimit`."""
        query = select(courier_payouts).filter_by(tenant_id=tenant_id)
        if courier_id is not None:
            query = query.filter_by(courier_account_id=courier_id)
        if payment_id is not None:
            query = query.where(courier_payouts.c.payment_ids.contains([payment_id]))
        key = {"created_at": courier_payouts.c.created_at.desc(), "id": courier_payouts.c.id.desc()}
        page = await self._select_page(tenant_id, query, limit, cursor, **key)
        return page.map(to_payout)

    async def parcels(self, tenant_id: TenantId) -> Sequence[CodParcel]:
        """List the parcels that a payout can name: delivered ones, then those on the road."""
        async with Transaction(self._database, tenant_id) as tx:
            return await read_parcels(tx.connection, tenant_id)
