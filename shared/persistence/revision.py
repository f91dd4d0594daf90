"""A version's services run only on its own schema, and never while the schema changes.

Each service imports this, so it loads no Alembic.
"""

import asyncio
from pathlib import Path
from typing import Final

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.persistence.roles import RUNTIME

NEWEST: Final = max(Path(__file__).parent.glob("migrations/versions/[0-9]*.py")).name[:4]
_IS_READABLE: Final = text("SELECT has_table_privilege(to_regclass('alembic_version'), 'SELECT')")
_CONNECTED: Final = text(
    "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND usename = :role"
).bindparams(role=RUNTIME)
_STOP_SECONDS: Final = 5
"""For the connections of services that have just stopped."""


class SchemaConflict(RuntimeError):
    """The schema does not fit this version, or is in use. The message says what to do."""


def reject_newer(present: str | None) -> None:
    """Raise `SchemaConflict` if a later version has migrated the database."""
    if present is not None and present > NEWEST:
        raise SchemaConflict(
            f"The database has schema {present}, from a newer version than this one ({NEWEST}). "
            "Nothing was changed. Install the newer version again. To return to this one, run "
            "`make rollback` or `ai-platform go-back` with the newer version."
        )


async def require_own_schema(connection: AsyncConnection) -> None:
    """Raise `SchemaConflict` unless the runtime role finds this version's schema."""
    present = None
    if await connection.scalar(_IS_READABLE):  # an older schema hides it
        present = await connection.scalar(text("SELECT version_num FROM alembic_version"))
    reject_newer(present)
    if present != NEWEST:
        raise SchemaConflict(
            f"The database's schema is older than this version's ({NEWEST}). Stop the earlier "
            "version's services, take a backup, and run `ai-platform migrate`."
        )


async def require_stopped_services(connection: AsyncConnection) -> None:
    """Raise `SchemaConflict` while a service is connected: it would misread another schema."""
    for _ in range(_STOP_SECONDS * 4):
        if not await connection.scalar(_CONNECTED):
            return
        await asyncio.sleep(0.25)
        await connection.execute(text("SELECT pg_stat_clear_snapshot()"))
    raise SchemaConflict(
        f"The schema cannot change while {RUNTIME} is connected, so nothing was changed. Stop the "
        "services, and any connection pooler, and try again. See docs/operations/upgrade.md."
    )
