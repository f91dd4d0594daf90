"""Notifies a customer that their order is placed when the AI's reply does not."""

from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.services.notifications.how_to_pay import how_to_pay
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.services.customer_texts.orders import placed_text
from commerce_agent.domain.services.customer_texts.payment_instructions import payment_instructions
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.ids import ReplyId
from shared.kernel.ids import new_id


async def announce_placed(uow: UnitOfWork, conversation: Conversation, language: str) -> None:
    """Send number, total and way to pay of each order placed in this chat and not yet announced.

    The notification answers the customer's own confirmation, so it ignores quiet hours and
    opt-outs. The caller holds the conversation's lock and commits.
    """
    for each in await uow.sends.unannounced_orders(conversation):
        if each.is_queued and conversation.owner is Owner.AI:
            continue  # a queued reply is dropped only when the owner changes
        order = await uow.orders.get(each.order_id)
        tenant, now = await uow.tenants.get(order.tenant_id), await uow.now()
        timezone, settings = tenant.timezone, tenant.payment_settings
        parts = [placed_text(order, language, timezone=timezone, now=now)]
        images = []
        if direct := payment_instructions(order, settings, language, timezone=timezone, now=now):
            parts.append(direct.text)
            images = [direct.image] if direct.image else []
        for payment in await uow.payments.of_order(order.id):
            if payment.status.is_open and payment.is_issued:
                instructions = how_to_pay(order, payment, language, timezone=timezone, now=now)
                parts.append(instructions.text)
                images += [instructions.image] if instructions.image else []
        await send_notice(uow, conversation, "\n\n".join(parts), images)


async def send_notice(
    uow: UnitOfWork, conversation: Conversation, text: str, images: list[str]
) -> None:
    """Queue a text and the images at these media store paths."""
    await uow.sends.add(
        conversation,
        [
            MessagePart(body=text),
            *(MessagePart(media={"type": "image", "path": path}) for path in images),
        ],
        kind=SendKind.NOTICE,
        reply_id=ReplyId(new_id()),
    )
