"""SQL read models of returns."""

from collections.abc import Collection, Mapping

from sqlalchemy import func, select, text

from commerce_agent.application.queries.page import Page
from commerce_agent.application.queries.return_queries import ReturnOverview
from commerce_agent.domain.entities.order_return import Return, ReturnNotFound, ReturnStatus
from commerce_agent.domain.value_objects.ids import (
    CustomerId,
    MessageId,
    OrderId,
    ReturnId,
    TicketId,
)
from commerce_agent.domain.value_objects.tenants.role import Viewer
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.base.visibility import VisibilityFilter
from commerce_agent.infrastructure.persistence.orders.queries import of_test_order
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.returns.repository import to_return
from commerce_agent.infrastructure.persistence.returns.tables import returns
from commerce_agent.infrastructure.persistence.tables import customers
from shared.kernel.ids import TenantId
from shared.persistence.mapping import from_row

_OVERVIEWS = (
    select(
        returns,
        orders.c.is_test,
        orders.c.number.label("order_number"),
        customers.c.name.label("customer_name"),
    )
    .join_from(
        returns,
        orders,
        (orders.c.tenant_id == returns.c.tenant_id) & (orders.c.id == returns.c.order_id),
    )
    .join_from(orders, customers)
)
_PHOTO_PATHS = """
    SELECT m.id, m.content #>> '{file,path}'
    FROM returns r JOIN visible_messages m ON m.tenant_id = :tenant AND m.id = ANY(r.photo_ids)
    WHERE r.tenant_id = :tenant AND r.id = :id AND m.revoked_at IS NULL ORDER BY m.received_at
"""


class SqlReturnQueries(SqlQueries):
    """Read-only queries on returns."""

    async def get(self, tenant_id: TenantId, return_id: ReturnId) -> Return:
        """Raises `ReturnNotFound`."""
        query = select(returns).filter_by(tenant_id=tenant_id, id=return_id)
        return to_return(await self._get_row(tenant_id, query, ReturnNotFound))

    async def list(
        self,
        tenant_id: TenantId,
        *,
        statuses: Collection[ReturnStatus] = (),
        order_id: OrderId | None = None,
        ticket_id: TicketId | None = None,
        customer_id: CustomerId | None = None,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[ReturnOverview]:
        """List returns, newest first. ``order_id`` is their order or their replacement."""
        query = _OVERVIEWS.where(returns.c.tenant_id == tenant_id)
        own = returns.c
        if statuses:
            query = query.where(own.status.in_([each.value for each in statuses]))
        if order_id is not None:
            query = query.where((own.order_id == order_id) | (own.replacement_id == order_id))
        if ticket_id is not None:
            query = query.where(own.ticket_id == ticket_id)
        if customer_id is not None:
            query = query.where(orders.c.customer_id == customer_id)
        key = {"at": own.created_at.desc(), "id": own.id.desc()}
        page = await self._select_page(tenant_id, query, limit, cursor, **key)
        return page.map(lambda row: from_row(ReturnOverview, row, order_return=to_return(row)))

    async def photo_paths(
        self, tenant_id: TenantId, return_id: ReturnId, viewer: Viewer | None
    ) -> Mapping[MessageId, str]:
        """Return the stored files of a return's photos, from the chats that the viewer may open."""
        query = VisibilityFilter.by(viewer).query(_PHOTO_PATHS)
        rows = await self._execute(tenant_id, query, {"tenant": tenant_id, "id": return_id})
        return {photo_id: path for photo_id, path in rows if path}

    async def counts(self, tenant_id: TenantId) -> Mapping[ReturnStatus, int]:
        """Count the returns of each open status."""
        zeros = {each: 0 for each in ReturnStatus if each.is_open}
        query = select(returns.c.status, func.count()).filter_by(tenant_id=tenant_id)
        query = query.where(returns.c.status.in_(zeros), text(f"NOT {of_test_order('returns')}"))
        rows = await self._execute(tenant_id, query.group_by(returns.c.status))
        return zeros | {ReturnStatus(name): n for name, n in rows}
