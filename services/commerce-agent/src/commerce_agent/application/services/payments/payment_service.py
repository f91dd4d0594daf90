"""Payment operations for staff and agent tools."""

import random
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Final

from commerce_agent.application.ports.payments.accounts import PaymentGateways
from commerce_agent.application.ports.payments.gateway import (
    AccountRefused,
    ProviderRefused,
    ProviderUnavailable,
)
from commerce_agent.application.ports.turns.shop_agent import EffectKey
from commerce_agent.application.services.deadlines.outages import add_lost_time_so_far
from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.escalations import (
    escalate_missing_account,
    escalate_no_way_to_pay,
)
from commerce_agent.application.services.payments.methods import direct_methods, has_provider
from commerce_agent.application.services.payments.refunds import (
    RefundRequest,
    orders_concerned,
    refund_order,
    refund_receipt,
)
from commerce_agent.application.services.payments.status_sync import (
    PaymentConflict,
    PaymentStatusSync,
)
from commerce_agent.application.tasks import check_task, expiry_task, instructions_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.channels.channel import was_made_by_setup
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.payments.account import PaymentAccount
from commerce_agent.domain.entities.payments.attempt import new_reference
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.services.orders.guards import can_ask_payment
from commerce_agent.domain.services.payments.deadlines import payment_deadline
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId
from commerce_agent.domain.value_objects.payments import (
    ManualMethod,
    PaymentMethod,
    PaymentProvider,
    PaymentStatus,
)
from commerce_agent.domain.value_objects.pricing import RefundItems
from shared.kernel.errors import Conflict
from shared.kernel.ids import ConversationId, TenantId

_EXPIRY_MARGIN: Final = timedelta(minutes=2)
"""A page closes this long before the reservation ends, so that money in transit finds stock."""
_MIN_TIME_TO_PAY: Final = timedelta(minutes=6)
"""Slightly more than `MIN_PAGE_LIFETIME`, to allow for the request to the provider."""
_MAX_QRIS_LIFETIME: Final = timedelta(hours=48)
"""Xendit ends a QRIS code after this time, however long the reservation is."""
_MAX_LIFETIME: Final = timedelta(days=7)
"""Midtrans's limit for a page. A reservation that ends after a shop's holidays can be longer."""
_TIME_TO_PAY_REST: Final = timedelta(days=1)
_MAX_ATTEMPTS: Final = 3


class NoPaymentAccount(Conflict):
    code = "no_payment_account"
    message = (
        "This shop has no default payment account for real customers. Connect Midtrans or Xendit."
    )


class NothingToPay(Conflict):
    """The order cannot be paid now. ``data['status']`` holds its status."""

    code = "nothing_to_pay"
    message = "This order is not awaiting payment."


class PaymentTooLate(Conflict):
    code = "payment_too_late"
    message = "The order expires too soon to be paid. It has to be ordered again."


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderPaymentStatus:
    """An order with all of its payment attempts."""

    order: Order
    payments: Sequence[Payment]
    is_fresh: bool
    """True if the provider was just checked; otherwise this is the stored state."""

    @property
    def payment(self) -> Payment | None:
        """The latest payment attempt."""
        return self.payments[-1] if self.payments else None


