"""A way past ASGI for two routes, of which scope, task and messages took a third and more.

A shortcut is offered a request that has come whole and alone, and can only ever answer a success.
In every other case uvicorn gets the same bytes, as if there were no shortcut.
"""

from collections.abc import Reversible, Sequence
from typing import Any, Protocol

import httptools

from gateway.interface.http.protocol import MAX_HEADER_BYTES, BoundedHttp

_OK = b"HTTP/1.1 200 OK\r\n"
_ANSWER = b"%b%bcontent-type: application/json\r\ncontent-length: %d\r\n%b\r\n%b"


class FastPathReply(Protocol):
    """Is given JSON, or an error, which the route finds as ``state["refusal"]``. ``head`` is the
    answer's first line, and any lines of headers."""

    def __call__(self, answer: bytes | BaseException, head: bytes = _OK) -> None: ...


class FastPath(Protocol):
    """What the application's state holds as ``shortcuts``."""

    begins: bytes
    """The first bytes of the requests that it is offered: the method and a part of the path."""

    def take(
        self,
        target: bytes,
        headers: Reversible[tuple[bytes, bytes]],
        body: bytes,
        reply: FastPathReply,
    ) -> bool:
        """Take a request and ``reply`` later, once; or do nothing. Names are as they were sent."""
        ...

    def abandon(self, reply: FastPathReply) -> None:
        """Whoever sent the request that was taken with this ``reply`` has hung up."""
        ...


class _Request:
    """The latest one that was read, by uvicorn's kind of parser: both end it at the same byte."""

    def __init__(self) -> None:
        self.headers: dict[bytes, bytes] = {}
        self.on_header = self.headers.setdefault
        self._parser = httptools.HttpRequestParser(self)

    def read(self, data: bytes) -> bool:
        """Whether ``data`` is one whole request and no more; if not, this object is spent."""
        self.headers.clear()
        self.body, self._begun, self._ended = b"", 0, 0
        try:
            self._parser.feed_data(data)
        except (httptools.HttpParserError, httptools.HttpParserUpgrade):
            return False
        return self._begun == self._ended == 1

    def on_message_begin(self) -> None:
        self._begun += 1

    def on_url(self, target: bytes) -> None:
        self.target = target

    def on_body(self, body: bytes) -> None:
        self.body += body

    def on_message_complete(self) -> None:
        self._ended += 1
        parser = self._parser
        self.keep_alive = parser.should_keep_alive() and parser.get_http_version() != "1.0"


class FastPathHttp(BoundedHttp):
    """Leans on uvicorn's internals, like `BoundedHttp`."""

    def __init__(self, *args: Any, **more: Any) -> None:
        super().__init__(*args, **more)
        self._shortcuts: Sequence[FastPath] = self.app_state["shortcuts"]
        self._shortcut: FastPath = self._shortcuts[0]
        """The one that was offered the latest request."""
        self._request = _Request()
        self._amid = False
        """Uvicorn has read a part of a request: what comes next is its rest, however it looks."""
        self._taken = b""
        """The request that the shortcut has in hand."""
        self._ahead = b""
        """What has come since, and waits for its turn."""
        self._answered = False
        """By the shortcut, since the keep-alive's timer was set."""

    def data_received(self, data: bytes) -> None:
        if self._taken:
            self._ahead += data
            self.flow.pause_reading()
        elif self._may_offer(data) and self._offer(data):
            self._taken = data
            self._mark_busy()
        else:
            super().data_received(data)

    def connection_lost(self, exc: Exception | None) -> None:
        super().connection_lost(exc)
        if self._taken:
            self._shortcut.abandon(self._reply)

    def on_message_begin(self) -> None:
        self._amid = True
        super().on_message_begin()

    def on_message_complete(self) -> None:
        self._amid = False
        super().on_message_complete()

    def shutdown(self) -> None:
        if self._taken:
            self._request.keep_alive = False
        else:
            super().shutdown()

    def timeout_keep_alive_handler(self) -> None:
        """Look once a period: to set the timer anew with each request costs a twentieth of it."""
        if self._taken or self._answered:
            self._answered = False
            self.timeout_keep_alive_task = self.loop.call_later(
                self.timeout_keep_alive, self.timeout_keep_alive_handler
            )
        else:
            super().timeout_keep_alive_handler()

    def _may_offer(self, data: bytes) -> bool:
        for shortcut in self._shortcuts:
            if data.startswith(shortcut.begins):
                self._shortcut = shortcut
                break
        else:
            return False
        return (
            len(data) <= MAX_HEADER_BYTES  # and so within every limit
            and not (self._amid or self.flow.write_paused)
            and (self.cycle is None or self.cycle.response_complete)
        )

    def _offer(self, data: bytes) -> bool:
        request = self._request
        if not request.read(data):
            self._request = _Request()
            return False
        headers = request.headers.items()
        return self._shortcut.take(request.target, headers, request.body, self._reply)

    def _reply(self, answer: bytes | BaseException, head: bytes = _OK) -> None:
        taken, ahead = self._taken, self._ahead
        self._taken = self._ahead = b""
        if self.transport.is_closing():
            return
        if isinstance(answer, bytes):
            self._write(head, answer)
        else:
            super().data_received(taken)
            self.scope["state"]["refusal"] = answer  # its task has not begun yet
        if not self._request.keep_alive:
            super().shutdown()
        elif ahead:
            self.data_received(ahead)

    def _write(self, head: bytes, json: bytes) -> None:
        usual = b"".join([b"%b: %b\r\n" % header for header in self.server_state.default_headers])
        last = b"" if self._request.keep_alive else b"connection: close\r\n"
        self.transport.write(_ANSWER % (head, usual, len(json), last, json))
        if self.timeout_keep_alive_task is None or self.flow.read_paused:
            self.on_response_complete()
        else:
            self._answered = True
            self._idle[self] = None
