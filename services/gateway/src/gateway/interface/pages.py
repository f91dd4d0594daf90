"""HTML rendering with auto-escaping templates and a strict Content Security Policy."""

from pathlib import Path
from typing import Any

from jinja2 import Environment, FileSystemLoader, StrictUndefined
from starlette.responses import HTMLResponse, Response
from starlette.staticfiles import StaticFiles
from starlette.types import Scope

from gateway.interface.console.formatting import FILTERS

_HERE = Path(__file__).parent

STATIC = _HERE / "static"

POLICY = (
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; "
    "media-src 'self' blob:; "
    "font-src 'self'; connect-src 'self'; manifest-src 'self'; base-uri 'none'; "
    "form-action 'self'; frame-ancestors 'none'"
)
"""Same-origin resources only, nothing inline. ``blob:`` allows images fetched with an API key."""

_templates = Environment(
    loader=FileSystemLoader(_HERE / "templates"),
    autoescape=True,
    undefined=StrictUndefined,
    trim_blocks=True,
    lstrip_blocks=True,
)
_templates.filters |= FILTERS


def page(template: str, **values: Any) -> HTMLResponse:
    """Render a template as an HTML response."""
    return HTMLResponse(
        _templates.get_template(template).render(values),
        headers={
            "content-security-policy": POLICY,
            "cache-control": "no-cache",
            # With "no-referrer", browsers would also hide a form's origin.
            "referrer-policy": "same-origin",
        },
    )


class VendoredFiles(StaticFiles):
    """Static scripts, styles and images, which browsers cache and revalidate."""

    def __init__(self) -> None:
        super().__init__(directory=STATIC)

    async def get_response(self, path: str, scope: Scope) -> Response:
        scope["state"]["route"] = "/static"
        response = await super().get_response(path, scope)
        response.headers["cache-control"] = "no-cache"
        return response
