"""The floor under our own webhook: the ASGI calls, the signature, and the inbox, which keeps an
event once and together with its work. Nothing else of the gateway: no address is read, no secret
looked up, no header kept, nothing bounded or timed, nobody woken."""

from typing import Any

from bench.peers import bare_asgi
from bench.peers.group_commit import signed_body
from shared.config.settings import DatabaseSettings
from shared.inbox import InboxEvent, InboxWriter
from shared.kernel.ids import TenantId, new_id
from shared.persistence.database import open_database

_TENANT, _CHANNEL = TenantId(new_id()), new_id()


async def app(scope: Any, receive: Any, send: Any) -> None:
    if scope["type"] == "lifespan":
        await receive()
        async with open_database(DatabaseSettings()) as database, InboxWriter(database) as inbox:
            scope["state"]["inbox"] = inbox
            await send({"type": "lifespan.startup.complete"})
            await receive()
        await send({"type": "lifespan.shutdown.complete"})
        return
    body = await signed_body(scope, receive)
    await scope["state"]["inbox"].accept(InboxEvent(_TENANT, "waha", _CHANNEL, body, {}))
    await send(bare_asgi.START)
    await send(bare_asgi.BODY)
