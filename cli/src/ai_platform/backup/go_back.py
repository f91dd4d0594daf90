"""Undoing an upgrade: the backup from before it replaces the database, at that backup's schema.

It is one transaction, so an interrupted run changes nothing.
"""

from collections.abc import AsyncIterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from typing import Final

from ai_platform.backup.access import read_access, withdraw_access
from ai_platform.backup.archive import ArchiveReader, Manifest
from ai_platform.backup.create import Source
from ai_platform.backup.dump import open_snapshot, stored_revision
from ai_platform.backup.keys import Keys
from ai_platform.backup.load import DatabaseLoader, open_loader
from ai_platform.backup.media import restored_media
from ai_platform.backup.owner import open_as_owner
from ai_platform.backup.pending_work import settle_pending_work
from ai_platform.backup.progress import Progress
from ai_platform.backup.restore import require_fitting
from ai_platform.backup.review import begin_review
from ai_platform.errors import CommandFailed
from ai_platform.standby import generations
from shared.persistence.revision import require_stopped_services

_OLDEST_REVISION: Final = "0209"
"""Waiting work is settled on the backup's schema, and older ones lack columns for that."""
_HAS_RUN: Final = "SELECT true FROM heartbeats WHERE beat_at > $1"
_COUNTED: Final = {
    "Orders": "orders WHERE confirmed_at",
    "Payments and refunds": (
        "ledger_entries WHERE account IN ('captured', 'refunded') AND created_at"
    ),
    "Expenses": "expenses WHERE created_at",
    "Messages": "messages WHERE received_at",
    "Customers": "customers WHERE created_at",
    "Products": "products WHERE created_at",
    "Jobs": "jobs WHERE created_at",
    "Shops": "tenants WHERE created_at",
}


async def require_way_back(source: Source, archive: ArchiveReader, keys: Sequence[Keys]) -> None:
    """Raise `CommandFailed` unless the backup is this installation's, from before an upgrade."""
    require_fitting(archive, keys)
    async with open_snapshot(source.owner_url) as connection:
        revision = await stored_revision(connection) or ""
    if archive.manifest.revision >= revision:
        raise CommandFailed(
            f"The database is at schema {revision}, and the backup is not from an earlier one. "
            "To restore it, see docs/operations/restore.md"
        )


async def describe_newer_data(source: Source, manifest: Manifest) -> str:
    """Say what going back to this backup drops."""
    if manifest.revision < _OLDEST_REVISION:
        raise CommandFailed(
            f"The backup is of release {manifest.platform_version}, which is too old to go back "
            "to. Restore the file with that release: docs/operations/restore.md#restore-a-file"
        )
    lines = [f"The backup is of {manifest.created_at:%Y-%m-%d %H:%M} UTC. Going back drops:"]
    async with open_snapshot(source.owner_url) as connection:
        for label, rows in _COUNTED.items():
            query = f"SELECT count(*) FROM {rows} > $1"  # noqa: S608 - constants
            lines.append(f"- {label}: {await connection.fetchval(query, manifest.created_at)}")
    return "\n".join([*lines, "- Every other change since then, also opt-outs and erasures"])


async def restore_unchanged(source: Source, archive: ArchiveReader) -> None:
    """Put the rows back as they were. Nothing has run since, so what was waiting is still due."""
    async with open_snapshot(source.owner_url) as connection:
        has_beats = await connection.fetchval("SELECT to_regclass('heartbeats')")
        has_run = has_beats and await connection.fetchval(_HAS_RUN, archive.manifest.created_at)
    if has_run:
        raise CommandFailed(
            "The services have run since the backup, so nothing was changed. Without an option, "
            "this counts what would be lost; --drop-newer-data then goes back"
        )
    async with _replaced(source, archive):
        pass


async def drop_newer_data(source: Source, archive: ArchiveReader) -> list[str]:
    """Restore as after a disaster, since the newer version has done what was waiting.

    Returns the report of `withdraw_access`.
    """
    since = archive.manifest.created_at
    access = await read_access(source.owner_url)
    async with open_as_owner(source.owner_url) as connection:
        state, generation = await generations.read(connection)
    # outlives the transaction: a failed commit removes the files too
    async with AsyncExitStack() as files, _replaced(source, archive) as database:
        await files.enter_async_context(restored_media(archive, source.media, Progress()))
        # It is still the same server: one that was replaced meanwhile stays on standby.
        await generations.store(database.connection, state=state, generation=generation)
        await settle_pending_work(database.driver)
        await begin_review(database.driver, missing_since=since)
        return await withdraw_access(database.driver, [access], since=since)


@asynccontextmanager
async def _replaced(source: Source, archive: ArchiveReader) -> AsyncIterator[DatabaseLoader]:
    async with open_loader(source.owner_url) as database:
        await require_stopped_services(database.connection)
        dropped = await database.drop_schema()
        if foreign := sorted(set(await database.load(archive, Progress())) & set(dropped)):
            raise CommandFailed(
                f"The table {foreign[0]} is not the platform's, and would be lost. Nothing was "
                "changed. Move it into another schema, or give it another owner"
            )
        yield database
