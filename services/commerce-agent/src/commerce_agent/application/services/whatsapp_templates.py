"""WhatsApp templates: managing them, and sending one in a chat outside its 24-hour window.

Meta's list is the truth, and the table is a copy of it.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Final
from uuid import UUID

import structlog

from commerce_agent.application.ports.channels import TemplateCatalog
from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.services.conversations.conversation_service import queue_staff_reply
from commerce_agent.application.services.notifications.placeholders import order_values
from commerce_agent.application.services.notifications.send import (
    customer_values,
    respect_opt_out,
    template_part,
    window_of,
)
from commerce_agent.application.tasks import template_sync_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.channels.template import (
    MarketingNotAccepted,
    TemplateCategory,
    TemplateStatus,
    WhatsAppTemplate,
    WhatsAppTemplateExists,
    WhatsAppTemplateNotFound,
)
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.orders.errors import OrderNotFound
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.customer_texts.order_notifications import (
    STANDARD_TEMPLATES,
    NotificationKind,
)
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.optimistic_lock import VersionConflict
from commerce_agent.domain.value_objects.ids import OrderId, UserId, WhatsAppTemplateId
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.whatsapp_templates import ServiceWindow, TemplateContent
from shared.kernel.errors import Conflict
from shared.kernel.ids import ChannelId, ConversationId, SendId, TenantId
from shared.kernel.tasks import Claim
from shared.whatsapp_cloud.errors import MetaRefused, MetaUnavailable

log = structlog.get_logger()

_FIRST_CHECK_DELAY: Final = timedelta(minutes=1)
"""Most templates are reviewed automatically, within a minute."""


class NoTemplatesOnChannel(Conflict):
    code = "no_templates_on_channel"
    message = "Only a number on the official WhatsApp Cloud API has templates."


@dataclass(frozen=True, slots=True)
class WhatsAppTemplateService:
    """Creates, syncs and deletes templates. May raise `MetaRefused`, `MetaUnavailable`."""

    uow: UnitOfWorkFactory
    catalog: TemplateCatalog

    async def list(
        self, tenant_id: TenantId, channel_id: ChannelId | None = None
    ) -> Sequence[WhatsAppTemplate]:
        async with self.uow(tenant_id) as uow:
            return await uow.whatsapp_templates.list(channel_id)

    async def get(self, tenant_id: TenantId, template_id: WhatsAppTemplateId) -> WhatsAppTemplate:
        """Raises `WhatsAppTemplateNotFound`."""
        async with self.uow(tenant_id) as uow:
            return await _get(uow, template_id)

    async def create(
        self,
        tenant_id: TenantId,
        channel_id: ChannelId,
        *,
        name: str,
        language: str,
        category: TemplateCategory,
        content: TemplateContent,
        notification: NotificationKind | None = None,
    ) -> WhatsAppTemplate:
        """Submit a template for review. If the answer is lost, the next sync finds the template.

        Raises:
            ChannelNotFound, NoTemplatesOnChannel, WhatsAppTemplateExists: see also
                `WhatsAppTemplate.draft` and `WhatsAppTemplate.use_for`.
        """
        tenant, channel, existing = await self._load(tenant_id, channel_id)
        draft = WhatsAppTemplate.draft(
            tenant_id=tenant_id,
            channel_id=channel_id,
            name=name,
            language=language,
            category=category,
            content=content,
        )
        draft.use_for(notification)
        if any(each.key == draft.key for each in existing):
            raise WhatsAppTemplateExists
        if channel.capabilities.simulated:
            draft.approve_in_simulator()
        else:
            draft = await self.catalog.submit(tenant, channel, draft)
        try:
            return await self._store(draft)
        except WhatsAppTemplateExists, VersionConflict:  # a sync stored it at the same moment
            return await self._store(draft)

    async def create_standard(
        self, tenant_id: TenantId, channel_id: ChannelId, language: Language
    ) -> Sequence[WhatsAppTemplate]:
        """Submit a ready-made template for each order notification that has none in a language."""
        _, _, existing = await self._load(tenant_id, channel_id)
        same_language = [each for each in existing if each.base_language == language]
        created = []
        for kind, texts in STANDARD_TEMPLATES.items():
            name = kind.value.replace(".", "_")
            if not any(each.notification is kind or each.name == name for each in same_language):
                template = await self.create(
                    tenant_id,
                    channel_id,
                    name=name,
                    language=language.value,
                    category=TemplateCategory.UTILITY,
                    content=TemplateContent(body=texts[language]),
                    notification=kind,
                )
                created.append(template)
        return created

    async def configure(
        self,
        tenant_id: TenantId,
        template_id: WhatsAppTemplateId,
        *,
        fields: Mapping[str, str],
        notification: NotificationKind | None,
    ) -> WhatsAppTemplate:
        """Choose what fills a template's placeholders, and the notification that it stands for.

        Raises `WhatsAppTemplateNotFound`, `BadTemplateVariable`, `UnfitForNotification`.
        """
        async with self.uow(tenant_id) as uow:
            template = await _get(uow, template_id)
            template.map_fields(fields)
            template.use_for(notification)
            await _release_notification(uow, template)
            await uow.commit()
        return template

    async def delete(self, tenant_id: TenantId, template_id: WhatsAppTemplateId) -> None:
        """Delete a template at Meta and here. Raises `WhatsAppTemplateNotFound`."""
        template = await self.get(tenant_id, template_id)
        tenant, channel, _ = await self._load(tenant_id, template.channel_id)
        if not channel.capabilities.simulated:
            await self.catalog.delete(tenant, channel, template)
        async with self.uow(tenant_id) as uow:
            stored = await uow.whatsapp_templates.get(template_id)
            stored.set_status(TemplateStatus.DELETED, at=await uow.now())
            await uow.commit()

    async def sync(self, tenant_id: TenantId, channel_id: ChannelId) -> Sequence[WhatsAppTemplate]:
        """Fetch a number's templates. Raises `ChannelNotFound`, `NoTemplatesOnChannel`."""
        tenant, channel, before = await self._load(tenant_id, channel_id)
        if channel.capabilities.simulated:
            return before
        listed = await self.catalog.list(tenant, channel)
        remote = {each.key: each for each in listed if each.status is not TemplateStatus.DELETED}
        # What was created or deleted here during the call is newer than Meta's answer.
        known = {each.key for each in before}
        async with self.uow(tenant_id) as uow:
            at = await uow.now()
            local = {each.key: each for each in await uow.whatsapp_templates.list(channel_id)}
            for key in known & local.keys():
                if key in remote:
                    local[key].update_from(remote[key], at=at)
                else:
                    local[key].set_status(TemplateStatus.DELETED, at=at)
            for key in remote.keys() - known - local.keys():
                uow.whatsapp_templates.add(remote[key])
            await uow.commit()
        return await self.list(tenant_id, channel_id)

    async def handle(self, claim: Claim) -> None:
        """Run a sync as a task. After a failure, the periodic sweep asks again."""
        try:
            await self.sync(claim.tenant_id, ChannelId(UUID(claim.key)))
        except (MetaRefused, MetaUnavailable, Conflict) as error:
            log.warning("templates_not_synced", channel_id=claim.key, reason=error.code)
        async with self.uow(claim.tenant_id) as uow:
            await uow.commit_task(claim)

    async def _load(
        self, tenant_id: TenantId, channel_id: ChannelId
    ) -> tuple[Tenant, Channel, Sequence[WhatsAppTemplate]]:
        async with self.uow(tenant_id) as uow:
            channel = await uow.channels.get(channel_id)
            if not channel.capabilities.manages_templates:
                raise NoTemplatesOnChannel
            templates = await uow.whatsapp_templates.list(channel_id)
            return await uow.tenants.get(tenant_id), channel, templates

    async def _store(self, submitted: WhatsAppTemplate) -> WhatsAppTemplate:
        async with self.uow(submitted.tenant_id) as uow:
            stored = await uow.whatsapp_templates.list(submitted.channel_id)
            template = next((each for each in stored if each.key == submitted.key), submitted)
            if template is submitted:
                uow.whatsapp_templates.add(template)
            template.take_usage_of(submitted)
            await _release_notification(uow, template)
            if template.status is not TemplateStatus.APPROVED:
                due = await uow.now() + _FIRST_CHECK_DELAY
                await uow.tx.enqueue(template_sync_task(template.channel_id, due))
            await uow.commit()
        return template


