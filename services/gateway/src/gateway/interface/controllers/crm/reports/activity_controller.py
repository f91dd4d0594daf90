"""Routes for the activity of staff and programs, and for undoing it."""

from datetime import datetime
from typing import Annotated, Self
from uuid import UUID

from fastapi import Depends, Query
from pydantic import Field

from commerce_agent.application.queries.activity_queries import (
    ActivityFilter,
    ActivityRow,
    SubjectType,
)
from commerce_agent.application.services.activity.service import Undone, UndoService
from commerce_agent.application.services.activity.undoing import Remainder
from commerce_agent.application.services.reports.figures import Amount
from commerce_agent.domain.entities.activity.step import StoredStep
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.infrastructure.persistence.activity.queries import SqlActivityQueries
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import (
    Cursor,
    Limit,
    Moment,
    PageOf,
    ResponseBody,
    from_attributes,
    page_of,
)
from shared.kernel.ids import TenantId

router = tenant_router("", tag="activity")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_WRITE))]


class ActivityStepResponse(ResponseBody):
    kind: str = Field(description="Such as `sale_entered`. New kinds may appear.")
    amount: Amount | None
    subject_ids: list[UUID] = Field(description="The first is the record that it is about.")
    activity_id: UUID | None = Field(description="Null if the platform took the step itself.")
    undone_by: UUID | None = Field(description="The activity that took it back.")

    @classmethod
    def of(cls, stored: StoredStep) -> Self:
        money = stored.step.amount
        return cls(
            kind=stored.step.kind,
            amount=Amount(money.amount, money.currency) if money else None,
            subject_ids=stored.step.subject_ids,
            activity_id=stored.done.id if stored.done else None,
            undone_by=stored.undone.id if stored.undone else None,
        )


class ActivitySubjectResponse(ResponseBody):
    type: SubjectType
    id: UUID
    name: str


class ShopActivityResponse(ResponseBody):
    """One request that decided something about money, goods or a proposal, or undid that."""

    id: UUID
    actor: str
    actor_id: UUID | None = Field(description="The member or API key.")
    created_at: datetime
    steps: list[ActivityStepResponse]
    undid: list[ActivityStepResponse] = Field(description="The earlier steps that it took back.")
    subjects: list[ActivitySubjectResponse]

    @classmethod
    def of(cls, row: ActivityRow) -> Self:
        return from_attributes(
            cls,
            row.tap,
            steps=[*map(ActivityStepResponse.of, row.steps)],
            undid=[*map(ActivityStepResponse.of, row.undid)],
            subjects=[from_attributes(ActivitySubjectResponse, each) for each in row.subjects],
        )


class UndoResponse(ResponseBody):
    is_repeat: bool = Field(description="True if it had been undone before. Nothing has changed.")
    remainders: list[Remainder] = Field(description="What the undo has left as it is.")

    @classmethod
    def of(cls, undone: Undone) -> Self:
        return from_attributes(cls, undone)


@router.get("/activity", responses=errors(404))
async def list_shop_activity(
    tenant: Reader,
    caller: CurrentCaller,
    activity: Service[SqlActivityQueries],
    subject_id: Annotated[
        UUID | None, Query(description="An order, payment, proposal or other record.")
    ] = None,
    since: Moment | None = None,
    until: Moment | None = None,
    only_undos: bool = False,
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[ShopActivityResponse]:
    """List what was decided and undone, newest first.

    A caller sees everyone's with the scopes `payments:record`, `orders:write`, `products:write`,
    `stock:write` and `bank:read`, and otherwise only their own.
    """
    wanted = ActivityFilter(since=since, until=until, subject_id=subject_id, only_undos=only_undos)
    page = await activity.list(tenant, caller.undoer, wanted, limit=limit, cursor=cursor)
    return page_of(page, ShopActivityResponse.of)


@router.get("/activity/{activity_id}", responses=errors(404))
async def get_shop_activity(
    tenant: Reader, activity_id: UUID, caller: CurrentCaller, activity: Service[SqlActivityQueries]
) -> ShopActivityResponse:
    """Get one activity."""
    return ShopActivityResponse.of(await activity.get(tenant, caller.undoer, activity_id))


@router.post("/activity/{activity_id}/undo", responses=errors(404, 409))
async def undo_shop_activity(
    tenant: Reader,
    activity_id: UUID,
    caller: CurrentCaller,
    service: Service[UndoService],
    subject_id: Annotated[
        UUID | None, Query(description="Of a step on many records, undo only this one's.")
    ] = None,
) -> UndoResponse:
    """Take back all steps of an activity. The customer gets no message.

    A caller who sees only their own activity can undo it for ten minutes. The error `later_step`
    names the `activity_id` to undo first.
    """
    return UndoResponse.of(await service.undo(tenant, activity_id, caller.undoer, about=subject_id))


@router.post("/orders/{order_id}/void", responses=errors(404, 409))
async def void_order(
    tenant: Writer, order_id: OrderId, caller: CurrentCaller, service: Service[UndoService]
) -> UndoResponse:
    """Void a sale that was entered by mistake, with the money that was recorded for it alone.

    The order becomes `cancelled` and its proposal opens again. The rights are those of an undo.
    """
    return UndoResponse.of(await service.void(tenant, order_id, caller.undoer))
