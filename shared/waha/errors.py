"""Errors from calls to a WAHA server.

They never include the response body, because a failed send echoes the customer's message.
"""

from shared.kernel.errors import Forbidden, Invalid, Unavailable


class WahaUnavailable(Unavailable):
    code = "waha_unavailable"
    message = "The WAHA server did not respond, or its response was invalid."


class WahaRefused(Invalid):
    """WAHA rejected the request. ``data['status']`` is the HTTP status."""

    code = "waha_refused"
    message = "WAHA rejected the request."


class WahaUnauthorized(Forbidden):
    code = "waha_unauthorized"
    message = "WAHA rejected the API key."
