"""Ticket statuses, their allowed transitions, and priorities."""

from collections.abc import Mapping
from enum import StrEnum


class TicketStatus(StrEnum):
    """A ticket's status, as stored in the database and returned by the API."""

    OPEN = "open"
    IN_PROGRESS = "in_progress"
    PENDING = "pending"
    """Waiting for the customer or a third party; the SLA timers are paused."""
    RESOLVED = "resolved"
    """Solved, but a customer reply can still reopen it."""
    CLOSED = "closed"

    def can_become(self, target: TicketStatus) -> bool:
        return target in TRANSITIONS[self]

    @property
    def targets(self) -> tuple[TicketStatus, ...]:
        """The statuses reachable from this one, in workflow order."""
        return tuple(target for target in TicketStatus if self.can_become(target))

    @property
    def is_final(self) -> bool:
        return not TRANSITIONS[self]

    @property
    def is_unsolved(self) -> bool:
        """True if the ticket is neither resolved nor closed."""
        return self in UNSOLVED


_S = TicketStatus

TRANSITIONS: Mapping[TicketStatus, frozenset[TicketStatus]] = {
    _S.OPEN: frozenset({_S.IN_PROGRESS, _S.PENDING, _S.RESOLVED, _S.CLOSED}),
    _S.IN_PROGRESS: frozenset({_S.OPEN, _S.PENDING, _S.RESOLVED, _S.CLOSED}),
    _S.PENDING: frozenset({_S.OPEN, _S.IN_PROGRESS, _S.RESOLVED, _S.CLOSED}),
    _S.RESOLVED: frozenset({_S.OPEN, _S.IN_PROGRESS, _S.CLOSED}),
    _S.CLOSED: frozenset(),
}
"""Allowed status transitions. Closed is final; resolved can be reopened."""

UNSOLVED = (_S.OPEN, _S.IN_PROGRESS, _S.PENDING)


class TicketPriority(StrEnum):
    """A ticket's priority, in ascending order."""

    NONE = "none"
    LOW = "low"
    MEDIUM = "medium"
    HIGH = "high"
    URGENT = "urgent"
