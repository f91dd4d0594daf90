"""The job repository in PostgreSQL."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import fields
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from sqlalchemy import (
    CTE,
    ColumnElement,
    Update,
    any_,
    bindparam,
    case,
    func,
    insert,
    literal,
    select,
    tuple_,
    update,
)
from sqlalchemy.dialects.postgresql import ARRAY, JSONB
from sqlalchemy.dialects.postgresql import UUID as PG_UUID

from gateway.application.ports.idempotency import KeyRecord
from gateway.domain.entities.job import Job, JobNotFound, Pipeline, plain_fields
from gateway.domain.repositories.job_repository import (
    BatchCancelled,
    BatchNotFound,
    JobAttempt,
    JobBatch,
    JobFilter,
    JobVersionConflict,
)
from gateway.domain.value_objects.job_id import JobId
from gateway.domain.value_objects.job_status import JobStatus
from gateway.domain.value_objects.prompt import Prompt
from gateway.infrastructure.persistence.idempotency import INSERT_KEYS_SQL, record_arrays
from llm_worker.domain.value_objects.job_options import JobOptions
from llm_worker.infrastructure.persistence.llm_budget_repository import BLOCKING_BUDGET_SQL
from llm_worker.infrastructure.persistence.prompt_template_repository import (
    SqlPromptTemplateRepository,
)
from shared.jobs import ERASED_TEXT, run_task
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Queue
from shared.messaging.fair_pick import CLOCK
from shared.persistence.database import Database
from shared.persistence.driver.prepared import Prepared
from shared.persistence.driver.single_statement import SingleStatement
from shared.persistence.mapping import from_row
from shared.persistence.metadata import NOW
from shared.persistence.outbox import enqueue_tasks_sql, event_rows, insert_events_sql, task_rows
from shared.persistence.tables import job_attempts, job_batches, jobs
from shared.persistence.unit_of_work import Transaction

# One statement for any number of jobs; all share one reading of the database's clock.
_INSERT = """
    INSERT INTO jobs (tenant_id, id, prompt, config_name, template_name, pipeline, context,
                      variables, needs_moderation, stream, priority, metadata, callback_url,
                      agent_config_name, fallback_on_error, options, file_paths, request_digest,
                      retry_of, batch_id, max_retries, created_at, updated_at, deadline_at)
    SELECT :tenant, j.id, j.prompt, j.config_name, j.template_name, j.pipeline, j.context,
           j.variables, j.needs_moderation, j.stream, j.priority, j.metadata, j.callback_url,
           j.agent_config_name, j.fallback_on_error, j.options, j.file_paths, j.request_digest,
           j.retry_of, j.batch_id, j.max_retries, clock.now, clock.now,
           clock.now + make_interval(secs => j.deadline)
    FROM clock, jsonb_to_recordset(:jobs) AS j (
        id uuid, prompt text, config_name text, template_name text, pipeline text, context jsonb,
        variables jsonb, needs_moderation boolean, stream boolean, priority smallint,
        agent_config_name text, fallback_on_error boolean,
        options text, file_paths text[], request_digest uuid,
        metadata jsonb, callback_url text, retry_of uuid, batch_id uuid, max_retries integer,
        deadline double precision)
    RETURNING created_at
"""
_CREATE = Prepared(f"WITH {CLOCK} {_INSERT}", jobs=JSONB, tenant=PG_UUID)
_IF_MADE = "EXISTS (SELECT FROM made)"
_ACCEPT = SingleStatement(
    f"""
    clock AS MATERIALIZED (SELECT platform_now() AS now WHERE NOT EXISTS ({BLOCKING_BUDGET_SQL})),
    made AS ({_INSERT}), {insert_events_sql(_IF_MADE)}, {enqueue_tasks_sql(_IF_MADE)},
    stored_keys AS ({INSERT_KEYS_SQL} WHERE {_IF_MADE})
    """,
    "SELECT created_at, (SELECT count(id) FROM renewed) FROM made LIMIT 1",
    jobs=JSONB,
    events=JSONB,
    tasks=JSONB,
)

_WITHOUT_OPTIONS = select(*(each for each in jobs.c if each is not jobs.c.options))
"""For a job's status and life cycle. Its options can have megabytes."""
# An array instead of an IN list, so that one prepared statement serves any number of ids.
_FIND_ALL = _WITHOUT_OPTIONS.where(
    jobs.c.tenant_id == bindparam("tenant", type_=PG_UUID),
    jobs.c.id == any_(bindparam("ids", type_=ARRAY(PG_UUID))),
)


