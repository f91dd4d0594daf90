"""Where a ticket stands, where it may go from there, and how much it presses."""

from collections.abc import Mapping
from enum import StrEnum


class TicketStatus(StrEnum):
    """A ticket's states; the value is what the database and REST say."""

    OPEN = "open"
    IN_PROGRESS = "in_progress"
    PENDING = "pending"
    """Waits for the customer or for somebody outside the shop; the clocks stand still."""
    RESOLVED = "resolved"
    """Done, as far as the shop knows: the customer may still say otherwise."""
    CLOSED = "closed"

    def can_become(self, target: "TicketStatus") -> bool:
        return target in TRANSITIONS[self]

    @property
    def targets(self) -> tuple["TicketStatus", ...]:
        """What it can become, in the order of the work."""
        return tuple(target for target in TicketStatus if self.can_become(target))

    @property
    def is_final(self) -> bool:
        return not TRANSITIONS[self]

    @property
    def is_unsolved(self) -> bool:
        """Whether somebody still has to do something."""
        return self in UNSOLVED


_S = TicketStatus

TRANSITIONS: Mapping[TicketStatus, frozenset[TicketStatus]] = {
    _S.OPEN: frozenset({_S.IN_PROGRESS, _S.PENDING, _S.RESOLVED, _S.CLOSED}),
    _S.IN_PROGRESS: frozenset({_S.OPEN, _S.PENDING, _S.RESOLVED, _S.CLOSED}),
    _S.PENDING: frozenset({_S.OPEN, _S.IN_PROGRESS, _S.RESOLVED, _S.CLOSED}),
    _S.RESOLVED: frozenset({_S.OPEN, _S.IN_PROGRESS, _S.CLOSED}),
    _S.CLOSED: frozenset(),
}
"""The whole graph: closed is final, resolved may be opened again."""

UNSOLVED = (_S.OPEN, _S.IN_PROGRESS, _S.PENDING)


class TicketPriority(StrEnum):
    """How much a ticket presses, from the least."""

    NONE = "none"
    LOW = "low"
    MEDIUM = "medium"
    HIGH = "high"
    URGENT = "urgent"
