"""Two gateways get the same event at the same moment: looking first would not help."""

import asyncio
import hashlib
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import timedelta

import pytest_asyncio

from shared.inbox import InboxEvent, InboxUnavailable, InboxWriter
from shared.kernel.ids import ChannelId, TenantId, new_id
from shared.persistence.database import Database
from tests.support.locks import until_blocked
from tests.support.servers.postgres import TestDatabase

EVENT = InboxEvent(
    tenant_id=TenantId(new_id()),
    source="waha",
    endpoint_id=ChannelId(new_id()),
    body=b'{"event": "message"}',
)


@pytest_asyncio.fixture(loop_scope="session")
async def inbox(database: Database) -> AsyncIterator[InboxWriter]:
    async with InboxWriter(database) as opened:
        yield opened


@asynccontextmanager
async def stored_elsewhere(db: TestDatabase) -> AsyncIterator[None]:
    """Another gateway's statement has stored the event; its commit comes when this is left."""
    async with db.admin() as other, other.transaction():
        await other.execute(
            "INSERT INTO inbox_events (id, tenant_id, source, endpoint_id, body, body_sha256)"
            " VALUES ($1, $2, $3, $4, $5, $6)",
            new_id(),
            EVENT.tenant_id,
            EVENT.source,
            EVENT.endpoint_id,
            EVENT.body,
            hashlib.sha256(EVENT.body).digest(),
        )
        yield


async def test_an_event_that_another_gateway_is_storing_is_accepted_and_makes_no_second_work(
    inbox: InboxWriter, test_database: TestDatabase
) -> None:
    async with stored_elsewhere(test_database):
        accepting = inbox.accept(EVENT)
        await until_blocked(test_database, accepting)

    assert await asyncio.gather(accepting, return_exceptions=True) == [None]
    assert await test_database.fetchval("SELECT count(*) FROM inbox_events") == 1
    assert await test_database.fetchval("SELECT count(*) FROM queue_messages") == 0


async def test_batch_around_an_event_stored_elsewhere_is_accepted(
    inbox: InboxWriter, test_database: TestDatabase
) -> None:
    others = [EVENT._replace(body=b"%d" % n) for n in range(15)]
    async with stored_elsewhere(test_database):
        accepting = asyncio.gather(*map(inbox.accept, [EVENT, *others]), return_exceptions=True)
        await until_blocked(test_database, accepting)

    assert await accepting == [None] * 16
    assert await test_database.fetchval("SELECT count(*) FROM inbox_events") == 16
    assert await test_database.fetchval("SELECT count(*) FROM queue_messages") == 15


async def test_rows_are_locked_in_one_order_however_they_came(
    inbox: InboxWriter, test_database: TestDatabase
) -> None:
    """Else two gateways could each hold an event that the other one waits for."""
    falling = sorted((new_id(), new_id()), reverse=True)
    await asyncio.gather(
        *(
            inbox.accept(InboxEvent(TenantId(tenant_id), "waha", endpoint_id, body))
            for tenant_id in falling
            for endpoint_id in falling
            for body in (b"a", b"b", b"c")
        )
    )

    rows = await test_database.fetch(
        "SELECT body_sha256, tenant_id, endpoint_id FROM inbox_events ORDER BY sequence"
    )
    inserted = [tuple(row) for row in rows]
    assert len(inserted) == 12
    assert inserted == sorted(inserted)


async def test_accept_returns_only_after_the_commit(
    inbox: InboxWriter, test_database: TestDatabase
) -> None:
    async with stored_elsewhere(test_database):
        accepting = inbox.accept(EVENT)
        await until_blocked(test_database, accepting)
        assert not accepting.done()

    await accepting


async def test_events_behind_a_blocked_statement_time_out_and_are_dropped(
    database: Database, test_database: TestDatabase
) -> None:
    async with InboxWriter(database, timeout=timedelta(seconds=2)) as inbox:
        async with test_database.admin() as other, other.transaction():
            await other.execute("LOCK inbox_events")
            waiting = [inbox.accept(EVENT._replace(body=b"%d" % n)) for n in range(2000)]
            outcomes = await asyncio.gather(*waiting, return_exceptions=True)
        assert {type(each) for each in outcomes} == {InboxUnavailable}
        assert {type(each and each.__cause__) for each in outcomes} == {TimeoutError}

        await inbox.accept(EVENT)
    assert (
        await test_database.fetchval("SELECT count(*) FROM inbox_events WHERE body = '1999'") == 0
    )
