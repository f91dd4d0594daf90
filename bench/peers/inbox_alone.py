"""``python -m bench.peers.inbox_alone PORT``: our inbox and signature check, no HTTP server.

This is the upper bound for any gateway built on that inbox. Each read is treated as one request and
split at its blank line, with no parsing, routing, limits or metrics.
"""

import asyncio
import os
import sys
from typing import Any

from shared.config.settings import DatabaseSettings
from shared.inbox import InboxEvent, InboxWriter
from shared.kernel.ids import TenantId, new_id
from shared.observability.process import run_tuned
from shared.persistence.database import open_database
from shared.security.signatures import hmac_sha512_matches

_SECRET = os.environ["BENCH_SECRET"]
_TENANT = TenantId(new_id())
_CHANNEL = new_id()
_HEADERS = {
    "user-agent": "WAHA/2026.7.1",
    "x-webhook-request-id": "0" * 32,
    "x-webhook-timestamp": "1790000000000",
}
"""As many bytes as the gateway keeps."""
_STORED = b"HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n"
_REFUSED = b"HTTP/1.1 400 Bad Request\r\ncontent-length: 0\r\n\r\n"


class _Sender(asyncio.Protocol):
    def __init__(self, inbox: InboxWriter) -> None:
        self._inbox = inbox

    def connection_made(self, transport: Any) -> None:
        self._transport: asyncio.Transport = transport

    def data_received(self, data: bytes) -> None:
        head, _, body = data.partition(b"\r\n\r\n")
        signature = head.partition(b"X-Webhook-Hmac: ")[2][:128]
        if hmac_sha512_matches(_SECRET, body, signature.decode()):
            event = InboxEvent(_TENANT, "waha", _CHANNEL, body, _HEADERS)
            self._inbox.accept(event).add_done_callback(self._answer)
        else:
            self._transport.write(_REFUSED)

    def _answer(self, stored: asyncio.Future[None]) -> None:
        if not self._transport.is_closing():
            self._transport.write(_REFUSED if stored.exception() else _STORED)


async def _serve(port: int) -> None:
    async with open_database(DatabaseSettings()) as database, InboxWriter(database) as inbox:
        loop = asyncio.get_running_loop()
        server = await loop.create_server(lambda: _Sender(inbox), "127.0.0.1", port, backlog=2048)
        await server.serve_forever()


if __name__ == "__main__":
    run_tuned(_serve(int(sys.argv[1])))
