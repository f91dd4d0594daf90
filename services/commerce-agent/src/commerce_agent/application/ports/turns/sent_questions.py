"""The questions that a customer has received, and which of them a message can answer."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final, Protocol

from commerce_agent.domain.value_objects.ids import ReplyId
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.questions import OpenQuestion, Question

MAX_RECAP_AGE: Final = timedelta(days=3)
"""The time for which a yes in the chat can place a recap's order. It spans a weekend."""
_REMEMBERED_FOR: Final = timedelta(hours=24)


class Answer(Protocol):
    """A customer's message."""

    @property
    def at(self) -> datetime: ...

    @property
    def reply_to(self) -> str | None:
        """The WhatsApp id of the message that it quotes."""
        ...


@dataclass(frozen=True, slots=True, kw_only=True)
class SentQuestion:
    """A question that a reply has left open."""

    question: OpenQuestion
    at: datetime
    """The time at which the last part of its reply was sent."""
    native_ids: tuple[str, ...]
    """The WhatsApp ids of the texts of the replies that end with this question."""
    superseded_at: datetime | None = None
    """The time of the shop's next statement or question. A later answer must quote this one."""

    def precedes(self, messages: Sequence[Answer]) -> bool:
        """Check that the messages were written after this question, and quote nothing else."""
        return bool(messages) and all(
            message.at > self.at and message.reply_to in (None, *self.native_ids)
            for message in messages
        )

    def is_answered_by(self, messages: Sequence[Answer]) -> bool:
        """Check that the messages directly follow this question, or quote it."""
        end = self.superseded_at
        follows = end is None or all(message.at < end for message in messages)
        quotes = any(message.reply_to is not None for message in messages)
        return self.precedes(messages) and (follows or quotes)


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingRecap(SentQuestion):
    """A recap that is still valid. Its times are those of the last reply that asked about it."""

    question: Question
    delivery: str = ""
    """The recap's delivery method, as a `DeliveryMethod` value."""
    address: str = ""
    """The delivery address shown in the recap."""
    note: str = ""
    """The order note shown in the recap."""
    reply_id: ReplyId | None = None
    payment_method: PaymentMethod | None = None
    shown_at: datetime | None = None
    """The time of the recap itself, which a later question about it does not move."""


def answered_question(
    questions: Sequence[SentQuestion], messages: Sequence[Answer]
) -> OpenQuestion | None:
    """Return the question to which the messages reply, whatever they say."""
    answered = (sent.question for sent in reversed(questions) if sent.is_answered_by(messages))
    return next(answered, None)


def last_recap(questions: Sequence[SentQuestion], now: datetime) -> Question | None:
    """Return the newest recap, if the customer can be expected to remember its terms."""
    recaps = [sent.question for sent in questions if isinstance(sent.question, Question)]
    if not recaps:
        return None
    shown_at = min(sent.at for sent in questions if sent.question == recaps[-1])
    return recaps[-1] if now - shown_at <= _REMEMBERED_FOR else None
