"""A connection with a shortcut: who gets which bytes, and in which order answers leave."""

import asyncio
import re
from collections.abc import AsyncIterator
from typing import Any
from unittest.mock import Mock

import pytest
import pytest_asyncio
import uvicorn
from starlette.requests import Request
from starlette.responses import Response
from starlette.types import Receive, Scope, Send
from uvicorn.server import ServerState

from gateway.interface.fast_path.protocol import FastPathHttp, FastPathReply
from gateway.interface.http.protocol import MAX_HEADER_BYTES


def post(body: bytes, *headers: bytes, line: bytes = b"POST /hook HTTP/1.1") -> bytes:
    return b"\r\n".join([line, b"Host: x", b"Content-Length: %d" % len(body), *headers, b"", body])


class Line:
    """One connection, and its shortcut, which takes all but ``no``. ASGI answers 202, or 503."""

    begins = b"POST /hook"

    def __init__(self) -> None:
        self.taken: list[bytes] = []
        self.abandoned: list[FastPathReply] = []
        self.by_asgi: list[bytes] = []
        self.written = bytearray()
        self.transport = Mock(asyncio.Transport, write=self.written.extend)
        self.transport.get_extra_info.return_value = None
        self.transport.is_closing = lambda: self.transport.close.called
        server = ServerState()
        server.default_headers = [(b"date", b"today")]
        config = uvicorn.Config(self._app, interface="asgi3", ws="none", log_config=None)
        self.http = FastPathHttp(config, server, {"shortcuts": [self]})
        self.http.connection_made(self.transport)

    def take(self, target: bytes, headers: Any, body: bytes, reply: FastPathReply) -> bool:
        if body != b"no":
            self.taken.append(body)
            self.headers = dict(headers)
            self.reply = reply
        return body != b"no"

    def abandon(self, reply: FastPathReply) -> None:
        self.abandoned.append(reply)

    async def _app(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["path"] != "/unread":
            self.by_asgi.append(await Request(scope, receive).body())
        await Response(b"", 503 if "refusal" in scope["state"] else 202)(scope, receive, send)

    def hears(self, *pieces: bytes) -> None:
        for piece in pieces:
            self.http.data_received(piece)

    def period_ends(self) -> None:
        assert self.http.timeout_keep_alive_task is not None
        self.http.timeout_keep_alive_task.cancel()
        self.http.timeout_keep_alive_handler()

    async def statuses(self) -> list[int]:
        while self.http.tasks:
            await asyncio.wait(self.http.tasks)
        return [int(status) for status in re.findall(rb"HTTP/1.1 (\d+) ", self.written)]


@pytest_asyncio.fixture(loop_scope="session")
async def line() -> AsyncIterator[Line]:
    opened = Line()
    yield opened
    opened.http.connection_lost(None)


async def test_a_whole_request_is_answered_when_the_shortcut_says_so(line: Line) -> None:
    line.hears(post(b"a"))
    assert (line.taken, await line.statuses()) == ([b"a"], [])
    line.reply(b"{}")
    assert line.written == (
        b"HTTP/1.1 200 OK\r\ndate: today\r\ncontent-type: application/json\r\n"
        b"content-length: 2\r\n\r\n{}"
    )
    assert not line.transport.is_closing()


async def test_no_header_is_left_for_the_next_request(line: Line) -> None:
    line.hears(post(b"a", b"Key: first", b"Key: second"))
    assert line.headers[b"Key"] == b"first"
    line.reply(b"{}")
    line.hears(post(b"bb"))
    assert line.headers == {b"Host": b"x", b"Content-Length": b"2"}


@pytest.mark.parametrize(
    ("pieces", "statuses"),
    [
        pytest.param([post(b"no")], [202], id="declined"),
        pytest.param([post(b"a", line=b"POST /other HTTP/1.1")], [202], id="another route"),
        pytest.param([post(b"a" * MAX_HEADER_BYTES)], [202], id="large"),
        pytest.param([post(b"a") + post(b"b")], [202, 202], id="two at once"),
        pytest.param([post(b"no"), post(b"b")], [202, 202], id="behind an unanswered one"),
        pytest.param([post(b"a", b"Content-Length: 2")], [400], id="two lengths"),
        pytest.param([post(b"0\r\n\r\n", b"Transfer-Encoding: chunked")], [400], id="two framings"),
    ],
)
async def test_other_requests_fall_through_to_uvicorn(
    line: Line, pieces: list[bytes], statuses: list[int]
) -> None:
    line.hears(*pieces)
    assert (line.taken, await line.statuses()) == ([], statuses)


async def test_wherever_two_requests_are_cut_each_is_read_once(line: Line) -> None:
    both = post(b"a") + post(b"b")
    for cut in range(1, len(both)):
        if cut != len(post(b"a")):
            line.hears(both[:cut], both[cut:])
            await line.statuses()
    line.hears(post(b"c"))
    assert (line.by_asgi, line.taken) == ([b"a", b"b"] * (len(both) - 2), [b"c"])


async def test_the_body_of_an_answered_request_is_no_request(line: Line) -> None:
    smuggled = post(b"a")
    line.hears(post(smuggled, line=b"POST /unread HTTP/1.1").removesuffix(smuggled))
    assert await line.statuses() == [202]
    line.hears(smuggled)
    assert line.taken == []


@pytest.mark.parametrize(("answer", "status"), [(b"{}", 200), (OSError(), 503)])
async def test_pipelined_requests_are_answered_in_order(
    line: Line, answer: Any, status: int
) -> None:
    line.hears(post(b"a"))
    line.reply(b"{}")
    line.hears(post(b"b"), post(b"no"))
    assert (await line.statuses(), line.http.flow.read_paused) == ([200], True)
    line.reply(answer)
    assert (await line.statuses(), line.http.flow.read_paused) == ([200, status, 202], False)


async def test_fast_path_is_skipped_while_writing_is_paused(line: Line) -> None:
    line.http.pause_writing()
    line.hears(post(b"a"))
    line.http.resume_writing()
    assert await line.statuses() == [202]


@pytest.mark.parametrize(
    "sent", [post(b"a", b"Connection: close"), post(b"a", line=b"POST /hook HTTP/1.0")]
)
async def test_a_connection_that_is_not_kept_ends_with_the_answer(line: Line, sent: bytes) -> None:
    line.hears(sent, post(b"b"))
    line.reply(b"{}")
    assert line.written.endswith(b"connection: close\r\n\r\n{}")
    assert (line.taken, line.transport.is_closing()) == ([b"a"], True)


@pytest.mark.parametrize(("answer", "status"), [(b"{}", 200), (OSError(), 503)])
async def test_a_server_that_ends_answers_first(line: Line, answer: Any, status: int) -> None:
    line.hears(post(b"a"))
    line.http.shutdown()
    line.reply(answer)
    assert (await line.statuses(), line.transport.is_closing()) == ([status], True)


async def test_nothing_is_written_after_a_disconnect(line: Line) -> None:
    line.hears(post(b"a"))
    line.http.connection_lost(None)
    line.reply(OSError())
    assert (await line.statuses(), line.abandoned) == ([], [line.reply])


async def test_a_connection_is_kept_until_it_was_idle_for_a_whole_period(line: Line) -> None:
    line.hears(post(b"a"))
    line.reply(b"{}")
    line.hears(post(b"b"))
    line.period_ends()
    line.reply(b"{}")
    line.period_ends()
    assert (await line.statuses(), line.transport.is_closing()) == ([200, 200], False)
    line.period_ends()
    assert line.transport.is_closing()
