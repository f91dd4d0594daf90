"""RabbitMQ connections with our own reconnect loop.

aio-pika's robust connection can reconnect without its consumers. So these are plain connections:
when one ends, the next one declares everything again.
"""

import asyncio
import random
from collections.abc import AsyncIterator, Callable, Coroutine
from contextlib import asynccontextmanager, suppress
from typing import Any

import aio_pika
import structlog
from aio_pika.abc import AbstractConnection
from aio_pika.connection import make_url
from aio_pika.exceptions import CONNECTION_EXCEPTIONS

from shared.messaging.cancellation import cancel_and_wait
from shared.messaging.topology import BROKER_TIMEOUT_SECONDS
from shared.observability.repeats import RepeatLimit

BROKER_ERRORS = (*CONNECTION_EXCEPTIONS, TimeoutError)
_HEARTBEAT_SECONDS = 10

log = structlog.get_logger()


class SessionLost(Exception):
    """The channel or consumer is gone, although the connection may still be open."""


@asynccontextmanager
async def connect(url: str) -> AsyncIterator[AbstractConnection]:
    """Open a connection with a short heartbeat, so that a dead peer is noticed quickly."""
    # Not `aio_pika.connect`: it does not close a connection that failed to open, and the garbage
    # collector then tries to, in an arbitrary thread.
    connection = aio_pika.Connection(make_url(url, heartbeat=_HEARTBEAT_SECONDS))
    try:
        await connection.connect(timeout=BROKER_TIMEOUT_SECONDS)
        yield connection
    finally:
        try:
            with suppress(*BROKER_ERRORS):
                async with asyncio.timeout(BROKER_TIMEOUT_SECONDS):
                    await connection.close()
        finally:
            await connection.close()  # after an interrupted close, this only marks it as closed


async def maintain_session(
    session: Callable[[], Coroutine[Any, Any, None]], *, name: str, rng: random.Random
) -> None:
    """Run a broker session and restart it whenever it ends, until cancelled.

    The session has its own task because a closing connection cancels its pending calls, which must
    not be mistaken for cancellation of this loop.
    """
    repeats = RepeatLimit()
    while True:
        running = asyncio.create_task(session(), name=name)
        try:
            await asyncio.wait({running})
        finally:
            await cancel_and_wait([running])
        error = asyncio.CancelledError() if running.cancelled() else running.exception()
        expected = isinstance(error, (*BROKER_ERRORS, SessionLost, asyncio.CancelledError))
        if repeats.allows(type(error).__name__):
            log.warning(
                "broker_session_ended",
                session=name,
                error=type(error).__name__,
                exc_info=None if expected else error,
            )
        await asyncio.sleep(rng.uniform(0.5, 1.5))
