"""What the pages of the checklist share."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from typing import Final
from urllib.parse import parse_qs, urlsplit
from zoneinfo import available_timezones

from starlette.responses import Response

from commerce_agent.domain.services.delivery.places import split_places
from commerce_agent.domain.services.delivery.rules import AmbiguousPlace, Area, UnknownPlace
from commerce_agent.domain.value_objects.text import BadText
from gateway.application.services.setup.opening import SETUP_PATH
from gateway.application.services.setup.sequence import find_step
from gateway.interface.console.forms import FieldError, done, errors_on
from gateway.interface.console.view import View
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.kernel.errors import Invalid

LANGUAGES: Final = (("id", "Bahasa Indonesia"), ("en", "English"))
_INDONESIAN_ZONES: Final = {
    "Asia/Jakarta": "WIB (Jakarta)",
    "Asia/Makassar": "WITA (Makassar, Bali)",
    "Asia/Jayapura": "WIT (Jayapura)",
}
_CONTINENTS: Final = (
    "Africa/",
    "America/",
    "Asia/",
    "Atlantic/",
    "Australia/",
    "Europe/",
    "Indian/",
    "Pacific/",
)


def is_from_setup(view: View) -> bool:
    """Check whether the page that sent this request was opened from the checklist."""
    query = urlsplit(view.request.headers.get("hx-current-url", "")).query
    return parse_qs(query).get("from") == ["setup"]


def after_step(view: View, otherwise: str | None = None) -> str | None:
    """Return the page to open after saving. During set-up it is the next step or the checklist."""
    if not is_from_setup(view):
        return otherwise
    step = find_step(urlsplit(view.request.headers["hx-current-url"]).path)
    return step.next_url if step else SETUP_PATH


def step_done(view: View, message: str) -> Response:
    """Confirm a saved form, and lead on if the member came from the checklist."""
    return done(message, go_to=after_step(view), reload=True)


@contextmanager
def errors_by_field() -> Iterator[None]:
    """Show an error that names its field beside that field."""
    try:
        yield
    except Invalid as error:
        if "field" not in error.data:
            raise
        raise FieldError(str(error.data["field"]), error_message(error)) from error


def read_lines(field: str, text: str, *, max_count: int, max_length: int) -> tuple[str, ...]:
    """Split a text area into its non-empty lines. Raises `FieldError`."""
    lines = tuple(line.strip() for line in text.splitlines() if line.strip())
    if len(lines) > max_count:
        raise FieldError(field, _("Write at most %(count)s entries.", count=max_count))
    if too_long := next((line for line in lines if len(line) > max_length), None):
        message = _(
            "“%(start)s…” is longer than %(count)s characters.",
            start=too_long[:30],
            count=max_length,
        )
        raise FieldError(field, message)
    return lines


def read_area(field: str, text: str) -> Area:
    """Read places that are separated by lines or commas. Raises `FieldError`."""
    with errors_on(field, UnknownPlace, AmbiguousPlace, BadText):
        return Area.parse(place for line in text.splitlines() for place in split_places(line))


@cache
def time_zones(current: str = "Asia/Jakarta") -> list[tuple[str, str]]:
    """Return the options of a time zone field, Indonesia's first."""
    names = {name for name in available_timezones() if name.startswith(_CONTINENTS)} | {current}
    others = sorted(names - _INDONESIAN_ZONES.keys())
    return [*_INDONESIAN_ZONES.items(), *((name, name.replace("_", " ")) for name in others)]
