"""Long polling and streaming of job status.

The cache's pub/sub wakes the waiter, and polling the row every two seconds covers a cache outage.
No database connection is held while waiting, and concurrent polls share a query.
"""

import asyncio
import secrets
from collections.abc import AsyncIterator
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass
from datetime import timedelta
from typing import TypeAlias

import orjson

from gateway.application.dto.job_dto import JobStatusDTO
from gateway.application.services.jobs.status_reader import JobStatusReader
from gateway.domain.value_objects.job_id import JobId
from shared.cache.port import Cache
from shared.cache.subscription import SubscriptionBuffer
from shared.jobs import ENDED, job_topic_pattern, progress_topic, topic
from shared.kernel.errors import Unavailable
from shared.kernel.ids import TenantId, new_id_numbers

POLL_INTERVAL = timedelta(seconds=2)
_ID_SUFFIX_BITS = 16
_ID_SUFFIX = secrets.randbits(_ID_SUFFIX_BITS)
"""Suffix of the ids of jobs that this process waits for from submission.

If another process picks the same suffix, both only receive some extra messages.
"""
AWAITED_JOB_TOPICS = job_topic_pattern(f"{_ID_SUFFIX:04x}")
"""Topic pattern that stays subscribed, because subscribing per job is expensive."""


@dataclass(frozen=True, slots=True)
class StatusUpdate:
    """The job's current status. Short-lived statuses may be skipped."""

    job: JobStatusDTO

    @property
    def stamp(self) -> str:
        return status_event_id(self.job)


@dataclass(frozen=True, slots=True)
class TextReset:
    """Signal to discard the text streamed so far, because another attempt has started."""

    run: int
    attempt: int


@dataclass(frozen=True, slots=True)
class TextDelta:
    """The next piece of an attempt's streamed text."""

    run: int
    attempt: int
    text: str


JobUpdate: TypeAlias = StatusUpdate | TextReset | TextDelta


def status_event_id(job: JobStatusDTO) -> str:
    """Return an id for the job's state. A job has each status at most once per run."""
    return f"{job.run}-{job.status}"


class JobWatcher:
    """Watcher of job progress. Setting ``stopping`` at shutdown ends the waits early."""

    def __init__(
        self,
        looks: JobStatusReader,
        cache: Cache,
        stopping: asyncio.Event,
        poll: timedelta = POLL_INTERVAL,
    ) -> None:
        self._status_reader = looks
        self._cache = cache
        self._stopping = stopping
        self._poll = poll

    def new_id(self) -> JobId:
        """Return an id for a job that will be awaited. It matches `AWAITED_JOB_TOPICS`."""
        [number] = new_id_numbers(1)
        return JobId(int=number >> _ID_SUFFIX_BITS << _ID_SUFFIX_BITS | _ID_SUFFIX)

    def subscribe(
        self, tenant_id: TenantId, job_id: JobId
    ) -> AbstractAsyncContextManager[SubscriptionBuffer]:
        """Subscribe to a job's notifications, for `until_ended`."""
        return self._cache.subscribe(topic(tenant_id, job_id))

    async def until_ended(
        self,
        tenant_id: TenantId,
        job: JobStatusDTO,
        within: timedelta,
        heard: SubscriptionBuffer | None = None,
    ) -> JobStatusDTO:
        """Wait until the job finishes or ``within`` has passed, and return its status.

        An outage does not raise, because the job was already accepted. Pass ``heard``, a
        subscription opened before ``job`` was read, to save one query.
        """
        if job.status.is_final or within <= timedelta(0):
            return job
        deadline = asyncio.get_running_loop().time() + within.total_seconds()
        if heard is not None:
            return await self._until_ended(tenant_id, job, deadline, heard)
        async with self.subscribe(tenant_id, job.job_id) as heard:
            job = await self._refresh(tenant_id, job)
            return await self._until_ended(tenant_id, job, deadline, heard)

    async def _until_ended(
        self,
        tenant_id: TenantId,
        job: JobStatusDTO,
        deadline: float,
        subscription: SubscriptionBuffer,
    ) -> JobStatusDTO:
        loop = asyncio.get_running_loop()
        while (
            not (job.status.is_final or self._stopping.is_set()) and (now := loop.time()) < deadline
        ):
            message = await subscription.next(min(timedelta(seconds=deadline - now), self._poll))
            notification = {} if message is None else orjson.loads(message)
            if notification.get("ended", {}).keys() == ENDED:
                return job.completed(notification["run"], notification["ended"])
            job = await self._refresh(tenant_id, job)
        return job

    async def stream_updates(
        self, tenant_id: TenantId, job: JobStatusDTO, *, seen: str | None, lasting: timedelta
    ) -> AsyncIterator[JobUpdate]:
        """Stream a job's status changes and text until it finishes or ``lasting`` has passed.

        The current status comes first, unless its id equals ``seen``. The final status is always
        sent.
        """
        loop = asyncio.get_running_loop()
        deadline = loop.time() + lasting.total_seconds()
        discarded: tuple[int, int] | None = None
        topics = topic(tenant_id, job.job_id), progress_topic(tenant_id, job.job_id)
        async with self._cache.subscribe(*topics) as subscription:
            while True:
                job = await self._refresh(tenant_id, job)
                if status_event_id(job) != seen or job.status.is_final:
                    seen = status_event_id(job)
                    yield StatusUpdate(job)
                while True:
                    if job.status.is_final or loop.time() >= deadline or self._stopping.is_set():
                        return
                    message = await subscription.next(self._poll)
                    text = None if message is None else _parse_text_update(message)
                    if text is None:
                        break
                    if text.run < job.run or (text.run, text.attempt) == discarded:
                        continue
                    if subscription.missed:  # messages were dropped, so the text has a gap
                        subscription.missed = False
                        discarded = (text.run, text.attempt)
                        text = TextReset(*discarded)
                    yield text

    async def _refresh(self, tenant_id: TenantId, known: JobStatusDTO) -> JobStatusDTO:
        try:
            return await self._status_reader.get_uncached(tenant_id, known.job_id)
        except Unavailable:  # keep watching through a database restart
            return known


def _parse_text_update(message: bytes) -> TextReset | TextDelta | None:
    notification = orjson.loads(message)
    if notification["type"] == "delta":
        return TextDelta(notification["run"], notification["attempt"], notification["text"])
    if notification["type"] == "reset":
        return TextReset(notification["run"], notification["attempt"])
    return None
