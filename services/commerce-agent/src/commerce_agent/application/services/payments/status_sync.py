"""Payment status sync: the only way in which a provider's status reaches a payment.

Webhooks, the poller, a customer's "I have paid" and reservation expiry all lead here. Each check
loads the payment, calls the provider with no transaction open, and applies the response.
"""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

import structlog

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.ports.payments.accounts import PaymentGateways
from commerce_agent.application.ports.payments.gateway import (
    MIN_PAGE_LIFETIME,
    AccountRefused,
    PaymentGateway,
    ProviderRefused,
    ProviderUnavailable,
    ReferenceTaken,
    Transaction,
    TransactionState,
    TransactionStatus,
    VirtualAccountRefund,
)
from commerce_agent.application.ports.payments.stores import ProviderOperation, QrImages
from commerce_agent.application.ports.turns.shop_agent import EffectKey
from commerce_agent.application.services.payments.checkout_page import payment_page
from commerce_agent.application.services.payments.escalations import (
    escalate_to_staff,
    resolve_refunded,
)
from commerce_agent.application.services.payments.lookup import (
    end_payment,
    find_status,
    with_payment_reference,
)
from commerce_agent.application.services.payments.outcomes import PaymentOutcome
from commerce_agent.application.tasks import check_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.payments.rules import PaymentIssue
from commerce_agent.domain.value_objects.ids import PaymentId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import PaymentMethod, PaymentStatus
from shared.kernel.errors import DomainError, Unavailable
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim, ClaimLost, Finish
from shared.messaging.port import Postpone

log = structlog.get_logger()

_MAX_ATTEMPTS: Final = 3
_FAILED_CHECK_DELAY: Final = timedelta(minutes=10)
"""Delay before a check that failed too often is tried again."""
_OUTAGE_GRACE: Final = timedelta(seconds=10)
"""An outage as short as this opens no ticket for a reported settlement, and replaces no code."""


class PaymentConflict(Unavailable):
    code = "payment_contended"
    message = "The payment kept changing concurrently. Try again."


@dataclass(frozen=True, slots=True, kw_only=True)
class ProviderCheckResult:
    """The result of a provider call: a new payment page, a status or a rejection."""

    question: ProviderOperation
    page: Transaction | None = None
    transaction_status: TransactionStatus | None = None
    refused: DomainError | None = None
    is_page_cancelled: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class SyncedPayment:
    """A payment before and after a provider check."""

    before: Payment
    """The payment as it was before the provider call."""
    payment: Payment
    check_result: ProviderCheckResult


@dataclass(frozen=True, slots=True, kw_only=True)
class _Snapshot:
    """The state loaded before the provider call."""

    payment: Payment
    order: Order
    customer: Customer | None
    at: datetime

    @property
    def question(self) -> ProviderOperation:
        """The operation to request from the provider next."""
        if self.payment.refund_due is not None:
            return ProviderOperation.REFUND
        if not self.payment.status.is_open:
            # The provider may have created a charge although its response never arrived.
            return ProviderOperation.END if self.payment.is_abandoned else ProviderOperation.STATUS
        starting = self.payment.status is PaymentStatus.STARTING
        needed = MIN_PAGE_LIFETIME if starting else timedelta(0)
        over = self.at >= self.payment.closes_at - needed
        wanted = self.order.status is OrderStatus.CONFIRMED and self.order.called_off is None
        if over or not wanted:
            return ProviderOperation.END
        return ProviderOperation.OPEN if starting else ProviderOperation.STATUS


