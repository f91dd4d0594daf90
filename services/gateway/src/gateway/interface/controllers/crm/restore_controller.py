"""Routes for the review of a shop that was restored from a backup."""

from dataclasses import asdict
from datetime import datetime
from typing import Annotated

from fastapi import Depends
from pydantic import BaseModel, Field

from commerce_agent.application.services.restore_review import RestoreReviewService
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import tenant_router
from shared.kernel.ids import TenantId


class RestoreResponse(BaseModel):
    missing_since: datetime = Field(description="What happened from then on may be missing.")
    restored_at: datetime
    reviewed_at: datetime | None = Field(description="Null while the review is open.")
    reviewed_by: str | None


router = tenant_router("/restore", tag="tenants")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
Owner = Annotated[TenantId, Depends(PathTenant(Scope.ALL))]


@router.get("")
async def get_restore(tenant: Reader, reviews: Service[RestoreReviewService]) -> RestoreResponse:
    """Get the shop's last restore. Returns 404 `never_restored` if there was none."""
    return RestoreResponse(**asdict(await reviews.get(tenant)))


@router.post("/end-review")
async def end_restore_review(
    tenant: Owner, caller: CurrentCaller, reviews: Service[RestoreReviewService]
) -> RestoreResponse:
    """End the review of the last restore. Repeating it changes nothing.

    Earlier unpaid orders get their full time to pay again. Follow-ups and broadcasts go on.
    """
    return RestoreResponse(**asdict(await reviews.end(tenant, actor=caller.name)))
