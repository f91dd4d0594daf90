"""A `platform_now()` that tests can move or stop.

The setting is held in sequences, so it reaches every connection at once. Replacing the function
for each move would instead discard every plan that uses it.
"""

from datetime import UTC, datetime, timedelta

import asyncpg

_MICROSECOND = timedelta(microseconds=1)
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_INSTALL = """
    CREATE SCHEMA test_clock;
    CREATE SEQUENCE test_clock.shift MINVALUE -9223372036854775807;
    CREATE SEQUENCE test_clock.stopped_at MINVALUE 0;
    GRANT USAGE ON SCHEMA test_clock TO PUBLIC;
    GRANT SELECT ON ALL SEQUENCES IN SCHEMA test_clock TO PUBLIC;
    CREATE OR REPLACE FUNCTION platform_now() RETURNS timestamptz LANGUAGE plpgsql STABLE AS $$
    BEGIN
        RETURN coalesce(
            timestamptz 'epoch' + interval '1 microsecond'
                * nullif(pg_sequence_last_value('test_clock.stopped_at'), 0),
            clock_timestamp() + interval '1 microsecond'
                * pg_sequence_last_value('test_clock.shift'),
            clock_timestamp());
    END
    $$
"""
_SET = "SELECT setval('test_clock.shift', $1), setval('test_clock.stopped_at', $2)"


async def set_clock(
    admin: asyncpg.Connection, *, shift: timedelta = timedelta(0), stop_at: datetime | None = None
) -> None:
    """Let the database's clock run ahead of the real one, or stand at a moment."""
    if await admin.fetchval("SELECT to_regnamespace('test_clock') IS NULL"):
        await admin.execute(_INSTALL)
    await admin.execute(_SET, shift // _MICROSECOND, ((stop_at or _EPOCH) - _EPOCH) // _MICROSECOND)
