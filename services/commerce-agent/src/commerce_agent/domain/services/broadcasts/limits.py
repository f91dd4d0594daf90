"""How fast and to whom a number may broadcast, within Meta's limit, and when it must stop.

Meta counts the different customers who got a message outside their 24-hour window, over the last 24
hours and all numbers of a business.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta
from math import ceil
from random import Random
from typing import Final

from commerce_agent.domain.entities.broadcast import BroadcastDraft, PauseReason
from commerce_agent.domain.entities.channels.channel import Channel
from shared.channels.capabilities import UNLIMITED, Capabilities
from shared.kernel.errors import Detail, Invalid

STARTING_LIMIT: Final = 250
"""The limit of a new business. It is assumed until Meta has been asked."""
_BROADCAST_PERCENT: Final = 80


@dataclass(frozen=True, slots=True, kw_only=True)
class Allowance:
    """How much of a messaging limit is used."""

    limit: int
    used: int = 0
    """By messages of any kind, including those that are queued."""
    frees_at: datetime | None = None
    """When broadcasts may reach a further customer, if they may not now."""

    @classmethod
    def of(cls, channel: Channel) -> Allowance | None:
        """Return the number's whole allowance, or ``None`` if it has no such limit."""
        limit = channel.messaging_limit or STARTING_LIMIT
        return cls(limit=limit) if channel.capabilities.templates and limit < UNLIMITED else None

    @property
    def for_broadcasts(self) -> int:
        """Broadcasts stop at this use. The rest is for order notifications."""
        return max(self.limit * _BROADCAST_PERCENT // 100, 1)

    @property
    def left(self) -> int:
        return max(self.for_broadcasts - self.used, 0)


FAILURE_SAMPLE: Final = 50
"""The failure rate is taken over this many of the latest recipients."""
_MIN_FAILURES: Final = 5
_MAX_FAILURE_RATE: Final = 0.25
_MIN_OPT_OUTS: Final = 3
_MAX_OPT_OUT_RATE: Final = 0.03


class BadBroadcastPace(Invalid):
    """``data['field']`` names the setting and ``data['most']`` is its maximum."""

    code = "bad_broadcast_pace"
    message = "The speed or the daily limit is more than this number allows."


@dataclass(frozen=True, slots=True, kw_only=True)
class SendingLimits:
    """The defaults and maximums of one kind of number."""

    per_minute: int
    max_per_minute: int
    daily_limit: int | None
    max_daily_limit: int
    max_in_flight: int
    """At most half of the messenger's slots for a number, so that replies always find one."""
    jitter: float
    """The fraction by which a pause may randomly be longer."""

    def pace(self, draft: BroadcastDraft) -> Pace:
        """Apply the defaults to a broadcast's settings. Raises `BadBroadcastPace`."""
        for field, maximum in (
            ("per_minute", self.max_per_minute),
            ("daily_limit", self.max_daily_limit),
        ):
            value = getattr(draft, field)
            if value is not None and not 1 <= value <= maximum:
                detail = Detail(
                    "%(field)s must be between 1 and %(limit)s on this number",
                    field=field,
                    limit=maximum,
                )
                raise BadBroadcastPace(detail, field=field, most=maximum)
        return Pace(
            per_minute=draft.per_minute or self.per_minute,
            daily_limit=draft.daily_limit or self.daily_limit,
            limits=self,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Pace:
    """The speed of one broadcast."""

    per_minute: int
    daily_limit: int | None
    """For all broadcasts of the number together, per day in the shop's time zone."""
    limits: SendingLimits

    def batch_size(self, *, in_flight: int, sent_today: int) -> int:
        """Return how many recipients may be released now."""
        max_in_flight = self.limits.max_in_flight
        size = min(
            ceil(max_in_flight * self.per_minute / self.limits.max_per_minute),
            max_in_flight - in_flight,
        )
        if self.daily_limit is not None:
            size = min(size, self.daily_limit - sent_today)
        return max(size, 0)

    def pause_after(self, released: int, random: Random) -> timedelta:
        pause = timedelta(minutes=released / self.per_minute)
        return pause * random.uniform(1, 1 + self.limits.jitter)


_UNOFFICIAL: Final = SendingLimits(
    per_minute=2,
    max_per_minute=10,
    daily_limit=100,
    max_daily_limit=500,
    max_in_flight=1,
    jitter=0.5,
)
_OFFICIAL: Final = SendingLimits(
    per_minute=300,
    max_per_minute=600,
    daily_limit=None,
    max_daily_limit=1_000_000,
    max_in_flight=4,
    jitter=0,
)


def sending_limits(capabilities: Capabilities) -> SendingLimits:
    return _UNOFFICIAL if capabilities.ban_risk else _OFFICIAL


@dataclass(frozen=True, slots=True, kw_only=True)
class Reach:
    """Whom a message can reach on a number."""

    needs_prior_message: bool
    """Only customers who have written to this number."""
    within: timedelta | None = None
    """Their message must be this recent."""

    @classmethod
    def of(cls, capabilities: Capabilities, *, is_template: bool) -> Reach:
        if capabilities.templates and is_template:
            return cls(needs_prior_message=False)
        return cls(needs_prior_message=True, within=capabilities.service_window)


@dataclass(frozen=True, slots=True, kw_only=True)
class Health:
    """The outcomes of a broadcast since it was started or last resumed."""

    ended: int
    """Messages with an outcome among the latest `FAILURE_SAMPLE` recipients."""
    failed: int
    """Those of ``ended`` that failed or are unknown."""
    released: int
    opted_out: int
    """Those of ``released`` who have opted out since."""

    @property
    def pause_reason(self) -> PauseReason | None:
        """The reason to stop, if there is one. A few cases never suffice."""
        if self.opted_out >= max(_MIN_OPT_OUTS, self.released * _MAX_OPT_OUT_RATE):
            return PauseReason.OPT_OUTS
        if self.failed >= max(_MIN_FAILURES, self.ended * _MAX_FAILURE_RATE):
            return PauseReason.FAILURES
        return None
