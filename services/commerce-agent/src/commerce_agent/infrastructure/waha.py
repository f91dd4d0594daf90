"""Adapters that query a channel's WAHA server and download its attachments.

They never send.
"""

import base64
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import KW_ONLY, dataclass
from datetime import datetime, timedelta
from typing import Any, Final

from sqlalchemy import select

from commerce_agent.application.ports.channels import (
    ChannelServer,
    FileGone,
    FileReference,
    NoHistory,
    SessionState,
)
from commerce_agent.application.services.channels.secrets import ChannelSecrets
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.tenant import Tenant
from shared.channels.addresses import phone_of
from shared.channels.capabilities import ChannelKind
from shared.channels.events import MessageEvent
from shared.channels.json_fields import dig
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.tables import simulator_messages
from shared.persistence.unit_of_work import Transaction
from shared.security.crypto import KeyRing
from shared.security.outbound import open_client
from shared.waha.client import SessionState as WahaSessionState
from shared.waha.client import WahaClient
from shared.waha.contents import media_path
from shared.waha.errors import WahaRefused, WahaTooOld, WahaUnauthorized, WahaUnavailable
from shared.waha.identity import native_of
from shared.waha.parsing import parse_message
from shared.waha.session_config import config_for_mode, config_with_needed_events, serves_others
from shared.waha.unlink import unlink_and_delete

_API_KEY_HEADER: Final = "X-Api-Key"


@dataclass(eq=False, repr=False)
class WahaChannelServer:
    """Implements `ChannelServer`."""

    client: WahaClient
    tenant_id: TenantId | None = None
    _: KW_ONLY
    has_mode: bool = False
    is_platform_server: bool = False

    async def state(self) -> SessionState:
        state = await self.client.status()
        return SessionState(
            status=state.status,
            phone=state.phone,
            needs_configuration=self._completed_config(state) is not None,
            serves_others=bool(self.tenant_id and serves_others(state.config, self.tenant_id)),
            lid=state.lid,
        )

    async def is_too_old(self) -> bool:
        return (await self.client.version()).is_too_old

    async def restart(self) -> None:
        state = await self.client.status()
        config = self._completed_config(state)
        if state.working and config is not None:
            await self.client.replace_config(config)  # WAHA then restarts the session
        else:
            await self.client.restart()

    async def configure(self) -> None:
        if config := self._completed_config(await self.client.status()):
            await self.client.replace_config(config)

    async def start(self) -> None:
        await self.client.start()

    async def stop(self) -> None:
        await self.client.stop()

    async def unlink(self) -> None:
        assert self.tenant_id is not None
        await unlink_and_delete(self.client, self.tenant_id)

    def _completed_config(self, state: WahaSessionState) -> dict[str, Any] | None:
        if self.tenant_id is None:
            return None
        for_mode = config_for_mode(state.config, engine=state.engine) if self.has_mode else None
        with_events = config_with_needed_events(
            for_mode or state.config, engine=state.engine, tenant_id=self.tenant_id
        )
        return with_events or for_mode

    async def set_presence(self, *, is_online: bool) -> None:
        await self.client.set_presence(is_online=is_online)

    async def address_of_lid(self, lid: str) -> str | None:
        try:
            return await self.client.phone_of_lid(lid)
        except WahaRefused as error:
            # The session is down. "Unknown" would let a private contact's message be stored.
            if error.data.get("status") == 422 and not isinstance(error, WahaTooOld):
                raise WahaUnavailable(error.detail) from error
            return None  # this engine cannot resolve LIDs

    async def other_address(self, address: str) -> str | None:
        if phone_of(address) is None:
            return await self.address_of_lid(address)
        try:
            return await self.client.lid_of_phone(address)
        except WahaRefused:
            return None

    async def messages_between(
        self, chat: str, since: datetime, until: datetime
    ) -> Sequence[MessageEvent]:
        try:
            payloads = await self.client.history(chat, since, until=until)
        except WahaRefused as error:
            raise NoHistory from error
        with_id = (each for each in payloads if native_of(each.get("id")))
        events = (parse_message(each, session=self.client.session) for each in with_id)
        messages = (each for each in events if isinstance(each, MessageEvent))
        return [each for each in messages if each.text or each.content_type != "unknown"]

    async def chats_since(self, since: datetime) -> Sequence[str]:
        try:
            return await self.client.chats(since)
        except WahaRefused as error:
            raise NoHistory from error

    async def messages_since(self, chat: str, since: datetime) -> Sequence[dict[str, Any]]:
        try:
            return await self.client.history(chat, since)
        except WahaRefused as error:
            raise NoHistory from error


@dataclass(frozen=True, slots=True)
class WahaChannelServers:
    """Opens WAHA clients as `ChannelServers`, with SSRF protection."""

    keys: KeyRing
    allow_hosts: Sequence[str]
    timeout: timedelta
    """The timeout per read. A whole call may take three times as long."""
    platform_server: str | None = None

    @asynccontextmanager
    async def open(self, tenant: Tenant, channel: Channel) -> AsyncIterator[ChannelServer | None]:
        if channel.kind is not ChannelKind.WAHA:
            yield None
            return
        async with self.client(tenant, channel) as client:
            yield WahaChannelServer(
                client,
                tenant.id,
                has_mode=channel.ai_mode is not None,
                is_platform_server=channel.base_url == self.platform_server,
            )

    @asynccontextmanager
    async def client(self, tenant: Tenant, channel: Channel) -> AsyncIterator[WahaClient]:
        """Open a client for a WAHA channel. Its API key goes only to the channel's own server."""
        api_key = ChannelSecrets.of(tenant, self.keys).api_key(channel)
        async with open_client(
            self.allow_hosts,
            timeout=self.timeout,
            base_url=channel.base_url or "",
            headers={_API_KEY_HEADER: api_key} if api_key else None,
        ) as client:
            yield WahaClient(client, channel.session, max_call_time=3 * self.timeout)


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
            except WahaRefused as error:
                raise FileGone from error
            except WahaUnauthorized as error:  # the shop may still correct its key
                raise WahaUnavailable(error.detail) from error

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
        except WahaRefused as error:
            if error.data.get("status") != 404:
                raise
    message = await client.message(
        wanted.chat, wanted.native_id, from_me=wanted.from_me, download_media=True
    )
    path = media_path(dig(message, "media", "url"))
    if path is None:
        raise WahaRefused("WAHA did not load this file", status=404)
    return await client.media(path)
