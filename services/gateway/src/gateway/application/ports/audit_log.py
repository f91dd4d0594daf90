"""The audit log. Database triggers write it, except for exports, which change no row."""

from dataclasses import dataclass
from datetime import datetime
from typing import Protocol
from uuid import UUID

from commerce_agent.application.queries.page import Page
from gateway.domain.entities.audit_entry import AuditCategory, AuditEntry, ExportKind
from shared.kernel.audit_actor import ActorKind
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class AuditFilter:
    category: AuditCategory | None = None
    action: str | None = None
    actor_kind: ActorKind | None = None
    actor_id: UUID | None = None
    subject_id: UUID | None = None
    search: str | None = None
    """Part of the actor's name, the subject or the address."""
    since: datetime | None = None
    until: datetime | None = None
    """Exclusive."""


class AuditLog(Protocol):
    async def list(
        self, tenant_id: TenantId, which: AuditFilter, *, limit: int, cursor: str | None = None
    ) -> Page[AuditEntry]:
        """List entries, newest first. Raises `BadCursor`, `BadLimit`."""
        ...

    async def record_export(self, tenant_id: TenantId, what: ExportKind, name: str = "") -> None:
        """Record an export by the current actor. Call it before any data is handed out.

        ``name`` is a report's. Filters are left out, because a search may name a customer.
        """
        ...
