"""`SqlJobStore`: the guard of each state change, and the events that it writes."""

import asyncio
import json
from collections.abc import Awaitable, Callable, Sequence
from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import UUID

import asyncpg
import pytest

from gateway.domain.events.job_events import JobCompleted, JobFailed, JobRetrying
from gateway.domain.value_objects.job_id import JobId
from llm_worker.application.dto.processing_dto import Attempt, RunRecord
from llm_worker.application.ports.jobs import Run, RunningJob
from llm_worker.infrastructure.persistence.jobs import _COMPLETE, _START_WITHOUT_LIMITS
from llm_worker.infrastructure.persistence.llm_settings import SqlLLMSettingsSource
from shared.jobs import ENDED
from shared.kernel.events import DomainEvent
from shared.kernel.tasks import Claim, ClaimLost, Queue
from shared.persistence.database import connection
from shared.persistence.driver.prepared import Prepared
from shared.persistence.driver.single_statement import SingleStatement
from shared.security.crypto import KeyRing
from tests.support import rows
from tests.support.llm.job_path import JobPath

SECOND = timedelta(seconds=1)


def a_record(calls: int = 1) -> RunRecord:
    attempt = Attempt(
        agent="main",
        config_name="x",
        model="m",
        started_at=datetime(2026, 1, 2, 3, 4, 5, tzinfo=UTC),
        milliseconds=5,
        tokens_in=3,
        tokens_out=2,
        cost_nanos=7,
        outcome="ok",
        error=None,
    )
    return RunRecord(attempts=[attempt] * calls, moderation={"verdict": "allowed"})


End = Callable[[JobPath, Claim, RunningJob], Awaitable[None]]


async def complete(path: JobPath, claim: Claim, job: RunningJob) -> None:
    await path.worker.job_store.complete(claim, job, a_record(), text="Baik.", agent_type="main")


async def fail(path: JobPath, claim: Claim, job: RunningJob) -> None:
    await path.worker.job_store.fail(claim, job, a_record(), code="x", error="X.")


async def retry(path: JobPath, claim: Claim, job: RunningJob) -> None:
    await path.worker.job_store.retry(
        claim, job, a_record(), delay=SECOND, counted=True, error="Away."
    )


ENDS = pytest.mark.parametrize("end", [complete, fail, retry])


async def _started(path: JobPath) -> tuple[Claim, RunningJob]:
    claim = await path.claim()
    job = await path.worker.job_store.start(claim, UUID(claim.key))
    assert job is not None
    return claim, job


async def _everything(path: JobPath) -> list[list[asyncpg.Record]]:
    tables = ("jobs", "job_attempts", "llm_usage", "domain_events", "queue_messages")
    return [await path.db.fetch(f"SELECT * FROM {table} ORDER BY 1, 2") for table in tables]


async def test_complete_returns_the_stored_values(path: JobPath) -> None:
    """Who waits for the job believes it without a look."""
    job_id = await path.submit()
    claim, job = await _started(path)
    job_store = path.worker.job_store
    told = await job_store.complete(claim, job, a_record(), text="Baik.", agent_type="main")
    [row] = await path.db.fetch("SELECT * FROM jobs WHERE id = $1", job_id)
    verdict = {"moderation": {"verdict": "allowed"}}
    assert told == {name: row[name] for name in ENDED} | verdict


@ENDS
async def test_superseded_run_cannot_end_the_job(path: JobPath, end: End) -> None:
    """The claim is right, and the run is one that another worker has taken over."""
    await path.submit()
    _, stale = await _started(path)
    await path.jump(40)
    claim, _ = await _started(path)
    before = await _everything(path)
    with pytest.raises(ClaimLost):
        await end(path, claim, stale)
    assert await _everything(path) == before


