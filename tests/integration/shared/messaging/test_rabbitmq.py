"""Work completes despite RabbitMQ faults that affect its hints."""

import asyncio
import gc
import random
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import UTC, datetime, timedelta

import aio_pika
import pytest
import pytest_asyncio
from aio_pika.exceptions import PublishError

from shared.kernel.tasks import Finish, Queue, Task
from shared.messaging.cancellation import cancel_and_wait
from shared.messaging.delays import DELAY_TIERS
from shared.messaging.relay import Relay
from shared.messaging.topology import (
    WakeUpMessage,
    dead_letter_queue_name,
    declare,
    delay_queue_name,
    queue_name,
)
from tests.support.queue_bench import SqlBench, open_bench, quick
from tests.support.servers.postgres import TestDatabase
from tests.support.servers.rabbitmq import RabbitForTests
from tests.support.waiting import until

pytestmark = pytest.mark.rabbitmq

AGES_AGO = datetime(2026, 1, 1, tzinfo=UTC)


def a_task(key: str = "k", **changes: object) -> Task:
    return Task(queue=Queue.CRM_TASKS, kind="brew", key=key, **changes)  # type: ignore[arg-type]


@pytest_asyncio.fixture(loop_scope="session")
async def name(rabbitmq_bench: SqlBench) -> str:
    return queue_name(rabbitmq_bench.settings, Queue.CRM_TASKS)


def a_relay(
    bench: SqlBench, name: str, *, window: int = 1000, after: timedelta = timedelta(0)
) -> Relay:
    assert bench.settings.rabbitmq_url is not None
    return Relay(
        bench.database,
        bench.waker,
        Queue.CRM_TASKS,
        url=bench.settings.rabbitmq_url.get_secret_value(),
        name=name,
        poll=timedelta(seconds=1),
        sweep_every=timedelta(seconds=1),
        window=window,
        after=after,
        rng=random.Random(1),
    )


@asynccontextmanager
async def a_publisher(server: RabbitForTests) -> AsyncIterator[aio_pika.abc.AbstractChannel]:
    connection = await aio_pika.connect(server.url)
    async with connection, connection.channel(on_return_raises=True) as channel:
        yield channel


async def published(bench: SqlBench) -> int:
    count = await bench.test_database.fetchval(
        "SELECT count(*) FROM queue_messages WHERE published_at IS NOT NULL"
    )
    assert isinstance(count, int)
    return count


async def reserved(bench: SqlBench) -> int:
    """How many rows a relay has in its hands."""
    count = await bench.test_database.fetchval(
        "SELECT count(*) FROM queue_messages WHERE lease_until IS NOT NULL AND lease_id IS NULL"
    )
    assert isinstance(count, int)
    return count


async def test_a_hint_names_its_row_and_nothing_else(
    rabbitmq_bench: SqlBench, rabbitmq_server: RabbitForTests, name: str
) -> None:
    await rabbitmq_bench.put(a_task(payload={"text": "halo, ada kopi apa?"}))
    async with a_publisher(rabbitmq_server) as channel:
        queue = await declare(channel, name)
        await a_relay(rabbitmq_bench, name).relay(channel)
        hint = await queue.get()
        await hint.ack()

    (row,) = await rabbitmq_bench.test_database.fetch("SELECT id FROM queue_messages")
    tenant = rabbitmq_bench.tenants[0]
    assert hint.body == WakeUpMessage("brew", tenant, row["id"]).message().body
    assert set(hint.body.decode()) >= set(str(row["id"]))
    assert b"kopi" not in hint.body
    assert hint.delivery_mode == aio_pika.DeliveryMode.PERSISTENT


async def test_doubled_early_and_foreign_hints_change_nothing(
    rabbitmq_bench: SqlBench, rabbitmq_server: RabbitForTests, name: str
) -> None:
    await rabbitmq_bench.put(a_task("now"), a_task("later", delay=timedelta(hours=1)))
    rows = await rabbitmq_bench.test_database.fetch("SELECT id FROM queue_messages")
    async with a_publisher(rabbitmq_server) as channel:
        await declare(channel, name)
        hints = [
            WakeUpMessage("brew", rabbitmq_bench.tenants[0], row["id"]).message() for row in rows
        ]
        strange = [aio_pika.Message(body) for body in (b"", b"\xff", b"[1]", b'{"id": 7}')]
        for message in (*hints, *hints, *strange):
            await channel.default_exchange.publish(message, name)

    claim = await rabbitmq_bench.claim_one()

    assert claim.key == "now"
    assert await rabbitmq_bench.nothing_to_claim()
    assert await rabbitmq_bench.finish(claim) is Finish.DELETED
    assert await rabbitmq_bench.nothing_to_claim()
    assert (await rabbitmq_server.counts(name))[0] == 0
    assert (await rabbitmq_server.counts(dead_letter_queue_name(name)))[0] == 0


