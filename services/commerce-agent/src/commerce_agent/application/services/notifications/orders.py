"""Order notifications to customers, sent once per event even across crashes."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Final
from uuid import UUID, uuid5
from zoneinfo import ZoneInfo

from commerce_agent.application.ports.channels import RestoreGap
from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.services.notifications.send import (
    customer_values,
    how_to_pay,
    notify,
    template_part,
)
from commerce_agent.application.tasks import notification_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.entities.whatsapp_template import TemplateValues, fill_best
from commerce_agent.domain.services.customer_texts.order_notifications import (
    DEFAULT_TEMPLATES,
    NotificationKind,
    render_notification,
)
from commerce_agent.domain.services.customer_texts.orders import clock_text, placed_text
from commerce_agent.domain.services.customer_texts.payments import (
    is_being_confirmed,
    payment_instructions,
    receipt_of,
)
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.delivery import DeliveryMethod
from commerce_agent.domain.value_objects.ids import OrderId, ReplyId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from shared.kernel.ids import new_id
from shared.kernel.money import Money
from shared.messaging.port import Claim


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


AUTHOR: Final = "platform"


@dataclass(frozen=True, slots=True)
class OrderNotifier:
    """Sends an order notification (``order.notice``).

    The task's key holds the notification kind, the order id and, for a payment or refund, the
    payment id and time; the payload then holds the amount. The notification goes to the
    conversation in which the customer last wrote. Customers who have no conversation, have opted
    out or are blocked get none.
    """

    uow: UnitOfWorkFactory
    announcements: ChangeNotifier
    restore_gap: RestoreGap | None = None

    async def handle(self, claim: Claim) -> None:
        """Queue the notification and finish the task in one transaction.

        Raises:
            ClaimLost: another worker took over the task.
        """
        occasion, order_id, *_ = claim.key.split(" ")
        is_before_restore = self.restore_gap is not None and await self.restore_gap.covers(
            claim.tenant_id, OrderId(UUID(order_id)), NotificationKind(occasion)
        )
        async with self.uow(claim.tenant_id) as uow:
            conversation = await uow.conversations.find_by_order(OrderId(UUID(order_id)))
            order = await uow.orders.find(OrderId(UUID(order_id)))
            if conversation is not None and order is not None and not is_before_restore:
                await self._send(uow, NotificationKind(occasion), conversation, order, claim)
            uow.tx.finish_with_commit(claim)
            await uow.commit()
        if conversation is not None:
            await self.announcements.conversation_changed(claim.tenant_id, conversation.id)

    async def _send(
        self,
        uow: UnitOfWork,
        occasion: NotificationKind,
        conversation: Conversation,
        order: Order,
        claim: Claim,
    ) -> None:
        tenant = await uow.tenants.get(order.tenant_id)
        customer = await uow.customers.get(order.customer_id)
        at = await uow.now()
        payments = await uow.payments.of_order(order.id)
        if not customer.accepts_notifications or not _is_still_true(occasion, order, payments, at):
            return
        if occasion.can_wait:
            local = at.astimezone(ZoneInfo(tenant.timezone))
            later = tenant.selling.quiet_hours.over_at(local)
            if later is not None:
                await uow.tx.enqueue(notification_task(occasion, order.id, at=later))
                return
        occasion = _variant_for(order, occasion)
        language = language_of(customer.language, tenant.language)
        custom = await uow.notices.find(occasion, language)
        if custom is not None and not custom.is_sent:
            return
        values = order_values(tenant, customer, order, payments, language, at)
        values["amount"] = format_money(_payload_amount(claim) or order.total, language)
        values["reason"] = await _rejection_reason(uow, order, occasion)
        text = render_notification(
            custom.text if custom else DEFAULT_TEMPLATES[occasion][language], values, language
        )
        reply_id = ReplyId(uuid5(order.id, claim.key + _repeat_suffix(occasion, payments)))
        if text and not await uow.sends.has(reply_id):
            values |= customer_values(tenant, customer)
            fallback = await find_fallback(uow, conversation, occasion, language, values)
            await notify(
                uow, conversation, text, author=AUTHOR, reply_id=reply_id, fallback=fallback
            )


def _variant_for(order: Order, occasion: NotificationKind) -> NotificationKind:
    """Choose the wording that fits how the order is delivered and paid."""
    if occasion is NotificationKind.SHIPPED and _is_pick_up(order):
        return NotificationKind.READY
    if occasion is NotificationKind.EXPIRED and order.is_paid_at_hand_over:
        return NotificationKind.LAPSED
    has_left = order.is_paid_at_hand_over and order.fulfilment_status.is_dispatched
    return (
        NotificationKind.HANDED_OVER if occasion is NotificationKind.PAID and has_left else occasion
    )


async def _rejection_reason(uow: UnitOfWork, order: Order, occasion: NotificationKind) -> str:
    if occasion is not NotificationKind.PROOF_REJECTED:
        return ""
    proofs = await uow.payment_proofs.of_order(order.id)
    return proofs[-1].reason if proofs else ""


def _repeat_suffix(occasion: NotificationKind, payments: Sequence[Payment]) -> str:
    """Tell the notification of a reopened order's payment from that of the reversed one."""
    reversals = sum(1 for each in payments if each.reversed_by)
    is_payment = occasion in (NotificationKind.PAID, NotificationKind.HANDED_OVER)
    return f" {reversals}" if reversals and is_payment else ""


