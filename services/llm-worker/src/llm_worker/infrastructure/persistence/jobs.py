"""The SQL for a worker's job state transitions.

Statements are fenced by run number: an outdated run changes nothing. A trigger also enforces the
allowed transitions.
"""

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import fields
from datetime import timedelta
from itertools import count
from typing import Any, NamedTuple
from uuid import UUID

import structlog
from sqlalchemy import Row, text
from sqlalchemy.dialects.postgresql import JSONB

from llm_worker.application.dto.processing_dto import Attempt, RunRecord
from llm_worker.application.ports.jobs import Run, RunningJob
from llm_worker.domain.value_objects.job_options import JobOptions
from llm_worker.infrastructure.persistence.llm_usage import (
    BUDGET_SPENT_SQL,
    TENANT_DAY_SQL,
    add_usage_sql,
)
from shared.jobs import ENDED, STAFF_ASSISTANT_TEMPLATE, callback_task
from shared.kernel.batcher import Batcher
from shared.kernel.ids import TenantId, new_id
from shared.kernel.tasks import Claim, ClaimLost, Finish, Queue
from shared.messaging.delayed_publisher import DelayedTaskPublisher
from shared.messaging.port import Postpone
from shared.persistence.database import (
    Contended,
    Database,
    DatabaseUnavailable,
    SystemRole,
    system_transaction,
)
from shared.persistence.driver.prepared import Prepared, Record
from shared.persistence.driver.single_statement import SingleStatement
from shared.persistence.mapping import from_row
from shared.persistence.outbox import enqueue_tasks_sql, task_rows
from shared.persistence.unit_of_work import Transaction

log = structlog.get_logger()

_AT_LIMIT_DELAY = timedelta(seconds=1)
"""The base delay for a job whose tenant is at its concurrency limit."""
_DELAY_PER_JOB_AHEAD = timedelta(seconds=0.1)
"""Extra delay per job queued ahead, so that a large backlog does not starve other tenants."""
_MAX_JOBS_AHEAD = 600
_BUDGET_SPENT = "The day's budget is spent"
_RESERVE = "reserve_seconds"
"""The key of `RunningJob.reserve` in the payload of the job's task."""

_SET_PROCESSING = """
    UPDATE jobs SET status = 'PROCESSING', run = run + 1, error = NULL, next_retry_at = NULL,
        started_at = coalesce(started_at, platform_now()), updated_at = platform_now()
"""
_IS_STARTABLE = "status = 'QUEUED' AND deadline_at > platform_now()"
_RETURNING_JOB = """
    RETURNING id, run, prompt, config_name, template_name, pipeline, context, variables,
              agent_config_name, fallback_on_error, options, batch_id,
              needs_moderation, stream, priority, retry_count, max_retries,
              callback_url IS NOT NULL AS has_callback, deadline_at - platform_now() AS remaining
"""
_START_WITHOUT_LIMITS = SingleStatement(
    f"""
    held AS MATERIALIZED (
        SELECT array_agg(job) AS jobs, array_agg(place) AS places
        FROM unnest((SELECT CAST(:jobs AS uuid[])), (SELECT CAST(:claims AS uuid[])),
                    (SELECT CAST(:leases AS uuid[])))
            WITH ORDINALITY AS wanted (job, claim, lease, place)
        WHERE lease = lease_of_task(claim)
    ), taken AS (
        {_SET_PROCESSING}
        WHERE id = ANY(CAST((SELECT jobs FROM held) AS uuid[])) AND ({_IS_STARTABLE}) IS TRUE
        AND NOT EXISTS (
            SELECT FROM llm_budgets b JOIN tenants t ON t.id = b.tenant_id {TENANT_DAY_SQL}
            WHERE b.tenant_id = :tenant AND (b.concurrency IS NOT NULL OR {BUDGET_SPENT_SQL}))
        {_RETURNING_JOB}
    )
    """,  # noqa: S608 - constants
    "SELECT taken.*, places[array_position(jobs, id)] AS place FROM taken, held",
)
"""The fast path: start queued jobs in one statement when no tenant limit can block them.

The lease check stops a worker with an expired lease from taking a job from the new holder.

``ANY`` and ``IS TRUE`` force a lookup by id. Statistics say that few jobs are queued, so the
planner would otherwise scan the whole backlog by status. The arrays are hidden in subqueries
because short ones can cause replanning on every execution.
"""
_START = Prepared(f"{_SET_PROCESSING} WHERE id = :job AND {_IS_STARTABLE} {_RETURNING_JOB}")

