"""The 24-hour window of a chat, and the templates that staff send in it."""

from collections.abc import Mapping
from dataclasses import dataclass

from commerce_agent.application.ports.conversations.change_notifier import ChangeNotifier
from commerce_agent.application.services.conversations.conversation_service import (
    queue_staff_reply,
)
from commerce_agent.application.services.notifications.orders import order_values
from commerce_agent.application.services.notifications.proactive import (
    customer_values,
    template_part,
    window_of,
)
from commerce_agent.application.services.notifications.send import respect_opt_out
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.order import OrderNotFound
from commerce_agent.domain.entities.whatsapp_template import (
    MarketingNotAccepted,
    WhatsAppTemplate,
    WhatsAppTemplateNotFound,
)
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.value_objects.ids import OrderId, UserId, WhatsAppTemplateId
from commerce_agent.domain.value_objects.service_window import ServiceWindow
from shared.kernel.ids import ChannelId, ConversationId, SendId, TenantId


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
        language = language_of(customer.language, tenant.language)
        payments = await uow.payments.of_order(order.id)
        fields = order_values(tenant, customer, order, payments, language, await uow.now())
        sources.append(fields | {"amount": fields["total"]})
    sources.append(choice.values)
    return template, {k: v for each in sources for k, v in each.items() if v and v.strip()}
