"""What follows from a provider's answer: for the payment, its order, the stock and the staff.

Everything here happens in one transaction that holds the order's lock. Answers come in any order
and any number of times; what was counted once is not counted again, and only the provider's own
reversal takes anything back.
"""

from dataclasses import dataclass
from datetime import datetime

from commerce_agent.application.ports.payment_gateway import TransactionState, TransactionStatus
from commerce_agent.application.services.payments.escalations import (
    escalate_to_staff,
    resolve_ticket,
)
from commerce_agent.application.tasks.payments import check_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.payment_rules import PaymentIssue, find_payment_issue
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payment_status import PaymentStatus
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentOutcome:
    """One answer about one payment, at the moment it is acted on."""

    uow: UnitOfWork
    order: Order
    payment: Payment
    answer: TransactionStatus
    at: datetime
    sells_again: bool = True
    """Whether an order that expired may take its units anew."""
    is_page_cancelled: bool = False
    """The page was cancelled before this answer: no new transaction can begin on it."""

    async def follow(self) -> None:
        """Do everything that the answer leads to.

        Raises:
            OutOfStock: the order had expired and its units are gone; commit nothing, and follow
                the answer again with ``sells_again=False``.
        """
        was_unconfirmed = self.payment.unconfirmed is not None
        if self.answer.is_production != self.payment.is_production:
            await self._tell(PaymentIssue.WRONG_ENVIRONMENT)
        elif self.answer.reference != self.payment.reference:
            other = self.answer.reference or "no reference"
            await self._tell(
                PaymentIssue.UNREADABLE, f"The answer is about something else: {other}."
            )
        elif self.answer.state.has_money:
            await self._count()
        elif self.payment.status.has_money:
            await self._take_back()
        else:
            await self._end()
        if self.answer.unreadable:
            await self._tell(PaymentIssue.UNREADABLE, self.answer.unreadable)
        if self.payment.unconfirmed is not None:
            await self._tell_unconfirmed()
        elif was_unconfirmed and self.answer.state.has_money:
            await resolve_ticket(self.uow, self.payment, PaymentIssue.UNCONFIRMED, at=self.at)

    async def _count(self) -> None:
        state, amount = self.answer.state, self.answer.amount
        if amount is not None and not self.payment.is_counted(self.answer.provider_id):
            await self._receive(amount)
        if not self.payment.is_counted(self.answer.provider_id):
            # the provider has money and does not say how much
            self.payment.report_settlement(self.answer.provider_id, at=self.at)
            return
        if state is TransactionState.DISPUTED:
            await self._dispute()
        elif self.payment.status is PaymentStatus.DISPUTED and state is TransactionState.PAID:
            self.payment.keep_disputed(at=self.at)
        await self._give_back()

    async def _receive(self, money: Money) -> None:
        trouble = find_payment_issue(self.order, money)
        if self.answer.state is not TransactionState.PAID:
            # gone again before we ever saw it: it has paid for nothing
            trouble = trouble or PaymentIssue.REFUNDED_ELSEWHERE
        if trouble is None and self.order.status is OrderStatus.EXPIRED:
            if self.sells_again:
                await self.uow.stock.reserve(self.order)
            else:
                trouble = PaymentIssue.PAID_AFTER_EXPIRY
        fee = self.answer.customer_fee
        self.payment.receive(
            money,
            paid_id=self.answer.provider_id,
            applied=trouble is None,
            method=self.answer.method,
            customer_fee=fee.amount if fee else 0,
            at=self.at,
        )
        if trouble is None:
            self.order.pay(at=self.at)
            await self.uow.stock.consume(self.order)
            await self._close_others()
            if self.order.called_off is not None:
                await self._tell(PaymentIssue.PAID_THOUGH_CALLED_OFF)
        else:
            asked = format_money(self.payment.amount, "en")
            detail = f"Received {format_money(money, 'en')}, asked for {asked}."
            await self._tell(trouble, detail)

    async def _close_others(self) -> None:
        """A page that is still open would take the money a second time."""
        for other in await self.uow.payments.of_order(self.order.id):
            if other.status.is_open:
                await self.uow.tx.enqueue(check_task(other.id))

    async def _give_back(self) -> None:
        """Count what the provider has sent back since we last looked."""
        payment, told = self.payment, self.answer.refunded
        total = told.amount if told is not None else 0
        if self.answer.state is TransactionState.PARTLY_REFUNDED and not total:
            await self._tell(PaymentIssue.REFUND_WITHOUT_AMOUNT)
        if payment.customer_fee:  # a refund may include the fee, which was never in our books
            total = min(total, payment.balance.captured)
        if self.answer.state is TransactionState.REFUNDED:
            total = max(total, payment.balance.captured - payment.by_hand)
        new = total - (payment.balance.refunded - payment.by_hand)
        more = min(new, payment.balance.left)
        if new > more and payment.by_hand:
            await self._tell(PaymentIssue.REFUNDED_TWICE)
        if more <= 0:
            return
        if payment.refund_due is None:
            await self._tell(PaymentIssue.REFUNDED_ELSEWHERE)
        await refund(self.uow, self.order, payment, more, at=self.at)

    async def _take_back(self) -> None:
        """What the provider said was paid is denied or cancelled by now. Anything else that it
        says after money, such as expired, is about the page."""
        reversal = self.answer.state in (TransactionState.FAILED, TransactionState.CANCELLED)
        if not reversal or not self.payment.status.can_become(PaymentStatus.REVERSED):
            return
        if not self.payment.is_counted(self.answer.provider_id):
            return  # another try on the same page failed, not the one that paid
        applied = self.payment.balance.allocated > 0
        self.payment.reverse(at=self.at)
        if applied:
            await _put_back(self.uow, self.order)
            self.order.reverse(at=self.at)
        await self._tell(PaymentIssue.REVERSED)

    async def _dispute(self) -> None:
        if self.payment.status.can_become(PaymentStatus.DISPUTED):
            self.payment.dispute(at=self.at)
            await self._tell(PaymentIssue.DISPUTED)

    async def _end(self) -> None:
        """Nobody paid. A try that failed, or a page on which nobody has chosen a method, is over
        only when its time is, when it was cancelled, or when nobody was ever given its link."""
        payment, state = self.payment, self.answer.state
        if payment.unconfirmed and payment.unconfirmed.provider_id == self.answer.provider_id:
            await self._dismiss_if_failed()
        if not payment.status.is_open or payment.awaits_confirmation(self.at):
            return
        match state:
            case TransactionState.CANCELLED:
                payment.end(PaymentStatus.CANCELLED, at=self.at)
            case TransactionState.EXPIRED:
                payment.end(PaymentStatus.EXPIRED, at=self.at)
            case TransactionState.UNKNOWN | TransactionState.FAILED:
                if self.at >= payment.closes_at or not payment.url:
                    payment.end(PaymentStatus.EXPIRED, at=self.at)
                elif self.is_page_cancelled:
                    payment.end(PaymentStatus.CANCELLED, at=self.at)

    async def _dismiss_if_failed(self) -> None:
        """Stop waiting for a reported settlement whose own transaction has ended without money."""
        if self.answer.state in (TransactionState.UNKNOWN, TransactionState.PENDING):
            return
        if self.payment.status is not PaymentStatus.REVERSED:  # that has a ticket of its own
            await self._tell_unconfirmed()
        self.payment.dismiss_settlement()

    async def _tell_unconfirmed(self) -> None:
        assert self.payment.unconfirmed is not None
        if self.answer.state is TransactionState.UNKNOWN:
            found = "The provider finds no transaction that belongs to this payment."
        elif self.answer.state.has_money and self.answer.amount is None:
            found = "The provider's status names no readable amount."
        else:
            found = f"The provider's status is: {self.answer.state.value}."
        transaction = self.payment.unconfirmed.provider_id or "without an id"
        await self._tell(PaymentIssue.UNCONFIRMED, f"Reported transaction: {transaction}. {found}")

    async def _tell(self, trouble: PaymentIssue, detail: str = "") -> None:
        await escalate_to_staff(self.uow, self.order, self.payment, trouble, detail=detail)


async def refund(
    uow: UnitOfWork,
    order: Order,
    payment: Payment,
    amount: int,
    *,
    by_hand: bool = False,
    at: datetime,
) -> None:
    """So much went back; an order is refunded when nothing of its money is left. Raises
    `BadRefund`."""
    applied = payment.balance.allocated > 0
    payment.refund(amount, by_hand=by_hand, at=at)
    if applied and payment.balance.allocated == 0:
        await _put_back(uow, order)
        order.refund(at=at)


async def _put_back(uow: UnitOfWork, order: Order) -> None:
    """What has not left the shop goes back on the shelf."""
    if order.status in (OrderStatus.PAID, OrderStatus.PROCESSING):
        await uow.stock.put_back(order)
