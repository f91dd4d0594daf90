"""The scenarios' clock, which runs in real time and can be advanced."""

from datetime import datetime, timedelta

import asyncpg

from shared.kernel.clock import utc_now

_MOVE = """
    CREATE OR REPLACE FUNCTION platform_now() RETURNS timestamptz LANGUAGE plpgsql STABLE
    AS $$ BEGIN RETURN clock_timestamp() + interval '{seconds} seconds'; END $$
"""


class AdjustableClock:
    """Advances ``platform_now()`` in a dedicated database. It never goes back."""

    def __init__(self, owner: asyncpg.Connection) -> None:
        self._owner = owner
        self._ahead = timedelta(0)

    def now(self) -> datetime:
        """Return the current time on this clock."""
        return utc_now() + self._ahead

    async def advance(self, by: timedelta) -> None:
        if by > timedelta(0):
            self._ahead += by
            await self._owner.execute(_MOVE.format(seconds=self._ahead.total_seconds()))
