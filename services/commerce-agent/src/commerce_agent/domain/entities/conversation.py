"""Conversation entity: ownership, unanswered messages and failure state of one chat."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final, TypedDict
from uuid import UUID

from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.events.conversation_events import (
    AnswerDelayed,
    AttentionNeeded,
    ConversationAssigned,
    ConversationAssisted,
    ConversationHandedOver,
    ConversationMoved,
    ConversationPaused,
    ConversationReplied,
    ConversationReturned,
    ConversationTakenOver,
    StayedSilent,
)
from commerce_agent.domain.value_objects.conversation_state import (
    ConversationState,
    ConversationStatus,
    Owner,
)
from commerce_agent.domain.value_objects.ids import CustomerId, ReplyId, TurnId, UserId
from commerce_agent.domain.value_objects.pause_cause import PauseCause
from commerce_agent.domain.value_objects.text import optional_line
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from shared.channels.attention import Attention
from shared.kernel import limits
from shared.kernel.errors import Conflict, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import ChannelId, ConversationId, TenantId

CUSTOMER: Final = "customer"
"""The actor recorded for changes caused by a customer's message."""
_MAX_EARLIER_WAIT = timedelta(seconds=10)
_OF_WHOLE_SHOP: Final = (PauseCause.SHOP_PAUSE, PauseCause.MODEL_OUTAGE)
_OWNER_PRECEDENCE = {Owner.AI: 0, Owner.PAUSED: 1, Owner.PERSON: 2}


class ConversationNotFound(NotFound):
    code = "conversation_not_found"
    message = "There is no such conversation."


class NotOwnedByPerson(Conflict):
    code = "already_with_ai"
    message = "The AI already owns this conversation."


class ChatIsAssisted(Conflict):
    code = "chat_is_assisted"
    message = "The AI only assists in this chat. Change the AI mode of the number or the contact."


@dataclass(frozen=True, slots=True, kw_only=True)
class HandOver:
    """The reason and summary for a hand-over to staff, and the team that should take it."""

    reason: str
    summary: str
    team: str | None = None


