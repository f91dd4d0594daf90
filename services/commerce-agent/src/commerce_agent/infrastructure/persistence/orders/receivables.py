"""SQL query for the orders for which a customer or a courier owes money."""

from sqlalchemy import func, select

from commerce_agent.application.queries.receivables import Receivable, Receivables
from commerce_agent.domain.services.payments.deposits import start_of_day
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.infrastructure.persistence.base.paging import select_page
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.tables import customers
from shared.kernel.ids import TenantId
from shared.kernel.money import Money
from shared.persistence.mapping import from_row
from shared.persistence.tables import tenants
from shared.persistence.unit_of_work import Transaction

_DUE = orders.c.outstanding
_WITH_COURIER = orders.c.awaits_remittance
_DUE_AT = func.coalesce(orders.c.due_at, orders.c.confirmed_at, orders.c.created_at).label("since")


class SqlReceivableQueries(SqlQueries):
    """SQL implementation of `ReceivableQueries`."""

    async def list(
        self,
        tenant_id: TenantId,
        *,
        customer_id: CustomerId | None = None,
        overdue_only: bool = False,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Receivables:
        is_owed = (orders.c.is_on_credit | _WITH_COURIER) & (_DUE > 0)
        where = [orders.c.tenant_id == tenant_id, is_owed, ~orders.c.is_test]
        if customer_id is not None:
            where.append(orders.c.customer_id == customer_id)
        shop = select(tenants.c.currency, tenants.c.timezone, func.platform_now()).where(
            tenants.c.id == tenant_id
        )
        async with Transaction(self._database, tenant_id) as tx:
            currency, timezone, now = (await tx.connection.execute(shop)).one()
            is_overdue = orders.c.is_on_credit & (orders.c.due_at < start_of_day(now, timezone))
            if overdue_only:
                where.append(is_overdue)
            due = func.sum(_DUE)
            sums = select(func.count(), due, due.filter(is_overdue), due.filter(_WITH_COURIER))
            count, total, overdue, held = (
                await tx.connection.execute(sums.select_from(orders).where(*where))
            ).one()
            query = (
                select(orders, customers.c.name, customers.c.phone)
                .add_columns(_DUE_AT, is_overdue.label("is_overdue"))
                .join_from(orders, customers)
                .where(*where)
            )
            key = {"due_at": _DUE_AT, "id": orders.c.id}
            page = await select_page(tx.connection, query, limit, cursor, **key)
        return Receivables(
            page=page.map(
                lambda row: from_row(
                    Receivable,
                    row,
                    order_id=row["id"],
                    customer_name=row["name"],
                    customer_phone=row["phone"],
                    total=Money(row["total"], currency),
                    paid=Money(row["paid"], currency),
                    due=Money(row["outstanding"], currency),
                    due_at=row["since"],
                    held_by_courier=row["awaits_remittance"],
                    fulfilment_status=FulfilmentStatus(row["fulfilment_status"]),
                )
            ),
            count=count,
            total=Money(int(total or 0), currency),
            overdue=Money(int(overdue or 0), currency),
            held_by_couriers=Money(int(held or 0), currency),
        )
