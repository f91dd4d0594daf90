"""Builds the services of a shop: catalogue, orders, payments, broadcasts and knowledge."""

import random
from datetime import timedelta
from functools import partial

from commerce_agent.application.services.activity.service import UndoService
from commerce_agent.application.services.bank_feeds.connection import BankFeedService
from commerce_agent.application.services.bank_feeds.webhook import FeedWebhook
from commerce_agent.application.services.bank_lines.matching.bookings import BankLineBookings
from commerce_agent.application.services.bank_lines.matching.comparisons import (
    BankComparisonService,
)
from commerce_agent.application.services.bank_lines.matching.private_lines import PrivateLineService
from commerce_agent.application.services.bank_lines.matching.service import BankLineService
from commerce_agent.application.services.bank_lines.matching.simulated import SimulatedTransfers
from commerce_agent.application.services.broadcasts.broadcast_service import BroadcastService
from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.courier_payouts import CourierPayoutService
from commerce_agent.application.services.deadlines.payment_questions import PaymentQuestionService
from commerce_agent.application.services.delivery import DeliveryService, DeliverySettings
from commerce_agent.application.services.expenses import ExpenseService
from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
from commerce_agent.application.services.imports.customer_service import CustomerSheets
from commerce_agent.application.services.imports.options import ListKind
from commerce_agent.application.services.imports.reading.models import ReadingModelSource
from commerce_agent.application.services.imports.runner import SheetImport
from commerce_agent.application.services.imports.wizard import ImportWizard
from commerce_agent.application.services.knowledge.documents import DocumentService
from commerce_agent.application.services.knowledge.knowledge_service import KnowledgeService
from commerce_agent.application.services.knowledge.questions import QuestionService
from commerce_agent.application.services.knowledge.search import KnowledgeSearch
from commerce_agent.application.services.money_accounts.service import MoneyAccountService
from commerce_agent.application.services.orders.adjustments import OrderAdjustmentService
from commerce_agent.application.services.orders.approvals import OrderApprovalService
from commerce_agent.application.services.orders.cash_orders import CashOrderService
from commerce_agent.application.services.orders.changes import OrderChanges
from commerce_agent.application.services.orders.correction_requests import CorrectionRequests
from commerce_agent.application.services.orders.corrections import CorrectionService
from commerce_agent.application.services.orders.deals import DealService
from commerce_agent.application.services.orders.debt_reminders import DebtReminderService
from commerce_agent.application.services.orders.debts import DebtService
from commerce_agent.application.services.orders.delivery_confirmations import DeliveryConfirmations
from commerce_agent.application.services.orders.deposits import DepositService
from commerce_agent.application.services.orders.export import OrderExport
from commerce_agent.application.services.orders.opening_balances import OpeningBalanceService
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.application.services.payments.methods import PaymentSettingsService
from commerce_agent.application.services.payments.payment_account_service import PaymentAccountProbe
from commerce_agent.application.services.payments.payment_service import PaymentService
from commerce_agent.application.services.payments.proofs import PaymentProofService
from commerce_agent.application.services.payments.sandbox_page import SandboxPage
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.services.price_lists import PriceListService
from commerce_agent.application.services.reports.cash_book import CashBookService
from commerce_agent.application.services.reports.financial_summary import FinancialSummaryService
from commerce_agent.application.services.reports.report_service import ReportService
from commerce_agent.application.services.restore_review import RestoreReviewService
from commerce_agent.application.services.returns.counter_returns import (
    CounterReturnService,
)
from commerce_agent.application.services.returns.return_service import ReturnService
from commerce_agent.application.services.shipments.booking import ShipmentService
from commerce_agent.application.services.shipments.labels import ShippingLabelService
from commerce_agent.application.services.shipments.packing import PackingService
from commerce_agent.application.services.shipments.tracking_numbers import TrackingService
from commerce_agent.application.services.statements import StatementService
from commerce_agent.application.services.stock import StockService
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.application.services.variants import VariantService
from commerce_agent.application.services.vouchers import VoucherService
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.delivery.gateways import HttpCourierGateways
from commerce_agent.infrastructure.moota import MootaClient
from commerce_agent.infrastructure.payment.qr_images import StoredQrImages
from commerce_agent.infrastructure.payment.sandbox_client import notification
from commerce_agent.infrastructure.persistence.activity.queries import SqlActivityQueries
from commerce_agent.infrastructure.persistence.bank_lines.comparisons import (
    SqlBankComparisonQueries,
)
from commerce_agent.infrastructure.persistence.bank_lines.queries import SqlBankLineQueries
from commerce_agent.infrastructure.persistence.broadcasts.queries import SqlBroadcastQueries
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from commerce_agent.infrastructure.persistence.catalogue.search import SqlCatalogueSearch
from commerce_agent.infrastructure.persistence.catalogue.stock_queries import SqlStockQueries
from commerce_agent.infrastructure.persistence.catalogue.storefront import SqlStorefrontQueries
from commerce_agent.infrastructure.persistence.channels.queries import SqlChannelQueries
from commerce_agent.infrastructure.persistence.courier_payouts.queries import (
    SqlCourierPayoutQueries,
)
from commerce_agent.infrastructure.persistence.customers.queries import (
    SqlCustomerQueries,
    SqlCustomerTimeline,
)
from commerce_agent.infrastructure.persistence.expenses.supplier_debts import SqlSupplierDebtQueries
from commerce_agent.infrastructure.persistence.imports import SqlImportStore
from commerce_agent.infrastructure.persistence.knowledge.queries import SqlKnowledgeQueries
from commerce_agent.infrastructure.persistence.knowledge.search import SqlKnowledgeIndex
from commerce_agent.infrastructure.persistence.orders.debts import SqlDebtQueries
from commerce_agent.infrastructure.persistence.orders.packing import SqlPackingQueries
from commerce_agent.infrastructure.persistence.orders.queries import (
    SqlOrderOverviews,
    SqlOrderQueries,
)
from commerce_agent.infrastructure.persistence.orders.receivables import SqlReceivableQueries
from commerce_agent.infrastructure.persistence.orders.undelivered import SqlUndeliveredQueries
from commerce_agent.infrastructure.persistence.payments.proofs import SqlPaymentCheckQueries
from commerce_agent.infrastructure.persistence.payments.queries import SqlPaymentQueries
from commerce_agent.infrastructure.persistence.reports.cash_book import SqlCashBookQueries
from commerce_agent.infrastructure.persistence.reports.summary import SqlSummaryQueries
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from commerce_agent.infrastructure.persistence.returns.queries import SqlReturnQueries
from commerce_agent.infrastructure.persistence.shipments import SqlShipmentQueries
from commerce_agent.infrastructure.persistence.tenants.queries import SqlTenantQueries
from commerce_agent.infrastructure.persistence.tenants.repository import SqlTenantRegistry
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.persistence.vouchers import SqlVoucherQueries
from commerce_agent.infrastructure.sheets.files import SpreadsheetFiles
from gateway.application.services.product_images import ProductImageService
from gateway.application.services.storefront.catalogue import StorefrontCatalogue
from gateway.application.services.storefront.images import StorefrontImages
from gateway.wiring.container import BroadcastServices, CommerceServices, KnowledgeServices
from gateway.wiring.resources import Resources
from llm_worker.infrastructure.persistence.llm_settings import SqlLLMSettingsSource
from shared.config.settings import is_public_url
from shared.health.service_failures import service_watch
from shared.kernel.clock import utc_now


