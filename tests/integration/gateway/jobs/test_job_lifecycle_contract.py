"""`Job` defines the life cycle; the worker's SQL must give the same rows and events.

Each step runs twice: as methods of a `Job` in memory, and as the worker's statements. The
database's clock is frozen, so timestamps must be equal too.
"""

import random
from contextlib import suppress
from dataclasses import fields, replace
from datetime import UTC, datetime, timedelta
from itertools import pairwise
from typing import Any

import pytest
import pytest_asyncio

from gateway.domain.entities.job import IllegalJobTransition, Job, RetriesExhausted
from gateway.domain.value_objects.job_status import TRANSITIONS, JobStatus
from gateway.domain.value_objects.prompt import Prompt
from gateway.infrastructure.messaging.rabbitmq_publisher import RabbitMQPublisher
from gateway.infrastructure.persistence.job_repository import SqlJobRepository
from llm_worker.application.dto.processing_dto import RunRecord
from llm_worker.application.ports.jobs import RunningJob
from llm_worker.domain.services.job_retry import TryAgain, decide_retry
from llm_worker.infrastructure.persistence.jobs import SqlJobStore
from llm_worker.infrastructure.persistence.overdue_jobs import recover_overdue_job
from shared.kernel.errors import Unavailable
from shared.kernel.ids import TenantId, new_id
from shared.kernel.json_codec import decode_json
from shared.kernel.tasks import Claim, ClaimLost, Queue
from shared.messaging.rows import QueueRows
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction
from tests.support import rows
from tests.support.servers.postgres import TestDatabase

START = datetime(2026, 3, 1, 12, tzinfo=UTC)
DEADLINE = timedelta(hours=1)
LEASE = timedelta(seconds=30)
STEP = timedelta(minutes=1)
"""Time between two steps: longer than a lease and than a retry's delay."""

QUEUED = JobStatus.QUEUED
PROCESSING = JobStatus.PROCESSING
RETRYING = JobStatus.RETRYING
COMPLETED = JobStatus.COMPLETED
FAILED = JobStatus.FAILED
CANCELLED = JobStatus.CANCELLED

SCENARIOS: dict[str, list[JobStatus]] = {
    "start complete": [PROCESSING, COMPLETED],
    "start fail": [PROCESSING, FAILED],
    "start retry start complete": [PROCESSING, RETRYING, QUEUED, PROCESSING, COMPLETED],
    "start wait start fail": [PROCESSING, RETRYING, QUEUED, PROCESSING, FAILED],
    "start retry_after_deadline": [PROCESSING, RETRYING],
    "start release start": [PROCESSING, QUEUED, PROCESSING],
    "start start": [PROCESSING, QUEUED, PROCESSING],  # the first worker died
    "give_up": [FAILED],
    "start give_up": [PROCESSING, FAILED],
    "start retry give_up": [PROCESSING, RETRYING, FAILED],
    "start_late": [FAILED],
    "start start_late": [PROCESSING, FAILED],
    "start retry start_late": [PROCESSING, RETRYING, FAILED],
    "sweep": [FAILED],
    "start sweep": [PROCESSING, FAILED],
    "start retry sweep": [PROCESSING, RETRYING, FAILED],
    "cancel": [CANCELLED],
    "start cancel": [PROCESSING, CANCELLED],
    "start retry cancel": [PROCESSING, RETRYING, CANCELLED],
}
"""Steps (methods of `Lifecycle`), and the statuses that a queued job passes through."""


