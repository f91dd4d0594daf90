"""The approved template that replaces an order notification outside the 24-hour window."""

from commerce_agent.application.ports.conversations.send_store import MessagePart
from commerce_agent.application.services.notifications.proactive import template_part
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.whatsapp_template import TemplateValues, fill_best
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
    templates = await uow.whatsapp_templates.list(conversation.channel_id)
    chosen = (each for each in templates if each.notification is occasion)
    filled = fill_best(chosen, values, language, allows_marketing=customer.accepts_marketing)
    return template_part(filled) if filled else None
