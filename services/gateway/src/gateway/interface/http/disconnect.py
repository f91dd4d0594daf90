"""Waiting for as long as somebody waits for us."""

import asyncio
from collections.abc import Coroutine
from typing import Any, TypeVar

from fastapi import Request

T = TypeVar("T")

_UNWATCHED = 0.5
"""Seconds before the connection is looked at: hardly anybody gives up sooner."""


async def while_connected(request: Request, waiting: Coroutine[Any, Any, T], otherwise: T) -> T:
    """What ``waiting`` brings, or ``otherwise`` when whoever asked has hung up.

    The request's body has been read before.
    """
    patience = asyncio.timeout(None)
    watching: asyncio.Handle | asyncio.Task[None]

    def watch() -> None:
        nonlocal watching
        watching = asyncio.create_task(_end_with_the_connection(request, patience))

    watching = asyncio.get_running_loop().call_later(_UNWATCHED, watch)
    try:
        async with patience:
            return await waiting
    except TimeoutError:
        if not patience.expired():
            raise
        return otherwise
    finally:
        watching.cancel()


async def _end_with_the_connection(request: Request, patience: asyncio.Timeout) -> None:
    while (await request.receive())["type"] != "http.disconnect":
        pass
    patience.reschedule(asyncio.get_running_loop().time())
