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
from commerce_agent.application.services.message_parts import text_parts, with_images
from commerce_agent.application.services.notifications.send import (
    current_instructions,
    customer_values,
    notify,
    template_part,
)
from commerce_agent.application.services.notifications.templates import find_custom_template
from commerce_agent.application.services.payment_questions import has_staff_written, wait_for_staff
from commerce_agent.application.tasks import instructions_task, notification_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.channels.template import TemplateValues, fill_best
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.write_off import WriteOffKind
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.customer_texts.delivery import date_text
from commerce_agent.domain.services.customer_texts.order_notifications import (
    DEFAULT_TEMPLATES,
    NotificationKind,
    balance_note,
    money_note,
    render_notification,
)
from commerce_agent.domain.services.customer_texts.orders import clock_text, order_text, placed_text
from commerce_agent.domain.services.customer_texts.payments import (
    PaymentInstructions,
    is_being_confirmed,
    receipt_of,
)
from commerce_agent.domain.services.customer_texts.proofs import checking_line
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.payments import deadlines as payment_deadlines
from commerce_agent.domain.services.payments.deposits import rest_request_time, start_of_day
from commerce_agent.domain.services.quiet_hours import after_quiet_hours
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.conversation_state import Owner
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
_PAID: Final = (NotificationKind.PAID, NotificationKind.HANDED_OVER)
_SAYS_MONEY_CAME: Final = (*_PAID, NotificationKind.PART_PAID, NotificationKind.UNMATCHED)
_ASKS_TO_PAY: Final = (
    NotificationKind.CHANGED,
    NotificationKind.CORRECTED,
    NotificationKind.REST_DUE,
)
_TELLS_OF_CHANGE: Final = (NotificationKind.CHANGED, NotificationKind.CORRECTED)
_SAYS_UNPAID: Final = (*_ASKS_TO_PAY, NotificationKind.REMINDER, NotificationKind.EXPIRED)
"""While a proof waits, a change is sent without how to pay, and the others are not sent."""
_SAYS_NO_MONEY_CAME: Final = (
    NotificationKind.REMINDER,
    NotificationKind.EXPIRED,
    NotificationKind.REST_DUE,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class _Notification:
    """A notification that is due, with the facts that its text is made from."""

    occasion: NotificationKind
    tenant: Tenant
    customer: Customer
    order: Order
    payments: Sequence[Payment]
    language: str
    at: datetime
    may_be_paid: bool
    """A proof waits for staff, so the customer is not asked to pay."""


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
        payments = await uow.payments.of_order(order.id)
        if not (order.notifies(_choice_of_staff(occasion, payments)) or occasion.is_asked_for):
            return
        tenant = await uow.tenants.get(order.tenant_id)
        customer = await uow.customers.get(order.customer_id)
        at = await uow.now()
        if not customer.accepts_notifications or not _is_still_true(occasion, order, payments, at):
            return

        may_be_paid = occasion in _SAYS_UNPAID and bool(await uow.payment_proofs.waiting_for(order))
        if may_be_paid and occasion not in _TELLS_OF_CHANGE:
            return
        if occasion is NotificationKind.EXPIRED and await _is_expiry_outdated(uow, order):
            return

        earliest = _earliest_time(tenant, order, occasion, at)
        if occasion is NotificationKind.REMINDER and earliest <= at:
            earliest = await wait_for_staff(uow, order, at=at) or at
        if earliest > at:
            await uow.tx.enqueue(notification_task(occasion, order.id, at=earliest))
            return

        notification = _Notification(
            occasion=_variant_for(order, occasion),
            tenant=tenant,
            customer=customer,
            order=order,
            payments=payments,
            language=language_of(customer.preferred_language, tenant.language),
            at=at,
            may_be_paid=may_be_paid,
        )
        await _send_once(uow, conversation, notification, claim)


async def _is_expiry_outdated(uow: UnitOfWork, order: Order) -> bool:
    """Check whether the customer has ordered again, or staff have written, since the expiry."""
    if await uow.orders.is_ordered_again(order):
        return True
    return await has_staff_written(uow, order, since=order.expires_at)


def _choice_of_staff(occasion: NotificationKind, payments: Sequence[Payment]) -> bool | None:
    """Return whether staff want the news of the latest money sent, if they have said so."""
    receipts = [payment for payment in payments if payment.status.has_money]
    if occasion not in _SAYS_MONEY_CAME or not receipts:
        return None
    return max(receipts, key=lambda receipt: receipt.created_at).notifies


async def _send_once(
    uow: UnitOfWork, conversation: Conversation, notification: _Notification, claim: Claim
) -> None:
    """Queue a notification, unless the shop has turned it off or it is queued already."""
    occasion = notification.occasion
    order = notification.order
    language = notification.language
    custom = await find_custom_template(uow, occasion, notification.customer, language)
    receipts = await uow.payments.receipts_of(order.id)
    reply_id = ReplyId(uuid5(order.id, claim.key + _repeat_suffix(occasion, order, receipts)))
    is_turned_off = custom is not None and not custom.is_sent
    if is_turned_off or await uow.sends.has(reply_id):
        return

    values = _placeholder_values(notification, receipts, claim)
    if occasion is NotificationKind.PROOF_REJECTED:
        values["reason"] = await _rejection_reason(uow, order, receipts)
        if values["reason"] is None:
            return
        if order.status is not OrderStatus.CONFIRMED:
            values["held_until"] = None  # drops the request to pay

    template = custom.text if custom else DEFAULT_TEMPLATES[occasion][language]
    await _render_and_queue(uow, conversation, notification, template, values, reply_id=reply_id)


def _placeholder_values(
    notification: _Notification, receipts: Sequence[Payment], claim: Claim
) -> dict[str, str | None]:
    """Return the order's values, with the amount, note and reason of this occasion."""
    occasion = notification.occasion
    order = notification.order
    language = notification.language
    values = order_values(
        notification.tenant, notification.customer, order, receipts, language, notification.at
    )
    amount = _amount(claim, occasion, order, notification.payments)
    values["amount"] = format_money(amount, language)

    is_paid_in_parts = sum(order.id in receipt.applied for receipt in receipts) > 1
    if occasion in _PAID and is_paid_in_parts and not values["money_note"]:
        values["money_note"] = balance_note("parts", order.total, language)
    if occasion is NotificationKind.CORRECTED:
        surplus = _amount(claim, occasion, order, receipts)
        lapsed = Money(claim.payload.get("lapsed", 0), order.currency)
        values["money_note"] = _correction_note(order, surplus, lapsed, language)

    is_declined = occasion is NotificationKind.CORRECTION_DECLINED
    values["reason"] = order.requested.reason if order.requested and is_declined else ""
    return values


async def _render_and_queue(
    uow: UnitOfWork,
    conversation: Conversation,
    notification: _Notification,
    template: str,
    values: dict[str, str | None],
    *,
    reply_id: ReplyId,
) -> None:
    """Queue the text with how to pay. If that needs a new link, a task sends it afterwards."""
    occasion = notification.occasion
    language = notification.language
    instructions = _payment_instructions(notification)
    values = values | {"how_to_pay": instructions.text if instructions else None}
    text = render_notification(template, values, language, longest=None)
    if not text:
        return

    values |= customer_values(notification.tenant, notification.customer)
    fallback = await find_fallback(uow, conversation, occasion, language, values)
    image = instructions.image if instructions and instructions.text in text else None
    await notify(
        uow, conversation, text, author=AUTHOR, reply_id=reply_id, fallback=fallback, image=image
    )

    if notification.order.needs_link and not instructions and await _renews_link(uow, notification):
        await uow.tx.enqueue(instructions_task(notification.order.id))


async def _renews_link(uow: UnitOfWork, notification: _Notification) -> bool:
    """Check for a request to pay, or a reminder whose link closed while it waited for staff."""
    order = notification.order
    if notification.occasion is NotificationKind.REMINDER:
        return await has_staff_written(uow, order, since=order.confirmed_at)
    return notification.occasion in _ASKS_TO_PAY and not notification.may_be_paid


def _payment_instructions(notification: _Notification) -> PaymentInstructions | None:
    """Return how to pay, unless the customer should not be asked now."""
    tenant = notification.tenant
    order = notification.order
    at = notification.at
    if notification.may_be_paid:
        return None
    if notification.occasion is NotificationKind.CORRECTED and _is_asked_later(tenant, order, at):
        return None
    return current_instructions(tenant, order, notification.payments, notification.language, at)


def _is_asked_later(tenant: Tenant, order: Order, at: datetime) -> bool:
    """Check for the rest after a deposit that gets its own request on a later day."""
    ask_at = rest_request_time(tenant, order, at) if order.owes_rest and order.deposit else None
    return ask_at is not None and ask_at >= start_of_day(at, tenant.timezone, days_later=1)


def _earliest_time(
    tenant: Tenant, order: Order, occasion: NotificationKind, at: datetime
) -> datetime:
    """Hold back what the customer is not waiting for, such as a courier's remittance."""
    if occasion is NotificationKind.PAID and order.is_collected_by_courier:
        return payment_deadlines.next_daytime(tenant, at)
    return after_quiet_hours(tenant, at) if occasion.can_wait else at


def _variant_for(order: Order, occasion: NotificationKind) -> NotificationKind:
    """Choose the wording that fits how the order is delivered and paid."""
    if occasion is NotificationKind.SHIPPED and order.is_pick_up:
        return NotificationKind.READY
    if occasion is NotificationKind.EXPIRED and order.is_paid_at_hand_over:
        return NotificationKind.LAPSED
    has_left = order.fulfilment_status.is_dispatched and (
        order.is_paid_at_hand_over or order.due_at is not None
    )
    return (
        NotificationKind.HANDED_OVER if occasion is NotificationKind.PAID and has_left else occasion
    )


async def _rejection_reason(
    uow: UnitOfWork, order: Order, receipts: Sequence[Payment]
) -> str | None:
    """Return why the last proof was rejected; ``None`` if another, or money, has come since."""
    proofs = await uow.payment_proofs.of_order(order.id)
    if not proofs or (at := proofs[-1].decided_at) is None:
        return None
    return None if any(each.created_at > at for each in receipts) else proofs[-1].reason or None


def _repeat_suffix(occasion: NotificationKind, order: Order, payments: Sequence[Payment]) -> str:
    """Tell a notification from an earlier one of its kind: of another payment, or a number."""
    if occasion is NotificationKind.TRACKING_SET:
        return f" {order.version}"
    reversals = sum(1 for each in payments if each.reversed_by)
    suffix = " ".join(str(each) for each in (reversals, order.corrected_at) if each)
    return f" {suffix}" if suffix and occasion in _PAID else ""


def _amount(
    claim: Claim, occasion: NotificationKind, order: Order, payments: Sequence[Payment]
) -> Money:
    """Return the money that the notification is about, or else what its order had to pay."""
    if not claim.payload:
        is_exchange = occasion in _PAID and order.adjustments.exchange_of
        credit = order.adjustments.carried if is_exchange else 0
        unpaid = order.written_off_as(WriteOffKind.WAIVED) + order.refunds.amount_credited + credit
        return Money(order.total.amount - unpaid, order.currency)
    amount = claim.payload["amount"]
    if occasion in (NotificationKind.UNMATCHED, NotificationKind.CORRECTED):  # it may be gone since
        amount = min(amount, sum(each.balance.unapplied for each in payments))
    return Money(amount, claim.payload["currency"])


def _is_still_true(
    occasion: NotificationKind, order: Order, payments: Sequence[Payment], at: datetime
) -> bool:
    """Check that a delayed or redriven notification still matches the order's state."""
    if occasion in _SAYS_NO_MONEY_CAME:
        return not is_being_confirmed(order, payments) and _is_still_unpaid(occasion, order, at)
    if occasion in (NotificationKind.SHIPPED, NotificationKind.TRACKING_SET):
        return _matches_fulfilment(occasion, order)
    if occasion in _TELLS_OF_CHANGE:
        return order.status is OrderStatus.CONFIRMED or order.status.is_paid
    if occasion is NotificationKind.CORRECTION_DECLINED:
        return bool(order.requested and order.requested.reason)
    return _matches_payments(occasion, order, payments)


def _is_still_unpaid(occasion: NotificationKind, order: Order, at: datetime) -> bool:
    """Check a reminder, a request for the rest, or the news that the order has expired."""
    if occasion is NotificationKind.REMINDER:
        is_expiring = order.status.holds_stock and order.expires_at is not None
        return is_expiring and not (order.is_overdue(at) or order.called_off)
    if occasion is NotificationKind.REST_DUE:
        return order.owes_rest and order.called_off is None
    return order.status is OrderStatus.EXPIRED


def _matches_fulfilment(occasion: NotificationKind, order: Order) -> bool:
    """Check the news of a tracking number, or that the order is shipped or ready."""
    awaits_hand_over = order.fulfilment_status is FulfilmentStatus.SHIPPED
    if occasion is NotificationKind.TRACKING_SET:
        return bool(order.tracking) and awaits_hand_over
    if order.is_paid_at_hand_over or order.is_pick_up or order.is_recorded:
        return awaits_hand_over
    return True


def _matches_payments(
    occasion: NotificationKind, order: Order, payments: Sequence[Payment]
) -> bool:
    """Check the news of money that came or was reversed. Any other occasion stays true."""
    if occasion is NotificationKind.PAID:
        return _needs_receipt(order, payments)
    if occasion is NotificationKind.PART_PAID:
        # A paid order's receipt lists its parts, and a short remittance is the courier's debt.
        return order.is_part_paid and not order.awaits_remittance
    if occasion is NotificationKind.PAYMENT_REVERSED:
        return not order.is_paid_by_customer
    if occasion is NotificationKind.UNMATCHED:
        return any(payment.balance.unapplied for payment in payments)
    return True


def _needs_receipt(order: Order, payments: Sequence[Payment]) -> bool:
    """Check that the order is still paid, and that no other message has said so."""
    if any(payment.is_advance for payment in payments):
        return False  # the return or refund has since told the customer how the order stands
    if order.adjustments.exchange_of:
        due = order.total.amount - order.written_off_as(WriteOffKind.WAIVED)
        is_paid_by_credit = order.adjustments.carried >= due
        return not (is_paid_by_credit or order.status.holds_stock)
    if order.asked_in and not order.total.amount:
        return bool(payments or order.replaces)  # else its confirmation has said everything
    return not order.status.holds_stock  # a recorded payment may have been reversed since


def order_values(
    tenant: Tenant,
    customer: Customer,
    order: Order,
    payments: Sequence[Payment],
    language: str,
    at: datetime,
) -> dict[str, str | None]:
    """Return the values of a notification's placeholders, apart from those of one occasion."""
    link = next((each.url for each in reversed(payments) if each.status.is_open), None)
    until = None
    if order.expires_at is not None and not (order.accepts_proof and order.expires_at <= at):
        until = clock_text(order.expires_at, timezone=tenant.timezone, now=at)
    due = format_money(order.customer_due, language) if order.customer_due.amount else None
    due_at = order.due_at if order.is_on_credit else None
    zone = ZoneInfo(tenant.timezone)
    return {
        "name": customer.name,
        "shop": tenant.name,
        "number": order.number,
        "total": format_money(order.total, language),
        "items": "\n".join(f"{line.quantity} × {line.label}" for line in order.lines),
        "address": order.delivery.full_address if order.delivery else None,
        "tracking": order.tracking,
        "held_until": until,
        "payment_link": link,
        "receipt": receipt_of(order, payments, language, timezone=tenant.timezone),
        "cash_due": due if order.awaits_cash and not order.collect_later else None,
        "amount_due": due,
        "due_now": due and format_money(order.due_now, language),
        "due_date": date_text(due_at.astimezone(zone), language) if due_at else None,
        "summary": order_text(order, language),
        "replaces": order.replaces_number,
        "money_note": _money_note(order, payments, language),
    }


def _correction_note(order: Order, surplus: Money, lapsed: Money, language: str) -> str:
    """Explain what the summary of a corrected order leaves out."""
    lines = [balance_note("lapsed", lapsed, language)] if lapsed.amount else []
    if refunded := sum(each.amount for each in order.refunds.done):
        lines.append(balance_note("refunded", Money(refunded, order.currency), language))
        lines += [f"{e.quantity} × {e.label}" for e in order.refunds.remaining(order.lines)]
    if surplus.amount:
        lines.append(balance_note("surplus", surplus, language))
    return "\n".join(lines)


def _money_note(order: Order, payments: Sequence[Payment], language: str) -> str | None:
    owed = sum(each.balance.unapplied for each in payments)
    if order.status.is_paid and order.adjustments.carried > order.total.amount and owed:
        return balance_note("surplus", Money(owed, order.currency), language)
    if order.status is OrderStatus.REFUNDED and not order.fulfilment_status.is_dispatched:
        return balance_note("ended", order.total, language)
    if order.is_on_credit and (order.collect_later or not order.awaits_cash):
        return balance_note("rest", order.amount_due, language)
    if order.status is not OrderStatus.CANCELLED:
        return None
    if order.proof_at is not None and not any(each.balance.left for each in payments):
        return checking_line([order], language)
    is_prepaid = not order.is_paid_at_hand_over
    return money_note(
        order.amount_paid, Money(owed, order.currency), language, is_prepaid=is_prepaid
    )


async def announce_placed(
    uow: UnitOfWork,
    conversation: Conversation,
    language: str,
    *,
    then: str = "",
    reply_id: ReplyId | None = None,
) -> bool:
    """Confirm each order placed in this chat and not yet announced. Returns whether there was one.

    ``then`` ends the same message, and is sent only with a confirmation. The notification answers
    the customer's own yes, so it ignores quiet hours and opt-outs. The caller holds the
    conversation's lock and commits.
    """
    texts = []
    images = []
    for each in await uow.sends.unannounced_orders(conversation):
        if each.is_queued and conversation.owner is Owner.AI:
            continue  # a queued reply is dropped only when the owner changes
        order = await uow.orders.get(each.order_id)
        tenant = await uow.tenants.get(order.tenant_id)
        if tenant.awaits_review(order.confirmed_at):
            continue  # it may have been announced and paid since the backup
        text, own_images = await confirmation_of(uow, order, language)
        texts.append(text)
        images += own_images
    if texts:
        await send_notice(uow, conversation, "\n\n".join((*texts, then)), images, reply_id=reply_id)
    return bool(texts)


async def send_confirmation(
    uow: UnitOfWork, conversation: Conversation, order: Order, language: str
) -> None:
    """Confirm an order that staff have accepted. A task sends its link, if it needs one."""
    text, images = await confirmation_of(uow, order, language)
    await send_notice(uow, conversation, text, images)
    if order.needs_link:
        await uow.tx.enqueue(instructions_task(order.id))


async def confirmation_of(uow: UnitOfWork, order: Order, language: str) -> tuple[str, list[str]]:
    """Return the text and images that confirm a placed order and say how to pay it."""
    tenant = await uow.tenants.get(order.tenant_id)
    now = await uow.now()
    payments = await uow.payments.of_order(order.id)
    proofs = await uow.payment_proofs.waiting_for(order)
    instructions = None if proofs else current_instructions(tenant, order, payments, language, now)
    steps = instructions.steps if instructions else ""
    zone = tenant.timezone
    text = placed_text(order, language, timezone=zone, now=now, steps=steps, proofs=proofs)
    return text, [instructions.image] if instructions and instructions.image else []


async def send_notice(
    uow: UnitOfWork,
    conversation: Conversation,
    text: str,
    images: list[str],
    *,
    reply_id: ReplyId | None = None,
) -> None:
    """Queue a text and the images at these media store paths."""
    parts = with_images(text_parts(text), images)
    reply_id = reply_id or ReplyId(new_id())
    await uow.sends.add(conversation, parts, kind=SendKind.NOTICE, reply_id=reply_id)
