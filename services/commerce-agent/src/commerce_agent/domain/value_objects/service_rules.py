"""How a shop looks after people: when somebody is there, and how soon they answer."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, timedelta

from commerce_agent.domain.value_objects.business_hours import BusinessHours, Shift
from commerce_agent.domain.value_objects.text import paragraph
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from shared.kernel.errors import Invalid

_LONGEST = timedelta(days=60)


class BadServiceRules(Invalid):
    """Nobody could keep these promises."""

    code = "bad_service_rules"
    message = "Nobody could keep these promises."


@dataclass(frozen=True, slots=True)
class SlaTarget:
    """Working time until the first reply, and until the matter is solved.

    Raises:
        BadServiceRules: each is a minute to 60 days, and nothing is solved before it is answered.
    """

    first_reply: timedelta
    resolution: timedelta

    def __post_init__(self) -> None:
        if not timedelta(minutes=1) <= self.first_reply <= self.resolution <= _LONGEST:
            raise BadServiceRules("a minute to 60 days, the first reply before the resolution")


_H = timedelta(hours=1)
DEFAULT_SLA_TARGETS: Mapping[TicketPriority, SlaTarget] = {
    TicketPriority.LOW: SlaTarget(8 * _H, 40 * _H),
    TicketPriority.MEDIUM: SlaTarget(4 * _H, 24 * _H),
    TicketPriority.HIGH: SlaTarget(1 * _H, 8 * _H),
    TicketPriority.URGENT: SlaTarget(_H / 2, 4 * _H),
}
"""What has no priority has no clock either."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ServiceRules:
    """Raises `BadServiceRules`, `BadBusinessHours`, `BadText`."""

    week: tuple[tuple[Shift, ...], ...] = ()
    """As `BusinessHours` has it, by the clock of the shop's time zone."""
    holidays: frozenset[date] = frozenset()
    targets: Mapping[TicketPriority, SlaTarget] = field(default_factory=lambda: DEFAULT_SLA_TARGETS)
    reopen_within: timedelta = timedelta(days=7)
    """For so long an answer of the customer opens a resolved ticket again; then it is closed."""
    ai_returns_after: timedelta | None = timedelta(hours=12)
    """So long after staff's last word the AI answers again; ``None``: not by itself."""
    ai_makes_labels: bool = False
    """Whether the AI may think of new labels; else it uses those that there are."""
    away: str = ""
    """What customers are told, besides, when nobody is there who could answer them."""

    def __post_init__(self) -> None:
        BusinessHours(week=self.week, holidays=self.holidays)
        if TicketPriority.NONE in self.targets:
            raise BadServiceRules("what has no priority is promised nothing")
        if not timedelta(days=1) <= self.reopen_within <= timedelta(days=90):
            raise BadServiceRules("tickets can be opened again for 1 to 90 days")
        pause = self.ai_returns_after
        if pause is not None and not timedelta(minutes=5) <= pause <= timedelta(days=30):
            raise BadServiceRules("the AI returns after 5 minutes to 30 days")
        object.__setattr__(self, "away", paragraph(self.away, field="away", longest=1000))
