"""The audit log in PostgreSQL."""

from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any
from uuid import UUID

from sqlalchemy import ColumnElement, Row, func, or_, select, text, tuple_

from commerce_agent.application.queries.page import (
    Page,
    decode_cursor,
    encode_cursor,
    page_of,
    validate_limit,
)
from gateway.application.ports.audit_log import AuditFilter
from gateway.domain.entities.audit_entry import (
    CATEGORY_BY_KIND,
    AuditCategory,
    AuditEntry,
    ExportKind,
    FieldChange,
)
from gateway.infrastructure.persistence.tables import audit_log as log
from shared.kernel.audit_actor import ActorKind, AuditActor, Via
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction

_WRITE = text("SELECT audit_write(:tenant, :action, NULL, :subject, '{}')")


class SqlAuditLog:
    """Implements `AuditLog`."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def list(
        self, tenant_id: TenantId, which: AuditFilter, *, limit: int, cursor: str | None = None
    ) -> Page[AuditEntry]:
        query = (
            select(log)
            .where(log.c.tenant_id == tenant_id, *_conditions(which))
            .order_by(log.c.created_at.desc(), log.c.id.desc())
            .limit(validate_limit(limit) + 1)
        )
        if cursor:
            last = decode_cursor(cursor, logged_at=_parse_time, id=UUID)
            query = query.where(tuple_(log.c.created_at, log.c.id) < tuple(last.values()))
        async with Transaction(self._database, tenant_id) as tx:
            entries = [_to_entry(row) for row in await tx.connection.execute(query)]
        return page_of(
            entries, limit, lambda entry: encode_cursor(logged_at=entry.created_at, id=entry.id)
        )

    async def record_export(self, tenant_id: TenantId, what: ExportKind, name: str = "") -> None:
        entry = {"tenant": tenant_id, "action": f"{what}.exported", "subject": name}
        async with Transaction(self._database, tenant_id) as tx:
            await tx.connection.execute(_WRITE, entry)
            await tx.commit()


def _parse_time(value: str) -> datetime:
    return datetime.fromisoformat(value).astimezone(UTC)


def _conditions(filters: AuditFilter) -> Iterator[ColumnElement[bool]]:
    for column in ("action", "actor_kind", "actor_id", "subject_id"):
        if value := getattr(filters, column):
            yield log.c[column] == value
    kind = func.split_part(log.c.action, ".", 1)
    if filters.category is AuditCategory.SETTINGS:
        yield kind.not_in(list(CATEGORY_BY_KIND))
    elif filters.category:
        yield kind.in_(
            [name for name, each in CATEGORY_BY_KIND.items() if each is filters.category]
        )
    if filters.search:
        texts = log.c["actor", "subject", "address"]
        yield or_(*(each.icontains(filters.search, autoescape=True) for each in texts))
    if filters.since:
        yield log.c.created_at >= filters.since
    if filters.until:
        yield log.c.created_at < filters.until


def _to_entry(row: Row[Any]) -> AuditEntry:
    details = dict(row.data)
    return AuditEntry(
        id=row.id,
        created_at=row.created_at,
        action=row.action,
        actor=AuditActor(
            kind=ActorKind(row.actor_kind),
            id=row.actor_id,
            name=row.actor,
            via=Via(row.via) if row.via else None,
            address=row.address,
        ),
        subject=row.subject,
        subject_id=row.subject_id,
        changes=[FieldChange(**each) for each in details.pop("changes", ())],
        details=details,
    )
