"""Stalled workers and overdue tasks, as the database shows them."""

from datetime import timedelta

import pytest

from gateway.infrastructure.heartbeat_url import _find_problem
from shared.config.settings import QueueSettings
from shared.kernel.tasks import Queue, Task
from shared.messaging.heartbeats import WORKERS, read_beat_ages, record_gateway_start, stalled_among
from shared.messaging.status import queue_status
from shared.persistence.database import SystemRole, system_transaction
from tests.support.queue_bench import open_bench, quick
from tests.support.servers.ports import free_port
from tests.support.waiting import until

AGE = "UPDATE heartbeats SET beat_at = beat_at - $1::interval"


async def stalled_workers(database, **options):
    async with system_transaction(database, SystemRole.OPERATOR) as connection:
        return stalled_among(await read_beat_ages(connection), **options)


async def test_a_worker_that_never_reported_is_stalled_after_the_grace(postgres_bench):
    database = postgres_bench.database
    await record_gateway_start(database)
    assert await stalled_workers(database) == []
    assert await stalled_workers(database, with_grace=False) == list(WORKERS.values())

    await postgres_bench.test_database.execute(AGE, timedelta(minutes=3))
    await postgres_bench.queue.beat(Queue.CRM_TASKS)
    assert await stalled_workers(database) == ["llm-worker", "messenger"]

    await record_gateway_start(database)  # as after a reboot or a restore
    assert await stalled_workers(database) == []


async def test_a_restart_or_a_moved_test_clock_is_no_stall(postgres_bench):
    for queue in Queue:
        await postgres_bench.queue.beat(queue)
    await postgres_bench.jump(86_400)
    await postgres_bench.test_database.execute(AGE, timedelta(seconds=45))
    assert await stalled_workers(postgres_bench.database, with_grace=False) == []

    await postgres_bench.test_database.execute(AGE, timedelta(seconds=45))
    await (await postgres_bench.another()).beat(Queue.AI_TASKS)  # any replica counts
    stalled = await stalled_workers(postgres_bench.database, with_grace=False)
    assert stalled == ["commerce-agent", "messenger"]


@pytest.mark.parametrize(("hint_after", "beats"), [(None, 1), (timedelta(0), 0)])
async def test_a_lost_broker_stalls_only_a_worker_that_depends_on_it(
    test_database, hint_after, beats
):
    closed = f"amqp://127.0.0.1:{free_port()}/"
    settings = QueueSettings(**quick(rabbitmq_url=closed, queue_hint_after_seconds=hint_after))
    async with open_bench(test_database, settings) as bench:
        await bench.queue.beat(Queue.CRM_TASKS)
    assert await test_database.fetchval("SELECT count(*) FROM heartbeats") == beats


@pytest.mark.rabbitmq
async def test_a_worker_that_depends_on_the_broker_beats_once_attached(rabbitmq_bench):
    async def has_beaten():
        await rabbitmq_bench.queue.beat(Queue.CRM_TASKS)
        return await rabbitmq_bench.test_database.fetchval("SELECT count(*) = 1 FROM heartbeats")

    await until(has_beaten)


async def test_messages_behind_a_postponed_one_are_not_overdue(postgres_bench):
    """A lost WhatsApp session postpones the first message of each chat."""
    send = {"queue": Queue.WA_MESSAGES, "kind": "send", "ordering_key": "chat"}
    await postgres_bench.put(
        Task(**send, key="first", position=1, delay=timedelta(minutes=5)),
        Task(**send, key="second", position=2),
    )
    await postgres_bench.jump(120)
    [status] = await queue_status(postgres_bench.database)
    assert (status.waiting, status.is_stalled) == (1, False)

    await postgres_bench.jump(420)
    [status] = await queue_status(postgres_bench.database)
    assert status.is_stalled


@pytest.mark.parametrize(
    ("queue", "kind", "problem"),
    [(Queue.CRM_TASKS, "inbox.waha", "replies have stalled"), (Queue.AI_TASKS, "job.run", "")],
)
async def test_only_overdue_replies_withhold_the_call_to_the_monitor(
    postgres_bench, queue, kind, problem
):
    for each in Queue:
        await postgres_bench.queue.beat(each)
    await postgres_bench.put(Task(queue=queue, kind=kind, key="late"))
    await postgres_bench.jump(3600)
    reason = await _find_problem(postgres_bench.database, None)
    assert (reason or "").partition(":")[0] == problem