async def test_hints_of_a_consumer_that_died_come_again(
    rabbitmq_bench: SqlBench, rabbitmq_server: RabbitForTests, name: str
) -> None:
    await rabbitmq_bench.put(a_task())
    async with a_publisher(rabbitmq_server) as channel:
        queue = await declare(channel, name)
        await a_relay(rabbitmq_bench, name).relay(channel)
        await queue.get()  # in hand, and the connection goes

    claim = await rabbitmq_bench.claim_one()

    assert claim.attempts == 0
    assert await rabbitmq_bench.nothing_to_claim()


async def test_purged_hints_are_given_again(
    rabbitmq_bench: SqlBench, rabbitmq_server: RabbitForTests, name: str
) -> None:
    await rabbitmq_bench.put(*(a_task(f"{n}") for n in range(20)))
    relay = a_relay(rabbitmq_bench, name)
    async with a_publisher(rabbitmq_server) as channel:
        queue = await declare(channel, name)
        await relay.relay(channel)
        await queue.purge()
    assert await published(rabbitmq_bench) == 20

    claims = await rabbitmq_bench.claim_all(20)

    assert sorted(claim.key for claim in claims) == sorted(f"{n}" for n in range(20))


async def test_a_sweep_gives_again_only_what_is_missing_and_the_oldest_first(
    rabbitmq_bench: SqlBench, rabbitmq_server: RabbitForTests, name: str
) -> None:
    await rabbitmq_bench.put(*(a_task(f"{n}") for n in range(6)))
    relay = a_relay(rabbitmq_bench, name)
    async with a_publisher(rabbitmq_server) as channel:
        queue = await declare(channel, name)
        await relay.relay(channel)
        lost = [await queue.get(no_ack=True) for _ in range(2)]
        await rabbitmq_bench.jump(5)

        await relay.sweep(channel)
        assert (await rabbitmq_server.counts(name))[0] == 6
        again = [await queue.get(no_ack=True) for _ in range(6)][-2:]
        assert sorted(hint.body for hint in again) == sorted(hint.body for hint in lost)

        await relay.sweep(channel)
        assert (await rabbitmq_server.counts(name))[0] == 4, "those of a moment ago are on the way"


async def test_loops_that_fail_together_end_the_session_without_a_stray_traceback(
    rabbitmq_bench, name, monkeypatch, caplog
):
    async def closed(*_):
        raise aio_pika.exceptions.ChannelInvalidStateError

    monkeypatch.setattr(Relay, "keep_relaying", closed)
    monkeypatch.setattr("shared.messaging.relay._every", closed)
    with pytest.raises(aio_pika.exceptions.ChannelInvalidStateError):
        await a_relay(rabbitmq_bench, name)._session()
    await asyncio.sleep(0)  # the loop drops its references to the ended tasks
    gc.collect()  # asyncio logs an unretrieved error when its task is collected
    assert "never retrieved" not in caplog.text


async def test_a_relay_fills_its_window_and_no_more(
    rabbitmq_bench: SqlBench, rabbitmq_server: RabbitForTests, name: str
) -> None:
    await rabbitmq_bench.put(*(a_task(f"a{n}") for n in range(30)))
    await rabbitmq_bench.put(*(a_task(f"b{n}") for n in range(30)), tenant=1)
    relays = [a_relay(rabbitmq_bench, name, window=10) for _ in range(3)]
    async with a_publisher(rabbitmq_server) as channel:
        queue = await declare(channel, name)
        for _ in range(2):
            await asyncio.gather(*(relay.relay(channel) for relay in relays))
        assert (await rabbitmq_server.counts(name))[0] == 10
        kinds = await rabbitmq_bench.test_database.fetch(
            "SELECT left(key, 1) AS tenant, count(*) FROM queue_messages"
            " WHERE published_at IS NOT NULL GROUP BY 1 ORDER BY 1"
        )
        assert [tuple(row) for row in kinds] == [("a", 5), ("b", 5)]
        await queue.purge()

    assert len(await rabbitmq_bench.claim_all(60)) == 60