_LOCK_JOB = text(
    f"""
    SELECT j.status, j.run, j.config_name, j.started_at, j.deadline_at <= platform_now() AS is_late,
           j.deadline_at - platform_now() AS remaining,
           b.concurrency, b.over_budget,
           coalesce({BUDGET_SPENT_SQL}, false) AS is_spent,
           lease_of_task(:claim) = :lease AS held,
           day.ends_at - platform_now() AS until_tomorrow,
           (SELECT count(*) FROM jobs p WHERE p.tenant_id = j.tenant_id
            AND p.status = 'PROCESSING' AND p.id <> j.id) AS processing,
           CASE WHEN b.concurrency IS NOT NULL THEN (SELECT count(*) FROM (
               SELECT FROM jobs p WHERE p.tenant_id = j.tenant_id AND p.status = 'QUEUED'
               AND (p.priority, j.created_at) > (j.priority, p.created_at)
               LIMIT {_MAX_JOBS_AHEAD}) before) END AS before
    FROM jobs j
    JOIN tenants t ON t.id = j.tenant_id {TENANT_DAY_SQL}
    LEFT JOIN llm_budgets b ON b.tenant_id = j.tenant_id
    WHERE j.id = :job
    FOR UPDATE OF j
    """  # noqa: S608 - constants
)
_LOCK_TENANT = text("SELECT pg_advisory_xact_lock(hashtext('jobs of'), hashtext(:tenant))")
"""Serialises job starts per tenant, so that its concurrency limit holds."""
_REQUEUE = text(
    "UPDATE jobs SET status = 'QUEUED', next_retry_at = NULL, updated_at = platform_now()"
    " WHERE id = :job"
)
INTERRUPTED = text(
    """
    INSERT INTO job_attempts (tenant_id, id, job_id, run, number, agent, config_name, model,
                              started_at, milliseconds, outcome, error)
    SELECT j.tenant_id, :attempt, j.id, j.run,
           (SELECT count(*) + 1 FROM job_attempts a WHERE a.job_id = j.id),
           'main', j.config_name, '', j.updated_at, 0, 'interrupted',
           'The worker stopped; what it had called is not known'
    FROM jobs j WHERE j.id = :job
    """
)
"""Records a placeholder attempt for a run whose worker died; its real calls are unknown."""

_IS_CURRENT_RUN = "j.status = 'PROCESSING' AND j.run = g.run"
_ADD_USAGE = """
    tokens_in = j.tokens_in + g.tokens_in, tokens_out = j.tokens_out + g.tokens_out,
    cost_nanos = j.cost_nanos + g.cost_nanos, updated_at = platform_now(),
    moderation = coalesce(g.moderation, j.moderation), reasoning = g.reasoning,
    template_name = coalesce(g.template_name, j.template_name),
    template_version = coalesce(g.template_version, j.template_version)
"""


_USAGE_BY_TENANT = """
    SELECT tenant_id, sum(runs_tokens) AS tokens, sum(runs_cost) AS cost_nanos, sum(calls) AS calls,
           sum(runs_cost) AS job_cost_nanos, sum(platform_cost_nanos) AS platform_cost_nanos,
           sum(unpriced_calls) AS unpriced_calls
    FROM ended WHERE calls > 0 GROUP BY tenant_id
"""
_ADD_DAILY_USAGE = add_usage_sql(
    _USAGE_BY_TENANT, "job_cost_nanos", "platform_cost_nanos", "unpriced_calls"
)


_ENDED = sorted(ENDED)
_ENDED_COLUMNS = ", ".join(f"j.{name}" for name in _ENDED)


