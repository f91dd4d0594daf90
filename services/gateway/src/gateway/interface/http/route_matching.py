"""The base class of the gateway's routes."""

from functools import cached_property

from fastapi.routing import APIRoute
from starlette.exceptions import HTTPException
from starlette.routing import Match
from starlette.types import Receive, Scope, Send


class PrefilteredRoute(APIRoute):
    """A route that rules out most other addresses without running its regular expression.

    The router tries the routes one by one for each request, and there are about a thousand.
    """

    @cached_property
    def _last_fixed_segment(self) -> str:
        return next(each for each in reversed(self.path.split("/")) if "{" not in each)

    def matches(self, scope: Scope) -> tuple[Match, Scope]:
        if self._last_fixed_segment not in scope["path"]:
            return Match.NONE, {}
        return super().matches(scope)

    async def handle(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Refuse an undeclared method. FastAPI would run a GET route for HEAD, even a stream."""
        if self.methods and scope["method"] not in self.methods:
            raise HTTPException(405, headers={"Allow": ", ".join(self.methods)})
        await super().handle(scope, receive, send)