class SqlJobRepository:
    """Implements `JobRepository` inside one transaction."""

    def __init__(self, tx: Transaction) -> None:
        self._tx = tx
        self._loaded_state: dict[JobId, tuple[JobStatus, int]] = {}
        """Status and run of each job as last read or written, for the optimistic check in `save`.
        """

    @property
    def tenant_id(self) -> TenantId:
        return self._tx.tenant_id

    async def create(self, *new: Job) -> None:
        values = {"tenant": self.tenant_id, "jobs": [_insert_values(job) for job in new]}
        created: datetime = (await _CREATE.fetch(self._tx.connection, values))[0]["created_at"]
        for job in new:
            _stamp(job, created)
            self._track(job)
            self._tx.record(*job.pull_events())

    async def create_batch(
        self, batch_id: UUID, *, total: int, metadata: Mapping[str, Any]
    ) -> None:
        row = {"tenant_id": self.tenant_id, "id": batch_id, "total": total, "metadata": metadata}
        templates = SqlPromptTemplateRepository(self._tx.connection, self.tenant_id)
        row["template_ids"] = await templates.published_ids()
        await self._tx.connection.execute(insert(job_batches).values(row))

    async def extend_batch(self, batch_id: UUID, *, added: int) -> None:
        change = self._update_batch(batch_id).values(total=job_batches.c.total + added)
        found = await self._tx.connection.execute(change.returning(job_batches.c.cancelled_at))
        batch = found.one_or_none()
        if batch is None:
            raise BatchNotFound
        if batch.cancelled_at is not None:
            raise BatchCancelled

    async def close_batch(self, batch_id: UUID) -> None:
        change = self._update_batch(batch_id).where(job_batches.c.cancelled_at.is_(None))
        await self._tx.connection.execute(change.values(cancelled_at=NOW))

    async def unfinished_in_batch(self, batch_id: UUID, *, limit: int) -> Sequence[Job]:
        query = _WITHOUT_OPTIONS.where(
            jobs.c.tenant_id == self.tenant_id,
            jobs.c.id.in_(select(self._with_retries(batch_id).c.id)),
            jobs.c.finished_at.is_(None),
        )
        # oldest first, since those are about to run
        locked = query.order_by(jobs.c.id).limit(limit).with_for_update(key_share=True, of=jobs)
        return [self._load(row) for row in (await self._tx.connection.execute(locked)).mappings()]

    async def add_waiter(self, request_digest: UUID, *, finished_within: timedelta) -> Job | None:
        is_recent = jobs.c.finished_at.is_(None) | (jobs.c.finished_at + finished_within > NOW)
        same_request = (
            select(jobs.c.id)
            .where(jobs.c.request_digest == request_digest, is_recent)
            .where(jobs.c.status != JobStatus.CANCELLED)
            # equal requests that are all repeated get a job each
            .order_by(jobs.c.finished_at.desc().nulls_first(), jobs.c.waiters, jobs.c.id.desc())
            .limit(1)
            .correlate(None)
        )
        change = self._change_waiters(same_request.scalar_subquery(), 1).returning(jobs)
        row = (await self._tx.connection.execute(change)).mappings().one_or_none()
        return None if row is None else self._load(row)

    async def remove_waiter(self, job_id: JobId) -> int:
        change = self._change_waiters(job_id, -1).returning(jobs.c.waiters)
        return await self._tx.connection.scalar(change) or 0

    async def find(self, job_id: JobId) -> Job | None:
        return await self._one(job_id)

    get_by_id = find

    async def find_all(
        self, job_ids: Collection[JobId], *, with_options: bool = True
    ) -> Sequence[Job]:
        query = _FIND_ALL.add_columns(jobs.c.options) if with_options else _FIND_ALL
        wanted = {"tenant": self.tenant_id, "ids": list(job_ids)}
        found = await self._tx.connection.execute(query, wanted)
        return [self._load(row) for row in found.mappings()]

    async def get(self, job_id: JobId) -> Job:
        return _require(await self._one(job_id))

    async def get_for_change(self, job_id: JobId) -> Job:
        return _require(await self._one(job_id, lock=True))

    async def list(
        self, which: JobFilter, *, limit: int, after: tuple[datetime, JobId] | None = None
    ) -> Sequence[Job]:
        sort_key = tuple_(jobs.c.created_at, jobs.c.id)
        wanted = _conditions(which)
        if after is not None:
            wanted.append(sort_key < tuple_(literal(after[0]), literal(after[1])))
        found = await self._tx.connection.execute(
            _WITHOUT_OPTIONS.where(jobs.c.tenant_id == self.tenant_id, *wanted)
            .order_by(jobs.c.created_at.desc(), jobs.c.id.desc())
            .limit(limit)
        )
        return [self._load(row) for row in found.mappings()]

    async def list_attempts(
        self, job_id: JobId, *, limit: int, after: int = 0
    ) -> Sequence[JobAttempt]:
        found = await self._tx.connection.execute(
            select(*(job_attempts.c[each.name] for each in fields(JobAttempt)))
            .where(
                job_attempts.c.tenant_id == self.tenant_id,
                job_attempts.c.job_id == job_id,
                job_attempts.c.number > after,
            )
            .order_by(job_attempts.c.number)
            .limit(limit)
        )
        return [JobAttempt(**row) for row in found.mappings()]

    async def save(self, job: Job) -> None:
        status, run = self._loaded_state[job.id]
        ended = {"finished_at": NOW} if job.status.is_final and not status.is_final else {}
        written = await self._tx.connection.execute(
            update(jobs)
            .where(
                jobs.c.tenant_id == self.tenant_id,
                jobs.c.id == job.id,
                jobs.c.status == status,
                jobs.c.run == run,
            )
            .values(**_update_values(job), **ended, updated_at=NOW)
            .returning(jobs.c.updated_at, jobs.c.finished_at)
        )
        timestamps = written.one_or_none()
        if timestamps is None:
            raise JobVersionConflict
        job.updated_at, job.finished_at = timestamps
        self._track(job)
        self._tx.record(*job.pull_events())

    async def erase_texts(self, job_id: JobId) -> None:
        await self._tx.connection.execute(
            update(jobs)
            .where(jobs.c.tenant_id == self.tenant_id, jobs.c.id == job_id)
            .values(prompt=ERASED_TEXT, result=case((jobs.c.result.is_not(None), ERASED_TEXT)))
        )

    async def get_batch(self, batch_id: UUID) -> JobBatch:
        match = (job_batches.c.tenant_id == self.tenant_id) & (job_batches.c.id == batch_id)
        batch = (await self._tx.connection.execute(select(job_batches).where(match))).one_or_none()
        if batch is None:
            raise BatchNotFound
        counted = await self._tx.connection.execute(
            select(jobs.c.status, func.count())
            .where(jobs.c.tenant_id == self.tenant_id, jobs.c.batch_id == batch_id)
            .group_by(jobs.c.status)
            .order_by(jobs.c.status)
        )
        cost = select(func.sum(self._with_retries(batch_id).c.cost_nanos))
        return JobBatch(
            cost_nanos=int(await self._tx.connection.scalar(cost) or 0),
            cancelled_at=batch.cancelled_at,
            batch_id=batch_id,
            total=batch.total,
            metadata=batch.metadata,
            created_at=batch.created_at,
            counts={JobStatus(status): count for status, count in counted},
        )

    def _update_batch(self, batch_id: UUID) -> Update:
        return update(job_batches).where(
            job_batches.c.tenant_id == self.tenant_id, job_batches.c.id == batch_id
        )

    def _with_retries(self, batch_id: UUID) -> CTE:
        """Select a batch's jobs, their retries, and the retries of those."""
        columns = select(jobs.c.id, jobs.c.cost_nanos)
        found = columns.where(jobs.c.batch_id == batch_id).cte("found", recursive=True)
        return found.union_all(columns.where(jobs.c.retry_of == found.c.id))

    def _change_waiters(self, job_id: object, by: int) -> Update:
        match = (jobs.c.tenant_id == self.tenant_id, jobs.c.id == job_id)
        return update(jobs).where(*match).values(waiters=jobs.c.waiters + by)

    async def _one(self, job_id: JobId, *, lock: bool = False) -> Job | None:
        query = select(jobs).where(jobs.c.tenant_id == self.tenant_id, jobs.c.id == job_id)
        if lock:
            query = query.with_for_update(key_share=True)
        row = (await self._tx.connection.execute(query)).mappings().one_or_none()
        return None if row is None else self._load(row)

    def _load(self, row: Mapping[Any, Any]) -> Job:
        job = _to_job(row)
        self._track(job)
        return job

    def _track(self, job: Job) -> None:
        self._loaded_state[job.id] = (job.status, job.run)