_ENDINGS = """
    given AS MATERIALIZED (
        SELECT * FROM jsonb_to_recordset(:endings) AS g (
            job uuid, run bigint, event_id uuid, event text, result text, agent_type text,
            error_code text, error text, delay double precision, counted integer,
            attempts jsonb, tokens_in bigint, tokens_out bigint, cost_nanos bigint,
            calls bigint, moderation jsonb, template_name text, template_version integer,
            tool_calls jsonb, reasoning text, claim uuid, generation bigint, lease uuid,
            platform_cost_nanos bigint, unpriced_calls bigint)
    )
"""
_ID_IN_BATCH = "j.id = ANY(ARRAY(SELECT job FROM given))"
"""Use with ``IS TRUE`` around the status condition, as in `_START_WITHOUT_LIMITS`."""


def _transition_ctes(change: str, where: str, endings: str = "given") -> str:
    """Return CTEs that update jobs and record their runs' attempts, usage and events.

    The ``ended`` CTE holds the updated jobs.
    """
    return f"""
        ended AS (
            UPDATE jobs j SET {change}{_ADD_USAGE} FROM {endings} g
            WHERE {_ID_IN_BATCH} AND j.id = g.job AND ({where}) IS TRUE
            RETURNING j.tenant_id, j.id, j.callback_url, j.next_retry_at, {_ENDED_COLUMNS},
                      g.run, g.attempts, g.calls, g.event_id, g.event, g.error_code,
                      g.tokens_in + g.tokens_out AS runs_tokens, g.cost_nanos AS runs_cost,
                      g.platform_cost_nanos, g.unpriced_calls
        ), kept AS (
            INSERT INTO job_attempts (tenant_id, id, job_id, run, number, agent, config_name,
                                      model, started_at, milliseconds, tokens_in, tokens_out,
                                      cost_nanos, outcome, error, output, verdict, route_reason)
            SELECT e.tenant_id, a.id, e.id, e.run,
                   (SELECT count(*) FROM job_attempts b WHERE b.job_id = e.id) + a.number,
                   a.agent, a.config_name, a.model, a.started_at, a.milliseconds, a.tokens_in,
                   a.tokens_out, a.cost_nanos, a.outcome, a.error, a.output, a.verdict,
                   a.route_reason
            FROM ended e CROSS JOIN jsonb_to_recordset(e.attempts) AS a (
                id uuid, number integer, agent text, config_name text, model text,
                started_at timestamptz, milliseconds integer, tokens_in bigint,
                tokens_out bigint, cost_nanos bigint, outcome text, error text, output text,
                verdict text, route_reason text)
        ), counted AS (
            {_ADD_DAILY_USAGE}
        ), told AS (
            INSERT INTO domain_events (id, tenant_id, name, version, body, occurred_at)
            SELECT e.event_id, e.tenant_id, e.event, 1,
                   jsonb_strip_nulls(jsonb_build_object(
                       'job_id', e.id, 'agent_type', e.agent_type, 'error_code', e.error_code,
                       'next_retry_at', e.next_retry_at,
                       'retry_count', CASE WHEN e.next_retry_at IS NOT NULL THEN e.retry_count END
                   )), platform_now()
            FROM ended e WHERE e.event IS NOT NULL
        )
    """  # noqa: S608 - constants


def _transition_statement(change: str, where: str = _IS_CURRENT_RUN) -> Prepared:
    select = "SELECT callback_url FROM ended"
    return Prepared(f"WITH {_ENDINGS}, {_transition_ctes(change, where)} {select}", endings=JSONB)


