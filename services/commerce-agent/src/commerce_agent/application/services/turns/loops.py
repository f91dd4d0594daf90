"""Recognises a loop with another machine: repetition without progress."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import groupby, takewhile
from typing import Final

from commerce_agent.application.ports.turns.shop_agent import HistoryMessage
from commerce_agent.application.ports.turns.store import TurnSnapshot
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.conversations.ownership import HandOver
from commerce_agent.domain.services.reply_check.amounts import find_amounts
from commerce_agent.domain.services.text.message_text import as_typed, image_of_message
from commerce_agent.domain.services.text.repetition import Wording
from commerce_agent.domain.services.turn_rules import LOOP_WINDOW

_LOOP_SCORE: Final = 10
"""Five repeated sentences in a row, or ten short texts."""
_MIN_REPLIES: Final = 5
"""Fewer replies cannot reach that score."""
_ECHO: Final = " the shop's last reply "
"""Replaces a reply that a message repeats, so that all such messages read alike."""
_MIN_ECHO_LENGTH: Final = 15


@dataclass(frozen=True, slots=True)
class _Burst:
    """The customer's messages between two replies."""

    at: datetime
    repetition: int


async def hand_over_for_loop(
    uow: UnitOfWork,
    conversation: Conversation,
    snapshot: TurnSnapshot,
    history: Sequence[HistoryMessage],
) -> HandOver | None:
    """Return a hand-over if the messages repeat and the replies have brought nothing new."""
    if snapshot.open_turn is not None or snapshot.recent_replies < _MIN_REPLIES:
        return None
    messages = _recent_messages(snapshot, history)
    since = repeating_since(messages)
    if since is None or _has_new_amount(messages, since, snapshot.tenant.currency):
        return None
    if await uow.turns.has_new_facts(conversation.id, since=since, within=LOOP_WINDOW):
        return None
    summary = "The same messages keep coming: perhaps a machine is writing."
    return HandOver(reason="too_many_replies", summary=summary)


def repeating_since(messages: Sequence[HistoryMessage]) -> datetime | None:
    """Return when the latest repetitions began, if there are enough in a row for a loop."""
    score = 0
    for burst in reversed(list(_bursts(messages))):
        if not burst.repetition:
            break
        score += burst.repetition
        if score >= _LOOP_SCORE:
            return burst.at
    return None


def _recent_messages(
    snapshot: TurnSnapshot, history: Sequence[HistoryMessage]
) -> list[HistoryMessage]:
    """Return the window's messages since staff last took part, the unanswered ones included."""
    without_staff = takewhile(lambda message: message.by in ("customer", "ai"), reversed(history))
    recent = [message for message in without_staff if snapshot.now - message.at < LOOP_WINDOW]
    unanswered = (
        HistoryMessage(
            by="customer",
            text=as_typed(message.content_type, message.body, message.content),
            at=message.sent_at,
            picture=image_of_message(message.content_type, message.content),
        )
        for message in snapshot.waiting
    )
    return [*reversed(recent), *unanswered]


def _bursts(messages: Sequence[HistoryMessage]) -> Iterator[_Burst]:
    earlier: list[Wording] = []
    echoed = ""
    for author, group in groupby(messages, lambda message: message.by):
        burst = list(group)
        if author != "customer":
            echoed = burst[-1].text if len(burst[-1].text) >= _MIN_ECHO_LENGTH else ""
            continue

        texts = (message.text for message in burst)
        wordings = [Wording.of(text.replace(echoed, _ECHO) if echoed else text) for text in texts]
        scores = [wording.repetition(earlier) for wording in wordings]
        score = max(scores) if all(scores) else 0
        if any(message.picture for message in burst):  # the images may differ
            score //= 2
        yield _Burst(burst[0].at, score)
        earlier += wordings


def _has_new_amount(messages: Sequence[HistoryMessage], since: datetime, currency: str) -> bool:
    """Check for a newly named price or total. A small catalogue's prices need no tool."""
    before: set[object] = set()
    after: set[object] = set()
    for message in messages:
        named = after if message.by == "ai" and message.at > since else before
        amounts = find_amounts(message.text, currency)
        named.update(amount.value for amount in amounts if not amount.is_bare)
    return bool(after - before)
