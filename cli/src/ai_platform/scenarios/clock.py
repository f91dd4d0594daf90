"""The time of scenarios: it goes on by itself, and jumps when somebody says so."""

from datetime import datetime, timedelta

import asyncpg

from shared.kernel.clock import utc_now

_MOVE = """
    CREATE OR REPLACE FUNCTION platform_now() RETURNS timestamptz LANGUAGE plpgsql STABLE
    AS $$ BEGIN RETURN clock_timestamp() + interval '{seconds} seconds'; END $$
"""


class AdjustableClock:
    """Moves the clock of a database that is ours alone; only ever forward."""

    def __init__(self, owner: asyncpg.Connection) -> None:
        self._owner = owner
        self._ahead = timedelta(0)

    def now(self) -> datetime:
        """The moment by that clock."""
        return utc_now() + self._ahead

    async def advance(self, by: timedelta) -> None:
        if by > timedelta(0):
            self._ahead += by
            await self._owner.execute(_MOVE.format(seconds=self._ahead.total_seconds()))
