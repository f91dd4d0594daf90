"""Retry a unit of work after a deadlock, serialization failure or lock timeout."""

import asyncio
import random
from collections.abc import Awaitable, Callable

from shared.persistence.database import Contended

MAX_CONTENTION_ATTEMPTS = 5


async def retry_on_contention[T](
    unit: Callable[[], Awaitable[T]], rng: random.Random | None = None
) -> T:
    """Run ``unit``, retrying on contention: five attempts, with random pauses of up to 0.32 s.

    The whole unit runs again, so it must have no side effects outside its transaction.

    Raises:
        Contended: every attempt conflicted with another transaction.
    """
    for attempt in range(1, MAX_CONTENTION_ATTEMPTS):
        try:
            return await unit()
        except Contended:
            await asyncio.sleep((rng or random).uniform(0, 0.02 * 2**attempt))
    return await unit()
