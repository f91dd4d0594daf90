"""SQL read queries for tenants, for the operator."""

from collections.abc import Mapping
from typing import Any
from uuid import UUID

from sqlalchemy import ColumnElement, select

from commerce_agent.application.queries.page import Page
from commerce_agent.application.queries.tenant_queries import TenantRow
from commerce_agent.domain.entities.tenant import ShopProfile, TenantNotFound
from commerce_agent.infrastructure.persistence.base.paging import select_page
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.tenants.repository import to_restore
from shared.kernel.ids import TenantId
from shared.persistence.database import SystemRole, system_transaction
from shared.persistence.mapping import from_row, from_stored
from shared.persistence.tables import tenants


class SqlTenantQueries(SqlQueries):
    """SQL implementation of `TenantQueries`. Each call is a transaction as the operator role."""

    async def get(self, tenant_id: TenantId) -> TenantRow:
        return await self._one(tenants.c.id == tenant_id)

    async def named(self, slug_or_id: str) -> TenantRow:
        try:
            return await self._one(tenants.c.id == UUID(slug_or_id))
        except ValueError, TenantNotFound:
            # a slug may look like an id
            return await self._one(tenants.c.slug == slug_or_id.replace("\0", ""))

    async def list(self, *, limit: int = 50, cursor: str | None = None) -> Page[TenantRow]:
        async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
            page = await select_page(connection, select(tenants), limit, cursor, id=tenants.c.id)
        return page.map(_to_row)

    async def _one(self, where: ColumnElement[bool]) -> TenantRow:
        async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
            row = (await connection.execute(select(tenants).where(where))).mappings().first()
        if row is None:
            raise TenantNotFound
        return _to_row(row)


def _to_row(row: Mapping[Any, Any]) -> TenantRow:
    return from_row(
        TenantRow,
        row,
        profile=from_stored(ShopProfile, row["profile"]),
        restore=to_restore(row),
        serves_at_once=row["delivery"].get("serves_at_once", False),
    )
