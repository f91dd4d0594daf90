"""SQL read queries for customers and their timelines."""

import json
from collections.abc import Collection, Mapping, Sequence
from typing import Any
from uuid import UUID

from sqlalchemy import (
    Boolean,
    ColumnElement,
    Row,
    RowMapping,
    Select,
    literal_column,
    or_,
    select,
    text,
)

from commerce_agent.application.queries.customer_queries import (
    ALL_CUSTOMERS,
    CustomerFilter,
    CustomerRow,
    TimelineEntry,
    TimelineKind,
)
from commerce_agent.application.queries.page import Page, Paging, parse_timestamp
from commerce_agent.domain.entities.customer import CustomerNotFound
from commerce_agent.domain.services.text.ticket_subjects import subject_in
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.domain.value_objects.customers.contact import VipRule
from commerce_agent.domain.value_objects.customers.phone import phone_search_digits
from commerce_agent.domain.value_objects.ids import WALK_IN, CustomerId
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.tenants.role import Viewer
from commerce_agent.domain.value_objects.ticket_texts import TEXTS, SystemText
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.base.visibility import VisibilityFilter
from commerce_agent.infrastructure.persistence.conversations.trial import not_test_customer
from commerce_agent.infrastructure.persistence.customers.repository import (
    CUSTOMER_COLUMNS,
    to_marketing_consent,
)
from commerce_agent.infrastructure.persistence.tables import customers
from commerce_agent.infrastructure.persistence.tenants.repository import to_selling
from shared.kernel.exact import exact
from shared.kernel.ids import TenantId
from shared.kernel.money import Money
from shared.persistence.mapping import from_row
from shared.persistence.tables import tenants

_IS_REAL = literal_column(not_test_customer("customers", "id"), Boolean)


class SqlCustomerQueries(SqlQueries):
    """SQL implementation of `CustomerQueries`. Each call is its own transaction."""

    async def get(self, tenant_id: TenantId, customer_id: CustomerId) -> CustomerRow:
        found = await self._select(tenant_id, customers.c.id == customer_id)
        if not found:
            raise CustomerNotFound
        return found[0]

    async def names(
        self, tenant_id: TenantId, customer_ids: Collection[CustomerId]
    ) -> Mapping[CustomerId, str]:
        if not customer_ids:
            return {}
        rows = await self._select(tenant_id, customers.c.id.in_(customer_ids))
        return {row.id: name for row in rows if (name := row.name or row.phone)}

    async def list(
        self,
        tenant_id: TenantId,
        which: CustomerFilter = ALL_CUSTOMERS,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[CustomerRow]:
        where: list[ColumnElement[bool]] = [customers.c.id != WALK_IN]
        if not which.include_tests:
            where.append(_IS_REAL)
        if part := (which.search or "").replace("\0", "").strip():
            where.append(_contains(part))
        elif which.ai_mode is None:
            where.append(customers.c.ai_mode.is_distinct_from(AiMode.PRIVATE.value))
        if which.ai_mode is not None:
            where.append(customers.c.ai_mode == which.ai_mode.value)
        query = _query(tenant_id, *where)
        page = await self._select_page(tenant_id, query, limit, cursor, id=customers.c.id.desc())
        return Page(_to_rows(page.data), page.next_cursor)

    async def _select(
        self, tenant_id: TenantId, where: ColumnElement[bool]
    ) -> Sequence[CustomerRow]:
        found = await self._execute(tenant_id, _query(tenant_id, where))
        return _to_rows(found.mappings().all())


def _contains(part: str) -> ColumnElement[bool]:
    matches = [customers.c.name.icontains(part, autoescape=True)]
    if digits := phone_search_digits(part):
        matches.append(customers.c.phone.contains(digits))
    return or_(*matches)


def _query(tenant_id: TenantId, *where: ColumnElement[bool]) -> Select[Any]:
    return (
        select(*CUSTOMER_COLUMNS, tenants.c.currency, tenants.c.selling)
        .join(tenants, tenants.c.id == customers.c.tenant_id)
        .where(customers.c.tenant_id == tenant_id, *where)
    )


def _to_rows(rows: Sequence[RowMapping]) -> tuple[CustomerRow, ...]:
    vip = to_selling(rows[0]["selling"]).vip if rows else VipRule()
    return tuple(_to_row(row, vip) for row in rows)


def _to_row(row: Mapping[Any, Any], vip: VipRule) -> CustomerRow:
    return from_row(
        CustomerRow,
        row,
        total_spent=Money(row["total_spent"], row["currency"]),
        is_vip=vip.includes(orders=row["total_orders"], spent=row["total_spent"]),
        marketing_consent=to_marketing_consent(row),
    )


_ORDERS = text("SELECT * FROM orders WHERE tenant_id = :tenant AND customer_id = :customer")
_CUSTOMER_ORDERS = _ORDERS.columns().cte("theirs").prefix_with("MATERIALIZED")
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
               (SELECT json_agg(json_build_array(name, quantity, unit, steps_per_unit)
                                ORDER BY position)::text
                FROM order_lines l WHERE tenant_id = :tenant AND order_id = theirs.id),
               total, currency, NULL
        FROM theirs WHERE number IS NOT NULL OR status = 'draft' AND subtotal > 0
        UNION ALL
        SELECT e.id, CASE e.account WHEN 'captured' THEN 'payment' ELSE 'refund' END,
               e.created_at, paid.id, paid.number, p.status, p.method, abs(e.amount),
               e.currency, NULL
        FROM theirs,
            LATERAL (SELECT id, status, method FROM payments
                     WHERE tenant_id = :tenant AND order_id = theirs.id OFFSET 0) p,
            LATERAL (SELECT * FROM ledger_entries WHERE tenant_id = :tenant AND payment_id = p.id
                       AND (account = 'refunded' OR account = 'captured' AND amount > 0)
                     OFFSET 0) e,
            -- One receipt can pay several orders. The posting's other side names the order.
            LATERAL (SELECT coalesce(
                (SELECT order_id FROM ledger_entries
                 WHERE tenant_id = :tenant AND posting_id = e.posting_id AND order_id IS NOT NULL
                 LIMIT 1), theirs.id) AS order_id OFFSET 0) side,
            -- A separate step, because under row-level security no index is searched by coalesce.
            LATERAL (SELECT id, number FROM orders
                     WHERE tenant_id = :tenant AND id = side.order_id OFFSET 0) paid
        UNION ALL
        SELECT id, 'ticket', created_at, id, number::text, status,
               json_build_array(subject, system_text)::text, NULL, NULL, NULL
        FROM visible_tickets WHERE tenant_id = :tenant AND customer_id = :customer
    ) AS entries (id, kind, at, subject_id, number, status, text, amount, currency, messages)
    WHERE kind = ANY(:kinds)
      AND (CAST(:at AS timestamptz) IS NULL OR (at, id) < (:at, CAST(:id AS uuid)))
    ORDER BY at DESC, id DESC LIMIT :limit
