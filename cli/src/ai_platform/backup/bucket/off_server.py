"""The schedule of the backups in the bucket, and their state in ``off_server_backup``."""

from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, suppress
from datetime import UTC, datetime, timedelta
from hashlib import sha256
from typing import Any, Final

from sqlalchemy import Row, any_, delete, func, literal, select, update
from sqlalchemy.dialects.postgresql import ARRAY, UUID, insert
from sqlalchemy.ext.asyncio import AsyncConnection

from ai_platform.backup.bucket.changes import data_checksum
from ai_platform.backup.bucket.download import StoredBackup
from ai_platform.backup.bucket.retention import RECENT, prune, prune_media, time_of
from ai_platform.backup.bucket.upload import TIME_FORMAT, Upload, upload
from ai_platform.backup.bucket.vault import Damaged, Index, Vault
from ai_platform.backup.create import Source
from ai_platform.backup.folder import CHECK_INTERVAL, DAILY, DAY, FAILURES
from ai_platform.backup.owner import has_table, open_as_owner
from ai_platform.errors import CommandFailed, root_cause
from ai_platform.standby.generations import require_current, stored_state
from ai_platform.standby.live_server import report_stopped
from shared.config.settings import BackupSettings
from shared.kernel.demo import DEMO_SLUGS, SELF_TEST_SHOP
from shared.kernel.errors import Unavailable
from shared.persistence.tables import (
    backup_requests,
    off_server_backup,
    saved_recovery_keys,
    tenants,
)
from shared.standby.gate import InstallationState

_LOCK: Final = 0x6275636B6574
"""Held while the bucket changes, so that no media are pruned that an upload relies on."""
_BYTES_PER_INTERVAL: Final = 50_000_000
"""A backup waits one `CHECK_INTERVAL` for each of these, which bounds the traffic of a day."""


async def copy_now(source: Source) -> str | None:
    """Upload a backup, also of an older schema. Return its name, or ``None`` without a shop."""
    async with _locked(source) as connection:
        return await _copy(connection, source, "extra", max_age=timedelta(0))


async def copy_if_due(source: Source, *, max_age: timedelta = DAY) -> str | None:
    """Upload the daily backup if it is due, or else a recent one if needed. Return its name."""
    async with _locked(source) as connection:
        if not BackupSettings().backup_s3_bucket:
            await connection.execute(delete(off_server_backup))
            return None
        try:
            await _forget_former_keys(connection, source)
            return await _copy(connection, source, DAILY, max_age=max_age)
        finally:
            await _record(connection, checked_at=func.platform_now())


async def copy_before_stop(source: Source) -> str | None:
    """Upload what the newest backup lacks, and leave the bucket to a restore. Not on standby."""
    async with _locked(source) as connection:
        if await stored_state(connection) is not InstallationState.LIVE:
            return None
        name = await _copy(connection, source, DAILY, max_age=timedelta.max, is_paced=False)
        await report_stopped(source.recovery_key())
        return name


