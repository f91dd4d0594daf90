"""Opening PostgreSQL connections from a URL in the form that psql and hosted databases use.

Every connection, pooled or not, gets its arguments from `connect_arguments`, so an option in the
URL means the same everywhere.
"""

import os
from collections.abc import AsyncIterator, Mapping
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from typing import Any, Final

import asyncpg
from sqlalchemy import event
from sqlalchemy.engine import URL, make_url
from sqlalchemy.exc import ArgumentError
from sqlalchemy.ext.asyncio import AsyncEngine, create_async_engine

_SSL_MODES: Final = ("disable", "allow", "prefer", "require", "verify-ca", "verify-full")
_SSL_ALIASES: Final = {
    "true": "require",
    "1": "require",
    "no-verify": "require",
    "false": "disable",
    "0": "disable",
    "verify_ca": "verify-ca",
    "verify_full": "verify-full",
}
"""Spellings of JDBC, node-postgres and asyncpg."""
_CERTIFICATE_FILES: Final = ("sslrootcert", "sslcert", "sslkey", "sslcrl")
_IGNORED: Final = frozenset(
    {
        # libpq
        *("channel_binding", "fallback_application_name", "gssencmode", "load_balance_hosts"),
        *("keepalives", "keepalives_count", "keepalives_idle", "keepalives_interval"),
        *("sslcompression", "sslsni", "tcp_user_timeout"),
        # hints for other clients
        *("connection_limit", "pgbouncer", "pool_timeout", "prepared_statement_cache_size"),
        *("schema", "supa", "uselibpqcompat"),
    }
)
"""Client options that asyncpg lacks. It would send them to the server, which refuses them."""
_POOLER_PROBES: Final = 3


class UnusableDatabaseUrl(asyncpg.ClientConfigurationError):  # type: ignore[misc]  # it has no types
    """The URL cannot work as written. The message names the cause and never the password."""


def connect_arguments(url: str) -> dict[str, Any]:
    """Translate a URL into arguments of ``asyncpg.connect``.

    Raises:
        UnusableDatabaseUrl: it is no PostgreSQL URL, or one of its options is invalid.
    """
    parsed = parse_url(url)
    options = {name: values[-1] for name, values in parsed.normalized_query.items()}
    arguments: dict[str, Any] = {}
    if timeout := _connect_timeout(options.pop("connect_timeout", "0")):
        arguments["timeout"] = timeout
    if mode := _ssl_mode(options):
        options["sslmode"] = mode
    if _trusts_system_roots(options):
        options.pop("sslrootcert", None)
        arguments["ssl"] = True
    for name in _CERTIFICATE_FILES:
        if options.get(name):
            options[name] = _readable_file(name, options[name])
    query = {name: value for name, value in options.items() if name not in _IGNORED | {"ssl"}}
    dsn = parsed.set(drivername="postgresql", query=query).render_as_string(hide_password=False)
    return {"dsn": dsn, **arguments}


def parse_url(url: str) -> URL:
    """Parse a ``postgres://``, ``postgresql://`` or ``postgresql+driver://`` URL.

    Raises:
        UnusableDatabaseUrl: it is something else.
    """
    try:
        parsed = make_url(url.strip())
    except ArgumentError, ValueError:
        parsed = None
    if parsed is None or parsed.get_backend_name() not in ("postgres", "postgresql"):
        raise UnusableDatabaseUrl("The database URL must look like postgresql://user@host/db")
    return parsed


async def connect(
    url: str, *, session: Mapping[str, str] | None = None, **arguments: Any
) -> asyncpg.Connection:
    """Open a connection outside the pool.

    ``session`` settings last as long as the connection. They are set after connecting, because
    PgBouncer refuses them as startup parameters.

    Raises:
        UnusableDatabaseUrl: as `connect_arguments` and `require_session_pooling`.
    """
    connection = await asyncpg.connect(**(arguments | connect_arguments(url)))
    if session:
        timeout = arguments.get("timeout")
        try:
            if await is_behind_pooler(connection, timeout=timeout):
                await require_session_pooling(url)
            await connection.execute(
                "SELECT set_config(name, value, false)"
                " FROM unnest($1::text[], $2::text[]) AS setting (name, value)",
                list(session),
                list(session.values()),
                timeout=timeout,
            )
        except BaseException:
            connection.terminate()
            raise
    return connection


