"""A database session whose writes go to temporary tables and end with it.

PostgreSQL looks for a table among the session's temporary ones first, so the usual SQL runs
unchanged. The session is read-only, which forbids writing and locking rows of any other table.
Advisory locks are still shared with other sessions.
"""

from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, suppress
from typing import Any, Final

from sqlalchemy import event

from shared.kernel.errors import Unavailable
from shared.kernel.ids import TenantId
from shared.persistence.database import Database, commit, connection, fetch_autocommit, make_engine
from shared.persistence.driver.connection import driver_of

_WITH_DEPENDENTS: Final = """
    WITH RECURSIVE found (id) AS (
        SELECT CAST(CAST(unnest(CAST($1 AS text[])) AS regclass) AS oid)
        UNION SELECT conrelid FROM pg_constraint JOIN found ON confrelid = found.id
    )
    SELECT relname FROM pg_class WHERE oid IN (TABLE found) AND has_table_privilege(oid, 'SELECT')
"""


@asynccontextmanager
async def scratch_database(
    real: Database, tenant_id: TenantId, *, empty: Sequence[str], copied: Sequence[str]
) -> AsyncIterator[Database]:
    """Open a database of one connection, in which these tables are private and have no triggers.

    ``empty`` tables, and all that refer to them, start without rows; ``copied`` ones have the
    tenant's. A write to any other table raises `DatabaseUnavailable`, also after a reconnection.
    """
    engine = make_engine(real.dsn, pool_size=1, max_overflow=0)

    @event.listens_for(engine.sync_engine, "connect")
    def forbid_writes(opened: Any, _record: Any) -> None:
        opened.run_async(lambda driver: driver.execute("SET default_transaction_read_only = on"))

    database = Database(engine)
    try:
        settings = f"SET TRANSACTION READ WRITE; SET LOCAL app.tenant = '{tenant_id}'"
        dependents = await fetch_autocommit(engine, _WITH_DEPENDENTS, [empty])
        for name in {*copied, *(row[0] for row in dependents)}:
            # one transaction each, so that it holds few locks and cannot deadlock with a migration
            async with connection(engine, settings) as opened:
                run = driver_of(opened).run
                await run(f"CREATE TEMP TABLE {name} (LIKE public.{name} INCLUDING ALL)", ())
                if name in copied:
                    await run(f"INSERT INTO pg_temp.{name} TABLE public.{name}", ())
                await commit(opened)
        yield database
    finally:
        with suppress(Unavailable):  # a pooler may give this session to another client
            await fetch_autocommit(engine, "DISCARD ALL", ())
        await database.close()
