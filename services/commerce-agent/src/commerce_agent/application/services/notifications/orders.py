"""Order notifications to customers, sent once per event even across crashes."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any, Final
from uuid import UUID, uuid5

from commerce_agent.application.ports.channels import RestoreGap
from commerce_agent.application.ports.conversations.notification_store import (
    NotificationSource,
    NotificationSubject,
    WaitingNotification,
)
from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.services.deadlines.outages import may_miss_payment, may_say_unpaid
from commerce_agent.application.services.deadlines.payment_questions import (
    has_staff_written,
    wait_for_staff,
)
from commerce_agent.application.services.notifications.customer_notification import (
    CustomerNotification,
    queue_notification,
)
from commerce_agent.application.services.notifications.message_parts import text_parts, with_images
from commerce_agent.application.services.notifications.placeholders import order_values
from commerce_agent.application.services.notifications.send import (
    current_instructions,
    customer_values,
    notification_parts,
    template_part,
)
from commerce_agent.application.services.notifications.templates import find_custom_template
from commerce_agent.application.tasks import instructions_task, notification_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.channels.template import TemplateValues, fill_best
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.write_off import WriteOffKind
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.customer_texts.order_notifications import (
    DEFAULT_TEMPLATES,
    NotificationKind,
    balance_note,
    render_notification,
)
from commerce_agent.domain.services.customer_texts.orders import line_text
from commerce_agent.domain.services.customer_texts.payment_methods import agreed_delivery_time
from commerce_agent.domain.services.customer_texts.payments import (
    PaymentInstructions,
    is_being_confirmed,
)
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.payments import deadlines as payment_deadlines
from commerce_agent.domain.services.payments.deposits import rest_request_time, start_of_day
from commerce_agent.domain.services.payments.held_money import left_after_held
from commerce_agent.domain.services.quiet_hours import after_quiet_hours
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.ids import OrderId, ReplyId
from commerce_agent.domain.value_objects.order_status import (
    EVER_PAID_STATUSES,
    FulfilmentStatus,
    OrderStatus,
)
from shared.kernel.ids import new_id
from shared.kernel.money import Money
from shared.kernel.tasks import Claim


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
_ASKS_TO_PAY: Final = (NotificationKind.CORRECTED, NotificationKind.REST_DUE)
_SAYS_CANCELLED: Final = (
    NotificationKind.CANCELLED,
    NotificationKind.CANCELLED_BY_SHOP,
    NotificationKind.RETURNED,
)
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
    key: str
    payload: Mapping[str, Any]
    """This and ``key`` are those of its task."""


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
            Postpone: it says that no money came, and the customer's number is behind.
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
            await uow.commit_task(claim)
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
        notification = await _find_true(uow, order, payments, claim.key, claim.payload)
        if notification is None:
            return

        at = notification.at
        if occasion in _SAYS_NO_MONEY_CAME and not await may_say_unpaid(uow, order, at=at):
            return

        earliest = _earliest_time(notification.tenant, order, occasion, at)
        if occasion is NotificationKind.REMINDER and earliest <= at:
            earliest = await wait_for_staff(uow, order, at=at) or at
        if earliest > at:
            task = notification_task(occasion, order.id, at=earliest)
            await uow.tx.enqueue(replace(task, payload=claim.payload))
            return

        await _send_once(uow, conversation, notification)


async def rewrite_notification(
    uow: UnitOfWork, conversation: Conversation, waiting: WaitingNotification
) -> CustomerNotification | None:
    """Write a notification again if it is still true. One that must wait gets its task back."""
    source = waiting.record.source
    key = source.details["key"]
    order = await uow.orders.get(source.order_ids[0])
    payments = await uow.payments.of_order(order.id)
    notification = await _find_true(uow, order, payments, key, source.details["payload"])
    if notification is None:
        return None

    occasion = _occasion_of(key)
    earliest = _earliest_time(notification.tenant, order, occasion, notification.at)
    may_be_false = occasion in _SAYS_NO_MONEY_CAME and await may_miss_payment(uow, order)
    if may_be_false or earliest > notification.at:
        task = notification_task(occasion, order.id, at=earliest)
        await uow.tx.enqueue(replace(task, key=key, payload=notification.payload))
        return None

    receipts = await uow.payments.receipts_of(order.id)
    return await _write(uow, conversation, notification, receipts)


def _occasion_of(key: str) -> NotificationKind:
    return NotificationKind(key.partition(" ")[0])


async def _find_true(
    uow: UnitOfWork, order: Order, payments: Sequence[Payment], key: str, payload: Mapping[str, Any]
) -> _Notification | None:
    """Return a task's notification, unless it is untrue or unwanted by now."""
    occasion = _occasion_of(key)
    tenant = await uow.tenants.get(order.tenant_id)
    customer = await uow.customers.get(order.customer_id)
    at = await uow.now()
    if not customer.accepts_notifications or not _is_still_true(occasion, order, payments, at):
        return None

    may_be_paid = occasion in _SAYS_UNPAID and bool(await uow.payment_proofs.waiting_for(order))
    if may_be_paid and occasion is not NotificationKind.CORRECTED:
        return None
    if occasion is NotificationKind.EXPIRED and await _is_expiry_outdated(uow, order):
        return None

    if occasion in (NotificationKind.REMINDER, NotificationKind.REST_DUE):
        covered = await uow.payments.covered_debts(order.customer_id)
        if not (left := left_after_held([order], covered)):
            return None
        if not any(payment.status.is_open for payment in payments):  # a link has its own amount
            [order] = left

    return _Notification(
        occasion=_variant_for(order, occasion),
        tenant=tenant,
        customer=customer,
        order=order,
        payments=payments,
        language=language_of(customer.preferred_language, tenant.language),
        at=at,
        may_be_paid=may_be_paid,
        key=key,
        payload=payload,
    )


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
    uow: UnitOfWork, conversation: Conversation, notification: _Notification
) -> None:
    """Queue a notification unless it is queued already. A task sends a new link afterwards."""
    order = notification.order
    receipts = await uow.payments.receipts_of(order.id)
    suffix = _repeat_suffix(notification.occasion, order, receipts)
    reply_id = ReplyId(uuid5(order.id, notification.key + suffix))
    if await uow.sends.has(reply_id):
        return

    notice = await _write(uow, conversation, notification, receipts)
    if notice is None:
        return
    cause = notification.payload.get("activity_id")
    activity_id = UUID(cause) if cause else None
    await queue_notification(
        uow, conversation, notice, reply_id=reply_id, author=AUTHOR, activity_id=activity_id
    )

    lacks_link = order.needs_link and not _payment_instructions(notification)
    if lacks_link and await _renews_link(uow, notification):
        await uow.tx.enqueue(instructions_task(order.id))


