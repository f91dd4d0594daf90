"""A turn's journal in memory, which can simulate a crash half-way."""

from collections.abc import Iterable, Sequence

from commerce_agent.application.ports.turns.shop_agent import (
    DraftRejectedStep,
    EffectKey,
    Fenced,
    JournalStep,
    ModelResponseStep,
    ToolRequest,
    ToolResultStep,
    Turn,
)


class WorkerDied(BaseException):
    """The process ended here; what was journaled stays."""


class MemoryJournal:
    """Implements `Journal`.

    ``dies_after`` ends the worker (`WorkerDied`) right after that many steps were written in this
    run; ``is_fenced`` makes every further write raise `Fenced`.
    """

    def __init__(
        self, turn: Turn, steps: Iterable[JournalStep] = (), *, dies_after: int | None = None
    ) -> None:
        self.turn = turn
        self.is_fenced = False
        self.effects: list[EffectKey] = []
        self._steps = list(steps)
        self._dies_after = dies_after

    @property
    def steps(self) -> Sequence[JournalStep]:
        return tuple(self._steps)

    def record_inbound(self, *steps: JournalStep) -> None:
        """What the turn engine puts in: `Heard` and `Discarded`."""
        self._steps.extend(steps)

    async def record_response(self, answer: ModelResponseStep) -> None:
        self._write(answer)

    async def record_result(self, done: ToolResultStep, *, call: int) -> None:
        self._write(done)

    def effect(self, request: ToolRequest, *, call: int) -> EffectKey:
        spoken = max(
            number
            for number, step in enumerate(self._steps)
            if isinstance(step, ModelResponseStep) and not step.is_check
        )
        key = EffectKey(
            tenant_id=self.turn.tenant_id,
            conversation_id=self.turn.conversation_id,
            turn_id=self.turn.id,
            step=spoken + 1,
            call=call,
            lease_epoch=self.turn.lease_epoch,
            owner_epoch=self.turn.owner_epoch,
            request=request,
        )
        self.effects.append(key)
        return key

    async def adopt(self, done: ToolResultStep, *, call: int) -> None:
        self._write(done)

    async def record_rejection(self, refused: DraftRejectedStep) -> None:
        self._write(refused)

    def _write(self, step: JournalStep) -> None:
        if self.is_fenced:
            raise Fenced
        self._steps.append(step)
        if self._dies_after is not None:
            self._dies_after -= 1
            if self._dies_after <= 0:
                raise WorkerDied