async def test_batched_completions_succeed_or_fail_separately(path: JobPath) -> None:
    """One of three was cancelled meanwhile, one lost its work to another worker: the third counts,
    and nothing of the others."""
    ids = [await path.submit() for _ in range(3)]
    claims = await path.work.queue.claim(Queue.AI_TASKS, 3, wait=timedelta(0))
    job_store = path.worker.job_store
    begun = await asyncio.gather(*(job_store.start(claim, UUID(claim.key)) for claim in claims))
    jobs = {job.id: (claim, job) for claim, job in zip(claims, begun, strict=True) if job}
    assert jobs.keys() == set(ids)
    cancelled, lost, fine = (jobs[job_id] for job_id in ids)
    await path.cancel(cancelled[1].id)
    await path.db.execute(
        "UPDATE queue_messages SET lease_id = gen_random_uuid(), generation = generation + 1"
        " WHERE id = $1",
        lost[0].id,
    )
    ends = (complete(path, claim, job) for claim, job in (cancelled, lost, fine))
    outcomes = await asyncio.gather(*ends, return_exceptions=True)
    assert [type(outcome) for outcome in outcomes] == [ClaimLost, ClaimLost, type(None)]
    assert [await path.status(job_id) for job_id in ids] == ["CANCELLED", "PROCESSING", "COMPLETED"]
    assert [await path.outcomes(job_id) for job_id in ids] == [[], [], ["ok"]]
    assert await path.usage() == (5, 7, 1)


async def test_batched_completions_record_all_usage_and_events(path: JobPath) -> None:
    ids = [await path.submit() for _ in range(3)]
    claims = await path.work.queue.claim(Queue.AI_TASKS, 3, wait=timedelta(0))
    job_store = path.worker.job_store
    begun = await asyncio.gather(*(job_store.start(claim, UUID(claim.key)) for claim in claims))
    await asyncio.gather(
        *(complete(path, claim, job) for claim, job in zip(claims, begun, strict=True) if job)
    )
    assert [await path.status(job_id) for job_id in ids] == ["COMPLETED"] * 3
    assert await path.usage() == (15, 21, 3)
    assert [await path.events(job_id) for job_id in ids] == [["created", "completed"]] * 3
    await path.assert_clean()


@pytest.mark.parametrize("end", [complete, fail])
async def test_run_with_an_expired_lease_may_end_a_job_nobody_restarted(
    path: JobPath, end: End
) -> None:
    """Nobody has begun anew: what was paid for counts, and who has the claim finds nothing."""
    job_id = await path.submit()
    claim, job = await _started(path)
    await path.jump(40)
    later = await path.claim()
    await end(path, claim, job)
    with pytest.raises(ClaimLost):
        await path.worker.job_store.start(later, job_id)
    assert await path.count("job_attempts") == 1
    await path.assert_clean()


async def test_a_run_that_lost_its_lease_plans_nothing(path: JobPath) -> None:
    """Its work is in somebody's hands, who tries again at once."""
    await path.submit()
    claim, job = await _started(path)
    await path.jump(40)
    await path.claim()
    before = await _everything(path)
    with pytest.raises(ClaimLost):
        await retry(path, claim, job)
    assert await _everything(path) == before


async def test_a_stale_claim_begins_nothing(path: JobPath) -> None:
    job_id = await path.submit()
    stale = await path.claim()
    await path.jump(40)
    await path.claim()
    before = await _everything(path)
    with pytest.raises(ClaimLost):
        await path.worker.job_store.start(stale, job_id)
    assert await _everything(path) == before


async def test_a_stale_claim_takes_no_job_from_whoever_does_it(path: JobPath) -> None:
    job_id = await path.submit()
    stale = await path.claim()
    await path.jump(40)
    claim, job = await _started(path)
    before = await _everything(path)
    with pytest.raises(ClaimLost):
        await path.worker.job_store.start(stale, job_id)
    assert await _everything(path) == before
    await complete(path, claim, job)
    await path.assert_clean()


async def test_a_stopped_run_leaves_the_work_of_the_run_that_goes_on(path: JobPath) -> None:
    """The stale worker stops first, then the other one ends the job: its work must still be there.
    A row of the queue is deleted by its generation, whoever holds its lease."""
    job_id = await path.submit()
    claim, stale = await _started(path)
    await path.jump(40)
    later, job = await _started(path)
    before = await _everything(path)
    with pytest.raises(ClaimLost):
        await path.worker.job_store.stopped(claim, stale, a_record())
    assert await _everything(path) == before
    await complete(path, later, job)
    assert await path.status(job_id) == "COMPLETED"
    await path.assert_clean()


