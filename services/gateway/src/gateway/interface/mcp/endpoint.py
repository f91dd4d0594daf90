"""The HTTP endpoint of the MCP server."""

import asyncio
from importlib import import_module

from starlette.requests import Request
from starlette.routing import Route
from starlette.types import Receive, Scope, Send

from gateway.domain.entities.api_key import Caller
from shared.kernel.errors import Forbidden


class McpEndpoint:
    """Serves each request on its own, so any gateway can answer it and there is no session."""

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        request = Request(scope)
        caller: Caller = request.state.caller
        if caller.tenant_id is None:
            raise Forbidden("the MCP server needs a shop's key, not an operator's")
        # The SDK takes half a second to import, which must not hold up other requests.
        await asyncio.to_thread(import_module, "gateway.interface.mcp.server")
        from gateway.interface.mcp.server import serve

        await serve(request, caller, receive, send)


def mcp_route() -> Route:
    """Return the route. `require_key_by_default` authenticates it, as it is not declared public."""
    return Route("/mcp", McpEndpoint(), methods=["POST"])
