"""Payments that staff take outside a provider and record themselves."""

import random
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime

from commerce_agent.application.ports.payments.gateway import TransactionState, TransactionStatus
from commerce_agent.application.ports.payments.stores import ProviderOperation
from commerce_agent.application.services.payments.escalations import (
    escalate_to_staff,
    resolve_missing_account,
    resolve_ticket,
)
from commerce_agent.application.services.payments.outcomes import complete_sale
from commerce_agent.application.services.payments.payment_service import NothingToPay
from commerce_agent.application.services.payments.status_sync import (
    PaymentConflict,
    PaymentStatusSync,
)
from commerce_agent.application.services.vouchers import retake_voucher_use
from commerce_agent.application.tasks import expiry_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment, new_reference
from commerce_agent.domain.entities.payment_proof import ProofStatus
from commerce_agent.domain.services.payments import PaymentIssue
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentStatus
from commerce_agent.domain.value_objects.text import line, optional_line
from shared.kernel.errors import Conflict, Detail, Invalid
from shared.kernel.ids import TenantId
from shared.kernel.money import CurrencyMismatch, Money


class AlreadyPaid(Conflict):
    code = "already_paid"
    message = "This order is already paid. Nothing was recorded."


class AmountTooLow(Invalid):
    """``data['total']`` is the order's total."""

    code = "amount_too_low"
    message = "The amount is less than the order's total. Record it once all of it has arrived."


class AmountTooHigh(Invalid):
    """``data['total']`` is the order's total."""

    code = "amount_too_high"
    message = "The amount is more than the order's total."


class NothingToReverse(Conflict):
    code = "nothing_to_reverse"
    message = "This order has no recorded payment that can be reversed."


@dataclass(frozen=True, slots=True)
class ManualPaymentService:
    """Records and reverses cash, bank transfers and static QRIS payments.

    The order's row lock serializes both, so a repeated request finds its work done and is refused.
    """

    uow: UnitOfWorkFactory
    checks: PaymentStatusSync
    rng: random.Random

    async def record(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        method: ManualMethod,
        amount: Money,
        actor: str,
        note: str = "",
        allow_overpayment: bool = False,
    ) -> Payment:
        """Pay the order with money that ``actor`` received, and close its payment link.

        With ``allow_overpayment``, money above the total is booked as unapplied, with a ticket.

        Raises:
            OrderNotFound, AlreadyPaid, NothingToPay: the order is not waiting for money.
            AmountTooLow, AmountTooHigh, CurrencyMismatch, BadText: nothing is booked.
            OutOfStock: the order expired, and its items have been sold since.
            VoucherRefused: the order expired, and its voucher has been used up since.
        """
        note = optional_line(note, field="note")
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            attempts = await uow.payments.of_order(order_id)
            _require_payable(order)
            _validate_amount(order, amount, allow_overpayment=allow_overpayment)
            payment = await self._book(uow, order, method, amount, actor=actor, note=note)
            await uow.commit()
        for link in (each for each in attempts if each.status.is_open):
            # If the provider does not answer now, the check that `complete_sale` queued retries.
            with suppress(PaymentConflict):
                await self.checks.is_answered(tenant_id, link.id)
        return payment

    async def book_total(self, uow: UnitOfWork, order: Order, *, actor: str) -> Payment:
        """Record the total by the order's own method. The caller commits. Raises as `record`."""
        _require_payable(order)
        method = order.payment_method.manual_method if order.payment_method else None
        assert method is not None
        return await self._book(uow, order, method, order.total, actor=actor)

    async def reverse(
        self, tenant_id: TenantId, order_id: OrderId, *, reason: str, actor: str
    ) -> Payment:
        """Take back a payment that was recorded by mistake.

        An order that has not left the shop waits for payment again, with its stock reserved. A
        cash or COD order that has left is unpaid again; any other ends as after a provider's
        reversal.

        Raises:
            OrderNotFound, BadText: nothing is changed.
            NothingToReverse: no recorded payment pays the order, or it has been refunded from.
        """
        reason = line(reason, field="reason")
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            payments = await uow.payments.of_order(order_id)
            payment = next((each for each in payments if can_reverse(each)), None)
            if payment is None:
                raise NothingToReverse
            at = await uow.now()
            await _log_statement(uow, payment, TransactionState.CANCELLED, actor=actor, at=at)
            payment.reverse(at=at, actor=actor, reason=reason)
            await uow.flush()  # the database reopens an order only after the reversal
            if order.can_reopen:
                tenant = await uow.tenants.get(tenant_id)
                order.reopen(hold=tenant.hold(order.payment_method), at=at)
                if order.holds_stock:
                    await uow.stock.put_back(order)
                    await uow.stock.reserve(order)
                await uow.tx.enqueue(expiry_task(order))
            else:
                order.reverse(at=at)
            await resolve_ticket(uow, payment, PaymentIssue.SURPLUS, at=at)
            await uow.commit()
        return payment

    async def _book(
        self,
        uow: UnitOfWork,
        order: Order,
        method: ManualMethod,
        amount: Money,
        *,
        actor: str,
        note: str = "",
    ) -> Payment:
        if order.status is OrderStatus.EXPIRED:
            if await uow.orders.is_replaced(order):
                raise NothingToPay(
                    "A changed order replaced this one. Record the payment on that order.",
                    status=order.status.value,
                )
            if not order.holds_stock:
                await uow.stock.reserve(order)
            await retake_voucher_use(uow, order)
        at = await uow.now()
        attempts = await uow.payments.of_order(order.id)
        payment = Payment.record(
            tenant_id=order.tenant_id,
            order_id=order.id,
            is_production=not order.is_test,
            reference=new_reference(order.number or "", len(attempts) + 1, self.rng),
            amount=order.total,
            received=amount,
            method=method,
            actor=actor,
            note=note,
            at=at,
        )
        uow.payments.add(payment)
        await uow.flush()  # the evidence refers to the payment's row
        await _receive(uow, payment, order.total, applied=True, at=at)
        if order.proof_at is not None:
            await uow.payment_proofs.decide(order.id, ProofStatus.APPROVED, at=at, actor=actor)
        await complete_sale(uow, order, at=at)
        if amount != order.total:
            surplus = Money(amount.amount - order.total.amount, order.currency)
            await _receive(uow, payment, surplus, applied=False, at=at)
            await escalate_to_staff(
                uow, order, payment, PaymentIssue.SURPLUS, received=amount, refund=surplus
            )
        await resolve_missing_account(uow, order, at=at)
        return payment