async def test_usage_of_a_cancelled_run_is_recorded_once_after_its_task_is_gone(
    path: JobPath,
) -> None:
    job_id = await path.submit()
    claim, job = await _started(path)
    await path.cancel(job_id)
    await path.jump(40)
    assert await path.worker.job_store.start(await path.claim(), job_id) is None
    for _ in range(2):
        await path.worker.job_store.stopped(claim, job, a_record())
    assert await path.outcomes(job_id) == ["ok"]
    assert await path.usage() == (5, 7, 1)
    await path.assert_clean()


@ENDS
async def test_a_cancelled_job_has_no_other_end(path: JobPath, end: End) -> None:
    job_id = await path.submit()
    claim, job = await _started(path)
    await path.cancel(job_id)
    before = await _everything(path)
    with pytest.raises(ClaimLost):
        await end(path, claim, job)
    assert await _everything(path) == before


async def test_an_outdated_run_gives_nothing_back(path: JobPath) -> None:
    await path.submit()
    _, stale = await _started(path)
    await path.jump(40)
    await _started(path)
    before = await _everything(path)
    await path.worker.job_store.release(stale, a_record())
    assert await _everything(path) == before


@ENDS
async def test_no_end_happens_twice(path: JobPath, end: End) -> None:
    await path.submit()
    claim, job = await _started(path)
    await end(path, claim, job)
    before = await _everything(path)
    with pytest.raises(ClaimLost):
        await end(path, claim, job)
    assert await _everything(path) == before


async def test_attempts_of_all_runs_are_numbered_on_and_summed(path: JobPath) -> None:
    job_id = await path.submit()
    claim, job = await _started(path)
    await path.worker.job_store.retry(
        claim, job, a_record(2), delay=SECOND, counted=True, error="Away."
    )
    await path.jump(2)
    claim, job = await _started(path)
    await path.worker.job_store.complete(claim, job, a_record(3), text="Baik.", agent_type="main")
    attempts = await path.attempts(job_id)
    assert [(row["number"], row["run"]) for row in attempts] == [
        (1, 1), (2, 1), (3, 2), (4, 2), (5, 2),
    ]  # fmt: skip
    found = await path.job(job_id)
    assert (found["tokens_in"], found["tokens_out"], found["cost_nanos"]) == (15, 10, 35)
    assert await path.usage() == (25, 35, 5)
    assert json.loads(found["moderation"]) == {"verdict": "allowed"}
    await path.assert_clean()


async def test_outdated_returns_cancelled_superseded_and_deleted_runs(path: JobPath) -> None:
    ids = [await path.submit() for _ in range(3)]
    jobs = [(await _started(path))[1] for _ in ids]
    runs = {Run(job.id, job.run) for job in jobs}
    assert await path.worker.job_store.outdated(runs) == set()
    await path.cancel(ids[0])
    assert await path.worker.job_store.outdated(runs) == {Run(ids[0], 1)}
    assert await path.worker.job_store.outdated({Run(ids[1], 1), Run(ids[1], 2)}) == {
        Run(ids[1], 2)
    }
    await path.db.execute("DELETE FROM job_attempts; DELETE FROM jobs")
    assert await path.worker.job_store.outdated(runs) == runs


async def test_task_naming_another_tenants_job_starts_nothing(path: JobPath) -> None:
    """The work of one tenant names the job of another: nothing is begun."""
    job_id = await path.submit()
    other = await rows.a_tenant(path.db)
    await path.db.execute("UPDATE queue_messages SET tenant_id = $1", other)
    claim = await path.claim()
    assert await path.worker.job_store.start(claim, job_id) is None
    assert await path.status(job_id) == "QUEUED"


@ENDS
async def test_ending_a_job_queues_its_callback(path: JobPath, end: End) -> None:
    job_id = await path.submit(callback_url="https://x.test/hook")
    claim, job = await _started(path)
    await end(path, claim, job)
    planned = await path.db.fetch(
        "SELECT kind, key, payload FROM queue_messages WHERE queue = 'crm_tasks'"
    )
    wanted = [] if end is retry else [("webhook.deliver", f"job:{job_id}", {"job_id": str(job_id)})]
    assert [(row["kind"], row["key"], json.loads(row["payload"])) for row in planned] == wanted


# -- events: written in SQL here, recorded by the gateway's aggregate elsewhere --------------------