"""


class SqlCustomerTimeline(SqlQueries):
    """Reads everything that happened with one customer."""

    async def list(
        self,
        tenant_id: TenantId,
        customer_id: CustomerId,
        *,
        kinds: frozenset[TimelineKind],
        viewer: Viewer | None = None,
        limit: int = 50,
        cursor: str | None = None,
        language: str = Language.ENGLISH,
    ) -> Page[TimelineEntry]:
        """List entries of these kinds that the viewer may see. Raises `BadCursor`, `BadLimit`."""
        paging = Paging(limit, cursor, at=parse_timestamp, id=UUID)
        position = {"at": None, "id": None, **paging.after, "limit": paging.fetch_limit}
        query = VisibilityFilter.by(viewer).query(_TIMELINE).add_cte(_CUSTOMER_ORDERS)
        values = {"tenant": tenant_id, "customer": customer_id, "kinds": sorted(kinds)}
        rows = await self._execute(tenant_id, query, {**values, **position})
        entries = [_to_entry(row, language) for row in rows]
        return paging.page(entries, lambda entry: [entry.at, entry.id])


def _items_text(lines_json: str, language: str) -> str:
    return ", ".join(
        f"{Unit(unit, steps).format(exact(quantity), language)} × {name}"
        for name, quantity, unit, steps in json.loads(lines_json)
    )


def _ticket_text(ticket_json: str, language: str) -> str:
    """Return a ticket's subject. The platform's own is stored in English, and is translated."""
    subject, system_text = json.loads(ticket_json)
    if language != Language.ENGLISH and system_text and system_text["code"] in TEXTS:
        return subject_in(Language(language), SystemText(**system_text))
    return str(subject)


def _entry_text(row: Row[Any], language: str) -> str:
    if row.kind == TimelineKind.TICKET:
        return _ticket_text(row.text, language)
    if row.kind == TimelineKind.ORDER and row.text:
        return _items_text(row.text, language)
    return row.text or ""


def _to_entry(row: Row[Any], language: str) -> TimelineEntry:
    return from_row(
        TimelineEntry,
        row._mapping,
        text=_entry_text(row, language),
        amount=None if row.amount is None else Money(row.amount, row.currency),
    )
