"""SQL queries for the activity list."""

from collections.abc import Sequence
from typing import Any, Final
from uuid import UUID

from sqlalchemy import ColumnElement, Select, Uuid, any_, exists, func, literal, select, text, union
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.queries.activity_queries import (
    ActivityFilter,
    ActivityRow,
    Subject,
    SubjectType,
)
from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.activity.step import ActivityNotFound, Tap, Undoer
from commerce_agent.domain.value_objects.ids import WALK_IN
from commerce_agent.infrastructure.persistence.activity.rows import (
    names_subject,
    read_steps,
    to_tap,
)
from commerce_agent.infrastructure.persistence.activity.tables import activities, activity_steps
from commerce_agent.infrastructure.persistence.base.paging import select_page
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.tables import conversations
from shared.kernel.ids import TenantId
from shared.persistence.unit_of_work import Transaction

_SUBJECTS: Final = text(
    """
    WITH buyers (named, id) AS (
        SELECT id, supplier_id FROM supplier_entries WHERE tenant_id = :tenant AND id = ANY(:ids)
        UNION ALL
        SELECT id, customer_id FROM orders WHERE tenant_id = :tenant AND id = ANY(:ids)
        UNION ALL
        SELECT id, customer_id FROM conversations WHERE tenant_id = :tenant AND id = ANY(:ids)
    )
    SELECT b.named, 'customer' AS type, c.id, coalesce(nullif(c.name, ''), c.phone, '') AS name
    FROM buyers b JOIN customers c ON c.tenant_id = :tenant AND c.id = b.id WHERE c.id <> :walk_in
    UNION ALL
    SELECT id, 'order', id, number FROM orders
    WHERE tenant_id = :tenant AND id = ANY(:ids) AND number IS NOT NULL
    UNION ALL
    SELECT v.id, 'product', p.id, p.name FROM variants v
    JOIN products p ON p.tenant_id = :tenant AND p.id = v.product_id
    WHERE v.tenant_id = :tenant AND v.id = ANY(:ids)
    UNION ALL
    SELECT id, 'supplier', supplier_id, supplier FROM supplier_entries
    WHERE tenant_id = :tenant AND id = ANY(:ids) AND NOT EXISTS (
        SELECT FROM customers WHERE tenant_id = :tenant AND id = supplier_id)
    UNION ALL
    SELECT id, 'account', id, coalesce(nullif(name, ''), method) FROM money_accounts
    WHERE tenant_id = :tenant AND id = ANY(:ids)
    """
).bindparams(walk_in=WALK_IN)


class SqlActivityQueries(SqlQueries):
    """Reads the activity that a caller may see."""

    async def list(
        self,
        tenant_id: TenantId,
        viewer: Undoer,
        wanted: ActivityFilter,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[ActivityRow]:
        """List the newest first. Raises `BadLimit`, `BadCursor`."""
        query = _filtered(_select(tenant_id, viewer), tenant_id, wanted)
        key = {"at": activities.c.created_at.desc(), "id": activities.c.id.desc()}
        async with Transaction(self._database, tenant_id) as tx:
            page = await select_page(tx.connection, query, limit, cursor, **key)
            rows = await _with_steps(tx.connection, tenant_id, page.map(to_tap).data)
        return Page(rows, page.next_cursor)

    async def get(self, tenant_id: TenantId, viewer: Undoer, activity_id: UUID) -> ActivityRow:
        """Raises `ActivityNotFound`."""
        query = _select(tenant_id, viewer).filter_by(id=activity_id)
        async with Transaction(self._database, tenant_id) as tx:
            found = (await tx.connection.execute(query)).mappings().first()
            if found is None:
                raise ActivityNotFound
            [row] = await _with_steps(tx.connection, tenant_id, [to_tap(found)])
        return row

    async def has_steps(self, tenant_id: TenantId, activity_id: UUID) -> bool:
        """Check whether a request has committed anything that can be undone."""
        steps = select(activity_steps.c.id).filter_by(tenant_id=tenant_id, activity_id=activity_id)
        return (await self._execute(tenant_id, steps.limit(1))).first() is not None

    async def standing_parts(self, tenant_id: TenantId, batch_id: UUID) -> Sequence[UUID]:
        """Return a batch's activities that have a step which is not undone, the newest first."""
        steps = activity_steps.c
        query = (
            select(activities.c.id)
            .filter_by(tenant_id=tenant_id, batch_id=batch_id)
            .where(exists().where(steps.activity_id == activities.c.id, steps.undone_by.is_(None)))
            .order_by(activities.c.created_at.desc(), activities.c.id.desc())
        )
        return (await self._execute(tenant_id, query)).scalars().all()


def _select(tenant_id: TenantId, viewer: Undoer) -> Select[Any]:
    query = select(activities).filter_by(tenant_id=tenant_id)
    return query if viewer.manages_books else query.filter_by(actor_id=viewer.id)


def _filtered(query: Select[Any], tenant_id: TenantId, wanted: ActivityFilter) -> Select[Any]:
    steps = activity_steps.c
    if wanted.since is not None:
        query = query.where(activities.c.created_at >= wanted.since)
    if wanted.until is not None:
        query = query.where(activities.c.created_at < wanted.until)
    if wanted.only_batches:
        query = query.where(activities.c.batch_id.is_not(None))
    if wanted.only_undos:
        query = query.where(exists().where(steps.undone_by == activities.c.id))
    if wanted.subject_id is not None:
        query = query.where(_took_or_undid(names_subject(wanted.subject_id)))
    if wanted.customer_id is not None:
        records = union(
            select(literal(wanted.customer_id, Uuid)),
            *(
                select(table.c.id).filter_by(tenant_id=tenant_id, customer_id=wanted.customer_id)
                for table in (orders, conversations)
            ),
        )
        is_named = names_subject(any_(func.array(records.scalar_subquery())))
        query = query.where(_took_or_undid(is_named))
    return query


def _took_or_undid(is_wanted: ColumnElement[bool]) -> ColumnElement[bool]:
    columns = (activity_steps.c.activity_id, activity_steps.c.undone_by)
    return activities.c.id.in_(union(*(select(column).where(is_wanted) for column in columns)))


async def _with_steps(
    connection: AsyncConnection, tenant_id: TenantId, taps: Sequence[Tap]
) -> tuple[ActivityRow, ...]:
    tap_ids = [tap.id for tap in taps]
    is_listed = activity_steps.c.activity_id.in_(tap_ids) | activity_steps.c.undone_by.in_(tap_ids)
    steps = await read_steps(connection, tenant_id, is_listed)

    named_ids = list({key for stored in steps for key in stored.step.subject_ids})
    subjects: dict[UUID, list[Subject]] = {key: [] for key in named_ids}
    for row in await connection.execute(_SUBJECTS, {"tenant": tenant_id, "ids": named_ids}):
        subjects[row.named].append(Subject(SubjectType(row.type), row.id, row.name))

    rows = []
    for tap in taps:
        own = [stored for stored in steps if stored.done == tap]
        undid = [stored for stored in steps if stored.undone == tap]
        keys = (key for stored in (*own, *undid) for key in stored.step.subject_ids)
        named = dict.fromkeys(subject for key in keys for subject in subjects[key])
        rows.append(ActivityRow(tap=tap, steps=own, undid=undid, subjects=list(named)))
    return tuple(rows)
