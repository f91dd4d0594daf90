"""Parse the WAHA engines' responses to a send request."""

from typing import Any

from shared.channels.json_fields import as_dict, dig
from shared.waha.identity import native_of


def native_id_of_response(response: Any) -> str | None:
    """Return the sent message's native id, or ``None`` if the response has none.

    GOWS and newer servers return ``{"id": "true_…"}``, WEBJS ``{"id": {"_serialized": "true_…"}}``
    and NOWEB ``{"key": {"id": "3EB0…"}}``. Some WEBJS builds nest it under ``_data``.
    """
    body = as_dict(response)
    candidates = (
        body.get("id"),
        dig(body, "key", "id"),
        dig(body, "_data", "id"),
        dig(body, "_data", "key", "id"),
        dig(body, "message", "key", "id"),
    )
    return next((found for value in candidates if (found := native_of(value))), None)
