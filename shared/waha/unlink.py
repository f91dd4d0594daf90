"""Unlinks a phone for good, and deletes its session."""

import asyncio
from typing import Final

from shared.kernel.ids import TenantId
from shared.waha.client import WahaClient
from shared.waha.session_config import serves_others

_START_CHECKS: Final = 20
_START_CHECK_SECONDS: Final = 1


async def unlink_and_delete(waha: WahaClient, tenant_id: TenantId) -> None:
    """Delete a shop's session, unless another program uses it. Raises `WahaClient`'s errors.

    WAHA tells WhatsApp only while the session is connected, so a stopped one is started first. If
    that takes too long, the phone goes on listing a device that can no longer receive anything.
    """
    state = await waha.status()
    if state.status == "missing" or serves_others(state.config, tenant_id):
        return

    if state.status == "stopped":
        await waha.start()
    for _ in range(_START_CHECKS):
        if (await waha.status()).status != "starting":
            break
        await asyncio.sleep(_START_CHECK_SECONDS)
    await waha.delete()
