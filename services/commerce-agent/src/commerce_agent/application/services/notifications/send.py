"""Sends messages that the shop starts, without changing the conversation's owner."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.ports.payments.stores import qr_image_path
from commerce_agent.application.services.notifications.message_parts import text_parts, with_images
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channels.template import FilledTemplate
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import ContactIsPrivate, Customer, RecipientOptedOut
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.customer_texts.order_notifications import name_or_default
from commerce_agent.domain.services.customer_texts.orders import deadline_text, pay_text
from commerce_agent.domain.services.customer_texts.payments import (
    PaymentInstructions,
    code_text,
    payment_instructions,
)
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.text.whatsapp_markup import to_whatsapp
from commerce_agent.domain.value_objects.ids import ReplyId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.domain.value_objects.whatsapp_templates import ServiceWindow, WindowClosed
from shared.channels.choices import MAX_BODY_LENGTH, Choices
from shared.kernel.errors import Invalid
from shared.kernel.ids import ChannelId, ConversationId, SendId, new_id


def how_to_pay(
    order: Order, payment: Payment, language: str, *, timezone: str, now: datetime
) -> PaymentInstructions:
    """Return the text and, for QRIS, the image for a payment that has been issued."""
    until = deadline_text(payment.closes_at, language, timezone=timezone, now=now)
    if payment.code is None:
        text = pay_text(order, language, amount=payment.amount, url=payment.url, until=until)
        return PaymentInstructions(text)
    text = code_text(order, payment, language, until=until)
    if payment.is_virtual_account:
        return PaymentInstructions(text)
    return PaymentInstructions(text, qr_image_path(payment.tenant_id, payment.code))


def current_instructions(
    tenant: Tenant, order: Order, payments: Sequence[Payment], language: str, now: datetime
) -> PaymentInstructions | None:
    """Return how the order can be paid now: by its own method, or by a live link or code."""
    zone = tenant.timezone
    settings = tenant.payment_settings
    if order.awaits_cash and order.fulfilment_status is FulfilmentStatus.DELIVERED:
        return None  # the instructions speak of a hand-over that is past
    if direct := payment_instructions(order, settings, language, timezone=zone, now=now):
        return direct
    for each in payments:
        if each.status.is_open and each.is_issued and now < each.closes_at:
            return how_to_pay(order, each, language, timezone=zone, now=now)
    return None


class NothingToSend(Invalid):
    code = "nothing_to_send"
    message = "The text is empty."


async def notify(
    uow: UnitOfWork,
    conversation: Conversation,
    text: str,
    *,
    author: str | None,
    choices: Choices | None = None,
    image: str | None = None,
) -> tuple[SendId, ...]:
    """Queue a notification in the conversation. The caller commits.

    ``image`` is the media store path of a picture that goes with the text.

    Raises:
        RecipientOptedOut: the customer has opted out of notifications.
        NothingToSend: the text is empty.
    """
    parts = await notification_parts(uow, conversation, text, choices=choices, image=image)
    respect_opt_out(await uow.customers.get(conversation.customer_id))
    sent = await uow.sends.add(
        conversation,
        parts,
        kind=SendKind.NOTICE,
        reply_id=ReplyId(new_id()),
        author=author,
    )
    return tuple(sent)


async def notification_parts(
    uow: UnitOfWork,
    conversation: Conversation,
    text: str,
    *,
    choices: Choices | None = None,
    fallback: MessagePart | None = None,
    image: str | None = None,
) -> list[MessagePart]:
    """Return the messages that `notify` would queue. Raises `NothingToSend`.

    ``fallback`` is the template to send instead if the 24-hour window is closed.
    """
    parts = split_into_parts(text)
    parts[-1] = replace(parts[-1], choices=choices)
    if image and (await service_window(uow, conversation)).is_open:
        parts = with_images(parts, [image])
    parts[0] = replace(parts[0], fallback=fallback)
    return parts


def respect_opt_out(customer: Customer) -> None:
    """Raise `RecipientOptedOut` if the customer may not be notified."""
    if customer.is_private:
        raise ContactIsPrivate
    if not customer.accepts_notifications:
        raise RecipientOptedOut


def split_into_parts(text: str) -> list[MessagePart]:
    """Convert text to WhatsApp markup and split it into message parts. Raises `NothingToSend`."""
    parts = text_parts(to_whatsapp(text))
    if not parts:
        raise NothingToSend
    return parts


async def service_window(uow: UnitOfWork, conversation: Conversation) -> ServiceWindow:
    """Return the conversation's window as it is now. The messenger checks it again at the claim."""
    return await window_of(uow, conversation.channel_id, conversation.id)


async def window_of(
    uow: UnitOfWork, channel_id: ChannelId, conversation_id: ConversationId
) -> ServiceWindow:
    """Do as `service_window`, without locking the conversation."""
    capabilities = (await uow.channels.get(channel_id)).capabilities
    length = capabilities.service_window
    has_templates = capabilities.manages_templates
    if length is None:
        return ServiceWindow(is_open=True, has_templates=has_templates)
    last = await uow.messages.last_customer_message_at(conversation_id, within=length)
    closes_at = last + length if last else None
    return ServiceWindow(is_open=last is not None, closes_at=closes_at, has_templates=has_templates)


async def queue_proactive(
    uow: UnitOfWork,
    conversation: Conversation,
    *,
    text: str | None,
    template: FilledTemplate | None,
    reply_id: ReplyId,
    author: str | None,
    kind: SendKind = SendKind.NOTICE,
    choices: Choices | None = None,
    quiet_from: datetime | None = None,
) -> tuple[SendId, ...]:
    """Queue ``text`` if the window is open, and ``template`` if it is closed or there is no text.

    If the window closes before the text is sent, the messenger sends the template in its place.
    ``choices`` go with the text only. The caller holds the conversation's lock, checks consent
    and commits.

    Raises:
        WindowClosed: the window is closed and there is no template.
        NothingToSend: the text is empty and there is no template.
    """
    is_open = (await service_window(uow, conversation)).is_open
    if template is not None and not (is_open and text):
        parts = [template_part(template)]
    elif is_open:
        parts = split_into_parts(text or "")
        if len(parts[-1].body) <= MAX_BODY_LENGTH:
            parts[-1] = replace(parts[-1], choices=choices)
        if template is not None:
            parts[0] = replace(parts[0], fallback=template_part(template))
    else:
        raise WindowClosed
    sent = await uow.sends.add(
        conversation, parts, kind=kind, reply_id=reply_id, author=author, quiet_from=quiet_from
    )
    return tuple(sent)


def template_part(template: FilledTemplate) -> MessagePart:
    return MessagePart(body=template.text, media=template.payload)


def customer_values(tenant: Tenant, customer: Customer) -> dict[str, str | None]:
    """Return the template variables that need no order."""
    language = language_of(customer.preferred_language, tenant.language)
    return {
        "name": name_or_default(customer.name, language),
        "phone": customer.phone,
        "shop": tenant.name,
    }
