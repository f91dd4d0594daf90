"""Loading of channels from PostgreSQL, with key decryption and a short-lived cache."""

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Any

import httpx2

from messenger.application.ports import Channel
from messenger.infrastructure.cloud_channel import CloudChannel
from messenger.infrastructure.simulator_channel import SimulatorChannel
from messenger.infrastructure.waha_channel import WahaChannel
from shared.cache.port import Cache
from shared.channels.capabilities import ChannelKind
from shared.channels.errors import NotSent
from shared.kernel.ids import ChannelId, TenantId
from shared.media.folder import MediaStore
from shared.persistence.database import Database
from shared.persistence.driver.single_statement import SingleStatement
from shared.security.crypto import KeyRing
from shared.whatsapp_cloud.graph import CloudAccount, GraphClient
from shared.whatsapp_cloud.send import CloudSender

_CACHE_TTL_SECONDS = 10.0
_MAX_CACHED = 1_000

_LOAD = SingleStatement(
    "",
    """
    SELECT c.*, t.wrapped_key, t.status AS tenant_status
    FROM channels c JOIN tenants t ON t.id = c.tenant_id
    WHERE c.tenant_id = :tenant AND c.id = :channel
    """,
)


class ChannelClosed(NotSent):
    code = "channel_closed"
    message = "The channel or its shop is deactivated."


@dataclass(slots=True, kw_only=True)
class ChannelDirectory:
    """Implements `Channels`. ``transport`` is shared by all channels; the caller closes it."""

    database: Database
    cache: Cache
    keys: KeyRing
    transport: httpx2.AsyncBaseTransport
    call_timeout: timedelta
    media_from: str
    media: MediaStore
    monotonic: Callable[[], float]
    _cached: dict[ChannelId, tuple[float, Channel]] = field(default_factory=dict, init=False)

    async def open(self, tenant_id: TenantId, channel_id: ChannelId) -> Channel:
        cached = self._cached.get(channel_id)
        if cached and cached[0] > self.monotonic():
            return cached[1]
        channel = await self._read(tenant_id, channel_id)
        if len(self._cached) >= _MAX_CACHED:
            self._cached.clear()
        self._cached[channel_id] = (self.monotonic() + _CACHE_TTL_SECONDS, channel)
        return channel

    def forget(self, channel_id: ChannelId) -> None:
        self._cached.pop(channel_id, None)

    async def _read(self, tenant_id: TenantId, channel_id: ChannelId) -> Channel:
        found = await _LOAD.commit(self.database, tenant_id, {"channel": channel_id})
        row = found[0] if found else None
        if row is None or not row["active"] or row["tenant_status"] != "active":
            raise ChannelClosed
        match ChannelKind(row["kind"]):
            case ChannelKind.SIMULATOR:
                return SimulatorChannel(self.database, self.cache, tenant_id, channel_id)
            case ChannelKind.WAHA:
                return self._waha(row)
            case ChannelKind.WHATSAPP_CLOUD:
                return self._cloud(row)

    def _waha(self, row: Any) -> Channel:
        key = self._api_key(row)
        return WahaChannel(
            self._client(row["base_url"], {"x-api-key": key} if key else {}),
            row["session"],
            row["state"],
            call_timeout=self.call_timeout,
            media_from=self.media_from,
            media=self.media,
            problem=row["problem"],
            has_mode=row["ai_mode"] is not None,
        )

    def _cloud(self, row: Any) -> Channel:
        account = CloudAccount(
            phone_number_id=row["session"],
            business_account_id=row["business_account_id"],
            access_token=self._api_key(row),
            base_url=row["base_url"],
        )
        # An attachment takes two calls, which together must stay within the call timeout.
        sender = CloudSender(GraphClient(self._client(), account, self.call_timeout / 2))
        return CloudChannel(sender, row["state"], media_from=self.media_from, media=self.media)

    def _api_key(self, row: Any) -> str:
        if row["api_key_ciphertext"] is None:
            return ""
        cipher = self.keys.tenant(row["tenant_id"], bytes(row["wrapped_key"]))
        return cipher.decrypt(
            bytes(row["api_key_ciphertext"]),
            table="channels",
            column="api_key_ciphertext",
            row=row["id"],
        )

    def _client(
        self, base_url: str = "", headers: dict[str, str] | None = None
    ) -> httpx2.AsyncClient:
        return httpx2.AsyncClient(
            transport=self.transport,
            base_url=base_url,
            headers=headers,
            timeout=self.call_timeout.total_seconds(),
            follow_redirects=False,
            trust_env=False,
        )
