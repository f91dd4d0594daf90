"""Routes to manage labels and apply them to conversations."""

from typing import Annotated

from fastapi import APIRouter, Depends, Response

from commerce_agent.application.services.label_service import LabelService
from commerce_agent.domain.entities.label import Label
from commerce_agent.domain.value_objects.ids import LabelId
from commerce_agent.infrastructure.persistence.helpdesk.queries import SqlHelpdeskQueries
from gateway.crm.dependencies import CallerTenant, CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import ExpectedVersion, PageOf, with_etag
from gateway.interface.schemas.helpdesk.labels import (
    AppliedLabelResponse,
    BatchApply,
    BatchUndo,
    LabelApply,
    LabelCreate,
    LabelLinkResponse,
    LabelResponse,
    LabelsAppliedResponse,
    LabelsUndoneResponse,
    LabelUpdate,
    LabelWithCountResponse,
)
from shared.kernel.ids import ConversationId, TenantId

router = APIRouter(prefix="/v1/crm", tags=["labels"], route_class=ApiRoute)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.HELPDESK_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.HELPDESK_WRITE))]
ConversationReader = Annotated[TenantId, Depends(CallerTenant(Scope.CONVERSATIONS_READ))]
ConversationWriter = Annotated[TenantId, Depends(CallerTenant(Scope.CONVERSATIONS_WRITE))]


@router.post(
    "/tenants/{tenant_id}/labels",
    status_code=201,
    response_model=LabelResponse,
    responses=errors(409),
)
async def create_label(
    body: LabelCreate, tenant: Writer, labels: Service[LabelService], response: Response
) -> Label:
    """Create a label. Returns 409 `label_name_taken` if the shop already uses the name."""
    label = await labels.create(
        tenant, name=body.name, color=body.color, description=body.description
    )
    return with_etag(response, label)


@router.get("/tenants/{tenant_id}/labels")
async def list_labels(
    tenant: Reader, helpdesk: Service[SqlHelpdeskQueries]
) -> PageOf[LabelResponse]:
    """List all labels, sorted by name."""
    return PageOf(
        data=[LabelResponse.model_validate(each) for each, _ in await helpdesk.labels(tenant)]
    )


@router.get("/tenants/{tenant_id}/labels/with-counts")
async def list_labels_with_counts(
    tenant: Reader, helpdesk: Service[SqlHelpdeskQueries]
) -> PageOf[LabelWithCountResponse]:
    """List all labels with the number of conversations that have each."""
    counted = [
        LabelWithCountResponse(
            **LabelResponse.model_validate(label).model_dump(), conversations=conversations
        )
        for label, conversations in await helpdesk.labels(tenant)
    ]
    return PageOf(data=counted)


@router.get("/tenants/{tenant_id}/labels/{label_id}", response_model=LabelResponse)
async def get_label(
    label_id: LabelId, tenant: Reader, helpdesk: Service[SqlHelpdeskQueries], response: Response
) -> Label:
    """Get a label."""
    return with_etag(response, await helpdesk.label(tenant, label_id))


@router.patch(
    "/tenants/{tenant_id}/labels/{label_id}",
    response_model=LabelResponse,
    responses=errors(409, 412),
)
async def update_label(
    label_id: LabelId,
    body: LabelUpdate,
    tenant: Writer,
    labels: Service[LabelService],
    expected: ExpectedVersion,
    response: Response,
) -> Label:
    """Update a label.

    The change shows on every conversation that has the label. Returns 409 `label_name_taken` if the
    shop already uses the name.
    """
    label = await labels.change(tenant, label_id, **body.changes(), expected_version=expected)
    return with_etag(response, label)


@router.get("/conversations/{conversation_id}/labels")
async def list_conversation_labels(
    conversation_id: ConversationId,
    tenant: ConversationReader,
    helpdesk: Service[SqlHelpdeskQueries],
) -> PageOf[AppliedLabelResponse]:
    """List a conversation's labels, with who applied each and why."""
    applied = await helpdesk.labels_on(tenant, conversation_id)
    return PageOf(data=[AppliedLabelResponse.model_validate(each) for each in applied])


@router.post("/conversations/{conversation_id}/labels", responses=errors(409))
async def label_conversation(
    conversation_id: ConversationId,
    body: LabelApply,
    tenant: ConversationWriter,
    caller: CurrentCaller,
    labels: Service[LabelService],
    helpdesk: Service[SqlHelpdeskQueries],
) -> LabelsAppliedResponse:
    """Apply labels to a conversation.

    Returns 404 `label_not_found` for an unknown label and 409 `label_inactive` for a deactivated
    one.
    """
    await helpdesk.labels_on(tenant, conversation_id)
    applied = await labels.apply(
        tenant, [conversation_id], body.label_ids, actor=caller.name, reason=body.reason
    )
    return LabelsAppliedResponse.of(applied)


@router.delete("/conversations/{conversation_id}/labels/{label_id}", status_code=204)
async def unlabel_conversation(
    conversation_id: ConversationId,
    label_id: LabelId,
    tenant: ConversationWriter,
    caller: CurrentCaller,
    labels: Service[LabelService],
) -> None:
    """Remove a label from a conversation. The record of who applied it remains."""
    await labels.remove(tenant, conversation_id, label_id, actor=caller.name)


@router.post("/labels/batch/apply", responses=errors(409))
async def apply_labels(
    body: BatchApply,
    tenant: ConversationWriter,
    caller: CurrentCaller,
    labels: Service[LabelService],
) -> LabelsAppliedResponse:
    """Apply labels to several conversations.

    Unknown conversations are skipped. Returns 404 `label_not_found` for an unknown label and 409
    `label_inactive` for a deactivated one.
    """
    applied = await labels.apply(
        tenant, body.conversation_ids, body.label_ids, actor=caller.name, reason=body.reason
    )
    return LabelsAppliedResponse.of(applied)


@router.post("/labels/batch/undo")
async def undo_labels(
    body: BatchUndo,
    tenant: ConversationWriter,
    caller: CurrentCaller,
    labels: Service[LabelService],
) -> LabelsUndoneResponse:
    """Undo a batch of applied labels. Labels that were removed since are skipped."""
    removed = await labels.undo(tenant, body.batch_id, actor=caller.name)
    return LabelsUndoneResponse(
        removed=[LabelLinkResponse.model_validate(each) for each in removed]
    )
