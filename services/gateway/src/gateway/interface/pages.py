"""HTML rendering with auto-escaping templates and a strict Content Security Policy."""

import re
from collections.abc import Callable, Hashable, Iterable
from contextvars import ContextVar
from functools import lru_cache
from html import unescape
from pathlib import Path
from typing import Any

from fastapi.routing import APIRoute
from jinja2 import Environment, FileSystemLoader, StrictUndefined
from markupsafe import Markup
from starlette.responses import HTMLResponse, Response
from starlette.routing import BaseRoute
from starlette.staticfiles import StaticFiles
from starlette.types import Scope

from commerce_agent.domain.services.orders.due_date import leaves_at_once, needs_label
from commerce_agent.domain.services.orders.progress import stage_of
from gateway.interface.formatting import reports
from gateway.interface.formatting.badges import most_important
from gateway.interface.formatting.chat import CHAT_FILTERS
from gateway.interface.formatting.placeholders import with_labels
from gateway.interface.formatting.tickets import (
    shipment_problem,
    ticket_description,
    ticket_subject,
)
from gateway.interface.formatting.values import FILTERS
from gateway.interface.http.form_version import form_version
from gateway.interface.i18n import translations
from gateway.interface.i18n.errors import error_message
from shared.kernel import limits
from shared.kernel.ids import new_id

_HERE = Path(__file__).parent

STATIC = _HERE / "static"

POLICY = (
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; "
    "media-src 'self' blob:; "
    "font-src 'self'; connect-src 'self'; manifest-src 'self'; worker-src 'self'; "
    "base-uri 'none'; "
    "form-action 'self'; frame-ancestors 'none'"
)
"""Same-origin resources only, nothing inline. ``blob:`` allows images fetched with an API key."""

_templates = Environment(
    loader=FileSystemLoader(_HERE / "templates"),
    autoescape=True,
    undefined=StrictUndefined,
    trim_blocks=True,
    lstrip_blocks=True,
    extensions=["jinja2.ext.i18n"],
)
_regions: ContextVar[dict[str, Markup] | None] = ContextVar("regions", default=None)
_forms: dict[re.Pattern[str], dict[str, int]] = {}
_form: ContextVar[dict[str, int] | None] = ContextVar("form", default=None)


def _capture_region(name: str, caller: Callable[[], Markup]) -> Markup:
    html = caller()
    if (regions := _regions.get()) is not None:
        regions[name] = html
    return html


def register_forms(routes: Iterable[BaseRoute]) -> None:
    """Record the limits of the console's form models, which ``ui.form`` looks up by its action."""
    for route in routes:
        if isinstance(route, APIRoute) and route.methods == {"POST"}:
            _forms[route.path_regex] = {
                name: rule.max_length
                for body in route.dependant.body_params
                for name, field in getattr(body.field_info.annotation, "model_fields", {}).items()
                for rule in field.metadata
                if field.annotation in (str, str | None) and hasattr(rule, "max_length")
            }


def _with_form_limits(action: str, caller: Callable[[], Markup]) -> Markup:
    path = action.partition("?")[0]
    token = _form.set(next((each for route, each in _forms.items() if route.match(path)), None))
    try:
        return caller()
    finally:
        _form.reset(token)


@lru_cache(maxsize=1024)
def _render_once(language: str, macro: Callable[..., Markup], *values: Hashable) -> Markup:
    """Render a macro that depends only on its values, such as a label from a table of texts."""
    return macro(*values)


_templates.filters |= FILTERS | CHAT_FILTERS
_templates.filters |= {"ticket_subject": ticket_subject, "ticket_description": ticket_description}
_templates.filters |= {"shipment_problem": shipment_problem, "error_message": error_message}
_templates.filters |= reports.FILTERS | {
    "with_labels": with_labels,
    "most_important": most_important,
}
_templates.policies["ext.i18n.trimmed"] = True
_templates.install_gettext_callables(  # type: ignore[attr-defined]
    translations.gettext, translations.ngettext, newstyle=True, pgettext=translations.pgettext
)
_templates.globals |= {
    "language": translations.current_language.get,
    "script_messages": lambda: translations.messages_in(translations.SCRIPT_CONTEXT),
    "new_id": new_id,
    "capture_region": _capture_region,
    "render_once": lambda *call: _render_once(translations.current_language.get(), *call),
    "limits": limits,
    "stage_of": stage_of,
    "leaves_at_once": leaves_at_once,
    "needs_label": needs_label,
    "form_version": form_version,
    "with_form_limits": _with_form_limits,
    "with_maxlength": lambda name, given: {"maxlength": (_form.get() or {}).get(name)} | given,
}
_templates.globals["ui"] = _templates.get_template("console/ui.html").module


def page(template: str, **values: Any) -> HTMLResponse:
    """Render a template as an HTML response."""
    return _html(_templates.get_template(template).render(values))


def macro_text(template: str, macro: str, *values: object) -> str:
    """Return what a macro of the console writes, as plain text."""
    module = _templates.get_template(f"console/{template}").module
    return unescape(getattr(module, macro)(*values)).strip()


def region_of(template: str, region: str, /, **values: Any) -> Response:
    """Render a page and return the content of one ``ui.region``, which is empty if it is gone."""
    regions: dict[str, Markup] = {}
    token = _regions.set(regions)
    try:
        _templates.get_template(template).render(values)
    finally:
        _regions.reset(token)
    return _html(regions.get(region, ""))


def _html(content: str) -> HTMLResponse:
    return HTMLResponse(
        content,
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
