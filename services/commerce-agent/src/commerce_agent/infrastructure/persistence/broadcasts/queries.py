"""SQL read queries for broadcasts."""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from typing import Any, Final
from uuid import UUID

from sqlalchemy import Executable, RowMapping, select, text

from commerce_agent.application.queries.broadcast_queries import (
    ATTRIBUTION_WINDOW,
    BroadcastProgress,
    BroadcastReport,
    RecipientRow,
    RecipientStatus,
)
from commerce_agent.application.queries.page import Page, Paging
from commerce_agent.domain.entities.broadcast import Broadcast, BroadcastNotFound
from commerce_agent.domain.value_objects.ids import BroadcastId
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.broadcasts.recipients import (
    HAS_CONSENT,
    IS_PAID,
    OPTED_OUT,
    REASON,
    STATUS,
    WITH_SEND,
)
from commerce_agent.infrastructure.persistence.broadcasts.repository import to_broadcast
from commerce_agent.infrastructure.persistence.broadcasts.tables import broadcasts
from shared.kernel.ids import TenantId
from shared.kernel.money import Money
from shared.persistence.mapping import from_row

_COUNTS: Final = text(
    f"""
    SELECT r.broadcast_id, {STATUS} AS status, {REASON} AS reason, count(*) AS recipients
    FROM broadcast_recipients r {WITH_SEND}
    WHERE r.tenant_id = :tenant AND r.broadcast_id = ANY(CAST(:broadcasts AS uuid[]))
    GROUP BY 1, 2, 3 ORDER BY 4 DESC, 3
    """  # noqa: S608 - constants
)
_RESULTS: Final = text(
    f"""
    WITH reached AS MATERIALIZED (
        SELECT r.customer_id, r.released_at, s.conversation_id, s.ack,
               least(r.released_at + CAST(:window AS interval), (
                   SELECT min(r2.released_at) FROM broadcast_recipients r2
                   JOIN sends s2 ON s2.tenant_id = :tenant AND s2.id = r2.send_id
                   WHERE r2.tenant_id = :tenant AND r2.customer_id = r.customer_id
                     AND r2.released_at > r.released_at AND s2.state = 'sent')) AS until
        FROM broadcast_recipients r {WITH_SEND}
        WHERE r.tenant_id = :tenant AND r.broadcast_id = :broadcast
          AND {STATUS} IN ('sent', 'unknown')
    ), results AS MATERIALIZED (
        SELECT r.ack, bought.*,
               EXISTS (SELECT FROM customers k WHERE k.tenant_id = :tenant AND k.id = r.customer_id
                       AND {OPTED_OUT} AND k.marketing_withdrawn_at < r.until) AS opted_out,
               EXISTS (SELECT FROM messages m WHERE m.tenant_id = :tenant
                       AND m.conversation_id = r.conversation_id
                       AND m.direction = 'in' AND m.kind = 'message'
                       AND m.received_at > r.released_at AND m.received_at < r.until
                       AND m.sent_at >= date_trunc('second', r.released_at)) AS wrote
        FROM reached r, LATERAL (
            SELECT count(*) AS orders, sum(coalesce((
                SELECT sum(allocated) FROM payments
                WHERE tenant_id = :tenant AND order_id = o.id AND allocated > 0), total)) AS revenue
            FROM orders o
            WHERE o.tenant_id = :tenant AND o.customer_id = r.customer_id AND {IS_PAID}
              AND o.confirmed_at > r.released_at AND o.confirmed_at < r.until) AS bought
    )
    SELECT count(*) FILTER (WHERE ack >= 2) AS delivered, count(*) FILTER (WHERE ack >= 3) AS read,
           count(*) FILTER (WHERE wrote AND NOT opted_out) AS replied,
           count(*) FILTER (WHERE opted_out) AS opted_out,
           CAST(coalesce(sum(orders), 0) AS bigint) AS orders,
           CAST(coalesce(sum(revenue), 0) AS bigint) AS revenue,
           (SELECT currency FROM tenants WHERE id = :tenant) AS currency
    FROM results
    """  # noqa: S608 - constants
)
_RECIPIENTS: Final = text(
    f"""
    SELECT r.customer_id, k.name, k.phone, s.conversation_id, {STATUS} AS status,
           {REASON} AS reason, coalesce(s.ack >= 2, false) AS is_delivered,
           coalesce(s.ack >= 3, false) AS is_read, r.released_at
    FROM broadcast_recipients r {WITH_SEND}
    JOIN customers k ON k.tenant_id = :tenant AND k.id = r.customer_id
    WHERE r.tenant_id = :tenant AND r.broadcast_id = :broadcast AND r.customer_id > :after
      AND {STATUS} = ANY(CAST(:statuses AS text[]))
    ORDER BY r.customer_id LIMIT :limit
    """  # noqa: S608 - constants
)
_SUBSCRIBERS: Final = text(
    f"SELECT count(*) FROM customers k WHERE k.tenant_id = :tenant AND {HAS_CONSENT}"  # noqa: S608
)


