"""SQL for a customer's timeline."""

from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import Row, text

from commerce_agent.application.queries.customer_timeline import TimelineEntry, TimelineKind
from commerce_agent.application.queries.page import (
    Page,
    decode_cursor,
    encode_cursor,
    page_of,
    validate_limit,
)
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.role import Viewer
from commerce_agent.infrastructure.persistence.base.visibility import VisibilityFilter
from shared.kernel.ids import TenantId
from shared.kernel.money import Money
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction

_ORDERS = text("SELECT * FROM orders WHERE tenant_id = :tenant AND customer_id = :customer")
_THEIRS = _ORDERS.columns().cte("theirs").prefix_with("MATERIALIZED")
_TIMELINE = """
    SELECT * FROM (
        SELECT m.id, 'chat', m.sent_at, conversations.id, NULL, NULL, left(m.body, 200),
               NULL::bigint, NULL, m.messages
        FROM visible_conversations conversations, LATERAL (
            SELECT DISTINCT ON (day) id, sent_at, body, count(*) OVER (PARTITION BY day) AS messages
            FROM (SELECT id, sent_at, body, CAST(sent_at AT TIME ZONE
                             (SELECT timezone FROM tenants WHERE id = :tenant) AS date) AS day
                  FROM messages WHERE tenant_id = :tenant AND conversation_id = conversations.id
                    AND direction = 'in' AND kind = 'message' AND revoked_at IS NULL) written
            ORDER BY day, sent_at, id) m
        WHERE conversations.tenant_id = :tenant AND customer_id = :customer
        UNION ALL
        SELECT id, 'order', coalesce(confirmed_at, created_at), id, number, status,
               (SELECT string_agg(quantity || ' × ' || name, ', ' ORDER BY position)
                FROM order_lines WHERE tenant_id = :tenant AND order_id = theirs.id),
               total, currency, NULL
        FROM theirs WHERE number IS NOT NULL OR status = 'draft' AND subtotal > 0
        UNION ALL
        SELECT e.id, CASE e.account WHEN 'captured' THEN 'payment' ELSE 'refund' END,
               e.created_at, theirs.id, theirs.number, p.status, p.method, abs(e.amount),
               e.currency, NULL
        FROM theirs,
            LATERAL (SELECT id, status, method FROM payments
                     WHERE tenant_id = :tenant AND order_id = theirs.id OFFSET 0) p,
            LATERAL (SELECT * FROM ledger_entries WHERE tenant_id = :tenant AND payment_id = p.id
                       AND (account = 'refunded' OR account = 'captured' AND amount > 0) OFFSET 0) e
        UNION ALL
        SELECT id, 'ticket', created_at, id, number::text, status, subject, NULL, NULL, NULL
        FROM visible_tickets WHERE tenant_id = :tenant AND customer_id = :customer
    ) AS entries (id, kind, at, subject_id, number, status, text, amount, currency, messages)
    WHERE kind = ANY(:kinds)
      AND (CAST(:at AS timestamptz) IS NULL OR (at, id) < (:at, CAST(:id AS uuid)))
    ORDER BY at DESC, id DESC LIMIT :limit
"""


class SqlCustomerTimeline:
    """Reads everything that happened with one customer."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def list(
        self,
        tenant_id: TenantId,
        customer_id: CustomerId,
        *,
        kinds: frozenset[TimelineKind],
        viewer: Viewer | None = None,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[TimelineEntry]:
        """List entries of these kinds that the viewer may see. Raises `BadCursor`, `BadLimit`."""
        limit = validate_limit(limit)
        position = {"at": None, "id": None}
        if cursor is not None:
            position = decode_cursor(cursor, at=datetime.fromisoformat, id=UUID)
        query = VisibilityFilter.by(viewer).query(_TIMELINE).add_cte(_THEIRS)
        values = {"tenant": tenant_id, "customer": customer_id, "kinds": sorted(kinds)}
        async with Transaction(self._database, tenant_id) as tx:
            rows = await tx.connection.execute(query, {**values, **position, "limit": limit + 1})
        entries = [_to_entry(row) for row in rows]
        return page_of(entries, limit, lambda entry: encode_cursor(at=entry.at, id=entry.id))


def _to_entry(row: Row[Any]) -> TimelineEntry:
    return TimelineEntry(
        id=row.id,
        kind=TimelineKind(row.kind),
        at=row.at,
        subject_id=row.subject_id,
        number=row.number,
        status=row.status,
        text=row.text or "",
        amount=None if row.amount is None else Money(row.amount, row.currency),
        messages=row.messages,
    )
