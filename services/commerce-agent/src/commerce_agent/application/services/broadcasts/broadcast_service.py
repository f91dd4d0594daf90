"""Staff actions on broadcasts: write, preview, test, schedule, pause, resume and cancel."""

from dataclasses import dataclass, replace
from datetime import datetime
from decimal import Decimal

from commerce_agent.application.ports.broadcasts import AudienceCount
from commerce_agent.application.ports.conversations.send_store import SendKind
from commerce_agent.application.services.broadcasts.message import BroadcastMessage
from commerce_agent.application.services.customers.addresses import find_or_create_recipient
from commerce_agent.application.services.notifications.send import respect_opt_out, service_window
from commerce_agent.application.tasks import broadcast_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.broadcast import (
    Broadcast,
    BroadcastDraft,
    NoMarketingConsent,
    NoRecipients,
    PauseReason,
)
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.channels.template import WhatsAppTemplate
from commerce_agent.domain.services.broadcasts.limits import (
    Allowance,
    Reach,
    SendingLimits,
    sending_limits,
)
from commerce_agent.domain.services.broadcasts.texts import validate_text
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.customers.phone import Phone, parse_phone
from commerce_agent.domain.value_objects.ids import BroadcastId, ReplyId
from commerce_agent.domain.value_objects.whatsapp_templates import WindowClosed
from shared.kernel.ids import ChannelId, SendId, TenantId, new_id
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class BroadcastCost:
    """Meta's charge if every message is delivered and none is free."""

    category: str
    rate: Decimal | None
    """In major units. This and ``total`` are ``None`` if the shop has no such rate."""
    total: Money | None

    @classmethod
    def of(cls, message: BroadcastMessage, recipients: int) -> BroadcastCost:
        category = message.template.category.value if message.template else "service"
        rates = message.shop.rates
        rate = rates.rate(category)
        total = rates.cost({category: recipients}) if rate else None
        return cls(category=category, rate=rate, total=total)


@dataclass(frozen=True, slots=True, kw_only=True)
class BroadcastPreview:
    """The message as one of its recipients would get it, and what its number allows."""

    text: str
    photo: str | None
    """A path in the media store."""
    audience: AudienceCount
    limits: SendingLimits
    """On the Cloud API, its ``daily_limit`` is Meta's messaging limit."""
    ban_risk: bool
    allowance: Allowance | None = None
    cost: BroadcastCost | None = None


