"""SQL read queries and report metrics for follow-ups."""

from typing import Any, Final
from uuid import UUID

from commerce_agent.application.queries.follow_up_queries import (
    FollowUpFilter,
    FollowUpRow,
)
from commerce_agent.application.queries.page import Page, Paging, parse_timestamp
from commerce_agent.domain.entities.follow_up import FollowUpNotFound
from commerce_agent.domain.value_objects.ids import FollowUpId
from commerce_agent.infrastructure.persistence.base.queries import ViewerQueries
from commerce_agent.infrastructure.persistence.follow_ups.tables import IS_OPEN
from shared.kernel.ids import TenantId
from shared.persistence.mapping import from_row

_SELECT: Final = """
    SELECT f.id, f.conversation_id, f.kind, f.text, f.author, f.is_unconditional, f.order_id,
           f.product_id, f.variant_id, f.due_at, f.queued_at, f.rating, f.created_at,
           coalesce(u.name, u.phone) AS customer_name,
           nullif(btrim(concat_ws(' ', p.name, v.name)), '') AS product_name,
           CASE WHEN s.state IN ('sent', 'unknown', 'failed') THEN s.state
                WHEN s.state = 'cancelled' THEN 'skipped' ELSE f.state END AS status,
           CASE WHEN f.state = 'scheduled' THEN follow_up_obstacle(f.tenant_id, f.id)
                WHEN s.state IN ('failed', 'cancelled') THEN s.error_code
                ELSE f.reason END AS reason
    FROM (SELECT * FROM visible_follow_ups WHERE tenant_id = :tenant AND {which}
          ORDER BY created_at DESC, id DESC LIMIT :limit) f
    JOIN conversations c ON c.tenant_id = f.tenant_id AND c.id = f.conversation_id
    JOIN customers u ON u.tenant_id = c.tenant_id AND u.id = c.customer_id
    LEFT JOIN products p ON p.tenant_id = f.tenant_id AND p.id = f.product_id
    LEFT JOIN variants v ON v.tenant_id = f.tenant_id AND v.id = f.variant_id
    LEFT JOIN LATERAL (SELECT state, error_code FROM sends
                       WHERE tenant_id = f.tenant_id AND reply_id = f.id
                       ORDER BY seq LIMIT 1) s ON true
    ORDER BY f.created_at DESC, f.id DESC
"""
_CONDITIONS: Final = {
    "id": "id = :id",
    "conversation_id": "conversation_id = :conversation_id",
    "kind": "kind = :kind",
    "is_open": f"({IS_OPEN}) = :is_open",
    "before_at": "(created_at, id) < (:before_at, :before_id)",
}
"""The condition that each parameter adds."""


class SqlFollowUpQueries(ViewerQueries):
    """Reads the follow-ups of the conversations that the caller may see."""

    async def get(self, tenant_id: TenantId, follow_up_id: FollowUpId) -> FollowUpRow:
        """Raises `FollowUpNotFound`."""
        for row in await self._select(tenant_id, id=follow_up_id, limit=1):
            return row
        raise FollowUpNotFound

    async def list(
        self,
        tenant_id: TenantId,
        which: FollowUpFilter,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[FollowUpRow]:
        """List follow-ups, newest first. Raises `BadCursor`, `BadLimit`."""
        paging = Paging(limit, cursor, before_at=parse_timestamp, before_id=UUID)
        rows = await self._select(
            tenant_id,
            conversation_id=which.conversation_id,
            kind=which.kind,
            is_open=which.is_open,
            limit=paging.fetch_limit,
            **paging.after,
        )
        return paging.page(rows, lambda row: [row.created_at, row.id])

    async def _select(self, tenant_id: TenantId, **values: Any) -> tuple[FollowUpRow, ...]:
        given = {name: value for name, value in values.items() if value is not None}
        conditions = [_CONDITIONS[name] for name in given if name in _CONDITIONS]
        statement = self._visibility.query(_SELECT.format(which=" AND ".join(conditions) or "true"))
        rows = await self._execute(tenant_id, statement, given | {"tenant": tenant_id})
        return tuple(from_row(FollowUpRow, row) for row in rows.mappings())


_SENT = """
    SELECT f.*, s.claimed_at AS sent_at FROM follow_ups f, LATERAL (
        SELECT claimed_at FROM sends
        WHERE tenant_id = f.tenant_id AND reply_id = f.id AND state = 'sent' ORDER BY seq LIMIT 1) s
    WHERE f.tenant_id = :tenant AND f.conversation_id = c.id OFFSET 0
"""

FOLLOW_UP_FIGURES: Final = f"""
    follow_up_figures AS (
        SELECT c.id, f.sent_at AS at, m.* FROM chats c, LATERAL ({_SENT}) f, LATERAL (VALUES
            ('follow_ups', f.kind, 1::bigint),
            ('ratings', f.rating::text, (f.rating IS NOT NULL)::int)) m (metric, key, value)
        WHERE f.sent_at >= c.since
        UNION ALL
        SELECT o.id, t.at, m.* FROM sales o, LATERAL (
            VALUES (paid_at, 1), (coalesce(refunded_at, reversed_at), -1)
        ) t (at, sign), LATERAL (VALUES
            ('recovered_orders', '', sign), ('recovered_sales', o.currency, sign * o.total)) m
        WHERE t.at IS NOT NULL AND EXISTS (
            SELECT FROM (SELECT id FROM conversations WHERE customer_id = (
                             SELECT customer_id FROM orders WHERE tenant_id = :tenant AND id = o.id)
                         OFFSET 0) c, LATERAL ({_SENT}) f
            WHERE o.confirmed_at BETWEEN f.sent_at AND f.sent_at + interval '3 days'
              AND (f.kind = 'abandoned_basket' AND f.order_id = o.id
                   OR f.kind = 'back_in_stock' AND EXISTS (
                       SELECT FROM order_lines l WHERE l.tenant_id = :tenant
                       AND l.order_id = o.id AND l.product_id = f.product_id)))
    )
"""  # noqa: S608 - constants
"""Reads ``chats`` and ``sales``. A rating counts on the day of its question, and an order once."""
