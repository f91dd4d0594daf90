"""Noticing that the server was replaced, and making it live again."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from typing import Final

from sqlalchemy import func, insert, select, update
from sqlalchemy.ext.asyncio import AsyncConnection

from ai_platform.backup.access import Access, withdraw_access
from ai_platform.backup.bucket.vault import Vault
from ai_platform.backup.create import Source
from ai_platform.backup.folder import FAILURES
from ai_platform.backup.owner import open_as_owner
from ai_platform.backup.review import begin_review
from ai_platform.errors import CommandFailed
from ai_platform.standby import generations, live_server
from shared.config.settings import BackupSettings, PlatformSettings
from shared.kernel.errors import DomainError
from shared.kernel.ids import new_id
from shared.persistence.connect import create_engine
from shared.persistence.tables import backup_requests, channels, installation, off_server_backup
from shared.standby.gate import InstallationState
from shared.waha.client import WahaClient
from shared.waha.errors import WahaRefused
from shared.waha.platform_server import open_platform_server
lazy from ai_platform.backup.pending_work import settle_pending_work

_INTERVAL: Final = timedelta(minutes=1)
_RETRY_INTERVAL: Final = timedelta(seconds=10)
_POLL_SECONDS: Final = 2
"""How soon a starting service's request for a check is seen."""
_WAHA_TIMEOUT: Final = timedelta(seconds=10)


@dataclass(slots=True)
class ReplacementWatch:
    """Checks the bucket's generations every minute, and when a service starts."""

    source: Source
    say: Callable[[str], None]
    _has_stopped_sessions: bool = False

    async def run(self) -> None:
        """Watch until cancelled. Without a bucket, return once no service waits for a check."""
        while True:
            with suppress(*FAILURES):  # the database is down, which the services report
                async with open_as_owner(self.source.owner_url) as connection:
                    if BackupSettings().backup_s3_bucket:
                        await self._watch(connection)
                    await connection.execute(update(installation).values(check_due_at=None))
                    return
            await asyncio.sleep(_POLL_SECONDS)

    async def _watch(self, connection: AsyncConnection) -> None:
        await generations.store(connection, check_due_at=func.now())
        while True:
            is_due = not await connection.scalar(select(installation.c.check_due_at > func.now()))
            if is_due and await self.check(connection) is InstallationState.LIVE:
                await live_server.report_running(self.source.recovery_key())
            await asyncio.sleep(_POLL_SECONDS)

    async def check(self, connection: AsyncConnection) -> InstallationState | None:
        """Check once. An unreachable bucket changes nothing and gives ``None``."""
        state = await _check_bucket(connection, self.source)
        is_replaced = state is InstallationState.REPLACED
        must_stop_sessions = is_replaced and not self._has_stopped_sessions
        wait = _RETRY_INTERVAL if state is None or must_stop_sessions else _INTERVAL
        await generations.store(connection, check_due_at=func.now() + wait)

        if not is_replaced:
            self._has_stopped_sessions = False
        if must_stop_sessions:
            self.say("This server was replaced by a restored one, and is on standby")
            try:
                await _for_own_sessions(connection, WahaClient.stop)
                self._has_stopped_sessions = True
            except DomainError as error:
                self.say(f"Stopping WAHA's sessions failed and will be retried: {error.detail}")
        return state


async def go_live(source: Source) -> str:
    """End the standby as a restore would, and replace the other server. Return the summary."""
    async with open_as_owner(source.owner_url) as connection:
        state = await _check_bucket(connection, source) or await generations.stored_state(
            connection
        )
        if state is InstallationState.LIVE:
            return "This server is live already. Nothing was changed."

        # first, so that the other server stops before this one starts
        warnings = await generations.take_over(connection, source.recovery_key())
        access = await live_server.uploaded_access(source.recovery_key())
        withdrawn = await _end_standby(source.owner_url, access)
        try:
            await _for_own_sessions(connection, WahaClient.start)
        except DomainError as error:
            warnings.append(f"WAHA's sessions were not started ({error.detail}).")

    lines = [
        "This server is live. What was waiting on it is not sent.",
        "Another server with the same bucket goes on standby within a minute. Stop one without it.",
        "What that server stored is not here: each owner reviews their shop in the console.",
        "If the console says that a number is disconnected, link its phone again.",
    ]
    return "\n".join([*lines, *withdrawn, *(f"Warning: {warning}" for warning in warnings)])


async def _check_bucket(connection: AsyncConnection, source: Source) -> InstallationState | None:
    """Return ``None`` if the bucket cannot be read in time."""
    with suppress(CommandFailed, TimeoutError):
        vault = Vault(source.recovery_key())
        return await generations.check_generation(connection, vault, is_timed=True)
    return None


async def _end_standby(owner_url: str, access: list[Access]) -> list[str]:
    """Return the report of `withdraw_access`."""
    last_live = func.coalesce(
        installation.c.live_at,
        select(off_server_backup.c.copied_at).scalar_subquery(),
        func.platform_now(),
    )
    engine = create_engine(owner_url)
    try:
        async with engine.begin() as connection:
            missing_since = (await connection.execute(select(last_live))).scalar_one()
            await generations.store(connection, state=InstallationState.LIVE)
            driver = (await connection.get_raw_connection()).driver_connection
            assert driver is not None
            await settle_pending_work(driver)
            await begin_review(driver, missing_since=missing_since)
            # until the next upload, a restore would take the other server's backup
            await connection.execute(
                insert(backup_requests).values(id=new_id(), with_sessions=True)
            )
            return await withdraw_access(driver, access, since=missing_since)
    finally:
        await engine.dispose()


async def _for_own_sessions(
    connection: AsyncConnection, act: Callable[[WahaClient], Awaitable[None]]
) -> None:
    """Start or stop the sessions whose logins are in the backups, and so on the other server too.

    Any other WAHA is left alone, because the live server may use it.
    """
    settings = PlatformSettings.from_environment()
    url = settings.waha.waha_server_url
    if url is None or BackupSettings().waha_sessions_dir is None:
        return
    sessions = select(channels.c.session).filter_by(active=True, base_url=url, shut_down_at=None)
    async with open_platform_server(settings, _WAHA_TIMEOUT) as client:
        for session in await connection.scalars(sessions):
            with suppress(WahaRefused):  # WAHA has no such session
                await act(WahaClient(client, session))
