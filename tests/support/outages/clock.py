"""One clock for the event loop, Python and the database, which skips the time when all tasks wait.

The services keep their own timeouts, retries and intervals, and an hour passes in seconds. A timer
fires up to one step late, so a measured delay is never shorter than the real one.
"""

import asyncio
import gc
import sys
import time
import uuid
from contextlib import asynccontextmanager
from datetime import datetime, timedelta
from functools import cache
from types import FunctionType

import pytest

from tests.support.servers.database_clock import set_clock

STEP_SECONDS = 10
"""A third of a lease, so that workers still renew theirs in time."""
_SHORT_TIMER_SECONDS = 0.02
_PACKAGES = ("shared.", "gateway.", "commerce_agent.", "llm_worker.", "messenger.", "ai_platform.")
_DATETIME_USERS = ("shared.kernel.clock", "tests.support.fakes.", "tests.support.bank.")
_WORK_ELSEWHERE = ("/asyncpg/", "/driver/connection.py", "/asyncio/threads.py", "/to_thread.py")
_BUCKET_CLIENTS = ("/media/bucket.py", "/bucket/vault.py")
_REAL = {name: getattr(time, name) for name in ("monotonic", "time", "time_ns")}


class _Datetime(datetime):
    @classmethod
    def now(cls, tz=None):
        return datetime.fromtimestamp(time.time(), tz)


class SkippingClock:
    _ahead = 0.0
    """On the class, because a module that is imported during one test keeps that test's clock."""

    def __init__(self, admin, select):
        self._admin = admin
        self._select = select
        self._idle = None
        self.is_bucket_hanging = lambda: False

    def monotonic(self):
        return _REAL["monotonic"]() + self._ahead

    def time(self):
        return _REAL["time"]() + self._ahead

    def time_ns(self):
        return int(self.time() * 1e9)

    async def skip(self, seconds=STEP_SECONDS):
        """Move the clock, and wait for the work that falls due."""
        await self.idle()
        await set_clock(self._admin, shift=timedelta(seconds=self._ahead + seconds))
        await self.idle()
        SkippingClock._ahead += seconds
        await self.idle()

    async def idle(self):
        """Wait until only the passing of time can make anything happen."""
        self._idle = asyncio.get_running_loop().create_future()
        await self._idle

    def select(self, timeout):
        is_timer_near = timeout is not None and timeout < _SHORT_TIMER_SECONDS
        if self._idle is None or self._idle.done() or is_timer_near:
            return self._select(timeout)

        events = self._select(0.001)
        if events:
            return events
        if self._is_working():
            return self._select(_SHORT_TIMER_SECONDS)

        self._idle.set_result(None)
        return []

    def _is_working(self):
        """Check whether a task waits for the database or for another thread."""
        places = _WORK_ELSEWHERE + (() if self.is_bucket_hanging() else _BUCKET_CLIENTS)
        return any(_is_in(file, places) for task in asyncio.all_tasks() for file in _files(task))


@cache
def _is_in(file, places):
    return any(place in file for place in places)


def _files(task):
    """Yield the source file of each call in which the task waits."""
    call = task.get_coro()
    while call is not None:
        if hasattr(call, "cr_code"):
            yield call.cr_code.co_filename
            call = call.cr_await
        elif hasattr(call, "ag_code"):
            yield call.ag_code.co_filename
            call = call.ag_await
        else:  # a future, or a wrapper that has no attribute for the coroutine in it
            inner = gc.get_referents(call)
            call = next((c for c in inner if hasattr(c, "cr_code") or hasattr(c, "ag_code")), None)


@asynccontextmanager
async def skipping_clock(db):
    selector = asyncio.get_running_loop()._selector
    async with db.admin() as admin:
        clock = SkippingClock(admin, selector.select)
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(selector, "select", clock.select)
            patch.setattr(SkippingClock, "_ahead", 0.0)
            # or later tests' ids would be of the future
            patch.setattr(uuid, "_last_timestamp_v7", uuid._last_timestamp_v7)
            for name in _REAL:
                patch.setattr(time, name, getattr(clock, name))
            _replace_imports(patch)
            _replace_defaults(patch)
            yield clock


def _replace_imports(patch):
    for name, module in list(sys.modules.items()):
        if name.startswith(_PACKAGES) and vars(module).get("monotonic") is _REAL["monotonic"]:
            patch.setattr(module, "monotonic", time.monotonic)
        if name.startswith(_DATETIME_USERS) and vars(module).get("datetime") is datetime:
            patch.setattr(module, "datetime", _Datetime)


def _replace_defaults(patch):
    real = _REAL["monotonic"]
    for function in _functions():
        defaults = function.__defaults__ or ()
        if any(value is real for value in defaults):
            moved = tuple(time.monotonic if value is real else value for value in defaults)
            patch.setattr(function, "__defaults__", moved)
        for name, value in (function.__kwdefaults__ or {}).items():
            if value is real:
                patch.setitem(function.__kwdefaults__, name, time.monotonic)


def _functions():
    """Yield the platform's functions and methods."""
    modules = [module for name, module in sys.modules.items() if name.startswith(_PACKAGES)]
    for module in modules:
        for value in list(vars(module).values()):
            members = vars(value).values() if isinstance(value, type) else [value]
            yield from (member for member in members if type(member) is FunctionType)
