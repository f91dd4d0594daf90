"""Applies a provider's status to the payment, its order, the stock and staff tickets.

Everything runs in one transaction that holds the order's lock. Statuses arrive in any order and any
number of times: money is counted once, and only the provider's own reversal undoes it.
"""

from dataclasses import dataclass, replace
from datetime import datetime

from commerce_agent.application.ports.payments.gateway import TransactionState, TransactionStatus
from commerce_agent.application.services.payments.applications import (
    book_applied,
    release_receipts,
    reopen_order,
    undo_repayments,
    withdraw_from_orders,
)
from commerce_agent.application.services.payments.escalations import (
    escalate_to_staff,
    leave_unapplied,
    resolve_ticket,
)
from commerce_agent.application.services.vouchers import retake_voucher_use
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.payments.payout import Payout, PayoutPart
from commerce_agent.domain.entities.voucher import VoucherRefused
from commerce_agent.domain.services.payments.rules import PaymentIssue, find_payment_issue
from commerce_agent.domain.services.refund_shares import record_refund
from commerce_agent.domain.value_objects.ids import RefundId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import PaymentStatus
from commerce_agent.domain.value_objects.pricing import Refunds
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentOutcome:
    """One provider status, about to be applied to one payment."""

    uow: UnitOfWork
    order: Order
    payment: Payment
    transaction_status: TransactionStatus
    at: datetime
    sells_again: bool = True
    """True if an expired order may reserve its stock again."""
    is_page_cancelled: bool = False
    """The page was cancelled before this status was read: no new transaction can begin on it."""

    async def follow(self) -> None:
        """Apply the status.

        Raises:
            OutOfStock: the order had expired and its stock is gone. Roll back, and apply the status
                again with ``sells_again=False``.
        """
        was_unconfirmed = self.payment.unconfirmed is not None
        if self.transaction_status.is_production != self.payment.is_production:
            await self._escalate(PaymentIssue.WRONG_ENVIRONMENT)
        elif self.transaction_status.reference != self.payment.reference:
            other = self.transaction_status.reference or "no reference"
            await self._escalate(
                PaymentIssue.UNREADABLE, f"The answer is about something else: {other}."
            )
        elif self.transaction_status.state.has_money:
            await self._record_money()
        elif self.payment.status.has_money:
            await self._record_reversal()
        else:
            await self._end_unpaid()
        if self.transaction_status.unreadable:
            await self._escalate(PaymentIssue.UNREADABLE, self.transaction_status.unreadable)
        if self.payment.unconfirmed is not None:
            await self._escalate_unconfirmed()
        elif was_unconfirmed and self.transaction_status.state.has_money:
            await resolve_ticket(self.uow, self.payment, PaymentIssue.UNCONFIRMED, at=self.at)

    async def _record_money(self) -> None:
        state = self.transaction_status.state
        amount = self.transaction_status.amount
        if amount is not None and not self.payment.is_counted(self.transaction_status.provider_id):
            await self._receive(amount)
        if not self.payment.is_counted(self.transaction_status.provider_id):
            # The provider has the money but reports no amount.
            self.payment.report_settlement(self.transaction_status.provider_id, at=self.at)
            return
        if state is TransactionState.DISPUTED:
            await self._dispute()
        elif self.payment.status is PaymentStatus.DISPUTED and self._ends_dispute:
            self.payment.keep_disputed(at=self.at)
        await self._record_refunds()

    @property
    def _ends_dispute(self) -> bool:
        is_kept = self.transaction_status.state in (
            TransactionState.PAID,
            TransactionState.PARTLY_REFUNDED,
        )
        return is_kept and not self.transaction_status.refunds_unavailable

    async def _receive(self, money: Money) -> None:
        issue = find_payment_issue(self.order, money, self.payment.amount)
        if self.transaction_status.state is not TransactionState.PAID:
            # Refunded or disputed before it was first seen, so it pays for nothing.
            issue = issue or PaymentIssue.REFUNDED_ELSEWHERE
        if issue is None and self.order.status is OrderStatus.EXPIRED:
            issue = await self._revive()
        fee = self.transaction_status.customer_fee
        kept = self.transaction_status.provider_fee
        self.payment.receive(
            money,
            paid_id=self.transaction_status.provider_id,
            applied=issue is None,
            method=self.transaction_status.method,
            customer_fee=fee.amount if fee else 0,
            provider_fee=kept.amount if kept else None,
            at=self.at,
        )
        if issue is None:
            await book_applied(self.uow, self.order, money.amount, at=self.at)
            if self.order.called_off is not None:
                await self._escalate(PaymentIssue.PAID_THOUGH_CALLED_OFF)
        else:
            await escalate_to_staff(self.uow, self.order, self.payment, issue, received=money)

    async def _revive(self) -> PaymentIssue | None:
        """Take an expired order's stock and voucher use again, or say why it stays expired."""
        if await self.uow.orders.is_replaced(self.order):
            return PaymentIssue.PAID_AFTER_CANCELLATION
        if not self.sells_again:
            return PaymentIssue.PAID_AFTER_EXPIRY
        if not self.order.holds_stock:  # a late proof may have reserved it already
            await self.uow.stock.reserve(self.order)
        try:
            await retake_voucher_use(self.uow, self.order)
        except VoucherRefused:
            if not self.order.holds_stock:
                await self.uow.stock.release(self.order)
            return PaymentIssue.VOUCHER_USED_UP
        return None

    async def _record_refunds(self) -> None:
        """Record what the provider has refunded since the last check."""
        payment = self.payment
        refunded = self.transaction_status.refunded
        total = refunded.amount if refunded is not None else 0
        if self.transaction_status.state is TransactionState.PARTLY_REFUNDED and not total:
            await self._escalate(PaymentIssue.REFUND_WITHOUT_AMOUNT)
        if payment.customer_fee:  # a refund may include the fee, which is not in the ledger
            total = min(total, payment.balance.captured)
        if self.transaction_status.state is TransactionState.REFUNDED:
            total = max(total, payment.balance.captured - payment.by_hand)
        new = total - (payment.balance.refunded - payment.by_hand)
        more = min(new, payment.balance.left)
        if new > more and payment.by_hand:
            await self._escalate(PaymentIssue.REFUNDED_TWICE)
        if more <= 0:
            return
        if payment.refund_due is None:
            await self._escalate(PaymentIssue.REFUNDED_ELSEWHERE)
        await refund(self.uow, self.order, payment, more, at=self.at)

    async def _record_reversal(self) -> None:
        """Reverse a settled payment that the provider has since denied or cancelled.

        Any other status after settlement, such as expired, concerns only the page.
        """
        reversal = self.transaction_status.state in (
            TransactionState.FAILED,
            TransactionState.CANCELLED,
        )
        if not reversal or not self.payment.status.can_become(PaymentStatus.REVERSED):
            return
        if not self.payment.is_counted(self.transaction_status.provider_id):
            return  # another attempt on the same page failed, not the one that paid
        await undo_repayments(self.uow, self.payment, actor="")
        applied = self.payment.applied
        self.payment.reverse(at=self.at)
        for order, lost in await withdraw_from_orders(self.uow, self.payment, applied):
            if order.status.is_paid and not order.paid:
                await _restock(self.uow, order)
                order.reverse(at=self.at)
            else:
                await reopen_order(self.uow, order, lost, at=self.at)
        await self._escalate(PaymentIssue.REVERSED)

    async def _dispute(self) -> None:
        if self.payment.status.can_become(PaymentStatus.DISPUTED):
            self.payment.dispute(at=self.at)
            await self._escalate(PaymentIssue.DISPUTED)

    async def _end_unpaid(self) -> None:
        """End an unpaid payment if no money can arrive any more.

        After a failed attempt, or with no method chosen, the page ends only when it times out, is
        cancelled, or never had a link. A code allows no second attempt.
        """
        payment = self.payment
        state = self.transaction_status.state
        if (
            payment.unconfirmed
            and payment.unconfirmed.provider_id == self.transaction_status.provider_id
        ):
            await self._dismiss_if_failed()
        if not payment.status.is_open or payment.awaits_confirmation(self.at):
            return
        match state:
            case TransactionState.CANCELLED:
                payment.end(PaymentStatus.CANCELLED, at=self.at)
            case TransactionState.EXPIRED:
                payment.end(PaymentStatus.EXPIRED, at=self.at)
            case TransactionState.UNKNOWN | TransactionState.FAILED:
                is_dead_code = payment.code is not None and state is TransactionState.FAILED
                if self.at >= payment.closes_at or not payment.is_issued or is_dead_code:
                    payment.end(PaymentStatus.EXPIRED, at=self.at)
                elif self.is_page_cancelled:
                    payment.end(PaymentStatus.CANCELLED, at=self.at)

    async def _dismiss_if_failed(self) -> None:
        """Stop waiting for a reported settlement whose own transaction has ended without money."""
        if self.transaction_status.state in (TransactionState.UNKNOWN, TransactionState.PENDING):
            return
        if self.payment.status is not PaymentStatus.REVERSED:  # that has a ticket of its own
            await self._escalate_unconfirmed()
        self.payment.dismiss_settlement()

    async def _escalate_unconfirmed(self) -> None:
        assert self.payment.unconfirmed is not None
        if self.transaction_status.state is TransactionState.UNKNOWN:
            found = "The provider finds no transaction that belongs to this payment."
        elif self.transaction_status.state.has_money and self.transaction_status.amount is None:
            found = "The provider's status names no readable amount."
        else:
            found = f"The provider's status is: {self.transaction_status.state.value}."
        transaction = self.payment.unconfirmed.provider_id or "without an id"
        await self._escalate(
            PaymentIssue.UNCONFIRMED, f"Reported transaction: {transaction}. {found}"
        )

    async def _escalate(self, issue: PaymentIssue, detail: str = "") -> None:
        await escalate_to_staff(self.uow, self.order, self.payment, issue, detail=detail)


