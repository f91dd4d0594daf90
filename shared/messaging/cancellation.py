"""Reliable cancellation of asyncio tasks."""

import asyncio
from collections.abc import Iterable
from typing import Any

_REPEAT_SECONDS = 0.5
"""Interval at which a task that is still running is cancelled again."""


async def cancel_and_wait(
    tasks: Iterable[asyncio.Task[Any]], *, within: float = float("inf")
) -> None:
    """Cancel the tasks repeatedly until all have ended or ``within`` seconds have passed.

    Once is not enough: a driver can swallow a cancellation that arrives together with its result.
    """
    running = {task for task in tasks if not task.done()}
    loop = asyncio.get_running_loop()
    deadline = loop.time() + within
    while running and loop.time() < deadline:
        for task in running:
            task.cancel()
        _, running = await asyncio.wait(
            running, timeout=min(_REPEAT_SECONDS, deadline - loop.time())
        )
