"""Port for turns and their journals."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import Protocol

from commerce_agent.application.ports.turns.shop_agent import AnyHandle, JournalStep, ToolResultStep
from commerce_agent.domain.repositories.conversation_repository import Lease
from commerce_agent.domain.value_objects.ids import ReplyId, TurnId
from shared.kernel.ids import ConversationId


class TurnOutcome(StrEnum):
    """The way in which a turn ended."""

    REPLIED = "replied"
    HANDED_OVER = "handed_over"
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

    async def keep(self, turn_id: TurnId, entry: JournalEntry, lease: Lease) -> bool:
        """Lock the conversation and append a step. Returns ``False`` if the lease is lost.

        The step also updates the turn: a model response adds its model and tokens, and a tool
        result sets the conversation's state and stores its handles.
        """
        ...

    async def find_result(self, turn_id: TurnId, *, step: int, call: int) -> ToolResultStep | None:
        """Find the result of an effect that was already committed at this position."""
        ...

    async def count_discard(self, turn_id: TurnId) -> None: ...

    async def end(
        self,
        turn_id: TurnId,
        outcome: TurnOutcome,
        *,
        reply_id: ReplyId | None = None,
        prompt_version: str | None = None,
    ) -> None: ...

    async def end_open(self, conversation_id: ConversationId, outcome: TurnOutcome) -> None:
        """End the open turn, if there is one."""
        ...

    async def show(self, conversation_id: ConversationId, handles: Sequence[AnyHandle]) -> None:
        """Store handles that were shown. An existing code keeps its meaning."""
        ...
