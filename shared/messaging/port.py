"""The work queue as its users see it: what is put in, what a worker holds, what adapters promise.

A row of ``queue_messages`` is the work; a broker's message is only a hint that it exists. The row
lives until the transaction that did the work deletes it (``Transaction.finish``).
"""

from collections.abc import Awaitable, Callable, Collection, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING, Protocol

from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim, ClaimLost, Finish, Queue, Task, Waker

if TYPE_CHECKING:
    from shared.persistence.unit_of_work import Transaction

__all__ = [
    "ATTEMPTS_SPENT",
    "Claim",
    "ClaimLost",
    "Finish",
    "GiveUp",
    "Handle",
    "Postpone",
    "Queue",
    "Route",
    "Task",
    "TaskQueue",
    "Waker",
]

ATTEMPTS_SPENT = "attempts_spent"
"""The code with which a row is given up unhandled: its last holder died with it."""


class Postpone(Exception):
    """Not now: the row goes back unharmed and is due again after ``delay``; no attempt counts.

    A handler raises it when what it needs is taken or closed for a while. A give-up step raises it
    when the row must not become a dead letter yet.
    """

    def __init__(self, delay: timedelta) -> None:
        super().__init__(f"due again in {delay}")
        self.delay = delay


Handle = Callable[[Claim], Awaitable[None]]
"""Does the work and finishes the claim in its own transaction before it returns."""

GiveUp = Callable[["Transaction", Claim, str], Awaitable[None]]
"""What follows when a row is given up, in the transaction that makes it a dead letter."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Route:
    """How one kind of work is handled."""

    handle: Handle
    give_up: GiveUp | None = None
    versions: frozenset[int] = frozenset({1})
    """Message versions this code understands; others are parked, not dropped."""
    deadline: timedelta = timedelta(minutes=5)
    """Longest time one handling may take; then it is cancelled, which counts as an error."""


class TaskQueue(Protocol):
    """The consuming side of a queue; both adapters pass one contract suite."""

    async def claim(
        self, queue: Queue, limit: int, *, wait: timedelta, attempts_below: int | None = None
    ) -> Sequence[Claim]:
        """Lease up to ``limit`` due rows, fair by tenant, then priority, then age.

        Waits up to ``wait`` for the first. The lease is committed when this returns. Rows whose
        claim would have ``attempts_below`` attempts or more are passed over.
        """
        ...

    async def claim_besides(
        self, queue: Queue, tenants: Collection[TenantId], *, attempts_below: int | None = None
    ) -> Sequence[Claim]:
        """Lease the next due row of a tenant that is none of these, if there is one now."""
        ...

    async def renew(self, claims: Sequence[Claim]) -> None:
        """Extend the leases; those lost meanwhile stay lost."""
        ...

    async def release(self, claim: Claim, *, delay: timedelta = timedelta(0)) -> None:
        """Give a row back unharmed, due after ``delay``: attempts begin anew.

        When work was added to the row meanwhile, it is due as that work said.
        """
        ...

    async def retry(self, claim: Claim, *, delay: timedelta) -> None:
        """Give a row back after an error, not due before ``delay``: its attempts rise by one."""
        ...

    async def set_aside(self, claim: Claim, *, delay: timedelta) -> None:
        """Give a row back as it was found, not due before ``delay``: its attempts stay counted."""
        ...

    async def dead_letter(
        self, claim: Claim, *, code: str, detail: str, give_up: GiveUp | None
    ) -> None:
        """Move the row to ``dead_letters``, with what follows, in one transaction of its tenant.

        Raises:
            ClaimLost: the row is no longer ours; nothing happened.
        """
        ...
