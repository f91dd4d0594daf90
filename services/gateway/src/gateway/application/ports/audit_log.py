"""The audit log. Database triggers write it, except for exports, which change no row."""

from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from gateway.domain.entities.audit_entry import AuditCategory
from shared.kernel.audit_actor import ActorKind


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
