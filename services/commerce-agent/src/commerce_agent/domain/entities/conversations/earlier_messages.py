"""The loading of a chat's messages from before its number was linked."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from commerce_agent.domain.entities.conversations.base import latest

_MAX_EARLIER_WAIT = timedelta(seconds=10)


@dataclass(eq=False, kw_only=True)
class EarlierMessages:
    """The part of `Conversation` that has its earlier messages loaded once."""

    earlier_requested_at: datetime | None = None
    """When its messages from before the number was linked were asked for."""
    earlier_loaded: bool = False

    def request_earlier(self, *, at: datetime) -> None:
        self.earlier_requested_at = at

    def mark_earlier_loaded(self) -> None:
        self.earlier_loaded = True

    def awaits_earlier(self, now: datetime) -> bool:
        """Check whether the agent should wait for the chat's earlier messages."""
        if self.earlier_requested_at is None or self.earlier_loaded:
            return False
        return now - self.earlier_requested_at < _MAX_EARLIER_WAIT

    @property
    def is_loading_earlier(self) -> bool:
        return self.earlier_requested_at is not None and not self.earlier_loaded

    def _absorb_earlier_messages(self, gone: EarlierMessages) -> None:
        """Take over an unfinished request. A finished one says nothing about this chat's."""
        if gone.is_loading_earlier:
            self.earlier_requested_at = latest(self.earlier_requested_at, gone.earlier_requested_at)
            self.earlier_loaded = False
