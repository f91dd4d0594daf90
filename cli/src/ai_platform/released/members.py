"""`Member.is_online`. The platform decides this in SQL."""

from datetime import datetime

from commerce_agent.domain.entities.member import ONLINE_WINDOW, Member


def is_online(self: Member, at: datetime) -> bool:
    return self.active and self.seen_at is not None and at - self.seen_at < ONLINE_WINDOW
