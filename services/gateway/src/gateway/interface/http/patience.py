"""Waiting for as long as somebody waits for us."""

import asyncio
from collections.abc import Coroutine
from typing import Any, TypeVar

from fastapi import Request

T = TypeVar("T")


async def while_connected(request: Request, waiting: Coroutine[Any, Any, T], otherwise: T) -> T:
    """What ``waiting`` brings, or ``otherwise`` as soon as whoever asked has hung up.

    The request's body has been read before.
    """
    try:
        async with asyncio.timeout(None) as patience:
            watching = asyncio.create_task(_end_with_the_connection(request, patience))
            try:
                return await waiting
            finally:
                watching.cancel()
    except TimeoutError:
        if not patience.expired():
            raise
        return otherwise


async def _end_with_the_connection(request: Request, patience: asyncio.Timeout) -> None:
    while (await request.receive())["type"] != "http.disconnect":
        pass
    patience.reschedule(asyncio.get_running_loop().time())
