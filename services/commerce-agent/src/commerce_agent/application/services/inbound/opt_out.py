"""Opt-out and opt-in keywords sent by customers."""

from uuid import uuid5

from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.intents.opt_out import opt_confirmation_text
from commerce_agent.domain.value_objects.ids import MessageId, ReplyId


async def apply_opt_out_keyword(
    uow: UnitOfWork,
    conversation: Conversation,
    customer: Customer,
    message_id: MessageId,
    *,
    wanted: bool,
    answered: bool,
) -> None:
    """Record the customer's opt-in (``wanted``) or opt-out, and confirm it if ``answered``."""
    at = await uow.now()
    customer.opt_in(at=at) if wanted else customer.opt_out(at=at)
    if answered:
        shop = await uow.tenants.get(customer.tenant_id)
        line = opt_confirmation_text(language_of(customer.language, shop.language), wanted=wanted)
        await uow.sends.add(
            conversation,
            [MessagePart(body=line)],
            kind=SendKind.NOTICE,
            reply_id=ReplyId(uuid5(message_id, "wish")),
        )
