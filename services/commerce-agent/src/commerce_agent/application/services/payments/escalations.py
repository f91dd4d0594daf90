"""Tickets for staff about payment issues that cannot be resolved automatically."""

from collections.abc import Collection
from datetime import datetime
from typing import Final

from commerce_agent.application.ports.payments.gateway import Notification, TransactionStatus
from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.payments.proof import UnmatchedProof
from commerce_agent.domain.entities.ticket import Ticket, TicketDraft, TicketLinks
from commerce_agent.domain.services.payments.rules import PaymentIssue
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.ids import CustomerId, PaymentAccountId
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from commerce_agent.domain.value_objects.ticket_texts import SystemText
from shared.channels.attention import Attention
from shared.kernel.audit_actor import is_staff_request
from shared.kernel.ids import ConversationId
from shared.kernel.money import Money

OPENED_BY: Final = "payments"

_URGENT: Final = frozenset(
    {
        PaymentIssue.REVERSED,
        PaymentIssue.DISPUTED,
        PaymentIssue.PROVIDER_REFUSES,
        PaymentIssue.UNCONFIRMED,
    }
)
_UNAPPLIED: Final = frozenset(
    {
        PaymentIssue.UNDERPAID,
        PaymentIssue.OVERPAID,
        PaymentIssue.SURPLUS,
        PaymentIssue.UNAPPLIED,
        PaymentIssue.WRONG_CURRENCY,
        PaymentIssue.PAID_TWICE,
        PaymentIssue.COUNTED_TWICE,
        PaymentIssue.PAID_AFTER_CANCELLATION,
        PaymentIssue.PAID_AFTER_EXPIRY,
        PaymentIssue.VOUCHER_USED_UP,
    }
)
"""Issues that are over when the payment's unapplied money is refunded, applied or reversed."""
_MAX_DETAIL_LENGTH: Final = 500


async def escalate_to_staff(
    uow: UnitOfWork,
    order: Order,
    payment: Payment,
    trouble: PaymentIssue,
    *,
    detail: str = "",
    source_key: str | None = None,
    received: Money | None = None,
    refund: Money | None = None,
) -> Ticket:
    """Open a ticket for a payment issue.

    There is one per payment and issue, or per ``source_key`` if that is given.
    """
    if trouble in _UNAPPLIED:
        payment.stop_keeping()
    values = {
        "number": order.number or "",
        "reference": payment.reference,
        "total": format_money(payment.amount, "en"),
        "received": format_money(received, "en") if received else "",
        "refund": format_money(refund, "en") if refund else "",
        "detail": _printable(detail),
    }
    draft = TicketDraft.of_system(
        SystemText(trouble.value, values),
        priority=TicketPriority.URGENT if trouble in _URGENT else TicketPriority.HIGH,
        links=TicketLinks(customer_id=order.customer_id, order_id=order.id, payment_id=payment.id),
        source_key=source_key or _source_key(payment, trouble),
    )
    return await open_ticket(uow, draft, opened_by=OPENED_BY)


async def escalate_unapplied(uow: UnitOfWork, order: Order, payment: Payment) -> None:
    """Open or reopen the ticket for a payment's unapplied money, if it has any."""
    if payment.balance.unapplied:
        money = Money(payment.balance.unapplied, payment.balance.currency)
        ticket = await escalate_to_staff(uow, order, payment, PaymentIssue.UNAPPLIED, refund=money)
        await _reopen(uow, ticket)


async def leave_unapplied(uow: UnitOfWork, order: Order, payment: Payment) -> None:
    """Keep money that has come free for its customer if `may_keep` allows it, or else escalate."""
    if await may_keep(uow, order, payment):
        payment.keep_unapplied()
    else:
        await escalate_unapplied(uow, order, payment)


async def may_keep(uow: UnitOfWork, order: Order, payment: Payment) -> bool:
    """Check that money which pays no order needs no ticket, because the shop's own step freed it.

    A walk-in has no balance. A payment with an unsolved ticket may hold money that nobody has seen.
    """
    if not is_staff_request() or order.is_walk_in:
        return False
    own = await uow.tickets.unsolved_of_order(payment.order_id)
    if any(each.links.payment_id == payment.id and each.issue in _UNAPPLIED for each in own):
        return False
    moved = await uow.tickets.find_by_source(_source_key(payment, PaymentIssue.UNAPPLIED))
    return moved is None or not moved.status.is_unsolved


async def resolve_ticket(
    uow: UnitOfWork, payment: Payment, trouble: PaymentIssue, *, at: datetime
) -> None:
    """Resolve the ticket of a payment issue, if it has an unsolved one."""
    await _resolve(uow, _source_key(payment, trouble), at)


