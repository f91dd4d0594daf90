"""A database session whose writes go to temporary tables and end with it.

PostgreSQL looks for a table among the session's temporary ones first, so the usual SQL runs
unchanged. The session is read-only, which forbids writing and locking rows of any other table.
"""

from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from typing import Any, Final

from sqlalchemy import event

from shared.kernel.ids import TenantId
from shared.persistence.database import Database, commit, connection, make_engine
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
        async with connection(engine, settings) as opened:
            run = driver_of(opened).run
            for name in {*copied, *(row[0] for row in await run(_WITH_DEPENDENTS, [empty]))}:
                await run(f"CREATE TEMP TABLE {name} (LIKE public.{name} INCLUDING ALL)", ())
            for name in copied:
                await run(f"INSERT INTO pg_temp.{name} TABLE public.{name}", ())
            await commit(opened)
        yield database
    finally:
        await database.close()
