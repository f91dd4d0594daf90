"""Advisory locks, for things that have no row to lock."""

from sqlalchemy.ext.asyncio import AsyncConnection

from shared.persistence.driver.prepared import Prepared

_LOCK = Prepared(
    "SELECT pg_advisory_xact_lock(hashtextextended(name, 0))"
    " FROM unnest(CAST(:names AS text[])) AS name"
)


async def lock_names(connection: AsyncConnection, *names: str) -> None:
    """Lock the names in the given order, until the transaction ends."""
    await _LOCK.fetch(connection, {"names": list(names)})