@dataclass(frozen=True, slots=True)
class PaymentStatusSync:
    """Syncs payments with their provider, as a task (``payment.check``) or on demand."""

    uow: UnitOfWorkFactory
    gateways: PaymentGateways
    qr_images: QrImages | None = None

    async def handle(self, claim: Claim) -> None:
        """Check one payment and schedule the next check.

        Raises:
            ClaimLost: another worker took over the task.
            Postpone: the provider is unavailable, or rejects the request or the key.
        """
        try:
            await self.check(claim.tenant_id, PaymentId(UUID(claim.key)), claim=claim)
        except (ProviderUnavailable, ProviderRefused, AccountRefused) as error:
            log.warning("payment_unanswered", payment_id=claim.key, reason=error.code)
            delay = await self._report_failure(claim.tenant_id, PaymentId(UUID(claim.key)), error)
            raise Postpone(delay) from error

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Raise `Postpone`: a payment check never becomes a dead letter."""
        raise Postpone(_FAILED_CHECK_DELAY)

    async def check(
        self,
        tenant_id: TenantId,
        payment_id: PaymentId,
        *,
        claim: Claim | None = None,
        effect: EffectKey | None = None,
    ) -> SyncedPayment:
        """Run the payment's next provider operation and apply the result.

        A response is applied only if the payment has not changed since the request, because the
        older of two concurrent responses may be stale.

        Raises:
            PaymentNotFound: there is no such payment.
            ProviderUnavailable, AccountRefused: the status is unknown; nothing is changed.
            PaymentConflict: the payment changed during every attempt.
            Fenced: the worker has lost the conversation's lease.
        """
        for _ in range(_MAX_ATTEMPTS):
            snapshot = await self._load(tenant_id, payment_id, effect)
            assert snapshot.payment.account_id is not None  # recorded payments are never checked
            gateway = await self.gateways.open(tenant_id, snapshot.payment.account_id)
            result = await _call_provider(gateway, snapshot)
            result = await self._save_qr_image(snapshot.payment, result)
            try:
                payment = await self._apply_result(snapshot, result, claim, effect)
            except OutOfStock:
                payment = await self._apply_result(
                    snapshot, result, claim, effect, sells_again=False
                )
            if payment is not None:
                return SyncedPayment(before=snapshot.payment, payment=payment, check_result=result)
        raise PaymentConflict

    async def is_answered(
        self, tenant_id: TenantId, payment_id: PaymentId, *, effect: EffectKey | None = None
    ) -> bool:
        """Run `check`, and return whether it is now known if the customer paid.

        Raises `PaymentConflict`, `Fenced`.
        """
        try:
            synced = await self.check(tenant_id, payment_id, effect=effect)
        except ProviderUnavailable, ProviderRefused, AccountRefused:
            return False
        return synced.payment.unconfirmed is None

    async def _save_qr_image(
        self, payment: Payment, result: ProviderCheckResult
    ) -> ProviderCheckResult:
        """Store a new QRIS code's image, so that an open payment always has one to send."""
        code = result.page.code if result.page else None
        if code and self.qr_images and payment.code_method is PaymentMethod.DYNAMIC_QRIS:
            try:
                await self.qr_images.save(payment.tenant_id, code)
            except Unavailable as error:  # nobody gets this code; the next attempt is a link
                return ProviderCheckResult(question=result.question, refused=error)
        return result

    async def _report_failure(
        self, tenant_id: TenantId, payment_id: PaymentId, error: DomainError
    ) -> timedelta:
        """Open a ticket if the failed check needs a person. Returns the delay until the next."""
        async with self.uow(tenant_id) as uow:
            payment = await uow.payments.get(payment_id)
            at = await uow.now()
            reported = payment.unconfirmed
            if reported is not None and at < reported.at + _OUTAGE_GRACE:
                return _OUTAGE_GRACE
            if reported is not None or isinstance(error, ProviderRefused):
                order = await uow.orders.get(payment.order_id)
                issue = PaymentIssue.UNREADABLE if reported is None else PaymentIssue.UNCONFIRMED
                detail = f"The status request failed: {_reason(error)}"
                await escalate_to_staff(uow, order, payment, issue, detail=detail)
                await uow.commit()
        return payment.check_interval(at)

    async def _load(
        self, tenant_id: TenantId, payment_id: PaymentId, effect: EffectKey | None
    ) -> _Snapshot:
        async with self.uow(tenant_id, effect) as uow:
            payment = await uow.payments.get(payment_id)
            order = await uow.orders.get(payment.order_id)
            starting = payment.status is PaymentStatus.STARTING
            customer = await uow.customers.find(order.customer_id) if starting else None
            return _Snapshot(payment=payment, order=order, customer=customer, at=await uow.now())

    async def _apply_result(
        self,
        snapshot: _Snapshot,
        result: ProviderCheckResult,
        claim: Claim | None,
        effect: EffectKey | None,
        *,
        sells_again: bool = True,
    ) -> Payment | None:
        """Apply and commit the result. Returns ``None`` if the provider must be asked again."""
        async with self.uow(snapshot.payment.tenant_id, effect) as uow:
            order = await uow.orders.get(snapshot.order.id)
            payment = await uow.payments.get(snapshot.payment.id)
            if _change_marker(payment) != _change_marker(snapshot.payment):
                return None
            at = await uow.now()
            if result.page is not None:
                _record_page(payment, result.page, at)
            elif result.transaction_status is not None:
                transaction_status = result.transaction_status
                if await _belongs_to_other_payment(uow, payment, transaction_status):
                    if transaction_status.provider_id in payment.transaction_ids:
                        payment.remove_transaction(transaction_status.provider_id)
                        await uow.commit()
                        return None
                    transaction_status = replace(
                        transaction_status, reference=transaction_status.provider_id
                    )
                await uow.payment_log.add(
                    payment.id, result.question, transaction_status, asked_at=snapshot.at
                )
                outcome = PaymentOutcome(
                    uow=uow,
                    order=order,
                    payment=payment,
                    transaction_status=transaction_status,
                    at=at,
                    sells_again=sells_again,
                    is_page_cancelled=result.is_page_cancelled,
                )
                refunded = payment.balance.refunded
                await outcome.follow()
                if payment.balance.refunded > refunded:
                    await resolve_refunded(uow, payment, by_hand=False, at=at)
            elif result.refused is not None:
                await _record_rejection(uow, order, payment, result.refused, at)
            payment.schedule_check(at)
            if (
                result.transaction_status is not None
                and result.transaction_status.refunds_unavailable
            ):
                payment.retry_check(at)
            if claim is not None:
                await _finish(uow, claim, payment)
            await uow.commit()
        return payment


