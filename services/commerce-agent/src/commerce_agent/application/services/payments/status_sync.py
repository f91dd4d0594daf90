"""Asking providers: the only way in which a payment learns anything.

A webhook, the poller, a customer who says "I have paid" and a hold that ends all lead here. Each
check looks, asks with no transaction open, and acts on the answer.
"""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

import structlog

from commerce_agent.application.ports.payment_accounts import PaymentGateways
from commerce_agent.application.ports.payment_gateway import (
    MIN_PAGE_LIFETIME,
    AccountRefused,
    PaymentGateway,
    ProviderRefused,
    ProviderUnavailable,
    ReferenceTaken,
    Transaction,
    TransactionStatus,
)
from commerce_agent.application.ports.payment_record import ProviderOperation
from commerce_agent.application.ports.shop_agent import EffectKey
from commerce_agent.application.ports.stock import OutOfStock
from commerce_agent.application.services.payments.checkout_page import payment_page
from commerce_agent.application.services.payments.escalations import escalate_to_staff
from commerce_agent.application.services.payments.lookup import (
    end_payment,
    find_status,
    with_payment_reference,
)
from commerce_agent.application.services.payments.outcomes import PaymentOutcome
from commerce_agent.application.tasks.payments import check_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.payment_rules import PaymentIssue
from commerce_agent.domain.value_objects.ids import PaymentId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payment_status import PaymentStatus
from shared.kernel.errors import DomainError, Unavailable
from shared.kernel.ids import TenantId
from shared.messaging.port import Claim, ClaimLost, Finish, Postpone

log = structlog.get_logger()

_TRIES: Final = 3
_IN_TROUBLE: Final = timedelta(minutes=10)
"""A provider whose answers we cannot work with is asked again after this."""
_OUTAGE_GRACE: Final = timedelta(seconds=10)
"""A reported settlement opens no ticket during an outage as short as this."""


class PaymentConflict(Unavailable):
    """Others were changing this payment all the time; it is asked about again."""

    code = "payment_contended"
    message = "Others were changing this payment all the time; it is asked about again."


@dataclass(frozen=True, slots=True, kw_only=True)
class ProviderCheckResult:
    """What came of a question: a page, an answer, or that the provider does not do it."""

    question: ProviderOperation
    page: Transaction | None = None
    answer: TransactionStatus | None = None
    refused: DomainError | None = None
    is_page_cancelled: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class SyncedPayment:
    """A payment after all that followed from asking about it."""

    before: Payment
    """As it stood when the question was put."""
    payment: Payment
    heard: ProviderCheckResult


@dataclass(frozen=True, slots=True, kw_only=True)
class _Scene:
    """What was known when the question was put."""

    payment: Payment
    order: Order
    customer: Customer | None
    at: datetime

    @property
    def question(self) -> ProviderOperation:
        """What the provider has to be asked next."""
        if self.payment.refund_due is not None:
            return ProviderOperation.REFUND
        if not self.payment.status.is_open:
            return ProviderOperation.STATUS
        starting = self.payment.status is PaymentStatus.STARTING
        needed = MIN_PAGE_LIFETIME if starting else timedelta(0)
        over = self.at >= self.payment.closes_at - needed
        wanted = self.order.status is OrderStatus.CONFIRMED and self.order.called_off is None
        if over or not wanted:
            return ProviderOperation.END
        return ProviderOperation.OPEN if starting else ProviderOperation.STATUS


