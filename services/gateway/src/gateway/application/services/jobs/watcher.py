"""Watching jobs: waiting for their end, and hearing how they get there.

The cache's topic wakes whoever watches, and a look at the row every two seconds makes up for a
cache that is away. Nothing of the database is held while waiting, and those who look at the same
time share a look.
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
from shared.jobs import ENDED, progress_topic, topic, topics_of_ids
from shared.kernel.errors import Unavailable
from shared.kernel.ids import TenantId, new_id_numbers

POLL_INTERVAL = timedelta(seconds=2)
_MARK_BITS = 16
_MARK = secrets.randbits(_MARK_BITS)
"""Ends the ids of jobs that this process waits for from their beginning. Should another process
have the same, each hears a little more than it needs."""
AWAITED_JOB_TOPICS = topics_of_ids(f"{_MARK:04x}")
"""Heard all the time, because to subscribe for each job cost a tenth of the gateway's work."""


@dataclass(frozen=True, slots=True)
class StatusUpdate:
    """The job as it stands now; of states that pass quickly some may not be seen."""

    job: JobStatusDTO

    @property
    def stamp(self) -> str:
        return status_event_id(self.job)


@dataclass(frozen=True, slots=True)
class TextReset:
    """Text that was told so far is void; another attempt writes."""

    run: int
    attempt: int


@dataclass(frozen=True, slots=True)
class TextDelta:
    """More of the text that this attempt writes."""

    run: int
    attempt: int
    text: str


JobUpdate: TypeAlias = StatusUpdate | TextReset | TextDelta


def status_event_id(job: JobStatusDTO) -> str:
    """Names a state of a job: no job is twice in the same state of the same run."""
    return f"{job.run}-{job.status}"


class JobWatcher:
    """``stopping`` is set when the process ends: whoever waits is answered at once."""

    def __init__(
        self,
        looks: JobStatusReader,
        cache: Cache,
        stopping: asyncio.Event,
        poll: timedelta = POLL_INTERVAL,
    ) -> None:
        self._looks = looks
        self._cache = cache
        self._stopping = stopping
        self._poll = poll

    def new_id(self) -> JobId:
        """For a job that somebody will wait for."""
        [number] = new_id_numbers(1)
        return JobId(int=number >> _MARK_BITS << _MARK_BITS | _MARK)

    def hearing(
        self, tenant_id: TenantId, job_id: JobId
    ) -> AbstractAsyncContextManager[SubscriptionBuffer]:
        """What is told of a job from now on, for `until_ended`."""
        return self._cache.subscribe(topic(tenant_id, job_id))

    async def until_ended(
        self,
        tenant_id: TenantId,
        job: JobStatusDTO,
        within: timedelta,
        heard: SubscriptionBuffer | None = None,
    ) -> JobStatusDTO:
        """The job when it has ended, or as it stands when the time is over.

        It never fails: a job that was accepted is not refused because it cannot be watched. Who
        has ``heard`` of it since before it was as ``job`` says spares a look.
        """
        if job.status.is_final or within <= timedelta(0):
            return job
        ends = asyncio.get_running_loop().time() + within.total_seconds()
        if heard is not None:
            return await self._until_ended(tenant_id, job, ends, heard)
        async with self.hearing(tenant_id, job.job_id) as heard:
            job = await self._look(tenant_id, job)
            return await self._until_ended(tenant_id, job, ends, heard)

    async def _until_ended(
        self, tenant_id: TenantId, job: JobStatusDTO, ends: float, heard: SubscriptionBuffer
    ) -> JobStatusDTO:
        loop = asyncio.get_running_loop()
        while not (job.status.is_final or self._stopping.is_set()) and (now := loop.time()) < ends:
            word = await heard.next(min(timedelta(seconds=ends - now), self._poll))
            told = {} if word is None else orjson.loads(word)
            if told.get("ended", {}).keys() == ENDED:
                return job.completed(told["run"], told["ended"])
            job = await self._look(tenant_id, job)
        return job

    async def news(
        self, tenant_id: TenantId, job: JobStatusDTO, *, seen: str | None, lasting: timedelta
    ) -> AsyncIterator[JobUpdate]:
        """How a job goes on: its state at once, unless its stamp is the one that was ``seen``, and
        each later one, with the text between them; until it has ended or the time is over. The last
        word of a job that has ended is its final state, seen or not.
        """
        loop = asyncio.get_running_loop()
        ends = loop.time() + lasting.total_seconds()
        void: tuple[int, int] | None = None
        topics = topic(tenant_id, job.job_id), progress_topic(tenant_id, job.job_id)
        async with self._cache.subscribe(*topics) as heard:
            while True:
                job = await self._look(tenant_id, job)
                if status_event_id(job) != seen or job.status.is_final:
                    seen = status_event_id(job)
                    yield StatusUpdate(job)
                while True:
                    if job.status.is_final or loop.time() >= ends or self._stopping.is_set():
                        return
                    message = await heard.next(self._poll)
                    text = None if message is None else _text_news(message)
                    if text is None:
                        break
                    if text.run < job.run or (text.run, text.attempt) == void:
                        continue
                    if heard.missed:  # what would follow has a gap
                        heard.missed = False
                        void = (text.run, text.attempt)
                        text = TextReset(*void)
                    yield text

    async def _look(self, tenant_id: TenantId, known: JobStatusDTO) -> JobStatusDTO:
        try:
            return await self._looks.get_uncached(tenant_id, known.job_id)
        except Unavailable:  # watching outlives the database's restart
            return known


def _text_news(message: bytes) -> TextReset | TextDelta | None:
    told = orjson.loads(message)
    if told["type"] == "delta":
        return TextDelta(told["run"], told["attempt"], told["text"])
    if told["type"] == "reset":
        return TextReset(told["run"], told["attempt"])
    return None