@asynccontextmanager
async def connected(url: str, **options: Any) -> AsyncIterator[asyncpg.Connection]:
    """Hold a connection from `connect` for one block."""
    connection = await connect(url, **options)
    try:
        yield connection
    finally:
        await connection.close()


def create_engine(
    url: str, *, connect_args: Mapping[str, Any] | None = None, **options: Any
) -> AsyncEngine:
    """Create an engine that connects as `connect` does. Raises `UnusableDatabaseUrl`."""
    arguments = {**(connect_args or {}), **connect_arguments(url)}
    engine = create_async_engine(parse_url(url).set(drivername="postgresql+asyncpg"), **options)

    @event.listens_for(engine.sync_engine, "do_connect")
    def replace_arguments(_dialect: Any, _record: Any, _args: Any, given: dict[str, Any]) -> None:
        # SQLAlchemy would pass each option of the URL as a keyword argument
        given.clear()
        given.update(arguments)

    return engine


async def is_behind_pooler(connection: asyncpg.Connection, *, timeout: float | None = None) -> bool:
    """Detect a connection pooler, which reports a made-up process id at connection time."""
    # no prepared statement: a pooler in transaction mode may not support them
    query = f"SELECT WHERE pg_backend_pid() <> {int(connection.get_server_pid())}"
    return bool(await connection.execute(query, timeout=timeout) == "SELECT 1")


async def require_session_pooling(url: str) -> None:
    """Refuse a pooler that shares server connections: a role set on one would pass to others.

    Raises:
        UnusableDatabaseUrl: two clients got the same server process, or one got several.
    """
    client_pids: set[tuple[int, int]] = set()
    async with AsyncExitStack() as stack:
        clients = []
        for _ in range(2):
            clients.append(await connect(url, statement_cache_size=0, timeout=10))
            stack.callback(clients[-1].terminate)
        for number, client in [*enumerate(clients)] * _POOLER_PROBES:
            async with client.transaction():
                client_pids.add(
                    (number, await client.fetchval("SELECT pg_backend_pid()", timeout=10))
                )
    if len(client_pids) != len(clients) or len({pid for _, pid in client_pids}) != len(clients):
        raise UnusableDatabaseUrl(
            "The database URL leads to a connection pooler in transaction mode. Use the direct "
            "address of the database, or a pooler in session mode"
        )


def quote_name(name: str) -> str:
    """Quote an SQL identifier."""
    return '"' + name.replace('"', '""') + '"'


def _ssl_mode(options: Mapping[str, str]) -> str | None:
    written = options.get("sslmode") or options.get("ssl")
    if not written:
        return "require" if options.get("channel_binding") == "require" else None
    mode = _SSL_ALIASES.get(written.lower(), written.lower())
    if mode not in _SSL_MODES:
        raise UnusableDatabaseUrl(
            f"sslmode={written} in the database URL is not one of: {', '.join(_SSL_MODES)}"
        )
    return mode


def _trusts_system_roots(options: Mapping[str, str]) -> bool:
    """True for ``sslrootcert=system``, and for ``verify-full`` with no certificate configured."""
    root = options.get("sslrootcert") or os.environ.get("PGSSLROOTCERT")
    if root:
        return root == "system"
    has_default = os.path.exists(os.path.expanduser("~/.postgresql/root.crt"))
    return options.get("sslmode") == "verify-full" and not has_default and "sslcert" not in options


def _readable_file(option: str, written: str) -> str:
    path = Path(os.path.expanduser(written))
    if not os.access(path, os.R_OK) or not path.is_file():
        raise UnusableDatabaseUrl(f"{option}={written} in the database URL is no readable file")
    return str(path)


def _connect_timeout(written: str) -> int:
    if not written.isdecimal():
        raise UnusableDatabaseUrl(
            f"connect_timeout={written} in the database URL is not a number of seconds"
        )
    return int(written)
