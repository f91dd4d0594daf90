"""Handling of payment provider webhooks: each one triggers a status check."""

from dataclasses import dataclass, replace
from uuid import UUID

from commerce_agent.application.ports.inbound import InboxState, ReceivedEvent
from commerce_agent.application.ports.payments.accounts import PaymentGateways
from commerce_agent.application.ports.payments.gateway import (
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
from commerce_agent.application.tasks import check_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.payments.rules import PaymentIssue
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payments import PaymentProvider, is_xendit_invoice
from shared.kernel.ids import InboxId
from shared.kernel.tasks import Claim


@dataclass(frozen=True, slots=True)
class PaymentWebhookHandler:
    """Processes stored provider webhooks (``inbox.<provider>``).

    A webhook never moves money: its signature proves the sender, not that the content is true or
    current. It only says which payment to check and what the check should confirm.
    """

    uow: UnitOfWorkFactory
    gateways: PaymentGateways

    async def handle(self, claim: Claim) -> None:
        """Schedule an immediate check of the payment that the webhook names.

        Raises:
            ClaimLost: another worker took over the task.
            ProviderUnavailable, AccountRefused: an unknown payment could not be looked up.
        """
        inbox_id = InboxId(UUID(claim.key))
        async with self.uow(claim.tenant_id) as uow:
            event = await uow.inbox.find(inbox_id)
        if event is None or event.is_settled:
            await self._settle(claim, inbox_id)
            return
        account_id = PaymentAccountId(event.endpoint_id)
        gateway = await self.gateways.open(claim.tenant_id, account_id)
        try:
            notification = gateway.parse_notification(event.headers, event.body)
        except ProviderRefused as error:
            await self._settle(claim, inbox_id, InboxState.PARKED, error.code)
            return
        if notification.confirms_setup:
            async with self.uow(claim.tenant_id) as uow:
                await uow.payment_accounts.confirm_setup(account_id)
                await uow.commit()
        if await self._schedule_check(claim, event, notification, gateway.is_production):
            return
        if not notification.reference:
            await self._settle(claim, inbox_id, InboxState.PARKED, PaymentIssue.UNKNOWN_REFERENCE)
            return
        try:
            status = await gateway.check_transaction_status(
                notification.reference, notification.provider_id
            )
            if notification.transaction_id and status.state is TransactionState.UNKNOWN:
                status = await gateway.check_transaction_status(notification.reference)
        except ProviderUnavailable, ProviderRefused, AccountRefused:
            if notification.reports_settlement:  # the retries may end as a dead letter
                async with self.uow(claim.tenant_id) as uow:
                    await escalate_unknown_report(uow, account_id, notification)
                    await uow.commit()
            raise
        if status.reference != notification.reference:
            # the status may know our reference although the notification did not
            named = replace(notification, reference=status.reference)
            if await self._schedule_check(claim, event, named, gateway.is_production):
                return
        await self._report_unknown(
            claim, event, notification, replace(status, reference=notification.reference)
        )

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Park the event of a dead-lettered task, so that it is visible and can be redriven."""
        await uow.inbox.settle(InboxId(UUID(claim.key)), InboxState.PARKED, code)

    async def _schedule_check(
        self, claim: Claim, event: ReceivedEvent, notification: Notification, is_production: bool
    ) -> bool:
        """Enqueue the payment's check. Returns ``False`` if the shop has no such payment."""
        async with self.uow(claim.tenant_id) as uow:
            found = await _find_payment(uow, notification, PaymentAccountId(event.endpoint_id))
        if found is None:
            return False
        async with self.uow(claim.tenant_id) as uow:
            order = await uow.orders.get(found.order_id)  # its lock guards the payment
            payment = await uow.payments.get(found.id)
            if payment.is_production == is_production:  # any account may notify
                await _record_notification(uow, payment, notification)
                if notification.reports_dispute:  # the key may lack the right to read disputes
                    await escalate_to_staff(uow, order, payment, PaymentIssue.DISPUTED)
                await uow.tx.enqueue(check_task(payment.id))
                await uow.inbox.settle(event.id, InboxState.STORED)
            else:
                await escalate_to_staff(uow, order, payment, PaymentIssue.WRONG_ENVIRONMENT)
                await uow.inbox.settle(event.id, InboxState.PARKED, PaymentIssue.WRONG_ENVIRONMENT)
            await uow.commit_task(claim)
        return True

    async def _report_unknown(
        self,
        claim: Claim,
        event: ReceivedEvent,
        notification: Notification,
        status: TransactionStatus,
    ) -> None:
        """Park an event about an unknown payment, and open a ticket if it involves money."""
        account_id = PaymentAccountId(event.endpoint_id)
        async with self.uow(claim.tenant_id) as uow:
            if status.state.has_money:
                await escalate_unknown_payment(uow, account_id, status)
            elif notification.reports_settlement:
                await escalate_unknown_report(uow, account_id, notification)
            await uow.inbox.settle(event.id, InboxState.PARKED, PaymentIssue.UNKNOWN_REFERENCE)
            await uow.commit_task(claim)

    async def _settle(
        self,
        claim: Claim,
        inbox_id: InboxId,
        state: InboxState = InboxState.IGNORED,
        reason: str | None = None,
    ) -> None:
        async with self.uow(claim.tenant_id) as uow:
            await uow.inbox.settle(inbox_id, state, reason)
            await uow.commit_task(claim)


async def _find_payment(
    uow: UnitOfWork, notification: Notification, account_id: PaymentAccountId
) -> Payment | None:
    """Find the payment by its reference; without one, by the id of its page or transaction."""
    payment = await uow.payments.find_by_reference(
        notification.reference, account_id
    ) or await uow.payments.find_by_reference(notification.reference)
    has_reference = notification.reference not in ("", notification.provider_id)
    if payment is not None or has_reference or not notification.provider_id:
        return payment
    payment_id = await uow.payment_log.find_payment_id(notification.provider_id)
    if payment_id is not None:
        return await uow.payments.find(payment_id)
    return await uow.payments.find_by_provider_id(notification.provider_id)


async def _record_notification(
    uow: UnitOfWork, payment: Payment, notification: Notification
) -> None:
    """Store what the next check needs: the transaction to ask about, and what it must confirm."""
    transaction_id = notification.transaction_id
    if transaction_id and await _is_invoice(uow, payment):
        return  # the payment request behind an invoice would count as a second payment
    if transaction_id and not await uow.payment_log.belongs_to_another(transaction_id, payment.id):
        payment.add_transaction(transaction_id)
    if notification.reports_settlement:
        payment.report_settlement(notification.provider_id, at=await uow.now())


async def _is_invoice(uow: UnitOfWork, payment: Payment) -> bool:
    if payment.account_id is None:
        return False
    account = await uow.payment_accounts.get(payment.account_id)
    return account.provider is PaymentProvider.XENDIT and is_xendit_invoice(payment.provider_id)
