"""A gateway on a port of its own, for a browser."""

import asyncio
from contextlib import asynccontextmanager

import httpx2

from gateway.main import serve
from tests.support.gateway.app import settings_for
from tests.support.servers.ports import free_port


@asynccontextmanager
async def served(database, **settings):
    port, stop = free_port(), asyncio.Event()
    server = asyncio.create_task(serve(settings_for(database, http_port=port, **settings), stop))
    url = f"http://127.0.0.1:{port}"
    async with httpx2.AsyncClient(transport=httpx2.AsyncHTTPTransport(retries=8)) as http:
        await http.get(f"{url}/health")
    try:
        yield url
    finally:
        stop.set()
        await server
