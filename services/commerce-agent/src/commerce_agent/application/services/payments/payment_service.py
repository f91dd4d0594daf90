"""What staff, and the agent's tools, do with payments."""

import random
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Final

from commerce_agent.application.ports.payment_accounts import PaymentGateways
from commerce_agent.application.ports.payment_gateway import (
    AccountRefused,
    ProviderRefused,
    ProviderUnavailable,
)
from commerce_agent.application.ports.shop_agent import EffectKey
from commerce_agent.application.services.payments.escalations import escalate_missing_account
from commerce_agent.application.services.payments.outcomes import refund
from commerce_agent.application.services.payments.status_sync import (
    PaymentConflict,
    PaymentStatusSync,
)
from commerce_agent.application.tasks.orders import expiry_task
from commerce_agent.application.tasks.payments import check_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment, new_reference
from commerce_agent.domain.entities.payment_account import PaymentAccount
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel.errors import Conflict
from shared.kernel.ids import ConversationId, TenantId

_BEFORE_THE_HOLD: Final = timedelta(minutes=2)
"""A page ends so long before its order's hold: money that is under way then still finds it."""
_TIME_TO_PAY: Final = timedelta(minutes=6)
"""At least; a little more than `MIN_PAGE_LIFETIME`, for the way to the provider."""
_TRIES: Final = 3


class NoPaymentAccount(Conflict):
    """This shop has no default payment account for real customers. Connect Midtrans or Xendit."""

    code = "no_payment_account"
    message = (
        "This shop has no default payment account for real customers. Connect Midtrans or Xendit."
    )


class NothingToPay(Conflict):
    """Nobody has to pay for this order. ``data['status']`` says why."""

    code = "nothing_to_pay"
    message = "Nobody has to pay for this order. ``data['status']`` says why."


class NotPaid(Conflict):
    """No money pays for this order, so none can go back."""

    code = "not_paid"
    message = "No money pays for this order, so none can go back."


class PaymentTooLate(Conflict):
    """The order's time is over before anybody could pay: it has to be ordered anew."""

    code = "payment_too_late"
    message = "The order's time is over before anybody could pay: it has to be ordered anew."


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderPaymentStatus:
    """An order and every attempt to pay for it."""

    order: Order
    payments: Sequence[Payment]
    is_fresh: bool
    """Whether the provider has just been asked; else this is what we knew."""

    @property
    def payment(self) -> Payment | None:
        """The latest."""
        return self.payments[-1] if self.payments else None


