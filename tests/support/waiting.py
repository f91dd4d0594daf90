"""Polling for what another task or process does.

    order = await until(lambda: db.fetchval("SELECT id FROM orders"))

Pass ``seconds`` only where the limit is the behaviour under test, or the work takes longer.
"""

import asyncio
import inspect
import time
from collections.abc import Callable
from typing import Any

TIMEOUT_SECONDS = 60.0


async def until(condition: Callable[[], Any], *, seconds: float = TIMEOUT_SECONDS) -> Any:
    """Call ``condition`` until its result, awaited if need be, is truthy, and return that.

    Raises:
        TimeoutError: with the condition's source, its last result and the variables it reads.
    """
    start = time.monotonic()
    result = None
    try:
        async with asyncio.timeout(seconds) as timeout:
            while True:
                called = condition()
                if result := await called if inspect.isawaitable(called) else called:
                    return result
                await asyncio.sleep(_pause(start))
    except TimeoutError:
        if not timeout.expired():
            raise
        raise _timed_out(condition, seconds, result) from None


def until_sync(condition: Callable[[], Any], *, seconds: float = TIMEOUT_SECONDS) -> Any:
    """`until` for code without an event loop."""
    start = time.monotonic()
    while not (result := condition()):
        if time.monotonic() - start > seconds:
            raise _timed_out(condition, seconds, result)
        time.sleep(_pause(start))
    return result


def _pause(start: float) -> float:
    """Short at first, so that a short wait ends soon and a long one costs little CPU."""
    return min(0.002 + (time.monotonic() - start) / 10, 0.05)


def _timed_out(condition: Callable[[], Any], seconds: float, result: Any) -> TimeoutError:
    try:
        source = inspect.getsource(condition).strip()
        variables = inspect.getclosurevars(condition).nonlocals
    except OSError, TypeError, ValueError:  # a partial or a built-in
        source = repr(condition)
        variables = {}
    lines = [f"waited {seconds:g} s for: {source}", f"last result: {result!r:.500}"]
    lines += [f"{name} = {value!r:.500}" for name, value in variables.items()]
    return TimeoutError("\n".join(lines))