def _change_marker(payment: Payment) -> tuple[object, ...]:
    """Return the fields that reveal a concurrent change to the payment."""
    return payment.status_at, payment.refund_key, payment.transaction_ids, payment.unconfirmed


async def _belongs_to_other_payment(
    uow: UnitOfWork, payment: Payment, transaction_status: TransactionStatus
) -> bool:
    """Check whether the transaction belongs to another payment: one never pays two orders."""
    return bool(transaction_status.provider_id) and await uow.payment_log.belongs_to_another(
        transaction_status.provider_id,
        payment.id,
        only_inferred=not transaction_status.is_reference_inferred,
    )


async def _call_provider(gateway: PaymentGateway, snapshot: _Snapshot) -> ProviderCheckResult:
    """Call the provider. Raises `ProviderUnavailable`, `AccountRefused`."""
    payment = snapshot.payment
    question = snapshot.question
    try:
        match question:
            case ProviderOperation.OPEN:
                page = payment_page(snapshot.order, payment, snapshot.customer, at=snapshot.at)
                return ProviderCheckResult(
                    question=question, page=await gateway.create_transaction(page)
                )
            case ProviderOperation.REFUND:
                assert payment.refund_due is not None
                if payment.is_virtual_account:
                    raise VirtualAccountRefund
                transaction_status = await gateway.refund(
                    payment.reference,
                    payment.refund_due,
                    key=payment.refund_key,
                    reason=payment.refund_reason,
                    provider_id=payment.paid_transaction_id or payment.provider_id,
                )
                transaction_status = with_payment_reference(payment, transaction_status)
            case ProviderOperation.STATUS:
                transaction_status = await find_status(gateway, payment)
            case ProviderOperation.END:
                transaction_status, is_cancelled = await end_payment(gateway, payment)
                return ProviderCheckResult(
                    question=question,
                    transaction_status=transaction_status,
                    is_page_cancelled=is_cancelled,
                )
    except ReferenceTaken:
        # The customer may be paying on a page whose link was lost: expire it and read its status.
        question = ProviderOperation.END
        transaction_status = await find_status(gateway, payment, expire=True)
    except ProviderUnavailable as error:
        if question is ProviderOperation.OPEN and _may_be_channel_outage(snapshot, error):
            return await _drop_code(gateway, payment, error)
        raise
    except (ProviderRefused, AccountRefused) as error:
        if question in (ProviderOperation.OPEN, ProviderOperation.REFUND):
            return ProviderCheckResult(question=question, refused=error)
        raise
    return ProviderCheckResult(question=question, transaction_status=transaction_status)