async def _write(
    uow: UnitOfWork,
    conversation: Conversation,
    notification: _Notification,
    receipts: Sequence[Payment],
) -> CustomerNotification | None:
    """Write a notification, unless the shop has turned it off or nothing is left to say."""
    occasion = notification.occasion
    order = notification.order
    language = notification.language
    custom = await find_custom_template(uow, occasion, notification.customer, language)
    if custom is not None and not custom.is_sent:
        return None

    values = _placeholder_values(notification, receipts)
    if occasion is NotificationKind.PROOF_REJECTED:
        values["reason"] = await _rejection_reason(uow, order, receipts)
        if values["reason"] is None:
            return None
        if order.status is not OrderStatus.CONFIRMED:
            values["held_until"] = None  # drops the request to pay

    template = custom.text if custom else DEFAULT_TEMPLATES[occasion][language]
    if _is_short_deposit(notification):  # the goods wait for it, whenever the rest is due
        template += "\n" + balance_note("deposit", order.missing_deposit, language)
        template += "" if "how_to_pay" in template else "\n\n{{ how_to_pay? }}"
    return await _render(uow, conversation, notification, template, values)


def _is_short_deposit(notification: _Notification) -> bool:
    """Check for the receipt of a part of the deposit, while no proof may be for the other part."""
    order = notification.order
    is_short = order.lacks_deposit and order.is_deposit_due and order.proof_at is None
    return notification.occasion is NotificationKind.PART_PAID and is_short


