"""Run a tenant transaction as a single statement: one round trip instead of three or more.

In a busy process, each round trip waits for the event loop and then for a CPU core.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy.dialects.postgresql import UUID as PG_UUID

from shared.kernel.ids import TenantId
from shared.persistence.database import Database, fetch_autocommit
from shared.persistence.driver.prepared import Prepared, Record

_SET_TENANT = "(SELECT set_config('app.tenant', CAST(:tenant AS text), true)) IS NOT NULL"
"""Sets the tenant before any row is touched.

PostgreSQL evaluates a condition without columns once, before reading the first row, and runs a CTE
when it is read or at the very end. If that order ever changed, row-level security would hide all
rows and reject all writes.
"""
_ASYNCHRONOUS_COMMIT = "(SELECT set_config('synchronous_commit', 'off', true)) IS NOT NULL"


class SingleStatement:
    """A tenant-scoped statement that commits by itself.

    ``parts`` are the CTEs of a ``WITH`` clause and may use ``:tenant``. ``answer`` is the query
    over them. Values and ``types`` work as in `Prepared`. Unless it is ``durable``, the commit does
    not wait for the disk: a server crash can undo it until a later commit is durable.
    """

    def __init__(self, parts: str, result: str, /, *, durable: bool = True, **types: Any) -> None:
        ctes = ", ".join(filter(None, [parts, f"answer AS MATERIALIZED ({result})"]))
        settings = _SET_TENANT if durable else f"{_SET_TENANT} AND {_ASYNCHRONOUS_COMMIT}"
        self.prepared = Prepared(
            f"WITH {ctes} SELECT * FROM answer WHERE {settings}",  # noqa: S608 - our own constants
            tenant=PG_UUID,
            **types,
        )

    async def commit(
        self, database: Database, tenant_id: TenantId, values: Mapping[str, Any]
    ) -> Sequence[Record]:
        """Run and commit the statement, and return its rows.

        A caller that enqueues tasks must wake the workers itself. Raises the same errors as
        `shared.persistence.database.fetch_autocommit`.
        """
        arguments = self.prepared.arguments({**values, "tenant": tenant_id})
        return await fetch_autocommit(database.engine, self.prepared.sql, arguments)