def build_broadcasts(resources: Resources) -> BroadcastServices:
    return BroadcastServices(
        service=BroadcastService(partial(SqlUnitOfWork, resources.database)),
        queries=SqlBroadcastQueries(resources.database),
    )


def build_knowledge(resources: Resources) -> KnowledgeServices:
    database = resources.database
    uow = partial(SqlUnitOfWork, database)
    return KnowledgeServices(
        entries=KnowledgeService(uow, resources.media),
        queries=SqlKnowledgeQueries(database),
        search=KnowledgeSearch(SqlKnowledgeIndex(database), resources.semantic),
        documents=DocumentService(uow),
        questions=QuestionService(uow, CacheChangeNotifier(resources.cache)),
    )


def _build_storefront(resources: Resources, tenants: TenantService) -> StorefrontCatalogue:
    database = resources.database
    return StorefrontCatalogue(
        tenants=tenants,
        tenant_queries=SqlTenantQueries(database),
        channels=SqlChannelQueries(database),
        products=SqlProductQueries(database),
        queries=SqlStorefrontQueries(database),
        # without embeddings, so that visitors cause no model calls
        search=SqlCatalogueSearch(database, words_ttl=timedelta(minutes=1)),
        connections=max(1, resources.settings.database.database_pool_size // 4),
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


def build_commerce(resources: Resources) -> CommerceServices:
    database = resources.database
    uow = partial(SqlUnitOfWork, database)
    customers = SqlCustomerQueries(database)
    products = SqlProductQueries(database)
    product_service = ProductService(uow, utc_now)
    files = SpreadsheetFiles()
    sheets = SheetImport(uow, SqlUnitOfWork.joining)
    catalogue_sheets = CatalogueSheets(files, sheets, products, utc_now)
    customer_sheets = CustomerSheets(files, sheets, customers, utc_now)
    wizard = ImportWizard(
        SqlImportStore(database),
        {ListKind.PRODUCTS: catalogue_sheets, ListKind.CUSTOMERS: customer_sheets},
        ReadingModelSource(uow, SqlLLMSettingsSource(database, resources.keys)),
    )
    database.on_close(wizard.close)
    checks = PaymentStatusSync(uow, resources.gateways, StoredQrImages(resources.media))
    overviews = SqlOrderOverviews(database)
    packing = PackingService(uow, SqlPackingQueries(database), overviews)
    couriers = HttpCourierGateways.of(resources.settings)
    database.on_close(couriers.aclose)
    bank_comparisons = BankComparisonService(
        SqlBankComparisonQueries(database),
        MoneyAccountService(uow, SqlCashBookQueries(database)),
        SqlSupplierDebtQueries(database),
    )
    bank_lines = BankLineService(uow, random.Random())
    moota = MootaClient.of(resources.settings)
    database.on_close(moota.aclose)
    delivery_settings = DeliverySettings(
        uow, resources.keys, couriers, service_watch(resources.database)
    )
    shipping = DeliveryService(uow, delivery_settings)
    manual_payments = ManualPaymentService(uow, checks, random.Random())
    tenants = TenantService(uow, SqlTenantRegistry(database), resources.keys, utc_now)
    return CommerceServices(
        tenants=tenants,
        storefront=_build_storefront(resources, tenants),
        storefront_images=StorefrontImages(resources.media),
        tenant_queries=SqlTenantQueries(database),
        restore_reviews=RestoreReviewService(uow),
        products=product_service,
        variants=VariantService(uow, utc_now),
        product_queries=products,
        stock=StockService(uow, utc_now),
        stock_queries=SqlStockQueries(database),
        catalogue_search=SqlCatalogueSearch(database, semantic=resources.semantic),
        pictures=ProductImageService(resources.media, product_service),
        catalogue_sheets=catalogue_sheets,
        customer_queries=customers,
        financial_summaries=FinancialSummaryService(
            SqlSummaryQueries(database), SqlSupplierDebtQueries(database)
        ),
        reports=ReportService(
            SqlReportTotals(database), SqlTenantQueries(database), products, files, utc_now
        ),
        expenses=ExpenseService(uow),
        supplier_debts=SqlSupplierDebtQueries(database),
        courier_payouts=CourierPayoutService(uow, random.Random()),
        courier_payout_queries=SqlCourierPayoutQueries(database),
        money_accounts=MoneyAccountService(uow, SqlCashBookQueries(database)),
        cash_book=CashBookService(
            SqlCashBookQueries(database), SqlTenantQueries(database), files, utc_now
        ),
        customer_sheets=customer_sheets,
        customer_timeline=SqlCustomerTimeline(database),
        import_wizard=wizard,
        orders=OrderService(uow, checks),
        order_queries=SqlOrderQueries(database),
        order_overviews=overviews,
        order_export=OrderExport(
            files, overviews, SqlTenantQueries(database), SqlReportTotals(database)
        ),
        packing=packing,
        packing_queries=packing.queries,
        shipping_labels=ShippingLabelService(uow, packing),
        tracking_numbers=TrackingService(uow, packing.queries, files),
        price_lists=PriceListService(uow),
        vouchers=VoucherService(uow),
        voucher_queries=SqlVoucherQueries(database),
        order_adjustments=OrderAdjustmentService(uow),
        order_approvals=OrderApprovalService(uow, OrderChanges(uow, checks)),
        payment_questions=PaymentQuestionService(uow),
        deals=DealService(uow),
        staff_orders=StaffOrderService(uow),
        corrections=CorrectionService(uow, shipping),
        correction_requests=CorrectionRequests(uow),
        shipping=shipping,
        shipments=ShipmentService(uow, delivery_settings),
        shipment_queries=SqlShipmentQueries(database),
        payments=PaymentService(uow, resources.gateways, checks, random.Random()),
        manual_payments=manual_payments,
        bank_lines=bank_lines,
        simulated_transfers=SimulatedTransfers(uow, random.Random()),
        bank_line_queries=SqlBankLineQueries(database),
        statements=StatementService(uow, SqlTenantQueries(database), files, bank_lines),
        private_lines=PrivateLineService(
            uow, bank_lines, SqlBankLineQueries(database), bank_comparisons
        ),
        bank_line_bookings=BankLineBookings(uow, random.Random()),
        bank_comparisons=bank_comparisons,
        bank_comparison_queries=SqlBankComparisonQueries(database),
        payment_settings=PaymentSettingsService(uow),
        payment_proofs=PaymentProofService(uow, manual_payments),
        payment_checks=SqlPaymentCheckQueries(database),
        cash_orders=CashOrderService(uow, manual_payments),
        undo=UndoService(uow),
        activity_queries=SqlActivityQueries(database),
        delivery_confirmations=DeliveryConfirmations(uow),
        undelivered_queries=SqlUndeliveredQueries(database),
        deposits=DepositService(uow),
        returns=ReturnService(uow),
        counter_returns=CounterReturnService(uow),
        return_queries=SqlReturnQueries(database),
        receivables=SqlReceivableQueries(database),
        debt_queries=SqlDebtQueries(database),
        debts=DebtService(
            SqlReceivableQueries(database), overviews, manual_payments, SqlDebtQueries(database)
        ),
        debt_reminders=DebtReminderService(uow, SqlDebtQueries(database), overviews),
        opening_balances=OpeningBalanceService(uow),
        payment_queries=SqlPaymentQueries(database),
        payment_accounts=resources.gateways.accounts,
        payment_probe=PaymentAccountProbe(resources.gateways),
        bank_feeds=_build_bank_feeds(resources, moota),
        feed_webhook=FeedWebhook(uow, resources.keys, moota, bank_lines),
        sandbox_page=SandboxPage(
            resources.gateways.providers.sandbox, resources.gateways.accounts, notification
        ),
    )
