"""Response schemas of the audit log."""

from datetime import datetime
from typing import Any
from uuid import UUID

from pydantic import Field

from gateway.domain.entities.audit_entry import AuditCategory
from gateway.interface.schemas.common import ResponseBody
from shared.kernel.audit_actor import ActorKind, Via


class AuditActorResponse(ResponseBody):
    kind: ActorKind
    id: UUID | None = Field(description="The id of the member or API key.")
    name: str
    via: Via | None
    address: str | None = Field(description="The client's IPv4 address or IPv6 /64 network.")


class FieldChangeResponse(ResponseBody):
    field: str
    old: Any
    new: Any
    hidden: bool = Field(description="The values were not recorded, as with a secret.")


class AuditEntryResponse(ResponseBody):
    id: UUID
    created_at: datetime
    action: str = Field(examples=["price.updated"])
    category: AuditCategory
    actor: AuditActorResponse
    subject: str = Field(description="The name that the subject had at the time.")
    subject_id: UUID | None
    changes: list[FieldChangeResponse]
    details: dict[str, Any]
