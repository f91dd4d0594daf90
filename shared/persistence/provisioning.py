"""Set up the roles and database on an external PostgreSQL server, without a superuser."""

import secrets
from collections.abc import Mapping
from contextlib import suppress
from typing import Final

import asyncpg

from shared.kernel.errors import Forbidden, Invalid
from shared.persistence.connect import connect, connected, parse_url, quote_name
from shared.persistence.roles import OWNER, RUNTIME, SYSTEM_ROLES, create_database, create_roles

MIN_SERVER_VERSION: Final = 15
_LOCALE: Final = "C.UTF-8"
"""Sorts the same on every server, and no update of the system's libraries breaks its indexes."""
HAS_PGVECTOR: Final = "SELECT to_regtype('vector') IS NOT NULL"
"""Whether the extension is installed in a schema that the connected role searches."""


class ProvisioningRefused(Forbidden):
    code = "provisioning_refused"
    message = "The administrator's role lacks a required privilege."


class UnsupportedServer(Invalid):
    code = "unsupported_server"
    message = "The PostgreSQL server is too old."


async def provision(
    admin_url: str, database: str, *, passwords: Mapping[str, str], reset_passwords: bool = False
) -> dict[str, str]:
    """Create the roles and the database where they are missing. Safe to repeat.

    A login role gets its password from ``passwords``. Otherwise it gets a random one if it is new
    or ``reset_passwords`` is set, and else keeps its own.

    Returns:
        The passwords that were set, by role.

    Raises:
        ProvisioningRefused: the role of ``admin_url`` lacks a privilege.
        UnsupportedServer: PostgreSQL is older than 15.
    """
    admin = await connect(admin_url, timeout=30)
    try:
        await _check_server(admin, database)
        # CREATE DATABASE cannot be part of a transaction. It comes before the passwords, so that
        # a failure never leaves a password that nobody was shown.
        new_roles = await create_roles(admin)
        await _create_database(admin, database)
        url = parse_url(admin_url).set(database=database).render_as_string(hide_password=False)
        await _grant_access(url, database)
        await enable_pgvector(url)
        chosen = {
            role: passwords.get(role) or secrets.token_hex(24)
            for role in (OWNER, RUNTIME)
            if role in passwords or role in new_roles or reset_passwords
        }
        async with admin.transaction():
            for role, password in chosen.items():
                literal = await admin.fetchval("SELECT quote_literal($1::text)", password)
                await admin.execute(f"ALTER ROLE {role} PASSWORD {literal}")
    except asyncpg.InsufficientPrivilegeError as error:
        raise ProvisioningRefused(
            f"PostgreSQL refused: {error.message}. Connect as the role that created the "
            "platform's roles, or as the server's administrator"
        ) from error
    finally:
        await admin.close()
    return chosen


async def enable_pgvector(database_url: str) -> None:
    """Create the pgvector extension, if the server has it and the role may. It is optional."""
    async with connected(database_url, timeout=30) as database:
        with suppress(asyncpg.PostgresError):
            await database.execute("CREATE EXTENSION IF NOT EXISTS vector")


def role_url(admin_url: str, database: str, role: str, password: str | None) -> str:
    """Build the URL of a role on the administrator's server, with the same TLS options."""
    admin = parse_url(admin_url).difference_update_query(("user", "password", "dbname"))
    url = admin._replace(
        drivername="postgresql", username=role, password=password, database=database
    )
    return url.render_as_string(hide_password=False)


async def _check_server(admin: asyncpg.Connection, database: str) -> None:
    """Check the server version and the administrator's privileges before creating anything."""
    version = admin.get_server_version().major
    if version < MIN_SERVER_VERSION:
        raise UnsupportedServer(
            f"The server runs PostgreSQL {version}; {MIN_SERVER_VERSION} or newer is needed"
        )
    role = await admin.fetchrow(
        """
        SELECT rolname, rolsuper OR rolcreaterole AS has_roles,
               rolsuper OR rolcreatedb OR EXISTS (SELECT FROM pg_database WHERE datname = $1)
               AS has_database
        FROM pg_roles WHERE rolname = current_user
        """,
        database,
    )
    needs = (("CREATEROLE", role["has_roles"]), ("CREATEDB", role["has_database"]))
    if missing := [privilege for privilege, is_met in needs if not is_met]:
        raise ProvisioningRefused(
            f"The role {role['rolname']} lacks {' and '.join(missing)}. Connect as the "
            "administrator that your provider created"
        )


async def _create_database(admin: asyncpg.Connection, name: str) -> None:
    # Only a member may give a database to a role. From PostgreSQL 16 on the creator of a role is
    # a member without its privileges, so MEMBER would be the wrong question.
    if not await admin.fetchval("SELECT pg_has_role($1, 'USAGE')", OWNER):
        await admin.execute(f"GRANT {OWNER} TO CURRENT_USER")
    try:
        await create_database(admin, name, locale=_LOCALE)
    except asyncpg.WrongObjectTypeError, asyncpg.InvalidParameterValueError:
        await create_database(admin, name)  # the server does not have that locale


async def _grant_access(url: str, database: str) -> None:
    """Grant the platform's roles access to a database or schema that the provider owns."""
    async with connected(url, timeout=30) as admin:
        await admin.execute(
            f"GRANT CONNECT, TEMPORARY ON DATABASE {quote_name(database)} TO {OWNER}, {RUNTIME}"
        )
        await admin.execute(f"GRANT USAGE, CREATE ON SCHEMA public TO {OWNER}")
        await admin.execute(f"GRANT USAGE ON SCHEMA public TO {RUNTIME}, {', '.join(SYSTEM_ROLES)}")
        # a GRANT by a role that may not grant is only a warning
        if not await admin.fetchval("SELECT has_schema_privilege($1, 'public', 'CREATE')", OWNER):
            raise ProvisioningRefused(
                f"The database {database} belongs to another role. Choose another name, or "
                "connect as its owner"
            )
