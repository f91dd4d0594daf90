"""Create the PostgreSQL roles and the database, before the first migration.

This needs a role with CREATEROLE and CREATEDB. The Compose container has no Python and runs
infra/docker/postgres/init.sql instead, which a test compares with the definitions here.

Roles are server-wide, so they are created if missing but never changed or dropped.
"""

from contextlib import suppress

import asyncpg

from shared.persistence.connect import quote_name

OWNER = "platform_owner"
"""Owns the tables and runs the migrations (DATABASE_MIGRATION_URL)."""

RUNTIME = "platform_app"
"""The role that every service connects as (DATABASE_URL). Row-level security applies to it."""

SYSTEM_ROLES = ("platform_ingest", "platform_relay", "platform_sweeper", "platform_operator")
"""Cross-tenant roles, each limited to what its task needs. Entered with SET LOCAL ROLE."""

ROLES = (
    (OWNER, "LOGIN NOSUPERUSER NOBYPASSRLS"),
    (RUNTIME, "LOGIN NOINHERIT NOSUPERUSER NOBYPASSRLS"),
    *((role, "NOLOGIN NOSUPERUSER NOBYPASSRLS") for role in SYSTEM_ROLES),
)
_DUPLICATE = (asyncpg.DuplicateObjectError, asyncpg.UniqueViolationError)


async def create_roles(connection: asyncpg.Connection) -> frozenset[str]:
    """Create the missing roles and return their names. Safe to run concurrently."""
    created: set[str] = set()
    for name, options in ROLES:
        if await connection.fetchval("SELECT 1 FROM pg_roles WHERE rolname = $1", name):
            continue
        with suppress(*_DUPLICATE):  # another process was quicker
            await connection.execute(f"CREATE ROLE {name} {options}")
            created.add(name)
    for role in SYSTEM_ROLES:
        member = await connection.fetchval("SELECT pg_has_role($1, $2, 'MEMBER')", RUNTIME, role)
        if not member:
            with suppress(*_DUPLICATE):  # another process was quicker
                await connection.execute(f"GRANT {role} TO {RUNTIME}")
    return frozenset(created)


async def create_database(
    connection: asyncpg.Connection, name: str, *, locale: str | None = None
) -> bool:
    """Create the database if it is missing. Return whether it was created."""
    if await connection.fetchval("SELECT 1 FROM pg_database WHERE datname = $1", name):
        return False
    statement = f"CREATE DATABASE {quote_name(name)} OWNER {OWNER} TEMPLATE template0"
    if locale is not None:
        statement += f" ENCODING 'UTF8' LOCALE {quote_name(locale)}"
    await connection.execute(statement)
    return True
