"""Routes to list and retry dead letters: tasks that failed permanently."""

from datetime import datetime
from typing import Annotated
from uuid import UUID

from fastapi import Depends

from gateway.application.services.dead_letter_service import DeadLetterService
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import Cursor, Limit, PageOf, ResponseBody, page_of
from shared.kernel.ids import TenantId


class DeadLetterResponse(ResponseBody):
    id: UUID
    queue: str
    kind: str
    key: str
    attempts: int
    code: str
    detail: str
    created_at: datetime
    redriven_at: datetime | None


router = tenant_router("/dead-letters", tag="dead letters")


@router.get("")
async def list_dead_letters(
    tenant: Annotated[TenantId, Depends(PathTenant(Scope.WORK_READ))],
    letters: Service[DeadLetterService],
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[DeadLetterResponse]:
    """List dead letters with their failure reasons, newest first."""
    page = await letters.list(tenant, limit=limit, cursor=cursor)
    return page_of(page, DeadLetterResponse.model_validate)


@router.post("/{dead_letter_id}/redrive", status_code=204, responses=errors(409, 429))
async def redrive_dead_letter(
    dead_letter_id: UUID,
    tenant: Annotated[TenantId, Depends(PathTenant(Scope.WORK_WRITE))],
    letters: Service[DeadLetterService],
) -> None:
    """Put a dead letter's task back on its queue, due now.

    A failed job is final, so it is retried as a new job that refers to it in `retry_of`. Returns
    409 `dead_letter_already_redriven` on a second call, and 429 `llm_budget_spent` if the daily
    budget does not allow the new job.
    """
    await letters.redrive(tenant, dead_letter_id)