@dataclass(eq=False, kw_only=True)
class Conversation(Aggregate):
    """A chat with one customer on one channel. Call its methods only under the row lock."""

    id: ConversationId
    tenant_id: TenantId
    channel_id: ChannelId
    customer_id: CustomerId
    address: str
    """The WhatsApp address that replies are sent to."""
    redirected_at: datetime | None = None
    """When staff last changed the number. Earlier messages may be another person's."""
    owner: Owner = Owner.AI
    owner_epoch: int = 1
    """Incremented on each owner change. A reply drafted under an older epoch is never sent."""
    owner_reason: str | None = None
    """A sentence for people. Rules use `pause_cause`."""
    is_assisted: bool = False
    """True if its mode left it to staff at the last check. The AI is then never its owner."""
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
    handover: HandOver | None = None
    last_message_at: datetime | None = None
    objects_until: datetime | None = None
    """Until this time, a customer message reopens a resolved ticket."""
    status: ConversationStatus = ConversationStatus.OPEN
    priority: TicketPriority = TicketPriority.NONE
    unread: int = 0
    """Number of customer messages since staff last opened the conversation."""
    waiting_since: datetime | None = None
    """Start of the customer's wait for any reply, from the AI or from staff."""
    assignee: UserId | None = None
    team: str = ""
    owner_since: datetime | None = None
    snoozed_until: datetime | None = None
    ai_returns_at: datetime | None = None
    """The time at which the AI takes over again unless staff write more."""
    attention: frozenset[Attention] = frozenset()
    """The reasons why it needs a person, even if the AI owns it and goes on answering."""
    attended_at: datetime | None = None
    """The last time at which staff replied, resolved it or returned it to the AI."""
    staff_wrote_at: datetime | None = None
    """When a person last wrote, on the phone or signed in. No program or automatic text counts."""
    promised_at: datetime | None = None
    """Since when the customer waits for an answer that the AI said staff would give."""
    agreed_at: datetime | None = None
    """Since when an order that the customer has agreed to waits for one more answer of theirs."""
    is_agreed_in_words: bool = False
    """True if only the chat's words show that order, so that it waits without a basket."""
    unchecked_since: datetime | None = None
    """The AI's first answer since staff, or the check of a quiet chat, last saw how it ends."""
    reads_ending: bool = False
    """True if its pending or last reading is that of a chat which the AI answered."""
    earlier_requested_at: datetime | None = None
    """When its messages from before the number was linked were asked for."""
    earlier_loaded: bool = False
    reviewed_at: datetime | None = None
    """The ``last_message_at`` at which it was last checked for a lost sale."""
    reading_due_at: datetime | None = None
    """When the agent reads its new messages. Until it has, the chat's proposals are outdated."""
    is_reading_asked: bool = False
    """True from a request of staff until its reading ends. One side's messages are then enough."""
    failed_readings: int = 0
    """The number of readings in a row that came to no result."""
    backlog_since: datetime | None = None
    """Since when a pause or a failure has kept it unread. The next reading goes back that far."""
    personal_since: datetime | None = None
    """When a reading found it personal. It reaches no model until staff decide."""

    def record_inbound(self, *, sent_at: datetime, now: datetime) -> int:
        """Register a customer message that needs a reply and return its sequence number."""
        self.inbound_seq += 1
        self.unread += 1
        self.first_unanswered_at = _earliest(self.first_unanswered_at, now)
        self.waiting_since = self.waiting_since or now
        self.move(ConversationStatus.OPEN, actor=CUSTOMER, at=now)
        self.record_activity(sent_at)
        return self.inbound_seq

    def mark_unread(self, *, now: datetime) -> None:
        """Show staff a message that the AI will not answer."""
        self.unread += 1
        self.move(ConversationStatus.OPEN, actor=CUSTOMER, at=now)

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

    def record_staff_message(self, written_at: datetime) -> None:
        self.staff_wrote_at = _latest(self.staff_wrote_at, written_at)

    def follow_agreement(self, *, is_new: bool, has_same_basket: bool, at: datetime) -> None:
        """Note an AI reply. A yes that placed nothing stays open as long as its basket."""
        if self.is_agreed_in_words and not is_new:
            return
        is_open = is_new or (has_same_basket and self.agreed_at is not None)
        self.agreed_at = at if is_open else None
        self.is_agreed_in_words = False

    def agree_in_words(self, *, at: datetime) -> None:
        """Note that the customer may expect an order. It stays open until one is placed."""
        self.agreed_at = at
        self.is_agreed_in_words = True

    def end_agreement(self) -> None:
        self.agreed_at = None
        self.is_agreed_in_words = False

    def mark_ending_checked(self) -> None:
        self.unchecked_since = None

    def choose_reading(self, *, of_ending: bool) -> None:
        self.reads_ending = of_ending

    def promise_answer(self, *, at: datetime) -> bool:
        """Record that staff owe the customer an answer. Returns False if they did already."""
        if self.promised_at and self.promised_at >= (self.attended_at or self.promised_at):
            return False
        self.promised_at = at
        return True

    @property
    def pause_cause(self) -> PauseCause | None:
        return PauseCause.of(self.owner_reason)

    @property
    def is_hand_over_unanswered(self) -> bool:
        """Whether the AI handed it over and no member has dealt with it since."""
        if self.owner_since is None or self.pause_cause is not PauseCause.HANDED_OVER:
            return False
        return self.attended_at is None or self.attended_at < self.owner_since

    def invalidate_drafts(self) -> None:
        """Invalidate drafts in progress because an unanswered message has changed."""
        self.inbound_seq += 1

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

    def record_activity(self, sent_at: datetime) -> None:
        """Update ``last_message_at``, the list's sort key, for a message in either direction."""
        self.last_message_at = max(sent_at, self.last_message_at or sent_at)

    def await_reading(self, *, at: datetime) -> None:
        """Outdate its proposals. The time always changes, so that a running reading notices."""
        self.reading_due_at = at + timedelta.resolution if at == self.reading_due_at else at

    def ask_for_reading(self, *, at: datetime) -> None:
        self.await_reading(at=at)
        self.is_reading_asked = True
        self.reads_ending = False

    def finish_reading(self) -> None:
        if self.reads_ending:
            self.mark_ending_checked()
        self.reading_due_at = None
        self.is_reading_asked = False
        self.failed_readings = 0
        self.backlog_since = None

    def fail_reading(self, *, max_count: int) -> None:
        self.failed_readings = min(self.failed_readings + 1, max_count)
        self.backlog_since = self.backlog_since or self.last_message_at

    def keep_backlog(self, *, now: datetime) -> None:
        """Note an overdue reading before it is moved, so that the next one goes back as far."""
        if self.reading_due_at is not None and self.reading_due_at < now:
            self.backlog_since = _earliest(self.backlog_since, self.reading_due_at)

    def pause_as_personal(self, *, at: datetime) -> None:
        self.personal_since = at

    def end_personal_pause(self) -> None:
        self.backlog_since = _earliest(self.backlog_since, self.personal_since)
        self.personal_since = None

    def request_earlier(self, *, at: datetime) -> None:
        self.earlier_requested_at = at

    def mark_earlier_loaded(self) -> None:
        self.earlier_loaded = True

    def awaits_earlier(self, now: datetime) -> bool:
        """Check whether the agent should wait for the chat's earlier messages."""
        if self.earlier_requested_at is None or self.earlier_loaded:
            return False
        return now - self.earlier_requested_at < _MAX_EARLIER_WAIT

    def mark_reviewed(self) -> None:
        self.reviewed_at = self.last_message_at

    def next_send(self) -> int:
        """Return the next outbound sequence number. Messages are sent in this order."""
        self.out_seq += 1
        return self.out_seq

    def take_over(self, *, actor: str, at: datetime, member: UserId | None = None) -> None:
        """Make staff the owner and, if unassigned, assign it to ``member``. Idempotent."""
        if self.assignee is None and member is not None:
            self.assign(member, self.team, actor=actor, at=at)
        self.trouble = None
        if self.owner is Owner.PERSON:
            return
        self._set_owner(Owner.PERSON, PauseCause.TAKEN_OVER.sentence(actor), at)
        self._record(
            ConversationTakenOver(
                **self._event_fields(at), actor=actor, owner_epoch=self.owner_epoch
            )
        )

    @property
    def is_paused_by_phone(self) -> bool:
        """True if only a message typed on the phone keeps the AI from answering."""
        return self.owner is Owner.PAUSED and self.pause_cause is PauseCause.TYPED_ON_PHONE

    @property
    def waits_for_shop_resume(self) -> bool:
        """Whether only the pause of the whole shop keeps the AI from answering."""
        return self.owner is Owner.PAUSED and self.pause_cause is PauseCause.SHOP_PAUSE

    @property
    def waits_for_mode(self) -> bool:
        """True if its mode paused the AI, and no member has taken it over."""
        return self.pause_cause is PauseCause.ASSISTED

    def assist(self, *, at: datetime, until: datetime | None) -> None:
        """Leave the chat to staff because of its mode. A member who holds it keeps it."""
        self.is_assisted = True
        if self.owner is Owner.AI or self.pause_cause in _OF_WHOLE_SHOP:
            self._pause_for_mode(at)
        if self.waits_for_mode:
            self.ai_returns_at = until

    def end_assisting(self) -> None:
        """Allow a return to the AI."""
        self.is_assisted = False

    def _pause_for_mode(self, at: datetime) -> None:
        if self.waits_for_mode:
            return
        self._set_owner(Owner.PAUSED, PauseCause.ASSISTED.sentence(), at)
        self.ai_returns_at = None
        self.end_incident()
        self._record(ConversationAssisted(**self._event_fields(at), owner_epoch=self.owner_epoch))

    def pause(self, *, at: datetime, whole_shop: bool = False) -> None:
        """Pause the AI because staff typed on the phone, or because the whole shop paused it.

        The owner changes only if it is the AI. Once staff have typed, resuming the shop's AI does
        not take the conversation from them, and neither does the end of a model's outage.
        """
        if self.is_assisted and self.waits_for_mode:
            return
        if self.waits_for_mode and not whole_shop:
            self.owner_since = at  # so that the pause ends if the text proves to be automatic
        if self.pause_cause in (*_OF_WHOLE_SHOP, PauseCause.ASSISTED) and not whole_shop:
            self.owner_reason = PauseCause.TYPED_ON_PHONE.sentence()
        if self.pause_cause is not PauseCause.MODEL_OUTAGE:
            self.trouble = None
        if self.owner is not Owner.AI:
            return
        cause = PauseCause.SHOP_PAUSE if whole_shop else PauseCause.TYPED_ON_PHONE
        self._set_owner(Owner.PAUSED, cause.sentence(), at)
        self._record(
            ConversationPaused(
                **self._event_fields(at), owner_epoch=self.owner_epoch, whole_shop=whole_shop
            )
        )

    def pause_for_model(self, *, cause: str, at: datetime) -> None:
        """Pause the AI until the shop's model works again. Messages stay unanswered.

        A hand-over comes first, because programs call staff on that event.
        """
        self._set_owner(Owner.PERSON, PauseCause.HANDED_OVER.sentence(cause), at)
        self._record(
            ConversationHandedOver(
                **self._event_fields(at), reason=cause, owner_epoch=self.owner_epoch, is_outage=True
            )
        )
        self._set_owner(Owner.PAUSED, PauseCause.MODEL_OUTAGE.sentence(), at)
        self.move(ConversationStatus.OPEN, actor=PLATFORM, at=at)
        self.waiting_since = self.waiting_since or at
        self._record(
            ConversationPaused(
                **self._event_fields(at), owner_epoch=self.owner_epoch, whole_shop=True, cause=cause
            )
        )

    def keep_waiting_for_staff(self) -> None:
        """Show the conversation as needing a person even after its return, with no new alert."""
        self.attention |= {Attention.NOT_ANSWERED}

    def return_to_ai(self, *, actor: str, at: datetime, note: str = "") -> None:
        """Return the conversation to the AI, resetting its failure state and wait time.

        ``note`` tells the AI what happened in the meantime. An assisted chat stays paused.

        Raises:
            NotOwnedByPerson: the AI has it already.
        """
        if self.owner is Owner.AI:
            raise NotOwnedByPerson
        if self.is_assisted:
            self._pause_for_mode(at)
            return
        self._set_owner(Owner.AI, None, at)
        self.ai_returns_at = None
        self.failed_turns = 0
        self.incident_since = None
        self.trouble = None
        if self.first_unanswered_at is not None:
            self.first_unanswered_at = at
        self._record(
            ConversationReturned(
                **self._event_fields(at), actor=actor, owner_epoch=self.owner_epoch, note=note
            )
        )

    def hand_over(self, handover: HandOver, *, at: datetime) -> None:
        """Hand the conversation over to staff. The reason is stored until the next hand-over."""
        self._set_owner(Owner.PERSON, PauseCause.HANDED_OVER.sentence(handover.reason), at)
        self.move(ConversationStatus.OPEN, actor=PLATFORM, at=at)
        self.waiting_since = self.waiting_since or at
        self.handover = handover
        self.state = ConversationState.SUPPORT
        self.first_unanswered_at = None
        self._record(
            ConversationHandedOver(
                **self._event_fields(at), reason=handover.reason, owner_epoch=self.owner_epoch
            )
        )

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

    def assign(self, assignee: UserId | None, team: str, *, actor: str, at: datetime) -> None:
        """Set or clear the assignee and the team. Raises `BadText`."""
        wanted = (assignee, optional_line(team, field="team", longest=limits.TEAM))
        if wanted == (self.assignee, self.team):
            return
        self.assignee, self.team = wanted
        self._record(
            ConversationAssigned(
                **self._event_fields(at), actor=actor, assignee=assignee, team=self.team
            )
        )

    @property
    def next_at(self) -> datetime | None:
        """The time of the next scheduled change: the end of a snooze or the return to the AI."""
        return min((at for at in (self.snoozed_until, self.ai_returns_at) if at), default=None)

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

    def fail(self) -> int:
        """Count a failed turn and return the number of consecutive failures."""
        self.failed_turns += 1
        return self.failed_turns

    def reply(
        self,
        *,
        turn_id: TurnId,
        reply_id: ReplyId,
        bubbles: int,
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
                bubbles=bubbles,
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

    def enter_state(self, state: ConversationState) -> None:
        """Move to another step of the sale, which decides the agent's tools."""
        self.state = state

    def mark_read(self, *, except_last: int = 0) -> None:
        self.unread = min(self.unread, except_last)

    def uncount_unread(self) -> None:
        """Take back the count of a stub, because the message that replaces it is counted again."""
        self.unread = max(self.unread - 1, 0)

    def prioritise(self, priority: TicketPriority) -> None:
        self.priority = priority

    def start_resolved(self) -> None:
        """Keep a chat that has no message yet out of the inbox. There is no event."""
        self.status = ConversationStatus.RESOLVED

    def schedule_return_to_ai(self, at: datetime | None) -> None:
        """Set when the AI takes the chat back; ``None`` if it does not by itself."""
        self.ai_returns_at = at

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

    def follow_customer(self, customer_id: CustomerId) -> None:
        """Belong to the customer that its own was merged into."""
        self.customer_id = customer_id

    def move_promise(self, next_asked_at: datetime | None) -> None:
        """Count the promised answer from the next open question; ``None`` ends the promise."""
        self.promised_at = next_asked_at

    def count_unanswered_from(self, oldest_waiting: datetime | None) -> None:
        """Count the wait from a message that an outage left open, or the end of quiet hours."""
        self.first_unanswered_at = oldest_waiting

    def continue_incident(self, since: datetime | None) -> None:
        """Keep the incident that a return to the AI would have ended."""
        self.incident_since = since

    def absorb(self, gone: Conversation, *, owner_epoch: int, sends: int, messages: int) -> None:
        """Take in the same customer's other chat, from which ``sends`` and ``messages`` have moved.

        The stronger owner wins: staff, then paused, then AI.
        """
        stronger = max(self, gone, key=lambda chat: _OWNER_PRECEDENCE[chat.owner])
        self.owner = stronger.owner
        self.owner_reason = stronger.owner_reason
        self.is_assisted = self.is_assisted or gone.is_assisted
        self.owner_since = stronger.owner_since
        self.ai_returns_at = stronger.ai_returns_at
        self.owner_epoch = owner_epoch
        self.assignee = self.assignee or gone.assignee

        self.out_seq += sends
        self.inbound_seq += messages
        self.unread += gone.unread
        if self.reviewed_at:
            self.reviewed_at = gone.reviewed_at and min(self.reviewed_at, gone.reviewed_at)
        self.redirected_at = _latest(self.redirected_at, gone.redirected_at)
        self.personal_since = _earliest(self.personal_since, gone.personal_since)
        self.backlog_since = _earliest(self.backlog_since, gone.backlog_since)

        self.first_unanswered_at = _earliest(self.first_unanswered_at, gone.first_unanswered_at)
        self.waiting_since = _earliest(self.waiting_since, gone.waiting_since)
        self.attention |= gone.attention
        self.agreed_at = _latest(self.agreed_at, gone.agreed_at)
        self.is_agreed_in_words |= gone.is_agreed_in_words
        self.unchecked_since = _earliest(self.unchecked_since, gone.unchecked_since)
        self.reads_ending |= gone.reads_ending and self.reading_due_at is None
        self.staff_wrote_at = _latest(self.staff_wrote_at, gone.staff_wrote_at)
        self.attended_at = _latest(self.attended_at, gone.attended_at)
        if promised_at := _earliest(self.promised_at, gone.promised_at):
            self.promised_at = _latest(promised_at, self.attended_at)

    def _set_owner(self, owner: Owner, reason: str | None, at: datetime) -> None:
        self.owner = owner
        self.owner_since = at
        self.owner_epoch += 1
        self.owner_reason = reason

    def _event_fields(self, at: datetime) -> _EventFields:
        return {"tenant_id": self.tenant_id, "occurred_at": at, "conversation_id": self.id}


class _EventFields(TypedDict):
    """Fields common to all conversation events."""

    tenant_id: TenantId
    occurred_at: datetime
    conversation_id: ConversationId


def _earliest(*times: datetime | None) -> datetime | None:
    return min(filter(None, times), default=None)


def _latest(*times: datetime | None) -> datetime | None:
    return max(filter(None, times), default=None)