_COMPLETED = """
    status = 'COMPLETED', result = g.result, agent_type = g.agent_type, error = NULL,
    tool_calls = g.tool_calls, answered_by = g.attempts -> -1 ->> 'config_name',
    finished_at = platform_now(),
"""
_COMPLETING = f"""
    {_ENDINGS}, locked AS MATERIALIZED (
        SELECT id, status, run FROM jobs j WHERE {_ID_IN_BATCH} FOR NO KEY UPDATE
    ), finished AS MATERIALIZED (
        SELECT *, finish_task(claim, generation, lease) AS finish FROM given g
        WHERE EXISTS (SELECT FROM locked j WHERE j.id = g.job AND {_IS_CURRENT_RUN}) IS TRUE
    ), {_transition_ctes(_COMPLETED, "g.finish <> 'lost'", "finished")}
"""  # noqa: S608 - constants
"""Lock each job, finish its claim, then complete the job unless the claim was lost.

``IS TRUE`` stops the planner from estimating one row and rescanning all jobs for each.
"""
_RESULT_COLUMNS = (
    f"{_ENDED_COLUMNS}, j.id, j.run,"
    " EXISTS (SELECT FROM finished WHERE finish = 'released') AS released"
)
_COMPLETE = SingleStatement(_COMPLETING, f"SELECT {_RESULT_COLUMNS} FROM ended j", endings=JSONB)  # noqa: S608
_IS_ENDED_JOB_TASK = "CAST(t.payload ->> 'job_id' AS uuid) IN (SELECT id FROM ended)"
_COMPLETE_AND_CALL_BACK = SingleStatement(
    f"{_COMPLETING}, {enqueue_tasks_sql(_IS_ENDED_JOB_TASK)}",
    f"SELECT {_RESULT_COLUMNS}, (SELECT count(id) FROM renewed) FROM ended j",  # noqa: S608 - constants
    endings=JSONB,
    tasks=JSONB,
)
_FAILED = "status = 'FAILED', error_code = g.error_code, error = g.error, next_retry_at = NULL,"
_FAIL = _transition_statement(f"{_FAILED} finished_at = platform_now(), ")
_FAIL_UNSTARTED = _transition_statement(
    f"{_FAILED} finished_at = platform_now(), ", "j.status IN ('QUEUED', 'PROCESSING', 'RETRYING')"
)
_RETRY = _transition_statement(
    """
    status = 'RETRYING', error = g.error,
    next_retry_at = least(platform_now() + make_interval(secs => g.delay), j.deadline_at),
    retry_count = j.retry_count + g.counted,
    """
)
_RELEASE = _transition_statement("status = 'QUEUED',")
_STOPPED = _transition_statement(
    "",
    """
    j.status = 'CANCELLED' AND j.run = g.run
    AND NOT EXISTS (SELECT FROM job_attempts a WHERE a.job_id = j.id AND a.run = g.run)
    """,
)
"""Idempotent: does nothing if the run's attempts are already stored."""
_IS_OPEN = text(
    "SELECT EXISTS (SELECT FROM jobs WHERE id = :job"
    " AND status IN ('QUEUED', 'PROCESSING', 'RETRYING'))"
)
_OUTDATED = text(
    """
    SELECT mine.id, mine.run
    FROM unnest(CAST(:ids AS uuid[]), CAST(:runs AS bigint[])) AS mine (id, run)
    LEFT JOIN jobs j ON j.id = mine.id AND j.run = mine.run AND j.status = 'PROCESSING'
    WHERE j.id IS NULL
    """
)


class _StartRequest(NamedTuple):
    claim: Claim
    job_id: UUID


class _Completion(NamedTuple):
    job: RunningJob
    values: Mapping[str, Any]


