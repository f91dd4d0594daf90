"""Compress static files, public catalogues and the console's fragments, which phones fetch."""

from starlette.datastructures import Headers
from starlette.middleware.gzip import GZipMiddleware
from starlette.types import ASGIApp, Receive, Scope, Send


class Compression:
    """ASGI middleware for gzip.

    Console pages are left alone: they hold the CSRF token beside text from the address, and
    another site could guess it from their compressed size (BREACH). It cannot send ``HX-Request``.
    """

    def __init__(self, app: ASGIApp) -> None:
        self._app = app
        self._compressing = GZipMiddleware(app, compresslevel=5)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        path = scope.get("path", "")
        compress = path.startswith(("/static/", "/shop/")) or (
            path.startswith("/console/") and "hx-request" in Headers(scope=scope)
        )
        await (self._compressing if compress else self._app)(scope, receive, send)
