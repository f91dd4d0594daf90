"""SQL read queries for open work."""

from collections.abc import Callable, Mapping, Sequence
from datetime import date, datetime, time
from typing import Any, Final, TypeAlias
from zoneinfo import ZoneInfo

from sqlalchemy import (
    ColumnElement,
    Date,
    Select,
    Subquery,
    cast,
    func,
    literal_column,
    select,
    union,
    union_all,
)

from commerce_agent.application.queries.conversation_queries import MAX_COUNT
from commerce_agent.domain.entities.proposals.proposal import ProposalStatus
from commerce_agent.infrastructure.persistence.base.queries import ViewerQueries
from commerce_agent.infrastructure.persistence.base.visibility import EVERYTHING, VisibilityFilter
from commerce_agent.infrastructure.persistence.proposals.tables import IS_UNCONFIRMED, proposals
from commerce_agent.infrastructure.persistence.tables import conversations
from commerce_agent.infrastructure.persistence.tenants.repository import to_tenant
from commerce_agent.infrastructure.persistence.work.kinds import KINDS
from commerce_agent.infrastructure.persistence.work.kinds.expressions import json_time
from commerce_agent.infrastructure.persistence.work.model import TENANT, Alerts, WorkItem, WorkKind
from shared.kernel.ids import TenantId
from shared.persistence.mapping import from_row
from shared.persistence.tables import tenants
from shared.persistence.unit_of_work import Transaction

Condition: TypeAlias = Callable[[Subquery], ColumnElement[bool]]
"""Builds a condition on the columns of a kind's items."""
_ITEMS: Final = {kind: kind.items.subquery(f"open_{kind.name}") for kind in KINDS}


class SqlOpenWork(ViewerQueries):
    """Reads the open work that the viewer may see, up to `MAX_COUNT` of a kind, without tests."""

    async def count(self, tenant_id: TenantId, *kinds: WorkKind) -> Mapping[WorkKind, int]:
        if not kinds:
            return {}
        counts = []
        for kind in kinds:
            items = _visible(kind, self._visibility, is_real)
            capped = items.with_only_columns(items.selected_columns.id).limit(MAX_COUNT)
            counts.append(select(func.count()).select_from(capped.subquery()).scalar_subquery())
        found = await self._execute(tenant_id, select(*counts), {"tenant": tenant_id})
        return dict(zip(kinds, found.one(), strict=True))

    async def list(
        self, tenant_id: TenantId, *kinds: WorkKind
    ) -> Mapping[WorkKind, Sequence[WorkItem]]:
        """List the items of each kind that has any, the most urgent first."""
        async with Transaction(self._database, tenant_id) as tx:
            items = await read_items(tx, kinds, is_real, self._visibility, limit=MAX_COUNT)
        by_kind = {kind: [item for item in items if item.kind is kind] for kind in kinds}
        return {kind: found for kind, found in by_kind.items() if found}


def is_real(items: Subquery) -> ColumnElement[bool]:
    return ~items.c.is_test


async def read_items(
    tx: Transaction,
    kinds: Sequence[WorkKind],
    condition: Condition,
    visibility: VisibilityFilter = EVERYTHING,
    *,
    limit: int | None = None,
    with_scheduled: bool = False,
) -> list[WorkItem]:
    """Read the matching items with their due times, the most urgent first.

    ``limit`` applies to each kind. ``with_scheduled`` includes the items that have yet to open.
    """
    parts = []
    for position, kind in enumerate(kinds):
        query = _visible(kind, visibility, condition, with_scheduled=with_scheduled)
        urgency = (query.selected_columns.due_at, query.selected_columns.opened_at)
        query = query.add_columns(literal_column(str(position)).label("position"))
        parts.append(query.order_by(*urgency).limit(limit))
    rows = (await tx.connection.execute(union_all(*parts), {"tenant": tx.tenant_id})).all()
    if not rows:
        return []

    shop = select(tenants, func.platform_now().label("now")).where(tenants.c.id == tx.tenant_id)
    stored = (await tx.connection.execute(shop)).mappings().one()
    sla = to_tenant(stored).sla
    items = []
    for row in rows:
        kind = kinds[row.position]
        due_at = row.due_at
        if due_at is None and kind.working_time is not None:
            due_at = sla.hours.after(row.opened_at, kind.working_time(sla))
        is_overdue = due_at is not None and due_at <= stored["now"]
        values = {"due_at": due_at, "is_overdue": is_overdue, "alerts": Alerts(row.alerts)}
        items.append(from_row(WorkItem, row._mapping, kind=kind, **values))
    return sorted(items, key=lambda item: (item.due_at is None, item.due_at or item.opened_at))


def waits_of_chats(zone: str, first: date, last: date) -> Subquery:
    """Select the ``conversation_id`` and ``day`` of the waits that began on these days and last.

    An item without a chat concerns all of its customer's. A wait for an order that the AI failed
    to place also counts after staff have recorded it. The query binds ``tenant``.
    """
    parts = []
    for items in (_ITEMS[kind] for kind in KINDS if kind.keeps_customer_waiting):
        day = cast(func.timezone(zone, items.c.opened_at), Date)
        parts.append(
            select(conversations.c.id.label("conversation_id"), day.label("day"))
            .join_from(items, conversations, conversations.c.customer_id == items.c.customer_id)
            .where(conversations.c.tenant_id == TENANT, day.between(first, last), is_real(items))
            .where(conversations.c.id == func.coalesce(items.c.conversation_id, conversations.c.id))
        )
    return union(*parts, _rescued_chats(zone, first, last)).subquery()


def _rescued_chats(zone: str, first: date, last: date) -> Select[*tuple[Any, ...]]:
    """Select the chats whose order staff had to record because the AI had placed none."""
    day = cast(func.timezone(zone, json_time(proposals.c.content["agreed_at"])), Date)
    start = datetime.combine(first, time(), ZoneInfo(zone))
    return (
        select(proposals.c.conversation_id, day)
        .where(proposals.c.tenant_id == TENANT, proposals.c.decided_at >= start, IS_UNCONFIRMED)
        .where(proposals.c.status.in_((ProposalStatus.ACCEPTED, ProposalStatus.EDITED)))
        .where(day.between(first, last))
    )


def _visible(
    kind: WorkKind,
    visibility: VisibilityFilter,
    condition: Condition,
    *,
    with_scheduled: bool = False,
) -> Select[*tuple[Any, ...]]:
    items = _ITEMS[kind]
    query = select(items).where(condition(items))
    if kind.is_scheduled and not with_scheduled:
        query = query.where(items.c.due_at <= func.platform_now())
    return query.where(visibility.allows(items)) if kind.needs_chats else query
