"""Renders a follow-up's message and queues it for the messenger."""

from datetime import datetime

from commerce_agent.application.ports.conversations.send_store import SendKind
from commerce_agent.application.services.notifications.proactive import (
    customer_values,
    queue_proactive,
)
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.follow_up import FollowUp
from commerce_agent.domain.entities.whatsapp_template import (
    FilledTemplate,
    TemplateValues,
    fill_best,
)
from commerce_agent.domain.services.customer_texts.follow_ups import (
    RATING_LIST_LABEL,
    render_follow_up,
    text_in_effect,
)
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.quiet_hours import quiet_from
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind
from commerce_agent.domain.value_objects.ids import ReplyId
from shared.channels.choices import Choice, Choices


async def queue_follow_up(
    uow: UnitOfWork, conversation: Conversation, follow_up: FollowUp, *, at: datetime
) -> None:
    """Queue the message. The caller holds the conversation's lock and has found no obstacle.

    Raises:
        WindowClosed: the 24-hour window is closed and no template fits.
    """
    tenant = await uow.tenants.get(follow_up.tenant_id)
    customer = await uow.customers.get(conversation.customer_id)
    language = language_of(customer.language, tenant.language)
    values = customer_values(tenant, customer) | await _subject_values(uow, follow_up)
    text, template_name = follow_up.text, follow_up.template
    if rule := tenant.follow_ups.get(follow_up.kind):
        own_text = text_in_effect(follow_up.kind, rule, language)
        text = render_follow_up(follow_up.kind, own_text, values, language)
        template_name = rule.template
    values["message"] = text
    allows_marketing = _allows_marketing(customer, follow_up)
    template = await fill_template(
        uow, conversation, template_name, values, language, allows_marketing=allows_marketing
    )
    await queue_proactive(
        uow,
        conversation,
        text=text,
        template=template,
        reply_id=ReplyId(follow_up.id),
        author=follow_up.author if rule is None else None,
        kind=SendKind.FOLLOW_UP,
        choices=_rating_choices(language) if follow_up.kind.is_rating else None,
        quiet_from=quiet_from(tenant, at),
    )
    follow_up.queue(text, at=at)


async def fill_template(
    uow: UnitOfWork,
    conversation: Conversation,
    name: str,
    values: TemplateValues,
    language: str,
    *,
    allows_marketing: bool,
) -> FilledTemplate | None:
    """Fill the number's usable template of this name, preferably in the customer's language."""
    templates = await uow.whatsapp_templates.list(conversation.channel_id) if name else ()
    named = (each for each in templates if each.name == name)
    return fill_best(named, values, language, allows_marketing=allows_marketing)


def _allows_marketing(customer: Customer, follow_up: FollowUp) -> bool:
    """Check consent. Asking to hear of a restock is consent to that one message."""
    is_requested = follow_up.kind is FollowUpKind.BACK_IN_STOCK
    return customer.accepts_marketing or (
        is_requested and not customer.refused_marketing_after(follow_up.created_at)
    )


async def _subject_values(uow: UnitOfWork, follow_up: FollowUp) -> dict[str, str | None]:
    if follow_up.order_id is not None:
        order = await uow.orders.get(follow_up.order_id)
        items = "\n".join(f"{line.quantity} × {line.label}" for line in order.lines)
        return {"number": order.number, "items": items}
    if follow_up.product_id is not None:
        product = await uow.products.get(follow_up.product_id)
        variant = product.variant(follow_up.variant_id).name if follow_up.variant_id else ""
        return {"items": f"{product.name} {variant}".strip()}
    return {}


def _rating_choices(language: str) -> Choices:
    """Offer the scores as a list. A row's title is also a valid typed answer."""
    rows = (Choice(f"rating:{score}", "⭐" * score) for score in range(5, 0, -1))
    return Choices(tuple(rows), list_label=RATING_LIST_LABEL[language], numbered=False)
