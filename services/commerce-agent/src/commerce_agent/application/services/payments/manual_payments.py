"""Money that staff book themselves: receipts without a provider, waivers and moved money."""

import random
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from typing import Unpack

from commerce_agent.application.services.payments.applications import (
    book_applied,
    end_payment_requests,
    lock_orders,
)
from commerce_agent.application.services.payments.booking import (
    ReceiptOptions,
    book_receipts,
    require_payable,
    revive_expired,
)
from commerce_agent.application.services.payments.cod.kept_shipping import offset_kept_shipping
from commerce_agent.application.services.payments.corrections import (
    correct_receipt,
    find_reversible,
    reverse_receipt,
)
from commerce_agent.application.services.payments.endings import (
    end_if_settled,
    has_come_back,
    note_cancellation,
)
from commerce_agent.application.services.payments.escalations import resolve_unapplied
from commerce_agent.application.services.payments.held_money import read_held
from commerce_agent.application.services.payments.refund_reversal import (
    orders_to_lock,
    reverse_refund,
)
from commerce_agent.application.services.payments.status_sync import (
    PaymentConflict,
    PaymentStatusSync,
)
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.activity.orders import RestWaived
from commerce_agent.domain.entities.activity.payments import MoneyApplied
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.write_off import WriteOffKind
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.services.orders.guards import require_waivable
from commerce_agent.domain.services.payments.debts import reached_by
from commerce_agent.domain.services.payments.held_money import HeldMoney, left_after_held
from commerce_agent.domain.services.payments.receipt_shares import require_within_due
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId, RefundId
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentStatus
from commerce_agent.domain.value_objects.text import line
from shared.kernel import limits
from shared.kernel.errors import Conflict
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


class CannotApply(Conflict):
    code = "cannot_apply"
    message = "This payment has no unapplied money."