def _placeholder_values(
    notification: _Notification, receipts: Sequence[Payment]
) -> dict[str, str | None]:
    """Return the order's values, with the amount, note and reason of this occasion."""
    occasion = notification.occasion
    order = notification.order
    language = notification.language
    values = order_values(
        notification.tenant, notification.customer, order, receipts, language, notification.at
    )
    amount = _amount(notification.payload, occasion, order, notification.payments)
    values["amount"] = format_money(amount, language)

    is_paid_in_parts = sum(order.id in receipt.applied for receipt in receipts) > 1
    if occasion in _PAID and is_paid_in_parts and not values["money_note"]:
        values["money_note"] = balance_note("parts", order.total, language)
    if occasion is NotificationKind.PART_PAID and order.pays_rest_on_delivery:
        values["due_date"] = agreed_delivery_time(order, language)
    if occasion is NotificationKind.CORRECTED:
        surplus = _amount(notification.payload, occasion, order, receipts)
        lapsed = Money(notification.payload.get("lapsed", 0), order.currency)
        values["money_note"] = _correction_note(order, surplus, lapsed, language)

    is_declined = occasion is NotificationKind.CORRECTION_DECLINED
    values["reason"] = order.requested.reason if order.requested and is_declined else ""
    return values


async def _render(
    uow: UnitOfWork,
    conversation: Conversation,
    notification: _Notification,
    template: str,
    values: dict[str, str | None],
) -> CustomerNotification | None:
    """Fill in the text, with how to pay."""
    occasion = notification.occasion
    language = notification.language
    instructions = _payment_instructions(notification)
    values = values | {"how_to_pay": instructions.text if instructions else None}
    text = render_notification(template, values, language, max_length=None)
    if not text:
        return None

    values |= customer_values(notification.tenant, notification.customer)
    fallback = await find_fallback(uow, conversation, occasion, language, values)
    image = instructions.image if instructions and instructions.text in text else None
    parts = await notification_parts(uow, conversation, text, fallback=fallback, image=image)

    details = {"key": notification.key, "payload": dict(notification.payload)}
    source = NotificationSource(NotificationSubject.EVENT, (notification.order.id,), details)
    return CustomerNotification(
        source, parts, has_instructions=bool(instructions and instructions.text in text)
    )


async def _renews_link(uow: UnitOfWork, notification: _Notification) -> bool:
    """Check for a request to pay, or a reminder whose link closed while its order waited."""
    order = notification.order
    if notification.occasion is NotificationKind.REMINDER:
        issued = (payment for payment in notification.payments if payment.is_issued)
        if any(payment.closes_at <= notification.at for payment in issued):
            return not notification.may_be_paid
        had_outage = order.lost_time_added_at is not None
        return had_outage or await has_staff_written(uow, order, since=order.confirmed_at)
    asks_to_pay = notification.occasion in _ASKS_TO_PAY or _is_short_deposit(notification)
    return asks_to_pay and not notification.may_be_paid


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
    is_rest = order.owes_rest and order.deposit and not order.lacks_deposit
    ask_at = rest_request_time(tenant, order, at) if is_rest else None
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
    if occasion is NotificationKind.PAID and (has_left or order.status is OrderStatus.REFUNDED):
        return NotificationKind.HANDED_OVER  # which does not promise to get the order ready
    return occasion


async def _rejection_reason(
    uow: UnitOfWork, order: Order, receipts: Sequence[Payment]
) -> str | None:
    """Return why the last proof was rejected; ``None`` if another, or money, has come since."""
    proofs = await uow.payment_proofs.of_order(order.id)
    if not proofs or (at := proofs[-1].decided_at) is None:
        return None
    return None if any(each.created_at > at for each in receipts) else proofs[-1].reason or None


def _repeat_suffix(occasion: NotificationKind, order: Order, payments: Sequence[Payment]) -> str:
    """Tell a notification from an earlier one of its kind: another payment, number or parcel."""
    if occasion is NotificationKind.TRACKING_SET:
        return f" {order.version}"
    if occasion in (NotificationKind.SHIPPED, NotificationKind.READY) and order.undo_count:
        return f" {order.undo_count}"
    reversals = sum(1 for each in payments if each.reversed_by)
    suffix = " ".join(str(each) for each in (reversals, order.corrected_at) if each)
    return f" {suffix}" if suffix and occasion in _PAID else ""


