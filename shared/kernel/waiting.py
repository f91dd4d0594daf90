"""Wait for an event with a timeout."""

import asyncio
from contextlib import suppress


async def sleep_until(woken: asyncio.Event, longest: float | None) -> None:
    """Sleep until the event is set, for at most ``longest`` seconds."""
    with suppress(TimeoutError):
        async with asyncio.timeout(longest):
            await woken.wait()
