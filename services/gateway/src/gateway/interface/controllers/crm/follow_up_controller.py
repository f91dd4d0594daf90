"""Routes for scheduled messages, back-in-stock requests and the rules of automatic follow-ups."""

from typing import Annotated

from fastapi import Depends, Query

from commerce_agent.application.queries.follow_up_queries import FollowUpFilter, FollowUpRow
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind
from commerce_agent.domain.value_objects.ids import FollowUpId
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import Cursor, Limit, PageOf, page_of
from gateway.interface.schemas.follow_ups import (
    AutomaticKind,
    FollowUpResponse,
    FollowUpRuleBody,
    FollowUpRuleResponse,
    FollowUpRulesResponse,
    ScheduledMessageCreate,
    StockRequestCreate,
)
from gateway.wiring.conversations import FollowUpServices
from shared.kernel.ids import ConversationId, TenantId

router = tenant_router("", tag="conversations")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.CONVERSATIONS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.CONVERSATIONS_WRITE))]
RuleReader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
RuleWriter = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


@router.post(
    "/conversations/{conversation_id}/scheduled-messages",
    status_code=201,
    response_model=FollowUpResponse,
)
async def schedule_message(
    conversation_id: ConversationId,
    body: ScheduledMessageCreate,
    tenant: Writer,
    caller: CurrentCaller,
    follow_ups: Service[FollowUpServices],
) -> FollowUpRow:
    """Schedule a message. A time within the shop's quiet hours moves to their end.

    Returns 422 `bad_send_time` for a time in the past, and 409 `follow_up_needs_template` if the
    24-hour window will be closed.
    """
    message = await follow_ups.actions.schedule(
        tenant, conversation_id, actor=caller.name, **dict(body)
    )
    return await follow_ups.queries.get(tenant, message.id)


@router.post(
    "/conversations/{conversation_id}/stock-requests",
    status_code=201,
    response_model=FollowUpResponse,
)
async def record_stock_request(
    conversation_id: ConversationId,
    body: StockRequestCreate,
    tenant: Writer,
    caller: CurrentCaller,
    follow_ups: Service[FollowUpServices],
) -> FollowUpRow:
    """Have the customer told when a product is back. Repeating it returns the same request.

    Returns 409 `already_in_stock`, or 409 `stock_alerts_off` unless the rule is enabled.
    """
    request = await follow_ups.stock_requests.record(
        tenant, conversation_id, body.product_id, body.variant_id, actor=caller.name
    )
    return await follow_ups.queries.get(tenant, request.id)


@router.get("/follow-ups")
async def list_follow_ups(
    tenant: Reader,
    follow_ups: Service[FollowUpServices],
    conversation_id: ConversationId | None = None,
    kind: FollowUpKind | None = None,
    is_open: Annotated[bool | None, Query(description="Waiting or scheduled.")] = None,
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[FollowUpResponse]:
    """List scheduled messages and automatic follow-ups, newest first."""
    follow_up_filter = FollowUpFilter(conversation_id=conversation_id, kind=kind, is_open=is_open)
    page = await follow_ups.queries.list(tenant, follow_up_filter, limit=limit, cursor=cursor)
    return page_of(page, FollowUpResponse.model_validate)


@router.get("/follow-ups/{follow_up_id}", response_model=FollowUpResponse)
async def get_follow_up(
    follow_up_id: FollowUpId, tenant: Reader, follow_ups: Service[FollowUpServices]
) -> FollowUpRow:
    """Get a follow-up with its outcome.

    An `unknown` or `failed` follow-up is never sent again automatically. The `reason` for skipping
    one is:

    - `opted_out`, `blocked`: the customer gets no unsolicited messages.
    - `switched_off`: the rule is off, or the shop is suspended.
    - `replied`: the customer wrote after it was planned. Until a basket reminder is queued, a
      message only restarts its delay.
    - `bought`: the customer placed an order; for a stock message, one with that product.
    - `taken_over`: a person other than its author has taken the chat.
    - `basket_emptied`, `refunded`, `reopened`, `sold_out`: its subject has changed.
    - `ordering`, `asked_recently`: the customer changed a basket, or was asked for a rating, in the
      last 24 hours.
    - `window_closed`: the 24-hour window was closed, and no template could be filled.
    - `quiet_hours`: it was queued, but held up until quiet hours had begun.
    - `expired`: the product did not come back within 60 days.
    - `too_late`, `restored`, `error`: it was over a day late, was due when a backup was restored,
      or its task failed.
    """
    return await follow_ups.queries.get(tenant, follow_up_id)


@router.post("/follow-ups/{follow_up_id}/cancel", response_model=FollowUpResponse)
async def cancel_follow_up(
    follow_up_id: FollowUpId, tenant: Writer, follow_ups: Service[FollowUpServices]
) -> FollowUpRow:
    """Cancel a follow-up. Returns 409 `follow_up_closed` unless it is waiting or scheduled."""
    await follow_ups.actions.cancel(tenant, follow_up_id)
    return await follow_ups.queries.get(tenant, follow_up_id)


@router.post("/follow-ups/{follow_up_id}/send", response_model=FollowUpResponse)
async def send_follow_up_now(
    follow_up_id: FollowUpId, tenant: Writer, follow_ups: Service[FollowUpServices]
) -> FollowUpRow:
    """Send a follow-up now, even within quiet hours.

    Returns 409 `follow_up_prevented` with the `reason` if it would be skipped.
    """
    await follow_ups.actions.send_now(tenant, follow_up_id)
    return await follow_ups.queries.get(tenant, follow_up_id)


@router.get("/follow-up-rules")
async def list_follow_up_rules(
    tenant: RuleReader, follow_ups: Service[FollowUpServices]
) -> FollowUpRulesResponse:
    """List the switch, delay and texts of each automatic follow-up."""
    rules = await follow_ups.settings.rules(tenant)
    return FollowUpRulesResponse(data=[FollowUpRuleResponse.of(*each) for each in rules.items()])


@router.put("/follow-up-rules/{follow_up_kind}")
async def set_follow_up_rule(
    follow_up_kind: AutomaticKind,
    body: FollowUpRuleBody,
    tenant: RuleWriter,
    follow_ups: Service[FollowUpServices],
) -> FollowUpRuleResponse:
    """Replace the rule of an automatic follow-up.

    Returns 422 `unknown_place` for a placeholder that this kind does not have.

    The variables of `template` may be the rule's placeholders, `phone`, and `message` for the whole
    text.
    """
    kind = FollowUpKind(follow_up_kind)
    rule = await follow_ups.settings.set_rule(tenant, kind, body.rule())
    return FollowUpRuleResponse.of(kind, rule)
