"""An acknowledged webhook is committed once, with its task, even if others fail."""

import asyncio
import hashlib
import json
from collections.abc import AsyncIterator
from uuid import UUID

import pytest
import pytest_asyncio
from prometheus_client import REGISTRY

from shared.inbox import InboxEvent, InboxUnavailable, InboxWriter
from shared.kernel.ids import ChannelId, TenantId, new_id
from shared.kernel.tasks import Queue
from shared.persistence.database import Database, open_database
from tests.support.servers.postgres import PostgresForTests, TestDatabase

TENANT = TenantId(UUID(int=1))
CHANNEL = ChannelId(UUID(int=2))


def an_event(body: bytes = b'{"event":"message"}', **changes: object) -> InboxEvent:
    values = {"tenant_id": TENANT, "source": "waha", "endpoint_id": CHANNEL, "body": body}
    return InboxEvent(**(values | changes))  # type: ignore[arg-type]


@pytest_asyncio.fixture(loop_scope="session")
async def inbox(database: Database) -> AsyncIterator[InboxWriter]:
    async with InboxWriter(database) as opened:
        yield opened


async def test_an_accepted_event_is_there_byte_for_byte_with_its_work(
    inbox: InboxWriter, test_database: TestDatabase
) -> None:
    body = b"\xff\x00 not even JSON \xed\xa0\x80"
    await inbox.accept(an_event(body, headers={"x-webhook-request-id": "r1\x00"}))
    [row] = await test_database.fetch("SELECT * FROM inbox_events")
    assert row["body"] == body
    assert row["body_sha256"] == hashlib.sha256(body).digest()
    assert row["state"] == "received"
    assert row["headers"] == '{"x-webhook-request-id": "r1"}'
    [work] = await test_database.fetch("SELECT * FROM queue_messages")
    assert (work["tenant_id"], work["queue"], work["kind"]) == (TENANT, "crm_tasks", "inbox.waha")
    assert work["key"] == str(row["id"])


async def test_a_header_that_spells_out_a_nul_is_kept_as_it_is(
    inbox: InboxWriter, test_database: TestDatabase
) -> None:
    spelt = {"user-agent": "\\u0000", "x-request-id": "\\\x00\\\\u0000"}
    await inbox.accept(an_event(b"{}", headers=spelt))
    [row] = await test_database.fetch("SELECT headers FROM inbox_events")
    assert json.loads(row["headers"]) == spelt | {"x-request-id": "\\\\\\u0000"}


async def test_each_event_of_a_batch_keeps_its_own_headers(
    inbox: InboxWriter, test_database: TestDatabase
) -> None:
    await asyncio.gather(
        *(inbox.accept(an_event(b"%d" % n, headers={"x-id": f"{n}"})) for n in range(50)),
        inbox.accept(an_event(b"none")),
    )
    rows = await test_database.fetch("SELECT body, headers ->> 'x-id' AS given FROM inbox_events")
    assert {row["body"]: row["given"] for row in rows} == {
        **{b"%d" % n: f"{n}" for n in range(50)},
        b"none": None,
    }


async def test_the_bodies_of_a_batch_are_cut_where_they_were_joined(
    inbox: InboxWriter, test_database: TestDatabase
) -> None:
    bodies = ["kopi ☕".encode(), b"", b"\x00", b"\xff" * 100_000, b"last"]
    await asyncio.gather(*(inbox.accept(an_event(body)) for body in bodies))
    rows = await test_database.fetch("SELECT body, body_sha256 FROM inbox_events ORDER BY id")
    assert [tuple(row) for row in rows] == [
        (body, hashlib.sha256(body).digest()) for body in bodies
    ]


async def test_the_same_body_again_is_accepted_and_makes_no_second_work(
    inbox: InboxWriter, test_database: TestDatabase
) -> None:
    await asyncio.gather(*(inbox.accept(an_event()) for _ in range(20)))
    await inbox.accept(an_event())
    assert await test_database.fetchval("SELECT count(*) FROM inbox_events") == 1
    assert await test_database.fetchval("SELECT count(*) FROM queue_messages") == 1


async def test_a_known_event_in_a_crowd_costs_one_statement_more_and_only_once(
    inbox: InboxWriter, test_database: TestDatabase
) -> None:
    async def sequences_used_by(bodies: list[bytes]) -> int:
        """Each row that a statement tries takes a number, also one that is not kept."""
        last = "SELECT last_value FROM inbox_events_sequence_seq"
        [before] = await test_database.fetch(last)
        await asyncio.gather(*(inbox.accept(an_event(body)) for body in bodies))
        [after] = await test_database.fetch(last)
        return int(after[0] - before[0])

    await inbox.accept(an_event(b"known"))

    assert await sequences_used_by([b"known", *(b"a%d" % n for n in range(9))]) > 10
    assert await sequences_used_by([b"known", *(b"b%d" % n for n in range(9))]) == 10
    assert await test_database.fetchval("SELECT count(*) FROM inbox_events") == 19
    assert await test_database.fetchval("SELECT count(*) FROM queue_messages") == 19
    assert await test_database.fetchval("SELECT count(DISTINCT xmin::text) FROM inbox_events") == 3


