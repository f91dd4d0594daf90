"""Read a number's health and its business's messaging limit, as Meta reports them."""

import re
from typing import Any, Final

from shared.channels.capabilities import UNLIMITED
from shared.channels.json_fields import as_list, dig, name, number
from shared.whatsapp_cloud.errors import Failure, Remedy

_LIMIT: Final = re.compile(r"(?:TIER_)?(?:([1-9][0-9]{0,5})(K?)|(UNLIMITED|-1))")
_PAYMENT_METHOD: Final = 141006
_CALLING_ERRORS: Final = range(138000, 139000)
_MAX_DETAIL_LENGTH: Final = 600


def read_messaging_limit(value: Any) -> int | None:
    """Read a tier such as ``TIER_2K``, or a number. Return ``None`` for anything else."""
    found = _LIMIT.fullmatch(str(value))
    if found is None:
        return None
    return UNLIMITED if found[3] else int(found[1]) * (1000 if found[2] else 1)


def read_block(health: Any) -> Failure | None:
    """Return why a ``health_status`` allows no messages, or ``None`` if it allows some.

    The number, its account, the business and the app each have a verdict and errors of their own.
    """
    if dig(health, "can_send_message") != "BLOCKED":
        return None
    errors = [
        (int(number(dig(error, "error_code")) or 0), error)
        for entity in as_list(dig(health, "entities"))
        if dig(entity, "can_send_message") not in ("AVAILABLE", "LIMITED")
        for error in as_list(dig(entity, "errors"))
    ]
    sentences = dict.fromkeys(
        name(dig(error, part))
        for code, error in errors
        if code not in _CALLING_ERRORS
        for part in ("error_description", "possible_solution")
    )
    explanation = " ".join(filter(None, sentences)) or "No reason was given."
    is_billing = any(code == _PAYMENT_METHOD for code, _ in errors)
    return Failure(
        reason="billing_problem" if is_billing else "account_restricted",
        remedy=Remedy.ALERT,
        detail=f"Meta: {explanation[:_MAX_DETAIL_LENGTH]}",
    )
