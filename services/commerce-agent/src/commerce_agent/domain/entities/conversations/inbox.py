"""A chat as staff see it in the inbox: its status, its assignee, and what it waits for."""

from datetime import datetime
from typing import Final

from commerce_agent.domain.entities.conversations.base import ChatBase, earliest, latest
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.events.conversation_events import (
    AttentionNeeded,
    ConversationAssigned,
    ConversationMoved,
)
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.text import optional_line
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from shared.channels.attention import Attention
from shared.kernel import limits

CUSTOMER: Final = "customer"
"""The actor recorded for changes caused by a customer's message."""


class InboxEntry(ChatBase):
    """The part of `Conversation` that organises the work of staff."""

    status: ConversationStatus = ConversationStatus.OPEN
    snoozed_until: datetime | None = None
    priority: TicketPriority = TicketPriority.NONE
    assignee: UserId | None = None
    team: str = ""
    unread: int = 0
    """Number of customer messages since staff last opened the conversation."""
    waiting_since: datetime | None = None
    """Start of the customer's wait for any reply, from the AI or from staff."""
    attention: frozenset[Attention] = frozenset()
    """The reasons why it needs a person, even if the AI owns it and goes on answering."""
    attended_at: datetime | None = None
    """The last time at which staff replied, resolved it or returned it to the AI."""
    staff_wrote_at: datetime | None = None
    """When a person last wrote, on the phone or signed in. No program or automatic text counts."""
    promised_at: datetime | None = None
    """Since when the customer waits for an answer that the AI said staff would give."""

    def move(
        self, status: ConversationStatus, *, actor: str, at: datetime, until: datetime | None = None
    ) -> None:
        """Change the status. For a snooze, ``until`` is the time at which it ends."""
        wake_at = until if status is ConversationStatus.SNOOZED else None
        if (status, wake_at) == (self.status, self.snoozed_until):
            return
        before = self.status
        self.status = status
        self.snoozed_until = wake_at
        self._record(
            ConversationMoved(
                **self._event_fields(at),
                actor=actor,
                before=before.value,
                after=status.value,
                until=wake_at,
            )
        )

    def start_resolved(self) -> None:
        """Keep a chat that has no message yet out of the inbox. There is no event."""
        self.status = ConversationStatus.RESOLVED

    def prioritise(self, priority: TicketPriority) -> None:
        self.priority = priority

    def assign(self, assignee: UserId | None, team: str, *, actor: str, at: datetime) -> None:
        """Set or clear the assignee and the team. Raises `BadText`."""
        wanted = (assignee, optional_line(team, field="team", max_length=limits.TEAM))
        if wanted == (self.assignee, self.team):
            return
        self.assignee, self.team = wanted
        self._record(
            ConversationAssigned(
                **self._event_fields(at), actor=actor, assignee=assignee, team=self.team
            )
        )

    def mark_unread(self, *, now: datetime) -> None:
        """Show staff a message that the AI will not answer."""
        self.unread += 1
        self.move(ConversationStatus.OPEN, actor=CUSTOMER, at=now)

    def mark_read(self, *, except_last: int = 0) -> None:
        self.unread = min(self.unread, except_last)

    def uncount_unread(self) -> None:
        """Take back the count of a stub, because the message that replaces it is counted again."""
        self.unread = max(self.unread - 1, 0)

    def need_attention(self, reason: Attention, *, at: datetime) -> None:
        """Show the conversation as needing a person, and alert staff unless the reason is known."""
        self.move(ConversationStatus.OPEN, actor=PLATFORM, at=at)
        if reason in self.attention:
            return
        self.attention |= {reason}
        self._record(AttentionNeeded(**self._event_fields(at), reason=reason.value))

    def drop_attention(self, reason: Attention) -> None:
        """Remove a reason that no longer holds."""
        self.attention -= {reason}

    def keep_waiting_for_staff(self) -> None:
        """Show the conversation as needing a person even after its return, with no new alert."""
        self.attention |= {Attention.NOT_ANSWERED}

    def record_staff_message(self, written_at: datetime) -> None:
        self.staff_wrote_at = latest(self.staff_wrote_at, written_at)

    def start_reply_target(self, *, at: datetime) -> bool:
        """Record that staff owe the customer an answer. Returns False if they did already."""
        if self.promised_at and self.promised_at >= (self.attended_at or self.promised_at):
            return False
        self.promised_at = at
        return True

    def move_reply_target(self, next_asked_at: datetime | None) -> None:
        """Count the promised answer from the next open question; ``None`` ends the promise."""
        self.promised_at = next_asked_at

    def _absorb_inbox_entry(self, gone: InboxEntry, *, at: datetime) -> None:
        self._absorb_status(gone, at=at)
        self.priority = max(self.priority, gone.priority, key=list(TicketPriority).index)
        self.assignee = self.assignee or gone.assignee
        self.team = self.team or gone.team

        self.unread += gone.unread
        self.waiting_since = earliest(self.waiting_since, gone.waiting_since)
        self.attention |= gone.attention
        self.staff_wrote_at = latest(self.staff_wrote_at, gone.staff_wrote_at)
        self.attended_at = latest(self.attended_at, gone.attended_at)
        # A reply in one chat does not keep a promise that was made in the other.
        if promised_at := earliest(self.promised_at, gone.promised_at):
            self.promised_at = latest(promised_at, self.attended_at)

    @property
    def _needs_reply(self) -> bool:
        is_waiting = self.waiting_since or self.attention or self.promised_at
        return self.status is ConversationStatus.OPEN and bool(is_waiting)

    def _absorb_status(self, gone: InboxEntry, *, at: datetime) -> None:
        """Take the other chat's status if staff would otherwise miss its work or its reminder."""
        keeps_snooze = gone.status is ConversationStatus.SNOOZED and not self._needs_reply
        if gone._needs_reply or keeps_snooze or self.status is ConversationStatus.RESOLVED:
            until = earliest(self.snoozed_until, gone.snoozed_until)
            self.move(gone.status, actor=PLATFORM, at=at, until=until)
