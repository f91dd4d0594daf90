"""Limits on failed sign-ins: per e-mail address and per client."""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Final

MAX_ACCOUNT_FAILURES: Final = 5
FIRST_LOCK: Final = timedelta(seconds=15)
MAX_LOCK: Final = timedelta(minutes=15)
ACCOUNT_FAILURES_TTL: Final = timedelta(hours=1)
MAX_CLIENT_FAILURES: Final = 30
CLIENT_REFILL: Final = timedelta(seconds=10)
_MAX_DOUBLINGS: Final = 10


@dataclass(frozen=True, slots=True, kw_only=True)
class LoginFailures:
    """The failed sign-ins of one address or one client."""

    failures: int = 0
    locked_until: datetime | None = None
    failures_expire_at: datetime | None = None

    def locked_for(self, now: datetime) -> timedelta:
        """Return the remaining time of the lock; zero without one."""
        return max((self.locked_until or now) - now, timedelta(0))

    def add_for_account(self, now: datetime) -> LoginFailures:
        """Count a failure. From the fifth on, each locks twice as long as the one before."""
        expired = self.failures_expire_at is not None and self.failures_expire_at <= now
        failures = 1 if expired else self.failures + 1
        doublings = min(failures - MAX_ACCOUNT_FAILURES, _MAX_DOUBLINGS)
        return LoginFailures(
            failures=failures,
            locked_until=now + min(FIRST_LOCK * 2**doublings, MAX_LOCK) if doublings >= 0 else None,
            failures_expire_at=now + ACCOUNT_FAILURES_TTL,
        )

    def refund_for_account(self) -> LoginFailures:
        """Take back the last failure, and the lock that it set."""
        return replace(self, failures=max(self.failures - 1, 0), locked_until=None)

    def add_for_client(self, now: datetime, count: int = 1) -> LoginFailures:
        """Count failures in a leaky bucket; a negative ``count`` takes them back.

        Many people may share a client address, so its lock is short and does not grow.
        """
        empty_at = max(self.failures_expire_at or now, now) + CLIENT_REFILL * count
        return LoginFailures(
            locked_until=empty_at - CLIENT_REFILL * (MAX_CLIENT_FAILURES - 1),
            failures_expire_at=empty_at,
        )
