"""The values that an order gives to the placeholders of a message."""

from collections.abc import Sequence
from datetime import datetime
from zoneinfo import ZoneInfo

from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.customer_texts.delivery import date_text
from commerce_agent.domain.services.customer_texts.order_notifications import (
    balance_note,
    money_note,
)
from commerce_agent.domain.services.customer_texts.orders import (
    clock_text,
    line_text,
    order_text,
)
from commerce_agent.domain.services.customer_texts.payments import (
    receipt_of,
)
from commerce_agent.domain.services.customer_texts.proofs import checking_line
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.order_status import (
    OrderStatus,
)
from shared.kernel.money import Money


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
        "items": "\n".join(line_text(line, language) for line in order.lines),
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
        "money_note": _money_note(order, payments, language),
    }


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