async def _get(uow: UnitOfWork, template_id: WhatsAppTemplateId) -> WhatsAppTemplate:
    template = await uow.whatsapp_templates.get(template_id)
    if template.status is TemplateStatus.DELETED:
        raise WhatsAppTemplateNotFound
    return template


async def _release_notification(uow: UnitOfWork, chosen: WhatsAppTemplate) -> None:
    """Keep one template per notification, number and language."""
    for other in await uow.whatsapp_templates.list(chosen.channel_id):
        has_same_use = (other.notification, other.base_language) == (
            chosen.notification,
            chosen.base_language,
        )
        if has_same_use and other.id != chosen.id:
            other.use_for(None)


@dataclass(frozen=True, slots=True, kw_only=True)
class TemplateChoice:
    """A template, and where its values come from."""

    template_id: WhatsAppTemplateId
    order_id: OrderId | None = None
    values: Mapping[str, str]
    """Typed by staff. They win over the customer's and the order's fields."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TemplatePreview:
    text: str
    values: Mapping[str, str]
    """The value of each variable; empty if it is missing."""

    @property
    def missing(self) -> list[str]:
        return [name for name, value in self.values.items() if not value]


@dataclass(frozen=True, slots=True)
class ChatTemplates:
    """Previews and sends templates for one chat.

    Both raise `ConversationNotFound`, `WhatsAppTemplateNotFound` (also for another number's) and
    `OrderNotFound` (also for another customer's).
    """

    uow: UnitOfWorkFactory
    announcements: ChangeNotifier

    async def window(
        self, tenant_id: TenantId, channel_id: ChannelId, conversation_id: ConversationId
    ) -> ServiceWindow:
        """Return the window of a conversation that the caller has already loaded."""
        async with self.uow(tenant_id) as uow:
            return await window_of(uow, channel_id, conversation_id)

    async def preview(
        self, tenant_id: TenantId, conversation_id: ConversationId, choice: TemplateChoice
    ) -> TemplatePreview:
        """Render the template for this customer, with each missing value's name in brackets."""
        async with self.uow(tenant_id) as uow:
            template, known = await _load(uow, await uow.conversations.get(conversation_id), choice)
        values = {name: known.get(name, "") for name in template.variables}
        text = template.preview({name: value or f"[{name}]" for name, value in values.items()})
        return TemplatePreview(text=text, values=values)

    async def send(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        choice: TemplateChoice,
        *,
        actor: str,
        member_id: UserId | None = None,
    ) -> tuple[SendId, ...]:
        """Send the template as a staff reply, which takes the conversation over.

        Raises:
            RecipientOptedOut, MarketingNotAccepted: see also `WhatsAppTemplate.fill`.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            template, values = await _load(uow, conversation, choice)
            customer = await uow.customers.get(conversation.customer_id)
            respect_opt_out(customer)
            if template.is_marketing and not customer.accepts_marketing:
                raise MarketingNotAccepted
            parts = [template_part(template.fill(values))]
            sent = await queue_staff_reply(
                uow, conversation, parts, actor=actor, member_id=member_id, reply_to=None
            )
            await uow.commit()
        await self.announcements.conversation_changed(tenant_id, conversation_id)
        return sent


async def _load(
    uow: UnitOfWork, conversation: Conversation, choice: TemplateChoice
) -> tuple[WhatsAppTemplate, dict[str, str]]:
    """Return the template and all values that are not empty."""
    template = await uow.whatsapp_templates.get(choice.template_id)
    if template.channel_id != conversation.channel_id:
        raise WhatsAppTemplateNotFound
    order = await uow.orders.get(choice.order_id) if choice.order_id else None
    if order is not None and order.customer_id != conversation.customer_id:
        raise OrderNotFound
    tenant = await uow.tenants.get(conversation.tenant_id)
    customer = await uow.customers.get(conversation.customer_id)
    sources: list[Mapping[str, str | None]] = [
        {"address": customer.address},
        customer_values(tenant, customer),
    ]
    if order is not None:
        language = language_of(customer.preferred_language, tenant.language)
        payments = await uow.payments.of_order(order.id)
        fields = order_values(tenant, customer, order, payments, language, await uow.now())
        sources.append(fields | {"amount": fields["total"]})
    sources.append(choice.values)
    return template, {k: v for each in sources for k, v in each.items() if v and v.strip()}
