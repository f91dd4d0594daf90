"""Unlinks the phones of deleted shops from WAHA."""

from contextlib import AbstractAsyncContextManager
from datetime import timedelta
from typing import Final

import httpx2
import structlog
from sqlalchemy import delete, select

from shared.config.settings import PlatformSettings
from shared.kernel.errors import DomainError
from shared.kernel.ids import TenantId
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.tables import sessions_to_unlink
from shared.security.outbound import open_client
from shared.waha.client import WahaClient
from shared.waha.platform_server import open_platform_server
from shared.waha.unlink import unlink_and_delete

log = structlog.get_logger()

_TIMEOUT: Final = timedelta(seconds=20)
type OwnServer = tuple[str, str | None]
"""The URL and the API key of a shop's own server."""


async def unlink_deleted_shops(database: Database, settings: PlatformSettings) -> int:
    """Try each session once, and return how many were found. What is left is a health problem."""
    async with system_transaction(database, SystemRole.SWEEPER) as connection:
        sessions = (await connection.execute(select(sessions_to_unlink))).all()
    for row in sessions:
        if await try_unlink(settings, row.session, row.shop_id):
            async with system_transaction(database, SystemRole.SWEEPER) as connection:
                await connection.execute(delete(sessions_to_unlink).filter_by(session=row.session))
        else:
            log.warning("session_not_unlinked", tenant_id=str(row.shop_id))
    return len(sessions)


async def try_unlink(
    settings: PlatformSettings, session: str, shop_id: TenantId, own: OwnServer | None = None
) -> bool:
    """Unlink and delete one session, and return whether that has worked."""
    server: AbstractAsyncContextManager[httpx2.AsyncClient]
    if own:
        url, key = own
        headers = {"X-Api-Key": key} if key else None
        server = open_client(
            settings.outbound_hosts, timeout=_TIMEOUT, base_url=url, headers=headers
        )
    elif settings.waha.waha_server_url:
        server = open_platform_server(settings, _TIMEOUT)
    else:
        return False
    try:
        async with server as client:
            await unlink_and_delete(WahaClient(client, session), shop_id)
    except DomainError:
        return False
    return True
