"""Port for a consistent snapshot of everything that a turn needs from the database."""

from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

from commerce_agent.application.ports.conversations.message_store import PendingMessage
from commerce_agent.application.ports.turns.shop_agent import (
    AnyHandle,
    CustomerInfo,
    HistoryMessage,
    PendingRecap,
)
from commerce_agent.application.ports.turns.store import OpenTurn
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.tenant import Tenant


@dataclass(frozen=True, slots=True, kw_only=True)
class TurnSnapshot:
    """A conversation's state when a turn loads it."""

    now: datetime
    """The current time by the database's clock."""
    tenant: Tenant
    customer: CustomerInfo
    open_turn: OpenTurn | None
    waiting: tuple[PendingMessage, ...]
    """The unanswered messages, ordered by (WhatsApp time, inbox sequence)."""
    stamp: str
    """A version stamp that changes whenever the history does."""
    history: tuple[HistoryMessage, ...] | None
    """The latest messages, oldest first, without pending, revoked and unsent ones.

    ``None`` if the caller's stamp is still current.
    """
    handles: tuple[AnyHandle, ...]
    """The handles shown in this conversation, oldest first."""
    asked: PendingRecap | None
    """The recap awaiting confirmation, once all parts of its reply are sent."""
    recent_replies: int
    """The number of AI replies committed within the rate limit's window."""
    recent_turns: int
    """The number of this customer's turns in the last hour, across all channels."""
    is_over_budget: bool
    """True if the shop has spent today's model budget."""
    inbox_is_behind: bool = False
    """The shop has accepted events that are not stored yet."""


class TurnSnapshotReader(Protocol):
    """Reads turn snapshots of one tenant. Callers hold the conversation's lock."""

    async def read(
        self, conversation: Conversation, *, known_stamp: str | None, history: int
    ) -> TurnSnapshot:
        """Read a snapshot with up to ``history`` past messages. Raises `ConversationNotFound`."""
        ...

    async def sees_pictures(self, llm_config_name: str) -> bool:
        """Check whether this model configuration accepts images."""
        ...
