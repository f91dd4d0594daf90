"""Messages that code answers instead of the model: opt-outs, marketing consent and ratings.

Code reads a rating so that the model never takes it for a quantity.
"""

from dataclasses import dataclass
from datetime import datetime
from typing import Any
from uuid import uuid5

from commerce_agent.application.ports.conversations.message_store import (
    MessageResolution,
    NewMessage,
)
from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.services.inbound.stop_requests import (
    apply_stop_request,
    read_stop_request,
)
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.follow_up import FollowUp
from commerce_agent.domain.services.customer_texts.follow_ups import rating_reply
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.intents.keywords import (
    SUBSCRIBED,
    UNSUBSCRIBED,
    is_opt_in_keyword,
    is_subscribe_keyword,
    opt_confirmation_text,
)
from commerce_agent.domain.services.intents.rating import Rating, parse_rating
from commerce_agent.domain.services.text.message_text import RATING
from commerce_agent.domain.value_objects.customers.contact import ConsentSource, StopRequest
from commerce_agent.domain.value_objects.ids import MessageId, ReplyId
from shared.channels.events import MessageEvent
from shared.kernel.ids import new_id


@dataclass(frozen=True, slots=True)
class RatingAnswer:
    """A customer's message that answers a rating question."""

    question: FollowUp
    rating: Rating

    @property
    def content(self) -> dict[str, Any]:
        """What is added to the message's content."""
        return {RATING: {"score": self.rating.score, "comment": self.rating.comment}}


async def find_rating_answer(
    uow: UnitOfWork, conversation: Conversation, event: MessageEvent, *, sent_at: datetime
) -> RatingAnswer | None:
    """Check whether a message that is not stored yet answers a rating question."""
    if (rating := parse_rating(event.text)) is None:
        return None
    question = await uow.follow_ups.find_rating_question(
        conversation.id, sent_at=sent_at, reply_to=event.reply_to
    )
    return RatingAnswer(question, rating) if question else None


async def record_rating(
    uow: UnitOfWork,
    conversation: Conversation,
    customer: Customer,
    answer: RatingAnswer,
    *,
    with_reply: bool,
    now: datetime,
) -> None:
    """Store the rating. ``with_reply`` thanks the customer, and shows staff a poor rating."""
    answer.question.rate(answer.rating.score, at=now)
    if not with_reply:
        return
    if answer.rating.is_poor:
        conversation.mark_unread(now=now)
    if conversation.is_assisted:
        return
    shop = await uow.tenants.get(customer.tenant_id)
    line = rating_reply(
        language_of(customer.preferred_language, shop.language), is_poor=answer.rating.is_poor
    )
    await uow.sends.add(
        conversation, [MessagePart(body=line)], kind=SendKind.NOTICE, reply_id=ReplyId(new_id())
    )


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
    if answered and not conversation.is_assisted:
        shop = await uow.tenants.get(customer.tenant_id)
        line = opt_confirmation_text(
            language_of(customer.preferred_language, shop.language), wanted=wanted
        )
        await uow.sends.add(
            conversation,
            [MessagePart(body=line)],
            kind=SendKind.NOTICE,
            reply_id=ReplyId(uuid5(message_id, "wish")),
        )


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
    if answered and not conversation.is_assisted:
        shop = await uow.tenants.get(customer.tenant_id)
        texts = SUBSCRIBED if wanted else UNSUBSCRIBED
        await uow.sends.add(
            conversation,
            [MessagePart(body=texts[language_of(customer.preferred_language, shop.language)])],
            kind=SendKind.NOTICE,
            reply_id=ReplyId(uuid5(message_id, "marketing")),
        )


@dataclass(frozen=True, slots=True)
class Keywords:
    """What a message asks for by keyword. ``None`` means that it does not say."""

    wants_notifications: bool | None
    wants_marketing: bool | None
    rating: RatingAnswer | None
    stop: StopRequest | None = None

    @property
    def need_no_reply(self) -> bool:
        """Whether the message leaves nothing for the model to answer."""
        if self.stop is not None:
            return self.stop.is_whole_message
        is_bare_rating = self.rating is not None and not self.rating.rating.comment
        return is_bare_rating or (self.wants_notifications, self.wants_marketing) != (None, None)


async def read_keywords(
    uow: UnitOfWork,
    conversation: Conversation,
    customer: Customer,
    event: MessageEvent,
    *,
    sent_at: datetime,
) -> Keywords:
    """Read the keywords of a message that is not stored yet."""
    return Keywords(
        wants_notifications=(customer.opted_out and is_opt_in_keyword(event.text)) or None,
        wants_marketing=is_subscribe_keyword(event.text) or None,
        stop=read_stop_request(event),
        rating=await find_rating_answer(uow, conversation, event, sent_at=sent_at),
    )


async def apply_keywords(
    uow: UnitOfWork,
    conversation: Conversation,
    customer: Customer,
    message: NewMessage,
    keywords: Keywords,
    *,
    now: datetime,
) -> None:
    """Apply the keywords of a stored message, and confirm them."""
    answered = message.answered_how is MessageResolution.NOTHING_TO_ANSWER
    if keywords.stop is not None:
        await apply_stop_request(
            uow,
            conversation,
            customer,
            keywords.stop,
            message_id=message.id,
            text=message.body,
            sent_at=message.sent_at,
            resolution=message.answered_how,
        )
    elif keywords.wants_marketing:
        await apply_marketing_keyword(
            uow,
            conversation,
            customer,
            message.id,
            wanted=True,
            sent_at=message.sent_at,
            answered=answered,
        )
    elif keywords.wants_notifications:
        await apply_opt_out_keyword(
            uow, conversation, customer, message.id, wanted=True, answered=answered
        )
    if keywords.rating is not None:
        await record_rating(
            uow, conversation, customer, keywords.rating, with_reply=answered, now=now
        )
