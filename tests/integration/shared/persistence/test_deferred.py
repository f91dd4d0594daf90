"""A deferred write behaves as if it had run at once; a later wake-up is shared."""

import asyncio
from datetime import timedelta
from types import SimpleNamespace

import pytest
from sqlalchemy import text
from sqlalchemy.exc import IntegrityError

from shared.kernel.ids import TenantId, new_id
from shared.kernel.tasks import Queue, Task
from shared.persistence.database import Database, make_engine
from shared.persistence.driver.prepared import Prepared
from shared.persistence.unit_of_work import Transaction

SHOP = TenantId(new_id())
INSERT = Prepared(
    "INSERT INTO idempotency_keys (tenant_id, route, key, fingerprint)"
    " VALUES (:tenant, 'test', :key, '')"
)
RENAME = Prepared("UPDATE idempotency_keys SET key = :key WHERE tenant_id = :tenant")
KEYS = "SELECT key FROM idempotency_keys"
TASK = Task(queue=Queue.CRM_TASKS, kind="test", key="task")


class Waker:
    def __init__(self):
        self.woken = asyncio.Queue()

    def wake(self, queue):
        self.woken.put_nowait(queue)


@pytest.fixture
async def database(test_database):
    """With one connection, so that what a transaction leaves on it reaches the next one."""
    opened = Database(make_engine(test_database.url, pool_size=1, max_overflow=0), Waker())
    yield opened
    await opened.close()


async def defer(tx, key, statement=INSERT):
    await statement.defer(tx.connection, {"tenant": SHOP, "key": key})


async def written(database):
    async with Transaction(database, SHOP) as tx:
        return set(await tx.connection.scalars(text(KEYS)))


@pytest.mark.parametrize("has_task", [False, True])
async def test_the_commit_writes_it(database, has_task):
    async with Transaction(database, SHOP) as tx:
        await defer(tx, "one")
        if has_task:
            await tx.enqueue(TASK)
        await tx.commit()
    assert await written(database) == {"one"}


async def test_both_kinds_of_statement_see_it(database):
    async with Transaction(database, SHOP) as tx:
        await defer(tx, "one")
        assert len(await Prepared(KEYS).fetch(tx.connection, {})) == 1
        await defer(tx, "two")
        assert set(await tx.connection.scalars(text(KEYS))) == {"one", "two"}
    assert await written(database) == set()


async def test_a_second_write_to_the_table_sees_the_first(database):
    async with Transaction(database, SHOP) as tx:
        await defer(tx, "old")
        await defer(tx, "new", RENAME)
        await tx.commit()
    assert await written(database) == {"new"}


async def test_a_rollback_discards_it(database):
    async with Transaction(database, SHOP) as tx:
        await defer(tx, "one")
    async with Transaction(database, SHOP) as tx:
        await tx.commit()
    assert await written(database) == set()


async def test_a_savepoint_undoes_only_the_write_inside_it(database):
    async with Transaction(database, SHOP) as tx:
        await defer(tx, "before")
        savepoint = await tx.connection.begin_nested()
        await defer(tx, "inside")
        await savepoint.rollback()
        await tx.commit()
    assert await written(database) == {"before"}


@pytest.mark.parametrize("then", ["commit", "read"])
async def test_its_error_undoes_the_transaction_and_leaves_the_connection_usable(database, then):
    async def write_twice():
        async with Transaction(database, SHOP) as tx:
            await defer(tx, "same")
            await defer(tx, "same")
            await (tx.commit() if then == "commit" else tx.connection.execute(text(KEYS)))

    with pytest.raises(IntegrityError):
        await write_twice()
    assert await written(database) == set()


async def test_a_task_that_is_due_later_wakes_the_workers_later(database):
    async with Transaction(database, SHOP) as tx:
        await tx.enqueue(TASK, wake_within=timedelta(milliseconds=50))
        await tx.commit()
    assert database.waker.woken.empty()
    assert await database.waker.woken.get() is Queue.CRM_TASKS


def test_a_later_wake_up_joins_an_earlier_one_but_does_not_delay_it(monkeypatch):
    timers = []
    loop = SimpleNamespace(time=lambda: 100, call_at=lambda at, *_: timers.append(at))
    monkeypatch.setattr(asyncio, "get_running_loop", lambda: loop)
    database = Database(engine=None)
    for seconds in (3600, 5, 6, 7):
        database.wake_within(Queue.CRM_TASKS, timedelta(seconds=seconds))
    assert timers == [3700, 105]

    loop.time = lambda: 106
    database.wake_within(Queue.CRM_TASKS, timedelta(seconds=5))
    assert timers == [3700, 105, 111]
