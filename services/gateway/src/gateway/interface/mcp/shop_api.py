"""The shop's REST API, called in this process with the MCP request's key.

Going through the routes gives the tools the API's scopes, validation and errors.
"""

from dataclasses import dataclass
from typing import Any

import httpx2
from mcp.server.mcpserver.exceptions import ToolError
from starlette.requests import Request
from starlette.types import Receive, Scope, Send

from gateway.domain.entities.api_key import Caller

Json = dict[str, Any]


@dataclass(frozen=True, slots=True)
class ShopApi:
    request: Request
    caller: Caller

    async def call(
        self, method: str, path: str, *, query: Json | None = None, body: Json | None = None
    ) -> Json:
        """Call a path below the shop. Raises `ToolError` with the API's own explanation."""
        async with httpx2.AsyncClient(
            transport=httpx2.ASGITransport(self._app),
            base_url=f"http://gateway/v1/crm/tenants/{self.caller.tenant_id}",
            headers={"authorization": self.request.headers["authorization"]},
        ) as client:
            given = {name: str(value) for name, value in (query or {}).items() if value is not None}
            response = await client.request(method, path, params=given, json=body)
        result: Json = response.json()
        if response.is_error:
            raise ToolError(f"{result['code']}: {result.get('detail') or result['title']}")
        return result

    async def _app(self, scope: Scope, receive: Receive, send: Send) -> None:
        await self.request.app({**scope, "state": dict(self.request.scope["state"])}, receive, send)
