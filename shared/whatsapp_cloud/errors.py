"""Meta's error codes and what to do about each. Responses and status webhooks use the same."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import timedelta
from enum import Enum, auto
from typing import Any, Final

from shared.channels.json_fields import dig, name, number
from shared.kernel.errors import Invalid, Unavailable

_MAX_DETAIL_LENGTH: Final = 300


class Remedy(Enum):
    RETRY = auto()
    """Not sent; the same request may succeed later."""
    FAIL = auto()
    """Not sent; this message will never be accepted."""
    ALERT = auto()
    """Not sent; the shop must fix its account before messages are accepted."""
    HOLD = auto()
    """Not sent; alert the shop, and keep the message until the token works again."""
    UNKNOWN = auto()
    """The request may have taken effect."""


@dataclass(frozen=True, slots=True)
class _Rule:
    reason: str
    remedy: Remedy
    codes: Iterable[int]
    retry_after: timedelta | None = None


_RULES: Final[Mapping[int, _Rule]] = {
    code: rule
    for rule in (
        _Rule("token_refused", Remedy.HOLD, (0, 190)),
        _Rule("permission_missing", Remedy.HOLD, (3, 10, 131005, *range(200, 300))),
        _Rule("rate_limited", Remedy.RETRY, (4, 80007), timedelta(minutes=1)),
        _Rule("rate_limited", Remedy.RETRY, (130429, 131056)),
        _Rule("meta_unavailable", Remedy.RETRY, (2, 131000, 131016, 131057, 133004)),
        _Rule("meta_unavailable", Remedy.UNKNOWN, (1,)),
        _Rule("account_restricted", Remedy.ALERT, (368, 131031)),
        _Rule("sending_limited", Remedy.ALERT, (131048, 131064)),
        _Rule("billing_problem", Remedy.ALERT, (131042, 131044)),
        _Rule("number_not_registered", Remedy.ALERT, (33, 131037, 131045, 133010)),
        _Rule("window_closed", Remedy.FAIL, (131047,)),
        _Rule("undeliverable", Remedy.FAIL, (130472, 130497, 131021, 131026, 131062, 137000)),
        _Rule("recipient_not_allowed", Remedy.FAIL, (131030,)),
        _Rule("marketing_opt_out", Remedy.FAIL, (131050,)),
        _Rule("marketing_limit", Remedy.FAIL, (131049, 131063)),
        _Rule("media_refused", Remedy.FAIL, (131052, 131053)),
        _Rule("template_refused", Remedy.FAIL, range(132000, 132070)),
    )
    for code in rule.codes
}
_ANY_OTHER: Final = _Rule("send_refused", Remedy.FAIL, ())


@dataclass(frozen=True, slots=True, kw_only=True)
class Failure:
    """A classified error of the Cloud API."""

    reason: str
    """A stable code, stored as a send's ``error_code``."""
    remedy: Remedy
    detail: str
    """Meta's explanation and code, for staff."""
    meta_code: int | None = None
    retry_after: timedelta | None = None
    has_response: bool = True
    """False after a timeout or a failed connection."""

    @property
    def is_temporary(self) -> bool:
        return self.remedy in (Remedy.RETRY, Remedy.UNKNOWN)


def classify(error: Any) -> Failure:
    """Classify one of Meta's error objects by its code. Titles and HTTP statuses are not stable."""
    found = number(dig(error, "code"))
    code = None if found is None else int(found)
    rule = _ANY_OTHER if code is None else _RULES.get(code, _ANY_OTHER)
    explanation = (
        name(dig(error, "error_user_msg"))
        or name(dig(error, "error_data", "details"))
        or name(dig(error, "message|title"))
        or "No reason was given."
    )
    is_transient = rule is _ANY_OTHER and dig(error, "is_transient") is True
    source = "Meta" if code is None else f"Meta error {code}"
    return Failure(
        reason=rule.reason,
        remedy=Remedy.RETRY if is_transient else rule.remedy,
        detail=f"{source}: {explanation[:_MAX_DETAIL_LENGTH]}",
        meta_code=code,
        retry_after=rule.retry_after,
    )


class MetaRefused(Invalid):
    code = "meta_refused"
    message = "Meta refused the request."

    def __init__(self, failure: Failure) -> None:
        super().__init__(failure.detail, reason=failure.reason, meta_code=failure.meta_code)
        self.failure = failure


class MetaUnavailable(Unavailable):
    code = "meta_unavailable"
    message = "Meta cannot be reached at the moment. Try again later."

    def __init__(self, failure: Failure) -> None:
        super().__init__(failure.detail, retry_after=failure.retry_after)
        self.failure = failure


def error_for(failure: Failure) -> MetaRefused | MetaUnavailable:
    """Return the exception that reports a failure."""
    return MetaUnavailable(failure) if failure.is_temporary else MetaRefused(failure)
