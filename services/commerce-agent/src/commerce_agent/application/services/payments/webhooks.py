"""What payment providers' webhooks lead to: somebody goes and asks."""

from dataclasses import dataclass, replace
from uuid import UUID

from commerce_agent.application.ports.inbox import InboxState, ReceivedEvent
from commerce_agent.application.ports.payment_accounts import PaymentGateways
from commerce_agent.application.ports.payment_gateway import (
    AccountRefused,
    Notification,
    ProviderRefused,
    ProviderUnavailable,
    TransactionState,
    TransactionStatus,
)
from commerce_agent.application.services.payments.escalations import (
    escalate_to_staff,
    escalate_unknown_payment,
    escalate_unknown_report,
)
from commerce_agent.application.tasks.payments import check_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.payment_rules import PaymentIssue
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from shared.kernel.ids import InboxId
from shared.messaging.port import Claim


@dataclass(frozen=True, slots=True)
class PaymentWebhookHandler:
    """Handles ``inbox.<provider>``. A webhook moves no money: a signature proves who sent it, not
    that it is true or still so. It says what to ask about, and what the answer should confirm."""

    uow: UnitOfWorkFactory
    gateways: PaymentGateways

    async def handle(self, claim: Claim) -> None:
        """Have the payment that an event names asked about, at once.

        Raises:
            ClaimLost: somebody else did.
            ProviderUnavailable, AccountRefused: of a payment that is not ours, nobody can tell.
        """
        inbox_id = InboxId(UUID(claim.key))
        async with self.uow(claim.tenant_id) as uow:
            arrival = await uow.inbox.find(inbox_id)
        if arrival is None or arrival.is_settled:
            await self._settle(claim, inbox_id)
            return
        account_id = PaymentAccountId(arrival.endpoint_id)
        gateway = await self.gateways.open(claim.tenant_id, account_id)
        try:
            news = gateway.parse_notification(arrival.headers, arrival.body)
        except ProviderRefused as error:
            await self._settle(claim, inbox_id, InboxState.PARKED, error.code)
            return
        if await self._pass_on(claim, arrival, news, gateway.is_production):
            return
        if not news.reference:
            await self._settle(claim, inbox_id, InboxState.PARKED, PaymentIssue.UNKNOWN_REFERENCE)
            return
        try:
            answer = await gateway.check_transaction_status(news.reference, news.provider_id)
            if news.transaction_id and answer.state is TransactionState.UNKNOWN:
                answer = await gateway.check_transaction_status(news.reference)
        except (ProviderUnavailable, ProviderRefused, AccountRefused):
            if news.reports_settlement:  # the retries may end as a dead letter
                async with self.uow(claim.tenant_id) as uow:
                    await escalate_unknown_report(uow, account_id, news)
                    await uow.commit()
            raise
        if answer.reference != news.reference:
            # the status may know our reference although the notification did not
            named = replace(news, reference=answer.reference)
            if await self._pass_on(claim, arrival, named, gateway.is_production):
                return
        await self._report(claim, arrival, news, replace(answer, reference=news.reference))

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """What became a dead letter is parked, visible and ready to be redriven."""
        await uow.inbox.settle(InboxId(UUID(claim.key)), InboxState.PARKED, code)

    async def _pass_on(
        self, claim: Claim, arrival: ReceivedEvent, news: Notification, is_production: bool
    ) -> bool:
        """Make the check due; ``False``: this shop has no such payment."""
        async with self.uow(claim.tenant_id) as uow:
            found = await _find_payment(uow, news, PaymentAccountId(arrival.endpoint_id))
        if found is None:
            return False
        async with self.uow(claim.tenant_id) as uow:
            order = await uow.orders.get(found.order_id)  # its lock guards the payment
            payment = await uow.payments.get(found.id)
            if payment.is_production == is_production:  # its own account is asked, whoever told
                await _note(uow, payment, news)
                await uow.tx.enqueue(check_task(payment.id))
                await uow.inbox.settle(arrival.id, InboxState.STORED)
            else:
                await escalate_to_staff(uow, order, payment, PaymentIssue.WRONG_ENVIRONMENT)
                await uow.inbox.settle(
                    arrival.id, InboxState.PARKED, PaymentIssue.WRONG_ENVIRONMENT
                )
            uow.tx.finish_with_commit(claim)
            await uow.commit()
        return True

    async def _report(
        self, claim: Claim, arrival: ReceivedEvent, news: Notification, answer: TransactionStatus
    ) -> None:
        """Money that nobody here asked for is shown to staff; the rest is not ours to know."""
        account_id = PaymentAccountId(arrival.endpoint_id)
        async with self.uow(claim.tenant_id) as uow:
            if answer.state.has_money:
                await escalate_unknown_payment(uow, account_id, answer)
            elif news.reports_settlement:
                await escalate_unknown_report(uow, account_id, news)
            await uow.inbox.settle(arrival.id, InboxState.PARKED, PaymentIssue.UNKNOWN_REFERENCE)
            uow.tx.finish_with_commit(claim)
            await uow.commit()

    async def _settle(
        self,
        claim: Claim,
        inbox_id: InboxId,
        state: InboxState = InboxState.IGNORED,
        reason: str | None = None,
    ) -> None:
        async with self.uow(claim.tenant_id) as uow:
            await uow.inbox.settle(inbox_id, state, reason)
            uow.tx.finish_with_commit(claim)
            await uow.commit()


async def _find_payment(
    uow: UnitOfWork, news: Notification, account_id: PaymentAccountId
) -> Payment | None:
    """Find the payment by its reference; without one, by the id of its page or transaction."""
    payment = await uow.payments.find_by_reference(
        news.reference, account_id
    ) or await uow.payments.find_by_reference(news.reference)
    has_reference = news.reference not in ("", news.provider_id)
    if payment is not None or has_reference or not news.provider_id:
        return payment
    payment_id = await uow.evidence.find_payment_id(news.provider_id)
    if payment_id is not None:
        return await uow.payments.find(payment_id)
    return await uow.payments.find_by_provider_id(news.provider_id)


async def _note(uow: UnitOfWork, payment: Payment, news: Notification) -> None:
    """Store what the next check needs: the transaction to ask about, and what it must confirm."""
    transaction_id = news.transaction_id
    if transaction_id and not await uow.evidence.belongs_to_another(transaction_id, payment.id):
        payment.add_transaction(transaction_id)
    if news.reports_settlement:
        payment.report_settlement(news.provider_id, at=await uow.now())
