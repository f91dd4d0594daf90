"""Who answers a chat: the AI, a person, or nobody while the AI is paused."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final

from commerce_agent.domain.entities.conversations.base import latest
from commerce_agent.domain.entities.conversations.inbox import InboxEntry
from commerce_agent.domain.entities.conversations.turns import TurnState
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.events.conversation_events import (
    ConversationAssisted,
    ConversationHandedOver,
    ConversationPaused,
    ConversationReturned,
    ConversationTakenOver,
)
from commerce_agent.domain.value_objects.conversation_state import (
    ConversationState,
    ConversationStatus,
    Owner,
)
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.pause_cause import PauseCause
from shared.kernel.errors import Conflict

_OF_WHOLE_SHOP: Final = (PauseCause.SHOP_PAUSE, PauseCause.MODEL_OUTAGE)
_OWNER_PRECEDENCE = {Owner.AI: 0, Owner.PAUSED: 1, Owner.PERSON: 2}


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


class Ownership(InboxEntry, TurnState):
    """The part of `Conversation` that passes it between the AI and staff."""

    owner: Owner = Owner.AI
    owner_epoch: int = 1
    """Incremented on each owner change. A reply drafted under an older epoch is never sent."""
    pause_cause: PauseCause | None = None
    pause_detail: str = ""
    """Who took it over, or why the AI handed it over."""
    owner_since: datetime | None = None
    ai_returns_at: datetime | None = None
    """The time at which the AI takes over again unless staff write more."""
    is_assisted: bool = False
    """True if its mode left it to staff at the last check. The AI is then never its owner."""
    handover: HandOver | None = None

    @property
    def owner_reason(self) -> str | None:
        return self.pause_cause and self.pause_cause.sentence(self.pause_detail)

    @property
    def is_hand_over_unanswered(self) -> bool:
        """Whether the AI handed it over and no member has dealt with it since."""
        if self.owner_since is None or self.pause_cause is not PauseCause.HANDED_OVER:
            return False
        return self.attended_at is None or self.attended_at < self.owner_since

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

    def take_over(self, *, actor: str, at: datetime, member: UserId | None = None) -> None:
        """Make staff the owner and, if unassigned, assign it to ``member``. Idempotent."""
        if self.assignee is None and member is not None:
            self.assign(member, self.team, actor=actor, at=at)
        self.trouble = None
        if self.owner is Owner.PERSON:
            return
        self._set_owner(Owner.PERSON, PauseCause.TAKEN_OVER, at, actor)
        self._record(
            ConversationTakenOver(
                **self._event_fields(at), actor=actor, owner_epoch=self.owner_epoch
            )
        )

    def hand_over(self, handover: HandOver, *, at: datetime) -> None:
        """Hand the conversation over to staff. The reason is stored until the next hand-over."""
        self._set_owner(Owner.PERSON, PauseCause.HANDED_OVER, at, handover.reason)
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
            self.pause_cause = PauseCause.TYPED_ON_PHONE
        if self.pause_cause is not PauseCause.MODEL_OUTAGE:
            self.trouble = None
        if self.owner is not Owner.AI:
            return
        cause = PauseCause.SHOP_PAUSE if whole_shop else PauseCause.TYPED_ON_PHONE
        self._set_owner(Owner.PAUSED, cause, at)
        self._record(
            ConversationPaused(
                **self._event_fields(at), owner_epoch=self.owner_epoch, whole_shop=whole_shop
            )
        )

    def pause_for_model(self, *, cause: str, at: datetime) -> None:
        """Pause the AI until the shop's model works again. Messages stay unanswered.

        A hand-over comes first, because programs call staff on that event.
        """
        self._set_owner(Owner.PERSON, PauseCause.HANDED_OVER, at, cause)
        self._record(
            ConversationHandedOver(
                **self._event_fields(at), reason=cause, owner_epoch=self.owner_epoch, is_outage=True
            )
        )
        self._set_owner(Owner.PAUSED, PauseCause.MODEL_OUTAGE, at)
        self.move(ConversationStatus.OPEN, actor=PLATFORM, at=at)
        self.waiting_since = self.waiting_since or at
        self._record(
            ConversationPaused(
                **self._event_fields(at), owner_epoch=self.owner_epoch, whole_shop=True, cause=cause
            )
        )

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

    def schedule_return_to_ai(self, at: datetime | None) -> None:
        """Set when the AI takes the chat back; ``None`` if it does not by itself."""
        self.ai_returns_at = at

    def _pause_for_mode(self, at: datetime) -> None:
        if self.waits_for_mode:
            return
        self._set_owner(Owner.PAUSED, PauseCause.ASSISTED, at)
        self.ai_returns_at = None
        self.end_incident()
        self._record(ConversationAssisted(**self._event_fields(at), owner_epoch=self.owner_epoch))

    def _set_owner(
        self, owner: Owner, cause: PauseCause | None, at: datetime, detail: str = ""
    ) -> None:
        self.owner = owner
        self.owner_since = at
        self.owner_epoch += 1
        self.pause_cause = cause
        self.pause_detail = detail

    def _absorb_ownership(self, gone: Ownership, *, owner_epoch: int) -> None:
        """Take the stronger owner. It reads ``attended_at``, so call it before that is merged."""
        stronger, weaker = sorted((self, gone), key=Ownership._owner_rank, reverse=True)
        owner_since = stronger.owner_since
        if stronger.is_hand_over_unanswered and weaker.attended_at:
            # A reply in the other chat does not answer this hand-over.
            owner_since = latest(owner_since, weaker.attended_at + timedelta.resolution)
        returns_at = stronger.ai_returns_at
        if weaker.owner is Owner.PERSON or weaker.is_paused_by_phone:
            # Staff have both chats, so the AI waits for both.
            returns_at = (
                returns_at and weaker.ai_returns_at and max(returns_at, weaker.ai_returns_at)
            )

        self.owner = stronger.owner
        self.owner_epoch = owner_epoch
        self.pause_cause = stronger.pause_cause
        self.pause_detail = stronger.pause_detail
        self.owner_since = owner_since
        self.ai_returns_at = returns_at
        self.is_assisted |= gone.is_assisted
        self.handover = stronger.handover or weaker.handover
        self.trouble = stronger.trouble or (weaker.trouble if self.owner is Owner.AI else None)

    def _owner_rank(self) -> tuple[int, bool]:
        """Rank staff over a pause over the AI. A tie goes to the chat that needs staff."""
        needs_staff = self.is_hand_over_unanswered or self.is_paused_by_phone
        return _OWNER_PRECEDENCE[self.owner], needs_staff
