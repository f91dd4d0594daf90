"""Routes for what the agent proposes to staff."""

from functools import partial
from typing import Annotated

from fastapi import Depends, Query

from commerce_agent.application.services.proposals.acceptance import Acceptance
from commerce_agent.application.services.proposals.requests import ReadingRequests
from commerce_agent.application.services.proposals.service import ProposalService
from commerce_agent.application.services.proposals.targets import NO_TARGET
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.domain.entities.proposals.content import ProposalKind
from commerce_agent.domain.entities.proposals.proposal import ProposalStatus
from commerce_agent.domain.services.proposals.plan_answers import CardAnswer
from commerce_agent.domain.value_objects.ids import ProposalId
from commerce_agent.infrastructure.persistence.proposals.queries import (
    SqlProposalQueries,
)
from gateway.application.services.conversations.proposal_rights import (
    require_may_accept,
    require_may_decide,
)
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import (
    Cursor,
    Limit,
    PageOf,
    page_of,
)
from gateway.interface.schemas.proposal_decisions import (
    AcceptProposalBody,
    DismissProposalBody,
    ProposalSettingsBody,
)
from gateway.interface.schemas.proposals import ProposalResponse, ProposalReviewResponse
from shared.kernel.ids import ConversationId, TenantId

router = tenant_router("", tag="conversations")

ChatReader = Annotated[TenantId, Depends(PathTenant(Scope.CONVERSATIONS_READ))]
ChatWriter = Annotated[TenantId, Depends(PathTenant(Scope.CONVERSATIONS_WRITE))]
ShopReader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
ShopWriter = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


@router.get("/proposals")
async def list_proposals(
    tenant: ChatReader,
    caller: CurrentCaller,
    queries: Service[SqlProposalQueries],
    proposals: Service[ProposalService],
    readings: Service[ReadingRequests],
    status: ProposalStatus = ProposalStatus.OPEN,
    conversation_id: ConversationId | None = None,
    kind: Annotated[list[ProposalKind] | None, Query(description="Repeat it for several.")] = None,
    limit: Limit = 20,
    cursor: Cursor = None,
) -> PageOf[ProposalResponse]:
    """List proposals, oldest first. Also needs the scope `orders:read`.

    In a shop without such a key of its own or a proposal webhook, readings wait for the evening.
    Listing the open proposals starts them, so ask again shortly.
    """
    caller.require(Scope.ORDERS_READ)
    if status is ProposalStatus.OPEN:
        await readings.read_when_quiet(tenant, conversation_id)
    page = await queries.list(
        tenant,
        status=status,
        conversation_id=conversation_id,
        kinds=kind or (),
        limit=limit,
        cursor=cursor,
    )
    chats = {proposal.conversation_id for proposal in page.data if proposal.is_open}
    quotes = await queries.quotes(tenant, page.data)
    unread = await queries.unread_files(tenant, cards_of=chats)
    reviews = {
        review.proposal.id: ProposalReviewResponse.of(review, quotes, unread)
        for chat in chats
        for review in await proposals.reviews.of_chat(tenant, chat)
    }
    return page_of(page, lambda proposal: ProposalResponse.of(proposal, reviews.get(proposal.id)))


@router.post("/proposals/{proposal_id}/accept", responses=errors(409))
async def accept_proposal(
    proposal_id: ProposalId,
    body: AcceptProposalBody,
    tenant: ChatWriter,
    caller: CurrentCaller,
    proposals: Service[ProposalService],
    readings: Service[ReadingRequests],
) -> ProposalResponse:
    """Record what is proposed, or send the reply. This also needs that action's scope.

    While one of `review.questions` is open, it returns 409 `proposal_asks` or `possible_duplicate`,
    with the open ones in `data.questions`. It also returns 409 `proposal_outdated`,
    `proposal_decided`, `proposal_recorded`, `proposal_waits`, `proposal_total_changed`,
    `answer_not_offered` or `amount_unknown`, and the errors of that action.
    """
    proposal = await proposals.get(tenant, proposal_id)
    if body.uses_held:
        caller.require(Scope.PAYMENTS_RECORD)
    await readings.renew(tenant, proposal_id)
    acceptance = body.build(
        Acceptance,
        but=("due", "edit"),
        target=body.target and body.target.to_target(),
        amount=body.amount.money() if body.amount else None,
        answer=body.answer and CardAnswer(body.answer, body.due),
        edited=body.edit and body.edit.apply(proposal.content),
        actor=caller.name,
        member_id=caller.member_id,
        closes_proofs=caller.has_right(Right.CHECK_PROOFS),
        authorize=partial(require_may_accept, caller),
    )
    return ProposalResponse.of(await proposals.accept(tenant, proposal_id, acceptance))


@router.post("/proposals/{proposal_id}/dismiss", responses=errors(409))
async def dismiss_proposal(
    proposal_id: ProposalId,
    body: DismissProposalBody,
    tenant: ChatWriter,
    caller: CurrentCaller,
    proposals: Service[ProposalService],
) -> ProposalResponse:
    """Close a proposal without recording it.

    An order's proposed payments go to the order `same_as`. Otherwise those that name an amount
    stay, as money for no known order.
    """
    proposal = await proposals.get(tenant, proposal_id)
    require_may_decide(caller, proposal)
    dismissed = await proposals.dismiss(
        tenant,
        proposal_id,
        same_as=body.same_as,
        actor=caller.name,
        closes_proofs=caller.has_right(Right.CHECK_PROOFS),
        target=body.target.to_target() if body.target else NO_TARGET,
        amount=body.amount.money() if body.amount else None,
    )
    return ProposalResponse.of(dismissed)


@router.get("/proposal-settings")
async def get_proposal_settings(
    tenant: ShopReader, tenants: Service[TenantService]
) -> ProposalSettingsBody:
    """Get whether the agent makes proposals."""
    return ProposalSettingsBody(enabled=not (await tenants.get(tenant)).proposals_off)


@router.put("/proposal-settings")
async def set_proposal_settings(
    body: ProposalSettingsBody, tenant: ShopWriter, tenants: Service[TenantService]
) -> ProposalSettingsBody:
    """Switch proposals on or off. The open ones stay."""
    await tenants.switch_proposals(tenant, is_on=body.enabled)
    return body