@dataclass(frozen=True, slots=True)
class PaymentService:
    """Creates payment links, reports payment status and issues refunds."""

    uow: UnitOfWorkFactory
    gateways: PaymentGateways
    checks: PaymentStatusSync
    rng: random.Random

    async def start(
        self, tenant_id: TenantId, order_id: OrderId, *, effect: EffectKey | None = None
    ) -> Payment:
        """Return the order's payment with a live link or code, creating one if needed.

        The attempt is committed before the provider is called, so a status check can recover it
        after a failed call or a crash. If the provider refuses a code, or that code's bank is down,
        the customer gets a link.

        Raises:
            OrderNotFound, NothingToPay: there is nothing to pay.
            PaymentTooLate: the reservation ends too soon.
            NoPaymentAccount: the shop has no account for this customer.
            ProviderRefused, AccountRefused: no page could be created; staff have a ticket.
            ProviderUnavailable: the outcome is unknown; a later call returns the page once it
                exists.
            Fenced: the worker has lost the conversation's lease.
        """
        account = await self._account_for(tenant_id, order_id)
        for _ in range(_MAX_ATTEMPTS):
            payment, is_live = await self._get_or_create_attempt(
                tenant_id, order_id, account, effect
            )
            if is_live:
                return payment
            synced = await self.checks.check(tenant_id, payment.id, effect=effect)
            if synced.check_result.refused is not None and payment.code_method is None:
                raise synced.check_result.refused
            if synced.check_result.page is not None:
                return synced.payment
        raise PaymentConflict

    async def status(
        self, tenant_id: TenantId, order_id: OrderId, *, effect: EffectKey | None = None
    ) -> OrderPaymentStatus:
        """Return an order's payment status, checking with the provider if a payment is open.

        Raises:
            OrderNotFound: it does not exist.
            Fenced: the worker has lost the conversation's lease.
        """
        stored = await self._load_status(tenant_id, order_id)
        if stored.payment is None or not stored.payment.status.is_open:
            return stored
        try:
            await self.checks.check(tenant_id, stored.payment.id, effect=effect)
        except ProviderUnavailable, ProviderRefused, AccountRefused:
            return stored
        return replace(await self._load_status(tenant_id, order_id), is_fresh=True)

    async def check(self, tenant_id: TenantId, payment_id: PaymentId) -> Payment:
        """Ask the provider about a payment now, instead of waiting for the poller.

        Raises `PaymentNotFound`, `ProviderUnavailable`, `ProviderRefused`, `AccountRefused`.
        """
        async with self.uow(tenant_id) as uow:
            payment = await uow.payments.get(payment_id)
        if payment.is_recorded:
            return payment
        return (await self.checks.check(tenant_id, payment_id)).payment

    async def offers_link(self, order: Order) -> bool:
        """Check that the shop or the order uses a provider, and that an account can take it."""
        async with self.uow(order.tenant_id) as uow:
            methods = (await uow.tenants.get(order.tenant_id)).payment_settings.methods
            used = (*methods, order.payment_method or PaymentMethod.LINK)
            return any(each.needs_provider for each in used) and await has_provider(uow, order)

    async def ask_staff_to_collect(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        conversation_id: ConversationId,
        *,
        effect: EffectKey | None = None,
    ) -> None:
        """Open a ticket for a customer who wants to pay and cannot be given a link."""
        async with self.uow(tenant_id, effect) as uow:
            await escalate_missing_account(uow, await uow.orders.get(order_id), conversation_id)
            await uow.commit()

    async def fall_back(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        conversation_id: ConversationId,
        *,
        is_outage: bool,
        effect: EffectKey | None = None,
    ) -> list[PaymentMethod]:
        """Return the methods that are left after `start` failed. With none, alert staff.

        After an outage the customer is sent the link or code as soon as it exists.
        """
        async with self.uow(tenant_id, effect) as uow:
            conversation = await uow.conversations.get(conversation_id)
            order = await uow.orders.get(order_id)
            methods = await direct_methods(uow, order)
            if not methods:
                await escalate_no_way_to_pay(uow, order, conversation)
            if is_outage:
                await uow.tx.enqueue(instructions_task(order_id))
            await uow.commit()
        return methods

    async def refund(
        self,
        tenant_id: TenantId,
        payment_id: PaymentId,
        *,
        amount: int | None = None,
        reason: str = "",
        actor: str,
        by_hand: bool = False,
        expected_refunded: int | None = None,
        items: RefundItems | None = None,
        restock: bool | None = None,
        order_id: OrderId | None = None,
        method: ManualMethod | None = None,
        paid_from: str | None = None,
    ) -> Payment:
        """Refund ``amount``, what was paid for ``items``, or the whole remaining balance.

        ``by_hand`` records a refund that staff made themselves, without calling the provider.
        A recorded payment has no provider, so its refunds are always by hand.
        ``expected_refunded`` is the refunded total that the caller saw, to stop a repeat.
        ``restock`` says whether the units return to stock; by default they do until dispatch.
        ``order_id`` limits the refund to one of the orders that the payment pays.
        ``method`` and ``paid_from`` say how staff paid it; by default as the payment came.

        Raises:
            PaymentNotFound, BadRefund, RefundInProgress, BadText, BadReceipt: nothing is changed.
            BadRefundItems, SurplusFirst: these items cannot be refunded from this payment.
            NothingToRestock: ``restock`` is true for a refund that returns no units.
            VersionConflict: another refund was booked since.
            ProviderRefused, AccountRefused: the provider rejected the refund; staff have a ticket.
            ProviderUnavailable: the outcome is unknown; the same refund is retried until it is
                known.
        """
        request = RefundRequest(
            actor=actor,
            amount=amount,
            items=items,
            reason=reason,
            by_hand=by_hand,
            restock=restock,
            method=method,
            paid_from=paid_from,
        )
        async with self.uow(tenant_id) as uow:
            unlocked = await uow.payments.get(payment_id)
            concerned = await orders_concerned(uow, unlocked.order_ids)
        async with self.uow(tenant_id) as uow:
            await lock_orders(uow, concerned)
            payment = await uow.payments.get(payment_id)
            expect_version(payment.balance.refunded, expected_refunded)
            receipts = await refund_receipt(uow, payment, request, order_id=order_id)
            await uow.commit()
        return await self._send_refunds(receipts)

    async def refund_order(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        request: RefundRequest,
        *,
        expected_paid: int | None = None,
    ) -> Payment:
        """Refund an order's money from as many receipts as it takes, and return the first.

        ``expected_paid`` is the `Order.gross_paid` that the caller saw, to stop a repeat.

        Raises `OrderNotFound`, `NotPaid`, and as `refund` does.
        """
        async with self.uow(tenant_id) as uow:
            concerned = await orders_concerned(uow, [order_id])
        async with self.uow(tenant_id) as uow:
            orders = await lock_orders(uow, concerned)
            expect_version(orders[order_id].gross_paid, expected_paid)
            receipts = await refund_order(uow, orders[order_id], request)
            await uow.commit()
        return await self._send_refunds(receipts)

    async def _send_refunds(self, receipts: Sequence[Payment]) -> Payment:
        """Ask the providers for their parts. After a failure, the queued checks send the others."""
        latest = []
        for receipt in receipts:
            if receipt.refund_due is None:
                latest.append(receipt)
                continue
            synced = await self.checks.check(receipt.tenant_id, receipt.id)
            if synced.check_result.refused is not None:
                raise synced.check_result.refused
            latest.append(synced.payment)
        return latest[0]

    async def _account_for(self, tenant_id: TenantId, order_id: OrderId) -> PaymentAccount | None:
        """Return the account that this order's customer pays into, if there is one."""
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            is_simulated = await uow.conversations.is_simulated(order.customer_id)
            if not is_simulated and not await uow.payment_accounts.all():
                return None  # asking for the default would give the shop a sandbox
            separates_tests = was_made_by_setup(await uow.channels.all())
        if order.is_test:
            return await self.gateways.for_tests(tenant_id)
        account = await self.gateways.default(tenant_id)
        if account and separates_tests and account.provider is PaymentProvider.SANDBOX:
            return None  # a real order would be paid with play money
        return None if account and account.simulated_only and not is_simulated else account

    async def _get_or_create_attempt(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        account: PaymentAccount | None,
        effect: EffectKey | None,
    ) -> tuple[Payment, bool]:
        """Return the order's open attempt or a new one, and whether its link is live."""
        async with self.uow(tenant_id, effect) as uow:
            order = await uow.orders.get(order_id)
            if order.called_off is not None:
                raise NothingToPay(status=order.status.value)
            at = await uow.now()
            attempts = await uow.payments.of_order(order_id)
            for payment in attempts:
                if payment.status.is_open:
                    return payment, payment.is_issued and at < payment.closes_at
            if not can_ask_payment(order):
                raise NothingToPay(status=order.status.value)
            if account is None:
                raise NoPaymentAccount
            code_method = _code_method(order, attempts)
            closes_at = await _closing_time(uow, order, at, is_first=not attempts)
            is_qris = code_method is PaymentMethod.DYNAMIC_QRIS
            closes_at = min(closes_at, at + (_MAX_QRIS_LIFETIME if is_qris else _MAX_LIFETIME))
            payment = Payment.start(
                tenant_id=tenant_id,
                order_id=order_id,
                account_id=account.id,
                is_production=account.is_production,
                reference=new_reference(order.number or "", len(attempts) + 1, self.rng),
                amount=order.due_now,
                closes_at=closes_at,
                code_method=code_method,
                at=at,
            )
            uow.payments.add(payment)
            await uow.tx.enqueue(check_task(payment.id, payment.check_at))
            await uow.commit()
        return payment, False

    async def _load_status(self, tenant_id: TenantId, order_id: OrderId) -> OrderPaymentStatus:
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            attempts = await uow.payments.of_order(order_id)
        return OrderPaymentStatus(order=order, payments=attempts, is_fresh=False)


