"""Streaming of a job's completion text to subscribers, through the cache."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import AbstractAsyncContextManager, asynccontextmanager, nullcontext

from llm_worker.application.ports.jobs import RunningJob
from llm_worker.infrastructure.llm.completions import MAX_COMPLETION_CHARACTERS, storable
from shared.cache.port import Cache
from shared.jobs import delta_notification, progress_topic, reset_notification
from shared.messaging.cancellation import cancel_and_wait

_INTERVAL_SECONDS = 0.1
"""Seconds between messages. Models may send one word per chunk, so chunks are combined."""


class TextDeltas:
    """Implements `TextStream`. Each new attempt resets the text."""

    def __init__(self, cache: Cache, job: RunningJob) -> None:
        self._cache = cache
        self._topic = progress_topic(job.tenant_id, job.id)
        self._run = job.run
        self._attempt = 0
        self._config_name = ""
        self._text = ""
        self._changed = asyncio.Event()

    def begin(self, config_name: str) -> None:
        self._config_name = config_name
        self._attempt += 1
        self._text = ""
        self._changed.set()

    def add(self, text: str) -> None:
        """Append text, up to the maximum length of a completion."""
        if text and len(self._text) < MAX_COMPLETION_CHARACTERS:
            self._text += text[: MAX_COMPLETION_CHARACTERS - len(self._text)]
            self._changed.set()

    async def publish_forever(self) -> None:
        """Publish new text at most ten times a second, until cancelled."""
        attempt = 0
        published = ""
        while True:
            await self._changed.wait()
            self._changed.clear()
            visible = storable(self._text).strip()
            if attempt != self._attempt:
                attempt = self._attempt
                published = ""
                reset = reset_notification(self._run, attempt, self._config_name)
                await self._cache.publish(self._topic, reset)
            if visible != published:
                new = visible[len(published) :]
                published = visible
                await self._cache.publish(self._topic, delta_notification(self._run, attempt, new))
                await asyncio.sleep(_INTERVAL_SECONDS)


def text_deltas(cache: Cache, job: RunningJob) -> AbstractAsyncContextManager[TextDeltas | None]:
    """Return a context that publishes the job's text in the background, if the job streams."""
    return _publishing(cache, job) if job.stream else nullcontext()


@asynccontextmanager
async def _publishing(cache: Cache, job: RunningJob) -> AsyncIterator[TextDeltas]:
    deltas = TextDeltas(cache, job)
    publisher = asyncio.create_task(deltas.publish_forever())
    try:
        yield deltas
    finally:
        await cancel_and_wait([publisher])
