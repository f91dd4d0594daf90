"""What the session check remembers of a channel: its restarts, presence and shutdown."""

from dataclasses import dataclass
from datetime import datetime, timedelta

_FIRST_RESTART_DELAY = timedelta(minutes=2)
_MAX_RESTART_DELAY = timedelta(minutes=30)
_BACKOFF_RESET = timedelta(hours=1)
_PRESENCE_RETRY_DELAY = timedelta(minutes=30)


@dataclass(kw_only=True, slots=True)
class Restarts:
    """The restarts of a session that followed each other closely."""

    count: int = 0
    last_at: datetime | None = None

    def allows_another(self, at: datetime) -> bool:
        """Check whether the wait after the last restart, which doubles each time, is over."""
        if self.last_at is None:
            return True
        delay: timedelta = _FIRST_RESTART_DELAY * 2 ** min(self.count - 1, 8)
        return at - self.last_at >= min(delay, _MAX_RESTART_DELAY)

    def record(self, at: datetime) -> None:
        is_repeated = self.last_at is not None and at - self.last_at < _BACKOFF_RESET
        self.count = self.count + 1 if is_repeated else 1
        self.last_at = at


@dataclass(kw_only=True, slots=True)
class Presence:
    """When a session goes online, which it must do now and then to stay linked."""

    due_at: datetime | None = None
    """The earliest time at which it goes online again."""
    tried_since: datetime | None = None
    """The first attempt to go online since the last one that succeeded."""
    online_since: datetime | None = None
    """Set before the session goes online, and cleared once it is certainly offline."""

    def plan(self, due_at: datetime) -> None:
        """Set the next time to go online, and forget the failed attempts."""
        self.due_at = due_at
        self.tried_since = None

    def begin(self, at: datetime) -> None:
        """Take on the duty to go offline. The attempt counts as failed until `plan`."""
        self.online_since = at
        self.tried_since = self.tried_since or at
        self.due_at = at + _PRESENCE_RETRY_DELAY

    def end(self) -> None:
        self.online_since = None


@dataclass(kw_only=True, slots=True)
class Shutdown:
    """The stopping of an unused number's session."""

    finished_at: datetime | None = None
    """When the session was stopped or unlinked, or was left to others."""
    failing_since: datetime | None = None

    def finish(self, at: datetime) -> None:
        self.finished_at = at
        self.failing_since = None

    def fail(self, at: datetime) -> None:
        self.failing_since = self.failing_since or at

    def reset(self) -> None:
        """Forget an earlier shutdown, because the number is in use or needs another."""
        self.finished_at = None
        self.failing_since = None
