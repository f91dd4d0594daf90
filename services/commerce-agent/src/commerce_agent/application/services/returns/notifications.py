"""Telling the customer about a return, in the caller's transaction."""

from typing import Final
from uuid import UUID

from commerce_agent.application.ports.conversations.notification_store import (
    NotificationSource,
    NotificationSubject,
    WaitingNotification,
)
from commerce_agent.application.services.conversations.hand_over import language_for
from commerce_agent.application.services.notifications.customer_notification import (
    CustomerNotification,
    queue_notification,
)
from commerce_agent.application.services.notifications.orders import find_fallback
from commerce_agent.application.services.notifications.placeholders import order_values
from commerce_agent.application.services.notifications.send import (
    current_instructions,
    customer_values,
    notification_parts,
)
from commerce_agent.application.services.notifications.templates import find_custom_template
from commerce_agent.application.tasks import instructions_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.services.customer_texts.order_notifications import (
    DEFAULT_TEMPLATES,
    NotificationKind,
    render_notification,
)
from commerce_agent.domain.services.customer_texts.returns import return_text
from commerce_agent.domain.value_objects.ids import ReturnId

_MAX_STEP: Final = 800
"""A filled template has at most 1,024 characters, with its own words."""


async def notify_customer(
    uow: UnitOfWork,
    conversation: Conversation | None,
    order_return: Return,
    order: Order,
    replacement: Order | None = None,
    *,
    names_debt: bool = False,
) -> None:
    """Queue the message about the latest step, with how to pay a dearer replacement.

    With ``names_debt``, it says what is now due on the order.
    """
    customer = await uow.customers.get(order.customer_id)
    if conversation is None or not customer.accepts_notifications or not order.notifies():
        return

    if replacement and replacement.amount_due.amount and _is_paid_by_link_now(replacement):
        await uow.tx.enqueue(instructions_task(replacement.id))
    notification = await _write(
        uow, conversation, order_return, order, replacement, names_debt=names_debt
    )
    if notification is not None:
        await queue_notification(uow, conversation, notification, author=PLATFORM)


def _is_paid_by_link_now(replacement: Order) -> bool:
    return replacement.needs_link and not replacement.collect_later


async def rewrite_return(
    uow: UnitOfWork, conversation: Conversation, waiting: WaitingNotification
) -> CustomerNotification | None:
    """Write the notice of a step again, unless a later step has followed."""
    source = waiting.record.source
    order, *others = [await uow.orders.get(order_id) for order_id in source.order_ids]
    replacement = others[0] if others else None
    order_return = await uow.returns.get(ReturnId(UUID(source.details["return_id"])))
    if order_return.status.value != source.details["status"]:
        return None

    names_debt = source.details["names_debt"]
    return await _write(uow, conversation, order_return, order, replacement, names_debt=names_debt)


async def _write(
    uow: UnitOfWork,
    conversation: Conversation,
    order_return: Return,
    order: Order,
    replacement: Order | None,
    *,
    names_debt: bool,
) -> CustomerNotification | None:
    customer = await uow.customers.get(order.customer_id)
    if not customer.accepts_notifications:
        return None

    kind = NotificationKind.RETURN_MOVED
    language = await language_for(uow, conversation)
    tenant = await uow.tenants.get(order.tenant_id)
    at = await uow.now()
    instructions = None
    if replacement is not None and replacement.amount_due.amount:
        instructions = current_instructions(tenant, replacement, (), language, at)
    number = replacement.number if replacement else None
    step = return_text(
        order_return,
        order,
        language,
        replacement=number or "",
        address=tenant.profile.address,
        names_debt=names_debt,
    )
    values = order_values(tenant, customer, order, (), language, at)
    values |= {"return_step": step, "how_to_pay": instructions.text if instructions else None}
    custom = await find_custom_template(uow, kind, customer, language)
    template = custom.text if custom else DEFAULT_TEMPLATES[kind][language]
    text = render_notification(template, values, language, max_length=None)
    if not text or (custom is not None and not custom.is_sent):
        return None
    values |= customer_values(tenant, customer) | {"return_step": _one_line(step)}
    fallback = await find_fallback(uow, conversation, kind, language, values)
    image = instructions.image if instructions and instructions.text in text else None
    parts = await notification_parts(uow, conversation, text, fallback=fallback, image=image)

    order_ids = (order.id, replacement.id) if replacement else (order.id,)
    details = {
        "return_id": str(order_return.id),
        "status": order_return.status.value,
        "names_debt": names_debt,
    }
    source = NotificationSource(NotificationSubject.RETURN, order_ids, details)
    return CustomerNotification(source, parts, has_instructions=instructions is not None)


def _one_line(step: str) -> str:
    """Fit a message into a template's variable. One that is too long keeps only its first line."""
    lines = [each for each in step.splitlines() if each]
    whole = " · ".join(lines)
    return whole if len(whole) <= _MAX_STEP else lines[0]
