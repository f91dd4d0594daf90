"""The HTTP endpoint of the MCP server."""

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
        from gateway.interface.mcp.server import serve  # the SDK takes half a second to import

        await serve(request, caller, receive, send)


def mcp_route() -> Route:
    """Return the route. `require_key_by_default` authenticates it, as it is not declared public."""
    return Route("/mcp", McpEndpoint(), methods=["POST"])
