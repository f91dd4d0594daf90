"""A client of the MCP server."""

from contextlib import asynccontextmanager

from mcp import Client
from mcp.client.streamable_http import streamable_http_client


@asynccontextmanager
async def connected(http, key, mode="auto"):
    http.headers.update(key)
    try:
        transport = streamable_http_client("http://localhost:8000/mcp", http_client=http)
        async with Client(transport, mode=mode) as client:
            yield client
    finally:
        del http.headers["authorization"]


async def result(client, tool, **arguments):
    called = await client.call_tool(tool, arguments)
    assert not called.is_error, called.content
    return called.structured_content
