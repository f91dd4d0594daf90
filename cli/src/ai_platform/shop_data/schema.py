"""A shop and its tables, as the database's owner sees them.

The tables are read from PostgreSQL's catalogue, so that new ones are exported and deleted too.
"""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from graphlib import TopologicalSorter
from typing import Final
from uuid import UUID

import asyncpg

from ai_platform.errors import CommandFailed
from shared.persistence.connect import connect

_TABLES: Final = """
    SELECT c.relname AS name,
           ARRAY(SELECT DISTINCT child.relname::text FROM pg_constraint k
                 JOIN pg_class child ON child.oid = k.conrelid
                 WHERE k.contype = 'f' AND k.confrelid = c.oid AND k.conrelid <> c.oid) AS children
    FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid AND a.attname = 'tenant_id'
    WHERE c.relnamespace = 'public'::regnamespace AND c.relkind = 'r'
      AND c.relowner = (SELECT relowner FROM pg_class WHERE oid = 'tenants'::regclass)
    ORDER BY c.relname
    """
_IS_OWNER: Final = (
    "SELECT pg_has_role(relowner, 'USAGE') FROM pg_class WHERE oid = 'tenants'::regclass"
)
_SHOP: Final = """
    SELECT id, slug, name, status = 'suspended' AS is_suspended,
           deleting_since IS NOT NULL AS is_being_deleted
    FROM tenants WHERE $1 IN (id::text, slug) ORDER BY id::text = $1 DESC LIMIT 1
    """


@dataclass(frozen=True, slots=True, kw_only=True)
class Shop:
    id: UUID
    slug: str
    name: str
    is_suspended: bool
    is_being_deleted: bool


@asynccontextmanager
async def owner_connection(url: str) -> AsyncIterator[asyncpg.Connection]:
    """Connect as the tables' owner. Raises `CommandFailed` for a role that would miss rows."""
    connection = await connect(url, timeout=30)
    try:
        if not await connection.fetchval(_IS_OWNER):
            raise CommandFailed(
                "DATABASE_MIGRATION_URL must name the owner of the tables (platform_owner)"
            )
        await connection.execute("SET statement_timeout = 0")
        yield connection
    finally:
        connection.terminate()


async def get_shop(connection: asyncpg.Connection, slug_or_id: str) -> Shop:
    """Raises `CommandFailed` if there is no such shop."""
    row = await connection.fetchrow(_SHOP, slug_or_id)
    if row is None:
        raise CommandFailed(f"There is no shop {slug_or_id}; see: ai-platform shops list")
    return Shop(**row)


async def shop_tables(connection: asyncpg.Connection) -> list[str]:
    """List the tables that have ``tenant_id``, each before the tables that it refers to."""
    children = {row["name"]: row["children"] for row in await connection.fetch(_TABLES)}
    for name, referring in children.items():
        if "order_lines" in referring and name != "orders":
            referring.append("orders")  # an order and its lines can only be deleted together
    return [name for name in TopologicalSorter(children).static_order() if name in children]
