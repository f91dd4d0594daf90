"""The transport's limits on the responses that reach the SDK."""

import asyncio
from collections.abc import AsyncIterator, Iterable
from itertools import repeat

import httpx2
import pytest

from llm_worker.infrastructure.llm.providers.bounded_transport import (
    MAX_DOCUMENT_BYTES,
    MAX_DOCUMENT_PARTS,
    MAX_ERROR_BYTES,
    MAX_STREAM_BYTES,
    BoundedTransport,
)
from llm_worker.infrastructure.llm.response_validator import CompletionTooLarge

CHUNK = 1 << 16
TEXT = b"x" * CHUNK
EVENT = TEXT[:-2] + b"\n\n"
VALUES = "[" + "{}," * (MAX_DOCUMENT_PARTS + 1) + "{}]"


class Server(httpx2.AsyncByteStream):
    def __init__(self, chunks: Iterable[bytes], status: int = 200) -> None:
        self._chunks = chunks
        self._status = status
        self.sent = 0
        self.is_closed = False

    async def __aiter__(self) -> AsyncIterator[bytes]:
        for chunk in self._chunks:
            self.sent += len(chunk)
            yield chunk

    async def aclose(self) -> None:
        self.is_closed = True

    async def asked(self, *, stream: bool) -> list[bytes]:
        inner = httpx2.MockTransport(lambda _: httpx2.Response(self._status, stream=self))
        body = {"stream": stream, "messages": [{"input": {"stream": True}}]}
        async with (
            httpx2.AsyncClient(transport=BoundedTransport(inner)) as client,
            client.stream("POST", "https://model.example", json=body) as response,
        ):
            return [chunk async for chunk in response.aiter_raw()]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("chunk", "stream", "bound"),
    [
        pytest.param(TEXT, False, MAX_DOCUMENT_BYTES, id="an answer"),
        pytest.param(EVENT, False, MAX_DOCUMENT_BYTES, id="a stream that nobody asked for"),
        pytest.param(TEXT, True, MAX_DOCUMENT_BYTES, id="an event"),
        pytest.param(EVENT, True, MAX_STREAM_BYTES, id="a stream"),
    ],
)
async def test_reading_ends_at_the_bound(chunk: bytes, stream: bool, bound: int) -> None:
    server = Server(repeat(chunk, 2 * bound // CHUNK))
    with pytest.raises(CompletionTooLarge):
        await server.asked(stream=stream)
    assert (server.sent, server.is_closed) == (bound + CHUNK, True)


async def test_of_an_error_the_beginning_is_read() -> None:
    server = Server(repeat(EVENT, 100), 503)
    assert await server.asked(stream=True) == [TEXT[:MAX_ERROR_BYTES]]
    assert (server.sent, server.is_closed) == (CHUNK, True)


@pytest.mark.parametrize("end", [b"\n\n", b"\r\r", b"\r\n\r\n"])
@pytest.mark.parametrize("size", [1, 2, 3, 5, 100])
async def test_events_come_one_by_one_however_they_were_cut(end: bytes, size: int) -> None:
    events = [b"data: kopi susu" + end, b":" + end, b"data: [DONE]"]
    sent = b"".join(events)
    server = Server(sent[start : start + size] for start in range(0, len(sent), size))
    assert await server.asked(stream=True) == events


@pytest.mark.parametrize(
    "document",
    [
        pytest.param(f': "\ndata: {VALUES}'.encode(), id="in a comment"),
        pytest.param(f'["\\"", {VALUES}]'.encode(), id="escaped"),
        pytest.param(f'["\\\\", {VALUES}]'.encode(), id="behind a backslash"),
        pytest.param(f'["\\"", {VALUES}]'.encode("utf-16"), id="in UTF-16"),
    ],
)
async def test_stray_quotes_do_not_evade_the_limit_on_values(document: bytes) -> None:
    with pytest.raises(CompletionTooLarge):
        await Server([document]).asked(stream=True)


async def test_others_have_their_turn_between_events_that_came_together() -> None:
    reading = asyncio.create_task(Server([b"data: x\n\n" * 50]).asked(stream=True))
    turns = 0
    while not reading.done():
        turns += 1
        await asyncio.sleep(0)
    assert turns >= len(await reading) == 50
