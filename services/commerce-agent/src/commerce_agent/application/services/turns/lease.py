"""Holding a conversation while the model thinks: renewed in the background, given back at the end.

Fencing makes a lost lease harmless; noticing it early only saves the model's time.
"""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field
from datetime import timedelta
from typing import TypeVar

import structlog

from commerce_agent.application.ports.shop_agent import Fenced
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.repositories.conversation_repository import Lease
from shared.kernel.errors import Unavailable
from shared.kernel.ids import TenantId

log = structlog.get_logger()

T = TypeVar("T")
Sleep = Callable[[float], Awaitable[None]]


class TurnDeadlineExceeded(Exception):
    """The turn's deadline has passed."""


@dataclass(slots=True)
class HeldLease:
    """A lease that is being renewed, and the clock of the turn that runs under it."""

    lease: Lease
    ends: float
    """On the event loop's clock."""
    is_lost: bool = False
    given_back: bool = False
    """A transaction of the turn has given it back."""
    _scope: asyncio.Timeout | None = field(default=None, repr=False)

    @property
    def left(self) -> timedelta:
        """Time until the turn's deadline."""
        return timedelta(seconds=max(0.0, self.ends - asyncio.get_running_loop().time()))

    async def run(self, work: Awaitable[T]) -> T:
        """Wait for the model, no longer than the turn and the lease last.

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
        """Stop what runs under the lease, or would run next."""
        self.is_lost = True
        self.ends = asyncio.get_running_loop().time()
        if self._scope is not None:
            self._scope.reschedule(self.ends)


class LeaseKeeper:
    """Holds conversations for the turns of one worker process. The leases of a tenant are renewed
    together, every third of ``for_``: a thousand turns that wait for a slow model cost no more
    transactions than one."""

    def __init__(
        self, uow: UnitOfWorkFactory, *, for_: timedelta, sleep: Sleep = asyncio.sleep
    ) -> None:
        self._uow = uow
        self._for = for_
        self._sleep = sleep
        self._held: dict[TenantId, dict[Lease, HeldLease]] = {}
        self._renewing: dict[TenantId, asyncio.Task[None]] = {}

    @asynccontextmanager
    async def hold(
        self, tenant_id: TenantId, lease: Lease, *, deadline: timedelta
    ) -> AsyncIterator[HeldLease]:
        """Renew the lease while the block runs; give it back afterwards, unless the block did."""
        held = HeldLease(lease, asyncio.get_running_loop().time() + deadline.total_seconds())
        self._keep(tenant_id, held)
        try:
            yield held
        finally:
            await self._drop(tenant_id, lease)
            if not held.given_back:
                with suppress(Unavailable):  # then it runs out by itself
                    async with self._uow(tenant_id) as work:
                        await work.conversations.release_lease(lease)
                        await work.commit()

    def _keep(self, tenant_id: TenantId, held: HeldLease) -> None:
        if tenant_id not in self._held:
            self._held[tenant_id] = {}
            self._renewing[tenant_id] = asyncio.create_task(self._renew(tenant_id), name="leases")
        self._held[tenant_id][held.lease] = held

    async def _drop(self, tenant_id: TenantId, lease: Lease) -> None:
        del self._held[tenant_id][lease]
        if not self._held[tenant_id]:
            del self._held[tenant_id]
            task = self._renewing.pop(tenant_id)
            task.cancel()
            await asyncio.wait([task])

    async def _renew(self, tenant_id: TenantId) -> None:
        while True:
            await self._sleep(self._for.total_seconds() / 3)
            leases = list(self._held[tenant_id])
            try:
                async with self._uow(tenant_id) as work:
                    ours = await work.conversations.renew_leases(leases, for_=self._for)
                    await work.commit()
            except Exception as error:  # noqa: BLE001 - two more renewals fit into the lease
                log.warning("leases_not_renewed", error=type(error).__name__, leases=len(leases))
                continue
            for lease in leases:
                held = self._held[tenant_id].get(lease)
                if held is not None and lease not in ours:
                    held.lose()
