"""Sends notifications to customers without changing the conversation's owner."""

from dataclasses import replace

from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer, RecipientOptedOut
from commerce_agent.domain.services.text.splitting import split_message
from commerce_agent.domain.services.text.whatsapp_markup import to_whatsapp
from commerce_agent.domain.value_objects.ids import ReplyId
from shared.channels.choices import Choices
from shared.kernel.errors import Invalid
from shared.kernel.ids import SendId, new_id


class NothingToSend(Invalid):
    code = "nothing_to_send"
    message = "The text is empty."


async def notify(
    uow: UnitOfWork,
    conversation: Conversation,
    text: str,
    *,
    author: str | None,
    reply_id: ReplyId | None = None,
    choices: Choices | None = None,
    fallback: MessagePart | None = None,
) -> tuple[SendId, ...]:
    """Queue a notification in the conversation. The caller commits.

    Pass a deterministic ``reply_id`` to recognise the notification later. ``fallback`` is the
    template to send instead if the 24-hour window is closed.

    Raises:
        RecipientOptedOut: the customer has opted out of notifications.
        NothingToSend: the text is empty.
    """
    parts = split_into_parts(text)
    parts[-1] = replace(parts[-1], choices=choices)
    parts[0] = replace(parts[0], fallback=fallback)
    respect_opt_out(await uow.customers.get(conversation.customer_id))
    sent = await uow.sends.add(
        conversation,
        parts,
        kind=SendKind.NOTICE,
        reply_id=reply_id or ReplyId(new_id()),
        author=author,
    )
    return tuple(sent)


def respect_opt_out(customer: Customer) -> None:
    """Raise `RecipientOptedOut` if the customer may not be notified."""
    if not customer.accepts_notifications:
        raise RecipientOptedOut


def split_into_parts(text: str) -> list[MessagePart]:
    """Convert text to WhatsApp markup and split it into message parts. Raises `NothingToSend`."""
    parts = [MessagePart(body=body) for body in split_message(to_whatsapp(text))]
    if not parts:
        raise NothingToSend
    return parts
