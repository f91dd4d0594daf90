"""Restarting of child processes, with exponential backoff."""

import asyncio
import signal
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Protocol

from ai_platform.errors import CommandFailed

_POLL_SECONDS = 0.25


class SupervisedProcess(Protocol):
    """A child process of the supervisor."""

    @property
    def name(self) -> str: ...

    @property
    def log(self) -> Path:
        """The process's log file."""
        ...

    def exit_code(self) -> int | None:
        """``None`` while it runs; negative when a signal ended it."""
        ...

    async def start(self) -> None:
        """Start the process and wait until dependent processes can use it.

        Raises:
            CommandFailed: it cannot start.
        """
        ...

    async def stop(self) -> None:
        """Stop the process gracefully, and kill it after a timeout."""
        ...


@dataclass
class BackOff:
    """A restart delay that doubles each time, and resets after ``healthy_seconds`` of uptime."""

    first_seconds: float = 0.5
    max_seconds: float = 30.0
    healthy_seconds: float = 60.0
    _next: float | None = None

    def after(self, lived_seconds: float) -> float:
        """Return the delay for a process that ran this long."""
        if self._next is None or lived_seconds >= self.healthy_seconds:
            self._next = self.first_seconds
        delay = self._next
        self._next = min(delay * 2, self.max_seconds)
        return delay


async def keep_running(
    part: SupervisedProcess,
    *,
    say: Callable[[str], None],
    monotonic: Callable[[], float],
    sleep: Callable[[float], Awaitable[None]] = asyncio.sleep,
) -> None:
    """Restart a started process whenever it exits, until cancelled."""
    back_off = BackOff()
    started_at = monotonic()
    while True:
        while (code := part.exit_code()) is None:
            await sleep(_POLL_SECONDS)
        delay = back_off.after(monotonic() - started_at)
        message = f"{part.name} ended {describe_exit(code)} (see {part.log})"
        say(f"{message}; starting it again in {delay:g} s")
        await sleep(delay)
        started_at = monotonic()
        try:
            await part.start()
        except CommandFailed as error:
            say(str(error))


def describe_exit(code: int) -> str:
    """Describe an exit code or terminating signal."""
    if code >= 0:
        return f"with exit code {code}"
    try:
        return f"by {signal.Signals(-code).name}"
    except ValueError:
        return f"by signal {-code}"
