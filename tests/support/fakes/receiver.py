"""A webhook receiver: an HTTP server that records requests and responds as scripted.

async with Receiver() as receiver:
    receiver.script(Reply(500), Reply(200))
    ... receiver.url, receiver.got
"""

import asyncio
import base64
import hmac
import time
from collections import deque
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from types import TracebackType
from typing import Any, Self

from shared.kernel.json_codec import decode_json
from tests.support.servers.ports import free_port


@dataclass(frozen=True)
class Reply:
    """What is answered. ``slowly``: a byte of a header every 0.1 s, without end."""

    status: int = 204
    headers: Mapping[str, str] = field(default_factory=dict)
    slowly: bool = False
    body: bytes = b""


@dataclass(frozen=True)
class Got:
    method: str
    path: str
    headers: Mapping[str, str]
    body: bytes
    wall: float = 0.0
    """When it had come, as the machine's clock says."""

    @property
    def json(self) -> Any:
        return decode_json(self.body)

    @property
    def message_id(self) -> str:
        """By which a receiver knows a message again; empty when it has none."""
        return self.headers.get("webhook-id", "")


def verified(got: Got, secret: str) -> bool:
    """Standard Webhooks, written from its specification: any ``v1`` that matches is enough."""
    key = base64.b64decode(secret.removeprefix("whsec_"))
    said = f"{got.headers['webhook-id']}.{got.headers['webhook-timestamp']}.".encode() + got.body
    expected = base64.b64encode(hmac.new(key, said, "sha256").digest()).decode()
    signatures = (part.partition(",") for part in got.headers["webhook-signature"].split(" "))
    return any(
        version == "v1" and hmac.compare_digest(given, expected) for version, _, given in signatures
    )


class Receiver:
    """The server. Replies are used up in the order of the requests; then it answers 204."""

    def __init__(self) -> None:
        self.got: list[Got] = []
        self.while_asked: Callable[[], Any] | None = None
        """Awaited before each answer."""
        self._replies: deque[Reply] = deque()
        self._open: set[asyncio.Task[None]] = set()

    async def __aenter__(self) -> Self:
        self._server = await asyncio.start_server(self._serve, "127.0.0.1", free_port())
        self.port: int = self._server.sockets[0].getsockname()[1]
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self._server.close()
        for task in tuple(self._open):
            task.cancel()
        await asyncio.gather(*self._open, return_exceptions=True)
        await self._server.wait_closed()

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}/selesai?toko=1"

    def script(self, *replies: Reply) -> None:
        self._replies.extend(replies)

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        task = asyncio.current_task()
        assert task is not None
        self._open.add(task)
        try:
            await self._exchange(reader, writer)
        except ConnectionError, asyncio.IncompleteReadError, asyncio.CancelledError:
            pass  # the caller went away, or the test is over
        finally:
            self._open.discard(task)
            writer.close()

    async def _exchange(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        first, *lines = (await reader.readuntil(b"\r\n\r\n")).decode().strip().split("\r\n")
        method, path, _ = first.split(" ")
        headers = {
            name.lower(): value.strip()
            for name, _, value in (line.partition(":") for line in lines)
        }
        body = await reader.readexactly(int(headers.get("content-length", "0")))
        self.got.append(Got(method, path, headers, body, time.time()))
        if self.while_asked is not None:
            await self.while_asked()
        reply = self._replies.popleft() if self._replies else Reply()
        if reply.slowly:
            writer.write(b"HTTP/1.1 200 OK\r\nx-slow: ")
        while reply.slowly:
            writer.write(b"H")
            await writer.drain()
            await asyncio.sleep(0.1)
        told = "".join(f"{name}: {value}\r\n" for name, value in reply.headers.items())
        length = f"content-length: {len(reply.body)}\r\n"
        head = f"HTTP/1.1 {reply.status} Told\r\nconnection: close\r\n{length}"
        writer.write(f"{head}{told}\r\n".encode() + reply.body)
        await writer.drain()
