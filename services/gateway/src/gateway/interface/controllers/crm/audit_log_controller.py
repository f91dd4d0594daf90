"""The route with which a shop's owners read its audit log."""

from datetime import datetime
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request
from pydantic import AfterValidator, AwareDatetime

from gateway.application.ports.audit_log import AuditFilter
from gateway.crm.dependencies import PathTenant, get_container
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.audit_entry import AuditCategory
from gateway.interface.schemas.audit_log import AuditEntryResponse
from gateway.interface.schemas.common import Cursor, Limit, PageOf, page_of
from shared.kernel.audit_actor import ActorKind
from shared.kernel.ids import TenantId

router = APIRouter(prefix="/v1/crm/tenants/{tenant_id}/audit-log", tags=["members"])

Owner = Annotated[TenantId, Depends(PathTenant(Scope.ALL))]
Text = Annotated[str | None, Query(max_length=100)]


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
