"""Follows jobs through their retries in PostgreSQL."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import (
    ColumnElement,
    FromClause,
    Select,
    Subquery,
    exists,
    func,
    literal,
    select,
    tuple_,
    update,
)

from gateway.domain.repositories.job_retry_repository import JobSelection, LatestJob
from gateway.domain.value_objects.job_id import JobId
from gateway.domain.value_objects.job_status import JobStatus
from shared.jobs import RUN, STAFF_ASSISTANT_TEMPLATE
from shared.persistence.locks import lock_names
from shared.persistence.metadata import NOW
from shared.persistence.tables import dead_letters, jobs
from shared.persistence.unit_of_work import Transaction

_STATE = (jobs.c.id, jobs.c.created_at, jobs.c.status, jobs.c.error_code, jobs.c.finished_at)


class SqlJobRetryRepository:
    """Implements `JobRetryRepository`."""

    def __init__(self, tx: Transaction) -> None:
        self._tx = tx

    async def now(self) -> datetime:
        now: datetime = (await self._tx.connection.execute(select(NOW))).scalar_one()
        return now

    async def count_latest(self, which: JobSelection) -> Mapping[JobStatus, int]:
        status = _latest_of(self._originals(which)).c.status
        query = select(status, func.count()).group_by(status).order_by(status)
        return {JobStatus(name): count for name, count in await self._tx.connection.execute(query)}

    async def list_latest(
        self, which: JobSelection, *, limit: int, after: tuple[datetime, JobId] | None
    ) -> Sequence[LatestJob]:
        sort_key = (jobs.c.created_at, jobs.c.id)
        originals = self._originals(which).order_by(*sort_key).limit(limit)
        if after is not None:
            originals = originals.where(tuple_(*sort_key) > tuple_(*map(literal, after)))

        latest = _latest_of(originals)
        query = select(latest).order_by(latest.c.original_created_at, latest.c.original_id)
        return [
            LatestJob(JobId.of(row.original_id), row.original_created_at, JobId.of(row.id))
            for row in await self._tx.connection.execute(query)
        ]

    async def claim_failed(
        self, which: JobSelection, *, failed_before: datetime, error_code: str | None, limit: int
    ) -> tuple[Sequence[JobId], int]:
        await lock_names(self._tx.connection, f"job retries:{self._tx.tenant_id}")

        latest = _latest_of(self._originals(which))
        query = (
            select(latest.c.id, func.count().over().label("total"))
            .where(latest.c.status == JobStatus.FAILED, latest.c.finished_at < failed_before)
            .order_by(latest.c.original_created_at, latest.c.original_id)
            .limit(limit)
        )
        if error_code is not None:
            query = query.where(latest.c.error_code == error_code)
        rows = (await self._tx.connection.execute(query)).all()
        if not rows:
            return [], 0

        failed = [JobId.of(row.id) for row in rows]
        await self._close_dead_letters(failed)
        # Closing has waited for any redrive in progress, so its retry is visible now.
        retried = await self._already_retried(failed)
        return [job_id for job_id in failed if job_id not in retried], rows[0].total - len(rows)

    async def _close_dead_letters(self, job_ids: Sequence[JobId]) -> None:
        await self._tx.connection.execute(
            update(dead_letters)
            .where(
                dead_letters.c.tenant_id == self._tx.tenant_id,
                dead_letters.c.kind == RUN,
                dead_letters.c.key.in_([str(job_id) for job_id in job_ids]),
                dead_letters.c.redriven_at.is_(None),
            )
            .values(redriven_at=NOW)
        )

    async def _already_retried(self, job_ids: Sequence[JobId]) -> set[JobId]:
        query = select(jobs.c.retry_of).where(jobs.c.retry_of.in_(job_ids))
        return {JobId.of(job_id) for job_id in await self._tx.connection.scalars(query)}

    def _originals(self, which: JobSelection) -> Select[Any]:
        """Select the jobs, except those that retry another selected job."""
        earlier = jobs.alias("earlier")
        repeats = exists().where(earlier.c.id == jobs.c.retry_of, *self._selected(earlier, which))
        original = (jobs.c.id.label("original_id"), jobs.c.created_at.label("original_created_at"))
        return select(*original, *_STATE).where(
            *self._selected(jobs, which),
            jobs.c.retry_of.is_(None) | ~repeats,
            # Their prompts are erased, and nobody waits for them any more.
            jobs.c.template_name != STAFF_ASSISTANT_TEMPLATE,
        )

    def _selected(self, table: FromClause, which: JobSelection) -> list[ColumnElement[bool]]:
        wanted = [table.c.tenant_id == self._tx.tenant_id]
        if which.batch_id is not None:
            wanted.append(table.c.batch_id == which.batch_id)
        if which.created_from is not None:
            wanted.append(table.c.created_at >= which.created_from)
        if which.created_before is not None:
            wanted.append(table.c.created_at < which.created_before)
        return wanted


def _latest_of(originals: Select[Any]) -> Subquery:
    """Replace the state of each original with that of its latest job."""
    found = select(originals.subquery()).cte("found", recursive=True)
    retries = select(found.c.original_id, found.c.original_created_at, *_STATE)
    found = found.union_all(retries.where(jobs.c.retry_of == found.c.id))

    newest_first = (found.c.created_at.desc(), found.c.id.desc())
    place = func.row_number().over(partition_by=found.c.original_id, order_by=newest_first)
    ranked = select(found, place.label("place")).subquery()
    return select(ranked).where(ranked.c.place == 1).subquery()
