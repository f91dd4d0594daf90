"""A shop's customer service rules: business hours, SLA targets and AI settings."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, timedelta

from commerce_agent.domain.value_objects.business_hours import BusinessHours, Shift
from commerce_agent.domain.value_objects.text import paragraph
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from shared.kernel.errors import Invalid

_MAX_SLA_TARGET = timedelta(days=60)


class BadServiceRules(Invalid):
    code = "bad_service_rules"
    message = "The service rules are not valid."


@dataclass(frozen=True, slots=True)
class SlaTarget:
    """SLA targets for first reply and resolution, in working time.

    Raises:
        BadServiceRules: a target is outside 1 minute to 60 days, or resolution comes first.
    """

    first_reply: timedelta
    resolution: timedelta

    def __post_init__(self) -> None:
        if not timedelta(minutes=1) <= self.first_reply <= self.resolution <= _MAX_SLA_TARGET:
            raise BadServiceRules(
                "SLA targets must be 1 minute to 60 days, with the first reply no later than the "
                "resolution"
            )


_H = timedelta(hours=1)
DEFAULT_SLA_TARGETS: Mapping[TicketPriority, SlaTarget] = {
    TicketPriority.LOW: SlaTarget(8 * _H, 40 * _H),
    TicketPriority.MEDIUM: SlaTarget(4 * _H, 24 * _H),
    TicketPriority.HIGH: SlaTarget(1 * _H, 8 * _H),
    TicketPriority.URGENT: SlaTarget(_H / 2, 4 * _H),
}
"""Tickets without a priority have no SLA timers."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ServiceRules:
    """A shop's service settings. Raises `BadServiceRules`, `BadBusinessHours`, `BadText`."""

    week: tuple[tuple[Shift, ...], ...] = ()
    """Shifts as in `BusinessHours`, in the shop's time zone."""
    holidays: frozenset[date] = frozenset()
    targets: Mapping[TicketPriority, SlaTarget] = field(default_factory=lambda: DEFAULT_SLA_TARGETS)
    reopen_within: timedelta = timedelta(days=7)
    """Time in which a customer reply reopens a resolved ticket. After it the ticket is closed."""
    ai_returns_after: timedelta | None = timedelta(hours=12)
    """Time after the last staff message until the AI takes over again; ``None`` for never."""
    ai_makes_labels: bool = False
    """If true, the AI may create labels; otherwise it only uses existing ones."""
    away: str = ""
    """Extra text for the out-of-hours reply."""

    def __post_init__(self) -> None:
        BusinessHours(week=self.week, holidays=self.holidays)
        if TicketPriority.NONE in self.targets:
            raise BadServiceRules("priority none cannot have an SLA target")
        if not timedelta(days=1) <= self.reopen_within <= timedelta(days=90):
            raise BadServiceRules("the window for reopening tickets must be 1 to 90 days")
        pause = self.ai_returns_after
        if pause is not None and not timedelta(minutes=5) <= pause <= timedelta(days=30):
            raise BadServiceRules("the delay before the AI returns must be 5 minutes to 30 days")
        object.__setattr__(self, "away", paragraph(self.away, field="away", longest=1000))
