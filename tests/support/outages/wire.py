"""A TCP proxy in front of a fake service, which breaks it and notes the calls that fail."""

import asyncio
import json
import time
from contextlib import suppress
from enum import StrEnum, auto
from unittest.mock import patch

from tests.support.servers.ports import free_port


class Failure(StrEnum):
    REFUSING = auto()
    HANGING = auto()
    ERRING = auto()
    KEY_REJECTED = auto()
    LOGGED_OUT = auto()
    """The server works, and has lost the phone."""


class Wire:
    """``rejection`` is the status and body with which the service answers a wrong key."""

    def __init__(self, target, rejection=(401, {})):
        self.port = free_port()
        self.url = f"http://127.0.0.1:{self.port}"
        self.failure = None
        self.failed_at = []
        self.hanging = 0
        self._target = target
        self._rejection = rejection
        self._open = set()

    async def __aenter__(self):
        loop = asyncio.get_running_loop()
        connect = loop.sock_connect

        async def note_refusal(sock, address):
            if address[1] == self.port and not self._server.is_serving():
                self.failed_at.append(time.time())
            await connect(sock, address)

        self._watch = patch.object(loop, "sock_connect", note_refusal)
        self._watch.start()
        await self._listen()
        return self

    async def __aexit__(self, *_):
        self._watch.stop()
        self._server.close()
        await self._cut()

    async def fail(self, failure):
        self.failure = failure
        if failure is Failure.REFUSING:
            self._refuse()
        await self._cut()

    async def mend(self):
        self.failure = None
        if not self._server.is_serving():
            await self._listen()

    def _refuse(self):
        self._server.close()

    async def _listen(self):
        self._server = await asyncio.start_server(self._serve, "127.0.0.1", self.port)

    async def _cut(self):
        for task in self._open:
            task.cancel()
        await asyncio.gather(*self._open, return_exceptions=True)

    async def _serve(self, reader, writer):
        task = asyncio.current_task()
        self._open.add(task)
        with suppress(ConnectionError, asyncio.CancelledError):
            if self.failure in (None, Failure.LOGGED_OUT):
                await self._forward(reader, writer)
            else:
                await self._answer(reader, writer)
        writer.close()
        self._open.discard(task)

    async def _forward(self, reader, writer):
        from_service, to_service = await asyncio.open_connection("127.0.0.1", self._target)
        try:
            await asyncio.gather(_copy(reader, to_service), _copy(from_service, writer))
        finally:
            to_service.close()

    async def _answer(self, reader, writer):
        request = await reader.readline()
        if self.failure is Failure.KEY_REJECTED and request.startswith(b"GET /ping "):
            writer.write(_response(200, {"message": "pong"}))  # WAHA asks for no key here
        else:
            self.failed_at.append(time.time())
            if self.failure is Failure.KEY_REJECTED:
                writer.write(_response(*self._rejection))
            elif self.failure is Failure.ERRING:
                writer.write(_response(500, {"message": "Internal Server Error"}))
        await reader.read()


class SmtpWire(Wire):
    async def _answer(self, reader, writer):
        self.failed_at.append(time.time())
        if self.failure is Failure.ERRING:
            writer.write(b"421 4.3.0 Service not available\r\n")
        elif self.failure is Failure.KEY_REJECTED:
            writer.write(b"220 localhost\r\n")
            while command := await reader.readline():
                is_mail = command.upper().startswith(b"MAIL")
                writer.write(b"530 5.7.0 Authentication required\r\n" if is_mail else b"250 OK\r\n")
        await reader.read()


class BucketWire(Wire):
    """The buckets' client is native code, with sockets and timers that the test cannot see.

    So a refused connection is accepted and closed, and a hanging one is closed after a third of the
    client's timeout, because the client then tries twice more.
    """

    def _refuse(self):
        pass

    async def _answer(self, reader, writer):
        if self.failure not in (Failure.REFUSING, Failure.HANGING):
            await super()._answer(reader, writer)
            return

        self.failed_at.append(time.time())
        if self.failure is Failure.HANGING:
            self.hanging += 1
            await asyncio.sleep(10)
            self.hanging -= 1


async def _copy(reader, writer):
    with suppress(ConnectionError):
        while data := await reader.read(65536):
            writer.write(data)
    writer.close()


def _response(status, body):
    content = body if isinstance(body, bytes) else json.dumps(body).encode()
    head = f"HTTP/1.1 {status} X\r\ncontent-type: application/json\r\nconnection: close\r\n"
    return f"{head}content-length: {len(content)}\r\n\r\n".encode() + content
