"""What the AI's turns keep in a chat: counters, the stage of the sale, and failures."""

from datetime import datetime

from commerce_agent.domain.entities.conversations.base import ChatBase, earliest
from commerce_agent.domain.events.conversation_events import AnswerDelayed
from commerce_agent.domain.value_objects.conversation_state import ConversationState


class TurnState(ChatBase):
    """The part of `Conversation` that orders the AI's turns and counts their failures."""

    lease_epoch: int = 0
    """Fencing token, incremented when a worker takes the lease. Older holders cannot write."""
    inbound_seq: int = 0
    """Counter of customer messages. A draft made before the latest one is discarded."""
    out_seq: int = 0
    first_unanswered_at: datetime | None = None
    """Since when the AI owes a reply. It is in the future while quiet hours hold that back."""
    state: ConversationState = ConversationState.GREETING
    failed_turns: int = 0
    incident_since: datetime | None = None
    trouble: str | None = None

    def invalidate_drafts(self) -> None:
        """Invalidate drafts in progress because an unanswered message has changed."""
        self.inbound_seq += 1

    def next_send(self) -> int:
        """Return the next outbound sequence number. Messages are sent in this order."""
        self.out_seq += 1
        return self.out_seq

    def count_unanswered_from(self, oldest_waiting: datetime | None) -> None:
        """Count the wait from a message that an outage left open, or the end of quiet hours."""
        self.first_unanswered_at = oldest_waiting

    def enter_state(self, state: ConversationState) -> None:
        """Move to another step of the sale, which decides the agent's tools."""
        self.state = state

    def fail(self) -> int:
        """Count a failed turn and return the number of consecutive failures."""
        self.failed_turns += 1
        return self.failed_turns

    def delay(self, *, cause: str, at: datetime) -> bool:
        """Record that no model is available, and return whether this starts a new incident.

        The customer is notified once per incident.
        """
        is_new_incident = self.incident_since is None
        if is_new_incident:
            self.incident_since = at
        if is_new_incident or self.trouble != cause:
            self._record(AnswerDelayed(**self._event_fields(at), cause=cause))
        self.trouble = cause
        return is_new_incident

    def end_incident(self) -> None:
        """Record that a model answers again."""
        self.incident_since = None
        self.trouble = None

    def continue_incident(self, since: datetime | None) -> None:
        """Keep the incident that a return to the AI would have ended."""
        self.incident_since = since

    def _absorb_turns(self, gone: TurnState, *, sends: int, messages: int) -> None:
        self.out_seq += sends
        self.inbound_seq += messages
        self.first_unanswered_at = earliest(self.first_unanswered_at, gone.first_unanswered_at)
        if self.state is ConversationState.GREETING:  # the next turn corrects it from the orders
            self.state = gone.state

        self.failed_turns = max(self.failed_turns, gone.failed_turns)
        self.incident_since = earliest(self.incident_since, gone.incident_since)
