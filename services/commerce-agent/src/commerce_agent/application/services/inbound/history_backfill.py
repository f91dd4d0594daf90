"""History backfill: recovers messages missed while the platform or the channel was down."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, Final, TypedDict
from uuid import UUID

import msgspec
import structlog

from commerce_agent.application.ports.channels import (
    ChannelServer,
    ChannelServers,
    GapRepair,
    NoHistory,
    SessionState,
)
from commerce_agent.application.ports.inbound import OUT_OF_ORDER_RETENTION
from commerce_agent.application.services.customers.addresses import find_or_create_customer
from commerce_agent.application.services.customers.erasure import is_forgotten
from commerce_agent.application.services.deadlines.outages import end_wait
from commerce_agent.application.services.inbound.customer_messages import open_conversation
from commerce_agent.application.services.inbound.missed_edits import EDIT_WINDOW, find_missed_edit
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.channels.channel import Channel, ChannelState
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.inbound.alias_rules import (
    addresses_of,
    phone_address,
    read_phone,
)
from shared.channels.json_fields import read_timestamp
from shared.kernel.errors import Conflict, Forbidden, Unavailable
from shared.kernel.ids import ChannelId
from shared.kernel.tasks import Claim
from shared.waha.errors import WahaTooOld
from shared.waha.identity import is_with_bot, native_of

log = structlog.get_logger()

_WATERMARK_OVERLAP: Final = timedelta(minutes=10)
"""The lag of the watermark behind the last read.

Servers differ in clock and message order, and reading a message twice is harmless.
"""
_MAX_ADDRESS_LOOKUPS: Final = 20


class _Me(TypedDict):
    """The number's own addresses, as a webhook's envelope names them."""

    id: str | None
    lid: str | None


class ChannelConflict(Unavailable):
    code = "channel_contended"
    message = "The channel was changed concurrently. The check will be retried."


@dataclass(frozen=True, slots=True)
class _Sync:
    """The result of one look at a channel's history."""

    repair: GapRepair
    found: Sequence[datetime] = ()
    """The send times of the messages that no earlier look had found."""


@dataclass(frozen=True, slots=True, kw_only=True)
class HistoryBackfillService:
    """Syncs a channel's state, hidden addresses and missed messages (``channel.repair``)."""

    uow: UnitOfWorkFactory
    servers: ChannelServers

    async def handle(self, claim: Claim) -> None:
        """Sync one channel with its server.

        Raises:
            ClaimLost: another worker took over the task.
            Unavailable: the server does not answer; worth another try.
        """
        channel_id = ChannelId(UUID(claim.key))
        async with self.uow(claim.tenant_id) as uow:
            tenant = await uow.tenants.get(claim.tenant_id)
            channel = await uow.channels.find(channel_id)
            started = await uow.now()
            since = await uow.history.watermark(channel_id)

        sync = None
        if channel is not None and channel.active and tenant.is_active:
            since = since or channel.catch_up.heard_until
            sync = await self._sync_channel(tenant, channel, since)

        try:
            async with self.uow(claim.tenant_id) as uow:
                if sync is not None:
                    await _record_sync(uow, channel_id, sync, since=since, started=started)
                await uow.out_of_order.forget(channel_id, older_than=OUT_OF_ORDER_RETENTION)
                await uow.commit_task(claim)
        except Conflict as error:
            raise ChannelConflict from error

    async def _sync_channel(
        self, tenant: Tenant, channel: Channel, since: datetime | None
    ) -> _Sync | None:
        """Return ``None`` if the session does not work."""
        async with self.servers.open(tenant, channel) as server:
            if server is None:  # this kind of channel has no history
                return _Sync(GapRepair.UNKNOWN)
            try:
                state = await server.state()
                await self._save_session_state(channel, state)
                if ChannelState(state.status) is not ChannelState.WORKING:
                    return None
                me = _own_addresses(channel, state)
                await self._resolve_hidden(channel, server, me)
                found = (
                    [] if since is None else await self._read_history(channel, server, since, me)
                )
            except (NoHistory, Forbidden, WahaTooOld) as error:
                log.warning("gap_repair_unavailable", channel_id=str(channel.id), reason=error.code)
                return _Sync(GapRepair.UNAVAILABLE)
        return _Sync(GapRepair.OK, found)

    async def _save_session_state(self, channel: Channel, state: SessionState) -> None:
        async with self.uow(channel.tenant_id) as uow:
            current = await uow.channels.get(channel.id)
            current.observe(state.status, at=await uow.now(), phone=read_phone(state.phone))
            try:
                await uow.commit()
            except Conflict as error:
                raise ChannelConflict from error

    async def _resolve_hidden(self, channel: Channel, server: ChannelServer, me: _Me) -> None:
        """Look up the phone address of customers known only by a hidden address (``@lid``)."""
        async with self.uow(channel.tenant_id) as uow:
            hidden = await uow.history.hidden_addresses(channel.id, limit=_MAX_ADDRESS_LOOKUPS)
        for lid in hidden:
            number = me["id"] if lid == me["lid"] else await server.address_of_lid(lid)
            if number is None:
                continue
            addresses = addresses_of(lid, number)
            async with self.uow(channel.tenant_id) as uow:
                customer = await find_or_create_customer(uow, channel.tenant_id, addresses)
                if not customer.is_private:
                    await open_conversation(uow, channel, customer, addresses)
                try:
                    await uow.commit()
                except Conflict as error:
                    raise ChannelConflict from error

    async def _read_history(
        self, channel: Channel, server: ChannelServer, since: datetime, me: _Me
    ) -> list[datetime]:
        """Put what was missed into the inbox, and return the send times of the new messages."""
        heard_until = channel.catch_up.heard_until
        # a message from before an outage may have been edited during it
        start = min(since, heard_until - EDIT_WINDOW) if heard_until else since
        found = []
        for chat in await server.chats_since(start):
            if chat in me.values():
                continue
            messages = await server.messages_since(chat, start)
            async with self.uow(channel.tenant_id) as uow:
                missed = await _store_missed(uow, channel, chat, messages, since=since, me=me)
                await uow.commit()
            if missed:
                log.info("gap_repaired", channel_id=str(channel.id), messages=len(missed))
            found += missed
        return found