@dataclass(frozen=True, slots=True)
class PaymentStatusSync:
    """Handles ``payment.check``, and asks at once for those who cannot wait."""

    uow: UnitOfWorkFactory
    gateways: PaymentGateways

    async def handle(self, claim: Claim) -> None:
        """Ask about one payment and plan the next time.

        Raises:
            ClaimLost: somebody else did.
            Postpone: the provider does not answer, or not to this key.
        """
        try:
            await self.check(claim.tenant_id, PaymentId(UUID(claim.key)), claim=claim)
        except (ProviderUnavailable, ProviderRefused, AccountRefused) as error:
            log.warning("payment_unanswered", payment_id=claim.key, reason=error.code)
            delay = await self._report_failure(claim.tenant_id, PaymentId(UUID(claim.key)), error)
            raise Postpone(delay) from error

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Nobody gives up on money: it is asked about again later. Raises `Postpone`."""
        raise Postpone(_IN_TROUBLE)

    async def check(
        self,
        tenant_id: TenantId,
        payment_id: PaymentId,
        *,
        claim: Claim | None = None,
        effect: EffectKey | None = None,
    ) -> SyncedPayment:
        """Ask the provider what has to be asked next, and do everything that follows.

        An answer counts only if the payment still stands as it stood when the question was put: of
        two that cross, the older one may be outdated.

        Raises:
            PaymentNotFound: there is none.
            ProviderUnavailable, AccountRefused: nobody knows; nothing has changed.
            PaymentConflict: it changed each time.
            Fenced: the effect's worker has lost the conversation.
        """
        for _ in range(_TRIES):
            scene = await self._look(tenant_id, payment_id, effect)
            gateway = await self.gateways.open(tenant_id, scene.payment.account_id)
            heard = await _ask(gateway, scene)
            try:
                payment = await self._act(scene, heard, claim, effect)
            except OutOfStock:
                payment = await self._act(scene, heard, claim, effect, sells_again=False)
            if payment is not None:
                return SyncedPayment(before=scene.payment, payment=payment, heard=heard)
        raise PaymentConflict

    async def is_answered(
        self, tenant_id: TenantId, payment_id: PaymentId, *, effect: EffectKey | None = None
    ) -> bool:
        """Run `check`, and return whether it is now known if the customer paid.

        Raises `PaymentConflict`, `Fenced`.
        """
        try:
            checked = await self.check(tenant_id, payment_id, effect=effect)
        except (ProviderUnavailable, ProviderRefused, AccountRefused):
            return False
        return checked.payment.unconfirmed is None

    async def _report_failure(
        self, tenant_id: TenantId, payment_id: PaymentId, error: DomainError
    ) -> timedelta:
        """Open a ticket if the failed check needs a person. Returns the delay until the next."""
        async with self.uow(tenant_id) as uow:
            payment = await uow.payments.get(payment_id)
            at, reported = await uow.now(), payment.unconfirmed
            if reported is not None and at < reported.at + _OUTAGE_GRACE:
                return _OUTAGE_GRACE
            if reported is not None or isinstance(error, ProviderRefused):
                order = await uow.orders.get(payment.order_id)
                trouble = PaymentIssue.UNREADABLE if reported is None else PaymentIssue.UNCONFIRMED
                detail = f"The status request failed: {_reason(error)}"
                await escalate_to_staff(uow, order, payment, trouble, detail=detail)
                await uow.commit()
        return payment.patience(at)

    async def _look(
        self, tenant_id: TenantId, payment_id: PaymentId, effect: EffectKey | None
    ) -> _Scene:
        async with self.uow(tenant_id, effect) as uow:
            payment = await uow.payments.get(payment_id)
            order = await uow.orders.get(payment.order_id)
            starting = payment.status is PaymentStatus.STARTING
            customer = await uow.customers.find(order.customer_id) if starting else None
            return _Scene(payment=payment, order=order, customer=customer, at=await uow.now())

    async def _act(
        self,
        scene: _Scene,
        heard: ProviderCheckResult,
        claim: Claim | None,
        effect: EffectKey | None,
        *,
        sells_again: bool = True,
    ) -> Payment | None:
        """Commit what follows; ``None``: the payment has changed meanwhile, ask again."""
        async with self.uow(scene.payment.tenant_id, effect) as uow:
            order = await uow.orders.get(scene.order.id)
            payment = await uow.payments.get(scene.payment.id)
            if _mark(payment) != _mark(scene.payment):
                return None
            at = await uow.now()
            if heard.page is not None:
                page = heard.page
                payment.open(
                    url=page.url, provider_id=page.provider_id, page_token=page.page_token, at=at
                )
            elif heard.answer is not None:
                answer = heard.answer
                if await _is_taken(uow, payment, answer):
                    if answer.provider_id in payment.transaction_ids:
                        payment.remove_transaction(answer.provider_id)
                        await uow.commit()
                        return None
                    answer = replace(answer, reference=answer.provider_id)
                await uow.evidence.keep(payment.id, heard.question, answer, asked_at=scene.at)
                outcome = PaymentOutcome(
                    uow=uow,
                    order=order,
                    payment=payment,
                    answer=answer,
                    at=at,
                    sells_again=sells_again,
                    is_page_cancelled=heard.is_page_cancelled,
                )
                await outcome.follow()
            elif heard.refused is not None:
                await _keep_refusal(uow, order, payment, heard.refused, at)
            payment.plan_check(at)
            if heard.answer is not None and heard.answer.refunds_unavailable:
                payment.check_at = at + payment.patience(at)
            if claim is not None:
                await _finish(uow, claim, payment)
            await uow.commit()
        return payment


def _mark(payment: Payment) -> tuple[object, ...]:
    """Differs where the payment does not stand any more as it stood."""
    return payment.status_at, payment.refund_key, payment.transaction_ids, payment.unconfirmed


async def _is_taken(uow: UnitOfWork, payment: Payment, answer: TransactionStatus) -> bool:
    """Check whether the answer's transaction is another payment's: one never pays two orders."""
    return bool(answer.provider_id) and await uow.evidence.belongs_to_another(
        answer.provider_id, payment.id, only_inferred=not answer.is_reference_inferred
    )


async def _ask(gateway: PaymentGateway, scene: _Scene) -> ProviderCheckResult:
    """Put the question. Raises `ProviderUnavailable`, `AccountRefused`."""
    payment, question = scene.payment, scene.question
    try:
        match question:
            case ProviderOperation.OPEN:
                page = payment_page(scene.order, payment, scene.customer, at=scene.at)
                return ProviderCheckResult(
                    question=question, page=await gateway.create_transaction(page)
                )
            case ProviderOperation.REFUND:
                assert payment.refund_due is not None
                answer = await gateway.refund(
                    payment.reference,
                    payment.refund_due,
                    key=payment.refund_key,
                    reason=payment.refund_reason,
                    provider_id=payment.paid_transaction_id or payment.provider_id,
                )
                answer = with_payment_reference(payment, answer)
            case ProviderOperation.STATUS:
                answer = await find_status(gateway, payment)
            case ProviderOperation.END:
                answer, is_cancelled = await end_payment(gateway, payment)
                return ProviderCheckResult(
                    question=question, answer=answer, is_page_cancelled=is_cancelled
                )
    except ReferenceTaken:
        # somebody may be paying on a page whose link we lost: end it, and see what has become of it
        question = ProviderOperation.END
        answer = await find_status(gateway, payment, expire=True)
    except (ProviderRefused, AccountRefused) as error:
        if question in (ProviderOperation.OPEN, ProviderOperation.REFUND):
            return ProviderCheckResult(question=question, refused=error)
        raise
    return ProviderCheckResult(question=question, answer=answer)


def _reason(error: DomainError) -> str:
    return str(error.data.get("reason") or error.detail)


async def _keep_refusal(
    uow: UnitOfWork, order: Order, payment: Payment, refused: DomainError, at: datetime
) -> None:
    said = _reason(refused)
    if payment.refund_due is not None:
        source = f"payment {payment.refund_key} {PaymentIssue.REFUND_REFUSED}"
        payment.drop_refund()
        await escalate_to_staff(
            uow, order, payment, PaymentIssue.REFUND_REFUSED, detail=said, source_key=source
        )
    else:
        payment.end(PaymentStatus.FAILED, at=at)
        # once a day: a key that is refused is refused to every customer
        source = f"payment account {payment.account_id} refuses {at:%Y-%m-%d}"
        await escalate_to_staff(
            uow, order, payment, PaymentIssue.PROVIDER_REFUSES, detail=said, source_key=source
        )


async def _finish(uow: UnitOfWork, claim: Claim, payment: Payment) -> None:
    """Plan the next check, unless somebody wants one meanwhile: then that stays due."""
    finished = await uow.tx.finish(claim)
    if finished is Finish.LOST:
        raise ClaimLost
    if finished is Finish.DELETED and payment.check_at is not None:
        await uow.tx.enqueue(check_task(payment.id, payment.check_at))