class SqlJobStore:
    """Job state transitions.

    Each method is one transaction. A method that ends a job finishes its queue claim in the same
    transaction.

    Raises:
        ClaimLost: another worker holds the claim; nothing was changed.
        DatabaseUnavailable: the outcome is unknown; the call is safe to repeat.
    """

    def __init__(self, database: Database) -> None:
        self._database = database
        self._starts: Batcher[TenantId, _StartRequest, RunningJob | None] = Batcher(
            self._start_without_limits
        )
        self._completions: Batcher[TenantId, _Completion, Mapping[str, Any]] = Batcher(
            self._complete
        )

    async def start(self, claim: Claim, job_id: UUID) -> RunningJob | None:
        """Mark the job PROCESSING and increment its run number.

        Returns ``None``, and finishes the claim, if the job no longer needs to run.

        Raises:
            Postpone: a tenant limit is reached; this does not count as a retry.
        """
        taken = await self._starts.submit(claim.tenant_id, _StartRequest(claim, job_id))
        if taken is not None:
            return taken
        async with Transaction(self._database, claim.tenant_id) as tx:
            return await self._start_with_checks(tx, claim, job_id)

    async def _start_without_limits(
        self, tenant_id: TenantId, requests: Sequence[_StartRequest]
    ) -> Sequence[RunningJob | None]:
        """Start a batch of claimed jobs. ``None`` marks a job that needs the slow path."""
        held = {
            "jobs": [each.job_id for each in requests],
            "claims": [each.claim.id for each in requests],
            "leases": [each.claim.lease_id for each in requests],
        }
        rows = await _START_WITHOUT_LIMITS.commit(self._database, tenant_id, held)
        taken = {row["place"]: _running(requests[row["place"] - 1].claim, row) for row in rows}
        return [taken.get(position) for position, _ in enumerate(requests, start=1)]

    async def _start_with_checks(
        self, tx: Transaction, claim: Claim, job_id: UUID
    ) -> RunningJob | None:
        """Start a job on the slow path, which handles earlier runs, deadlines and limits."""
        params = {"job": job_id}
        await tx.connection.execute(_LOCK_TENANT, {"tenant": str(claim.tenant_id)})
        held = params | {"claim": claim.id, "lease": claim.lease_id}
        row = (await tx.connection.execute(_LOCK_JOB, held)).one_or_none()
        if row is None or row.status in ("COMPLETED", "FAILED", "CANCELLED"):
            await _finish(tx, claim)
            return None
        if not row.held:
            raise ClaimLost  # another worker has the job, or will claim it
        if row.status == "PROCESSING":  # the previous worker's lease expired
            await tx.connection.execute(INTERRUPTED, params | {"attempt": new_id()})
        if row.is_late:
            error = (
                f"The deadline passed. {_BUDGET_SPENT}" if row.is_spent else "The deadline passed"
            )
            await self._reject(tx, claim, job_id, "job_deadline_exceeded", error)
            return None
        if row.is_spent and row.over_budget == "refuse":
            await self._reject(tx, claim, job_id, "llm_budget_spent", _BUDGET_SPENT)
            return None
        if row.status != "QUEUED":
            await tx.connection.execute(_REQUEUE, params)
        wait = _limit_delay(row)
        if wait is not None:
            await tx.commit()
            raise Postpone(wait)
        [taken] = await _START.fetch(tx.connection, params)
        await tx.commit()
        return _running(claim, taken)

    async def complete(
        self, claim: Claim, job: RunningJob, record: RunRecord, *, text: str, agent_type: str
    ) -> Mapping[str, Any]:
        """Mark the job COMPLETED and return its `shared.jobs.ENDED` columns."""
        values = _run_values(job, record)
        values.update(result=text, agent_type=agent_type, event="job.completed")
        values["tool_calls"] = record.tool_calls
        values.update(claim=claim.id, generation=claim.generation, lease=claim.lease_id)
        completion = _Completion(job, values)
        return await self._completions.submit(job.tenant_id, completion)

    async def _complete(
        self, tenant_id: TenantId, completions: Sequence[_Completion]
    ) -> Sequence[Mapping[str, Any] | Exception]:
        """Complete jobs in one batch, since they would all contend for the tenant's usage row."""
        try:
            return await self._complete_batch(tenant_id, completions)
        except Contended, DatabaseUnavailable:
            raise  # not caused by any single job
        except Exception:
            if len(completions) == 1:
                raise
        return [await self._complete_one(tenant_id, each) for each in completions]

    async def _complete_batch(
        self, tenant_id: TenantId, completions: Sequence[_Completion]
    ) -> Sequence[Mapping[str, Any] | Exception]:
        callbacks = [callback_task(job.id) for job, _ in completions if job.has_callback]
        values = {"endings": [each.values for each in completions], "tasks": task_rows(callbacks)}
        statement = _COMPLETE_AND_CALL_BACK if callbacks else _COMPLETE
        rows = await statement.commit(self._database, tenant_id, values)
        if callbacks:
            self._database.waker.wake(Queue.CRM_TASKS)
        if rows and rows[0]["released"]:
            self._database.waker.wake(Queue.AI_TASKS)
        ended = {(row["id"], row["run"]): _ended(row) for row in rows}
        return [ended.get((job.id, job.run)) or ClaimLost() for job, _ in completions]

    async def _complete_one(
        self, tenant_id: TenantId, completion: _Completion
    ) -> Mapping[str, Any] | Exception:
        try:
            [outcome] = await self._complete_batch(tenant_id, [completion])
        except Exception as error:  # noqa: BLE001  # returned to this job's caller
            return error
        return outcome

    async def fail(
        self, claim: Claim, job: RunningJob, record: RunRecord, *, code: str, error: str
    ) -> None:
        async with Transaction(self._database, job.tenant_id) as tx:
            changes = {"error_code": code, "error": error, "event": "job.failed"}
            await _end(tx, _FAIL, _run_values(job, record) | changes, claim)

    async def retry(
        self,
        claim: Claim,
        job: RunningJob,
        record: RunRecord,
        *,
        delay: timedelta,
        counted: bool,
        error: str,
        reserve: timedelta = timedelta(0),
    ) -> None:
        """Schedule the next attempt. The job is RETRYING until then."""
        async with Transaction(self._database, job.tenant_id) as tx:
            changes = {
                "delay": delay.total_seconds(),
                "counted": int(counted),
                "error": error,
                "event": "job.retrying",
            }
            ended = await _RETRY.fetch(
                tx.connection, _single_run_params(_run_values(job, record) | changes)
            )
            if not ended:
                raise ClaimLost
            # re-enqueueing raises the task's generation, so finishing the claim keeps the row
            await DelayedTaskPublisher(tx).schedule_retry(
                job.id,
                {_RESERVE: reserve.total_seconds()} if reserve else {},
                delay.total_seconds(),
                priority=job.priority,
                round_up=False,
                log_fields={
                    "tenant_id": str(job.tenant_id),
                    "retry_count": job.retry_count + int(counted),
                },
            )
            tx.finish_with_commit(claim)
            await tx.commit()

    async def stopped(self, claim: Claim, job: RunningJob, record: RunRecord) -> None:
        """Record the usage of a run whose job was cancelled.

        Raises:
            ClaimLost: another run is processing the job; its queue task is left in place.
        """
        async with Transaction(self._database, job.tenant_id) as tx:
            await _STOPPED.fetch(tx.connection, _single_run_params(_run_values(job, record)))
            if (await tx.connection.execute(_IS_OPEN, {"job": job.id})).scalar_one():
                raise ClaimLost  # another run has the job and will finish its task
            await tx.finish(claim)
            await tx.commit()

    async def release(self, job: RunningJob, record: RunRecord) -> None:
        """Requeue the job when its worker shuts down, and record the run's usage.

        No retry is counted and the claim is left unchanged. Does nothing if the run is outdated.
        """
        async with Transaction(self._database, job.tenant_id) as tx:
            await _RELEASE.fetch(tx.connection, _single_run_params(_run_values(job, record)))
            await tx.commit()

    async def outdated(self, runs: Collection[Run]) -> set[Run]:
        """Return the runs whose jobs were cancelled or taken over by another run."""
        params = {"ids": [run.job_id for run in runs], "runs": [run.number for run in runs]}
        async with system_transaction(self._database, SystemRole.SWEEPER) as connection:
            return {Run(*row) for row in await connection.execute(_OUTDATED, params)}

    @staticmethod
    async def give_up(tx: Transaction, claim: Claim, code: str) -> None:
        """Fail the job when its queue task is dead-lettered."""
        with suppress(ValueError):  # the key is not a job id
            await fail_unstarted(tx, UUID(claim.key), code, "The job could not be done")

    async def _reject(
        self, tx: Transaction, claim: Claim, job_id: UUID, code: str, error: str
    ) -> None:
        await fail_unstarted(tx, job_id, code, error)
        await _finish(tx, claim)


