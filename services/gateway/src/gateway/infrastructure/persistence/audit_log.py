"""The audit log in PostgreSQL."""

from collections.abc import Iterator

from sqlalchemy import ColumnElement, RowMapping, func, or_, select, text

from commerce_agent.application.queries.page import Page
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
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
from shared.persistence.mapping import from_row
from shared.persistence.unit_of_work import Transaction

_WRITE = text("SELECT audit_write(:tenant, :action, NULL, :subject, '{}')")


class SqlAuditLog(SqlQueries):
    """Reads the audit log, and records exports in it."""

    async def list(
        self, tenant_id: TenantId, which: AuditFilter, *, limit: int, cursor: str | None = None
    ) -> Page[AuditEntry]:
        """List entries, newest first. Raises `BadCursor`, `BadLimit`."""
        query = select(log).where(log.c.tenant_id == tenant_id, *_conditions(which))
        key = {"logged_at": log.c.created_at.desc(), "id": log.c.id.desc()}
        page = await self._select_page(tenant_id, query, limit, cursor or None, **key)
        return page.map(_to_entry)

    async def record_export(self, tenant_id: TenantId, what: ExportKind, name: str = "") -> None:
        """Record an export by the current actor. Call it before any data is handed out.

        ``name`` is a report's. Filters are left out, because a search may name a customer.
        """
        entry = {"tenant": tenant_id, "action": f"{what}.exported", "subject": name}
        async with Transaction(self._database, tenant_id) as tx:
            await tx.connection.execute(_WRITE, entry)
            await tx.commit()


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


def _to_entry(row: RowMapping) -> AuditEntry:
    details = dict(row["data"])
    return from_row(
        AuditEntry,
        row,
        actor=AuditActor(
            kind=ActorKind(row["actor_kind"]),
            id=row["actor_id"],
            name=row["actor"],
            via=Via(row["via"]) if row["via"] else None,
            address=row["address"],
        ),
        changes=[FieldChange(**each) for each in details.pop("changes", ())],
        details=details,
    )