async def refund(
    uow: UnitOfWork,
    order: Order,
    payment: Payment,
    amount: int,
    *,
    by_hand: bool = False,
    at: datetime,
    payout: Payout | None = None,
) -> None:
    """Record a refund, and mark the order refunded when none of its money is left.

    Raises `BadRefund`.
    """
    applied = payment.applied
    as_asked = payment.refund_due is not None
    payment.refund(amount, by_hand=by_hand, at=at, payout=payout)
    losses = await withdraw_from_orders(uow, payment, applied)
    key = payout.id if payout else None
    if payout:
        parts = tuple(PayoutPart(each.id, part, each.customer_status) for each, part in losses)
        payment.record_payout(replace(payout, parts=parts))
    for refunded, part in losses:
        if refunded.is_paid_by_customer:
            await _refund_paid_order(uow, refunded, part, payment, key, as_asked=as_asked, at=at)
        else:
            await reopen_order(uow, refunded, part, at=at)


async def _refund_paid_order(
    uow: UnitOfWork,
    order: Order,
    amount: int,
    payment: Payment,
    refund_id: RefundId | None,
    *,
    as_asked: bool,
    at: datetime,
) -> None:
    """Book money that has left a paid order, and restock the units that it was for.

    An order that has nothing left to send ends. Its fees and shipping then pay for nothing, so they
    become unapplied: they are owed to the customer, but have not been paid out.
    """
    is_in_shop = not order.fulfilment_status.is_dispatched
    # Staff may have repeated a refused refund in the provider's dashboard.
    as_asked = as_asked or amount == order.refunds.amount_owed
    wants_restock = order.refunds.restock if as_asked else None
    restock = is_in_shop if wants_restock is None else wants_restock
    known = len(order.refunds.done)
    # What a courier holds follows from the refunds, which do not have this one yet.
    left = order.gross_paid + (0 if order.awaits_remittance else amount)
    if restock and left == amount:
        await uow.stock.put_back(order)
    record_refund(
        order, amount, left=left, as_asked=as_asked, restock=restock, at=at, refund_id=refund_id
    )
    shares = [each for done in order.refunds.done[known:] for each in done.shares if each.units]
    if order.gross_paid and shares:
        if restock:
            lines = (replace(order.lines[int(s.item) - 1], quantity=s.units) for s in shares)
            await uow.stock.put_back(replace(order, lines=tuple(lines), refunds=Refunds()))
        if is_in_shop and not order.refunds.remaining(order.lines):
            for receipt in await release_receipts(uow, order, actor=payment.refund_actor, at=at):
                await leave_unapplied(uow, order, receipt)
    if not order.gross_paid and order.status.is_paid:  # else the remittance ends it
        order.refund(at=at)


async def _restock(uow: UnitOfWork, order: Order) -> None:
    """Restock the order's items unless they have been shipped."""
    if order.status in (OrderStatus.PAID, OrderStatus.PROCESSING):
        await uow.stock.put_back(order)