async def insert_jobs_directly(
    database: Database, tenant_id: TenantId, new: Sequence[Job], *keys: KeyRecord
) -> bool:
    """Insert jobs, events, tasks and keys with one statement. Implements `JobInserter`."""
    values = {
        "jobs": [_insert_values(job) for job in new],
        "events": event_rows([event for job in new for event in job.pull_events()]),
        "tasks": task_rows([run_task(job.id, priority=job.priority) for job in new]),
        **record_arrays(keys),
    }
    rows = await _ACCEPT.commit(database, tenant_id, values)
    if not rows:
        return False
    database.waker.wake(Queue.AI_TASKS)
    for job in new:
        _stamp(job, rows[0]["created_at"])
    return True


def _stamp(job: Job, created: datetime) -> None:
    job.deadline_at += created - job.created_at
    job.created_at = job.updated_at = created


def _require(job: Job | None) -> Job:
    if job is None:
        raise JobNotFound
    return job


def _conditions(filters: JobFilter) -> list[ColumnElement[bool]]:
    wanted: list[ColumnElement[bool]] = []
    if filters.statuses:
        wanted.append(jobs.c.status.in_(sorted(filters.statuses)))
    if filters.config_name is not None:
        wanted.append(jobs.c.config_name == filters.config_name)
    if filters.created_from is not None:
        wanted.append(jobs.c.created_at >= filters.created_from)
    if filters.created_before is not None:
        wanted.append(jobs.c.created_at < filters.created_before)
    if filters.metadata:
        wanted.append(jobs.c.metadata.contains(dict(filters.metadata)))
    if filters.batch_id is not None:
        wanted.append(jobs.c.batch_id == filters.batch_id)
    return wanted


