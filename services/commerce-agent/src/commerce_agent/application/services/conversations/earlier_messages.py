"""Earlier messages: a chat's last week before its number was first linked.

They are loaded at the chat's first new message, as context. They need no reply, raise no event and
come without their files.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

from commerce_agent.application.ports.channels import ChannelServers, NoHistory
from commerce_agent.application.ports.conversations.message_store import (
    EARLIER,
    MessageResolution,
    NewMessage,
)
from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.services.conversations.assisted_chats import awaits_other_side
from commerce_agent.application.services.conversations.masking import mask_event
from commerce_agent.application.services.conversations.readings import schedule_reading
from commerce_agent.application.tasks import earlier_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.channels.channel import Channel, ChannelState
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.ai_modes import chat_mode, privacy_allows_reading
from commerce_agent.domain.services.inbound.alias_rules import HIDDEN_SUFFIX, addresses_of
from commerce_agent.domain.services.turn_rules import MAX_STORE_WAIT
from commerce_agent.domain.value_objects.ids import MessageId
from shared.channels.events import MessageEvent
from shared.channels.quotes import QUOTED_MEDIA
from shared.kernel.errors import Unavailable
from shared.kernel.ids import ConversationId, new_id
from shared.kernel.tasks import Claim
from shared.messaging.port import Postpone

_PERIOD: Final = timedelta(days=7)
_MAX_MESSAGES: Final = 300
_MIN_RETRY_DELAY: Final = timedelta(seconds=2)
_MAX_RETRY_DELAY: Final = timedelta(minutes=10)
_MAX_WAIT: Final = timedelta(days=1)
"""The longest wait for a number that is disconnected. Staff are alerted to that anyway."""


async def request_earlier_messages(
    uow: UnitOfWork, channel: Channel, customer: Customer, conversation: Conversation
) -> None:
    """Have a chat's earlier messages loaded once, if it has a mode. The caller commits."""
    if conversation.earlier_requested_at or chat_mode(channel, customer) is None:
        return
    # a message can overtake the event that reports the link
    has_history = channel.first_linked_at or channel.awaits_first_link
    if has_history and privacy_allows_reading(channel, customer):
        conversation.request_earlier(at=await uow.now())
        await uow.tx.enqueue(earlier_task(conversation.id))


@dataclass(frozen=True, slots=True)
class _History:
    """One chat's history on the server."""

    addresses: Sequence[str]
    messages: Sequence[MessageEvent]
    until: datetime


@dataclass(frozen=True, slots=True)
class EarlierMessageLoader:
    """Reads a chat's earlier messages (``conversation.earlier``).

    While a newly linked phone is still copying its chats, they are read once more after that.
    """

    uow: UnitOfWorkFactory
    servers: ChannelServers
    announcements: ChangeNotifier

    async def handle(self, claim: Claim) -> None:
        """Store what the server has now. Raises `Postpone` if it cannot be read yet."""
        conversation_id = ConversationId(UUID(claim.key))
        try:
            is_complete = await self._load(claim, conversation_id)
        except NoHistory:
            is_complete = True
        except Unavailable:
            is_complete = False
        if not is_complete and claim.age < _MAX_WAIT:
            raise Postpone(min(max(_MIN_RETRY_DELAY, claim.age), _MAX_RETRY_DELAY))
        async with self.uow(claim.tenant_id) as uow:
            if conversation := await uow.conversations.find(conversation_id):
                conversation.mark_earlier_loaded()
            await uow.commit_task(claim)

    async def _load(self, claim: Claim, conversation_id: ConversationId) -> bool:
        """Read and store the history. Returns ``False`` if that has to be tried again."""
        async with self.uow(claim.tenant_id) as uow:
            conversation = await uow.conversations.find(conversation_id)
            if conversation is None:
                return True
            tenant = await uow.tenants.get(claim.tenant_id)
            channel = await uow.channels.get(conversation.channel_id)
            customer = await uow.customers.get(conversation.customer_id)
        history = await self._read(tenant, channel, conversation.address, customer.addresses)
        if history is None:
            return False
        async with self.uow(claim.tenant_id) as uow:
            conversation = await uow.conversations.find(conversation_id)
            owners = await uow.customers.owners_of(history.addresses)
            was_ever_private = any(each.is_private or each.private_until for each in owners)
            if conversation is None or was_ever_private or channel.is_own(history.addresses):
                return True
            now = await uow.now()
            # A new message that is not stored yet may be in the history, and must be answered.
            if claim.age < MAX_STORE_WAIT and await uow.inbox.unsettled_of(
                conversation.customer_id
            ):
                return False
            was_one_sided = await awaits_other_side(uow, conversation)
            has_grown = await _store(uow, conversation, history)
            if has_grown and was_one_sided:
                await schedule_reading(uow, conversation, at=now)
            copied_at = channel.history_copied_at
            if copied_at is not None and now < copied_at:
                await uow.tx.enqueue(earlier_task(conversation_id, copied_at))
            await uow.commit()
        if has_grown:
            await self.announcements.conversation_changed(claim.tenant_id, conversation_id)
        return True

    async def _read(
        self, tenant: Tenant, channel: Channel, chat: str, known: Sequence[str]
    ) -> _History | None:
        """Ask the server, or return ``None`` if the number is not connected."""
        if channel.first_linked_at is None:
            return None
        until = channel.first_linked_at.replace(microsecond=0)  # as WhatsApp's times are
        async with self.servers.open(tenant, channel) as server:
            if server is None:
                raise NoHistory
            if ChannelState((await server.state()).status) is not ChannelState.WORKING:
                return None
            # The server may not know a hidden address that a message has named.
            hidden = [address for address in known if address.endswith(HIDDEN_SUFFIX)]
            named = addresses_of(chat, await server.other_address(chat))
            addresses = tuple(dict.fromkeys((*named, *hidden)))
            messages: list[MessageEvent] = []
            for address in addresses:
                found = await server.messages_between(address, until - _PERIOD, until)
                messages += map(mask_event, found[-_MAX_MESSAGES:])
        return _History(addresses, messages, until)


async def _store(uow: UnitOfWork, conversation: Conversation, history: _History) -> bool:
    """Store the messages that are neither known nor erased. Returns whether there were any."""
    native_ids = [event.native_id for event in history.messages]
    unknown = await uow.history.unknown_ids(conversation.channel_id, native_ids)
    erased_at = await uow.history.erased_at(history.addresses)
    has_grown = False
    for event in history.messages:
        sent_at = event.sent_at
        if event.native_id not in unknown or sent_at is None or sent_at >= history.until:
            continue
        if erased_at is None or sent_at > erased_at:
            has_grown |= await uow.messages.add(_as_earlier(conversation, event, sent_at))
    return has_grown


def _as_earlier(conversation: Conversation, event: MessageEvent, sent_at: datetime) -> NewMessage:
    files = ("media", QUOTED_MEDIA)
    content = {key: value for key, value in event.content.items() if key not in files}
    return NewMessage(
        id=MessageId(new_id()),
        channel_id=conversation.channel_id,
        conversation_id=conversation.id,
        direction="out" if event.from_me else "in",
        native_id=event.native_id,
        sender=event.sender,
        content_type=event.content_type.value,
        body=event.text,
        content=content | {EARLIER: True},
        reply_to=event.reply_to,
        answered_how=None if event.from_me else MessageResolution.NOTHING_TO_ANSWER,
        sent_at=sent_at,
        received_at=sent_at,  # or it would count as the chat's latest message
    )