async def test_only_work_that_nobody_took_in_time_gets_a_hint(
    rabbitmq_bench: SqlBench, rabbitmq_server: RabbitForTests, name: str
) -> None:
    relay = a_relay(rabbitmq_bench, name, after=timedelta(seconds=30))
    async with a_publisher(rabbitmq_server) as channel:
        await declare(channel, name)
        await rabbitmq_bench.put(a_task("waits"))
        await relay.relay(channel)
        assert await published(rabbitmq_bench) == 0

        await rabbitmq_bench.jump(31)
        await rabbitmq_bench.put(a_task("has just come"))
        await relay.relay(channel)
        assert await published(rabbitmq_bench) == 1


class SlowBroker:
    """Answers each publish when it is told how; stands where a channel stands."""

    def __init__(self) -> None:
        self.default_exchange = self
        self.answers: list[asyncio.Future[None]] = []
        self.is_gone = False
        self._asked = asyncio.Condition()

    async def publish(self, message: object, routing_key: str, **_: object) -> None:
        if self.is_gone:
            raise ConnectionError("the channel is closed")
        answer = asyncio.get_running_loop().create_future()
        async with self._asked:
            self.answers.append(answer)
            self._asked.notify_all()
        await answer

    async def asked(self, count: int) -> None:
        async with self._asked:
            await self._asked.wait_for(lambda: len(self.answers) == count)


async def test_the_next_hints_go_out_while_the_last_are_still_unconfirmed(
    rabbitmq_bench: SqlBench, name: str
) -> None:
    broker = SlowBroker()
    relay = a_relay(rabbitmq_bench, name)
    relaying = asyncio.create_task(relay.keep_relaying(broker))  # type: ignore[arg-type]
    await rabbitmq_bench.put(a_task("first"))
    await broker.asked(1)
    await rabbitmq_bench.put(a_task("second"))
    await broker.asked(2)

    for answer in broker.answers:
        answer.set_result(None)

    async def confirmed() -> bool:
        return (
            await rabbitmq_bench.test_database.fetchval(
                "SELECT count(*) = 2 FROM queue_messages"
                " WHERE published_at IS NOT NULL AND lease_until IS NULL"
            )
            is True
        )

    await until(confirmed)
    await cancel_and_wait([relaying])


async def test_failed_publish_also_releases_the_rows_in_flight(
    rabbitmq_bench: SqlBench, name: str
) -> None:
    broker = SlowBroker()
    relay = a_relay(rabbitmq_bench, name)
    relaying = asyncio.create_task(relay.keep_relaying(broker))  # type: ignore[arg-type]
    await rabbitmq_bench.put(a_task("first"))
    await broker.asked(1)
    await rabbitmq_bench.put(a_task("second"))
    await broker.asked(2)

    # the relay may reserve a released row again before it learns of the failure
    broker.is_gone = True
    broker.answers[0].set_exception(TimeoutError("no confirm"))
    broker.answers[1].set_exception(ConnectionError("the broker went away"))
    with pytest.raises((TimeoutError, ConnectionError)):  # whichever has given back first
        await relaying

    rows = await rabbitmq_bench.test_database.fetch("SELECT * FROM queue_messages")
    assert [(row["published_at"], row["lease_until"]) for row in rows] == [(None, None)] * 2


async def test_an_unroutable_hint_leaves_the_row_due(
    rabbitmq_bench: SqlBench, rabbitmq_server: RabbitForTests, name: str
) -> None:
    await rabbitmq_bench.put(a_task())
    relay = a_relay(rabbitmq_bench, name)

    async with a_publisher(rabbitmq_server) as channel:
        with pytest.raises(PublishError):
            await relay.relay(channel)

    (row,) = await rabbitmq_bench.test_database.fetch("SELECT * FROM queue_messages")
    assert (row["published_at"], row["lease_until"], row["attempts"]) == (None, None, 0)
    assert (await rabbitmq_bench.claim_one()).attempts == 0


async def test_a_relay_that_died_before_the_mark_only_doubles_hints(
    rabbitmq_bench: SqlBench, rabbitmq_server: RabbitForTests, name: str
) -> None:
    await rabbitmq_bench.put(a_task())
    await rabbitmq_bench.test_database.execute(
        "UPDATE queue_messages SET published_at = platform_now(),"
        " lease_until = platform_now() + interval '10 seconds'"
    )
    relay = a_relay(rabbitmq_bench, name)
    async with a_publisher(rabbitmq_server) as channel:
        await declare(channel, name)
        await relay.relay(channel)
        assert (await rabbitmq_server.counts(name))[0] == 0, "another relay may be publishing it"

        await rabbitmq_bench.jump(11)
        await relay.relay(channel)
        assert (await rabbitmq_server.counts(name))[0] == 1

    claim = await rabbitmq_bench.claim_one()
    assert claim.attempts == 0


