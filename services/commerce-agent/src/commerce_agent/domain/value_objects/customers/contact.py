"""When a customer may be contacted: quiet hours, VIP rules, consent and requests to stop."""

from dataclasses import dataclass
from datetime import datetime, time, timedelta
from enum import StrEnum

from shared.kernel.errors import Invalid


class BadVipRule(Invalid):
    code = "bad_vip_rule"
    message = "A VIP threshold must be at least 1."


@dataclass(frozen=True, slots=True)
class QuietHours:
    """The local hours in which no unsolicited message is sent. They may span midnight.

    Equal start and end times disable quiet hours.
    """

    begins: time = time(21)
    ends: time = time(8)

    def end_after(self, at: datetime) -> datetime | None:
        """Return the end of the quiet hours around local time ``at``, or ``None`` outside them."""
        now = at.time()
        if self.begins < self.ends:
            quiet = self.begins <= now < self.ends
        else:
            quiet = self.begins != self.ends and (now >= self.begins or now < self.ends)
        if not quiet:
            return None
        day = at.date() + timedelta(days=now >= self.ends)
        return datetime.combine(day, self.ends, tzinfo=at.tzinfo)

    def next_start(self, at: datetime) -> datetime | None:
        """Return when quiet hours next begin after local time ``at``, or ``None`` if never."""
        if self.begins == self.ends:
            return None
        day = at.date() + timedelta(days=at.time() >= self.begins)
        return datetime.combine(day, self.begins, tzinfo=at.tzinfo)


@dataclass(frozen=True, slots=True, kw_only=True)
class VipRule:
    """VIP thresholds: a number of paid orders, or an amount spent in minor units.

    ``None`` disables a threshold; with neither there are no VIPs. Raises `BadVipRule`.
    """

    orders: int | None = None
    spent: int | None = None

    def __post_init__(self) -> None:
        if any(minimum is not None and minimum < 1 for minimum in (self.orders, self.spent)):
            raise BadVipRule

    def includes(self, *, orders: int, spent: int) -> bool:
        return (self.orders is not None and orders >= self.orders) or (
            self.spent is not None and spent >= self.spent
        )


class ConsentSource(StrEnum):
    """``chat``: the customer wrote the keyword. ``staff``: staff or an API client recorded it."""

    CHAT = "chat"
    STAFF = "staff"


@dataclass(frozen=True, slots=True)
class MarketingConsent:
    """How and when a customer agreed to receive marketing messages."""

    source: ConsentSource
    given_at: datetime


class StopScope(StrEnum):
    """``marketing``: only offers end. ``all``: every unsolicited message ends."""

    MARKETING = "marketing"
    ALL = "all"


@dataclass(frozen=True, slots=True)
class StopRequest:
    """What a message asks to stop."""

    scope: StopScope
    is_whole_message: bool = True
    """False if the message also says something else, which still needs a reply."""
