"""Ports that store turns and their journals, and load what a turn needs.

Losing a cached history is harmless.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Protocol

from commerce_agent.application.ports.conversations.message_store import PendingMessage
from commerce_agent.application.ports.turns.background import Background
from commerce_agent.application.ports.turns.sent_questions import SentQuestion
from commerce_agent.application.ports.turns.shop_agent import (
    AnyHandle,
    CustomerInfo,
    HistoryMessage,
    JournalStep,
    PendingRecap,
    ShopFeatures,
    ToolResultStep,
)
from commerce_agent.application.ports.turns.small_catalogue import ListedVariant
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.conversations.ownership import HandOver
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.value_objects.ids import ReplyId, TurnId
from shared.kernel.ids import ConversationId, TenantId


class TurnOutcome(StrEnum):
    """The way in which a turn ended."""

    REPLIED = "replied"
    HANDED_OVER = "handed_over"
    SILENT = "silent"
    ANSWERED_BY_PERSON = "answered_by_person"
    NOTHING_LEFT = "nothing_left"
    """All of its messages were revoked or answered some other way."""


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenTurn:
    """A turn in progress."""

    id: TurnId
    discards: int


@dataclass(frozen=True, slots=True, kw_only=True)
class JournalEntry:
    """A journal step with its position. (turn, step, call) is the key of a tool's effect."""

    step: int
    call: int
    body: JournalStep


class TurnStore(Protocol):
    """Turns of one tenant. Callers hold the conversation's lock, unless a method takes it."""

    async def begin(
        self,
        conversation_id: ConversationId,
        *,
        llm_config_name: str,
        entries: Sequence[JournalEntry],
        lease_epoch: int,
    ) -> OpenTurn:
        """Create a turn with its first journal entries."""
        ...

    async def entries(self, turn_id: TurnId) -> list[JournalEntry]:
        """Return the turn's journal, in order."""
        ...

    async def append(
        self, turn_id: TurnId, entries: Sequence[JournalEntry], *, lease_epoch: int
    ) -> None: ...

    async def find_result(self, turn_id: TurnId, *, step: int, call: int) -> ToolResultStep | None:
        """Find the result of an effect that was already committed at this position."""
        ...

    async def has_new_facts(
        self, conversation_id: ConversationId, *, since: datetime, within: timedelta
    ) -> bool:
        """Check whether a tool has shown products, passages or an order's state for the first time.

        It compares the results after ``since`` with those ``within`` the time before it.
        """
        ...

    async def count_discard(self, turn_id: TurnId) -> None: ...

    async def end(
        self,
        turn_id: TurnId,
        outcome: TurnOutcome,
        *,
        reply_id: ReplyId | None = None,
        prompt_version: str | None = None,
        reason: str | None = None,
        summary: str | None = None,
    ) -> None: ...

    async def hand_over(self, chat: ConversationId, cause: HandOver, reply_id: ReplyId) -> None:
        """End the open turn with a hand-over. If none is open, store one without steps."""
        ...

    async def end_open(self, conversation_id: ConversationId, outcome: TurnOutcome) -> None:
        """End the open turn, if there is one."""
        ...

    async def show(self, conversation_id: ConversationId, handles: Sequence[AnyHandle]) -> None:
        """Store handles that were shown. An existing code keeps its meaning."""
        ...


@dataclass(frozen=True, slots=True, kw_only=True)
class TurnSnapshot:
    """A conversation's state when a turn loads it."""

    now: datetime
    """The current time by the database's clock."""
    tenant: Tenant
    features: ShopFeatures = field(default_factory=ShopFeatures)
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
    questions: tuple[SentQuestion, ...] = ()
    """The questions of the latest replies, oldest first."""
    recent_replies: int
    """The number of AI replies committed within `LOOP_WINDOW`."""
    recent_turns: int
    """The number of this customer's turns in the last hour, across all channels."""
    is_over_budget: bool
    """True if the shop has spent today's model budget."""
    inbox_is_behind: bool = False
    """The shop has accepted events that are not stored yet."""
    background: Background = field(default_factory=Background)
    has_mode: bool = False
    """The owner has made a choice for the number or the contact."""
    has_stale_state: bool = False
    """The conversation's state is not the one that follows from the basket and the orders."""


class TurnSnapshotReader(Protocol):
    """Reads turn snapshots of one tenant. Callers hold the conversation's lock."""

    async def read(
        self, conversation: Conversation, *, known_stamp: str | None, history: int
    ) -> TurnSnapshot:
        """Read a snapshot with up to ``history`` past messages. Raises `ConversationNotFound`."""
        ...

    async def is_demo_model(self, llm_config_name: str) -> bool:
        """Check whether this model configuration is the offline model."""
        ...

    async def catalogue(self, max_variants: int) -> tuple[ListedVariant, ...]:
        """List all that is on sale, or nothing if there are more variants."""
        ...

    async def accepts_audio(self, llm_config_name: str) -> bool:
        """Return whether the provider of this model transcribes voice notes."""
        ...

    async def accepts_images(self, llm_config_name: str) -> bool:
        """Check whether this model configuration accepts images."""
        ...


@dataclass(frozen=True, slots=True)
class CachedHistory:
    """A cached history. It is valid only while the conversation's stamp equals ``stamp``."""

    stamp: str
    history: tuple[HistoryMessage, ...]


class PromptCache(Protocol):
    """Caches the history that a turn loaded, for the next turn. Never raises."""

    async def get(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> CachedHistory | None: ...

    async def put(
        self, tenant_id: TenantId, conversation_id: ConversationId, remembered: CachedHistory
    ) -> None: ...

    async def delete(self, tenant_id: TenantId, conversation_id: ConversationId) -> None: ...