async def test_a_hint_quicker_than_its_relays_mark_is_followed(rabbitmq_bench: SqlBench) -> None:
    await rabbitmq_bench.put(a_task())
    await rabbitmq_bench.test_database.execute(
        "UPDATE queue_messages SET published_at = platform_now(),"
        " lease_until = platform_now() + interval '1 hour'"
    )
    (row,) = await rabbitmq_bench.test_database.fetch("SELECT id FROM queue_messages")
    broker = rabbitmq_bench.settings.rabbitmq_url
    assert broker is not None
    connection = await aio_pika.connect(broker.get_secret_value())
    async with connection, connection.channel() as channel:
        name = queue_name(rabbitmq_bench.settings, Queue.CRM_TASKS)
        await declare(channel, name)
        hint = WakeUpMessage("brew", rabbitmq_bench.tenants[0], row["id"])
        await channel.default_exchange.publish(hint.message(), name)

    assert (await rabbitmq_bench.claim_one()).attempts == 0


async def test_a_free_worker_does_not_wait_for_a_hint_on_its_way(relief_bench: SqlBench) -> None:
    await relief_bench.put(a_task())
    await relief_bench.test_database.execute(
        "UPDATE queue_messages SET published_at = platform_now(),"
        " lease_until = platform_now() + interval '1 hour'"
    )

    assert (await relief_bench.claim_one()).attempts == 0


async def test_the_hints_of_a_backlog_do_not_come_before_another_tenants_work(
    relief_bench: SqlBench, rabbitmq_server: RabbitForTests
) -> None:
    bench = relief_bench
    await bench.put(*(a_task(f"a{n}", available_at=AGES_AGO) for n in range(4)))
    assert (await bench.claim_one()).tenant_id == bench.tenants[0]
    name = queue_name(bench.settings, Queue.CRM_TASKS)

    async def all_in_hand() -> bool:
        ready, _ = await rabbitmq_server.counts(name)
        return ready == 0 and await published(bench) == 3 and not await reserved(bench)

    await until(all_in_hand)
    await bench.put(a_task("b0"), tenant=1)

    assert (await bench.claim_one()).key == "b0"


