"""HTTP fast path for WhatsApp webhooks, jobs and chat completions.

A complete request received in one read skips ASGI. A fast path writes only success responses; for
other requests and all errors, uvicorn gets the same bytes as it would without it.
"""

from collections.abc import Reversible, Sequence
from typing import Any, Protocol

import httptools

from gateway.interface.http.protocol import MAX_HEADER_BYTES, BoundedHttp
from shared.standby.gate import is_on_standby

_OK = b"HTTP/1.1 200 OK\r\n"
_RESPONSE = b"%b%bcontent-type: application/json\r\ncontent-length: %d\r\n%b\r\n%b"


class FastPathReply(Protocol):
    """The callback that completes a request with a JSON body or an error.

    An error is passed to the normal route as ``state["refusal"]``. ``head`` is the status line and
    any extra header lines.
    """

    def __call__(self, response: bytes | BaseException, head: bytes = _OK) -> None: ...


class FastPath(Protocol):
    """A handler that bypasses ASGI. The application state lists them under ``shortcuts``."""

    begins: bytes
    """The prefix of the requests that it handles: the method and the start of the path."""

    def take(
        self,
        target: bytes,
        headers: Reversible[tuple[bytes, bytes]],
        body: bytes,
        reply: FastPathReply,
    ) -> bool:
        """Accept a request and call ``reply`` once later, or return ``False`` with no effect.

        Header names keep the case in which they were sent.
        """
        ...

    def abandon(self, reply: FastPathReply) -> None:
        """Handle a client disconnect for the request accepted with this ``reply``."""
        ...


class _Request:
    """The latest request, parsed with httptools as in uvicorn so that both agree on its end."""

    def __init__(self) -> None:
        self.headers: dict[bytes, bytes] = {}
        self.on_header = self.headers.setdefault
        self._parser = httptools.HttpRequestParser(self)

    def read(self, data: bytes) -> bool:
        """Parse ``data`` and check that it is exactly one request. If not, discard this object."""
        self.headers.clear()
        self.body = b""
        self._started = 0
        self._ended = 0
        try:
            self._parser.feed_data(data)
        except httptools.HttpParserError, httptools.HttpParserUpgrade:
            return False
        return self._started == self._ended == 1

    def on_message_begin(self) -> None:
        self._started += 1

    def on_url(self, target: bytes) -> None:
        self.target = target

    def on_body(self, body: bytes) -> None:
        self.body += body

    def on_message_complete(self) -> None:
        self._ended += 1
        parser = self._parser
        self.keep_alive = parser.should_keep_alive() and parser.get_http_version() != "1.0"


class FastPathHttp(BoundedHttp):
    """A uvicorn HTTP protocol with fast paths. Like `BoundedHttp`, it uses uvicorn internals."""

    def __init__(self, *args: Any, **more: Any) -> None:
        super().__init__(*args, **more)
        self._fast_paths: Sequence[FastPath] = self.app_state["shortcuts"]
        self._fast_path: FastPath = self._fast_paths[0]
        """The fast path that was offered the latest request."""
        self._request = _Request()
        self._in_request = False
        """True while uvicorn has a partial request; the next bytes are its rest, not a new one."""
        self._active_request = b""
        """The raw request that a fast path is handling."""
        self._pipelined = b""
        """Pipelined bytes that arrived in the meantime."""
        self._responded = False
        """True if a fast path responded since the keep-alive timer was set."""

    def data_received(self, data: bytes | memoryview) -> None:
        data = bytes(data)
        if self._active_request:
            self._pipelined += data
            self.flow.pause_reading()
        elif self._may_offer(data) and self._offer(data):
            self._active_request = data
            self._mark_busy()
        else:
            super().data_received(data)

    def connection_lost(self, exc: Exception | None) -> None:
        super().connection_lost(exc)
        if self._active_request:
            self._fast_path.abandon(self._reply)

    def on_message_begin(self) -> None:
        self._in_request = True
        super().on_message_begin()

    def on_message_complete(self) -> None:
        self._in_request = False
        super().on_message_complete()

    def shutdown(self) -> None:
        if self._active_request:
            self._request.keep_alive = False
        else:
            super().shutdown()

    def timeout_keep_alive_handler(self) -> None:
        """Check for activity once per period, which is cheaper than a timer reset per request."""
        if self._active_request or self._responded:
            self._responded = False
            self.timeout_keep_alive_task = self.loop.call_later(
                self.timeout_keep_alive, self.timeout_keep_alive_handler
            )
        else:
            super().timeout_keep_alive_handler()

    def _may_offer(self, data: bytes) -> bool:
        for fast_path in self._fast_paths:
            if data.startswith(fast_path.begins):
                self._fast_path = fast_path
                break
        else:
            return False
        return (
            len(data) <= MAX_HEADER_BYTES  # therefore within all size limits
            and not (self._in_request or self.flow.write_paused)
            and (self.cycle is None or self.cycle.response_complete)
            and not is_on_standby()
        )

    def _offer(self, data: bytes) -> bool:
        request = self._request
        if not request.read(data):
            self._request = _Request()
            return False
        headers = request.headers.items()
        return self._fast_path.take(request.target, headers, request.body, self._reply)

    def _reply(self, response: bytes | BaseException, head: bytes = _OK) -> None:
        request = self._active_request
        pipelined = self._pipelined
        self._active_request = self._pipelined = b""
        if self.transport.is_closing():
            return
        if isinstance(response, bytes):
            self._write(head, response)
        else:
            super().data_received(request)
            self.scope["state"]["refusal"] = response  # the ASGI task has not started yet
        if not self._request.keep_alive:
            super().shutdown()
        elif pipelined:
            self.data_received(pipelined)

    def _write(self, head: bytes, json: bytes) -> None:
        default_headers = b"".join(
            [b"%b: %b\r\n" % header for header in self.server_state.default_headers]
        )
        close_header = b"" if self._request.keep_alive else b"connection: close\r\n"
        self.transport.write(_RESPONSE % (head, default_headers, len(json), close_header, json))
        if self.timeout_keep_alive_task is None or self.flow.read_paused:
            self.on_response_complete()
        else:
            self._responded = True
            self._idle[self] = None
