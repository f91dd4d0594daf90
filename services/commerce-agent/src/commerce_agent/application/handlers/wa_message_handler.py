"""Ingestion of channel webhooks: each event is applied once, in a transaction of its own.

The last event of a body commits together with the inbox row. If a worker dies before that, the
earlier events are applied again, which changes nothing.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Final
from uuid import UUID

import structlog

from commerce_agent.application.ports.change_notifier import ChangeNotifier
from commerce_agent.application.ports.channel_server import ChannelServers
from commerce_agent.application.ports.inbox import InboxState, ReceivedEvent
from commerce_agent.application.services.channels.secrets import (
    PREVIOUS_WEBHOOK_SECRET,
    ChannelSecrets,
)
from commerce_agent.application.services.inbound.address_changes import follow_address_change
from commerce_agent.application.services.inbound.customer_messages import CustomerMessageIngestor
from commerce_agent.application.services.inbound.marketing_preferences import (
    apply_marketing_preference,
)
from commerce_agent.application.services.inbound.message_changes import MessageChanges
from commerce_agent.application.services.inbound.outgoing_echoes import OutgoingMessageIngestor
from commerce_agent.application.services.inbound.result import (
    IngestResult,
    ignored,
    overall_result,
    parked,
    stored_result,
)
from commerce_agent.application.services.inbound.send_statuses import apply_status
from commerce_agent.application.tasks.backfill import repair_task
from commerce_agent.application.tasks.whatsapp_templates import template_sync_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.channel import Channel, ChannelState
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.alias_rules import addresses_of, needs_look_up
from commerce_agent.domain.value_objects.phone import BadPhone, Phone, parse_phone
from shared.channels.addresses import phone_of
from shared.channels.events import (
    AckEvent,
    AddressChangedEvent,
    ChannelEvent,
    EditedEvent,
    IgnoredEvent,
    MarketingPreferenceEvent,
    MessageEvent,
    ReactionEvent,
    RevokedEvent,
    SessionStatusEvent,
    StatusEvent,
    TemplatesChangedEvent,
)
from shared.channels.json_fields import Unreadable
from shared.channels.webhooks import parse_webhook
from shared.kernel.errors import Conflict, DomainError, Unavailable
from shared.kernel.ids import InboxId
from shared.messaging.port import Claim
from shared.security.crypto import KeyRing

log = structlog.get_logger()

_MAX_ATTEMPTS: Final = 4
_LOOKUP_RETRY_DELAY: Final = timedelta(minutes=1)


class StoreConflict(Unavailable):
    code = "store_contended"
    message = "The customer or channel kept changing concurrently. The event will be retried."


@dataclass(frozen=True, slots=True)
class _EventOrigin:
    """The tenant and channel that an event belongs to."""

    tenant: Tenant
    channel: Channel
    sender_is_new: bool
    """True if no customer has this address yet."""


@dataclass(frozen=True, slots=True)
class _Batch:
    """The progress through the events of one inbox row."""

    claim: Claim
    arrival: ReceivedEvent
    size: int
    results: list[IngestResult] = field(default_factory=list)

    @property
    def is_at_last_event(self) -> bool:
        return len(self.results) == self.size - 1

    async def commit(self, uow: UnitOfWork, result: IngestResult) -> None:
        """Commit the current event, and with the last one the inbox row and its task."""
        if self.is_at_last_event:
            overall = overall_result([*self.results, result])
            await uow.inbox.settle(self.arrival.id, overall.state, overall.reason)
            uow.tx.finish_with_commit(self.claim)
        await uow.commit()


@dataclass(frozen=True, slots=True, kw_only=True)
class WAMessageHandler:
    """Processes the stored webhooks of all channels (``inbox.waha``, ``inbox.whatsapp_cloud``)."""

    uow: UnitOfWorkFactory
    keys: KeyRing
    servers: ChannelServers
    announcements: ChangeNotifier
    intake: CustomerMessageIngestor
    own: OutgoingMessageIngestor
    changes: MessageChanges

    async def handle(self, claim: Claim) -> None:
        """Apply one inbox event.

        Raises:
            ClaimLost: another worker took over the task.
            StoreConflict: every attempt met a concurrent change; the task is retried.
        """
        async with self.uow(claim.tenant_id) as uow:
            arrival = await uow.inbox.find(_inbox_id(claim))
            if arrival is None or arrival.is_settled:
                uow.tx.finish_with_commit(claim)
                await uow.commit()
                return
        result = await self._process(claim, arrival)
        log_event = log.warning if result.state is InboxState.PARKED else log.debug
        log_event(
            "event_settled",
            tenant_id=str(claim.tenant_id),
            inbox_id=claim.key,
            state=result.state.value,
            reason=result.reason,
        )

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Park an event that could not be stored, for later review. The caller commits."""
        await uow.inbox.settle(_inbox_id(claim), InboxState.PARKED, code)

    async def _process(self, claim: Claim, arrival: ReceivedEvent) -> IngestResult:
        try:
            events = parse_webhook(arrival.source, arrival.body)
        except Unreadable as error:
            return await self._without_effect(_Batch(claim, arrival, 1), parked(error.code))
        batch = _Batch(claim, arrival, len(events))
        for event in events:
            result = await self._process_event(batch, event)
            batch.results.append(result)
            if result.conversation_id is not None:
                await self.announcements.conversation_changed(
                    claim.tenant_id, result.conversation_id
                )
        return overall_result(batch.results)

    async def _process_event(self, batch: _Batch, event: ChannelEvent) -> IngestResult:
        if isinstance(event, IgnoredEvent):
            return await self._without_effect(batch, ignored(event.reason))
        origin = await self._find_origin(batch.claim, batch.arrival, event)
        if origin is None:
            return await self._without_effect(batch, parked("no_channel"))
        addresses, look_up_failed = await self._addresses(origin, event)
        for _ in range(_MAX_ATTEMPTS):
            try:
                return await self._store(batch, event, origin.channel, addresses, look_up_failed)
            except Conflict:  # a row changed concurrently: retry
                continue
        raise StoreConflict

    async def _without_effect(self, batch: _Batch, result: IngestResult) -> IngestResult:
        if batch.is_at_last_event:
            async with self.uow(batch.claim.tenant_id) as uow:
                await batch.commit(uow, result)
        return result

    async def _find_origin(
        self, claim: Claim, arrival: ReceivedEvent, event: ChannelEvent
    ) -> _EventOrigin | None:
        """Find the channel of the event's session.

        It is the endpoint's own or, because channels may share a webhook secret, another one with
        the same secret.
        """
        async with self.uow(claim.tenant_id) as uow:
            tenant = await uow.tenants.get(claim.tenant_id)
            endpoint = await uow.channels.find(arrival.endpoint_id)
            if endpoint is None:
                return None
            channel: Channel | None = endpoint
            if not endpoint.is_named(event.session):
                channel = self._channel_sharing_secret(
                    tenant, endpoint, await uow.channels.all(), event.session
                )
            if channel is None:
                return None
            chat_addresses = _chat_addresses(event)
            is_new = chat_addresses is not None and not await uow.customers.find_by_addresses(
                (chat_addresses[0],)
            )
        return _EventOrigin(tenant, channel, is_new)

    def _channel_sharing_secret(
        self, tenant: Tenant, endpoint: Channel, channels: Sequence[Channel], session: str
    ) -> Channel | None:
        secrets = ChannelSecrets.of(tenant, self.keys)
        accepted = _accepted_secrets(secrets, endpoint)
        for channel in channels:
            if channel.is_named(session) and _accepted_secrets(secrets, channel) & accepted:
                return channel
        return None

    async def _addresses(
        self, origin: _EventOrigin, event: ChannelEvent
    ) -> tuple[tuple[str, ...], bool]:
        """Return the addresses of the chat's customer, and whether a lookup failed.

        The server is asked only about a new hidden address. If it is unavailable, the message is
        still stored, under the hidden address.
        """
        chat_addresses = _chat_addresses(event)
        if chat_addresses is None:
            return (), False
        chat, alternate = chat_addresses
        failed = False
        if origin.sender_is_new and needs_look_up(chat, alternate):
            try:
                async with self.servers.open(origin.tenant, origin.channel) as server:
                    alternate = await server.address_of_lid(chat) if server else None
            except DomainError as error:
                failed = True
                log.warning("lid_not_resolved", code=error.code, channel_id=str(origin.channel.id))
        return addresses_of(chat, alternate), failed

    async def _store(
        self,
        batch: _Batch,
        event: ChannelEvent,
        channel: Channel,
        addresses: tuple[str, ...],
        look_up_failed: bool,
    ) -> IngestResult:
        async with self.uow(channel.tenant_id) as uow:
            result = await self._apply(uow, channel, batch.arrival, event, addresses)
            if look_up_failed:
                await uow.tx.enqueue(repair_task(channel.id, delay=_LOOKUP_RETRY_DELAY))
            await batch.commit(uow, result)
        return result

    async def _apply(
        self,
        uow: UnitOfWork,
        channel: Channel,
        arrival: ReceivedEvent,
        event: ChannelEvent,
        addresses: tuple[str, ...],
    ) -> IngestResult:
        # Otherwise an alert would open a chat, and the AI's reply to its answer could alert again.
        is_real_chat = addresses and not channel.capabilities.simulated
        if is_real_chat and await uow.alert_phones.includes(addresses):
            return ignored("alert_phone")
        match event:
            case MessageEvent(from_me=True):
                return await self.own.take(uow, channel, arrival, event, addresses)
            case MessageEvent():
                return await self.intake.take(uow, channel, arrival, event, addresses)
            case EditedEvent():
                return await self.changes.edit(uow, channel, event, addresses)
            case RevokedEvent():
                return await self.changes.revoke(uow, channel, event, addresses)
            case ReactionEvent():
                return await self.changes.react(uow, channel, event, addresses)
            case StatusEvent() if result := await apply_status(uow, channel, event):
                return result
            case AckEvent():
                return await self.changes.acknowledge(uow, channel, event)
            case SessionStatusEvent():
                return await _session_status(uow, channel, event)
            case AddressChangedEvent():
                return await follow_address_change(uow, channel, event)
            case MarketingPreferenceEvent():
                return await apply_marketing_preference(uow, event, addresses)
            case TemplatesChangedEvent():
                await uow.tx.enqueue(template_sync_task(channel.id))
                return stored_result()
            case _:
                return parked("unknown_event")


