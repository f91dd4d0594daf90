"""How much a model's server may say.

A tenant chooses the server, and all tenants share the worker. The SDKs keep whatever comes and
make an object of each value without a pause: a megabyte can hold the event loop for many seconds.
So each *document*, a whole answer or one event of a stream, is judged before they see it.
"""

import asyncio
import re
from collections.abc import AsyncIterable, AsyncIterator, Callable, Sequence
from typing import Final, TypeAlias

import httpx2
import orjson

from llm_worker.infrastructure.llm.response_validator import AnswerTooLarge
from shared.security.transport import CheckedTransport

MAX_DOCUMENT_BYTES: Final = 1 << 20
"""The longest answer that is kept fits, with six bytes for each character."""
MAX_DOCUMENT_PARTS: Final = 5000
"""Values and lines. Fifty calls of tools, written with indentation, have a fifth of that."""
MAX_STREAM_BYTES: Final = 64 << 20
"""Some 200,000 tokens, each in an event of its own."""
MAX_ERROR_BYTES: Final = 16 << 10

_MAY_STREAM = re.compile(rb'"stream": ?true')
_EVENT_END = re.compile(rb"\r\n\r\n|\n\n|\r\r")
_JSON_TEXT = re.compile(rb'"(?:[^"\\\r\n\0]+|\\[^\r\n\0])*"?')
"""It ends with its line, and at the NUL of UTF-16: no stray quote hides the values behind it."""

_Reading: TypeAlias = Callable[[AsyncIterable[bytes]], AsyncIterator[bytes]]


class BoundedTransport(httpx2.AsyncBaseTransport):
    """Passes on answers that are within the bounds, and of an error's page the beginning. ``inner``
    announces no compression: bytes count as sent.

    Raises:
        AnswerTooLarge: while the answer is read.
    """

    def __init__(self, inner: CheckedTransport) -> None:
        self._inner = inner

    async def handle_async_request(self, request: httpx2.Request) -> httpx2.Response:
        response = await self._inner.handle_async_request(request)
        assert isinstance(response.stream, httpx2.AsyncByteStream)
        response.stream = _Body(response.stream, _reading(request, response))
        return response

    async def post(self, address: str, headers: Sequence[tuple[str, str]], body: bytes) -> bytes:
        """Deprecated: use an `httpx2.AsyncClient` over this transport. Sets no timeout."""
        request = httpx2.Request("POST", address, headers=list(headers), content=body)
        response = await self.handle_async_request(request)
        response.request = request
        await response.aread()
        return response.raise_for_status().content

    async def aclose(self) -> None:
        await self._inner.aclose()


class _Body(httpx2.AsyncByteStream):
    def __init__(self, sent: httpx2.AsyncByteStream, read: _Reading) -> None:
        self._sent = sent
        self._read = read

    def __aiter__(self) -> AsyncIterator[bytes]:
        return self._read(self._sent)

    async def aclose(self) -> None:
        await self._sent.aclose()


def _reading(request: httpx2.Request, response: httpx2.Response) -> _Reading:
    """As the SDK will read it: by what was asked for, whatever the server calls its answer."""
    if not response.is_success:
        return _beginning
    is_stream = _MAY_STREAM.search(request.content) and orjson.loads(request.content).get("stream")
    return _events if is_stream else _whole


async def _beginning(chunks: AsyncIterable[bytes]) -> AsyncIterator[bytes]:
    left = MAX_ERROR_BYTES
    async for chunk in chunks:
        yield chunk[:left]
        left -= len(chunk)
        if left <= 0:
            return


async def _whole(chunks: AsyncIterable[bytes]) -> AsyncIterator[bytes]:
    document = bytearray()
    async for chunk in chunks:
        document += chunk
        if len(document) > MAX_DOCUMENT_BYTES:
            raise AnswerTooLarge
    yield _judged(document)


async def _events(chunks: AsyncIterable[bytes]) -> AsyncIterator[bytes]:
    unfinished, size = bytearray(), 0
    async for chunk in chunks:
        searched = max(0, len(unfinished) - 3)  # an end may have begun in the chunk before
        unfinished += chunk
        size += len(chunk)
        while found := _EVENT_END.search(unfinished, searched):
            yield _judged(unfinished[: found.end()])
            del unfinished[: found.end()]
            searched = 0
            await asyncio.sleep(0)  # thousands may have come at once
        if len(unfinished) > MAX_DOCUMENT_BYTES or size > MAX_STREAM_BYTES:
            raise AnswerTooLarge
    yield _judged(unfinished)


def _judged(document: bytes | bytearray) -> bytes:
    if len(document) > MAX_DOCUMENT_PARTS:  # a shorter one cannot have too many
        frame = _JSON_TEXT.sub(b"", document)
        if (
            len(document) > MAX_DOCUMENT_BYTES
            or sum(map(frame.count, b",\r\n")) > MAX_DOCUMENT_PARTS
        ):
            raise AnswerTooLarge
    return bytes(document)
