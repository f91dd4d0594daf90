"""What the bucket says of the live server: whether it still runs, and whom it lets in."""

import asyncio
from contextlib import suppress
from datetime import datetime, timedelta
from typing import Final

from ai_platform.backup.access import Access
from ai_platform.backup.bucket.vault import Vault
from ai_platform.errors import CommandFailed
from shared.kernel.clock import utc_now

_PATH: Final = "running.age"
_MAX_SILENCE: Final = timedelta(minutes=3)
"""A running server reports every minute."""
_TIMEOUT_SECONDS: Final = 10


async def report_running(stored_key: str | None) -> None:
    with suppress(CommandFailed, TimeoutError):  # the uploads report a bucket that fails
        async with asyncio.timeout(_TIMEOUT_SECONDS):
            await Vault(stored_key).put(_PATH, utc_now().isoformat().encode())


async def report_stopped(stored_key: str | None) -> None:
    with suppress(CommandFailed):  # the last report expires by itself
        await Vault(stored_key).remove([_PATH])


async def require_stopped(stored_key: str | None = None) -> None:
    """Raise `CommandFailed` if a server runs on this bucket. One that cannot be read allows it."""
    silence = _MAX_SILENCE
    with suppress(CommandFailed, TimeoutError):
        async with asyncio.timeout(_TIMEOUT_SECONDS):
            reported = await Vault(stored_key).get(_PATH)
        silence = abs(utc_now() - datetime.fromisoformat(reported.decode()))
    if silence < _MAX_SILENCE:
        raise CommandFailed(
            f"The live server was running {silence.seconds} seconds ago, and this restore would "
            "put it on standby. Nothing was restored. To try the backup, add --rehearsal. To move, "
            "stop that server first, or add --replace"
        )


async def uploaded_access(stored_key: str | None) -> list[Access]:
    """Return the record of the newest upload, if the bucket is set and can be read."""
    with suppress(CommandFailed, TimeoutError):
        async with asyncio.timeout(_TIMEOUT_SECONDS):
            vault = Vault(stored_key)
            for name in await vault.names():
                if index := await vault.find_index(name):
                    return [index.access] if index.access else []
    return []
