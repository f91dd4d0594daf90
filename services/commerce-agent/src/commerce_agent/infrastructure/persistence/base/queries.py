"""The base class of the queries behind screens and lists."""

from collections.abc import Mapping
from typing import Any

from sqlalchemy import ColumnElement, Executable, Result, RowMapping, Select

from commerce_agent.application.queries.page import Page
from commerce_agent.infrastructure.persistence.base.paging import select_page
from commerce_agent.infrastructure.persistence.base.visibility import EVERYTHING, VisibilityFilter
from shared.kernel.errors import NotFound
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction


class SqlQueries:
    """Base class for reads outside a unit of work. Each opens its own transaction."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def _execute(
        self, tenant_id: TenantId, query: Executable, values: Mapping[str, Any] | None = None
    ) -> Result[*tuple[Any, ...]]:
        """Run one query. Its rows are buffered, so they can be read after the transaction."""
        async with Transaction(self._database, tenant_id) as tx:
            return await tx.connection.execute(query, values)

    async def _run(
        self, tenant_id: TenantId, query: Executable, /, **values: object
    ) -> Result[*tuple[Any, ...]]:
        """`_execute` a query that has the parameter ``tenant``."""
        return await self._execute(tenant_id, query, {"tenant": tenant_id, **values})

    async def _get_row(
        self, tenant_id: TenantId, query: Executable, missing: type[NotFound]
    ) -> RowMapping:
        """Return the first row of a query, or raise ``missing``."""
        if row := (await self._execute(tenant_id, query)).mappings().first():
            return row
        raise missing

    async def _select_page(
        self,
        tenant_id: TenantId,
        query: Select[*tuple[Any, ...]],
        limit: int,
        cursor: str | None,
        **key: ColumnElement[Any],
    ) -> Page[RowMapping]:
        """Read one page with `select_page`."""
        async with Transaction(self._database, tenant_id) as tx:
            return await select_page(tx.connection, query, limit, cursor, **key)


class ViewerQueries(SqlQueries):
    """Base class for reads that apply a viewer's visibility filter."""

    def __init__(self, database: Database, visibility: VisibilityFilter = EVERYTHING) -> None:
        super().__init__(database)
        self._visibility = visibility
