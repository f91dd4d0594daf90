"""Errors from calls to a WAHA server, including definite failures that GOWS reports as 500.

They never include the response body, because a failed send echoes the customer's message.
"""

import re
from typing import Any, Final

from shared.channels.json_fields import dig, text
from shared.kernel.errors import Forbidden, Invalid, Unavailable

FIRST_COMPLETE_VERSION: Final = (2026, 6, 1)
"""Since this version, the free edition has every feature."""


class WahaUnavailable(Unavailable):
    code = "waha_unavailable"
    message = "The WAHA server did not respond, or its response was invalid."


class WahaRefused(Invalid):
    """WAHA rejected the request. ``data['status']`` is the HTTP status."""

    code = "waha_refused"
    message = "WAHA rejected the request."


class WahaTooOld(WahaRefused):
    """The server is a free edition from before `FIRST_COMPLETE_VERSION`."""

    message = (
        "This WAHA is too old: it cannot send files or run a second number. Update it to 2026.6.1"
        " or newer."
    )


class WahaUnauthorized(Forbidden):
    code = "waha_unauthorized"
    message = "WAHA rejected the API key."


_REJECTED: Final = re.compile(r"server returned error (4[0-9]{2})\b")
_NO_ACCOUNT: Final = re.compile(r"no LID found for")
_UNKNOWN_MESSAGE: Final = re.compile(
    r"error getting message by id|not found|no rows", re.IGNORECASE
)
_ADVICE: Final = {
    "463": "WhatsApp has restricted this number from writing to new contacts. Wait until the"
    " restriction ends; restarting or pairing again does not lift it.",
    "475": "This number has used up WhatsApp's quota of new contacts. Wait until the quota is"
    " renewed; restarting or pairing again does not help.",
    "429": "The number is sending too fast. Wait before you send again.",
}
_DEFAULT_ADVICE: Final = "If every message fails like this, restart the session."


def rejection_reason(response: Any) -> str | None:
    """Return why WhatsApp refused a send, or ``None`` if the 500 leaves the outcome open.

    WAHA returns 500 for every error of GOWS' gRPC server, with the cause in ``exception.message``.
    The same body echoes the request, so only the matched cause may enter an error or a log.
    """
    cause = _cause(response)
    if found := _REJECTED.search(cause):
        advice = _ADVICE.get(found[1], _DEFAULT_ADVICE)
        return f"WhatsApp refused the message (error {found[1]}). {advice}"
    if _NO_ACCOUNT.search(cause):
        return "WhatsApp found no account for this number (no LID found)."
    return None


def is_not_connected(response: Any) -> bool:
    """Check whether a 500 means that GOWS had no socket to write the message to.

    A connection that breaks during a send gives "websocket disconnected before …" instead, which
    leaves the outcome open.
    """
    return "websocket not connected" in _cause(response)


def needs_paid_edition(response: Any) -> bool:
    """Check whether a 422 is an old free edition's refusal of a feature."""
    return "plus version" in (text(dig(response, "message"), 2_000) or "").lower()


def is_unknown_message(response: Any) -> bool:
    """Check whether a 500 from a message lookup only means that the message was not found."""
    return _UNKNOWN_MESSAGE.search(_cause(response)) is not None


def _cause(body: Any) -> str:
    return text(dig(body, "exception", "message|details"), 2_000) or ""