def _code_method(order: Order, attempts: Sequence[Payment]) -> PaymentMethod | None:
    """Return the kind of code that the customer chose, unless the provider has refused it."""
    method = order.payment_method
    is_refused = any(each.code_method and each.status is PaymentStatus.FAILED for each in attempts)
    return method if method and method.has_provider_code and not is_refused else None


async def _closing_time(uow: UnitOfWork, order: Order, at: datetime, *, is_first: bool) -> datetime:
    """Return the page's closing time. Only the first attempt may extend the reservation.

    Raises:
        PaymentTooLate: the reservation ends too soon.
    """
    if order.expires_at is None:  # it runs unpaid, or its proof is being checked
        tenant = await uow.tenants.get(order.tenant_id)
        minimum = _TIME_TO_PAY_REST if order.is_on_credit else _MIN_TIME_TO_PAY
        return payment_deadline(tenant, at, max(tenant.selling.hold, minimum))
    min_expiry = at + _MIN_TIME_TO_PAY + _EXPIRY_MARGIN
    if order.expires_at < min_expiry:
        await add_lost_time_so_far(uow, order, at=at)
    if order.expires_at < min_expiry:
        if not is_first:
            raise PaymentTooLate
        order.hold_until(min_expiry, at=at)
        await uow.tx.enqueue(expiry_task(order))
    return order.expires_at - _EXPIRY_MARGIN