async def _told(path: JobPath, name: str) -> tuple[dict[str, Any], int]:
    [row] = await path.db.fetch("SELECT body, version FROM domain_events WHERE name = $1", name)
    return json.loads(row["body"]), row["version"]


def _same(told: dict[str, Any], event: DomainEvent) -> bool:
    """The same keys and values; a time may be written with fewer digits."""
    body = event.body()
    moment = body.pop("next_retry_at", None)
    if moment is not None:
        assert datetime.fromisoformat(told.pop("next_retry_at")) == datetime.fromisoformat(moment)
    return told == body


@ENDS
async def test_worker_writes_the_same_events_as_the_gateway_defines(
    path: JobPath, end: End
) -> None:
    job_id = await path.submit()
    claim, job = await _started(path)
    await end(path, claim, job)
    found = await path.job(job_id)
    common: dict[str, Any] = {
        "tenant_id": path.tenant,
        "occurred_at": found["updated_at"],
        "job_id": JobId.of(job_id),
    }
    event: DomainEvent
    if end is complete:
        event = JobCompleted(**common, agent_type="main")
    elif end is fail:
        event = JobFailed(**common, error_code="x")
    else:
        event = JobRetrying(**common, retry_count=1, next_retry_at=found["next_retry_at"])
    told, version = await _told(path, event.name)
    assert version == event.version
    assert _same(told, event)


# -- what a tenant has, remembered -----------------------------------------------------------------


async def test_a_changed_configuration_is_used_within_five_seconds(path: JobPath) -> None:
    first = await path.submit()
    await path.settle()
    await path.db.execute("UPDATE llm_configs SET model = 'newer' WHERE name = $1", path.model)
    path.waits.now += 5
    second = await path.submit()
    await path.settle()
    assert [request.body["model"] for request in path.llm.requests] == [path.model, "newer"]
    assert {await path.status(first), await path.status(second)} == {"COMPLETED"}


async def test_tenant_settings_are_read_once_for_many_jobs(
    path: JobPath, monkeypatch: pytest.MonkeyPatch
) -> None:
    reads = []
    read = SqlLLMSettingsSource._read

    async def counted(self: SqlLLMSettingsSource, tenant_id: Any) -> Any:
        reads.append(tenant_id)
        return await read(self, tenant_id)

    monkeypatch.setattr(SqlLLMSettingsSource, "_read", counted)
    for _ in range(3):
        await path.submit()
        await path.settle()
    assert reads == [path.tenant]


async def test_concurrent_cache_misses_share_one_read(
    path: JobPath, monkeypatch: pytest.MonkeyPatch
) -> None:
    setups = SqlLLMSettingsSource(path.work.database, KeyRing(rows.MASTER_KEY))
    reads = []
    read = SqlLLMSettingsSource._read

    async def counted(self: SqlLLMSettingsSource, tenant_id: Any) -> Any:
        reads.append(tenant_id)
        return await read(self, tenant_id)

    monkeypatch.setattr(SqlLLMSettingsSource, "_read", counted)
    found = await asyncio.gather(*(setups.of(path.tenant) for _ in range(100)))
    assert reads == [path.tenant]
    assert all(setup is found[0] for setup in found)


@pytest.mark.parametrize(("age", "goes_on"), [(3.9, True), (4.0, False)])
async def test_cached_settings_are_served_briefly_during_a_refresh(
    path: JobPath, age: float, goes_on: bool
) -> None:
    now = 0.0
    setups = SqlLLMSettingsSource(
        path.work.database, KeyRing(rows.MASTER_KEY), monotonic=lambda: now
    )
    old = await setups.of(path.tenant)
    now = age
    await path.db.execute("UPDATE llm_configs SET max_tokens = max_tokens + 1")

    first, second = await asyncio.gather(setups.of(path.tenant), setups.of(path.tenant))

    assert first is not old
    assert second is (old if goes_on else first)


@pytest.mark.parametrize(
    ("change", "is_read_again"),
    [
        ("SELECT", False),
        ("UPDATE llm_configs SET active = active", True),
        ("UPDATE prompt_templates SET active = active", True),
        ("UPDATE agent_configs SET active = active", True),
        ("UPDATE tenants SET wrapped_key = wrapped_key", True),
    ],
)
async def test_expired_settings_are_read_again_only_after_a_change(path, change, is_read_again):
    setups = SqlLLMSettingsSource(path.work.database, KeyRing(rows.MASTER_KEY))
    old = await setups.of(path.tenant)
    await path.db.execute(change)
    assert (await setups.of(path.tenant, fresh=True) is not old) == is_read_again


