"""The minimum cost of storing a webhook before responding.

It does only the ASGI calls, the signature check and one batched INSERT on a raw connection. It has
no request ids, metrics, limits, timeouts, headers, queued tasks or deduplication.
"""

import asyncio
import os
from typing import Any
from uuid import uuid4

import asyncpg

from bench.peers import bare_asgi
from shared.security.signatures import hmac_sha512_matches
from tests.support.servers.postgres import plain

SECRET = os.environ["BENCH_SECRET"]
_TABLE = "CREATE TABLE IF NOT EXISTS floor_events (id uuid PRIMARY KEY, body bytea NOT NULL)"
_STORE = "INSERT INTO floor_events SELECT * FROM unnest($1::uuid[], $2::bytea[])"


class Group:
    def __init__(self, connection: asyncpg.Connection) -> None:
        self._connection = connection
        self._waiting: list[tuple[bytes, asyncio.Future[None]]] = []
        self._flusher: asyncio.Task[None] | None = None

    async def store(self, body: bytes) -> None:
        stored = asyncio.get_running_loop().create_future()
        self._waiting.append((body, stored))
        if self._flusher is None or self._flusher.done():
            self._flusher = asyncio.create_task(self._flush())
        await stored

    async def _flush(self) -> None:
        while self._waiting:
            group, self._waiting = self._waiting, []
            bodies = [body for body, _ in group]
            await self._connection.execute(_STORE, [uuid4() for _ in bodies], bodies)
            for _, stored in group:
                stored.set_result(None)


async def signed_body(scope: Any, receive: Any) -> bytes:
    message = await receive()
    body: bytes = message["body"]
    while message.get("more_body", False):
        message = await receive()
        body += message["body"]
    given = next(value for name, value in scope["headers"] if name == b"x-webhook-hmac")
    if not hmac_sha512_matches(SECRET, body, given.decode()):
        raise PermissionError
    return body


async def app(scope: Any, receive: Any, send: Any) -> None:
    if scope["type"] == "lifespan":
        await receive()
        connection = await asyncpg.connect(plain(os.environ["BENCH_DATABASE_URL"]))
        await connection.execute(_TABLE)
        scope["state"]["group"] = Group(connection)
        await send({"type": "lifespan.startup.complete"})
        await receive()
        await connection.close()
        await send({"type": "lifespan.shutdown.complete"})
        return
    await scope["state"]["group"].store(await signed_body(scope, receive))
    await send(bare_asgi.START)
    await send(bare_asgi.BODY)
