"""Runs broadcasts: each step releases a few recipients to the ordinary send path.

A step is one transaction that queues the messages, marks their recipients and schedules the next
step. A crash therefore repeats no recipient, and the messenger's rules decide each outcome.

Consent is checked when the audience is stored, when a recipient is released, and in
``claim_send()``. A STOP is stored under the conversation's lock, which the claim takes too, so no
message is claimed after it.
"""

from dataclasses import dataclass, field
from datetime import UTC, datetime, time, timedelta
from random import Random
from typing import Final
from uuid import UUID
from zoneinfo import ZoneInfo

from commerce_agent.application.ports.broadcasts import WaitingRecipient
from commerce_agent.application.ports.conversations.send_store import SendKind
from commerce_agent.application.services.broadcasts.broadcast_service import (
    allowance_of,
    pause_broadcast,
    reach_of,
)
from commerce_agent.application.services.broadcasts.message import BroadcastMessage
from commerce_agent.application.services.customers.addresses import find_or_create_customer
from commerce_agent.application.services.notifications.send import service_window
from commerce_agent.application.tasks import broadcast_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.broadcast import (
    Broadcast,
    BroadcastStatus,
    PauseReason,
    WaitReason,
)
from commerce_agent.domain.entities.channels.channel import Channel, ChannelState
from commerce_agent.domain.entities.channels.template import (
    FilledTemplateTooLong,
    TemplateNotSendable,
    TemplateVariablesMissing,
)
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.broadcasts.limits import sending_limits
from commerce_agent.domain.services.inbound.alias_rules import phone_address
from commerce_agent.domain.services.quiet_hours import after_quiet_hours, quiet_from
from commerce_agent.domain.value_objects.ids import BroadcastId, ReplyId
from commerce_agent.domain.value_objects.whatsapp_templates import WindowClosed
from shared.kernel.ids import new_id
from shared.kernel.tasks import Claim

_OUTCOME_POLL: Final = timedelta(seconds=1)
_MAX_REVIEW_WAIT: Final = timedelta(hours=24)
"""After a longer wait for the review of a restore, staff decide whether the message still fits."""


class _Skipped(Exception):
    """A recipient gets no message."""

    def __init__(self, reason: str) -> None:
        self.reason = reason


@dataclass(frozen=True, slots=True)
class BroadcastRunner:
    """Handles ``broadcast.advance`` tasks."""

    uow: UnitOfWorkFactory
    random: Random = field(default_factory=Random)

    async def handle(self, claim: Claim) -> None:
        """Take the broadcast's next step if it is due."""
        async with self.uow(claim.tenant_id) as uow:
            broadcast = await uow.broadcasts.get(BroadcastId(UUID(claim.key)))
            now = await uow.now()
            if broadcast.next_at is not None and broadcast.next_at <= now:
                await self._step(uow, broadcast, now)
            if broadcast.next_at is not None:
                await uow.tx.enqueue(broadcast_task(broadcast.id, broadcast.next_at))
            await uow.commit_task(claim)

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Pause a broadcast whose step keeps failing, so that staff see it."""
        broadcast = await uow.broadcasts.get(BroadcastId(UUID(claim.key)))
        if broadcast.next_at is not None:
            await pause_broadcast(uow, broadcast, PauseReason.ERROR)

    async def _step(self, uow: UnitOfWork, broadcast: Broadcast, now: datetime) -> None:
        recipients = uow.broadcast_recipients
        if broadcast.status is BroadcastStatus.SCHEDULED:
            await recipients.add_audience(broadcast, await reach_of(uow, broadcast.draft))
            broadcast.start(at=now)
        elif await recipients.waiting(broadcast, limit=1):
            await self._continue(uow, broadcast, now)
        elif await recipients.is_unfinished(broadcast.id):
            broadcast.continue_at(now + _OUTCOME_POLL)
        else:
            broadcast.finish(at=now)

    async def _continue(self, uow: UnitOfWork, broadcast: Broadcast, now: datetime) -> None:
        message = await BroadcastMessage.load(uow, broadcast.draft)
        channel = await uow.channels.get(broadcast.draft.channel_id)
        local = now.astimezone(ZoneInfo(message.shop.timezone))
        quiet_until = after_quiet_hours(message.shop, now)
        cause = (await uow.broadcast_recipients.health(broadcast)).pause_reason
        if reason := cause or _template_problem(message):
            await pause_broadcast(uow, broadcast, reason)
        elif message.shop.is_unreviewed:
            broadcast.wait(WaitReason.RESTORE_REVIEW, at=now)
        elif _has_outwaited_review(broadcast, now):
            await pause_broadcast(uow, broadcast, PauseReason.RESTORED)
        elif not _can_send(message.shop, channel):
            broadcast.wait(WaitReason.CHANNEL, at=now)
        elif channel.is_restricted(now):
            broadcast.wait(WaitReason.DAILY_LIMIT, at=now, until=channel.problem_until)
        elif quiet_until > now and broadcast.draft.respects_quiet_hours:
            broadcast.wait(WaitReason.QUIET_HOURS, at=now, until=quiet_until)
        elif await uow.broadcasts.has_earlier_running(broadcast):
            broadcast.wait(WaitReason.OTHER_BROADCAST, at=now)
        else:
            await self._release_batch(uow, broadcast, message, channel, local)

    async def _release_batch(
        self,
        uow: UnitOfWork,
        broadcast: Broadcast,
        message: BroadcastMessage,
        channel: Channel,
        now: datetime,
    ) -> None:
        """Release as many recipients as the limits allow. ``now`` is in the shop's time zone."""
        recipients = uow.broadcast_recipients
        pace = sending_limits(channel.capabilities).pace(broadcast.draft)
        today = datetime.combine(now.date(), time.min, now.tzinfo)
        load = await recipients.load(channel.id, day_began_at=today if pace.daily_limit else None)
        if pace.daily_limit is not None and load.sent_today >= pace.daily_limit:
            broadcast.wait(WaitReason.DAILY_LIMIT, at=now, until=today + timedelta(days=1))
            return
        if load.is_inbox_behind:  # every message brings more webhooks: its receipts
            broadcast.continue_at(now.astimezone(UTC) + _OUTCOME_POLL)
            return
        size = pace.batch_size(in_flight=load.in_flight, sent_today=load.sent_today)
        allowance = await allowance_of(uow, channel) if size and message.template else None
        if allowance is None or allowance.left:
            size = min(size, allowance.left) if allowance else size
            batch = await recipients.waiting(broadcast, limit=size)
        elif not (batch := await recipients.waiting(broadcast, limit=size, only_free=True)):
            broadcast.wait(WaitReason.DAILY_LIMIT, at=now, until=allowance.frees_at)
            return
        for recipient in batch:
            try:
                await _release(uow, broadcast, message, recipient, now)
            except _Skipped as skipped:
                await recipients.skip(broadcast.id, recipient.customer_id, skipped.reason)
        pause = pace.pause_after(size, self.random) if size else _OUTCOME_POLL
        broadcast.continue_at(now.astimezone(UTC) + pause)


