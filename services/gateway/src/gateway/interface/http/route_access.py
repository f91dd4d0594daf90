"""Require authentication by default on every route that declares no access control.

A route needs an API key or a member's token unless one of its dependencies is marked with
`controls_access`: `PUBLIC`, the console's session cookie, the simulator's check.
"""

import inspect
from collections.abc import Callable, Collection
from typing import Any, Final

from fastapi import Depends, FastAPI, Request
from fastapi.dependencies.models import Dependant
from fastapi.routing import APIRoute, RouteContext, iter_route_contexts
from starlette.routing import BaseRoute, Mount, Route, compile_path
from starlette.types import ASGIApp, Receive, Scope, Send

from gateway.interface.http.api_route import ApiRoute, authenticate
from gateway.interface.http.route_matching import PrefilteredRoute
from gateway.interface.http.tenant_check import TENANT_PARAMETER, check_path_tenant

_ACCESS_CONTROLS: Final[list[Callable[..., Any]]] = []
_ROUTE_ARGUMENTS: Final = tuple(inspect.signature(APIRoute).parameters)


def controls_access[F: Callable[..., Any]](dependency: F) -> F:
    """Mark a dependency that decides access to its routes in place of the API key check."""
    _ACCESS_CONTROLS.append(dependency)
    return dependency


@controls_access
async def allow_anonymous() -> None:
    """Accept every request."""


PUBLIC: Final = (Depends(allow_anonymous),)
"""Declares a route public: ``@router.get("/health", dependencies=PUBLIC)``."""


def require_key_by_default(app: FastAPI, *, public_paths: Collection[str]) -> None:
    """Require a key on every route of the application that does not control its own access.

    ``public_paths`` names the public mounts and Starlette routes, which have no dependencies.

    Raises:
        TypeError: a route is of a kind that cannot be protected, or its own access control would
            leave a ``{tenant_id}`` unchecked.
    """
    app.router.routes[:] = [
        _protected(context, public_paths) for context in iter_route_contexts(app.routes)
    ]


def _protected(context: RouteContext, public_paths: Collection[str]) -> BaseRoute:
    route = context.original_route
    if isinstance(route, APIRoute):
        controls = _access_controls(context.dependant)
        if controls - {allow_anonymous} and TENANT_PARAMETER in compile_path(context.path or "")[2]:
            raise TypeError(f"cannot check the tenant of {context.path}: take it from the session")
        kind = _route_class(type(route), needs_key=not controls)
        if kind is type(route) and context.dependant is route.dependant:
            return route
        # the context adds the prefix and the dependencies of the routers that include the route
        arguments = {
            name: getattr(context, name, getattr(route, name)) for name in _ROUTE_ARGUMENTS
        }
        return kind(**arguments)
    if not isinstance(route, Route | Mount) or context.path != route.path:
        raise TypeError(f"cannot require a key for {context.path}: make it a FastAPI route")
    if route.path not in public_paths:
        route.app = _KeyRequired(route.app)
    return route


def _route_class(declared: type[APIRoute], *, needs_key: bool) -> type[APIRoute]:
    if declared in (APIRoute, ApiRoute):
        return ApiRoute if needs_key else PrefilteredRoute
    if needs_key and not issubclass(declared, ApiRoute):
        return type(declared.__name__, (ApiRoute, declared), {})
    return declared


def _access_controls(dependant: Dependant) -> set[Callable[..., Any]]:
    own = {control for control in _ACCESS_CONTROLS if control == dependant.call}
    return own.union(*map(_access_controls, dependant.dependencies))


class _KeyRequired:
    """Authenticates the requests of a mount or a Starlette route."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        request = Request(scope)
        check_path_tenant(request, await authenticate(request))
        await self._app(scope, receive, send)