async def resolve_missing_account(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Resolve the ticket that asks staff to tell the customer how to pay."""
    await _resolve(uow, _order_key(order, "no_payment_account"), at)


async def resolve_sold_out_proof(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Resolve the tickets that ask staff to decide on a proof: sold out, or waiting too long."""
    await _resolve(uow, _order_key(order, "proof_unchecked"), at)
    await _resolve(uow, _order_key(order, "proof_sold_out"), at)


async def resolve_refunded(
    uow: UnitOfWork, payment: Payment, *, by_hand: bool, at: datetime
) -> None:
    """Resolve the tickets that asked for the refund which was just booked."""
    settled: set[PaymentIssue] = set() if payment.balance.unapplied else set(_UNAPPLIED)
    if by_hand:
        settled.add(PaymentIssue.REFUND_REFUSED)
    if not payment.balance.left:
        settled |= {PaymentIssue.PAID_THOUGH_CALLED_OFF, PaymentIssue.REFUND_REFUSED}
    await _resolve_issues(uow, payment, settled, at)


async def resolve_unapplied(uow: UnitOfWork, payment: Payment, *, at: datetime) -> None:
    """Resolve the tickets about a payment's unapplied money, once none is left."""
    if not payment.balance.unapplied:
        await _resolve_issues(uow, payment, _UNAPPLIED, at)


async def _resolve_issues(
    uow: UnitOfWork, payment: Payment, settled: Collection[PaymentIssue], at: datetime
) -> None:
    if PaymentIssue.UNAPPLIED in settled:  # it may be on an order that the money had moved to
        await resolve_ticket(uow, payment, PaymentIssue.UNAPPLIED, at=at)
    for ticket in await uow.tickets.unsolved_of_order(payment.order_id):
        is_settled = ticket.links.payment_id == payment.id and ticket.issue in settled
        if is_settled and ticket.status.is_unsolved:
            tenant = await uow.tenants.get(ticket.tenant_id)
            ticket.move(TicketStatus.RESOLVED, actor=OPENED_BY, sla=tenant.sla, at=at)


async def _resolve(uow: UnitOfWork, source_key: str, at: datetime) -> None:
    ticket = await uow.tickets.find_by_source(source_key)
    if ticket is not None and ticket.status.is_unsolved:
        tenant = await uow.tenants.get(ticket.tenant_id)
        ticket.move(TicketStatus.RESOLVED, actor=OPENED_BY, sla=tenant.sla, at=at)


async def escalate_unknown_payment(
    uow: UnitOfWork, account_id: PaymentAccountId, transaction_status: TransactionStatus
) -> None:
    """Open a ticket for money received under a reference that matches no order."""
    amount = format_money(transaction_status.amount, "en") if transaction_status.amount else ""
    code = "unknown_payment" if amount else "unknown_report"
    draft = TicketDraft.of_system(
        SystemText(code, {"amount": amount, "reference": _printable(transaction_status.reference)}),
        priority=TicketPriority.HIGH,
        source_key=f"payment account {account_id} has {transaction_status.reference}",
    )
    await open_ticket(uow, draft, opened_by=OPENED_BY)


async def escalate_unknown_report(
    uow: UnitOfWork, account_id: PaymentAccountId, news: Notification
) -> None:
    """Open a ticket for a reported payment that matches no order and is not confirmed."""
    values = {"reference": _printable(news.reference), "transaction": _printable(news.provider_id)}
    draft = TicketDraft.of_system(
        SystemText("unknown_report", values),
        priority=TicketPriority.HIGH,
        source_key=f"payment account {account_id} has {news.reference}",
    )
    await open_ticket(uow, draft, opened_by=OPENED_BY)


async def escalate_missing_account(
    uow: UnitOfWork,
    order: Order,
    conversation_id: ConversationId,
    *,
    code: str = "no_payment_account",
) -> None:
    """Open or reopen the ticket of a customer who waits to hear how to pay. ``code`` says why."""
    draft = TicketDraft.of_system(
        SystemText(code, {"number": order.number or ""}),
        priority=TicketPriority.HIGH,
        links=TicketLinks(
            conversation_id=conversation_id, customer_id=order.customer_id, order_id=order.id
        ),
        source_key=_order_key(order, "no_payment_account"),
    )
    await _reopen(uow, await open_ticket(uow, draft, opened_by=OPENED_BY))


async def escalate_no_way_to_pay(uow: UnitOfWork, order: Order, conversation: Conversation) -> None:
    """Alert staff and open the same ticket, for a shop whose provider gives no link or code."""
    conversation.need_attention(Attention.CANNOT_PAY, at=await uow.now())
    await escalate_missing_account(uow, order, conversation.id, code="no_way_to_pay")


async def escalate_failed_expiry(uow: UnitOfWork, order: Order) -> None:
    """Open a ticket for an order whose stock stays reserved because its expiry keeps failing."""
    await _open_for_order(uow, order, "expiry_failed")


async def resolve_failed_expiry(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    await _resolve(uow, _order_key(order, "expiry_failed"), at)


async def escalate_sold_out_proof(uow: UnitOfWork, order: Order) -> None:
    """Open a ticket for a proof that arrived after its order expired and its stock was sold.

    An order has one such ticket, which a further proof reopens.
    """
    await _reopen(uow, await _open_for_order(uow, order, "proof_sold_out"))


async def escalate_unfiled_proof(
    uow: UnitOfWork, customer_id: CustomerId, conversation_id: ConversationId
) -> None:
    """Open a ticket for a claimed payment that has no readable file; one a day."""
    draft = TicketDraft.of_system(
        SystemText("proof_unfiled", {}),
        priority=TicketPriority.HIGH,
        links=TicketLinks(conversation_id=conversation_id, customer_id=customer_id),
        source_key=f"conversation {conversation_id} {await uow.now():%Y-%m-%d} proof_unfiled",
    )
    await _reopen(uow, await open_ticket(uow, draft, opened_by=OPENED_BY))


async def escalate_unmatched_proof(uow: UnitOfWork, proof: UnmatchedProof) -> None:
    """Open or reopen the ticket of a proof that is on no order."""
    draft = TicketDraft.of_system(
        SystemText("proof_unmatched", {}),
        priority=TicketPriority.HIGH,
        links=TicketLinks(customer_id=proof.customer_id),
        source_key=_proof_key(proof),
    )
    await _reopen(uow, await open_ticket(uow, draft, opened_by=OPENED_BY))


async def resolve_unmatched_proof(uow: UnitOfWork, proof: UnmatchedProof) -> None:
    await _resolve(uow, _proof_key(proof), await uow.now())


async def escalate_expired_under_proof(uow: UnitOfWork, order: Order) -> None:
    """Open a ticket for an order that expired while its customer's unmatched proof waited."""
    await _open_for_order(uow, order, "proof_unmatched_expired")


async def escalate_possible_proof(uow: UnitOfWork, order: Order) -> None:
    """Open a ticket for an expired order whose customer sent a file that was not filed."""
    await _open_for_order(uow, order, "proof_possible")


async def escalate_unheard_expiry(uow: UnitOfWork, order: Order) -> None:
    """Open a ticket for an order that expires although its customer's messages may be missing."""
    await _open_for_order(uow, order, "expired_unheard")


async def escalate_unchecked_proof(uow: UnitOfWork, order: Order) -> None:
    """Open or reopen the ticket for a proof that has kept its order reserved for too long."""
    await _reopen(uow, await _open_for_order(uow, order, "proof_unchecked"))


async def escalate_overdue(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Open a ticket and alert staff that an order's rest is overdue, once for each due date."""
    if not await uow.tickets.find_by_source(key := _overdue_key(order)):
        order.report_overdue(at=at)
        await _open_for_order(uow, order, "rest_overdue", key)


async def resolve_overdue(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Resolve the ticket about the order's current due date, if it has one."""
    if order.due_at is not None:
        await _resolve(uow, _overdue_key(order), at)


async def _open_for_order(uow: UnitOfWork, order: Order, code: str, key: str = "") -> Ticket:
    draft = TicketDraft.of_system(
        SystemText(code, {"number": order.number or ""}),
        priority=TicketPriority.HIGH,
        links=TicketLinks(customer_id=order.customer_id, order_id=order.id),
        source_key=key or _order_key(order, code),
    )
    return await open_ticket(uow, draft, opened_by=OPENED_BY)


async def _reopen(uow: UnitOfWork, ticket: Ticket) -> None:
    if ticket.status is TicketStatus.RESOLVED:
        tenant = await uow.tenants.get(ticket.tenant_id)
        ticket.move(TicketStatus.OPEN, actor=OPENED_BY, sla=tenant.sla, at=await uow.now())


def _order_key(order: Order, code: str) -> str:
    return f"order {order.id} {code}"


def _proof_key(proof: UnmatchedProof) -> str:
    return f"proof {proof.id} proof_unmatched"


def _overdue_key(order: Order) -> str:
    assert order.due_at is not None
    return _order_key(order, f"{int(order.due_at.timestamp())} rest_overdue")


def _source_key(payment: Payment, issue: str) -> str:
    return f"payment {payment.id} {issue}"


def _printable(detail: str) -> str:
    """Clean a provider's text: a ticket refuses control characters and very long descriptions."""
    return "".join(c if c.isprintable() else " " for c in detail[:_MAX_DETAIL_LENGTH])