def _insert_values(job: Job) -> dict[str, Any]:
    values = plain_fields(job) | {
        "id": job.id,
        "prompt": job.prompt.content,
        "retry_of": job.retry_of,
        "batch_id": job.batch_id,
        "max_retries": job.max_retries,
        "deadline": (job.deadline_at - job.created_at).total_seconds(),
        "request_digest": job.request_digest,
    }
    if options := job.options.to_json():
        values.update(options=options, file_paths=job.options.file_paths or None)
    return values


def _update_values(job: Job) -> dict[str, Any]:
    return {
        "status": job.status,
        "run": job.run,
        "result": job.result,
        "agent_type": job.agent_type,
        "moderation": job.moderation,
        "template_version": job.template_version,
        "error": job.error,
        "error_code": job.error_code,
        "tokens_in": job.tokens_in,
        "tokens_out": job.tokens_out,
        "cost_nanos": job.cost_nanos,
        "retry_count": job.retry_count,
        "next_retry_at": job.next_retry_at,
        "started_at": job.started_at,
    }


def _to_job(row: Mapping[Any, Any]) -> Job:
    return from_row(
        Job,
        row,
        id=JobId.of(row["id"]),
        prompt=Prompt(row["prompt"]),
        pipeline=Pipeline(row["pipeline"]),
        retry_of=None if row["retry_of"] is None else JobId.of(row["retry_of"]),
        batch_id=None if row["batch_id"] is None else UUID(str(row["batch_id"])),
        status=JobStatus(row["status"]),
        options=JobOptions.from_json(row.get("options")),
    )