def _amount(
    payload: Mapping[str, Any],
    occasion: NotificationKind,
    order: Order,
    payments: Sequence[Payment],
) -> Money:
    """Return the money that the notification is about, or else what its order had to pay."""
    if "amount" not in payload:
        is_exchange = occasion in _PAID and order.adjustments.exchange_of
        credit = order.adjustments.carried if is_exchange else 0
        unpaid = order.written_off_as(WriteOffKind.WAIVED) + order.refunds.amount_credited + credit
        return Money(order.total.amount - unpaid, order.currency)
    amount = payload["amount"]
    if occasion in (NotificationKind.UNMATCHED, NotificationKind.CORRECTED):  # it may be gone since
        amount = min(amount, sum(each.balance.unapplied for each in payments))
    return Money(amount, payload["currency"])


def _is_still_true(
    occasion: NotificationKind, order: Order, payments: Sequence[Payment], at: datetime
) -> bool:
    """Check that a delayed or redriven notification still matches the order's state."""
    if occasion in _SAYS_NO_MONEY_CAME:
        return not is_being_confirmed(order, payments) and _is_still_unpaid(occasion, order, at)
    if occasion in (NotificationKind.SHIPPED, NotificationKind.TRACKING_SET):
        return _matches_fulfilment(occasion, order)
    if occasion is NotificationKind.CORRECTED:
        return order.status is OrderStatus.CONFIRMED or order.status.is_paid
    if occasion in _SAYS_CANCELLED:  # a worker ends an order whose link had to be closed first
        return not order.can_reopen
    if occasion is NotificationKind.CORRECTION_DECLINED:
        return bool(order.requested and order.requested.reason)
    return _matches_payments(occasion, order, payments)


def _is_still_unpaid(occasion: NotificationKind, order: Order, at: datetime) -> bool:
    """Check a reminder, a request for the rest, or the news that the order has expired."""
    if occasion is NotificationKind.REMINDER:
        is_expiring = order.status.holds_stock and order.expires_at is not None
        is_in_advance = not order.is_paid_at_hand_over  # a correction can have changed that
        return is_expiring and is_in_advance and not (order.is_overdue(at) or order.called_off)
    if occasion is NotificationKind.REST_DUE:
        return order.owes_rest and order.called_off is None
    return order.status is OrderStatus.EXPIRED


def _matches_fulfilment(occasion: NotificationKind, order: Order) -> bool:
    """Check the news of a tracking number, or that the order is shipped or ready."""
    awaits_delivery = order.fulfilment_status is FulfilmentStatus.SHIPPED
    if occasion is NotificationKind.TRACKING_SET:
        return bool(order.tracking) and awaits_delivery
    if order.is_paid_at_hand_over or order.is_pick_up or not order.kind.rules.is_packed:
        return awaits_delivery
    return awaits_delivery or order.fulfilment_status is FulfilmentStatus.DELIVERED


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
    if order.status not in EVER_PAID_STATUSES:
        return False  # a recorded payment was reversed since
    if any(payment.is_advance for payment in payments):
        return False  # the return or refund has since told the customer how the order stands
    if order.adjustments.exchange_of:
        due = order.total.amount - order.written_off_as(WriteOffKind.WAIVED)
        is_paid_by_credit = order.adjustments.carried >= due
        return not is_paid_by_credit
    if not order.total.amount:
        return bool(payments)  # else no money came
    return True


def _correction_note(order: Order, surplus: Money, lapsed: Money, language: str) -> str:
    """Explain what the summary of a corrected order leaves out."""
    lines = [balance_note("lapsed", lapsed, language)] if lapsed.amount else []
    if refunded := sum(each.amount for each in order.refunds.done):
        lines.append(balance_note("refunded", Money(refunded, order.currency), language))
        lines += [line_text(line, language) for line in order.refunds.remaining(order.lines)]
    if surplus.amount:
        lines.append(balance_note("surplus", surplus, language))
    return "\n".join(lines)


async def send_notification(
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