async def test_a_hint_whose_row_is_being_written_to_is_followed_after_the_others(
    rabbitmq_bench: SqlBench, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Such as by the relay that marks it: no sweep has to find out that it was in vain."""
    seldom = {"queue_sweep_seconds": timedelta(minutes=5)}
    monkeypatch.setattr(
        rabbitmq_bench, "settings", rabbitmq_bench.settings.model_copy(update=seldom)
    )
    queue = await rabbitmq_bench.another()
    assert not await queue.claim(Queue.CRM_TASKS, 1, wait=timedelta(0))
    await rabbitmq_bench.put(a_task("written to"))
    await rabbitmq_bench.put(a_task("free"), tenant=1)

    async def both() -> bool:
        return await published(rabbitmq_bench) == 2

    await until(both)
    async with rabbitmq_bench.test_database.admin() as writer:
        async with writer.transaction():
            locked = "SELECT FROM queue_messages WHERE key = 'written to' FOR UPDATE"
            await writer.execute(locked)
            [claim] = await queue.claim(Queue.CRM_TASKS, 1, wait=timedelta(seconds=15))
            assert claim.key == "free"
            assert not await queue.claim(Queue.CRM_TASKS, 1, wait=timedelta(seconds=0.3))
        [claim] = await queue.claim(Queue.CRM_TASKS, 1, wait=timedelta(seconds=15))
        assert claim.key == "written to"


async def test_work_planned_one_rung_ahead_goes_up_the_ladder(
    rabbitmq_bench: SqlBench, rabbitmq_server: RabbitForTests, name: str
) -> None:
    five_minutes = DELAY_TIERS[-1]
    async with a_publisher(rabbitmq_server) as channel:
        await declare(channel, name)
        relay = a_relay(rabbitmq_bench, name)
        await rabbitmq_bench.put(
            a_task("retry", delay=five_minutes), a_task("timer", delay=timedelta(minutes=3))
        )
        await relay.publish_delayed(channel)
        await relay.publish_delayed(channel)

    held = [(await rabbitmq_server.counts(delay_queue_name(name, step)))[0] for step in DELAY_TIERS]
    assert held == [0, 0, 0, 0, 1]
    assert await rabbitmq_bench.nothing_to_claim()
    await rabbitmq_bench.jump(301)
    assert len(await rabbitmq_bench.claim_all(2)) == 2


async def test_a_relay_scans_for_delayed_tasks_only_when_one_is_near(
    rabbitmq_bench: SqlBench, rabbitmq_server: RabbitForTests, name: str, monkeypatch
) -> None:
    scans = []

    async def count(channel):
        scans.append(channel)

    async with a_publisher(rabbitmq_server) as channel:
        relay = a_relay(rabbitmq_bench, name)
        monkeypatch.setattr(relay, "publish_delayed", count)
        for delay, expected in ((timedelta(hours=1), 0), (timedelta(minutes=4), 1)):
            await rabbitmq_bench.put(a_task(str(delay), delay=delay))
            await relay.relay(channel)
            await relay._scan_delayed(channel)
            assert len(scans) == expected


async def test_the_ladder_brings_a_hint_back_after_its_step(
    rabbitmq_bench: SqlBench, rabbitmq_server: RabbitForTests, name: str
) -> None:
    async with a_publisher(rabbitmq_server) as channel:
        await declare(channel, name)
        hint = aio_pika.Message(b"{}", delivery_mode=aio_pika.DeliveryMode.PERSISTENT)
        await channel.default_exchange.publish(hint, delay_queue_name(name, DELAY_TIERS[0]))

    async def came_back() -> bool:
        return (await rabbitmq_server.counts(name))[0] == 1

    await until(came_back)


async def test_a_consumer_whose_queue_was_deleted_attaches_again(
    rabbitmq_bench: SqlBench, rabbitmq_server: RabbitForTests, name: str
) -> None:
    await rabbitmq_bench.put(a_task("before"))
    assert (await rabbitmq_bench.claim_one()).key == "before"
    assert (await rabbitmq_server.counts(name))[1] == 1

    async with rabbitmq_server.channel() as channel:
        await channel.queue_delete(name)

    async def attached() -> bool:
        return (await rabbitmq_server.counts(name))[1] == 1

    await until(attached)
    await rabbitmq_bench.put(a_task("after"))
    assert (await rabbitmq_bench.claim_one()).key == "after"


async def test_a_broker_that_was_killed_finds_its_consumers_again(
    test_database: TestDatabase,
) -> None:
    with RabbitForTests(private=True) as server:
        async with (
            server.queues(**quick()) as settings,
            open_bench(test_database, settings) as bench,
        ):
            name = queue_name(settings, Queue.CRM_TASKS)
            await bench.put(*(a_task(f"{n}") for n in range(50)))
            before = await bench.claim_all(5)

            # killed within half a second of its making, RabbitMQ 3.10 never revives a queue
            await asyncio.sleep(1)
            await asyncio.to_thread(server.kill)
            await bench.put(a_task("meanwhile"))  # accepting work does not need the broker
            for claim in before:
                assert await bench.finish(claim) is Finish.DELETED
            await asyncio.to_thread(server.start)

            async def attached() -> bool:
                return (await server.counts(name))[1] == 1

            # the queue may come back without a leader; it is then given up, deleted and made anew
            await until(attached)
            after = await bench.claim_all(46)

    keys = sorted(claim.key for claim in (*before, *after))
    assert keys == sorted(["meanwhile", *(f"{n}" for n in range(50))])
    assert {claim.attempts for claim in after} == {0}


async def test_without_a_broker_free_workers_take_what_is_due(test_database: TestDatabase) -> None:
    server = RabbitForTests(private=True)  # never started
    async with server.queues(**quick()) as settings, open_bench(test_database, settings) as bench:
        await bench.put(a_task("alone"))

        assert (await bench.claim_one()).key == "alone"


async def test_without_a_broker_that_carries_all_work_is_kept(test_database: TestDatabase) -> None:
    server = RabbitForTests(private=True)  # never started
    by_broker = quick(queue_hint_after_seconds=timedelta(0))
    async with server.queues(**by_broker) as settings, open_bench(test_database, settings) as bench:
        await bench.put(a_task())

        assert await bench.nothing_to_claim()

        (row,) = await test_database.fetch("SELECT * FROM queue_messages")
        assert (row["published_at"], row["lease_until"], row["attempts"]) == (None, None, 0)
