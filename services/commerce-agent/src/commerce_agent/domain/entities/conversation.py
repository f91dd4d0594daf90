"""The conversation entity. Each of its concerns is a class in `conversations`."""

from collections.abc import Iterable
from datetime import datetime
from uuid import UUID

from commerce_agent.domain.entities.conversations.agreement import Agreement
from commerce_agent.domain.entities.conversations.base import earliest, latest
from commerce_agent.domain.entities.conversations.earlier_messages import EarlierMessages
from commerce_agent.domain.entities.conversations.inbox import CUSTOMER
from commerce_agent.domain.entities.conversations.ownership import (
    Ownership,
)
from commerce_agent.domain.entities.conversations.reading import ReadingState
from commerce_agent.domain.events.conversation_events import (
    ConversationReplied,
    StayedSilent,
)
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus
from commerce_agent.domain.value_objects.ids import ReplyId, TurnId
from shared.kernel.errors import NotFound


class ConversationNotFound(NotFound):
    code = "conversation_not_found"
    message = "There is no such conversation."


class Conversation(Ownership, ReadingState, EarlierMessages, Agreement):
    """A chat with one customer on one channel. Call its methods only under the row lock.

    This class has the steps that change several concerns at once. New state gets its own object.
    """

    address: str
    """The WhatsApp address that replies are sent to."""
    redirected_at: datetime | None = None
    """When staff last changed the number. Earlier messages may be another person's."""
    objects_until: datetime | None = None
    """Until this time, a customer message reopens a resolved ticket."""

    @property
    def next_at(self) -> datetime | None:
        """The time of the next scheduled change: the end of a snooze or the return to the AI."""
        return min((at for at in (self.snoozed_until, self.ai_returns_at) if at), default=None)

    def record_inbound(self, *, sent_at: datetime, now: datetime) -> int:
        """Register a customer message that needs a reply and return its sequence number."""
        self.inbound_seq += 1
        self.unread += 1
        self.first_unanswered_at = earliest(self.first_unanswered_at, now)
        self.waiting_since = self.waiting_since or now
        self.move(ConversationStatus.OPEN, actor=CUSTOMER, at=now)
        self.record_activity(sent_at)
        return self.inbound_seq

    def settle(self, *, oldest_waiting: datetime | None) -> None:
        """Update the wait times after some messages were dealt with.

        ``first_unanswered_at`` never moves back before the last return to the AI, and only
        staff end the wait after a hand-over.
        """
        if not self.is_hand_over_unanswered:
            self.waiting_since = oldest_waiting
        if oldest_waiting is None:
            self.first_unanswered_at = None
        else:
            self.first_unanswered_at = max(
                oldest_waiting, self.first_unanswered_at or oldest_waiting
            )

    def reply(
        self,
        *,
        turn_id: TurnId,
        reply_id: ReplyId,
        part_count: int,
        lease_epoch: int,
        real: bool,
        at: datetime,
    ) -> None:
        """Record a reply committed under a lease, and end any incident.

        Only a ``real`` reply (not a fallback) resets the count of failed turns.
        """
        if real:
            self.failed_turns = 0
        self.unchecked_since = self.unchecked_since or at
        self.end_incident()
        self._record(
            ConversationReplied(
                **self._event_fields(at),
                turn_id=turn_id,
                reply_id=reply_id,
                bubbles=part_count,
                lease_epoch=lease_epoch,
                fence=self.lease_epoch,
            )
        )

    def stay_silent(self, *, turn_id: TurnId, message_ids: Iterable[UUID], at: datetime) -> None:
        """Record that a turn leaves these messages without a reply, and end any incident."""
        self.unchecked_since = self.unchecked_since or at
        self.end_incident()
        self._record(
            StayedSilent(**self._event_fields(at), turn_id=turn_id, message_ids=tuple(message_ids))
        )

    def attend(self, *, at: datetime) -> None:
        """Record that staff have dealt with everything so far."""
        self.attention = frozenset()
        self.attended_at = at
        self.promised_at = None
        self.end_agreement()
        self.mark_ending_checked()

    def close_as_private(self, *, actor: str, at: datetime) -> None:
        """Resolve the chat of a private contact, and leave nothing to answer, read or review."""
        self.attend(at=at)
        self.settle(oldest_waiting=None)
        self.mark_read()
        self.mark_reviewed()
        self.end_incident()
        self.end_personal_pause()
        self.finish_reading()
        self.move(ConversationStatus.RESOLVED, actor=actor, at=at)

    def await_objection(self, *, until: datetime) -> None:
        """Let the customer's next message reopen the ticket that was just resolved."""
        self.objects_until = until

    def end_objection_period(self) -> None:
        self.objects_until = None

    def use_address(self, address: str) -> None:
        """Send further messages to this address of the customer."""
        self.address = address

    def record_redirect(self, *, at: datetime) -> None:
        """Note that staff moved the chat to another number."""
        self.redirected_at = at

    def absorb(
        self, gone: Conversation, *, owner_epoch: int, sends: int, messages: int, at: datetime
    ) -> None:
        """Take in the same customer's other chat, from which ``sends`` and ``messages`` have moved.

        Where only one value can stay, such as the assignee, this chat's does.
        """
        self._absorb_ownership(gone, owner_epoch=owner_epoch)
        self._absorb_inbox_entry(gone, at=at)
        self._absorb_turns(gone, sends=sends, messages=messages)
        self._absorb_reading(gone)
        self._absorb_earlier_messages(gone)
        self._absorb_agreement(gone)

        self.last_message_at = latest(self.last_message_at, gone.last_message_at)
        self.redirected_at = latest(self.redirected_at, gone.redirected_at)
        self.objects_until = latest(self.objects_until, gone.objects_until)
