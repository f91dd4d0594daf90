"""Wait for an event with a timeout."""

import asyncio
from contextlib import suppress


async def sleep_until(woken: asyncio.Event, max_wait: float | None) -> None:
    """Sleep until the event is set, for at most ``max_wait`` seconds."""
    with suppress(TimeoutError):
        async with asyncio.timeout(max_wait):
            await woken.wait()
