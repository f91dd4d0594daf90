"""Answers to rating questions. Code reads them, so the model never takes one for a quantity."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.follow_up import FollowUp
from commerce_agent.domain.services.customer_texts.follow_ups import rating_reply
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.intents.rating import Rating, parse_rating
from commerce_agent.domain.services.text.message_text import RATING
from commerce_agent.domain.value_objects.ids import ReplyId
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
    shop = await uow.tenants.get(customer.tenant_id)
    line = rating_reply(
        language_of(customer.language, shop.language), is_poor=answer.rating.is_poor
    )
    await uow.sends.add(
        conversation,
        [MessagePart(body=line)],
        kind=SendKind.NOTICE,
        reply_id=ReplyId(new_id()),
    )
