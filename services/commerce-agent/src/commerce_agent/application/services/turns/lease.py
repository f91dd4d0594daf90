"""Conversation leases: renewed in the background during a turn and released at its end.

Fencing makes a lost lease harmless. Detecting the loss early only saves model time.
"""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field
from datetime import timedelta

import structlog

from commerce_agent.application.ports.turns.shop_agent import Fenced
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.repositories.conversation_repository import Lease
from shared.kernel.errors import Unavailable
from shared.kernel.ids import TenantId

log = structlog.get_logger()

Sleep = Callable[[float], Awaitable[None]]


class TurnDeadlineExceeded(Exception):
    """The turn's deadline has passed."""


@dataclass(slots=True)
class HeldLease:
    """A lease that is being renewed, with the deadline of the turn that runs under it."""

    lease: Lease
    ends: float
    """The turn's deadline, on the event loop's clock."""
    is_lost: bool = False
    given_back: bool = False
    """True once one of the turn's transactions has released the lease."""
    _scope: asyncio.Timeout | None = field(default=None, repr=False)

    @property
    def left(self) -> timedelta:
        """Time until the turn's deadline."""
        return timedelta(seconds=max(0.0, self.ends - asyncio.get_running_loop().time()))

    async def run[T](self, work: Awaitable[T]) -> T:
        """Await ``work`` until the turn's deadline passes or the lease is lost.

        Raises:
            TurnDeadlineExceeded: the turn's deadline has passed.
            Fenced: another worker has taken the conversation.
        """
        scope = asyncio.timeout_at(self.ends)
        try:
            async with scope:
                self._scope = scope
                return await work
        except TimeoutError:
            if self.is_lost:
                raise Fenced from None
            if scope.expired():
                raise TurnDeadlineExceeded from None
            raise
        finally:
            self._scope = None

    def lose(self) -> None:
        """Mark the lease as lost, and cancel current and future work under it."""
        self.is_lost = True
        self.ends = asyncio.get_running_loop().time()
        if self._scope is not None:
            self._scope.reschedule(self.ends)


class LeaseKeeper:
    """Renews the conversation leases of one worker process.

    A tenant's leases are renewed in one transaction, every third of ``for_``, so the cost does not
    grow with the number of turns.
    """

    def __init__(
        self, uow: UnitOfWorkFactory, *, for_: timedelta, sleep: Sleep = asyncio.sleep
    ) -> None:
        self._uow = uow
        self._duration = for_
        self._sleep = sleep
        self._held: dict[TenantId, dict[Lease, HeldLease]] = {}
        self._renewing: dict[TenantId, asyncio.Task[None]] = {}

    @asynccontextmanager
    async def hold(
        self, tenant_id: TenantId, lease: Lease, *, deadline: timedelta
    ) -> AsyncIterator[HeldLease]:
        """Renew the lease while the block runs, then release it unless the block did."""
        held = HeldLease(lease, asyncio.get_running_loop().time() + deadline.total_seconds())
        self._start_renewing(tenant_id, held)
        try:
            yield held
        finally:
            await self._stop_renewing(tenant_id, lease)
            if not held.given_back:
                with suppress(Unavailable):  # the lease then expires by itself
                    async with self._uow(tenant_id) as work:
                        await work.conversations.release_lease(lease)
                        await work.commit()

    def _start_renewing(self, tenant_id: TenantId, held: HeldLease) -> None:
        if tenant_id not in self._held:
            self._held[tenant_id] = {}
            self._renewing[tenant_id] = asyncio.create_task(self._renew(tenant_id), name="leases")
        self._held[tenant_id][held.lease] = held

    async def _stop_renewing(self, tenant_id: TenantId, lease: Lease) -> None:
        del self._held[tenant_id][lease]
        if not self._held[tenant_id]:
            del self._held[tenant_id]
            task = self._renewing.pop(tenant_id)
            task.cancel()
            await asyncio.wait([task])

    async def _renew(self, tenant_id: TenantId) -> None:
        while True:
            await self._sleep(self._duration.total_seconds() / 3)
            leases = list(self._held[tenant_id])
            try:
                async with self._uow(tenant_id) as work:
                    renewed = await work.conversations.renew_leases(leases, for_=self._duration)
                    await work.commit()
            except Exception as error:  # noqa: BLE001 - two more renewals fit into the lease
                log.warning("leases_not_renewed", error=type(error).__name__, leases=len(leases))
                continue
            for lease in leases:
                held = self._held[tenant_id].get(lease)
                if held is not None and lease not in renewed:
                    held.lose()
