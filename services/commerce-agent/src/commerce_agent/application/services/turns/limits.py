"""How long a turn may take, and when a person should answer instead."""

from dataclasses import dataclass
from datetime import timedelta

from commerce_agent.application.ports.turn_snapshot import TurnSnapshot
from commerce_agent.domain.entities.conversation import Conversation, HandOver
from commerce_agent.domain.services.turn_rules import MAX_MESSAGE_AGE, MAX_REPLIES_PER_WINDOW
from llm_worker.domain.entities.llm_budget import LLMBudgetSpent


@dataclass(frozen=True, slots=True, kw_only=True)
class TurnLimits:
    """How long a turn may take and how many a customer may have."""

    lease: timedelta = timedelta(seconds=30)
    deadline: timedelta = timedelta(seconds=90)
    turns_per_hour: int = 60

    def refusal(self, conversation: Conversation, scene: TurnSnapshot) -> HandOver | None:
        """Why a person should answer this instead of the AI."""
        since = conversation.first_unanswered_at
        if since is not None and scene.now - since > MAX_MESSAGE_AGE:
            return HandOver(
                reason=conversation.trouble or "too_old",
                summary="The customer has been waiting for more than two hours.",
            )
        if scene.recent_replies >= MAX_REPLIES_PER_WINDOW:
            return HandOver(
                reason="too_many_replies",
                summary="Many replies in a few minutes: perhaps a machine is writing.",
            )
        if scene.open_turn is not None:  # what was begun is ended
            return None
        if scene.recent_turns >= self.turns_per_hour:
            return HandOver(
                reason="too_many_turns",
                summary=f"This customer has used up {self.turns_per_hour} answers within an hour.",
            )
        if scene.is_over_budget:
            return HandOver(
                reason=LLMBudgetSpent.code,
                summary="The shop's budget for models is spent until tomorrow.",
            )
        return None
