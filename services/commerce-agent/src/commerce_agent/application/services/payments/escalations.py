"""Tickets for staff about payment issues that cannot be resolved automatically."""

from collections.abc import Mapping
from datetime import datetime
from typing import Final

from commerce_agent.application.ports.payment_gateway import Notification, TransactionStatus
from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.ticket import TicketDraft, TicketLinks
from commerce_agent.domain.services.payment_rules import PaymentIssue
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from shared.kernel.ids import ConversationId

OPENED_BY: Final = "payments"

_TICKET_TEXTS: Final[Mapping[PaymentIssue, tuple[str, str]]] = {
    PaymentIssue.UNDERPAID: (
        "Order {number}: less was paid than asked",
        "The order is not paid. Refund this payment. You can ask the customer to pay again.",
    ),
    PaymentIssue.OVERPAID: (
        "Order {number}: more was paid than asked",
        "The order is not paid. Refund the money, and ask the customer to pay again.",
    ),
    PaymentIssue.SURPLUS: (
        "Order {number}: paid too much",
        "The order is paid. Return the difference to the customer, then record the refund.",
    ),
    PaymentIssue.WRONG_CURRENCY: (
        "Order {number}: paid in another currency",
        "The order is not paid. Refund the money, and ask the customer to pay again.",
    ),
    PaymentIssue.PAID_TWICE: (
        "Order {number}: paid twice",
        "The order was already paid: refund the second payment.",
    ),
    PaymentIssue.PAID_AFTER_CANCELLATION: (
        "Order {number}: paid after it was over",
        "The order is cancelled or refunded: refund this payment too.",
    ),
    PaymentIssue.PAID_THOUGH_CALLED_OFF: (
        "Order {number}: paid, though somebody wanted it cancelled",
        "The money was there first, and the order is paid. Refund it, or ask the customer whether"
        " they want the goods after all.",
    ),
    PaymentIssue.PAID_AFTER_EXPIRY: (
        "Order {number}: paid after it had expired, and sold out since",
        "Nothing is left to send: refund the money, or offer the customer something else.",
    ),
    PaymentIssue.WRONG_ENVIRONMENT: (
        "Order {number}: a payment from the wrong environment",
        "Live and test payments do not mix, so nothing was booked. Check the payment accounts.",
    ),
    PaymentIssue.REVERSED: (
        "Order {number}: the provider took the money back",
        "The payment was settled, then denied. Do not send the goods; if they have left, ask for"
        " the money.",
    ),
    PaymentIssue.REFUNDED_ELSEWHERE: (
        "Order {number}: refunded at the provider",
        "Money was refunded outside this system. Decide what happens to the goods.",
    ),
    PaymentIssue.REFUNDED_TWICE: (
        "Order {number}: refunded by hand and by the provider",
        "The customer has more than they paid. Ask them for what went back twice.",
    ),
    PaymentIssue.DISPUTED: (
        "Order {number}: the customer's bank wants the money back",
        "Answer the dispute at the provider in time, with the proof of delivery.",
    ),
    PaymentIssue.PROVIDER_SILENT: (
        "Order {number}: the payment provider does not answer",
        "The payment status is unknown. The goods stay reserved for a while longer.",
    ),
    PaymentIssue.PROVIDER_REFUSES: (
        "Order {number}: no payment page could be made",
        "The payment provider refuses: check the payment account.",
    ),
    PaymentIssue.REFUND_REFUSED: (
        "Order {number}: the provider does not refund this payment",
        "Send the money back yourself, then record it as a refund by hand.",
    ),
    PaymentIssue.REFUND_WITHOUT_AMOUNT: (
        "Order {number}: partly refunded at the provider, amount unknown",
        "The provider says that a part of the money went back, but not how much. Nothing was"
        " booked. Look the amount up in its dashboard, and check what becomes of the goods.",
    ),
    PaymentIssue.UNCONFIRMED: (
        "Order {number}: a reported payment could not be confirmed",
        "The provider reported a payment, but its status does not confirm it. Nothing was booked."
        " Look the transaction up in its dashboard and let the customer know. The provider is"
        " asked again; this ticket is resolved automatically if it confirms the payment.",
    ),
    PaymentIssue.UNREADABLE: (
        "Order {number}: the payment provider's answer could not be read",
        "Compare this payment with the provider's dashboard.",
    ),
}
_URGENT: Final = frozenset(
    {
        PaymentIssue.REVERSED,
        PaymentIssue.DISPUTED,
        PaymentIssue.PROVIDER_REFUSES,
        PaymentIssue.UNCONFIRMED,
    }
)
_MAX_DETAIL_LENGTH: Final = 500