async def test_another_tenants_configuration_is_not_found(path: JobPath) -> None:
    """A configuration of one tenant is not there for another."""
    other = await rows.a_tenant(path.db)
    job_id = await path.submit(tenant=other)
    await path.settle()
    job = await path.job(job_id)
    assert (job["status"], job["error_code"]) == ("FAILED", "llm_config_not_found")
    assert path.llm.requests == []


async def test_a_budget_that_is_not_spent_lets_jobs_begin_in_one_transaction(path: JobPath) -> None:
    await path.budget(tokens_per_day=1000)
    for _ in range(3):
        await path.submit()
    claims = await path.work.queue.claim(Queue.AI_TASKS, 3, wait=timedelta(0))
    await asyncio.gather(*(path.worker.job_store.start(claim, UUID(claim.key)) for claim in claims))
    assert await path.count("jobs", "status = 'PROCESSING'") == 3
    assert await path.db.fetchval("SELECT count(DISTINCT xmin::text) FROM jobs") == 1


@pytest.mark.parametrize(
    "statement", [_START_WITHOUT_LIMITS, _COMPLETE], ids=["taken", "completed"]
)
async def test_jobs_and_their_work_are_read_a_few_times_each_whatever_the_planner_has_seen(
    path: JobPath, statement: SingleStatement
) -> None:
    """It knows no tenant, and its plan is of a time when nothing waited."""
    thousands = """
        WITH made AS (
            INSERT INTO jobs (tenant_id, id, prompt, config_name, template_name, deadline_at)
            SELECT $1, gen_random_uuid(), 'p', 'c', 't', platform_now() + interval '1 hour'
            FROM generate_series(1, 3000) RETURNING id
        )
        INSERT INTO queue_messages (id, tenant_id, queue, kind, key, available_at)
        SELECT id, $1, 'ai_tasks', 'job.run', id, platform_now() + interval '1 day' FROM made
    """
    read = Prepared(
        """
        SELECT sum(pg_stat_get_xact_tuples_returned(oid)) FROM pg_class
        WHERE relname ~ '^(pk_|ix_|uq_|)(jobs|queue_messages)'
        """
    )
    await path.db.execute(thousands, path.tenant)
    await path.db.execute("UPDATE jobs SET status = 'CANCELLED', finished_at = now()")
    await path.db.execute("TRUNCATE queue_messages")
    await path.db.execute("VACUUM ANALYZE jobs, queue_messages")
    kept = "SET LOCAL plan_cache_mode = force_generic_plan"

    async with connection(path.work.database.engine, kept) as opened:
        await statement.prepared.fetch(opened, _about(path, []))
        await path.db.execute(thousands, path.tenant)
        job_ids = {await path.submit() for _ in range(20)}
        claims = await path.work.queue.claim(Queue.AI_TASKS, 20, wait=timedelta(0))
        if statement is _COMPLETE:
            await asyncio.gather(
                *(path.worker.job_store.start(each, UUID(each.key)) for each in claims)
            )
        [(before,)] = await read.fetch(opened, {})
        found = await statement.prepared.fetch(opened, _about(path, claims))
        [(after,)] = await read.fetch(opened, {})

    assert {row["id"] for row in found} == job_ids
    assert after - before < 10 * len(job_ids)


def _about(path: JobPath, claims: Sequence[Claim]) -> dict[str, Any]:
    """The values that take the jobs of these claims, or complete them."""
    ended = {"run": 1, "result": "Ya", "tokens_in": 0, "tokens_out": 0, "cost_nanos": 0}
    return {
        "tenant": path.tenant,
        "jobs": [each.key for each in claims],
        "claims": [each.id for each in claims],
        "leases": [each.lease_id for each in claims],
        "tasks": [],
        "endings": [
            {"job": it.key, "claim": it.id, "generation": it.generation, "lease": it.lease_id}
            | ended
            for it in claims
        ],
    }
