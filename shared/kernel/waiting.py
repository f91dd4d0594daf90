"""Waiting for something that may not come."""

import asyncio
from contextlib import suppress


async def sleep_until(woken: asyncio.Event, longest: float | None) -> None:
    """Sleep until woken, ``longest`` seconds at most."""
    # not wait_for: until Python 3.12 it forgets a cancellation that meets the event
    with suppress(TimeoutError):
        async with asyncio.timeout(longest):
            await woken.wait()
