"""Telling a customer something without answering them: whoever has the conversation keeps it."""

from commerce_agent.application.ports.send_store import MessagePart, SendKind
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer, RecipientOptedOut
from commerce_agent.domain.services.text.splitting import split_message
from commerce_agent.domain.services.text.whatsapp_markup import to_whatsapp
from commerce_agent.domain.value_objects.ids import ReplyId
from shared.kernel.errors import Invalid
from shared.kernel.ids import SendId, new_id


class NothingToSend(Invalid):
    """The text is empty."""

    code = "nothing_to_send"
    message = "The text is empty."


async def notify(
    uow: UnitOfWork,
    conversation: Conversation,
    text: str,
    *,
    author: str | None,
    reply_id: ReplyId | None = None,
) -> tuple[SendId, ...]:
    """Put it into the conversation's line, in the unit of work that the caller commits.

    ``reply_id`` is the notice's own name, where it must be known again.

    Raises:
        RecipientOptedOut: the customer has opted out of what they did not ask for.
        NothingToSend: the text is empty.
    """
    said = split_into_parts(text)
    respect_opt_out(await uow.customers.get(conversation.customer_id))
    sent = await uow.sends.add(
        conversation,
        said,
        kind=SendKind.NOTICE,
        reply_id=reply_id or ReplyId(new_id()),
        author=author,
    )
    return tuple(sent)


def respect_opt_out(customer: Customer) -> None:
    """Raises `RecipientOptedOut` if they have opted out."""
    if not customer.may_be_told:
        raise RecipientOptedOut


def split_into_parts(text: str) -> list[MessagePart]:
    """What somebody typed, in chat-sized pieces. Raises `NothingToSend`."""
    pieces = [MessagePart(body=body) for body in split_message(to_whatsapp(text))]
    if not pieces:
        raise NothingToSend
    return pieces