@dataclass(frozen=True, slots=True)
class ManualPaymentService:
    """Records, applies, corrects and reverses money. The orders' row locks serialize all of it."""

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
        **options: Unpack[ReceiptOptions],
    ) -> Payment:
        """Book money that ``actor`` received for an order, and close its payment link.

        Raises:
            OrderNotFound, AlreadyPaid, NothingToPay: the order is not waiting for money.
            AmountTooLow, AmountTooHigh, BadFee, BadReceipt, CurrencyMismatch, BadText: bad input.
            OutOfStock: the order expired, and its items have been sold since.
            VoucherRefused: the order expired, and its voucher has been used up since.
            FeeUnclear: the fee may include shipping that is already an expense.
            PayoutTooHigh: its courier has already paid out a part of this money.
            VersionConflict: the order has other payments than expected.
        """
        [payment] = await self.record_many(
            tenant_id, {order_id: None}, method=method, amount=amount, actor=actor, **options
        )
        return payment

    async def record_many(
        self,
        tenant_id: TenantId,
        claims: Mapping[OrderId, Money | None],
        *,
        method: ManualMethod,
        amount: Money,
        actor: str,
        **options: Unpack[ReceiptOptions],
    ) -> list[Payment]:
        """Book one transfer for several orders, each with a given sum or else what is due.

        Money belongs to a customer, so each gets a receipt of their own. Raises as `record`.
        """
        async with self.uow(tenant_id) as uow:
            orders = await lock_orders(uow, claims)
            wanted = [(orders[order_id], claim) for order_id, claim in claims.items()]
            parcels = [order.id for order in orders.values() if order.awaits_payout]
            payments = await book_receipts(uow, wanted, method, amount, actor, options, self.rng)
            fee = options.get("fee")
            if fee and fee.amount and parcels:
                is_included = options.get("fee_includes_shipping")
                await offset_kept_shipping(uow, parcels, fee, is_included=is_included)
            await uow.commit()
        await self.close_links(tenant_id, claims)
        return payments

    async def book(
        self,
        uow: UnitOfWork,
        order: Order,
        *,
        actor: str,
        amount: Money | None = None,
        method: ManualMethod | None = None,
        other_debts: Sequence[Order] = (),
        **options: Unpack[ReceiptOptions],
    ) -> Payment:
        """Do as `record` in the caller's transaction, which `close_links` may follow.

        The defaults are what is outstanding, and the order's own method or else a transfer.
        A surplus pays the ``other_debts`` of its customer in turn.
        """
        own = order.payment_method.manual_method if order.payment_method else None
        method = method or own or ManualMethod.BANK_TRANSFER
        amount = amount or (order.outstanding if order.outstanding.amount else order.total)
        debts = {debt.id: debt for debt in (order, *other_debts)}
        due = left_after_held(debts.values(), options.get("held", {}))
        claims = [(debts[debt.id], None) for debt in reached_by(amount.amount, due)]
        if len(claims) > 1:
            options["allow_partial"] = True
        [payment] = await book_receipts(uow, claims, method, amount, actor, options, self.rng)
        return payment

    async def held_for(self, orders: Sequence[Order]) -> HeldMoney:
        """Read the money that the shop holds for the customers of these orders."""
        async with self.uow(orders[0].tenant_id) as uow:
            return await read_held(uow, {order.customer_id for order in orders})

    async def close_links(self, tenant_id: TenantId, order_ids: Iterable[OrderId]) -> None:
        """Check these orders' open links now. If that fails, the queued check follows."""
        async with self.uow(tenant_id) as uow:
            payments = [each for key in order_ids for each in await uow.payments.of_order(key)]
        for link in (each for each in payments if each.status.is_open):
            with suppress(PaymentConflict):
                await self.checks.is_answered(tenant_id, link.id)

    async def waive(
        self, tenant_id: TenantId, order_id: OrderId, *, reason: str, actor: str
    ) -> Order:
        """Give up the rest of a part-paid or sent order, which makes it paid.

        An order that has no money and whose goods have all come back is cancelled instead.

        Raises `OrderNotFound`, `AlreadyPaid`, `NothingToPay`, `CannotWaive`, `BadText`.
        """
        reason = line(reason, field="reason", max_length=limits.REASON)
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            at = await uow.now()
            require_payable(order)
            require_waivable(order)
            rest = order.outstanding.amount
            await uow.activity.note(RestWaived(order_id=order.id, amount=order.outstanding))
            order.write_off(rest, WriteOffKind.WAIVED, reason=reason, actor=actor, at=at)
            if not order.paid and await has_come_back(uow, order):
                await note_cancellation(uow, order)
            await end_if_settled(uow, order, actor=actor, at=at, by_credit=not order.paid)
            await uow.commit()
        await self.close_links(tenant_id, [order_id])
        return order

    async def apply(
        self,
        tenant_id: TenantId,
        payment_id: PaymentId,
        order_id: OrderId,
        *,
        actor: str,
        amount: Money | None = None,
        honour_voucher: bool = False,
        expected_unapplied: int | None = None,
    ) -> Payment:
        """Pay an order of the same customer with unapplied money, by default as much as fits.

        Raises:
            PaymentNotFound, CannotApply, BadApplication, RefundInProgress: the money is not free.
            VersionConflict: its unapplied money is not ``expected_unapplied``.
            As `record` does, if the order cannot take it.
        """
        touched = await self._orders_of(tenant_id, payment_id)
        async with self.uow(tenant_id) as uow:
            orders = await lock_orders(uow, [*touched, order_id])
            payment = await uow.payments.get(payment_id)
            order = orders[order_id]
            free = Money(payment.balance.unapplied, payment.balance.currency)
            expect_version(free.amount, expected_unapplied)
            _require_movable(payment, orders[payment.order_id], order)
            require_payable(order)
            order.require_currency(free, amount)
            moved = amount.amount if amount else min(free.amount, order.outstanding.amount)
            require_within_due(order, moved)
            await revive_expired(uow, order, honour_voucher=honour_voucher)
            at = await uow.now()
            payment.apply(order.id, moved, actor=actor, at=at)
            await uow.activity.note(MoneyApplied.of(payment, order, moved))
            await book_applied(uow, order, moved, at=at)
            await resolve_unapplied(uow, payment, at=at)
            await end_payment_requests(uow, order, at)
            await uow.commit()
        await self.close_links(tenant_id, [order_id])
        return payment

    async def reverse(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        reason: str,
        actor: str,
        payment_id: PaymentId | None = None,
        notify: bool | None = None,
    ) -> Payment:
        """Take back a payment that was recorded by mistake. Its orders wait for the money again.

        ``payment_id`` is needed if the order has several.

        Raises `OrderNotFound`, `PaymentNotFound`, `NothingToReverse`, `SeveralPayments`, `BadText`.
        """
        reason = line(reason, field="reason", max_length=limits.REASON)
        async with self.uow(tenant_id) as uow:
            unlocked = await find_reversible(uow, order_id, payment_id)
        async with self.uow(tenant_id) as uow:
            await lock_orders(uow, [*unlocked.order_ids, order_id])
            payment = await find_reversible(uow, order_id, unlocked.id)
            await reverse_receipt(uow, payment, reason=reason, actor=actor, notify=notify)
            await uow.commit()
        return payment

    async def reverse_refund(
        self,
        tenant_id: TenantId,
        payment_id: PaymentId,
        refund_id: RefundId,
        *,
        reason: str,
        actor: str,
    ) -> Payment:
        """Take back a refund that was recorded by mistake. The customer is not told.

        Raises `PaymentNotFound`, `RefundNotFound`, `CannotReverseRefund`, `RefundInProgress`,
        `BadText`.
        """
        reason = line(reason, field="reason", max_length=limits.REASON)
        async with self.uow(tenant_id) as uow:
            concerned = await orders_to_lock(uow, payment_id, refund_id)
        async with self.uow(tenant_id) as uow:
            await lock_orders(uow, concerned)
            payment = await uow.payments.get(payment_id)
            await reverse_refund(uow, payment, refund_id, reason=reason, actor=actor)
            await uow.commit()
        return payment

    async def correct(
        self,
        tenant_id: TenantId,
        payment_id: PaymentId,
        *,
        actor: str,
        method: ManualMethod | None = None,
        paid_into: str | None = None,
        paid_at: datetime | None = None,
        reason: str = "",
        amount: Money | None = None,
    ) -> Payment:
        """Replace a recorded payment by one with other details or a near amount, and return that.

        Raises `PaymentNotFound`, `CannotCorrect`, `NotNear`, `BadReceipt`, `BadText`.
        """
        touched = await self._orders_of(tenant_id, payment_id)
        async with self.uow(tenant_id) as uow:
            await lock_orders(uow, touched)
            payment = await correct_receipt(
                uow,
                await uow.payments.get(payment_id),
                method=method,
                paid_into=paid_into,
                paid_at=paid_at,
                reason=reason,
                actor=actor,
                rng=self.rng,
                amount=amount,
            )
            await uow.commit()
        return payment

    async def _orders_of(self, tenant_id: TenantId, payment_id: PaymentId) -> list[OrderId]:
        """Find the orders to lock, in a transaction apart: a payment is read after its locks."""
        async with self.uow(tenant_id) as uow:
            payment = await uow.payments.get(payment_id)
        return list(payment.order_ids)


def _require_movable(payment: Payment, source: Order, target: Order) -> None:
    if not payment.balance.unapplied:
        raise CannotApply
    if payment.status is PaymentStatus.DISPUTED:
        raise CannotApply("This payment is disputed, so its money cannot be used.")
    if not source.has_same_buyer(target):
        raise CannotApply("This money can only pay an order of the same customer.")
    if source.is_test != target.is_test:
        raise CannotApply("Test orders and real orders cannot share money.")
