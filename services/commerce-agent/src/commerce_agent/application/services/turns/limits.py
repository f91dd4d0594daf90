"""Limits on a turn's duration, and the conditions that hand a conversation to staff."""

from dataclasses import dataclass
from datetime import timedelta

from commerce_agent.application.ports.turns.store import TurnSnapshot
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.conversations.ownership import HandOver
from commerce_agent.domain.services.turn_rules import MAX_MESSAGE_AGE


@dataclass(frozen=True, slots=True, kw_only=True)
class TurnLimits:
    """Time and rate limits of turns."""

    lease: timedelta = timedelta(seconds=30)
    deadline: timedelta = timedelta(seconds=90)
    turns_per_hour: int = 60

    def hand_over_reason(self, conversation: Conversation, scene: TurnSnapshot) -> HandOver | None:
        """Return the reason to hand over to staff instead of answering, if there is one."""
        since = conversation.first_unanswered_at
        if since is not None and scene.now - since > MAX_MESSAGE_AGE:
            return HandOver(
                reason=conversation.trouble or "too_old",
                summary="The customer has been waiting for more than two hours.",
            )
        if scene.open_turn is not None:  # a turn in progress may finish
            return None
        if scene.recent_turns >= self.turns_per_hour:
            return HandOver(
                reason="too_many_turns",
                summary=f"This customer has used up {self.turns_per_hour} answers within an hour.",
            )
        return None
