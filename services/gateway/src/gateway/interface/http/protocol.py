"""A uvicorn HTTP protocol that limits header size, header read time and idle connections.

Without these limits, one endless header could exhaust the memory.
"""

import asyncio
import resource
from contextlib import suppress
from datetime import timedelta
from itertools import islice
from typing import Any, ClassVar, cast

from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol

MAX_HEADER_BYTES = 65_536
"""Limit on a request's non-body bytes: request line, headers, chunk framing and trailers."""
_HEADER_TIMEOUT = timedelta(seconds=20)
"""Time allowed for the request line and headers."""
_LINGER = timedelta(seconds=5)
"""Time for a client that is still sending a body to read the response that refused it."""
_TOO_LARGE = (
    b"HTTP/1.1 431 Request Header Fields Too Large\r\n"
    b"content-length: 0\r\nconnection: close\r\n\r\n"
)
_RESERVED_FILES = 128
"""File descriptors reserved for the database, the cache, files and incoming connections."""
_MAX_CONNECTIONS = 65_536


def max_connections() -> int:
    """Raise the open-file limit to its maximum and return the connections that it allows.

    If file descriptors ran out, not even health checks could connect.
    """
    _, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    with suppress(ValueError, OSError):  # macOS reports a hard limit that it then rejects
        resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
    files = _MAX_CONNECTIONS if hard == resource.RLIM_INFINITY else hard
    return min(_MAX_CONNECTIONS, max(files - _RESERVED_FILES, files // 2))


class _LingeringClose(asyncio.Protocol):
    """The transport of one response. It closes in stages while the request is still arriving.

    Closing a socket that has unread data resets it, and the client may then lose the response
    (RFC 9112, section 9.6). So this takes the connection over and discards the rest of the request.
    """

    def __init__(self, http: HttpToolsProtocol) -> None:
        self._http = http
        self.write = http.transport.write
        self.is_closing = http.transport.is_closing

    def close(self) -> None:
        http = self._http
        transport = self._http.transport
        if http.cycle.more_body and not (http.pipeline or transport.is_closing()):
            transport.set_protocol(self)
            http.flow.resume_reading()
            http.loop.call_later(_LINGER.total_seconds(), transport.abort)
            with suppress(OSError):  # the client has already gone
                transport.write_eof()
        else:
            transport.close()

    def connection_lost(self, exc: Exception | None) -> None:
        self._http.connection_lost(exc)


class BoundedHttp(HttpToolsProtocol):
    """An HTTP protocol that closes connections with oversized or slow headers.

    Above the connection limit, it also closes the connections that have been idle longest.
    """

    timeout = _HEADER_TIMEOUT
    max_connections = _MAX_CONNECTIONS
    """The connection limit. A process that runs only the gateway sets it to `max_connections`."""
    _idle: ClassVar[dict[BoundedHttp, None]] = {}
    """This process's connections with no request in progress, longest idle first."""

    def __init__(self, *args: Any, **more: Any) -> None:
        super().__init__(*args, **more)
        self._non_body_bytes = 0
        self._reading_headers = True
        """True until the current request's headers are complete."""
        self._timer: asyncio.TimerHandle | None = None

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        super().connection_made(transport)
        self._start_header_timer()
        self._idle[self] = None
        if len(self.connections) > self.max_connections:
            self._close_idle(len(self.connections) - self.max_connections * 3 // 4)

    def connection_lost(self, exc: Exception | None) -> None:
        self._cancel_header_timer()
        self._idle.pop(self, None)
        super().connection_lost(exc)

    def data_received(self, data: bytes | memoryview) -> None:
        self._non_body_bytes += len(data)
        super().data_received(data)
        if self._non_body_bytes > MAX_HEADER_BYTES:
            self._close_too_large()
        elif self._reading_headers and self._timer is None:  # most arrive whole and need no timer
            self._start_header_timer()

    def on_message_begin(self) -> None:
        super().on_message_begin()
        self._reading_headers = True
        self._non_body_bytes = 0

    def on_headers_complete(self) -> None:
        self._mark_busy()
        super().on_headers_complete()
        if self.cycle is not None:  # an upgrade to a WebSocket has none
            self.cycle.transport = cast("asyncio.Transport", _LingeringClose(self))

    def on_response_complete(self) -> None:
        super().on_response_complete()
        if self.timeout_keep_alive_task is not None:  # still open, with no pipelined request
            self._idle[self] = None

    def on_body(self, body: bytes) -> None:
        self._non_body_bytes -= len(body)
        super().on_body(body)

    def _mark_busy(self) -> None:
        """Stop the header timer and take the connection off the idle list."""
        self._reading_headers = False
        if self._timer is not None:
            self._cancel_header_timer()
        self._idle.pop(self, None)

    def _start_header_timer(self) -> None:
        seconds = self.timeout.total_seconds()
        self._timer = self.loop.call_later(seconds, self.transport.close)

    def _cancel_header_timer(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None

    def _close_idle(self, count: int) -> None:
        for waiting in list(islice(self._idle, count)):
            del self._idle[waiting]
            waiting.transport.abort()

    def _close_too_large(self) -> None:
        if self._reading_headers and not self.transport.is_closing():
            self.transport.write(_TOO_LARGE)
        self.transport.close()
