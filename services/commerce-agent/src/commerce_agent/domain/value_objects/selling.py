"""How a shop sells: the rules that its orders follow."""

import re
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from commerce_agent.domain.services.pricing import ShippingRule
from commerce_agent.domain.value_objects.contact import QuietHours, VipRule
from shared.kernel.errors import Invalid

_PREFIX = re.compile(r"[A-Z0-9]{1,8}")


class BadSellingRules(Invalid):
    """Nobody could sell by these rules."""

    code = "bad_selling_rules"
    message = "Nobody could sell by these rules."


@dataclass(frozen=True, slots=True, kw_only=True)
class SellingRules:
    """Raises `BadSellingRules`, `BadShippingRule`."""

    order_prefix: str = ""
    """Before the month in an order's number; empty for the initials of the shop's name."""
    hold: timedelta = timedelta(minutes=60)
    """For so long a confirmed order keeps its stock while it is not paid."""
    most_per_line: int = 100
    most_holds: int = 3
    """How many unpaid orders of one customer may hold stock at once."""
    shipping: ShippingRule = field(default_factory=ShippingRule)
    remind_before: timedelta = timedelta(minutes=15)
    """So long before its hold ends an unpaid order is recalled to its customer; zero: never."""
    quiet_hours: QuietHours = field(default_factory=QuietHours)
    vip: VipRule = field(default_factory=VipRule)

    def __post_init__(self) -> None:
        if self.order_prefix and not _PREFIX.fullmatch(self.order_prefix):
            raise BadSellingRules("order_prefix is 1 to 8 capital letters or digits")
        if not timedelta(minutes=5) <= self.hold <= timedelta(days=7):
            raise BadSellingRules("stock is held for 5 minutes to 7 days")
        if not 1 <= self.most_per_line <= 100_000:
            raise BadSellingRules("most_per_line is 1 to 100 000")
        if not 1 <= self.most_holds <= 100:
            raise BadSellingRules("most_holds is 1 to 100")
        if not timedelta(0) <= self.remind_before <= timedelta(days=1):
            raise BadSellingRules("a reminder comes at most a day before the hold ends")

    def reminder_at(self, expires_at: datetime) -> datetime | None:
        """When an order whose hold ends then is recalled: never before half of the hold is over."""
        if not self.remind_before:
            return None
        return expires_at - min(self.remind_before, self.hold / 2)


def initials(shop_name: str) -> str:
    """``KB`` for "Kopi Baik": what numbers begin with where the shop has not said otherwise."""
    words = re.findall(r"[A-Za-z0-9]+", shop_name)
    return "".join(word[0] for word in words[:3]).upper() or "NO"
