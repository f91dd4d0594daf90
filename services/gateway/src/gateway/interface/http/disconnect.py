"""Stop waiting for a result when the client disconnects."""

import asyncio
from collections.abc import Coroutine
from typing import Any

from fastapi import Request

CLIENT_HAS_LEFT = 499
"""The status of a response that nobody waits for, as nginx logs it."""
_WATCH_DELAY_SECONDS = 0.5
"""Delay before watching the connection: clients rarely disconnect sooner."""


async def while_connected[T](request: Request, waiting: Coroutine[Any, Any, T], otherwise: T) -> T:
    """Await ``waiting``, or return ``otherwise`` if the client disconnects first.

    The request body must already have been read.
    """
    timeout = asyncio.timeout(None)
    watching: asyncio.Handle | asyncio.Task[None]

    def watch() -> None:
        nonlocal watching
        watching = asyncio.create_task(_expire_on_disconnect(request, timeout))

    watching = asyncio.get_running_loop().call_later(_WATCH_DELAY_SECONDS, watch)
    try:
        async with timeout:
            return await waiting
    except TimeoutError:
        if not timeout.expired():
            raise
        return otherwise
    finally:
        watching.cancel()


async def _expire_on_disconnect(request: Request, timeout: asyncio.Timeout) -> None:
    while (await request.receive())["type"] != "http.disconnect":
        pass
    timeout.reschedule(asyncio.get_running_loop().time())
