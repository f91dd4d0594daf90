"""Daily reconciliation of payments with their providers' records."""

from dataclasses import dataclass
from datetime import date, timedelta
from typing import Final

import structlog

from commerce_agent.application.ports.payments.gateway import (
    AccountRefused,
    ProviderRefused,
    ProviderUnavailable,
    TransactionState,
    TransactionStatus,
)
from commerce_agent.application.ports.payments.stores import Difference, PaymentSnapshot
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.tasks import reconcile_task
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.value_objects.ids import PaymentId
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim
from shared.messaging.port import Postpone

log = structlog.get_logger()

_RETRY_DELAY: Final = timedelta(minutes=15)
_BATCH_SIZE: Final = 100
"""Payments compared per task run; the next run continues the day."""


@dataclass(frozen=True, slots=True)
class ReconciliationService:
    """Reconciles a day's payments (``payments.reconcile``).

    A change that the poller missed is applied like any other status and recorded as a difference.
    """

    uow: UnitOfWorkFactory
    checks: PaymentStatusSync

    async def handle(self, claim: Claim) -> None:
        """Reconcile the day's next batch of payments.

        Raises:
            ClaimLost: another worker took over the task.
            Postpone: a provider does not answer.
        """
        day = date.fromisoformat(claim.key)
        for _ in range(_BATCH_SIZE):
            async with self.uow(claim.tenant_id) as uow:
                payment_id = await uow.reconciliations.next(day)
            if payment_id is None:
                break
            await self._compare(claim.tenant_id, day, payment_id)
        async with self.uow(claim.tenant_id) as uow:
            if await uow.reconciliations.next(day) is None:
                await uow.reconciliations.close(day)
            else:
                await uow.tx.enqueue(reconcile_task(day))
            await uow.commit_task(claim)

    async def _compare(self, tenant_id: TenantId, day: date, payment_id: PaymentId) -> None:
        try:
            synced = await self.checks.check(tenant_id, payment_id)
        except (ProviderUnavailable, ProviderRefused, AccountRefused) as error:
            raise Postpone(_RETRY_DELAY) from error
        difference = None
        if synced.check_result.transaction_status is not None:
            difference = difference_between(synced.before, synced.check_result.transaction_status)
        if difference is not None:
            log.warning("books_differ", payment_id=str(payment_id), day=day.isoformat())
        async with self.uow(tenant_id) as uow:
            await uow.reconciliations.note(day, payment_id, difference)
            await uow.commit()


def difference_between(
    payment: Payment, transaction_status: TransactionStatus
) -> Difference | None:
    """Compare a payment with its provider's status.

    Manual refunds are excluded, because the provider cannot know of them.
    """
    balance = payment.balance
    recorded = PaymentSnapshot(
        status=payment.status.value,
        captured=balance.captured,
        refunded=balance.refunded - payment.by_hand,
    )
    captured = (
        transaction_status.amount.amount
        if transaction_status.state.has_money and transaction_status.amount
        else 0
    )
    refunded = transaction_status.refunded.amount if transaction_status.refunded else 0
    if transaction_status.state is TransactionState.REFUNDED:
        refunded = captured
    elif transaction_status.refunds_unavailable:
        refunded = recorded.refunded
    elif payment.customer_fee:
        refunded = min(refunded, captured)
    reported = PaymentSnapshot(
        status=transaction_status.state.value, captured=captured, refunded=refunded
    )
    known = (
        payment.is_counted(transaction_status.provider_id)
        if captured
        else not payment.status.has_money
    )
    if known and recorded.refunded == reported.refunded:
        return None
    return Difference(
        payment_id=payment.id,
        reference=payment.reference,
        currency=balance.currency,
        ours=recorded,
        theirs=reported,
    )
