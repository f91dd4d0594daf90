"""SLA policy and timers for tickets."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from commerce_agent.domain.value_objects.tenants.service_rules import BusinessHours, SlaTarget
from commerce_agent.domain.value_objects.ticket_status import TicketPriority

_ZERO = timedelta(0)


@dataclass(frozen=True, slots=True, kw_only=True)
class Sla:
    """A shop's SLA policy, measured in its business hours."""

    hours: BusinessHours
    targets: Mapping[TicketPriority, SlaTarget]
    reopen_within: timedelta


@dataclass(frozen=True, slots=True, kw_only=True)
class SlaClock:
    """An SLA timer in business hours: running towards ``due_at``, or paused with ``left``."""

    target: timedelta
    due_at: datetime | None = None
    left: timedelta | None = None
    warned_at: datetime | None = None
    """Time of the warning that only a quarter of the target remained."""
    breached_at: datetime | None = None
    """The due time, if it was missed."""

    @classmethod
    def start(cls, target: timedelta, at: datetime, hours: BusinessHours) -> SlaClock:
        return cls(target=target, left=target).run(at, hours)

    @property
    def is_running(self) -> bool:
        return self.due_at is not None

    def run(self, at: datetime, hours: BusinessHours) -> SlaClock:
        """Resume the timer. Idempotent."""
        if self.left is None:
            return self
        return replace(self, due_at=hours.after(at, self.left), left=None)

    def stop(self, at: datetime, hours: BusinessHours) -> SlaClock:
        """Pause the timer. Idempotent."""
        clock = self.tick(at, hours)
        if clock.due_at is None:
            return clock
        return replace(clock, due_at=None, left=max(hours.between(at, clock.due_at), _ZERO))

    def with_target(self, target: timedelta, at: datetime, hours: BusinessHours) -> SlaClock:
        """Change the target, keeping the elapsed time."""
        paused = self.stop(at, hours)
        assert paused.left is not None
        updated = SlaClock(target=target, left=max(paused.left + target - self.target, _ZERO))
        return updated.run(at, hours) if self.is_running else updated

    def next_at(self, at: datetime, hours: BusinessHours) -> datetime | None:
        """Return the time of the next warning or breach; ``None`` if paused or breached."""
        if self.due_at is None or self.breached_at is not None:
            return None
        if self.warned_at is not None:
            return self.due_at
        left = hours.between(at, self.due_at)
        return hours.after(at, max(left - self.target / 4, _ZERO))

    def tick(self, at: datetime, hours: BusinessHours) -> SlaClock:
        """Record a warning or breach that is due."""
        if self.due_at is None or self.breached_at is not None:
            return self
        if at >= self.due_at:
            return replace(self, breached_at=self.due_at)
        if self.warned_at is None and hours.between(at, self.due_at) <= self.target / 4:
            return replace(self, warned_at=at)
        return self
