"""Download chat attachments from WAHA or from the simulator's storage."""

import base64
from dataclasses import dataclass

from sqlalchemy import select

from commerce_agent.application.ports.channels.files import FileGone, FileReference
from commerce_agent.domain.entities.channel import Channel, ChannelKind
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.infrastructure.waha.channel_servers import WahaChannelServers
from shared.channels.json_fields import dig
from shared.persistence.database import Database
from shared.persistence.tables import simulator_messages
from shared.persistence.unit_of_work import Transaction
from shared.waha.client import WahaClient
from shared.waha.contents import media_path
from shared.waha.errors import WahaRefused


@dataclass(frozen=True, slots=True)
class StoredChannelFiles:
    """A `ChannelFiles` for WAHA and simulator channels."""

    servers: WahaChannelServers
    database: Database

    async def fetch(self, tenant: Tenant, channel: Channel, wanted: FileReference) -> bytes:
        if channel.kind is ChannelKind.SIMULATOR:
            return await self._simulated(channel, wanted)
        async with self.servers.client(tenant, channel) as client:
            try:
                return await _from_waha(client, wanted)
            except WahaRefused as refusal:
                raise FileGone from refusal

    async def _simulated(self, channel: Channel, wanted: FileReference) -> bytes:
        data = select(simulator_messages.c.content["data"].as_string()).where(
            simulator_messages.c.tenant_id == channel.tenant_id,
            simulator_messages.c.channel_id == channel.id,
            simulator_messages.c.native_id == wanted.native_id,
        )
        async with Transaction(self.database, channel.tenant_id) as tx:
            found: str | None = await tx.connection.scalar(data)
        if found is None:
            raise FileGone
        return base64.b64decode(found)


async def _from_waha(client: WahaClient, wanted: FileReference) -> bytes:
    """Download a file from WAHA, which must fetch it again once it expires after three minutes.

    Raises:
        WahaRefused: the file is no longer available.
    """
    if wanted.path is not None:
        try:
            return await client.media(wanted.path)
        except WahaRefused as refusal:
            if refusal.data.get("status") != 404:
                raise
    message = await client.message(
        wanted.chat, wanted.native_id, from_me=wanted.from_me, download_media=True
    )
    path = media_path(dig(message, "media", "url"))
    if path is None:
        raise WahaRefused("WAHA did not load this file", status=404)
    return await client.media(path)