async def fail_unstarted(tx: Transaction, job_id: UUID, code: str, error: str) -> None:
    """Fail a job outside a run and enqueue its callback. A finished job is left unchanged."""
    values = _NO_USAGE | {"job": job_id, "run": 1, "event_id": new_id()}
    changes = {"error_code": code, "error": error, "event": "job.failed"}
    ended = await _FAIL_UNSTARTED.fetch(tx.connection, _single_run_params(values | changes))
    if ended and ended[0]["callback_url"] is not None:
        await tx.enqueue(callback_task(job_id))


async def _end(tx: Transaction, statement: Prepared, values: dict[str, Any], claim: Claim) -> None:
    ended = await statement.fetch(tx.connection, _single_run_params(values))
    if not ended:
        raise ClaimLost  # the job was cancelled or taken over, so discard this run
    if ended[0]["callback_url"] is not None:
        await tx.enqueue(callback_task(values["job"]))
    tx.finish_with_commit(claim)
    await tx.commit()


async def _finish(tx: Transaction, claim: Claim) -> None:
    if await tx.finish(claim) is Finish.LOST:
        raise ClaimLost
    await tx.commit()


def _limit_delay(row: Row[Any]) -> timedelta | None:
    """Return how long a tenant limit postpones the job, or ``None``."""
    wait: timedelta
    if row.is_spent:
        wait = min(row.until_tomorrow, row.remaining)
        return wait
    if row.concurrency is not None and row.processing >= row.concurrency:
        wait = min(
            _AT_LIMIT_DELAY + row.before * _DELAY_PER_JOB_AHEAD, max(row.remaining, _AT_LIMIT_DELAY)
        )
        return wait
    return None


