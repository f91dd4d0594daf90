"""The approved template that replaces an order notification outside the 24-hour window."""

from commerce_agent.application.ports.send_store import MessagePart
from commerce_agent.application.services.notifications.proactive import template_part
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.whatsapp_template import (
    FilledTemplateTooLong,
    TemplateCategory,
    TemplateValues,
    TemplateVariablesMissing,
)
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind


async def find_fallback(
    uow: UnitOfWork,
    conversation: Conversation,
    occasion: NotificationKind,
    language: str,
    values: TemplateValues,
) -> MessagePart | None:
    """Fill the notification's template, in the customer's language if there is one in it.

    Without a fallback, the messenger fails a notification whose window has closed.
    """
    customer = await uow.customers.get(conversation.customer_id)
    usable = [
        each
        for each in await uow.whatsapp_templates.list(conversation.channel_id)
        if each.notification is occasion
        and each.is_sendable
        # Meta may move a template to the marketing category after approving it.
        and (each.category is not TemplateCategory.MARKETING or customer.accepts_marketing)
    ]
    for template in sorted(usable, key=lambda each: each.base_language != language):
        try:
            return template_part(template.fill(values))
        except (TemplateVariablesMissing, FilledTemplateTooLong):
            continue
    return None
