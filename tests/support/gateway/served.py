"""A gateway on a port of its own, for a browser."""

import asyncio
from contextlib import asynccontextmanager
from unittest.mock import AsyncMock, patch

import httpx2

from gateway.main import serve
from tests.support.gateway.app import MASTER_KEY, settings_for
from tests.support.servers.ports import free_port, is_listening
from tests.support.waiting import TIMEOUT_SECONDS, until


@asynccontextmanager
async def served(database, master_key=MASTER_KEY, allow_hosts=(), **settings):
    """Serve a shop. Forms need the ``master_key`` that it was made with."""
    port = free_port()
    stop = asyncio.Event()
    usual = settings_for(database, http_port=port, **settings)
    security = usual.security.model_copy(
        update={"master_key": master_key, "outbound_allow_hosts": allow_hosts}
    )
    server = asyncio.create_task(serve(usual.model_copy(update={"security": security}), stop))
    url = f"http://127.0.0.1:{port}"
    # No worker runs here, so a health banner would appear in the middle of a slow test.
    with patch("gateway.bootstrap.HealthMonitor.watch", AsyncMock()):
        await until(lambda: server.done() or is_listening(port))
        async with httpx2.AsyncClient(trust_env=False, timeout=TIMEOUT_SECONDS) as http:
            await http.get(f"{url}/health")
    try:
        yield url
    finally:
        stop.set()
        await server