def _running(claim: Claim, row: Record) -> RunningJob:
    return from_row(
        RunningJob,
        row,
        tenant_id=claim.tenant_id,
        is_multi=row["pipeline"] == "multi",
        left=row["remaining"],
        reserve=timedelta(seconds=claim.payload.get(_RESERVE, 0)),
        options=JobOptions.from_json(row["options"]),
    )


def _ended(row: Record) -> Mapping[str, Any]:
    return dict(zip(_ENDED, row, strict=False))  # its first columns


def _single_run_params(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the statement parameters for ending a single run."""
    return {"endings": [values]}


_NO_USAGE: dict[str, Any] = {
    "attempts": [],
    "tokens_in": 0,
    "tokens_out": 0,
    "cost_nanos": 0,
    "calls": 0,
}


def _run_values(job: RunningJob, record: RunRecord) -> dict[str, Any]:
    event_id, *ids = [new_id() for _ in range(1 + len(record.attempts))]
    attempts = list(map(_attempt_row, count(1), ids, record.attempts))
    for position, reason in record.route_reasons.items():
        if position < len(attempts):
            attempts[position]["route_reason"] = reason
    reasoning = record.attempts[-1].reasoning if attempts else None
    if job.template_name == STAFF_ASSISTANT_TEMPLATE:  # who may read jobs may not see every chat
        attempts = [each | {"output": None} for each in attempts]
        reasoning = None

    return {
        "job": job.id,
        "run": job.run,
        "attempts": attempts,
        "reasoning": reasoning,
        "tokens_in": record.tokens_in,
        "tokens_out": record.tokens_out,
        "cost_nanos": record.cost_nanos,
        "platform_cost_nanos": record.platform_cost_nanos,
        "unpriced_calls": record.unpriced_calls,
        "calls": len(record.attempts),
        "moderation": None if record.moderation is None else dict(record.moderation),
        "template_name": record.template_name,
        "template_version": record.template_version,
        "event_id": event_id,
    }


_UNSTORED = ("reasoning", "is_platform_model", "is_unpriced")
_ATTEMPT_COLUMNS = [each.name for each in fields(Attempt) if each.name not in _UNSTORED]


def _attempt_row(number: int, attempt_id: UUID, attempt: Attempt) -> dict[str, Any]:
    stored = {name: getattr(attempt, name) for name in _ATTEMPT_COLUMNS}
    return {"id": attempt_id, "number": number, **stored}
