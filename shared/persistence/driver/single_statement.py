"""A tenant's transaction that is one statement, and so one round trip instead of three and more.

In a busy process each round trip waits for the event loop and then for a core.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy.dialects.postgresql import UUID as PG_UUID

from shared.kernel.ids import TenantId
from shared.persistence.database import Database, fetch_autocommit
from shared.persistence.driver.prepared import Prepared, Record

_AS_THE_TENANT = "(SELECT set_config('app.tenant', CAST(:tenant AS text), true)) IS NOT NULL"
"""A condition without a column is tested once, before the first row is read; and the parts of a
``WITH`` run when they are read, or after everything else. Were it otherwise, row-level security
would show no row and refuse every write."""


class SingleStatement:
    """``parts`` are those of a ``WITH``, and may name ``:tenant``; ``answer`` is a query over them.
    Values and ``types`` as for `Prepared`."""

    def __init__(self, parts: str, answer: str, /, **types: Any) -> None:
        self.prepared = Prepared(
            f"WITH {parts}, answer AS MATERIALIZED ({answer})"  # noqa: S608 - our own constants
            f" SELECT * FROM answer WHERE {_AS_THE_TENANT}",
            tenant=PG_UUID,
            **types,
        )

    async def commit(
        self, database: Database, tenant_id: TenantId, values: Mapping[str, Any]
    ) -> Sequence[Record]:
        """Its rows, when it is committed. Whoever made work wakes the workers.

        Raises: as `shared.persistence.database.committed`.
        """
        arguments = self.prepared.arguments({**values, "tenant": tenant_id})
        return await fetch_autocommit(database.engine, self.prepared.sql, arguments)
