"""The notice that confirms a placed order and says how to pay."""

from collections.abc import Sequence
from datetime import timedelta
from typing import Final

from commerce_agent.application.ports.conversations.notification_store import (
    NotificationSource,
    NotificationSubject,
    WaitingNotification,
)
from commerce_agent.application.services.deadlines.outages import add_unannounced_time
from commerce_agent.application.services.notifications.customer_notification import (
    CustomerNotification,
    queue_notification,
)
from commerce_agent.application.services.notifications.message_parts import text_parts, with_images
from commerce_agent.application.services.notifications.send import (
    current_instructions,
)
from commerce_agent.application.tasks import instructions_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.customer_texts.orders import (
    placed_text,
)
from commerce_agent.domain.services.customer_texts.payments import (
    PaymentInstructions,
)
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.ids import ReplyId
from shared.channels.attention import Attention

_ENDING_LIFETIME: Final = timedelta(hours=1)
"""The words after a confirmation cannot be checked, so they wait only as long as a reply."""


async def announce_placed(
    uow: UnitOfWork,
    conversation: Conversation,
    language: str,
    *,
    then: str = "",
    reply_id: ReplyId | None = None,
) -> bool:
    """Confirm each order placed in this chat and not yet announced. Returns whether there was one.

    ``then`` ends the same message, and is sent only with a confirmation. The notification answers
    the customer's own yes, so it ignores quiet hours and opt-outs. The caller holds the
    conversation's lock and commits.
    """
    orders = []
    for each in await uow.sends.unannounced_orders(conversation):
        if each.is_queued and conversation.owner is Owner.AI:
            continue  # a queued reply is dropped only when the owner changes
        order = await uow.orders.get(each.order_id)
        tenant = await uow.tenants.get(order.tenant_id)
        if tenant.awaits_review(order.confirmed_at):
            continue  # it may have been announced and paid since the backup
        await add_unannounced_time(uow, order, at=await uow.now())
        orders.append(order)
    if orders:
        notification = await _write_confirmation(uow, orders, language, then)
        await queue_notification(uow, conversation, notification, reply_id=reply_id)

    for order in orders:
        if await _has_lost_link(uow, order):
            await uow.tx.enqueue(instructions_task(order.id))
    return bool(orders)


async def _has_lost_link(uow: UnitOfWork, order: Order) -> bool:
    """Check that the order has had links or codes, and that all have closed."""
    payments = await uow.payments.of_order(order.id) if order.needs_link else ()
    closings = [payment.closes_at for payment in payments if payment.is_issued]
    return bool(closings) and max(closings) <= await uow.now()


async def mark_reply_as_confirmation(
    uow: UnitOfWork, conversation: Conversation, order: Order, language: str
) -> None:
    """Make the waiting AI reply that confirms an order a notice, which is checked as it leaves."""
    confirmation, _ = await _confirmation(uow, order, language)
    replies = await uow.order_notifications.unchecked_replies(conversation.id)
    for reply_id, text in replies.items():
        if confirmation in text:
            own_words = "\n\n".join(part.strip() for part in text.split(confirmation)).strip()
            notification = await _write_confirmation(uow, [order], language, own_words)
            await uow.order_notifications.record(reply_id, notification.record)


async def send_confirmation(
    uow: UnitOfWork, conversation: Conversation, order: Order, language: str
) -> None:
    """Confirm an order that staff have accepted. A task sends its link, if it needs one."""
    notification = await _write_confirmation(uow, [order], language)
    await queue_notification(uow, conversation, notification)
    if order.needs_link:
        await uow.tx.enqueue(instructions_task(order.id))


async def rewrite_confirmation(
    uow: UnitOfWork, conversation: Conversation, waiting: WaitingNotification
) -> CustomerNotification | None:
    """Confirm again the orders that have not been paid or ended, which have their own notices."""
    source = waiting.record.source
    orders = [await uow.orders.get(order_id) for order_id in source.order_ids]
    statuses = source.details["statuses"]
    unmoved = [
        order for order, status in zip(orders, statuses, strict=True) if order.status == status
    ]

    now = await uow.now()
    then = source.details["then"]
    if then and now - waiting.queued_at > _ENDING_LIFETIME:
        then = ""
        conversation.need_attention(Attention.NOT_DELIVERED, at=now)

    if not (unmoved or then):
        return None
    return await _write_confirmation(uow, unmoved, source.details["language"], then)


async def _write_confirmation(
    uow: UnitOfWork, orders: Sequence[Order], language: str, then: str = ""
) -> CustomerNotification:
    texts = []
    images = []
    has_instructions = False
    for order in orders:
        text, instructions = await _confirmation(uow, order, language)
        texts.append(text)
        images += [instructions.image] if instructions and instructions.image else []
        has_instructions |= instructions is not None
    parts = with_images(text_parts("\n\n".join((*texts, then)).strip()), images)

    statuses = [order.status.value for order in orders]
    details = {"language": language, "then": then, "statuses": statuses}
    source = NotificationSource(
        NotificationSubject.CONFIRMATION, tuple(order.id for order in orders), details
    )
    return CustomerNotification(source, parts, has_instructions)


async def _confirmation(
    uow: UnitOfWork, order: Order, language: str
) -> tuple[str, PaymentInstructions | None]:
    """Return the text that confirms a placed order, and the instructions in it."""
    tenant = await uow.tenants.get(order.tenant_id)
    now = await uow.now()
    payments = await uow.payments.of_order(order.id)
    proofs = await uow.payment_proofs.waiting_for(order)
    instructions = None if proofs else current_instructions(tenant, order, payments, language, now)
    steps = instructions.steps if instructions else ""
    zone = tenant.timezone
    address = tenant.profile.address
    text = placed_text(
        order, language, timezone=zone, now=now, steps=steps, proofs=proofs, shop_address=address
    )
    return text, instructions
