"""Meta's messaging limit, and the part of it that broadcasts may use.

Meta counts the different customers who got a message outside their 24-hour window, over the last
24 hours and all numbers of a business.
"""

from dataclasses import dataclass
from datetime import datetime
from typing import Final

from commerce_agent.domain.entities.channel import Channel
from shared.channels.capabilities import UNLIMITED

STARTING_LIMIT: Final = 250
"""The limit of a new business. It is assumed until Meta has been asked."""
_BROADCAST_PERCENT: Final = 80


@dataclass(frozen=True, slots=True, kw_only=True)
class Allowance:
    """How much of a messaging limit is used."""

    limit: int
    used: int = 0
    """By messages of any kind, including those that are queued."""
    frees_at: datetime | None = None
    """When broadcasts may reach a further customer, if they may not now."""

    @classmethod
    def of(cls, channel: Channel) -> "Allowance | None":
        """Return the number's whole allowance, or ``None`` if it has no such limit."""
        limit = channel.messaging_limit or STARTING_LIMIT
        return cls(limit=limit) if channel.capabilities.templates and limit < UNLIMITED else None

    @property
    def for_broadcasts(self) -> int:
        """Broadcasts stop at this use. The rest is for order notifications."""
        return max(self.limit * _BROADCAST_PERCENT // 100, 1)

    @property
    def left(self) -> int:
        return max(self.for_broadcasts - self.used, 0)
