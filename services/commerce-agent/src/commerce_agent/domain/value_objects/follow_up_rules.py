"""The kinds of follow-up, and a shop's switch, delay and texts for each automatic kind."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import timedelta
from enum import StrEnum
from typing import Final

from shared.kernel.errors import Invalid

MAX_DELAY: Final = timedelta(days=7)


class BadFollowUpDelay(Invalid):
    code = "bad_follow_up_delay"
    message = "The delay must be between 1 minute and 7 days."


class FollowUpKind(StrEnum):
    SCHEDULED = "scheduled"
    """A message that staff wrote. All other kinds are automatic."""
    ABANDONED_BASKET = "abandoned_basket"
    BACK_IN_STOCK = "back_in_stock"
    ORDER_RATING = "order_rating"
    CHAT_RATING = "chat_rating"

    @property
    def is_rating(self) -> bool:
        return self in (FollowUpKind.ORDER_RATING, FollowUpKind.CHAT_RATING)


@dataclass(frozen=True, slots=True, kw_only=True)
class FollowUpRule:
    """The settings of one automatic kind. Raises `BadFollowUpDelay`."""

    delay: timedelta
    enabled: bool = False
    texts: Mapping[str, str] = field(default_factory=dict)
    """The shop's own texts by language. Other languages use the default text."""
    template: str = ""
    """The name of the WhatsApp template that is sent outside the 24-hour window."""

    def __post_init__(self) -> None:
        if not timedelta(minutes=1) <= self.delay <= MAX_DELAY:
            raise BadFollowUpDelay


FollowUpRules = Mapping[FollowUpKind, FollowUpRule]

DEFAULT_RULES: Final[FollowUpRules] = {
    FollowUpKind.ABANDONED_BASKET: FollowUpRule(delay=timedelta(hours=1)),
    FollowUpKind.BACK_IN_STOCK: FollowUpRule(delay=timedelta(minutes=5)),
    FollowUpKind.ORDER_RATING: FollowUpRule(delay=timedelta(hours=2)),
    FollowUpKind.CHAT_RATING: FollowUpRule(delay=timedelta(minutes=10)),
}
"""Every automatic kind, switched off."""