@dataclass(frozen=True, slots=True)
class BroadcastService:
    """Changes broadcasts. Methods raise `BroadcastNotFound` and `BroadcastStatusConflict`."""

    uow: UnitOfWorkFactory

    async def create(self, tenant_id: TenantId, draft: BroadcastDraft, *, actor: str) -> Broadcast:
        """Save a draft. Raises as `BroadcastDraft.validated` and `BroadcastMessage.load` do.

        Raises:
            ChannelNotFound, LabelNotFound, ProductNotFound: it refers to something unknown.
            BadBroadcastPace: the number does not allow this pace.
        """
        async with self.uow(tenant_id) as uow:
            broadcast = Broadcast.create(tenant_id, draft, actor=actor, at=await uow.now())
            await _check_references(uow, broadcast.draft)
            uow.broadcasts.add(broadcast)
            await uow.commit()
        return broadcast

    async def edit(
        self,
        tenant_id: TenantId,
        broadcast_id: BroadcastId,
        draft: BroadcastDraft,
        *,
        expected_version: int | None = None,
    ) -> Broadcast:
        """Replace the settings before the start. Raises as `create`, and `VersionConflict`."""
        async with self.uow(tenant_id) as uow:
            broadcast = await uow.broadcasts.get(broadcast_id)
            expect_version(broadcast.version, expected_version)
            broadcast.edit(draft)
            message = await _check_references(uow, broadcast.draft)
            if broadcast.next_at is not None:
                message.part_for(None)
            await uow.commit()
        return broadcast

    async def remove(self, tenant_id: TenantId, broadcast_id: BroadcastId) -> None:
        """Delete a draft."""
        async with self.uow(tenant_id) as uow:
            broadcast = await uow.broadcasts.get(broadcast_id)
            broadcast.require_draft()
            await uow.broadcasts.remove(broadcast)
            await uow.commit()

    async def list_templates(
        self, tenant_id: TenantId, channel_id: ChannelId
    ) -> list[WhatsAppTemplate]:
        """List the WhatsApp templates that a broadcast on this number can use."""
        async with self.uow(tenant_id) as uow:
            found = await uow.whatsapp_templates.list(channel_id=channel_id)
        return [each for each in found if each.is_sendable]

    async def preview(self, tenant_id: TenantId, draft: BroadcastDraft) -> BroadcastPreview:
        """Count a draft's recipients and fill in its message for one. It need not be complete."""
        validate_text(draft.text)
        async with self.uow(tenant_id) as uow:
            message = await BroadcastMessage.load(uow, draft)
            sample = await uow.broadcast_recipients.find_sample(
                draft.channel_id, draft.audience, await reach_of(uow, draft)
            )
            customer = await uow.customers.find(sample) if sample else None
            channel = await uow.channels.get(draft.channel_id)
            limits = sending_limits(channel.capabilities)
            allowance = await allowance_of(uow, channel)
            audience = await _count(uow, draft)
            is_charged = channel.capabilities.charges
            return BroadcastPreview(
                text=message.preview(customer),
                photo=message.photo,
                audience=audience,
                limits=replace(limits, daily_limit=allowance.limit) if allowance else limits,
                ban_risk=channel.capabilities.ban_risk,
                allowance=allowance,
                cost=BroadcastCost.of(message, audience.recipients) if is_charged else None,
            )

    async def send_test(
        self, tenant_id: TenantId, broadcast_id: BroadcastId, *, phone: str, actor: str
    ) -> SendId:
        """Send the message to one number, as a notification that is in no report.

        Raises:
            BadPhone, RecipientOptedOut: the number cannot be written to.
            NoMarketingConsent: it has not agreed to marketing, and is no member's alert number.
            WindowClosed: the message is a text, and the number has not written recently.
            TemplateNotSendable, TemplateVariablesMissing: the template cannot be sent.
        """
        async with self.uow(tenant_id) as uow:
            draft = (await uow.broadcasts.get(broadcast_id)).draft
            message = await BroadcastMessage.load(uow, draft)
            # a simulated customer's number would not parse
            known = await uow.customers.find_by_phone(Phone(phone))
            number = Phone(phone) if known else parse_phone(phone)
            channel = await uow.channels.get(draft.channel_id)
            customer, address = await find_or_create_recipient(uow, channel, number)
            respect_opt_out(customer)
            needs_consent = not (channel.is_test or await uow.alert_phones.includes((address,)))
            if needs_consent and not customer.accepts_marketing:
                raise NoMarketingConsent
            chat = await uow.conversations.open(draft.channel_id, customer.id, address=address)
            if message.template is None and not (await service_window(uow, chat)).is_open:
                raise WindowClosed
            [send_id] = await uow.sends.add(
                chat,
                [message.part_for(customer)],
                kind=SendKind.NOTICE,
                reply_id=ReplyId(new_id()),
                author=actor,
            )
            await uow.commit()
        return send_id

    async def schedule(
        self, tenant_id: TenantId, broadcast_id: BroadcastId, starts_at: datetime | None = None
    ) -> Broadcast:
        """Start a broadcast now, or at ``starts_at``. Its recipients are chosen when it starts.

        Raises:
            BadStartTime: the time has passed or is too far ahead.
            NoRecipients: it would start now with no recipients.
            TemplateNotSendable, TemplateVariablesMissing: the template cannot be sent.
        """
        async with self.uow(tenant_id) as uow:
            broadcast = await uow.broadcasts.get(broadcast_id)
            broadcast.schedule(starts_at, at=await uow.now())
            (await BroadcastMessage.load(uow, broadcast.draft)).part_for(None)
            if starts_at is None and not (await _count(uow, broadcast.draft)).recipients:
                raise NoRecipients
            await uow.tx.enqueue(broadcast_task(broadcast.id, broadcast.next_at))
            await uow.commit()
        return broadcast

    async def pause(self, tenant_id: TenantId, broadcast_id: BroadcastId) -> Broadcast:
        """Stop sending until `resume`. Only a message that is being sent right now goes out."""
        async with self.uow(tenant_id) as uow:
            broadcast = await uow.broadcasts.get(broadcast_id)
            await pause_broadcast(uow, broadcast, PauseReason.STAFF)
            await uow.commit()
        return broadcast

    async def resume(self, tenant_id: TenantId, broadcast_id: BroadcastId) -> Broadcast:
        """Continue with the recipients who wait. Raises as `WhatsAppTemplate.fill` does."""
        async with self.uow(tenant_id) as uow:
            broadcast = await uow.broadcasts.get(broadcast_id)
            broadcast.resume(at=await uow.now())
            (await BroadcastMessage.load(uow, broadcast.draft)).part_for(None)
            await uow.tx.enqueue(broadcast_task(broadcast.id, broadcast.next_at))
            await uow.commit()
        return broadcast

    async def cancel(self, tenant_id: TenantId, broadcast_id: BroadcastId) -> Broadcast:
        """End a broadcast for good and skip the recipients who wait."""
        async with self.uow(tenant_id) as uow:
            broadcast = await uow.broadcasts.get(broadcast_id)
            broadcast.cancel(at=await uow.now())
            await uow.broadcast_recipients.withdraw(broadcast.id)
            await uow.broadcast_recipients.skip_waiting(broadcast.id, "cancelled")
            await uow.commit()
        return broadcast


async def pause_broadcast(uow: UnitOfWork, broadcast: Broadcast, reason: PauseReason) -> None:
    """Pause a broadcast and withdraw its queued messages. The caller commits."""
    broadcast.pause(reason, at=await uow.now())
    await uow.broadcast_recipients.withdraw(broadcast.id)


async def reach_of(uow: UnitOfWork, draft: BroadcastDraft) -> Reach:
    """Return whom a draft's message can reach. Raises `ChannelNotFound`."""
    channel = await uow.channels.get(draft.channel_id)
    return Reach.of(channel.capabilities, is_template=draft.template_id is not None)


async def allowance_of(uow: UnitOfWork, channel: Channel) -> Allowance | None:
    """Return the number's messaging limit and its use, or ``None`` if it has no such limit."""
    allowance = Allowance.of(channel)
    return await uow.broadcast_recipients.count_use(allowance) if allowance else None


async def _count(uow: UnitOfWork, draft: BroadcastDraft) -> AudienceCount:
    reach = await reach_of(uow, draft)
    return await uow.broadcast_recipients.count(draft.channel_id, draft.audience, reach)


async def _check_references(uow: UnitOfWork, draft: BroadcastDraft) -> BroadcastMessage:
    channel = await uow.channels.get(draft.channel_id)
    sending_limits(channel.capabilities).pace(draft)
    for label_id in draft.audience.label_ids:
        await uow.labels.get(label_id)
    for product_id in draft.audience.product_ids:
        await uow.products.get(product_id)
    return await BroadcastMessage.load(uow, draft)