class SqlBroadcastQueries(SqlQueries):
    """Reads a tenant's broadcasts. Each statement is its own transaction."""

    async def get(self, tenant_id: TenantId, broadcast_id: BroadcastId) -> Broadcast:
        """Raises `BroadcastNotFound`."""
        query = select(broadcasts).filter_by(tenant_id=tenant_id, id=broadcast_id)
        return to_broadcast(await self._get_row(tenant_id, query, BroadcastNotFound))

    async def list(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[Broadcast]:
        """List broadcasts, newest first. Raises `BadCursor`, `BadLimit`."""
        query = select(broadcasts).filter_by(tenant_id=tenant_id)
        page = await self._select_page(tenant_id, query, limit, cursor, id=broadcasts.c.id.desc())
        return page.map(to_broadcast)

    async def progress(
        self, tenant_id: TenantId, broadcast_ids: Collection[BroadcastId]
    ) -> Mapping[BroadcastId, BroadcastProgress]:
        """Count the recipients of each broadcast. It has none before it starts."""
        counts = defaultdict[UUID, list[RowMapping]](list)
        for row in await self._fetch(tenant_id, _COUNTS, broadcasts=[*broadcast_ids]):
            counts[row["broadcast_id"]].append(row)
        return {each: _progress(counts[each]) for each in broadcast_ids}

    async def report(self, tenant_id: TenantId, broadcast_id: BroadcastId) -> BroadcastReport:
        """Raises `BroadcastNotFound`."""
        await self.get(tenant_id, broadcast_id)
        counts = await self._fetch(tenant_id, _COUNTS, broadcasts=[broadcast_id])
        [row] = await self._fetch(
            tenant_id, _RESULTS, broadcast=broadcast_id, window=ATTRIBUTION_WINDOW
        )
        return from_row(
            BroadcastReport,
            row,
            progress=_progress(counts),
            failed_by_reason=_by_reason(counts, RecipientStatus.FAILED),
            skipped_by_reason=_by_reason(counts, RecipientStatus.SKIPPED),
            revenue=Money(row["revenue"], row["currency"]),
        )

    async def recipients(
        self,
        tenant_id: TenantId,
        broadcast_id: BroadcastId,
        *,
        status: RecipientStatus | None = None,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[RecipientRow]:
        """List recipients in the order of sending. Raises `BadCursor`, `BadLimit`."""
        paging = Paging(limit, cursor or None, id=UUID)
        rows = await self._fetch(
            tenant_id,
            _RECIPIENTS,
            broadcast=broadcast_id,
            after=paging.after.get("id", UUID(int=0)),
            statuses=[each.value for each in RecipientStatus if status in (None, each)],
            limit=paging.fetch_limit,
        )
        found = [RecipientRow(**{**row, "status": RecipientStatus(row["status"])}) for row in rows]
        return paging.page(found, lambda row: [row.customer_id])

    async def count_subscribers(self, tenant_id: TenantId) -> int:
        """Count the customers who may receive marketing."""
        [row] = await self._fetch(tenant_id, _SUBSCRIBERS)
        return int(row["count"])

    async def _fetch(
        self, tenant_id: TenantId, statement: Executable, **values: Any
    ) -> Sequence[RowMapping]:
        found = await self._run(tenant_id, statement, **values)
        return found.mappings().all()


def _progress(counts: Sequence[RowMapping]) -> BroadcastProgress:
    totals = Counter[str]()
    for row in counts:
        totals[row["status"]] += row["recipients"]
    return BroadcastProgress(**totals)


def _by_reason(counts: Sequence[RowMapping], status: RecipientStatus) -> dict[str, int]:
    return {row["reason"]: row["recipients"] for row in counts if row["status"] == status}