def can_reverse(payment: Payment) -> bool:
    """Check whether staff recorded this payment and have refunded none of it."""
    return payment.is_recorded and payment.status is PaymentStatus.PAID


def _require_payable(order: Order) -> None:
    if order.status.is_paid:
        raise AlreadyPaid(status=order.status.value)
    if order.called_off is not None or order.total.amount == 0:
        raise NothingToPay(status=order.status.value)
    if not order.status.can_transition_to(OrderStatus.PAID):
        raise NothingToPay(
            Detail(
                "This order is %(status)s, so it is not awaiting payment.",
                status=order.status.value,
            ),
            status=order.status.value,
        )


def _validate_amount(order: Order, amount: Money, *, allow_overpayment: bool) -> None:
    if amount.currency != order.currency:
        raise CurrencyMismatch(
            Detail("this order's currency is %(currency)s", currency=order.currency)
        )
    total = format_money(order.total, "en")
    if amount.amount < order.total.amount:
        raise AmountTooLow(
            Detail(
                "The order's total is %(total)s. Record the payment once all of it has arrived.",
                total=total,
            ),
            total=order.total.amount,
        )
    if amount.amount > order.total.amount and not allow_overpayment:
        raise AmountTooHigh(
            Detail(
                "The order's total is %(total)s. Record that amount if you gave change, or set"
                " allow_overpayment to book the rest as money to refund.",
                total=total,
            ),
            total=order.total.amount,
        )


async def _receive(
    uow: UnitOfWork, payment: Payment, money: Money, *, applied: bool, at: datetime
) -> None:
    capture_id = f"{payment.reference}-{len(payment.paid_ids) + 1}"
    await _log_statement(
        uow,
        payment,
        TransactionState.PAID,
        actor=payment.recorded_by,
        at=at,
        money=money,
        capture_id=capture_id,
    )
    payment.receive(money, paid_id=capture_id, applied=applied, method=payment.method, at=at)


async def _log_statement(
    uow: UnitOfWork,
    payment: Payment,
    state: TransactionState,
    *,
    actor: str,
    at: datetime,
    money: Money | None = None,
    capture_id: str = "",
) -> None:
    """Log the member's statement where a provider's response would be."""
    statement = TransactionStatus(
        reference=payment.reference,
        state=state,
        amount=money,
        provider_id=capture_id,
        is_production=payment.is_production,
        raw={"actor": actor, "method": payment.method},
    )
    await uow.evidence.keep(payment.id, ProviderOperation.RECORD, statement, asked_at=at)
