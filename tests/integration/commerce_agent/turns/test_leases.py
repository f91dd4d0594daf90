"""Leases of a tenant are renewed together, and what happened to one is nobody else's matter."""

import asyncio
from datetime import timedelta
from functools import partial

import pytest

from commerce_agent.application.ports.turns.shop_agent import Fenced
from commerce_agent.application.services.turns.lease import LeaseKeeper
from commerce_agent.domain.repositories.conversation_repository import Lease
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import ConversationId, TenantId, new_id
from shared.persistence.database import Database
from tests.support import rows
from tests.support.servers.postgres import TestDatabase

MINUTE = timedelta(minutes=1)


class Ticks:
    """A sleep that ends when told, and says when the next has begun."""

    def __init__(self) -> None:
        self._ends: asyncio.Queue[None] = asyncio.Queue()
        self._sleeping: asyncio.Queue[float] = asyncio.Queue()

    async def sleep(self, seconds: float) -> None:
        self._sleeping.put_nowait(seconds)
        await self._ends.get()

    async def next(self) -> None:
        """Let the sleep end, and return when what follows it is done."""
        assert await self._sleeping.get() == 20
        self._ends.put_nowait(None)
        self._sleeping.put_nowait(await self._sleeping.get())


async def test_one_is_lost_one_is_locked_and_the_third_is_renewed(
    database: Database, test_database: TestDatabase
) -> None:
    tenant = await rows.a_tenant(test_database)
    channel = await rows.a_channel(test_database, tenant)
    uow = partial(SqlUnitOfWork, database)
    conversations = [
        await rows.a_conversation(
            test_database, tenant, channel, address=f"628123000000{number}@c.us"
        )
        for number in range(3)
    ]
    leases = [await _taken(uow, tenant, conversation.id) for conversation in conversations]
    lost, locked, kept = leases
    ticks = Ticks()
    keeper = LeaseKeeper(uow, for_=MINUTE, sleep=ticks.sleep)
    async with (
        keeper.hold(tenant, lost, deadline=MINUTE) as of_lost,
        keeper.hold(tenant, locked, deadline=MINUTE) as of_locked,
        keeper.hold(tenant, kept, deadline=MINUTE) as of_kept,
    ):
        before = await _until(test_database)
        await test_database.execute(
            "UPDATE conversations SET lease_epoch = lease_epoch + 1, lease_owner = $1"
            " WHERE id = $2",
            new_id(),
            lost.conversation_id,
        )
        async with uow(tenant) as somebody:
            await somebody.conversations.get(locked.conversation_id)
            await ticks.next()
            after = await _until(test_database)

        changed = {lease.conversation_id for lease in leases if _differ(before, after, lease)}
        assert changed == {kept.conversation_id}
        assert [held.is_lost for held in (of_lost, of_locked, of_kept)] == [True, False, False]
        with pytest.raises(Fenced):
            await of_lost.run(asyncio.Event().wait())

        await ticks.next()
        assert _differ(after, await _until(test_database), locked)
    free = await test_database.fetch("SELECT id FROM conversations WHERE lease_until IS NULL")
    assert {row["id"] for row in free} == {locked.conversation_id, kept.conversation_id}


async def _taken(
    uow: partial[SqlUnitOfWork], tenant: TenantId, conversation_id: ConversationId
) -> Lease:
    async with uow(tenant) as work:
        lease = await work.conversations.take_lease(conversation_id, worker=new_id(), for_=MINUTE)
        await work.commit()
    assert isinstance(lease, Lease)
    return lease


async def _until(db: TestDatabase) -> dict[object, object]:
    found = await db.fetch("SELECT id, lease_until FROM conversations")
    return {row["id"]: row["lease_until"] for row in found}


def _differ(before: dict[object, object], after: dict[object, object], lease: Lease) -> bool:
    return before[lease.conversation_id] != after[lease.conversation_id]
