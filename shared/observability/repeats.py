"""A limit on log lines that repeat for as long as a server is down."""

import time
from collections.abc import Callable, Hashable

_INTERVAL_SECONDS = 60


class RepeatLimit:
    """Allows each kind of line once a minute. The kinds must be few: none is forgotten."""

    def __init__(self, monotonic: Callable[[], float] = time.monotonic) -> None:
        self._monotonic = monotonic
        self._quiet_until: dict[Hashable, float] = {}

    def allows(self, *kind: Hashable) -> bool:
        now = self._monotonic()
        if now < self._quiet_until.get(kind, now):
            return False
        self._quiet_until[kind] = now + _INTERVAL_SECONDS
        return True
