"""Error messages in the reader's language, found by their message id.

The catalogue has each error's general message under ``msgctxt "error <code>"``, where a stored
error finds it too. The id of a `Detail` is an ordinary entry.
"""

from collections.abc import Mapping
from typing import Any, Final

from gateway.interface.i18n.translations import N_, _, messages_in
from shared.kernel.errors import Detail, DomainError

_FOR_STAFF: Final = {
    "scope_missing": N_("Your role does not allow this. Ask the shop's owner."),
    "changed_meanwhile": N_("Somebody else changed this just now. Reload the page and try again."),
}
"""Replaces messages that were written for API clients."""
_INVALID_VALUES: Final = {
    "missing": N_("Fill in this field."),
    "string_too_short": N_("Use at least %(min_length)s characters."),
    "string_too_long": N_("Use at most %(max_length)s characters."),
    "greater_than": N_("Enter a number above %(gt)s."),
    "greater_than_equal": N_("Enter %(ge)s or more."),
    "less_than": N_("Enter a number below %(lt)s."),
    "less_than_equal": N_("Enter %(le)s or less."),
    "int_parsing": N_("Enter a whole number."),
    "float_parsing": N_("Enter a number."),
    "decimal_parsing": N_("Enter a number."),
    "enum": N_("Choose one of the options."),
    "literal_error": N_("Choose one of the options."),
    "date_from_datetime_parsing": N_("Enter a date."),
    "datetime_from_date_parsing": N_("Enter a date and a time."),
    "time_parsing": N_("Enter a time, such as 08:30."),
    "url_parsing": N_("Enter a web address that starts with https://."),
}
"""By Pydantic's error type."""


def error_message(error: DomainError) -> str:
    """Return an error's message for a page."""
    return message_for_code(error.code, error.detail, general=error.message)


def message_for_code(code: str, detail: str, *, general: str = "") -> str:
    """Translate an error that is known by its code and detail, such as a stored one."""
    if code in _FOR_STAFF:
        return _(_FOR_STAFF[code])
    of_code = messages_in(f"error {code}")
    if translated := _translate(detail, of_code):
        return translated
    # the cause matters more than its language
    summary = of_code.get(general or next(iter(of_code), ""))
    return f"{summary} ({detail})" if summary else _sentence(detail)


def invalid_value_message(problem: dict[str, Any]) -> str:
    """Return the message for one of the problems of a Pydantic validation error."""
    context = problem.get("ctx", {})
    if isinstance(cause := context.get("error"), DomainError):
        return error_message(cause)
    if message := _INVALID_VALUES.get(problem["type"]):
        return _(message, **context)
    return _("This value is not valid.")


def _translate(text: str, of_code: Mapping[str, str]) -> str | None:
    detail = Detail.of(text)
    template = of_code.get(detail.message_id) or messages_in(None).get(detail.message_id)
    if template is None or not detail.values:
        return template
    return template % {
        name: (isinstance(value, Detail) and _translate(value, of_code)) or value
        for name, value in detail.values.items()
    }


def _sentence(text: str) -> str:
    return text[:1].upper() + text[1:] + ("" if text.endswith((".", "?", "!")) else ".")