async def escalate_to_staff(
    uow: UnitOfWork,
    order: Order,
    payment: Payment,
    trouble: PaymentIssue,
    *,
    detail: str = "",
    source_key: str | None = None,
) -> None:
    """Open a ticket for a payment issue.

    There is one per payment and issue, or per ``source_key`` if that is given.
    """
    subject, advice = _TICKET_TEXTS[trouble]
    detail = _printable(detail)
    draft = TicketDraft(
        subject=subject.format(number=order.number),
        description="\n".join(part for part in (advice, f"Payment {payment.reference}.", detail)),
        priority=TicketPriority.URGENT if trouble in _URGENT else TicketPriority.HIGH,
        links=TicketLinks(customer_id=order.customer_id, order_id=order.id, payment_id=payment.id),
        source_key=source_key or _source_key(payment, trouble),
    )
    await open_ticket(uow, draft, opened_by=OPENED_BY)


async def resolve_ticket(
    uow: UnitOfWork, payment: Payment, trouble: PaymentIssue, *, at: datetime
) -> None:
    """Resolve the ticket of a payment issue, if it has an unsolved one."""
    await _resolve(uow, _source_key(payment, trouble), at)


async def resolve_missing_account(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Resolve the ticket that asks staff to tell the customer how to pay."""
    await _resolve(uow, _missing_account_key(order), at)


async def _resolve(uow: UnitOfWork, source_key: str, at: datetime) -> None:
    ticket = await uow.tickets.find_by_source(source_key)
    if ticket is not None and ticket.status.is_unsolved:
        tenant = await uow.tenants.get(ticket.tenant_id)
        ticket.move(TicketStatus.RESOLVED, actor=OPENED_BY, sla=tenant.sla, at=at)


async def escalate_unknown_payment(
    uow: UnitOfWork, account_id: PaymentAccountId, answer: TransactionStatus
) -> None:
    """Open a ticket for money received under a reference that matches no order."""
    amount = f" of {format_money(answer.amount, 'en')}" if answer.amount else ""
    draft = TicketDraft(
        subject=f"A payment{amount} that belongs to no order",
        description=f"The provider calls it {answer.reference}. If nothing else of yours uses this"
        " account, find out whose money it is.",
        priority=TicketPriority.HIGH,
        source_key=f"payment account {account_id} has {answer.reference}",
    )
    await open_ticket(uow, draft, opened_by=OPENED_BY)


async def escalate_unknown_report(
    uow: UnitOfWork, account_id: PaymentAccountId, news: Notification
) -> None:
    """Open a ticket for a reported payment that matches no order and is not confirmed."""
    draft = TicketDraft(
        subject="A reported payment that belongs to no order",
        description=f"The provider reported a payment under {news.reference} (transaction"
        f" {news.provider_id or 'without an id'}), but its status does not confirm it. If nothing"
        " else of yours uses this account, look it up in the provider's dashboard.",
        priority=TicketPriority.HIGH,
        source_key=f"payment account {account_id} has {news.reference}",
    )
    await open_ticket(uow, draft, opened_by=OPENED_BY)


async def escalate_missing_account(
    uow: UnitOfWork, order: Order, conversation_id: ConversationId
) -> None:
    """Open a ticket for an order whose customer waits to hear how to pay."""
    draft = TicketDraft(
        subject=f"Order {order.number}: tell the customer how to pay",
        description="The customer got no payment link, because the shop has no default payment"
        " account for real customers. Connect Midtrans or Xendit and make it the default, or"
        " arrange the payment in the chat.",
        priority=TicketPriority.HIGH,
        links=TicketLinks(
            conversation_id=conversation_id, customer_id=order.customer_id, order_id=order.id
        ),
        source_key=_missing_account_key(order),
    )
    await open_ticket(uow, draft, opened_by=OPENED_BY)


def _missing_account_key(order: Order) -> str:
    return f"order {order.id} no_payment_account"


def _source_key(payment: Payment, trouble: PaymentIssue) -> str:
    return f"payment {payment.id} {trouble}"


def _printable(detail: str) -> str:
    """Clean a provider's text: a ticket refuses control characters and very long descriptions."""
    return "".join(c if c.isprintable() else " " for c in detail[:_MAX_DETAIL_LENGTH])