@dataclass(frozen=True, slots=True)
class PaymentService:
    """Pages on which customers pay, and money that goes back."""

    uow: UnitOfWorkFactory
    gateways: PaymentGateways
    checks: PaymentStatusSync
    rng: random.Random

    async def start(
        self, tenant_id: TenantId, order_id: OrderId, *, effect: EffectKey | None = None
    ) -> Payment:
        """Give the order's one live link; open a page when there is none.

        The attempt is committed before the provider is called, so whatever happens to the call or
        to us, a check finds out what became of it.

        Raises:
            OrderNotFound, NothingToPay: there is nothing to pay.
            PaymentTooLate: the hold ends too soon.
            NoPaymentAccount: the shop has no account for this customer.
            ProviderRefused, AccountRefused: no page can be made; staff have been told.
            ProviderUnavailable: nobody knows; asked again this gives the page once it is there.
            Fenced: the effect's worker has lost the conversation.
        """
        account = await self._account_for(tenant_id, order_id)
        for _ in range(_TRIES):
            payment, is_live = await self._intend(tenant_id, order_id, account, effect)
            if is_live:
                return payment
            checked = await self.checks.check(tenant_id, payment.id, effect=effect)
            if checked.heard.refused is not None:
                raise checked.heard.refused
            if checked.heard.page is not None:
                return checked.payment
        raise PaymentConflict

    async def status(
        self, tenant_id: TenantId, order_id: OrderId, *, effect: EffectKey | None = None
    ) -> OrderPaymentStatus:
        """How an order and its payment stand, asking the provider while somebody may be paying.

        Raises:
            OrderNotFound: there is none.
            Fenced: the effect's worker has lost the conversation.
        """
        standing = await self._standing(tenant_id, order_id)
        if standing.payment is None or not standing.payment.status.is_open:
            return standing
        try:
            await self.checks.check(tenant_id, standing.payment.id, effect=effect)
        except (ProviderUnavailable, ProviderRefused, AccountRefused):
            return standing
        return replace(await self._standing(tenant_id, order_id), is_fresh=True)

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

    async def that_paid(self, tenant_id: TenantId, order_id: OrderId) -> PaymentId:
        """The payment whose money an order is paid with. Raises `OrderNotFound`, `NotPaid`."""
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            for payment in await uow.payments.of_order(order.id):
                if payment.balance.allocated:
                    return payment.id
        raise NotPaid

    async def refund(
        self,
        tenant_id: TenantId,
        payment_id: PaymentId,
        *,
        amount: int | None = None,
        reason: str = "",
        actor: str,
        by_hand: bool = False,
    ) -> Payment:
        """Send money back, all that is left unless ``amount`` says how much; ``by_hand`` records
        what staff have sent themselves, where a provider cannot or has not yet.

        Raises:
            PaymentNotFound, BadRefund, RefundInProgress, BadText: nothing has changed.
            ProviderRefused, AccountRefused: the provider does not; staff have been told.
            ProviderUnavailable: nobody knows; it is asked again, once a time, until it says so.
        """
        async with self.uow(tenant_id) as uow:
            payment = await uow.payments.get(payment_id)
            order = await uow.orders.get(payment.order_id)
            at = await uow.now()
            wanted = payment.balance.left if amount is None else amount
            why = optional_line(reason, field="reason", longest=200)
            payment.ask_refund(wanted, actor=actor, reason=why, by_hand=by_hand)
            if by_hand:
                await refund(uow, order, payment, wanted, by_hand=True, at=at)
            payment.plan_check(at)
            await uow.tx.enqueue(check_task(payment.id, payment.check_at))
            await uow.commit()
        if by_hand:
            return payment
        checked = await self.checks.check(tenant_id, payment_id)
        if checked.heard.refused is not None:
            raise checked.heard.refused
        return checked.payment

    async def _account_for(self, tenant_id: TenantId, order_id: OrderId) -> PaymentAccount | None:
        """Return the account that this order's customer pays into, if there is one."""
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            is_simulated = await uow.conversations.is_simulated(order.customer_id)
            if not is_simulated and not await uow.payment_accounts.all():
                return None  # asking for the default would give the shop a sandbox
        account = await self.gateways.default(tenant_id)
        return None if account and account.simulated_only and not is_simulated else account

    async def _intend(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        account: PaymentAccount | None,
        effect: EffectKey | None,
    ) -> tuple[Payment, bool]:
        """The order's open attempt, else a new one; and whether it can be paid on right now."""
        async with self.uow(tenant_id, effect) as uow:
            order = await uow.orders.get(order_id)
            if order.called_off is not None:
                raise NothingToPay(status=order.status.value)
            at = await uow.now()
            attempts = await uow.payments.of_order(order_id)
            for payment in attempts:
                if payment.status.is_open:
                    return payment, bool(payment.url) and at < payment.closes_at
            if order.status is not OrderStatus.CONFIRMED or order.total.amount == 0:
                raise NothingToPay(status=order.status.value)
            if account is None:
                raise NoPaymentAccount
            payment = Payment.start(
                tenant_id=tenant_id,
                order_id=order_id,
                account_id=account.id,
                is_production=account.is_production,
                reference=new_reference(order.number or "", len(attempts) + 1, self.rng),
                amount=order.total,
                closes_at=await _closing(uow, order, at, is_first=not attempts),
                at=at,
            )
            uow.payments.add(payment)
            await uow.tx.enqueue(check_task(payment.id, payment.check_at))
            await uow.commit()
        return payment, False

    async def _standing(self, tenant_id: TenantId, order_id: OrderId) -> OrderPaymentStatus:
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            attempts = await uow.payments.of_order(order_id)
        return OrderPaymentStatus(order=order, payments=attempts, is_fresh=False)


async def _closing(uow: UnitOfWork, order: Order, at: datetime, *, is_first: bool) -> datetime:
    """When a page has to end. Whoever asks late gets time to pay once, not again and again.

    Raises:
        PaymentTooLate: the hold ends too soon.
    """
    shortest = at + _TIME_TO_PAY + _BEFORE_THE_HOLD
    if order.expires_at is None or order.expires_at < shortest:
        if not is_first:
            raise PaymentTooLate
        order.hold_until(shortest, at=at)
        await uow.tx.enqueue(expiry_task(order))
    assert order.expires_at is not None
    return order.expires_at - _BEFORE_THE_HOLD
