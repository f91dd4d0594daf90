"""Tells staff of a waiting deal, and sends the customer the recap once staff have set a price."""

from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final, TypeAlias
from uuid import UUID

from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.services.conversations.assisted_chats import (
    apply_mode,
    is_mode_chosen,
)
from commerce_agent.application.services.conversations.hand_over import (
    language_for,
    return_conversation,
)
from commerce_agent.application.services.notifications.message_parts import text_parts
from commerce_agent.application.services.notifications.orders import send_notification
from commerce_agent.application.services.orders.basket_corrections import (
    correct_unasked,
    request_from,
)
from commerce_agent.application.services.orders.changes import PLATFORM, find_basket
from commerce_agent.application.services.orders.correction_requests import file_request
from commerce_agent.application.services.orders.order_service import preview_order
from commerce_agent.application.tasks import instructions_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.customer_texts.approvals import approval_line
from commerce_agent.domain.services.customer_texts.deals import decision_line, go_on_line
from commerce_agent.domain.services.customer_texts.open_lines import open_lines_question
from commerce_agent.domain.services.customer_texts.order_requests import (
    change_requested_text,
    void_change_text,
)
from commerce_agent.domain.services.customer_texts.orders import (
    basket_text,
    cancelled_text,
    order_text,
    recap_buttons,
    recap_text,
)
from commerce_agent.domain.services.orders.changes import is_copy
from commerce_agent.domain.services.quiet_hours import AWAKE_FOR, after_quiet_hours
from commerce_agent.domain.value_objects.conversation_state import ConversationState, Owner
from commerce_agent.domain.value_objects.ids import OrderId, ReplyId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.orders.deals import DealStatus
from shared.channels.attention import Attention
from shared.channels.choices import MAX_BODY_LENGTH
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.ids import new_id
from shared.kernel.tasks import Claim
from shared.messaging.port import Postpone

_MAX_RECAP_DELAY: Final = timedelta(hours=24)
"""A recap that could not be sent for this long would be out of place."""
_MIN_RETRY_DELAY: Final = timedelta(seconds=2)
_MAX_RETRY_DELAY: Final = timedelta(minutes=1)

_Send: TypeAlias = Callable[[UnitOfWork, Conversation, Order], Awaitable[None]]


class _NoRecap(Exception):
    """The basket lacks something, such as an address or a courier, that only a turn can ask for."""


@dataclass(frozen=True, slots=True)
class DealFollowUp:
    """Handles ``order.deal``. It reads only the basket's present state, so it can run any time."""

    uow: UnitOfWorkFactory
    announcements: ChangeNotifier

    async def handle(self, claim: Claim) -> None:
        """Bring the chat in line with its basket.

        Raises:
            ClaimLost: another worker took over the task.
            Postpone: a recap is due, but the AI is answering or paused, or it is night.
        """
        try:
            await self._follow(claim, _send_recap)
        except _NoRecap:  # in a new transaction, because pricing has changed the basket in part
            await self._follow(claim, _send_basket)

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Call staff, because the customer waits for a message. The caller commits."""
        if conversation := await uow.conversations.find_by_order(_order_id(claim)):
            conversation.need_attention(Attention.NOT_DELIVERED, at=await uow.now())

    async def _follow(self, claim: Claim, send: _Send) -> None:
        async with self.uow(claim.tenant_id) as uow:
            conversation = await uow.conversations.find_by_order(_order_id(claim))
            if conversation is not None:
                basket = await find_basket(uow, conversation.customer_id)
                waiting = await uow.orders.find_with_waiting_deal(conversation.customer_id)
                is_waiting = waiting is not None
                await _notify_of_refusal(uow, conversation, _order_id(claim))
                await _notify_of_void_change(uow, conversation, _order_id(claim))
                if not is_waiting:
                    conversation.drop_attention(Attention.DEAL_WAITING)
                if is_waiting:
                    conversation.need_attention(Attention.DEAL_WAITING, at=await uow.now())
                elif basket is not None and await _is_return_due(uow, conversation, basket):
                    # The return enqueues this task again, which then sends the recap.
                    await return_conversation(uow, conversation, actor=PLATFORM, at=await uow.now())
                elif basket is not None and await _is_recap_due(uow, conversation, basket):
                    is_ended = await _end_needless_change(uow, conversation, basket)
                    if not is_ended:
                        await send(uow, conversation, basket)
            await uow.commit_task(claim)
        if conversation is not None:
            await self.announcements.conversation_changed(claim.tenant_id, conversation.id)


def _order_id(claim: Claim) -> OrderId:
    return OrderId(UUID(claim.key))


async def _notify_of_refusal(
    uow: UnitOfWork, conversation: Conversation, order_id: OrderId
) -> None:
    """Say that staff declined a placed order's deal. An approval is told as a correction is."""
    order = await uow.orders.get(order_id)
    since = order.recap_due_since
    if since is None or order.confirmed_at is None or since < order.confirmed_at:
        return
    if order.deal and order.deal.status is DealStatus.DECLINED and order.awaits_payment:
        language = await language_for(uow, conversation)
        text = f"{decision_line(order, language)}\n\n{order_text(order, language)}"
        await send_notification(uow, conversation, text, [])
        has_link = any(each.status.is_open for each in await uow.payments.of_order(order.id))
        if order.renews_link and order.can_expire and not has_link:
            await uow.tx.enqueue(instructions_task(order.id))
    order.drop_owed_recap()