def _chat_addresses(event: ChannelEvent) -> tuple[str, str | None] | None:
    """Return the event's chat address and the customer's alternate address, if given."""
    match event:
        case MessageEvent() | EditedEvent() | RevokedEvent() | ReactionEvent():
            return (event.chat, event.alternate) if event.chat else None
        case MarketingPreferenceEvent():
            return event.chat, event.alternate
    return None


async def _session_status(
    uow: UnitOfWork, channel: Channel, event: SessionStatusEvent
) -> IngestResult:
    """Update the channel's state, and backfill a session that is working again."""
    state = ChannelState(event.status)
    current = await uow.channels.get(channel.id)
    current.report_state(
        state, at=await uow.now(), phone=read_phone(event.phone), problem=event.problem
    )
    if state is ChannelState.WORKING and current.capabilities.history:
        await uow.tx.enqueue(repair_task(channel.id))
    return stored_result()


def read_phone(address: str | None) -> Phone | None:
    """Parse the phone number of a WhatsApp address or E.164 string, or return ``None``."""
    if not address:
        return None
    try:
        return parse_phone(phone_of(address) or address)
    except BadPhone:
        return None


def _accepted_secrets(secrets: ChannelSecrets, channel: Channel) -> set[str]:
    """Return a channel's webhook secrets: the current one and, during a rotation, the old one."""
    accepted = {secrets.webhook_secret(channel)}
    if channel.previous_webhook_secret_ciphertext is not None:
        accepted.add(
            secrets.cipher.open(
                channel.previous_webhook_secret_ciphertext,
                table="channels",
                column=PREVIOUS_WEBHOOK_SECRET,
                row=channel.id,
            )
        )
    return accepted


def _inbox_id(claim: Claim) -> InboxId:
    return InboxId(UUID(claim.key))
