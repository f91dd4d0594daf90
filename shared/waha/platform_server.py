"""The connection to WAHA_SERVER_URL with the operator's key."""

from contextlib import AbstractAsyncContextManager
from datetime import timedelta

import httpx2

from shared.config.settings import PlatformSettings
from shared.security.outbound import open_client


def open_platform_server(
    settings: PlatformSettings, timeout: timedelta
) -> AbstractAsyncContextManager[httpx2.AsyncClient]:
    """Open a client for `WahaClient`. The caller has checked that the address is set."""
    key = settings.waha.waha_api_key
    return open_client(
        settings.outbound_hosts,
        timeout=timeout,
        base_url=settings.waha.waha_server_url or "",
        headers={"X-Api-Key": key.get_secret_value()} if key else None,
    )
