"""The route with which a shop's owners read its audit log."""

from datetime import datetime
from typing import Annotated, Any
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request
from pydantic import AfterValidator, AwareDatetime, Field

from gateway.application.ports.audit_log import AuditFilter
from gateway.crm.dependencies import PathTenant, get_container
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.audit_entry import AuditCategory
from gateway.interface.schemas.common import Cursor, Limit, PageOf, ResponseBody, page_of
from shared.kernel import limits
from shared.kernel.audit_actor import ActorKind, Via
from shared.kernel.ids import TenantId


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


router = APIRouter(prefix="/v1/crm/tenants/{tenant_id}/audit-log", tags=["members"])

Owner = Annotated[TenantId, Depends(PathTenant(Scope.ALL))]
Text = Annotated[str | None, Query(max_length=limits.SEARCH)]


def _check_year(moment: datetime) -> datetime:
    if not 1900 <= moment.year <= 9000:
        raise ValueError("the year must be between 1900 and 9000")
    return moment


Moment = Annotated[AwareDatetime, AfterValidator(_check_year)]


@router.get("")
async def list_audit_log(
    tenant: Owner,
    request: Request,
    category: AuditCategory | None = None,
    action: Text = None,
    actor_kind: ActorKind | None = None,
    actor_id: UUID | None = None,
    subject_id: UUID | None = None,
    search: Text = None,
    since: Moment | None = None,
    until: Moment | None = None,
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[AuditEntryResponse]:
    """List sign-ins and changes, newest first.

    `search` finds part of the actor's name, the subject or the address. `until` is exclusive.
    """
    filters = AuditFilter(
        category=category,
        action=action,
        actor_kind=actor_kind,
        actor_id=actor_id,
        subject_id=subject_id,
        search=search,
        since=since,
        until=until,
    )
    entries = await get_container(request).audit_log.list(
        tenant, filters, limit=limit, cursor=cursor
    )
    return page_of(entries, AuditEntryResponse.model_validate)
