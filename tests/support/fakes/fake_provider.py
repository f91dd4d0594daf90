"""The base of the fake payment providers: an HTTP server for JSON, with faults and a ledger.

Faults are those of `tests.support.fakes.fake_waha` (``Status``, ``Hang``, ``Reset``, ``Delay``):

    provider.fault("/transactions", Reset(done=True))     # made, and nobody was told
"""

import asyncio
import base64
import json
from collections import defaultdict, deque
from contextlib import suppress
from dataclasses import dataclass
from types import TracebackType
from typing import Any, Literal, Self
from urllib.parse import parse_qs, unquote, urlsplit

from tests.support.fakes.fake_waha import Delay, Fault, Hang, Reset, Status
from tests.support.servers.ports import free_port

Json = dict[str, Any]


@dataclass(frozen=True, kw_only=True)
class ProviderCall:
    """One request, as it came."""

    method: str
    path: str
    query: Json
    headers: dict[str, str]
    json: Any
    size: int
    body: bytes = b""


@dataclass(frozen=True)
class Moved:
    """Money that moved at the provider, in minor units: what the shop's books have to equal."""

    reference: str
    kind: Literal["captured", "refunded"]
    amount: int
    provider_id: str


class Refusal(Exception):
    """An answer that is no success."""

    def __init__(self, status: int, body: Any) -> None:
        self.status = status
        self.body = body


class _Broken(Exception):
    """The connection is cut here."""


class FakeServer:
    """An HTTP server with faults. What raises ``NotImplementedError`` is what a fake adds."""

    def __init__(self, key: str) -> None:
        self.key = key
        self.calls: list[ProviderCall] = []
        self.outage: Fault | None = None
        """While it is set, every call goes wrong in this way."""
        self._faults: defaultdict[str, deque[Fault]] = defaultdict(deque)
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
        return f"http://127.0.0.1:{self.port}"

    @property
    def host(self) -> str:
        """As OUTBOUND_ALLOW_HOSTS wants it."""
        return f"127.0.0.1:{self.port}"

    def fault(self, path: str, *faults: Fault) -> None:
        """Let the next calls to paths with this ending go wrong, one each."""
        self._faults[path].extend(faults)

    def made(self, method: str, ending: str) -> list[ProviderCall]:
        """The calls of one kind, in order."""
        return [c for c in self.calls if c.method == method and c.path.endswith(ending)]

    async def answer(self, call: ProviderCall) -> tuple[int, Any]:
        """Status and body. Raises `Refusal`."""
        raise NotImplementedError

    def authorization(self, call: ProviderCall) -> str:
        """The header that this call must have."""
        return "Basic " + base64.b64encode(f"{self.key}:".encode()).decode()

    def unauthorized(self) -> tuple[int, Any]:
        """What a wrong key is told."""
        raise NotImplementedError

    # -- the wire -------------------------------------------------------------------------------

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        task = asyncio.current_task()
        assert task is not None
        self._open.add(task)
        try:
            while True:
                await self._exchange(reader, writer)
        except _Broken:
            writer.transport.abort()
        except ConnectionError, asyncio.IncompleteReadError, asyncio.CancelledError:
            pass  # the client went away, or the server ends
        finally:
            self._open.discard(task)
            writer.close()
            with suppress(ConnectionError):
                await writer.wait_closed()

    async def _exchange(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        first, *lines = (await reader.readuntil(b"\r\n\r\n")).decode("latin-1").split("\r\n")
        method, target, _ = first.split(" ", 2)
        headers = {
            name.lower(): value.strip()
            for name, _, value in (line.partition(":") for line in lines if line)
        }
        body = await reader.readexactly(int(headers.get("content-length", 0)))
        parts = urlsplit(target)
        is_form = headers.get("content-type", "").startswith("multipart/")
        call = ProviderCall(
            method=method,
            path=unquote(parts.path),
            query={name: values[0] for name, values in parse_qs(parts.query).items()},
            headers=headers,
            json=json.loads(body) if body and not is_form else None,
            size=len(body),
            body=body,
        )
        self.calls.append(call)
        status, told = await self._faulty(call)
        content = told if isinstance(told, bytes) else json.dumps(told).encode()
        head = (
            f"HTTP/1.1 {status} X\r\ncontent-type: application/json\r\n"
            f"content-length: {len(content)}\r\n\r\n"
        )
        writer.write(head.encode() + content)
        await writer.drain()

    async def _faulty(self, call: ProviderCall) -> tuple[int, Any]:
        fault = self._next_fault(call.path)
        if fault is None:
            return await self._judged(call)
        await asyncio.sleep(fault.delay)
        answer = await self._judged(call) if fault.done else (500, {})
        match fault:
            case Status():
                return fault.status, fault.body if fault.body is not None else {}
            case Hang():
                await asyncio.Event().wait()
            case Reset():
                raise _Broken
            case Delay():
                return answer
        raise AssertionError(fault)

    def _next_fault(self, path: str) -> Fault | None:
        for ending, faults in self._faults.items():
            if faults and path.endswith(ending):
                return faults.popleft()
        return self.outage

    async def _judged(self, call: ProviderCall) -> tuple[int, Any]:
        if call.headers.get("authorization") != self.authorization(call):
            return self.unauthorized()
        try:
            return await self.answer(call)
        except Refusal as refusal:
            return refusal.status, refusal.body


class FakeProvider(FakeServer):
    """A payment provider, with the ledger of its money."""

    def __init__(self, key: str) -> None:
        super().__init__(key)
        self.ledger: list[Moved] = []

    def money(self, reference: str) -> int:
        """What the provider holds of a payment: captured less refunded."""
        return sum(
            moved.amount if moved.kind == "captured" else -moved.amount
            for moved in self.ledger
            if moved.reference == reference
        )

    def pay(self, reference: str, amount: int | None = None) -> None:
        """The customer pays what is asked for, or something else."""
        raise NotImplementedError

    def end_page(self, reference: str) -> None:
        """The page's time is over."""
        raise NotImplementedError

    def webhook(self, reference: str, /, **changes: Any) -> tuple[dict[str, str], bytes]:
        """Headers and body of what the shop is told about the present state."""
        raise NotImplementedError
