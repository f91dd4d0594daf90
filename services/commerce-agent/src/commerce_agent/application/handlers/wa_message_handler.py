"""Ingestion of channel webhooks: each event is applied once, in a transaction of its own.

The last event of a body commits together with the inbox row. If a worker dies before that, the
earlier events are applied again, which changes nothing.
"""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Final
from uuid import UUID

import structlog

from commerce_agent.application.ports.channels import ChannelServers
from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.inbound import InboxState, ReceivedEvent
from commerce_agent.application.services.channels.secrets import (
    PREVIOUS_WEBHOOK_SECRET,
    ChannelSecrets,
)
from commerce_agent.application.services.conversations.masking import mask_event
from commerce_agent.application.services.customers.addresses import simulates_real_customer
from commerce_agent.application.services.inbound.address_changes import follow_address_change
from commerce_agent.application.services.inbound.broadcast_lists import (
    file_with_recipient,
    file_with_sender,
    is_under_mode,
)
from commerce_agent.application.services.inbound.customer_messages import (
    CustomerMessageIngestor,
    effective_sent_at,
)
from commerce_agent.application.services.inbound.message_changes import MessageChanges
from commerce_agent.application.services.inbound.number_state import (
    apply_account_event,
    clear_problem_if_sent,
    follow_lockout,
    follow_messaging_limit,
    follow_session_status,
)
from commerce_agent.application.services.inbound.outgoing_echoes import OutgoingMessageIngestor
from commerce_agent.application.services.inbound.privacy import OWN_CHAT, body_to_keep
from commerce_agent.application.services.inbound.private_contacts import (
    PRIVATE,
    is_private_event,
    lacks_number,
)
from commerce_agent.application.services.inbound.result import (
    IngestResult,
    ignored,
    overall_result,
    parked,
    stored_result,
)
from commerce_agent.application.services.inbound.send_statuses import apply_status
from commerce_agent.application.services.inbound.stop_requests import apply_marketing_preference
from commerce_agent.application.tasks import repair_task, template_sync_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.customer import NotOnlySimulated
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.inbound.alias_rules import (
    addresses_of,
    needs_look_up,
)
from commerce_agent.domain.services.turn_rules import MAX_STORE_WAIT
from shared.channels.events import (
    BROADCAST_LIST,
    AckEvent,
    AddressChangedEvent,
    ChannelEvent,
    DownloadStartedEvent,
    EditedEvent,
    IgnoredEvent,
    LockoutEvent,
    MarketingPreferenceEvent,
    MessageEvent,
    MessagingLimitEvent,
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
from shared.kernel.tasks import Claim
from shared.messaging.port import Postpone
from shared.security.crypto import KeyRing

log = structlog.get_logger()

_MAX_ATTEMPTS: Final = 4
_LOOKUP_RETRY_DELAY: Final = timedelta(minutes=1)
_DOWNLOAD_RECHECK_DELAY: Final = timedelta(seconds=1)


class StoreConflict(Unavailable):
    code = "store_contended"
    message = "The customer or channel kept changing concurrently. The event will be retried."


@dataclass(slots=True)
class _Lookup:
    """A request to the channel's server for the phone number behind a new hidden address."""

    tenant: Tenant
    channel: Channel
    chat: str
    found: str | None = None
    failed: bool = False


@dataclass(slots=True)
class _Batch:
    """The progress through the events of one inbox row."""

    claim: Claim
    arrival: ReceivedEvent | None = None
    events: Sequence[ChannelEvent] = ()
    results: list[IngestResult] = field(default_factory=list)
    lookup: _Lookup | None = None
    """The lookup that was made for the current event."""
    is_done: bool = False
    is_broadcast: bool = False
    """True if the events are the copies of one event of a broadcast list."""

    def read(self, arrival: ReceivedEvent) -> None:
        """Parse the row's body. Raises `Unreadable`."""
        self.arrival = arrival
        self.events = parse_webhook(arrival.source, arrival.body)
        first = self.events[0]
        if isinstance(first, IgnoredEvent) and first.copies:
            self.events = first.copies
            self.is_broadcast = True

    def kept_body(self, last: IngestResult) -> bytes | None:
        """Return the replacement for the row's body, or ``None`` if it stays."""
        if self.is_broadcast:  # it names recipients who are no customers
            return b""
        if self.arrival is None:
            return None
        return body_to_keep(self.arrival, self.events, [*self.results, last])

    async def commit(self, uow: UnitOfWork, result: IngestResult) -> IngestResult:
        """Commit the current event, and with the last one the inbox row and its task."""
        is_last = len(self.results) + 1 >= len(self.events)
        if is_last:
            overall = overall_result([*self.results, result])
            body = self.kept_body(result)
            await uow.inbox.settle_with_commit(
                _inbox_id(self.claim), overall.state, overall.reason, body=body
            )
            uow.tx.finish_with_commit(self.claim)
        await uow.commit()
        self.results.append(result)
        self.lookup = None
        self.is_done = is_last
        return result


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
            Postpone: the event waits for the message whose download it announces, or for the
                number behind a hidden address that may be private.
            StoreConflict: every attempt met a concurrent change; the task is retried.
        """
        batch = _Batch(claim)
        while not batch.is_done:
            outcome = await self._apply_next_with_retries(batch)
            if isinstance(outcome, _Lookup):
                batch.lookup = await self._look_up(outcome)
            elif outcome.conversation_id is not None:
                await self.announcements.conversation_changed(
                    claim.tenant_id, outcome.conversation_id
                )
        result = overall_result(batch.results)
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
        arrival = await uow.inbox.find(_inbox_id(claim))
        # The body is not parsed, because that may be what killed the earlier attempts.
        body = body_to_keep(arrival, (), [parked(code)]) if arrival else None
        await uow.inbox.settle(_inbox_id(claim), InboxState.PARKED, code, body=body)

    async def _apply_next_with_retries(self, batch: _Batch) -> IngestResult | _Lookup:
        for _ in range(_MAX_ATTEMPTS):
            with suppress(Conflict):  # a row changed concurrently: retry
                async with self.uow(batch.claim.tenant_id) as uow:
                    outcome = await self._apply_next(uow, batch)
                    if isinstance(outcome, _Lookup):
                        return outcome
                    return await batch.commit(uow, outcome)
        raise StoreConflict

    async def _apply_next(self, uow: UnitOfWork, batch: _Batch) -> IngestResult | _Lookup:
        """Apply the next event, or return the lookup that it needs first."""
        arrival = batch.arrival
        if arrival is None or not batch.events:
            arrival = await uow.intake.find_event(_inbox_id(batch.claim))
            if arrival is None or arrival.is_settled:
                return ignored("settled_before")
            try:
                batch.read(arrival)
            except Unreadable as error:
                return parked(error.code)
        event = batch.events[len(batch.results)]
        if isinstance(event, IgnoredEvent):
            return ignored(event.reason)
        channel = await self._find_channel(uow, arrival, event)
        if channel is None:
            return parked("no_channel")
        return await self._screen_and_apply(uow, batch, channel, arrival, event)

    async def _screen_and_apply(
        self,
        uow: UnitOfWork,
        batch: _Batch,
        channel: Channel,
        arrival: ReceivedEvent,
        event: ChannelEvent,
    ) -> IngestResult | _Lookup:
        """Identify the event's chat, and apply the event unless that chat is not kept."""
        addresses: tuple[str, ...] = ()
        if chat_addresses := _chat_addresses(event):
            chat, alternate = chat_addresses
            named = addresses_of(chat, alternate)
            if batch.is_broadcast and not await is_under_mode(uow, channel, named):
                return ignored("broadcast")
            if batch.lookup is not None:
                alternate = batch.lookup.found or alternate
            elif needs_look_up(chat, alternate) and await _is_unresolved(uow, arrival, chat):
                return _Lookup(await uow.tenants.get(channel.tenant_id), channel, chat)
            addresses = addresses_of(chat, alternate)

        if channel.is_own(addresses):
            return ignored(OWN_CHAT)
        if await simulates_real_customer(uow, channel, addresses):
            return ignored(NotOnlySimulated.code)
        if arrival.may_be_private and await is_private_event(uow, arrival, event, addresses):
            return ignored(PRIVATE)
        if batch.lookup is not None and batch.lookup.failed:
            if arrival.may_be_private and await uow.private_contacts.exist():
                raise Postpone(_LOOKUP_RETRY_DELAY)
            await uow.tx.enqueue(repair_task(channel.id, delay=_LOOKUP_RETRY_DELAY))
        if isinstance(event, MessageEvent):
            return await self._take_message(uow, channel, arrival, event, addresses)
        return await self._apply(uow, channel, arrival, event, addresses)

    async def _take_message(
        self,
        uow: UnitOfWork,
        channel: Channel,
        arrival: ReceivedEvent,
        event: MessageEvent,
        addresses: tuple[str, ...],
    ) -> IngestResult:
        if event.is_withheld:  # a one-time code, which WhatsApp shows only on the phone
            return ignored("withheld")
        if BROADCAST_LIST in event.content:
            file = file_with_recipient if event.from_me else file_with_sender
            sent_at = effective_sent_at(event, arrival)
            return await file(uow, channel, mask_event(event), addresses, sent_at=sent_at)
        if event.from_me:
            return await self.own.take(uow, channel, arrival, event, addresses)
        return await self.intake.take(uow, channel, arrival, mask_event(event), addresses)

    async def _find_channel(
        self, uow: UnitOfWork, arrival: ReceivedEvent, event: ChannelEvent
    ) -> Channel | None:
        """Find the channel of the event's session.

        It is the endpoint's own or, because channels may share a webhook secret, another one with
        the same secret.
        """
        endpoint = await uow.channels.find(arrival.endpoint_id)
        if endpoint is None or endpoint.is_named(event.session):
            return endpoint
        tenant = await uow.tenants.get(endpoint.tenant_id)
        channels = await uow.channels.all()
        return self._channel_sharing_secret(tenant, endpoint, channels, event.session)

    def _channel_sharing_secret(
        self, tenant: Tenant, endpoint: Channel, channels: Sequence[Channel], session: str
    ) -> Channel | None:
        secrets = ChannelSecrets.of(tenant, self.keys)
        accepted = _accepted_secrets(secrets, endpoint)
        for channel in channels:
            if channel.is_named(session) and _accepted_secrets(secrets, channel) & accepted:
                return channel
        return None

    async def _look_up(self, lookup: _Lookup) -> _Lookup:
        """Ask the server. A failure is noted on the lookup."""
        try:
            async with self.servers.open(lookup.tenant, lookup.channel) as server:
                lookup.found = await server.address_of_lid(lookup.chat) if server else None
        except DomainError as error:
            lookup.failed = True
            log.warning("lid_not_resolved", code=error.code, channel_id=str(lookup.channel.id))
        return lookup

    async def _apply(
        self,
        uow: UnitOfWork,
        channel: Channel,
        arrival: ReceivedEvent,
        event: ChannelEvent,
        addresses: tuple[str, ...],
    ) -> IngestResult:
        if isinstance(event, StatusEvent):
            await clear_problem_if_sent(uow, channel, event)
        match event:
            case DownloadStartedEvent():
                return await _await_download(uow, channel, arrival, event)
            case EditedEvent():
                event = mask_event(event)
                return await self.changes.edit(uow, channel, event, addresses, arrival=arrival)
            case RevokedEvent():
                return await self.changes.revoke(uow, channel, event, addresses)
            case ReactionEvent():
                return await self.changes.react(uow, channel, event, addresses)
            case StatusEvent() if result := await apply_status(uow, channel, event):
                return result
            case AckEvent():
                return await self.changes.acknowledge(uow, channel, event)
            case SessionStatusEvent() if channel.business_account_id:
                return await apply_account_event(uow, channel, event)
            case SessionStatusEvent():
                return await follow_session_status(uow, channel, event)
            case LockoutEvent():
                return await follow_lockout(uow, channel, event)
            case MessagingLimitEvent():
                return await follow_messaging_limit(uow, event)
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


async def _is_unresolved(uow: UnitOfWork, arrival: ReceivedEvent, hidden: str) -> bool:
    """Check for a new hidden address, or for a known one that may yet prove to be private."""
    if arrival.may_be_private:
        return await lacks_number(uow, hidden)
    return not await uow.customers.has_address(hidden)


async def _await_download(
    uow: UnitOfWork, channel: Channel, arrival: ReceivedEvent, event: DownloadStartedEvent
) -> IngestResult:
    """Leave the event unsettled until its message is stored, which makes the chat's turn wait."""
    message = await uow.messages.find(channel.id, event.native_id, direction="in")
    is_missing = message is None or message.is_stub
    if is_missing and await uow.now() - arrival.received_at < MAX_STORE_WAIT:
        raise Postpone(_DOWNLOAD_RECHECK_DELAY)
    return ignored("download_started")


def _accepted_secrets(secrets: ChannelSecrets, channel: Channel) -> set[str]:
    """Return a channel's webhook secrets: the current one and, during a rotation, the old one."""
    accepted = {secrets.webhook_secret(channel)}
    if channel.previous_webhook_secret_ciphertext is not None:
        accepted.add(
            secrets.cipher.decrypt(
                channel.previous_webhook_secret_ciphertext,
                table="channels",
                column=PREVIOUS_WEBHOOK_SECRET,
                row=channel.id,
            )
        )
    return accepted


def _inbox_id(claim: Claim) -> InboxId:
    return InboxId(UUID(claim.key))
