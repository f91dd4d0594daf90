"""An overall timeout for model calls."""

import asyncio
from collections.abc import Awaitable
from datetime import timedelta

from llm_worker.infrastructure.llm.errors import ModelUnavailable


class LLMTimeoutError(ModelUnavailable):
    code = "model_timeout"
    message = "The model took too long; trying again may work."

    def __init__(self, timeout_seconds: float, operation: str = "LLM call") -> None:
        super().__init__(f"{operation} took more than {timeout_seconds:g} seconds")
        self.timeout_seconds = timeout_seconds
        self.operation = operation


class DeadlineExceeded(LLMTimeoutError):
    """The caller's deadline cut the call short, so the provider is not at fault."""

    code = "model_deadline_passed"
    message = "The deadline passed before the model could respond."
    blames_provider = False


async def with_timeout[T](
    coro: Awaitable[T], timeout_seconds: float | timedelta, operation: str = "LLM call"
) -> T:
    """Await ``coro`` with a timeout on the whole call.

    The timeout includes reading a stream, so a trickle of bytes cannot extend it. A `TimeoutError`
    raised by ``coro`` itself propagates unchanged.

    Raises:
        LLMTimeoutError: the timeout expired and ``coro`` was cancelled.
    """
    if isinstance(timeout_seconds, timedelta):
        timeout_seconds = timeout_seconds.total_seconds()
    try:
        async with asyncio.timeout(timeout_seconds) as deadline:
            return await coro
    except TimeoutError as error:
        if deadline.expired():
            raise LLMTimeoutError(timeout_seconds, operation) from error
        raise