async def _notify_of_void_change(
    uow: UnitOfWork, conversation: Conversation, basket_id: OrderId
) -> None:
    """Say what became of a correction whose order was paid, packed or corrected while it waited.

    One that she has agreed to becomes a request, if a request can hold it.
    """
    basket = await uow.orders.get(basket_id)
    if basket.is_open or not (basket.is_correction and basket.recap_due_since and basket.replaces):
        return
    basket.drop_owed_recap()
    order = await uow.orders.get(basket.replaces)
    is_cancelled = order.status is OrderStatus.CANCELLED  # which has its own notification
    if is_cancelled or (await uow.customers.get(conversation.customer_id)).blocked:
        return
    language = await language_for(uow, conversation)
    text = void_change_text(order, language)
    is_agreed = basket.approval_requested_at is not None and order.waiting_request is None
    if is_agreed and (request := request_from(basket, order, words="")):
        names = {each.variant_id: (each.name, True, each.unit) for each in basket.lines}
        with suppress(Conflict, Invalid, NotFound):  # as when the order has left the shop
            await file_request(uow, order, request, conversation.id)
            text = change_requested_text(order, names, language)
    await send_notification(uow, conversation, text, [])


async def _is_return_due(uow: UnitOfWork, conversation: Conversation, basket: Order) -> bool:
    """Check that deciding the deal is the last thing that staff did in a chat they typed in."""
    decided_at = basket.deal.decided_at if basket.deal else None
    if decided_at is None or basket.recap_due_since is None or not conversation.is_paused_by_phone:
        return False
    if conversation.attended_at is not None and conversation.attended_at > decided_at:
        return False
    await apply_mode(uow, conversation, at=await uow.now())
    return await is_mode_chosen(uow, conversation) and not conversation.is_assisted


async def _is_recap_due(uow: UnitOfWork, conversation: Conversation, basket: Order) -> bool:
    """Check that the customer is owed a recap whose yes the AI would take. Raises `Postpone`."""
    since = basket.recap_due_since
    now = await uow.now()
    if since is None or not basket.lines:
        return False
    await apply_mode(uow, conversation, at=now)
    customer = await uow.customers.get(conversation.customer_id)
    if conversation.owner is not Owner.AI or customer.blocked:
        return False  # the return to the AI enqueues this task again
    tenant = await uow.tenants.get(basket.tenant_id)
    if now - since > _MAX_RECAP_DELAY or tenant.awaits_review(since):
        basket.drop_owed_recap()
        if basket.deal is not None:  # the customer was promised the decision
            conversation.need_attention(Attention.NOT_DELIVERED, at=now)
        return False

    if conversation.first_unanswered_at or tenant.ai_paused_at:  # a turn may send it itself
        raise Postpone(_retry_delay(since, now))
    morning = after_quiet_hours(tenant, now)
    written_at = await uow.messages.last_customer_message_at(conversation.id, within=AWAKE_FOR)
    if morning > now and written_at is None:
        raise Postpone(morning - now)
    return True


def _retry_delay(since: datetime, now: datetime) -> timedelta:
    return min(max((now - since) / 10, _MIN_RETRY_DELAY), _MAX_RETRY_DELAY)


async def _end_needless_change(uow: UnitOfWork, conversation: Conversation, basket: Order) -> bool:
    """Drop a basket that a declined deal leaves as a copy of its order. Returns whether it did."""
    original = await uow.orders.get(basket.replaces) if basket.replaces else None
    if original is None or not is_copy(basket, original):
        return False
    language = await language_for(uow, conversation)
    decision = decision_line(basket, language)
    basket.cancel(actor=PLATFORM, reason="", at=await uow.now())
    await send_notification(
        uow, conversation, f"{decision}\n\n{cancelled_text(basket, language)}", []
    )
    return True


async def _send_recap(uow: UnitOfWork, conversation: Conversation, basket: Order) -> None:
    """Queue the recap with its open question, or make a correction that needs no yes.

    Raises `_NoRecap`.
    """
    if basket.open_lines:
        raise _NoRecap
    try:
        shown = await preview_order(uow, basket)
        corrected = await correct_unasked(uow, basket, notify=True)
    except (Conflict, Invalid, NotFound) as error:
        raise _NoRecap from error
    language = await language_for(uow, conversation)
    if corrected or basket.awaits_approval:
        waiting = "" if corrected else approval_line(basket, language)
        text = f"{decision_line(basket, language)}\n\n{waiting}".strip()
        await send_notification(uow, conversation, text, [])
        basket.drop_owed_recap()
        return
    recap = recap_text(basket, shown.repriced, language, shown.payment)
    text = f"{decision_line(basket, language)}\n\n{recap}"

    start = ""
    if len(text) > MAX_BODY_LENGTH:  # the buttons then go with the line that asks
        start, _, text = text.rpartition("\n")
    question = shown.question
    asking = MessagePart(body=text, choices=recap_buttons(question, language), question=question)
    reply_id = ReplyId(new_id())
    parts = [*text_parts(start), asking]
    await uow.sends.add(conversation, parts, kind=SendKind.NOTICE, reply_id=reply_id)
    basket.record_recap_reply(reply_id, shown.recap)
    conversation.enter_state(ConversationState.CHECKOUT)


async def _send_basket(uow: UnitOfWork, conversation: Conversation, basket: Order) -> None:
    """Tell the decision, and ask for the message with which the AI goes on to the recap."""
    language = await language_for(uow, conversation)
    tenant = await uow.tenants.get(basket.tenant_id)
    needs_address = basket.delivery is None and tenant.selling.shipping.delivers
    question = go_on_line(language, needs_address=needs_address)
    if basket.open_lines:
        question = open_lines_question(language)
    paragraphs = (decision_line(basket, language), basket_text(basket, language), question)
    await send_notification(uow, conversation, "\n\n".join(paragraphs), [])
    basket.drop_owed_recap()
    conversation.enter_state(ConversationState.ORDERING)
