"""A number's wait for the messages that it missed during an outage."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta

HISTORY_SYNC_TIME = timedelta(minutes=10)
"""The time allowed for a newly linked phone to copy its chats. WhatsApp does not signal the end."""
_HISTORY_QUIET_TIME = timedelta(minutes=2)
"""A history that has grown counts as complete once it has not changed for this long."""
_LATE_ARRIVAL_TIME = timedelta(hours=1)
"""How long after a reconnection a missed message is still expected, at most."""


@dataclass(kw_only=True, slots=True)
class CatchUp:
    """Since when messages may be missing, and how long they are still expected."""

    heard_until: datetime | None = None
    """Messages sent after this may be missing. ``None`` while the number hears everything.

    An outage (the trigger ``track_unheard_time``), the platform's downtime and a restore set it.
    """
    reconnected_at: datetime | None = None
    """When it last began to catch up. Whatever holds ``heard_until`` back clears this."""
    history_grew_at: datetime | None = None
    """When a missed message was last found in the history, since ``reconnected_at``."""

    def record(self, found: Iterable[datetime], *, has_history: bool, at: datetime) -> datetime:
        """Note the send times of newly found messages, and return when to stop expecting more."""
        missed_since = self.heard_until or at
        if self.reconnected_at is None:
            self.reconnected_at = at
            self.history_grew_at = None
        # Later messages do not count, or a busy number would never catch up.
        if any(missed_since <= sent_at <= self.reconnected_at for sent_at in found):
            self.history_grew_at = at

        if self.history_grew_at is not None:
            return self.history_grew_at + _HISTORY_QUIET_TIME
        if has_history:
            return self.reconnected_at + HISTORY_SYNC_TIME
        # The longer a webhook has failed, the less often Meta tries it again.
        retry_time = max(self.reconnected_at - missed_since, HISTORY_SYNC_TIME)
        return self.reconnected_at + min(retry_time, _LATE_ARRIVAL_TIME)

    def expects_missed_messages(self, at: datetime) -> bool:
        """Check whether the time of the last outage is still worth reading again."""
        if self.heard_until is not None:
            return True
        return self.reconnected_at is not None and at - self.reconnected_at < _LATE_ARRIVAL_TIME

    def end_wait(self) -> None:
        """Stop waiting for missed messages."""
        self.heard_until = None
