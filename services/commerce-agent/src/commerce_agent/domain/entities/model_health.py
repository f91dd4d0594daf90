"""The health of one of a shop's models: why it cannot answer, since when, and the next check."""

from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Final

from shared.health.problems import ModelFault, ModelRole

FAULTS_BY_CODE: Final = {
    "model_quota_spent": ModelFault.NO_CREDIT,
    "model_key_invalid": ModelFault.KEY_REJECTED,
    "llm_key_not_allowed": ModelFault.KEY_REJECTED,
    "undecipherable": ModelFault.KEY_REJECTED,
    "model_not_found": ModelFault.GONE,
    "llm_config_not_found": ModelFault.GONE,
    "invalid_llm_config": ModelFault.GONE,
    "address_refused": ModelFault.GONE,
    "llm_budget_spent": ModelFault.BUDGET_SPENT,
    "llm_cap_reached": ModelFault.CAP_REACHED,
}
"""The errors that every chat of a shop would meet. Others may be caused by one chat's content."""

OUTAGE_TICKET: Final = "model_outage"
FAILURE_TICKET: Final = "model_failing"
"""The issues of tickets about a model: for one of those errors, and for any other."""

_MIN_PROBE_DELAY: Final = timedelta(minutes=1)
_MAX_PROBE_DELAY: Final = timedelta(minutes=4)
_ROUTINE_DELAY: Final = timedelta(days=1)
"""The provider may have announced a retirement."""
_RELAPSE_WINDOW: Final = timedelta(minutes=10)
"""A model that fails again this soon has not recovered: a short probe can pass on little credit."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ModelDescription:
    """The facts about a configured model that need no call to it."""

    model: str
    is_platform_model: bool = False
    """True if the operator provides it, with its key."""
    retires_on: date | None = None
    successor: str | None = None


@dataclass(eq=False, kw_only=True)
class ModelHealth:
    """The state of the model that has one role in a shop. Change it only under the row lock."""

    role: ModelRole
    description: ModelDescription
    check_at: datetime
    fault: ModelFault | None = None
    failing_since: datetime | None = None
    """The start of the latest failure, which is kept after its end."""
    recovered_at: datetime | None = None
    is_outage: bool = False
    """True while it has a fault and no fallback answers customers."""
    is_suspect: bool = False
    """True if it has failed to answer, and no probe has shown why."""

    @property
    def needs_probe(self) -> bool:
        return self.fault is not None or self.is_suspect

    @property
    def has_answering_fallback(self) -> bool:
        """True if a fallback answers in its place and needs no new probe."""
        return self.fault is not None and not (self.is_outage or self.is_suspect)

    def fail(self, fault: ModelFault, *, is_outage: bool, at: datetime) -> None:
        """Record a fault. A relapse continues the earlier failure, and so its backoff."""
        is_relapse = self.recovered_at is not None and at - self.recovered_at < _RELAPSE_WINDOW
        if self.fault is None and not is_relapse:
            self.failing_since = at
        self.fault = fault
        self.is_outage = is_outage
        self.is_suspect = fault is ModelFault.UNREACHABLE
        self.check_at = min(self.check_at, self._next_check(at))

    def recover(self, *, at: datetime) -> None:
        """Record that the model has no fault."""
        if self.fault is not None:
            self.recovered_at = at
        self.fault = None
        self.is_outage = False
        self.is_suspect = False

    def suspect(self, *, at: datetime, has_fallback: bool = True) -> None:
        """Ask for a probe, unless what happened is known."""
        is_known = self.fault is not None if has_fallback else self.is_outage
        if not is_known:
            self.is_suspect = True
            self.check_at = min(self.check_at, at + _MIN_PROBE_DELAY)

    def begin_check(self, *, at: datetime) -> None:
        """Plan the next check now, so that a change during this one can still bring it forward."""
        self.check_at = self._next_check(at)

    def record_description(self, description: ModelDescription) -> None:
        """Record what the latest check found out about the model."""
        self.description = description

    def _next_check(self, now: datetime) -> datetime:
        if self.fault is None or self.failing_since is None:
            return now + _ROUTINE_DELAY
        return now + min(max((now - self.failing_since) / 2, _MIN_PROBE_DELAY), _MAX_PROBE_DELAY)
