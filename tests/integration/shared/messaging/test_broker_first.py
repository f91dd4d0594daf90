"""The default with RabbitMQ: the broker wakes workers, and PostgreSQL is the fallback."""

import asyncio
from collections.abc import AsyncIterator
from datetime import timedelta

import pytest
import pytest_asyncio
from aio_pika.abc import AbstractIncomingMessage

from shared.kernel.ids import new_id
from shared.kernel.tasks import Claim, Queue, Task
from shared.kernel.waiting import sleep_until
from shared.messaging import rabbitmq
from shared.messaging.delayed_publisher import DelayedTaskPublisher
from shared.messaging.topology import queue_name, row_id
from shared.messaging.wake_up_consumer import WakeUpConsumer
from shared.persistence.unit_of_work import Transaction
from tests.support.queue_bench import SqlBench, open_bench, quick
from tests.support.servers.postgres import TestDatabase
from tests.support.servers.rabbitmq import RabbitForTests
from tests.support.waiting import until

pytestmark = pytest.mark.rabbitmq

QUEUE = Queue.AI_TASKS
NEVER = timedelta(minutes=5)


@pytest.fixture
def delivered(monkeypatch: pytest.MonkeyPatch) -> list[AbstractIncomingMessage]:
    """The messages that the broker has delivered to workers."""
    messages: list[AbstractIncomingMessage] = []
    receive = WakeUpConsumer._on_wake_up

    async def record(self: WakeUpConsumer, message: AbstractIncomingMessage) -> None:
        messages.append(message)
        await receive(self, message)

    monkeypatch.setattr(WakeUpConsumer, "_on_wake_up", record)
    return messages


@pytest_asyncio.fixture(loop_scope="session")
async def idle(
    test_database: TestDatabase,
    rabbitmq_server: RabbitForTests,
    delivered: list[AbstractIncomingMessage],
    monkeypatch: pytest.MonkeyPatch,
) -> AsyncIterator[SqlBench]:
    """An attached worker that only the broker can wake: it neither polls nor falls back."""
    monkeypatch.setattr(rabbitmq, "BROKER_HEAD_START", NEVER)
    async with (
        rabbitmq_server.queues(**quick(queue_poll_seconds=NEVER)) as settings,
        open_bench(test_database, settings) as bench,
    ):
        await attach(bench, rabbitmq_server, consumers=1)
        yield bench


async def attach(bench: SqlBench, server: RabbitForTests, *, consumers: int) -> None:
    """Claim from the empty queue until the broker counts this many consumers."""

    async def is_attached() -> bool:
        assert not await bench.queue.claim(QUEUE, 1, wait=timedelta(seconds=0.1))
        return (await server.counts(queue_name(bench.settings, QUEUE)))[1] >= consumers

    await until(is_attached)


async def start_waiting(bench: SqlBench) -> asyncio.Task[Claim]:
    """Start a claim, and return once it has nothing left to do but wait."""
    asleep = asyncio.Event()

    async def sleep(woken: asyncio.Event, seconds: float) -> None:
        if not woken.is_set():
            asleep.set()
        await sleep_until(woken, seconds)

    async def claim() -> Claim:
        [claimed] = await bench.queue.claim(QUEUE, 8, wait=NEVER)
        return claimed

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("shared.messaging.postgres.sleep_until", sleep)
        waiting = asyncio.create_task(claim())
        await asleep.wait()
    return waiting


async def test_every_task_is_announced_and_its_message_wakes_the_worker(
    idle: SqlBench, delivered: list[AbstractIncomingMessage]
) -> None:
    for key in "abc":
        waiting = await start_waiting(idle)
        await idle.put(Task(queue=QUEUE, kind="brew", key=key))
        claim = await waiting
        assert claim.key == key
        assert claim.id in {row_id(message.body) for message in delivered}


async def test_a_retry_travels_through_a_ttl_queue_and_the_dead_letter_exchange(
    idle: SqlBench, delivered: list[AbstractIncomingMessage]
) -> None:
    waiting = await start_waiting(idle)
    job_id = new_id()
    async with Transaction(idle.database, idle.tenants[0]) as tx:
        # a delay with jitter, between two tiers
        await DelayedTaskPublisher(tx).schedule_retry(job_id, {}, 5.7, round_up=False)
        await tx.commit()

    claim = await waiting

    assert claim.key == str(job_id)
    assert claim.age >= timedelta(seconds=5.7)
    expired = await until(lambda: [each for each in delivered if "x-death" in each.headers])
    assert row_id(expired[0].body) == claim.id
    assert expired[0].headers["x-first-death-reason"] == "expired"
    assert str(expired[0].headers["x-first-death-queue"]).startswith(
        f"{queue_name(idle.settings, QUEUE)}.delay."
    )


async def test_a_woken_worker_claims_in_fair_order_not_in_message_order(
    idle: SqlBench, delivered: list[AbstractIncomingMessage]
) -> None:
    await idle.put(*(Task(queue=QUEUE, kind="brew", key=f"a{n}") for n in range(6)))
    await until(lambda: len(delivered) >= 6)
    await idle.put(Task(queue=QUEUE, kind="brew", key="b"), tenant=1)
    # a row that the relay is writing to would be skipped
    confirmed = (
        "SELECT bool_and(published_at IS NOT NULL AND lease_until IS NULL) FROM queue_messages"
    )
    await until(lambda: idle.test_database.fetchval(confirmed))

    claims = await idle.queue.claim(QUEUE, 2, wait=NEVER)

    assert {claim.tenant_id for claim in claims} == set(idle.tenants)


async def test_an_idle_worker_takes_a_task_whose_message_went_to_a_busy_one(
    idle: SqlBench, rabbitmq_server: RabbitForTests, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(rabbitmq, "BROKER_HEAD_START", timedelta(seconds=0.25))
    idle.queue = await idle.another()  # the first one stays attached and claims nothing
    await attach(idle, rabbitmq_server, consumers=2)

    for key in "ab":  # the broker delivers to its consumers in turn
        waiting = await start_waiting(idle)
        await idle.put(Task(queue=QUEUE, kind="brew", key=key))
        assert (await waiting).key == key
