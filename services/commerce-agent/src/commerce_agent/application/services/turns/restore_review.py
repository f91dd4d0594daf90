"""The chats that go to staff after a restore, because the AI would answer from outdated orders."""

from typing import Final

from commerce_agent.application.ports.turns.shop_agent import ModelResponseStep, ToolRequest
from commerce_agent.application.ports.turns.store import TurnSnapshot
from commerce_agent.application.ports.turns.tool_names import (
    CANCEL,
    CHANGE_ORDER,
    CHECK_PAYMENT,
    CONFIRM,
    FILL_BASKET,
    HAND_OVER,
    ORDER_STATUS,
    PAY,
    WITHDRAW,
)
from commerce_agent.application.services.turns.code_steps import hand_over_step
from commerce_agent.application.services.turns.situation import Situation
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.conversations.ownership import HandOver
from commerce_agent.domain.services.knowledge.personal_details import ORDER_NUMBER
from commerce_agent.domain.value_objects.tenants.restore_review import RestoreReview

RESTORED: Final = HandOver(
    reason="restored",
    summary="A backup was restored, so this customer's orders may be missing or out of date.",
)
_NEED_PLACED_ORDER: Final = frozenset(
    {ORDER_STATUS, "get_customer_orders", "get_ticket_status", CHECK_PAYMENT}
    | {"request_return", "withdraw_return", WITHDRAW}
)
_NEED_BASKET_OR_ORDER: Final = frozenset({CHANGE_ORDER, CANCEL, PAY})


async def hand_over_after_restore(
    uow: UnitOfWork, conversation: Conversation, snapshot: TurnSnapshot
) -> HandOver | None:
    """Return the hand-over of a customer whom the restore affects, before the model is called.

    The number of an order that is gone goes to staff also after the review.
    """
    restore = snapshot.tenant.restore
    if restore is None:
        return None
    store = uow.restore_review
    if restore.is_open and await store.is_affected(restore, conversation.customer_id):
        return RESTORED
    numbers = _numbers_of_missing_time(snapshot, restore)
    return RESTORED if numbers and not await store.has_orders(numbers) else None


def missing_order_step(now: Situation) -> ModelResponseStep | None:
    """Return a hand-over in place of a call that would find no order, or only an old one.

    Nothing shows that a customer ordered in the missing time if her number has no history.
    """
    background = now.turn.background
    if not background.may_lack_orders or background.order_ids or now.last is None:
        return None
    if now.has_called(CONFIRM) or now.has_called(HAND_OVER):
        return None
    has_basket = background.may_have_basket or now.has_called(FILL_BASKET)
    is_asked = any(_needs_order(each, has_basket=has_basket) for _, each in now.last.pending())
    return hand_over_step(now.steps, RESTORED.reason) if is_asked else None


def _needs_order(request: ToolRequest, *, has_basket: bool) -> bool:
    """Check whether a call is about a placed order. A plain lookup also reads the basket."""
    is_plain_lookup = request.action == ORDER_STATUS and not request.args.get("order")
    if is_plain_lookup or request.action in _NEED_BASKET_OR_ORDER:
        return not has_basket
    return request.action in _NEED_PLACED_ORDER


def _numbers_of_missing_time(snapshot: TurnSnapshot, restore: RestoreReview) -> set[str]:
    first = snapshot.tenant.month(restore.missing_since)
    last = snapshot.tenant.month(restore.restored_at)
    text = " ".join(message.body or "" for message in snapshot.waiting).upper()
    return {each for each in ORDER_NUMBER.findall(text) if first <= each.split("-")[1] <= last}
