"""SQL queries to list and replay webhook deliveries."""

from collections.abc import Sequence
from uuid import UUID

from sqlalchemy import ColumnElement, select, update

from commerce_agent.application.queries.page import Page
from commerce_agent.application.queries.webhook_delivery_queries import (
    DeliveryAttemptRow,
    DeliveryRow,
    WebhookDeliveryNotFound,
)
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.tables import webhook_attempts, webhook_deliveries
from commerce_agent.infrastructure.persistence.webhooks.deliveries import webhook_delivery_task
from commerce_agent.infrastructure.persistence.webhooks.endpoints import REPLAYED
from shared.kernel.ids import TenantId
from shared.persistence.unit_of_work import Transaction

_MAX_ATTEMPTS = 100
_DELIVERY_COLUMNS = [webhook_deliveries.c[name] for name in DeliveryRow.__dataclass_fields__]
_ATTEMPT_COLUMNS = [webhook_attempts.c[name] for name in DeliveryAttemptRow.__dataclass_fields__]


class SqlWebhookDeliveries(SqlQueries):
    """Lists and replays a tenant's webhook deliveries. Each call is its own transaction."""

    async def list(
        self,
        tenant_id: TenantId,
        *,
        state: str | None = None,
        job_id: UUID | None = None,
        endpoint_id: UUID | None = None,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[DeliveryRow]:
        """List deliveries, newest first. Raises `BadCursor`, `BadLimit`."""
        where: list[ColumnElement[bool]] = [webhook_deliveries.c.tenant_id == tenant_id]
        if state is not None:
            where.append(webhook_deliveries.c.state == state)
        if job_id is not None:
            where.append(webhook_deliveries.c.job_id == job_id)
        if endpoint_id is not None:
            where.append(webhook_deliveries.c.endpoint_id == endpoint_id)
        query = select(*_DELIVERY_COLUMNS).where(*where)
        key = webhook_deliveries.c.id.desc()
        page = await self._select_page(tenant_id, query, limit, cursor, id=key)
        return page.map(lambda row: DeliveryRow(**row))

    async def get(
        self, tenant_id: TenantId, delivery_id: UUID
    ) -> tuple[DeliveryRow, Sequence[DeliveryAttemptRow]]:
        """Get a delivery and its latest attempts, last first. Raises `WebhookDeliveryNotFound`."""
        attempts = (
            select(*_ATTEMPT_COLUMNS)
            .where(
                webhook_attempts.c.tenant_id == tenant_id,
                webhook_attempts.c.delivery_id == delivery_id,
            )
            .order_by(webhook_attempts.c.number.desc())
            .limit(_MAX_ATTEMPTS)
        )
        async with Transaction(self._database, tenant_id) as tx:
            query = select(*_DELIVERY_COLUMNS).where(*_by_id(tenant_id, delivery_id))
            row = (await tx.connection.execute(query)).one_or_none()
            if row is None:
                raise WebhookDeliveryNotFound
            attempt_rows = [
                DeliveryAttemptRow(**each._mapping)
                for each in await tx.connection.execute(attempts)
            ]
        return DeliveryRow(**row._mapping), attempt_rows

    async def replay(self, tenant_id: TenantId, delivery_id: UUID) -> DeliveryRow:
        """Resend a delivery now, in any state, and restart its retry schedule.

        It keeps its id, so that a receiver can deduplicate it. Raises `WebhookDeliveryNotFound`.
        """
        replay = (
            update(webhook_deliveries)
            .where(*_by_id(tenant_id, delivery_id))
            .values(REPLAYED)
            .returning(*_DELIVERY_COLUMNS)
        )
        async with Transaction(self._database, tenant_id) as tx:
            row = (await tx.connection.execute(replay)).one_or_none()
            if row is None:
                raise WebhookDeliveryNotFound
            await tx.enqueue(webhook_delivery_task(row.job_id, row.id))
            await tx.commit()
        return DeliveryRow(**row._mapping)


def _by_id(tenant_id: TenantId, delivery_id: UUID) -> tuple[ColumnElement[bool], ...]:
    return (webhook_deliveries.c.tenant_id == tenant_id, webhook_deliveries.c.id == delivery_id)
