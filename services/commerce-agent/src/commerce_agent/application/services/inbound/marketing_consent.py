"""Marketing consent that customers give or withdraw with a keyword in the chat."""

from datetime import datetime
from uuid import uuid5

from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.intents.marketing_consent import SUBSCRIBED, UNSUBSCRIBED
from commerce_agent.domain.value_objects.ids import MessageId, ReplyId
from commerce_agent.domain.value_objects.marketing_consent import ConsentSource


async def apply_marketing_keyword(
    uow: UnitOfWork,
    conversation: Conversation,
    customer: Customer,
    message_id: MessageId,
    *,
    wanted: bool,
    sent_at: datetime,
    answered: bool,
) -> None:
    """Give (``wanted``) or withdraw consent, and confirm it if the message is ``answered``.

    A withdrawal always counts. Consent counts only if it can be confirmed and was not written
    before a withdrawal that arrived first.
    """
    if not wanted:
        customer.withdraw_marketing_consent(at=sent_at)
    elif answered and not customer.refused_marketing_after(sent_at):
        customer.opt_in(at=await uow.now())
        customer.give_marketing_consent(ConsentSource.CHAT, at=sent_at)
    else:
        return
    if answered:
        shop = await uow.tenants.get(customer.tenant_id)
        texts = SUBSCRIBED if wanted else UNSUBSCRIBED
        await uow.sends.add(
            conversation,
            [MessagePart(body=texts[language_of(customer.language, shop.language)])],
            kind=SendKind.NOTICE,
            reply_id=ReplyId(uuid5(message_id, "marketing")),
        )
