"""Checks of the configured services and keys: PostgreSQL, Redis, RabbitMQ and WAHA."""

import asyncio
from collections.abc import Sequence
from datetime import timedelta

import asyncpg
import httpx2
from pydantic import SecretStr
from sqlalchemy.exc import ArgumentError
lazy import aio_pika
lazy from aio_pika.exceptions import AMQPError
lazy from redis.asyncio import Redis
lazy from redis.exceptions import RedisError

from ai_platform.doctor.report import Finding, failed, note, ok
from ai_platform.embedded.options import local_url
from ai_platform.errors import root_cause
from shared.config.settings import DatabaseSettings, HttpSettings, WahaSettings
from shared.kernel.errors import DomainError
from shared.persistence.connect import UnusableDatabaseUrl, connected
from shared.persistence.database import UnsafeRole, open_database
from shared.persistence.revision import NEWEST
from shared.persistence.roles import RUNTIME, SYSTEM_ROLES
from shared.security.crypto import WeakKey, read_secret_key
from shared.security.outbound import open_client
from shared.waha.client import ServerVersion
from shared.waha.errors import WahaTooOld

_TIMEOUT = timedelta(seconds=5)
_CONNECT_ERRORS = (OSError, TimeoutError, asyncpg.PostgresError, ArgumentError, ValueError)
_HAS_TEMPORARY = "SELECT has_database_privilege(current_database(), 'TEMPORARY')"
_MISSING_ROLES = """
    SELECT coalesce(string_agg(wanted, ', '), '') FROM unnest($1::text[]) AS wanted
    WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = wanted)
       OR NOT pg_has_role(current_user, wanted, 'MEMBER')
    """


async def check_database(url: str) -> Finding:
    """Connect as the services do, and check the role memberships."""
    try:
        async with open_database(DatabaseSettings(database_url=SecretStr(url))):
            pass
        missing = await _fetch_value(url, _MISSING_ROLES, list(SYSTEM_ROLES))
        has_temporary = await _fetch_value(url, _HAS_TEMPORARY)
    except UnsafeRole as error:
        return failed("Database", str(error))
    except UnusableDatabaseUrl as error:
        return failed("Database", f"DATABASE_URL does not connect. {error}")
    except (DomainError, *_CONNECT_ERRORS) as error:
        return failed("Database", f"DATABASE_URL does not connect ({root_cause(error)})")
    if missing:
        return failed(
            "Database", f"{RUNTIME} is not a member of {missing}: run ai-platform database setup"
        )
    if not has_temporary:
        return note("Database", f"the AI's tests need GRANT TEMPORARY ON DATABASE … TO {RUNTIME}")
    return ok("Database", "connects, with the roles that it needs")


async def check_schema(migration_url: str | None) -> Finding:
    """Compare the database's revision with the newest that this code knows."""
    if migration_url is None:
        return note("Schema", "DATABASE_MIGRATION_URL is not set, so its revision is not known")
    try:
        present = await _fetch_value(migration_url, "SELECT version_num FROM alembic_version")
    except asyncpg.UndefinedTableError:
        present = None
    except UnusableDatabaseUrl as error:
        return failed("Schema", f"DATABASE_MIGRATION_URL does not connect. {error}")
    except _CONNECT_ERRORS as error:
        return failed("Schema", f"DATABASE_MIGRATION_URL does not connect ({root_cause(error)})")
    if present != NEWEST:
        return failed(
            "Schema", f"is at {present or 'nothing'}, not at {NEWEST}: run ai-platform migrate"
        )
    return ok("Schema", f"is at {NEWEST}, the newest")


async def check_redis(url: str | None) -> Finding:
    """Ping Redis. It is only a cache, so an outage is a note rather than a failure."""
    if url is None:
        return note("Redis", "REDIS_URL is not set: each process keeps its own cache")
    try:
        async with Redis.from_url(url, socket_timeout=5, socket_connect_timeout=5) as redis:
            await redis.ping()
    except (RedisError, OSError, TimeoutError, ValueError) as error:
        return note("Redis", f"REDIS_URL does not answer ({root_cause(error)}): slower, not wrong")
    return ok("Redis", "answers")


async def check_rabbitmq(url: str | None) -> Finding:
    if url is None:
        return ok("RabbitMQ", "not used: PostgreSQL carries the queues")
    try:
        connection = await aio_pika.connect(url, timeout=_TIMEOUT.total_seconds())
        await connection.close()
    except (AMQPError, OSError, TimeoutError, ValueError) as error:
        return failed("RabbitMQ", f"RABBITMQ_URL does not connect ({root_cause(error)})")
    return ok("RabbitMQ", "answers")


async def check_gateway(http: HttpSettings) -> Finding:
    """Ask the gateway at HTTP_HOST and HTTP_PORT whether it is ready."""
    url = local_url(http.http_host, http.http_port)
    try:
        async with httpx2.AsyncClient(timeout=_TIMEOUT.total_seconds(), trust_env=False) as client:
            response = await client.get(f"{url}/ready")
    except httpx2.HTTPError:
        return note("Gateway", f"does not answer on {url}; start it with: ai-platform gateway")
    if not response.is_success:
        return note("Gateway", f"{url}/ready answers {response.status_code}")
    checks = response.json().get("checks", {})
    if degraded := [name for name, state in checks.items() if state != "ok"]:
        return note("Gateway", f"is ready on {url}, but degraded: {', '.join(degraded)}")
    return ok("Gateway", f"is ready on {url}")


async def check_waha(waha: WahaSettings, allow_hosts: Sequence[str]) -> Finding:
    if waha.waha_server_url is None:
        return ok("WAHA", "not used: WAHA_SERVER_URL is not set")
    key = waha.waha_api_key.get_secret_value() if waha.waha_api_key else ""
    try:
        async with open_client(
            allow_hosts, timeout=_TIMEOUT, base_url=waha.waha_server_url, headers={"X-Api-Key": key}
        ) as client:
            response = await client.get("/api/server/version")
    except (httpx2.HTTPError, OSError, ValueError) as error:
        return failed("WAHA", f"WAHA_SERVER_URL does not answer ({root_cause(error)})")
    if response.status_code in (401, 403):
        return failed("WAHA", "refuses the key: set WAHA_API_KEY to the server's own")
    if not response.is_success:
        return failed("WAHA", f"answers {response.status_code} to a request for its version")
    try:
        server = ServerVersion.read(response.json())
    except ValueError:
        return failed("WAHA", "WAHA_SERVER_URL is not a WAHA server: its version is not JSON")
    if server.is_too_old:
        return note("WAHA", f"is {server.version}. {WahaTooOld.message}")
    return ok("WAHA", "answers")


def check_keys(master_key: str | None, pepper: str | None) -> Finding:
    for name, value in (("MASTER_KEY", master_key), ("API_KEY_PEPPER", pepper)):
        if not value:
            return failed("Keys", f"{name} is not set: make one with openssl rand -base64 32")
        try:
            read_secret_key(SecretStr(value), name)
        except WeakKey as error:
            return failed("Keys", f"{error}: make one with openssl rand -base64 32")
    return ok("Keys", "MASTER_KEY and API_KEY_PEPPER are 32 bytes each")


async def _fetch_value(url: str, sql: str, *arguments: object) -> object:
    async with asyncio.timeout(_TIMEOUT.total_seconds()):
        async with connected(url) as connection:
            return await connection.fetchval(sql, *arguments)
