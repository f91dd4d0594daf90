"""Following the installation's stored state in a service.

Services hold no key of the backups' bucket. The process that takes the backups checks it whenever
``installation.check_due_at`` has passed, and stores the result.
"""

import asyncio
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from datetime import datetime, timedelta
from typing import Final

import structlog
from sqlalchemy import ColumnElement, func, select, update
from sqlalchemy.exc import DBAPIError

from shared.kernel.errors import Unavailable
from shared.messaging.cancellation import cancel_and_wait
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.tables import installation
from shared.standby.gate import Gate, InstallationState

MAX_START_WAIT: Final = timedelta(seconds=30)
"""A service that gets no result of the check in this time goes on without one."""
_START_POLL_SECONDS: Final = 0.25
_POLL_SECONDS: Final = 5

log = structlog.get_logger()


async def read_state(database: Database) -> InstallationState:
    async with system_transaction(database, SystemRole.SWEEPER) as connection:
        state = await connection.scalar(select(installation.c.state))
    return InstallationState(state or InstallationState.LIVE)


@asynccontextmanager
async def watch_state(database: Database) -> AsyncIterator[Gate]:
    """Ask for a check of the bucket, and keep the process's gate current for the block."""
    gate = Gate()
    state = await read_state(database)
    if state is not InstallationState.LIVE or not await _set_check_due(database, func.now()):
        gate.update(state)

    following = asyncio.create_task(_follow(database, gate), name="standby")
    try:
        with gate.installed():
            yield gate
    finally:
        await cancel_and_wait([following])


async def run_while_live(
    database: Database, stop: asyncio.Event, run: Callable[[asyncio.Event], Awaitable[None]]
) -> None:
    """Run a worker whenever the installation is live, until ``stop`` is set.

    ``run`` gets a stop event of its own, which standby sets too.
    """
    async with watch_state(database) as gate:
        while True:
            await _until_first(gate.until(InstallationState.LIVE), stop.wait())
            if stop.is_set():
                return
            ended = asyncio.Event()
            ending = asyncio.create_task(_end_on_standby(gate, stop, ended))
            try:
                await run(ended)
            finally:
                await cancel_and_wait([ending])


async def _end_on_standby(gate: Gate, stop: asyncio.Event, ended: asyncio.Event) -> None:
    standby = gate.until(InstallationState.REPLACED, InstallationState.REHEARSAL)
    await _until_first(standby, stop.wait())
    ended.set()


async def _until_first(*waits: Awaitable[object]) -> None:
    tasks = [asyncio.ensure_future(wait) for wait in waits]
    try:
        await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    finally:
        await cancel_and_wait(tasks)


async def _follow(database: Database, gate: Gate) -> None:
    deadline = time.monotonic() + MAX_START_WAIT.total_seconds()
    while True:
        await asyncio.sleep(_POLL_SECONDS if gate.state else _START_POLL_SECONDS)
        try:
            if gate.state is None and await _is_check_due(database):
                if time.monotonic() < deadline:
                    continue
                # nothing checks the bucket, so later starts need not wait until something does
                log.warning("bucket_not_checked", hint="Is `ai-platform daily-backups` running?")
                await _set_check_due(database, None)
            state = await read_state(database)
        except Unavailable, DBAPIError:  # the last state holds until the database is back
            continue
        if state is not (gate.state or InstallationState.LIVE):
            log.warning("installation_state_changed", state=state.value)
        gate.update(state)


async def _is_check_due(database: Database) -> bool:
    # Not now(): another service may have asked for the check since this transaction began.
    is_due = installation.c.check_due_at <= func.clock_timestamp()
    async with system_transaction(database, SystemRole.SWEEPER) as connection:
        return bool(await connection.scalar(select(is_due)))


async def _set_check_due(database: Database, at: ColumnElement[datetime] | None) -> bool:
    """Return false, and change nothing, if no check of the bucket is expected."""
    change = update(installation).where(installation.c.check_due_at.is_not(None))
    async with system_transaction(database, SystemRole.SWEEPER) as connection:
        return bool((await connection.execute(change.values(check_due_at=at))).rowcount)