class Lifecycle:
    """One job, as an entity and as a row. Each step moves both."""

    claim: Claim
    running: RunningJob

    def __init__(self, database: Database, test_database: TestDatabase, tenant: TenantId) -> None:
        self.database = database
        self.test_database = test_database
        self.tenant = tenant
        self.store = SqlJobStore(database)
        self.queue = QueueRows(database, LEASE)
        self.now = START
        self.job = Job.create(
            tenant_id=tenant,
            prompt=Prompt("Halo"),
            config_name="offline",
            template_name="default-assistant",
            at=START,
            deadline=DEADLINE,
        )
        self.statuses: list[JobStatus] = []
        self.events: list[tuple[str, datetime, dict[str, Any]]] = []

    async def create(self) -> None:
        await self.test_database.freeze(START)
        self.job.pull_events()
        async with Transaction(self.database, self.tenant) as tx:
            await SqlJobRepository(tx).create(replace(self.job))
            await RabbitMQPublisher(tx).publish_task(self.job.id)
            await tx.commit()

    async def run(self, steps: str) -> None:
        for step in steps.split():
            await self.advance(STEP)
            await getattr(self, step)()
            await self.assert_same()

    async def advance(self, by: timedelta) -> None:
        self.now += by
        await self.test_database.freeze(self.now)

    async def assert_same(self) -> None:
        async with Transaction(self.database, self.tenant) as tx:
            stored = await SqlJobRepository(tx).get(self.job.id)
        assert _state(stored) == _state(self.job)
        events = await self.test_database.fetch(
            "SELECT name, occurred_at, body FROM domain_events ORDER BY occurred_at"
        )
        assert [(name, at, decode_json(body)) for name, at, body in events] == self.events

    def apply(self, method: str, *args: Any, **kwargs: Any) -> None:
        getattr(self.job, method)(*args, at=self.now, **kwargs)
        self.statuses.append(self.job.status)
        self.events += [(e.name, e.occurred_at, e.body()) for e in self.job.pull_events()]

    async def take_claim(self) -> None:
        [self.claim] = (await self.queue.claim_due(Queue.AI_TASKS, 1)).claims

    async def start(self) -> None:
        if self.job.status is not QUEUED:
            self.apply("requeue" if self.job.status is RETRYING else "release")
        self.apply("start")
        await self.take_claim()
        running = await self.store.start(self.claim, self.job.id)
        assert running is not None
        self.running = running

    async def complete(self) -> None:
        with suppress(ClaimLost):
            await self.store.complete(
                self.claim, self.running, RunRecord(), text="Baik.", agent_type="fallback"
            )
        self.apply("complete", "Baik.", "fallback")

    async def fail(self) -> None:
        with suppress(ClaimLost):
            await self.store.fail(self.claim, self.running, RunRecord(), code="no", error="No.")
        self.apply("fail", "no", "No.")

    async def retry(self, delay: timedelta = timedelta(seconds=7), *, counted: bool = True) -> None:
        with suppress(ClaimLost):
            await self.store.retry(
                self.claim, self.running, RunRecord(), delay=delay, counted=counted, error="Busy."
            )
        self.apply("mark_for_retry", delay.total_seconds(), error="Busy.", counts=counted)

    async def wait(self) -> None:
        await self.retry(counted=False)

    async def retry_after_deadline(self) -> None:
        await self.retry(2 * DEADLINE)

    async def release(self) -> None:
        await self.store.release(self.running, RunRecord())
        self.apply("release")

    async def give_up(self) -> None:
        if not self.job.status.is_final:
            await self.take_claim()
        async with Transaction(self.database, self.tenant) as tx:
            await self.store.give_up(tx, self.claim, "attempts_spent")
            await tx.commit()
        self.apply("fail", "attempts_spent", await self.stored_error())

    async def start_late(self) -> None:
        await self.advance(DEADLINE)
        await self.take_claim()
        assert await self.store.start(self.claim, self.job.id) is None
        self.apply("fail", "job_deadline_exceeded", await self.stored_error())

    async def sweep(self) -> None:
        await self.advance(DEADLINE)
        async with Transaction(self.database, self.tenant) as tx:
            await recover_overdue_job(tx, self.job.id)
            await tx.commit()
        self.apply("fail", "job_deadline_exceeded", await self.stored_error())

    async def cancel(self) -> None:
        async with Transaction(self.database, self.tenant) as tx:
            repository = SqlJobRepository(tx)
            job = await repository.get_for_change(self.job.id)
            job.cancel(at=self.now)
            await repository.save(job)
            await tx.commit()
        self.apply("cancel")

    async def stored_error(self) -> object:
        """Return the error text, which the worker chooses."""
        return await self.test_database.fetchval("SELECT error FROM jobs")


def _state(job: Job) -> dict[str, Any]:
    return {each.name: getattr(job, each.name) for each in fields(job) if each.init}


@pytest_asyncio.fixture(loop_scope="session")
async def lifecycle(database: Database, test_database: TestDatabase) -> Lifecycle:
    created = Lifecycle(database, test_database, await rows.a_tenant(test_database))
    await created.create()
    return created


def test_the_scenarios_cover_every_transition() -> None:
    covered = {edge for statuses in SCENARIOS.values() for edge in pairwise([QUEUED, *statuses])}
    assert covered == {(old, new) for old, targets in TRANSITIONS.items() for new in targets}


@pytest.mark.parametrize("steps", SCENARIOS)
async def test_sql_and_entity_give_the_same_rows_and_events(
    lifecycle: Lifecycle, steps: str
) -> None:
    await lifecycle.run(steps)
    assert lifecycle.statuses == SCENARIOS[steps]


@pytest.mark.parametrize(
    ("steps", "illegal"),
    [
        ("start release", "complete retry release"),
        ("start retry", "complete retry release"),
        ("start complete", "complete fail retry release give_up sweep"),
        ("start fail", "complete fail retry release give_up sweep"),
        ("start cancel", "complete fail retry release give_up sweep"),
    ],
)
async def test_sql_changes_nothing_where_the_entity_refuses(
    lifecycle: Lifecycle, steps: str, illegal: str
) -> None:
    await lifecycle.run(steps)
    for step in illegal.split():
        with pytest.raises(IllegalJobTransition):
            await lifecycle.run(step)
        await lifecycle.assert_same()


@pytest.mark.parametrize("retry_count", range(5))
@pytest.mark.parametrize("counted", [True, False])
def test_worker_and_entity_allow_the_same_retries(retry_count: int, *, counted: bool) -> None:
    job = Job.create(
        tenant_id=TenantId(new_id()),
        prompt=Prompt("Halo"),
        config_name="offline",
        template_name="default-assistant",
        at=START,
    )
    job.start(at=START)
    job.retry_count = retry_count
    with suppress(RetriesExhausted):
        job.mark_for_retry(1, at=START, error="Busy.", counts=counted)

    decision = decide_retry(
        Unavailable("Busy."),
        called=counted,
        retry_count=retry_count,
        max_retries=job.max_retries,
        left=DEADLINE,
        rng=random.Random(1),
    )

    assert isinstance(decision, TryAgain) == (job.status is RETRYING)
