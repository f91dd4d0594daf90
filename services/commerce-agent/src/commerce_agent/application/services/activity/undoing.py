"""The state of one undo, which each step's reversal receives."""

import random
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from itertools import dropwhile
from typing import Any
from uuid import UUID

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.step import LaterStep, Step, StoredStep
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from shared.kernel.errors import Detail


class Remainder(StrEnum):
    """Something that an undo leaves as it is, because it has left the platform or is real."""

    MESSAGE_SENT = "message_sent"
    PROVIDER_PAYMENT = "provider_payment"
    MONEY_KEPT = "money_kept"
    """Money that also pays for something else, or was not entered for this sale, stays hers."""
    PRICE_CHANGED = "price_changed"
    """A price that was changed again stays as it is."""


@dataclass(frozen=True, slots=True)
class Reversal:
    """A row of the undo table."""

    undo: Callable[[UnitOfWork, Any, Undoing], Awaitable[None]]
    waits_for: tuple[type[Step], ...] = ()
    """The kinds of a later step on the same record that have to be undone first."""


@dataclass(slots=True, kw_only=True)
class Undoing:
    """One undo, in one transaction. The chats and orders that its steps name are locked."""

    uow: UnitOfWork
    table: Mapping[type[Step], Reversal]
    actor: str
    rng: random.Random
    conversations: Sequence[Conversation]
    paid_orders: Sequence[Order]
    """The locked orders that were paid when it began."""
    remainders: set[Remainder] = field(default_factory=set)
    voiding: set[UUID] = field(default_factory=set)
    """The orders that it voids, whose other steps stand in nothing's way."""
    retype: UUID | None = None
    """A voided sale that had no card, so that staff may want to enter it again."""
    since: datetime | None = None
    """When the first step that it takes back was taken. No older one is in its way."""

    def is_since(self, at: datetime) -> bool:
        """Check that something is not older than the steps that are taken back."""
        return self.since is None or at >= self.since

    async def take_back(self, steps: Sequence[StoredStep]) -> None:
        """Undo steps, the last one first. One that an earlier of them included is skipped."""
        for stored in reversed(steps):
            standing = await self._standing_beside(stored.step)
            if stored.id not in {each.id for each in standing} and stored.step.subject_ids:
                continue
            self._require_last(stored, standing)
            self.since = self.since or (stored.done.created_at if stored.done else None)
            await self.uow.activity.mark_undone([stored])
            await self.table[type(stored.step)].undo(self.uow, stored.step, self)
            await self.uow.flush()
            await self._require_none_since(stored, standing)

    async def include(self, subject_ids: Iterable[UUID], *kinds: type[Step]) -> None:
        """Count the standing steps about these records as undone, because the caller undid them."""
        for subject_id in subject_ids:
            steps = await self.uow.activity.standing(subject_id, *kinds)
            about = [stored for stored in steps if stored.step.subject_ids[0] == subject_id]
            await self.uow.activity.mark_undone(about)

    async def first_of_run[S: Step](
        self, step: S, kind: type[S], is_next: Callable[[S, S], bool] = lambda *_: True
    ) -> S:
        """Return the step whose old value comes back, of those that overwrite one field.

        A price of 100 became 10 and then 20. Undoing the first step left 20, so undoing the second
        gives 100. ``is_next`` is false for two steps between which something else set the field.
        """
        history = await self.uow.activity.history(step.subject_ids[0], kind)
        newest_first = dropwhile(lambda stored: stored.step != step, reversed(history))
        own = next(newest_first, None)
        tap = own.done if own else None
        for earlier in newest_first:
            if not (tap and earlier.undone and isinstance(earlier.step, kind)):
                break
            if earlier.undone.created_at > tap.created_at and is_next(earlier.step, step):
                step = earlier.step
                tap = earlier.done
        return step

    async def later_step(
        self, subject_id: UUID, *kinds: type[Step], message: str = ""
    ) -> LaterStep:
        """Build the error that leads to a record's newest standing step, or else to the record."""
        steps = await self.uow.activity.standing(subject_id, *kinds)
        last = steps[-1] if steps else None
        if last and last.done and self.is_since(last.done.created_at):
            return _in_the_way(subject_id, last, message)
        unlisted = Detail("The customer, a courier or the platform has changed this since.")
        return _in_the_way(subject_id, None, message or unlisted)

    async def later_use(self, receipt: Payment, *, message: str) -> LaterStep:
        """Do as `later_step` for a receipt, whose refunds name the id that it had at the time."""
        for payout in reversed(receipt.payouts):
            if await self.uow.activity.standing(payout.id):
                return await self.later_step(payout.id, message=message)
        return await self.later_step(receipt.id, message=message)

    async def _standing_beside(self, step: Step) -> Sequence[StoredStep]:
        return await self.uow.activity.standing(step.subject_ids[0]) if step.subject_ids else ()

    async def _require_none_since(self, stored: StoredStep, seen: Sequence[StoredStep]) -> None:
        """Look again, because only the reversal has locked a record such as a bank line."""
        if self.table[type(stored.step)].waits_for:
            seen_ids = {each.id for each in seen}
            standing = await self._standing_beside(stored.step)
            self._require_last(stored, [each for each in standing if each.id not in seen_ids])

    def _require_last(self, stored: StoredStep, standing: Sequence[StoredStep]) -> None:
        waits_for = self.table[type(stored.step)].waits_for
        for later in reversed(standing):
            if later.id == stored.id:
                return
            if isinstance(later.step, waits_for):
                raise _in_the_way(stored.step.subject_ids[0], later, "")


def _in_the_way(subject_id: UUID, stored: StoredStep | None, message: str) -> LaterStep:
    activity_id = str(stored.done.id) if stored and stored.done else None
    return LaterStep(message, subject_id=str(subject_id), activity_id=activity_id)
