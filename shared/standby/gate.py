"""The gate that keeps a server on standby from reaching the outside.

The state belongs to the whole process, so that a client is covered wherever it is built. A process
that watches no database is live.
"""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from enum import StrEnum, auto

from shared.kernel.errors import Unavailable


class InstallationState(StrEnum):
    """Each state but `LIVE` is standby."""

    LIVE = auto()
    REPLACED = auto()
    """Another server was restored from the backups."""
    REHEARSAL = auto()


class OnStandby(Unavailable):
    code = "standby"
    message = "This server was replaced or is a rehearsal copy, so it changes and sends nothing."


class Gate:
    """The state as one service last read it."""

    def __init__(self) -> None:
        self.state: InstallationState | None = None
        """``None`` while a service that has just started waits for the check of the bucket."""
        self._changed = asyncio.Event()

    def update(self, state: InstallationState) -> None:
        self.state = state
        self._changed.set()
        self._changed.clear()

    async def until(self, *states: InstallationState) -> None:
        while self.state not in states:
            await self._changed.wait()

    @contextmanager
    def installed(self) -> Iterator[None]:
        """Apply this gate to the process for the block."""
        _gates.append(self)
        try:
            yield
        finally:
            _gates.remove(self)


_gates: list[Gate] = []
"""One for each service of the process."""
_is_exempt: ContextVar[bool] = ContextVar("is_exempt_from_standby", default=False)


def current_state() -> InstallationState:
    for gate in _gates:
        if gate.state not in (None, InstallationState.LIVE):
            return InstallationState(gate.state)
    return InstallationState.LIVE


def is_on_standby() -> bool:
    return current_state() is not InstallationState.LIVE


@contextmanager
def despite_standby() -> Iterator[None]:
    """Open the gate for this task and those that it starts. Only the last alert may use it."""
    token = _is_exempt.set(True)
    try:
        yield
    finally:
        _is_exempt.reset(token)


async def require_live() -> None:
    """Wait until the state is known. Call it before anything leaves the process.

    Raises:
        OnStandby: the server is not live.
    """
    for gate in tuple(_gates):
        await gate.until(*InstallationState)
    if is_on_standby() and not _is_exempt.get():
        raise OnStandby