def _payload_amount(claim: Claim) -> Money | None:
    return Money(claim.payload["amount"], claim.payload["currency"]) if claim.payload else None


def _is_still_true(
    occasion: NotificationKind, order: Order, payments: Sequence[Payment], at: datetime
) -> bool:
    """Check that a delayed or redriven notification still matches the order's state."""
    if occasion in (NotificationKind.REMINDER, NotificationKind.EXPIRED) and is_being_confirmed(
        order, payments
    ):
        return False  # both say that nothing was paid
    if occasion is NotificationKind.REMINDER:
        return order.status.holds_stock and not (order.is_overdue(at) or order.called_off)
    if occasion is NotificationKind.EXPIRED:
        return order.status is OrderStatus.EXPIRED
    if occasion is NotificationKind.PAID:
        return not order.status.holds_stock  # a recorded payment may have been reversed since
    if occasion is NotificationKind.PROOF_REJECTED:
        return order.accepts_proof and order.proof_at is None
    if occasion is NotificationKind.SHIPPED and order.is_paid_at_hand_over:
        return order.fulfilment_status is FulfilmentStatus.SHIPPED  # not if it was handed over
    if occasion is NotificationKind.UNMATCHED:
        return any(each.balance.unapplied for each in payments)
    return True


def _is_pick_up(order: Order) -> bool:
    return order.delivery is not None and order.delivery.method is DeliveryMethod.PICK_UP


def order_values(
    tenant: Tenant,
    customer: Customer,
    order: Order,
    payments: Sequence[Payment],
    language: str,
    at: datetime,
) -> dict[str, str | None]:
    """Return the values of a notification's placeholders, apart from ``amount``."""
    link = next((each.url for each in reversed(payments) if each.status.is_open), None)
    until = None
    if order.expires_at is not None and not (order.accepts_proof and order.expires_at <= at):
        until = clock_text(order.expires_at, timezone=tenant.timezone, now=at)
    return {
        "name": customer.name,
        "shop": tenant.name,
        "number": order.number,
        "total": format_money(order.total, language),
        "items": "\n".join(f"{line.quantity} × {line.label}" for line in order.lines),
        "address": order.delivery.address if order.delivery else None,
        "tracking": order.tracking,
        "held_until": until,
        "payment_link": link,
        "receipt": receipt_of(order, payments, language, timezone=tenant.timezone),
        "cash_due": format_money(order.total, language) if order.awaits_cash else None,
    }


async def announce_placed(uow: UnitOfWork, conversation: Conversation, language: str) -> None:
    """Send number, total and way to pay of each order placed in this chat and not yet announced.

    The notification answers the customer's own confirmation, so it ignores quiet hours and
    opt-outs. The caller holds the conversation's lock and commits.
    """
    for each in await uow.sends.unannounced_orders(conversation):
        if each.is_queued and conversation.owner is Owner.AI:
            continue  # a queued reply is dropped only when the owner changes
        order = await uow.orders.get(each.order_id)
        tenant, now = await uow.tenants.get(order.tenant_id), await uow.now()
        timezone, settings = tenant.timezone, tenant.payment_settings
        parts = [placed_text(order, language, timezone=timezone, now=now)]
        images = []
        if direct := payment_instructions(order, settings, language, timezone=timezone, now=now):
            parts.append(direct.text)
            images = [direct.image] if direct.image else []
        for payment in await uow.payments.of_order(order.id):
            if payment.status.is_open and payment.is_issued:
                instructions = how_to_pay(order, payment, language, timezone=timezone, now=now)
                parts.append(instructions.text)
                images += [instructions.image] if instructions.image else []
        await send_notice(uow, conversation, "\n\n".join(parts), images)


async def send_notice(
    uow: UnitOfWork, conversation: Conversation, text: str, images: list[str]
) -> None:
    """Queue a text and the images at these media store paths."""
    await uow.sends.add(
        conversation,
        [
            MessagePart(body=text),
            *(MessagePart(media={"type": "image", "path": path}) for path in images),
        ],
        kind=SendKind.NOTICE,
        reply_id=ReplyId(new_id()),
    )