def min_age(size: int, *, is_requested: bool) -> timedelta:
    """Return the age at which a backup of ``size`` bytes may be followed by a recent one."""
    extra_wait = CHECK_INTERVAL * (size // _BYTES_PER_INTERVAL)
    return extra_wait / 5 if is_requested else CHECK_INTERVAL + extra_wait


@asynccontextmanager
async def _locked(source: Source) -> AsyncIterator[AsyncConnection]:
    async with open_as_owner(source.owner_url) as connection:
        await connection.execute(select(func.set_config("statement_timeout", "0", False)))
        await connection.execute(select(func.pg_advisory_lock(_LOCK)))
        try:
            yield connection
        except FAILURES as error:
            is_ours = isinstance(error, CommandFailed | Unavailable)  # others may quote secrets
            reason = str(error) if is_ours else f"The backup failed ({root_cause(error)})"
            if BackupSettings().backup_s3_bucket:
                since = func.coalesce(off_server_backup.c.failing_since, func.platform_now())
                await _record(connection, failure=reason, failing_since=since)
            raise


async def _copy(
    connection: AsyncConnection,
    source: Source,
    kind: str,
    *,
    max_age: timedelta,
    is_paced: bool = True,
) -> str | None:
    vault = Vault(source.recovery_key())
    copied_at, failure = await _record(connection)
    await require_current(connection, vault)
    names = await vault.names()
    last = _name_at(names, copied_at)
    if copied_at and last is None:  # the bucket or the key was changed, or the backup deleted
        await _record(connection, copied_at=None)

    slugs = await _shop_slugs(connection)
    if not slugs:
        await _record(connection, failure=None, failing_since=None)
        return None

    now: datetime = (await connection.execute(select(func.platform_now()))).scalar_one()
    previous = await _find_backup(vault, last)
    # read before the snapshot, so that a change during the upload gets the next one
    requests = await _requests(connection)
    if previous and not _is_daily_due(names, now, max_age):
        must_wait = is_paced and await _is_too_young(previous, now, is_requested=bool(requests))
        if must_wait or not (requests or await _is_outdated(source, previous)):
            if failure:  # it may have been in the deleting
                await prune(vault, previous.name)
            await _record_outcome(connection, previous.index)
            return None
        kind = RECENT

    shops = {shop_id for shop_id, slug in slugs.items() if slug not in DEMO_SLUGS}
    is_newest_ours = names[:1] == [last]
    if not is_newest_ours:
        await _require_own(vault, names, shops)
    # first, or the retries of a failing upload would fill the bucket
    await _remove_unfinished(vault, names)

    taken_at = _unused_time(names, now)
    plan = Upload(
        name=f"{taken_at:{TIME_FORMAT}}-{kind}",
        shops=shops,
        data_checksum=await data_checksum(source.owner_url),
        previous=previous,
        renews_sessions=_renews_sessions(kind, previous, requests),
        checks_media=kind != RECENT,
    )
    index = await upload(vault, source, plan)
    await _record(connection, copied_at=taken_at)
    await _delete_requests(connection, requests)

    await require_current(connection, vault)  # again, because an upload takes a while
    await _prune_after(vault, plan)
    await _record_outcome(connection, index)
    return plan.name


async def _forget_former_keys(connection: AsyncConnection, source: Source) -> None:
    """Allow new shops again, once no owner has seen the key in use."""
    given = BackupSettings().recovery_key
    key = given.get_secret_value() if given else source.recovery_key()
    if key and await has_table(connection, saved_recovery_keys):
        is_former = saved_recovery_keys.c.digest != sha256(key.encode()).digest()
        await connection.execute(delete(saved_recovery_keys).where(is_former))


def _name_at(names: list[str], copied_at: datetime | None) -> str | None:
    """Return the name of the backup taken at this time, if the bucket has it."""
    if copied_at is None:
        return None
    stamp = f"{copied_at.astimezone(UTC):{TIME_FORMAT}}"
    return next((name for name in names if name[:16] == stamp), None)


async def _shop_slugs(connection: AsyncConnection) -> dict[str, str]:
    """Return each shop's slug by its id, without the self-test's temporary shop."""
    lasting = select(*tenants.c["id", "slug"]).where(tenants.c.slug != SELF_TEST_SHOP)
    return {str(shop_id): slug for shop_id, slug in await connection.execute(lasting)}


async def _find_backup(vault: Vault, name: str | None) -> StoredBackup | None:
    if not name:
        return None
    index = await vault.find_index(name)
    return StoredBackup(vault, name, index) if index else None


async def _remove_unfinished(vault: Vault, names: list[str]) -> None:
    """Delete the parts that belong to none of these backups."""
    parts = await vault.parts()
    await vault.remove(part for part, name in parts.items() if name not in names)


def _unused_time(names: list[str], now: datetime) -> datetime:
    """Return the first second from ``now`` that no backup is named after."""
    moment = now.astimezone(UTC).replace(microsecond=0)
    while any(time_of(name) == moment for name in names):
        moment += timedelta(seconds=1)
    return moment


def _renews_sessions(
    kind: str, previous: StoredBackup | None, requests: Sequence[Row[Any]]
) -> bool:
    is_retry = bool(previous and previous.index.omitted)
    was_linked = any(request.with_sessions for request in requests)
    return kind != RECENT or is_retry or was_linked


async def _prune_after(vault: Vault, plan: Upload) -> None:
    await prune(vault, plan.name)
    if plan.checks_media:
        await prune_media(vault)


def _is_daily_due(names: list[str], now: datetime, max_age: timedelta) -> bool:
    newest = next((name for name in names if not name.endswith(RECENT)), None)
    return newest is None or abs(now - time_of(newest)) >= max_age


async def _is_too_young(previous: StoredBackup, now: datetime, *, is_requested: bool) -> bool:
    parts = await previous.vault.sizes(f"backups/{previous.name}")
    age = abs(now - time_of(previous.name))
    return age < min_age(sum(parts.values()), is_requested=is_requested)


async def _is_outdated(source: Source, previous: StoredBackup) -> bool:
    if previous.index.omitted:
        return True
    return await data_checksum(source.owner_url) != previous.index.data_checksum


async def _require_own(vault: Vault, names: list[str], shops: set[str]) -> None:
    """Keep an installation that was set up again, not restored, from replacing the real backups."""
    for name in names:
        with suppress(Damaged):
            theirs = (await vault.index(name)).shops
            if theirs and not theirs & shops:
                raise CommandFailed(
                    "The bucket holds another installation's backups under this RECOVERY_KEY. "
                    "Restore them, or set another BACKUP_S3_PREFIX"
                )
            return


async def _requests(connection: AsyncConnection) -> Sequence[Row[Any]]:
    if not await has_table(connection, backup_requests):
        return []
    return (await connection.execute(select(backup_requests))).all()


async def _delete_requests(connection: AsyncConnection, requests: Sequence[Row[Any]]) -> None:
    if requests:
        ids = literal([request.id for request in requests], ARRAY(UUID))
        await connection.execute(delete(backup_requests).where(backup_requests.c.id == any_(ids)))


async def _record_outcome(connection: AsyncConnection, newest: Index) -> None:
    """Clear the failure. Raises `CommandFailed` instead if the newest backup lacks a part."""
    if newest.omitted:
        raise CommandFailed(f"The backup in the bucket is incomplete: {'; '.join(newest.omitted)}")
    await _record(connection, failure=None, failing_since=None)


async def _record(connection: AsyncConnection, **values: Any) -> tuple[datetime | None, str | None]:
    """Update the state, unless the schema is older. Return ``copied_at`` and ``failure``."""
    if not await has_table(connection, backup_requests):  # it came with the state's newest columns
        return None, None
    await connection.execute(insert(off_server_backup).values(id=True).on_conflict_do_nothing())
    change = update(off_server_backup).values(id=True, **values)
    state = (await connection.execute(change.returning(off_server_backup))).one()
    return state.copied_at, state.failure
