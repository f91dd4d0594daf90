"""Meeting at a lock: a test that holds one waits until the other side stands before it."""

import asyncio
from typing import Any

from tests.support.servers.postgres import TestDatabase
from tests.support.waiting import until

_BLOCKED = (
    "SELECT count(*) FROM pg_stat_activity"
    " WHERE datname = current_database() AND wait_event_type = 'Lock'"
)


async def until_blocked(db: TestDatabase, other: asyncio.Future[Any]) -> None:
    """Return when a session of this database waits for a lock, or the other side has ended."""
    async with db.admin() as connection:
        await until(lambda: other.done() or connection.fetchval(_BLOCKED))
