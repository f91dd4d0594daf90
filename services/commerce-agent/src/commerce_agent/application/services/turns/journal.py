"""The journal of a running turn: its only persistent state, written step by step under a lease."""

from collections.abc import Sequence
from dataclasses import dataclass

from commerce_agent.application.ports.turns.shop_agent import (
    DraftRejectedStep,
    EffectKey,
    Fenced,
    JournalStep,
    ModelResponseStep,
    ToolRequest,
    ToolResultStep,
)
from commerce_agent.application.ports.turns.store import JournalEntry
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.repositories.conversation_repository import Lease
from commerce_agent.domain.value_objects.ids import TurnId
from shared.kernel.ids import TenantId


async def lock_and_check_lease(uow: UnitOfWork, lease: Lease) -> Conversation:
    """Lock the conversation and check that the lease is still valid.

    Raises:
        Fenced: another worker took the conversation, or it was merged into another.
    """
    conversation = await uow.conversations.find(lease.conversation_id)
    if conversation is None or conversation.lease_epoch != lease.epoch:
        raise Fenced
    return conversation


def step_after(entries: Sequence[JournalEntry]) -> int:
    """Return the number of the next step.

    The step after a model response with tool calls is reserved for their results, because it is
    part of the effects' keys.
    """
    last = max(entries, key=lambda entry: entry.step, default=None)
    if last is None:
        return 0
    has_tool_calls = isinstance(last.body, ModelResponseStep) and bool(last.body.tool_calls)
    return last.step + (2 if has_tool_calls else 1)


@dataclass(slots=True)
class TurnJournal:
    """Implements `Journal` for one worker's run of one turn."""

    uow: UnitOfWorkFactory
    tenant_id: TenantId
    turn_id: TurnId
    lease: Lease
    owner_epoch: int
    entries: list[JournalEntry]
    """The entries visible to the agent, in order."""
    next_step: int

    @property
    def steps(self) -> Sequence[JournalStep]:
        return tuple(entry.body for entry in self.entries)

    async def record_response(self, response: ModelResponseStep) -> None:
        await self._write(JournalEntry(step=self.next_step, call=0, body=response))

    async def record_result(self, done: ToolResultStep, *, call: int) -> None:
        await self._write(JournalEntry(step=self._tool_step, call=call, body=done))

    def effect(self, request: ToolRequest, *, call: int) -> EffectKey:
        return EffectKey(
            tenant_id=self.tenant_id,
            conversation_id=self.lease.conversation_id,
            turn_id=self.turn_id,
            step=self._tool_step,
            call=call,
            lease_epoch=self.lease.epoch,
            owner_epoch=self.owner_epoch,
            request=request,
        )

    async def adopt(self, done: ToolResultStep, *, call: int) -> None:
        self._remember(JournalEntry(step=self._tool_step, call=call, body=done))

    async def record_rejection(self, refused: DraftRejectedStep) -> None:
        await self._write(JournalEntry(step=self.next_step, call=0, body=refused))

    @property
    def _tool_step(self) -> int:
        """The step that all tool calls of the latest model response share.

        A resuming worker thus derives the same effect key for the same call. A verdict that a
        tool asks for does not move it.
        """
        steps = (
            e.step + 1
            for e in reversed(self.entries)
            if isinstance(e.body, ModelResponseStep) and not e.body.is_check
        )
        return next(steps, self.next_step)

    async def _write(self, entry: JournalEntry) -> None:
        if not await self.uow(self.tenant_id).commit_step(self.turn_id, entry, self.lease):
            raise Fenced
        self._remember(entry)

    def _remember(self, entry: JournalEntry) -> None:
        self.entries.append(entry)
        self.next_step = max(self.next_step, step_after([entry]))