async def test_the_same_body_for_another_tenant_or_channel_is_another_event(
    inbox: InboxWriter, test_database: TestDatabase
) -> None:
    await inbox.accept(an_event())
    await inbox.accept(an_event(tenant_id=TenantId(new_id())))
    await inbox.accept(an_event(endpoint_id=ChannelId(new_id())))
    assert await test_database.fetchval("SELECT count(*) FROM inbox_events") == 3
    assert await test_database.fetchval("SELECT count(*) FROM queue_messages") == 3


async def test_a_burst_is_committed_in_few_statements(
    inbox: InboxWriter, test_database: TestDatabase
) -> None:
    await asyncio.gather(*(inbox.accept(an_event(b"%d" % n)) for n in range(300)))
    rows = await test_database.fetch(
        "SELECT xmin::text AS tx, count(*) FROM inbox_events GROUP BY 1"
    )
    assert sum(row["count"] for row in rows) == 300
    assert len(rows) <= 3  # the first that came alone, and those that waited meanwhile


async def test_only_the_guilty_event_of_a_batch_is_refused(
    inbox: InboxWriter, test_database: TestDatabase
) -> None:
    outcomes = await asyncio.gather(
        *(inbox.accept(an_event(b"%d" % n)) for n in range(10)),
        inbox.accept(an_event(source="No source")),  # a CHECK refuses such a name
        *(inbox.accept(an_event(b"%d" % n)) for n in range(10, 20)),
        return_exceptions=True,
    )
    refused = [outcome for outcome in outcomes if outcome is not None]
    assert len(refused) == 1
    assert isinstance(refused[0], InboxUnavailable)
    assert await test_database.fetchval("SELECT count(*) FROM inbox_events") == 20


async def test_committing_wakes_the_workers(database: Database) -> None:
    woken: list[Queue] = []

    class Ears:
        def wake(self, queue: Queue) -> None:
            woken.append(queue)

    async with InboxWriter(Database(database.engine, Ears())) as inbox:
        await inbox.accept(an_event())
    assert woken == [Queue.CRM_TASKS]


async def test_workers_are_woken_after_the_last_batch_of_a_stream(database: Database) -> None:
    def accepted() -> float:
        return REGISTRY.get_sample_value("inbox_events_total", {"source": "waha"}) or 0

    woken: list[float] = []

    class Ears:
        def wake(self, queue: Queue) -> None:
            woken.append(accepted())

    before = accepted()
    async with InboxWriter(Database(database.engine, Ears())) as inbox:
        await asyncio.gather(*(inbox.accept(an_event(b"%d" % n)) for n in range(1001)))
    assert woken[-1] == before + 1001


async def test_an_event_close_behind_another_wakes_the_workers_too(database: Database) -> None:
    woken: asyncio.Queue[Queue] = asyncio.Queue()

    class Ears:
        def wake(self, queue: Queue) -> None:
            woken.put_nowait(queue)

    async with InboxWriter(Database(database.engine, Ears())) as inbox:
        for body in (b"first", b"second"):
            await inbox.accept(an_event(body))
            assert await woken.get() is Queue.CRM_TASKS
    assert woken.empty()


async def test_leaving_stores_what_is_still_waiting(
    database: Database, test_database: TestDatabase
) -> None:
    async with InboxWriter(database) as inbox:
        waiting = [asyncio.ensure_future(inbox.accept(an_event(b"%d" % n))) for n in range(5)]
        await asyncio.sleep(0)
    await asyncio.gather(*waiting)
    assert await test_database.fetchval("SELECT count(*) FROM inbox_events") == 5
    with pytest.raises(InboxUnavailable):
        await inbox.accept(an_event(b"after the end"))


async def test_a_cancelled_request_disturbs_nobody(
    inbox: InboxWriter, test_database: TestDatabase
) -> None:
    tasks = [asyncio.ensure_future(inbox.accept(an_event(b"%d" % n))) for n in range(10)]
    await asyncio.sleep(0)
    tasks[3].cancel()
    outcomes = await asyncio.gather(*tasks, return_exceptions=True)
    assert [type(o) for o in outcomes if o is not None] == [asyncio.CancelledError]
    await inbox.accept(an_event(b"next"))
    stored = await test_database.fetchval("SELECT count(*) FROM inbox_events WHERE body <> '3'")
    assert stored == 10


async def test_a_lost_connection_is_made_anew_and_a_lost_server_is_said() -> None:
    async with PostgresForTests(private=True) as postgres:
        made = await postgres.database()
        assert postgres.server is not None
        async with open_database(made.settings) as database, InboxWriter(database) as inbox:
            await inbox.accept(an_event(b"1"))
            await made.execute(
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity "
                "WHERE application_name = 'inbox'"
            )
            await inbox.accept(an_event(b"2"))
            postgres.server.stop(immediately=True)
            with pytest.raises(InboxUnavailable):
                await inbox.accept(an_event(b"3"))
            postgres.server.start()
            await inbox.accept(an_event(b"3"))
            assert await made.fetchval("SELECT count(*) FROM inbox_events") == 3
            assert await made.fetchval("SELECT count(*) FROM queue_messages") == 3


async def test_an_error_that_nobody_expected_does_not_end_the_inbox(
    inbox: InboxWriter, test_database: TestDatabase
) -> None:
    with pytest.raises(InboxUnavailable):
        await inbox.accept(an_event(tenant_id=None))
    await inbox.accept(an_event())
    assert await test_database.fetchval("SELECT count(*) FROM inbox_events") == 1
