"""``python -m bench.peers.stubs DELAY``: minimal stubs of a model provider and a WAHA server.

The tests' fakes record too much and would be the bottleneck. This prints the two ports and serves
until standard input closes. The model responds DELAY seconds after each request, and to a checking
request at once. It blocks from ``GET /hold`` until ``GET /go``, and ``GET /held`` counts the
blocked requests. ``GET /ledger`` returns and clears the recorded ``sendText`` calls, each as chat,
text and seconds of CLOCK_MONOTONIC. A Cloud API message has its id in place of the text.

A stream ignores DELAY: its first word comes at once, and the rest after `STREAM_PAUSE_SECONDS`.
"""

import asyncio
import itertools
import json
import re
import sys
import time
from typing import Any, cast

from shared.observability.process import run_tuned

ANSWER = "Ada beberapa kopi susu. Mau yang panas atau yang dingin?"
STREAM_PAUSE_SECONDS = 0.1
"""A proxy that holds a stream back until its end shows this pause in its time to first token."""
_USAGE = {"prompt_tokens": 900, "completion_tokens": 40, "total_tokens": 940}
_WANTS_STREAM = re.compile(rb'"stream": ?true')
_STREAM_HEAD = (
    b"HTTP/1.1 200 OK\r\ncontent-type: text/event-stream\r\ntransfer-encoding: chunked\r\n\r\n"
)


def _completion(text: str) -> bytes:
    message = {"role": "assistant", "content": text}
    return json.dumps(
        {
            "id": "chatcmpl-1",
            "object": "chat.completion",
            "created": 1,
            "model": "fake",
            "choices": [{"index": 0, "message": message, "finish_reason": "stop"}],
            "usage": _USAGE,
        }
    ).encode()


def _stream(text: str) -> tuple[bytes, bytes]:
    """Return a streamed response in two parts: up to its first word, and the rest."""
    first_word, *words = re.findall(r"\s*\S+", text)
    start = _STREAM_HEAD + _delta({"role": "assistant", "content": first_word})
    rest = [
        *(_delta({"content": word}) for word in words),
        _delta({}, finish_reason="stop"),
        _event(choices=[], usage=_USAGE),
        _http_chunk(b"data: [DONE]\n\n"),
        _http_chunk(b""),
    ]
    return start, b"".join(rest)


def _delta(delta: dict[str, str], finish_reason: str | None = None) -> bytes:
    return _event(choices=[{"index": 0, "delta": delta, "finish_reason": finish_reason}])


def _event(**fields: Any) -> bytes:
    chunk = {"id": "chatcmpl-1", "object": "chat.completion.chunk", "created": 1, "model": "fake"}
    return _http_chunk(f"data: {json.dumps(chunk | fields)}\n\n".encode())


def _http_chunk(data: bytes) -> bytes:
    return b"%x\r\n%b\r\n" % (len(data), data)


class _Http(asyncio.Protocol):
    """HTTP/1.1 with keep-alive and Content-Length, one request at a time."""

    def __init__(self) -> None:
        self._received = bytearray()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast(asyncio.Transport, transport)

    def data_received(self, data: bytes) -> None:
        self._received += data
        while (end := self._received.find(b"\r\n\r\n")) >= 0:
            head = bytes(self._received[:end])
            length = _content_length(head)
            if len(self._received) < end + 4 + length:
                return
            body = bytes(self._received[end + 4 : end + 4 + length])
            del self._received[: end + 4 + length]
            self.asked(head.split(b" ", 2)[1].decode(), body)

    def asked(self, path: str, body: bytes) -> None:
        raise NotImplementedError

    def answer(self, content: Any) -> None:
        body = content if isinstance(content, bytes) else json.dumps(content).encode()
        self.write(
            b"HTTP/1.1 200 OK\r\ncontent-type: application/json\r\ncontent-length: "
            + str(len(body)).encode()
            + b"\r\n\r\n"
            + body
        )

    def write(self, data: bytes) -> None:
        if not self._transport.is_closing():
            self._transport.write(data)


def _content_length(head: bytes) -> int:
    _, found, rest = head.lower().partition(b"content-length:")
    return int(rest.partition(b"\r\n")[0]) if found else 0


class Model(_Http):
    """Chat completions in OpenAI's form."""

    delay = 0.0
    holds = False
    held: list[Model] = []
    completion = _completion(ANSWER)
    verdict = _completion('{"unsupported": []}')
    stream_start, stream_rest = _stream(ANSWER)

    def asked(self, path: str, body: bytes) -> None:
        if path == "/held":
            self.answer(len(self.held))
        elif path in ("/hold", "/go"):
            Model.holds = path == "/hold"
            self.answer(len(self.held))
            while self.held and not self.holds:
                self.held.pop().answer(self.completion)
        elif b"unsupported" in body and b'"tools"' not in body:
            self.answer(self.verdict)
        elif _WANTS_STREAM.search(body):
            self.write(self.stream_start)
            loop = asyncio.get_running_loop()
            loop.call_later(STREAM_PAUSE_SECONDS, self.write, self.stream_rest)
        elif self.holds:
            self.held.append(self)
        elif self.delay:
            asyncio.get_running_loop().call_later(self.delay, self.answer, self.completion)
        else:
            self.answer(self.completion)


class Waha(_Http):
    """The WAHA and Cloud API routes that the messenger calls."""

    sent: list[tuple[str, str, float]] = []
    numbers = itertools.count(1)

    def asked(self, path: str, body: bytes) -> None:
        if path == "/ledger":
            self.answer(self.sent)
            self.sent.clear()
        elif path.endswith("/sendText"):
            said = json.loads(body)
            self.sent.append((said["chatId"], said["text"], time.monotonic()))
            native = said.get("id") or self._native_id()
            self.answer({"key": {"id": native, "remoteJid": said["chatId"], "fromMe": True}})
        elif path.endswith("/messages") and "to" in (said := json.loads(body)):
            native = f"wamid.{self._native_id()}"
            self.sent.append((said["to"], native, time.monotonic()))
            self.answer({"messages": [{"id": native}]})
        elif path.endswith("/new-message-id"):
            self.answer({"id": self._native_id()})
        else:
            self.answer({"success": True})

    def _native_id(self) -> str:
        return f"3EB0{next(self.numbers):018X}"


async def main(model: type[Model] = Model, waha: type[Waha] = Waha) -> None:
    Model.delay = float(sys.argv[1])
    loop = asyncio.get_running_loop()
    servers = [
        await loop.create_server(kind, "127.0.0.1", 0, backlog=2048) for kind in (model, waha)
    ]
    print(*(server.sockets[0].getsockname()[1] for server in servers), flush=True)
    await loop.run_in_executor(None, sys.stdin.read)


if __name__ == "__main__":
    run_tuned(main())