async def _store_missed(
    uow: UnitOfWork,
    channel: Channel,
    chat: str,
    messages: Sequence[dict[str, Any]],
    *,
    since: datetime,
    me: _Me,
) -> list[datetime]:
    """Put a chat's missed edits and messages into the inbox. Return the messages' send times."""
    named = [(native, each) for each in messages if (native := native_of(each.get("id")))]
    unknown = await uow.history.unknown_ids(channel.id, [native for native, _ in named])
    found = []
    for native, message in named:
        if native not in unknown:
            if edit := await find_missed_edit(uow, channel, message):
                await uow.inbox.put(channel.id, _as_event(channel, "message.edited", edit, me))
            continue

        sent_at = read_timestamp(message.get("timestamp"))
        is_earlier = sent_at is not None and sent_at < since.replace(microsecond=0)
        if is_earlier or is_with_bot(message) or await is_forgotten(uow, chat, sent_at):
            continue
        if await uow.inbox.put(channel.id, _as_event(channel, "message.any", message, me)):
            found.append(sent_at or since)
    return found


async def _record_sync(
    uow: UnitOfWork,
    channel_id: ChannelId,
    sync: _Sync,
    *,
    since: datetime | None,
    started: datetime,
) -> None:
    """End the wait of a number that has caught up, and store where the next read starts."""
    channel = await uow.channels.get(channel_id)
    if channel.is_catching_up:
        now = await uow.now()
        has_history = channel.capabilities.history
        complete_at = channel.catch_up.record(sync.found, has_history=has_history, at=now)
        if complete_at <= started and await uow.history.is_processed(channel_id, until=complete_at):
            await end_wait(uow, channel, at=now)

    if sync.repair is not GapRepair.UNKNOWN:
        await uow.history.set_gap_repair(channel_id, sync.repair)
    if sync.repair is GapRepair.OK:
        await uow.history.move_watermark(channel_id, _next_start(channel, since, started))


def _next_start(channel: Channel, since: datetime | None, started: datetime) -> datetime:
    if since is None:  # on the first run nothing was missed: earlier messages get no answer
        return started
    if channel.catch_up.expects_missed_messages(started):
        return since
    return started - _WATERMARK_OVERLAP


def _own_addresses(channel: Channel, state: SessionState) -> _Me:
    phone = read_phone(state.phone) or channel.phone
    return _Me(id=phone_address(phone) if phone else None, lid=state.lid)


def _as_event(channel: Channel, event: str, payload: dict[str, Any], me: _Me) -> bytes:
    """Build the webhook body of a missed message or edit.

    The bytes are deterministic, so the inbox deduplicates a message that is read twice.
    """
    envelope = {"event": event, "session": channel.session, "me": me, "payload": payload}
    return msgspec.json.encode(envelope, order="sorted")
