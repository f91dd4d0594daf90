"""Generations, which decide which copy of an installation is the live one.

A restore begins a generation. The restored server records it in the bucket, as
``generations/<number>.age``, when it first runs: a copy that is never started replaces nothing. A
server that finds a higher one with any of its shops is replaced. The number is the time of the
restore in microseconds. An installation that was never restored has generation 0.
"""

import asyncio
import random
import re
import time
from contextlib import nullcontext
from datetime import datetime, timedelta
from typing import Any, Final

from pydantic import BaseModel
from sqlalchemy import func, select, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.ext.asyncio import AsyncConnection

from ai_platform.backup.bucket.vault import Damaged, Vault
from ai_platform.backup.owner import has_table
from ai_platform.errors import CommandFailed
from shared.config.settings import BackupSettings
from shared.persistence.tables import installation, tenants
from shared.standby.gate import InstallationState

BUCKET_TIMEOUT: Final = timedelta(seconds=10)
_FOLDER: Final = "generations"
_PATH: Final = re.compile(rf"{_FOLDER}/(\d+)\.age")
_REFUSALS: Final = {
    InstallationState.REPLACED: "This server was replaced by a restored one",
    InstallationState.REHEARSAL: "This installation is a rehearsal",
}


class Generation(BaseModel):
    shops: set[str]


async def store(connection: AsyncConnection, **values: Any) -> None:
    """Set columns of the installation's row."""
    row = {"id": True, **values}
    await connection.execute(
        insert(installation).values(row).on_conflict_do_update(index_elements=["id"], set_=row)
    )


async def store_restored(
    connection: AsyncConnection, *, saved_at: datetime, is_rehearsal: bool
) -> None:
    """Replace the state that the backup had. Run it in the restore's transaction."""
    _, backed_up = await read(connection)
    await store(
        connection,
        state=InstallationState.REHEARSAL if is_rehearsal else InstallationState.LIVE,
        generation=_next_generation(backed_up),
        live_at=saved_at,
        check_due_at=func.now() if BackupSettings().backup_s3_bucket else None,
    )


async def take_over(connection: AsyncConnection, recovery_key: str | None) -> list[str]:
    """Begin a generation and record it in the bucket, if one is set. Return the warnings."""
    await store(connection, generation=_next_generation())
    if not BackupSettings().backup_s3_bucket:
        return []
    try:
        vault = Vault(recovery_key)
        shops = await _shops(connection)
        async with _bucket_timeout():
            recorded = await _list(vault)
        generation = _next_generation(max(recorded, default=0))
        await store(connection, generation=generation)
        async with _bucket_timeout():
            await _record(vault, generation, shops)
    except (CommandFailed, TimeoutError) as error:
        reason = str(error) or "The bucket does not answer"
        return [f"{reason}. The other server stops only once this one has reached the bucket."]
    return []


async def check_generation(
    connection: AsyncConnection, vault: Vault, *, is_timed: bool = False
) -> InstallationState:
    """Compare a live installation with the bucket, and store and return its state.

    Raises:
        CommandFailed: the bucket cannot be read.
        TimeoutError: the check ``is_timed``, and the bucket took over `BUCKET_TIMEOUT`.
    """
    state, own = await read(connection)
    if state is not InstallationState.LIVE:
        return state

    shops = await _shops(connection)
    async with _bucket_timeout() if is_timed else nullcontext():
        recorded = await _list(vault)
        newer = [number for number in recorded if number > own]
        is_replaced = await _has_newer(vault, newer, shops)
        if not is_replaced and own and own not in recorded:
            await _record(vault, own, shops)

    if not await has_table(connection, installation):
        return InstallationState.REPLACED if is_replaced else state
    await store(connection)
    # `go-live` may have begun another generation meanwhile
    change = update(installation).filter_by(generation=own)
    if is_replaced:
        await connection.execute(change.values(state=InstallationState.REPLACED))
    else:
        await connection.execute(change.values(live_at=func.platform_now()))
    return await stored_state(connection)


async def require_current(connection: AsyncConnection, vault: Vault) -> None:
    """Call it before the bucket is changed. Raises `CommandFailed` unless the server is live."""
    require_live_state(await check_generation(connection, vault))


def require_live_state(state: InstallationState) -> None:
    """Raises `CommandFailed` on standby."""
    if state is not InstallationState.LIVE:
        raise CommandFailed(
            f"{_REFUSALS[state]}, so it uploads and deletes nothing. To make it the live one, "
            "run: ai-platform go-live"
        )


async def stored_state(connection: AsyncConnection) -> InstallationState:
    state, _ = await read(connection)
    return state


async def read(connection: AsyncConnection) -> tuple[InstallationState, int]:
    """Return the stored state and generation."""
    query = select(*installation.c["state", "generation"])
    row = None
    if await has_table(connection, installation):
        row = (await connection.execute(query)).first()
    return (InstallationState(row.state), row.generation) if row else (InstallationState.LIVE, 0)


async def _shops(connection: AsyncConnection) -> set[str]:
    return set(map(str, await connection.scalars(select(tenants.c.id))))


def _next_generation(highest: int = 0) -> int:
    # The other server's clock may be ahead. Two restores must then not choose the same number.
    return max(time.time_ns() // 1000, highest + random.randint(1, 1_000_000))


def _bucket_timeout() -> asyncio.Timeout:
    """Limit calls to the bucket. Keep SQL outside: a cancelled statement breaks its connection."""
    return asyncio.timeout(BUCKET_TIMEOUT.total_seconds())


async def _list(vault: Vault) -> list[int]:
    matches = map(_PATH.fullmatch, await vault.sizes(_FOLDER))
    return [int(match[1]) for match in matches if match]


async def _has_newer(vault: Vault, newer: list[int], shops: set[str]) -> bool:
    """Those of other shops belong to another installation that has the same recovery key."""
    for number in newer:
        try:
            generation = Generation.model_validate_json(await vault.get(_path(number)))
        except Damaged:  # its name still shows that there was a restore
            return True
        if generation.shops & shops:
            return True
    return False


async def _record(vault: Vault, number: int, shops: set[str]) -> None:
    await vault.put(_path(number), Generation(shops=shops).model_dump_json().encode())


def _path(number: int) -> str:
    return f"{_FOLDER}/{number}.age"
