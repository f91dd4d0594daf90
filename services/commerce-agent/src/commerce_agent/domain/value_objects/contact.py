"""When and how far a shop goes on its customers by itself."""

from dataclasses import dataclass
from datetime import datetime, time, timedelta

from shared.kernel.errors import Invalid


class BadVipRule(Invalid):
    """A customer becomes a VIP by at least one order or some money."""

    code = "bad_vip_rule"
    message = "A customer becomes a VIP by at least one order or some money."


@dataclass(frozen=True, slots=True)
class QuietHours:
    """When nobody is written to who did not ask, by the shop's clock; also over midnight.

    They never end where both times are the same: then there are none.
    """

    begins: time = time(21)
    ends: time = time(8)

    def over_at(self, at: datetime) -> datetime | None:
        """When the quiet around this moment of the shop's clock ends; ``None``: it is not quiet."""
        now = at.time()
        if self.begins < self.ends:
            quiet = self.begins <= now < self.ends
        else:
            quiet = self.begins != self.ends and (now >= self.begins or now < self.ends)
        if not quiet:
            return None
        day = at.date() + timedelta(days=now >= self.ends)
        return datetime.combine(day, self.ends, tzinfo=at.tzinfo)


@dataclass(frozen=True, slots=True, kw_only=True)
class VipRule:
    """Who is a VIP: by so many paid orders, or so much spent in minor units. ``None`` decides
    nothing; without either there are no VIPs. Raises `BadVipRule`."""

    orders: int | None = None
    spent: int | None = None

    def __post_init__(self) -> None:
        if any(least is not None and least < 1 for least in (self.orders, self.spent)):
            raise BadVipRule

    def includes(self, *, orders: int, spent: int) -> bool:
        return (self.orders is not None and orders >= self.orders) or (
            self.spent is not None and spent >= self.spent
        )
