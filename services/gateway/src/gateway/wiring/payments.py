"""Builds the services of customers' payments and debts."""

import random
from dataclasses import dataclass
from functools import partial

from commerce_agent.application.queries.debts import DebtQueries
from commerce_agent.application.queries.receivables import ReceivableQueries
from commerce_agent.application.services.deadlines.payment_questions import PaymentQuestionService
from commerce_agent.application.services.orders.cash_orders import CashOrderService
from commerce_agent.application.services.orders.debt_reminders import DebtReminderService
from commerce_agent.application.services.orders.debts import DebtService
from commerce_agent.application.services.orders.deposits import DepositService
from commerce_agent.application.services.orders.opening_balances import OpeningBalanceService
from commerce_agent.application.services.orders.receipts import ReceiptService
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.application.services.payments.methods import PaymentSettingsService
from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountProbe,
    PaymentAccountService,
)
from commerce_agent.application.services.payments.payment_service import PaymentService
from commerce_agent.application.services.payments.proofs import PaymentProofService
from commerce_agent.application.services.payments.sandbox_page import SandboxPage
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.infrastructure.payment.sandbox_client import notification
from commerce_agent.infrastructure.persistence.orders.debts import SqlDebtQueries
from commerce_agent.infrastructure.persistence.orders.queries import (
    SqlOrderOverviews,
)
from commerce_agent.infrastructure.persistence.orders.receivables import SqlReceivableQueries
from commerce_agent.infrastructure.persistence.payments.proofs import SqlPaymentCheckQueries
from commerce_agent.infrastructure.persistence.payments.queries import SqlPaymentQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from gateway.wiring.resources import Resources


@dataclass(frozen=True, kw_only=True)
class PaymentServices:
    """Customers' payments and debts."""

    payments: PaymentService
    payment_queries: SqlPaymentQueries
    manual_payments: ManualPaymentService
    payment_settings: PaymentSettingsService
    payment_proofs: PaymentProofService
    payment_checks: SqlPaymentCheckQueries
    payment_questions: PaymentQuestionService
    cash_orders: CashOrderService
    deposits: DepositService
    receivables: ReceivableQueries
    debt_queries: DebtQueries
    debts: DebtService
    receipts: ReceiptService
    debt_reminders: DebtReminderService
    opening_balances: OpeningBalanceService
    payment_accounts: PaymentAccountService
    payment_probe: PaymentAccountProbe
    sandbox_page: SandboxPage


def build_payments(resources: Resources, checks: PaymentStatusSync) -> PaymentServices:
    database = resources.database
    uow = partial(SqlUnitOfWork, database)
    gateways = resources.gateways
    manual_payments = ManualPaymentService(uow, checks, random.Random())
    overviews = SqlOrderOverviews(database)
    receivables = SqlReceivableQueries(database)
    debt_queries = SqlDebtQueries(database)
    debts = DebtService(overviews, debt_queries)
    payment_checks = SqlPaymentCheckQueries(database)

    return PaymentServices(
        payments=PaymentService(uow, gateways, checks, random.Random()),
        payment_queries=SqlPaymentQueries(database),
        manual_payments=manual_payments,
        payment_settings=PaymentSettingsService(uow),
        payment_proofs=PaymentProofService(uow, manual_payments),
        payment_checks=payment_checks,
        payment_questions=PaymentQuestionService(uow),
        cash_orders=CashOrderService(uow, manual_payments),
        deposits=DepositService(uow),
        receivables=receivables,
        debt_queries=debt_queries,
        debts=debts,
        receipts=ReceiptService(manual_payments, debts, payment_checks),
        debt_reminders=DebtReminderService(uow, debt_queries, overviews),
        opening_balances=OpeningBalanceService(uow),
        payment_accounts=gateways.accounts,
        payment_probe=PaymentAccountProbe(gateways, uow),
        sandbox_page=SandboxPage(gateways.providers.sandbox, gateways.accounts, notification),
    )