def _may_be_channel_outage(snapshot: _Snapshot, error: ProviderUnavailable) -> bool:
    """Check for a code that got a server error, or no response on a repeated request."""
    payment = snapshot.payment
    status = error.data.get("status")
    is_repeated = snapshot.at - payment.created_at >= _OUTAGE_GRACE
    return payment.code_method is not None and (status >= 500 if status else is_repeated)


async def _drop_code(
    gateway: PaymentGateway, payment: Payment, error: ProviderUnavailable
) -> ProviderCheckResult:
    """Count a code as refused once its provider confirms that it has no live charge for it.

    Providers report one bank's outage with the same statuses as their own, so a second request
    tells the two apart. Raises `ProviderUnavailable` if the provider itself is down.
    """
    try:
        transaction_status = await find_status(gateway, payment, expire=True)
    except (ProviderRefused, AccountRefused) as unanswered:
        raise error from unanswered
    if transaction_status.state is TransactionState.PENDING:
        raise error
    if transaction_status.state.has_money:
        return ProviderCheckResult(
            question=ProviderOperation.END, transaction_status=transaction_status
        )
    return ProviderCheckResult(question=ProviderOperation.OPEN, refused=error)


def _reason(error: DomainError) -> str:
    return str(error.data.get("reason") or error.detail)


def _record_page(payment: Payment, page: Transaction, at: datetime) -> None:
    payment.open(
        url=page.url,
        provider_id=page.provider_id,
        page_token=page.page_token,
        code=page.code,
        closes_at=page.closes_at,
        at=at,
    )


async def _record_rejection(
    uow: UnitOfWork, order: Order, payment: Payment, error: DomainError, at: datetime
) -> None:
    reason = _reason(error)
    if payment.refund_due is not None:
        source = f"payment {payment.refund_key} {PaymentIssue.REFUND_REFUSED}"
        due = payment.refund_due
        payment.drop_refund()
        await escalate_to_staff(
            uow,
            order,
            payment,
            PaymentIssue.REFUND_REFUSED,
            detail=reason,
            source_key=source,
            refund=due,
        )
    else:
        payment.end(PaymentStatus.FAILED, at=at)
        if isinstance(error, ProviderUnavailable):
            return  # staff cannot repair a bank, and the next attempt is a link
        # once a day: a key that is refused is refused to every customer
        source = f"payment account {payment.account_id} refuses {at:%Y-%m-%d}"
        await escalate_to_staff(
            uow, order, payment, PaymentIssue.PROVIDER_REFUSES, detail=reason, source_key=source
        )


async def _finish(uow: UnitOfWork, claim: Claim, payment: Payment) -> None:
    """Finish the task and schedule the next check, unless one was requested meanwhile."""
    finished = await uow.tx.finish(claim)
    if finished is Finish.LOST:
        raise ClaimLost
    if finished is Finish.DELETED and payment.check_at is not None:
        await uow.tx.enqueue(check_task(payment.id, payment.check_at))
