"""Size limits on responses from model servers.

Tenants choose their servers but share the worker. The SDKs buffer everything and parse it without
yielding, so a megabyte can block the event loop for many seconds. Each *document* (a whole response
or one stream event) is therefore checked before the SDK reads it.
"""

import asyncio
import re
from collections.abc import AsyncIterable, AsyncIterator, Callable
from typing import Final, TypeAlias

import httpx2

from llm_worker.infrastructure.llm.response_validator import CompletionTooLarge
from shared.kernel.json_codec import decode_json
from shared.security.transport import CheckedTransport

MAX_DOCUMENT_BYTES: Final = 1 << 20
"""Enough for the longest accepted completion at six bytes per character."""
MAX_DOCUMENT_PARTS: Final = 5000
"""Maximum JSON values and lines. Fifty indented tool calls need a fifth of this."""
MAX_STREAM_BYTES: Final = 64 << 20
"""About 200,000 tokens at one event per token."""
MAX_ERROR_BYTES: Final = 16 << 10

_MAY_STREAM = re.compile(rb'"stream": ?true')
_EVENT_END = re.compile(rb"\r\n\r\n|\n\n|\r\r")
_JSON_TEXT = re.compile(rb'"(?:[^"\\\r\n\0]+|\\[^\r\n\0])*"?')
"""A JSON string. It stops at a newline or a UTF-16 NUL, so a stray quote cannot hide values."""

_BodyReader: TypeAlias = Callable[[AsyncIterable[bytes]], AsyncIterator[bytes]]


class BoundedTransport(httpx2.AsyncBaseTransport):
    """An HTTP transport that rejects oversized responses and truncates error bodies.

    ``inner`` requests no compression, so the limits apply to the bytes on the wire.

    Raises:
        CompletionTooLarge: while the body is read.
    """

    def __init__(self, inner: CheckedTransport) -> None:
        self._inner = inner

    async def handle_async_request(self, request: httpx2.Request) -> httpx2.Response:
        response = await self._inner.handle_async_request(request)
        assert isinstance(response.stream, httpx2.AsyncByteStream)
        response.stream = _Body(response.stream, _select_reader(request, response))
        return response

    async def aclose(self) -> None:
        await self._inner.aclose()


class _Body(httpx2.AsyncByteStream):
    def __init__(self, sent: httpx2.AsyncByteStream, read: _BodyReader) -> None:
        self._source = sent
        self._read = read

    def __aiter__(self) -> AsyncIterator[bytes]:
        return self._read(self._source)

    async def aclose(self) -> None:
        await self._source.aclose()


def _select_reader(request: httpx2.Request, response: httpx2.Response) -> _BodyReader:
    """Select the body reader as the SDK does: by the request, not the response's content type."""
    if not response.is_success:
        return _read_error_prefix
    is_stream = _MAY_STREAM.search(request.content) and decode_json(request.content).get("stream")
    return _read_events if is_stream else _read_document


async def _read_error_prefix(chunks: AsyncIterable[bytes]) -> AsyncIterator[bytes]:
    left = MAX_ERROR_BYTES
    async for chunk in chunks:
        yield chunk[:left]
        left -= len(chunk)
        if left <= 0:
            return


async def _read_document(chunks: AsyncIterable[bytes]) -> AsyncIterator[bytes]:
    document = bytearray()
    async for chunk in chunks:
        document += chunk
        if len(document) > MAX_DOCUMENT_BYTES:
            raise CompletionTooLarge
    yield _check_size(document)


async def _read_events(chunks: AsyncIterable[bytes]) -> AsyncIterator[bytes]:
    buffer = bytearray()
    size = 0
    async for chunk in chunks:
        searched = max(0, len(buffer) - 3)  # a delimiter may span two chunks
        buffer += chunk
        size += len(chunk)
        while found := _EVENT_END.search(buffer, searched):
            yield _check_size(buffer[: found.end()])
            del buffer[: found.end()]
            searched = 0
            await asyncio.sleep(0)  # yield to the loop: a chunk may hold thousands of events
        if len(buffer) > MAX_DOCUMENT_BYTES or size > MAX_STREAM_BYTES:
            raise CompletionTooLarge
    yield _check_size(buffer)


def _check_size(document: bytes | bytearray) -> bytes:
    if len(document) > MAX_DOCUMENT_PARTS:  # a shorter one cannot have too many
        frame = _JSON_TEXT.sub(b"", document)
        if (
            len(document) > MAX_DOCUMENT_BYTES
            or sum(map(frame.count, b",\r\n")) > MAX_DOCUMENT_PARTS
        ):
            raise CompletionTooLarge
    return bytes(document)
