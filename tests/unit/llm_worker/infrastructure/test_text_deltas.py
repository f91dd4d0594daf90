"""Streaming an answer's text as deltas."""

from collections.abc import AsyncIterator

import pytest

from llm_worker.infrastructure.cache import text_deltas as module
from llm_worker.infrastructure.cache.text_deltas import TextDeltas, text_deltas
from llm_worker.infrastructure.llm.completions import MAX_COMPLETION_CHARACTERS
from shared.cache.memory import MemoryCache
from shared.jobs import progress_topic
from shared.kernel.json_codec import decode_json
from tests.support.llm.jobs import a_job


class Listener:
    """Who watches the job: the news in their order, and the text as a screen would show it."""

    def __init__(self, deltas: TextDeltas, news: AsyncIterator[bytes]) -> None:
        self.deltas = deltas
        self._news = news

    async def hears(self, count: int) -> list[object]:
        """The next messages: a delta's text, or the attempt that a reset begins."""
        received: list[object] = []
        for _ in range(count):
            told = decode_json(await anext(self._news))
            assert told["run"] == 3
            received.append(told["text"] if told["type"] == "delta" else told["attempt"])
        return received


@pytest.fixture
async def listener(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Listener]:
    monkeypatch.setattr(module, "_INTERVAL_SECONDS", 0)
    cache = MemoryCache()
    job = a_job()
    async with (
        cache.subscribe(progress_topic(job.tenant_id, job.id)) as news,
        text_deltas(cache, job) as deltas,
    ):
        assert deltas is not None
        yield Listener(deltas, aiter(news))


async def test_text_is_told_as_it_comes(listener: Listener) -> None:
    listener.deltas.begin("small")
    assert await listener.hears(1) == [1]
    for piece in ("Kopi", " dari", " luwak."):
        listener.deltas.add(piece)
        assert await listener.hears(1) == [piece]


async def test_a_new_attempt_makes_the_text_before_it_void(listener: Listener) -> None:
    listener.deltas.begin("small")
    listener.deltas.add("Kopi")
    assert await listener.hears(2) == [1, "Kopi"]
    listener.deltas.begin("small")
    listener.deltas.add("Kopi dari luwak.")
    assert await listener.hears(2) == [2, "Kopi dari luwak."]


async def test_an_answer_without_end_is_not_kept(listener: Listener) -> None:
    listener.deltas.begin("small")
    for _ in range(30):
        listener.deltas.add("x" * 10_000)
    _, text = await listener.hears(2)
    assert len(str(text)) == MAX_COMPLETION_CHARACTERS


async def test_a_job_that_wants_no_text_gets_no_stream() -> None:
    async with text_deltas(MemoryCache(), a_job(stream=False)) as deltas:
        assert deltas is None