def _has_outwaited_review(broadcast: Broadcast, now: datetime) -> bool:
    has_waited = broadcast.wait_reason is WaitReason.RESTORE_REVIEW
    return has_waited and now - (broadcast.running_since or now) > _MAX_REVIEW_WAIT


def _can_send(shop: Tenant, channel: Channel) -> bool:
    is_connected = channel.state in (ChannelState.WORKING, ChannelState.UNKNOWN)
    return shop.is_active and channel.active and is_connected


def _template_problem(message: BroadcastMessage) -> PauseReason | None:
    """Check the template at every step, because Meta can pause or change it at any time."""
    try:
        message.part_for(None)
    except TemplateNotSendable, TemplateVariablesMissing, FilledTemplateTooLong:
        return PauseReason.TEMPLATE
    return None


async def _release(
    uow: UnitOfWork,
    broadcast: Broadcast,
    message: BroadcastMessage,
    recipient: WaitingRecipient,
    now: datetime,
) -> None:
    """Queue one recipient's message. The messenger checks consent again when it claims it."""
    customer = await uow.customers.find(recipient.customer_id)
    if customer is None or not customer.accepts_marketing:
        raise _Skipped("opted_out")
    try:
        part = message.part_for(customer)
    except FilledTemplateTooLong as error:
        raise _Skipped(error.code) from error
    if recipient.conversation_id is not None:
        conversation = await uow.conversations.find(recipient.conversation_id)
    else:
        conversation = await _open_chat(uow, broadcast, customer) if message.template else None
    if conversation is None:
        raise _Skipped("unreachable")
    if message.template is None and not (await service_window(uow, conversation)).is_open:
        raise _Skipped(WindowClosed.code)
    [send_id] = await uow.sends.add(
        conversation,
        [part],
        kind=SendKind.BROADCAST,
        reply_id=ReplyId(new_id()),
        author=broadcast.draft.name,
        quiet_from=quiet_from(message.shop, now) if broadcast.draft.respects_quiet_hours else None,
    )
    await uow.broadcast_recipients.release(broadcast.id, customer.id, send_id)


async def _open_chat(
    uow: UnitOfWork, broadcast: Broadcast, customer: Customer
) -> Conversation | None:
    """Open a first chat, which stays out of the inbox's open chats until the customer replies."""
    if customer.phone is None:
        return None
    address = phone_address(customer.phone)
    owner = await find_or_create_customer(uow, customer.tenant_id, (address,))
    if owner.id != customer.id:
        return None  # a duplicate record: the number's own record has its own consent
    chat = await uow.conversations.open(broadcast.draft.channel_id, customer.id, address=address)
    if chat.last_message_at is None:
        chat.start_resolved()
    return chat
