"""Builds the services of a shop's books, bank lines and reports."""

import random
from dataclasses import dataclass
from functools import partial

from commerce_agent.application.queries.bank_line_queries import BankLineQueries
from commerce_agent.application.queries.supplier_debts import SupplierDebtQueries
from commerce_agent.application.services.bank_feeds.connection import BankFeedService
from commerce_agent.application.services.bank_feeds.webhook import FeedWebhook
from commerce_agent.application.services.bank_lines.matching.bookings import BankLineBookings
from commerce_agent.application.services.bank_lines.matching.comparisons import (
    BankComparisonService,
)
from commerce_agent.application.services.bank_lines.matching.private_lines import PrivateLineService
from commerce_agent.application.services.bank_lines.matching.service import BankLineService
from commerce_agent.application.services.bank_lines.matching.simulated import SimulatedTransfers
from commerce_agent.application.services.courier_payouts import CourierPayoutService
from commerce_agent.application.services.expenses import ExpenseService
from commerce_agent.application.services.money_accounts.service import MoneyAccountService
from commerce_agent.application.services.reports.cash_book import CashBookService
from commerce_agent.application.services.reports.financial_summary import FinancialSummaryService
from commerce_agent.application.services.reports.report_service import ReportService
from commerce_agent.application.services.statements import StatementService
from commerce_agent.infrastructure.moota import MootaClient
from commerce_agent.infrastructure.persistence.bank_lines.comparisons import (
    SqlBankComparisonQueries,
)
from commerce_agent.infrastructure.persistence.bank_lines.queries import SqlBankLineQueries
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from commerce_agent.infrastructure.persistence.courier_payouts.queries import (
    SqlCourierPayoutQueries,
)
from commerce_agent.infrastructure.persistence.expenses.supplier_debts import SqlSupplierDebtQueries
from commerce_agent.infrastructure.persistence.reports.cash_book import SqlCashBookQueries
from commerce_agent.infrastructure.persistence.reports.summary import SqlSummaryQueries
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from commerce_agent.infrastructure.persistence.tenants.queries import SqlTenantQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.sheets.files import SpreadsheetFiles
from gateway.wiring.resources import Resources
from shared.config.settings import is_public_url
from shared.kernel.clock import utc_now


@dataclass(frozen=True, kw_only=True)
class BookServices:
    """Accounts, expenses, bank lines and reports."""

    money_accounts: MoneyAccountService
    cash_book: CashBookService
    expenses: ExpenseService
    supplier_debts: SupplierDebtQueries
    courier_payouts: CourierPayoutService
    courier_payout_queries: SqlCourierPayoutQueries
    bank_lines: BankLineService
    bank_line_queries: BankLineQueries
    bank_line_bookings: BankLineBookings
    simulated_transfers: SimulatedTransfers
    statements: StatementService
    private_lines: PrivateLineService
    bank_comparisons: BankComparisonService
    bank_comparison_queries: SqlBankComparisonQueries
    bank_feeds: BankFeedService
    feed_webhook: FeedWebhook
    reports: ReportService
    financial_summaries: FinancialSummaryService


def build_books(resources: Resources) -> BookServices:
    database = resources.database
    uow = partial(SqlUnitOfWork, database)
    files = SpreadsheetFiles()
    tenant_queries = SqlTenantQueries(database)
    supplier_debts = SqlSupplierDebtQueries(database)
    money_accounts = MoneyAccountService(uow, SqlCashBookQueries(database))

    bank_lines = BankLineService(uow, random.Random())
    line_queries = SqlBankLineQueries(database)
    comparison_queries = SqlBankComparisonQueries(database)
    comparisons = BankComparisonService(comparison_queries, money_accounts, supplier_debts)
    moota = MootaClient.of(resources.settings)
    database.on_close(moota.aclose)

    return BookServices(
        money_accounts=money_accounts,
        cash_book=CashBookService(SqlCashBookQueries(database), tenant_queries, files, utc_now),
        expenses=ExpenseService(uow),
        supplier_debts=supplier_debts,
        courier_payouts=CourierPayoutService(uow, random.Random()),
        courier_payout_queries=SqlCourierPayoutQueries(database),
        bank_lines=bank_lines,
        bank_line_queries=line_queries,
        bank_line_bookings=BankLineBookings(uow, random.Random()),
        simulated_transfers=SimulatedTransfers(uow, random.Random()),
        statements=StatementService(uow, tenant_queries, files, bank_lines),
        private_lines=PrivateLineService(uow, bank_lines, line_queries, comparisons),
        bank_comparisons=comparisons,
        bank_comparison_queries=comparison_queries,
        bank_feeds=_build_bank_feeds(resources, moota),
        feed_webhook=FeedWebhook(uow, resources.keys, moota, bank_lines),
        reports=ReportService(
            SqlReportTotals(database), tenant_queries, SqlProductQueries(database), files, utc_now
        ),
        financial_summaries=FinancialSummaryService(SqlSummaryQueries(database), supplier_debts),
    )


def _build_bank_feeds(resources: Resources, moota: MootaClient) -> BankFeedService:
    base_url = resources.addresses.base_url
    is_replaced = resources.settings.payments.moota_server_url is not None
    return BankFeedService(
        partial(SqlUnitOfWork, resources.database),
        resources.keys,
        moota,
        base_url,
        is_reachable=is_replaced or is_public_url(base_url),
    )
