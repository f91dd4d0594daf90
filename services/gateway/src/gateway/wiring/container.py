"""The services of one gateway process, by area. Types only: `bootstrap.build` creates them."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass
from typing import Self

from commerce_agent.application.ports.catalogue import CatalogueSearch
from commerce_agent.application.queries.bank_line_queries import BankLineQueries
from commerce_agent.application.queries.channel_queries import ChannelQueries
from commerce_agent.application.queries.customer_queries import CustomerQueries
from commerce_agent.application.queries.debts import DebtQueries
from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.application.queries.packing_queries import PackingQueries
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.application.queries.receivables import ReceivableQueries
from commerce_agent.application.queries.supplier_debts import SupplierDebtQueries
from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.activity.service import UndoService
from commerce_agent.application.services.ai_tests.ai_test_service import AiTestService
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
from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.application.services.channels.cloud_numbers import CloudSetup
from commerce_agent.application.services.conversations.ai_modes import AiModeService
from commerce_agent.application.services.conversations.ai_pause import AiPauseService
from commerce_agent.application.services.conversations.contact_modes import ContactModeService
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.conversations.inbox_service import InboxService
from commerce_agent.application.services.courier_payouts import CourierPayoutService
from commerce_agent.application.services.custom_tools import CustomToolCaller, CustomToolService
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.deadlines.payment_questions import PaymentQuestionService
from commerce_agent.application.services.delivery.service import DeliveryService
from commerce_agent.application.services.expenses import ExpenseService
from commerce_agent.application.services.follow_ups.follow_up_service import (
    FollowUpService,
    FollowUpSettings,
)
from commerce_agent.application.services.follow_ups.stock_requests import StockRequestService
from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
from commerce_agent.application.services.imports.customer_service import CustomerSheets
from commerce_agent.application.services.imports.wizard import ImportWizard
from commerce_agent.application.services.inbound.auto_reply_texts import AutoReplyTexts
from commerce_agent.application.services.knowledge.documents import DocumentService
from commerce_agent.application.services.knowledge.knowledge_service import KnowledgeService
from commerce_agent.application.services.knowledge.questions import QuestionService
from commerce_agent.application.services.knowledge.search import KnowledgeSearch
from commerce_agent.application.services.label_service import LabelService
from commerce_agent.application.services.money_accounts.service import MoneyAccountService
from commerce_agent.application.services.notifications.templates import NotificationTemplateService
from commerce_agent.application.services.orders.adjustments import OrderAdjustmentService
from commerce_agent.application.services.orders.approvals import OrderApprovalService
from commerce_agent.application.services.orders.cash_orders import CashOrderService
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
from commerce_agent.application.services.orders.receipts import ReceiptService
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.application.services.payments.methods import PaymentSettingsService
from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountConnection,
    PaymentAccountProbe,
    PaymentAccountService,
)
from commerce_agent.application.services.payments.payment_service import PaymentService
from commerce_agent.application.services.payments.proofs import PaymentProofService
from commerce_agent.application.services.payments.sandbox_page import SandboxPage
from commerce_agent.application.services.price_lists import PriceListService
from commerce_agent.application.services.proposals.requests import ReadingRequests
from commerce_agent.application.services.proposals.service import ProposalService
from commerce_agent.application.services.proposals.simulated_owner import SimulatedOwner
from commerce_agent.application.services.quick_reply_service import QuickReplyService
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
from commerce_agent.application.services.tickets.boards import (
    TicketBoardService,
    TicketTemplateService,
)
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.application.services.variants import VariantService
from commerce_agent.application.services.vouchers import VoucherService
from commerce_agent.application.services.whatsapp_templates import (
    ChatTemplates,
    WhatsAppTemplateService,
)
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.value_objects.tenants.role import Viewer
from commerce_agent.infrastructure.persistence.activity.queries import SqlActivityQueries
from commerce_agent.infrastructure.persistence.alerts.settings import SqlAlertSettings
from commerce_agent.infrastructure.persistence.bank_lines.comparisons import (
    SqlBankComparisonQueries,
)
from commerce_agent.infrastructure.persistence.broadcasts.queries import SqlBroadcastQueries
from commerce_agent.infrastructure.persistence.catalogue.stock_queries import SqlStockQueries
from commerce_agent.infrastructure.persistence.conversations.inbox import SqlInboxQueries
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from commerce_agent.infrastructure.persistence.courier_payouts.queries import (
    SqlCourierPayoutQueries,
)
from commerce_agent.infrastructure.persistence.customers.queries import SqlCustomerTimeline
from commerce_agent.infrastructure.persistence.follow_ups.queries import SqlFollowUpQueries
from commerce_agent.infrastructure.persistence.helpdesk.queries import SqlHelpdeskQueries
from commerce_agent.infrastructure.persistence.knowledge.queries import SqlKnowledgeQueries
from commerce_agent.infrastructure.persistence.orders.queries import SqlOrderOverviews
from commerce_agent.infrastructure.persistence.orders.undelivered import SqlUndeliveredQueries
from commerce_agent.infrastructure.persistence.payments.proofs import SqlPaymentCheckQueries
from commerce_agent.infrastructure.persistence.payments.queries import SqlPaymentQueries
from commerce_agent.infrastructure.persistence.proposals.personal_chats import (
    SqlPersonalChatQueries,
)
from commerce_agent.infrastructure.persistence.proposals.queries import SqlProposalQueries
from commerce_agent.infrastructure.persistence.returns.queries import SqlReturnQueries
from commerce_agent.infrastructure.persistence.shipments import SqlShipmentQueries
from commerce_agent.infrastructure.persistence.tickets.queries import SqlTicketQueries
from commerce_agent.infrastructure.persistence.vouchers import SqlVoucherQueries
from commerce_agent.infrastructure.persistence.webhooks.endpoints import SqlWebhookEndpoints
from commerce_agent.infrastructure.persistence.webhooks.queries import SqlWebhookDeliveries
from commerce_agent.infrastructure.persistence.webhooks.secrets import SqlWebhookSecrets
from commerce_agent.infrastructure.persistence.work.queries import SqlOpenWork
from gateway.application.ports.llm_work import LLMUnitOfWorkFactory
from gateway.application.public_urls import PublicAddresses
from gateway.application.services.assistant import StaffAssistant
from gateway.application.services.auth.bearer import Authentication
from gateway.application.services.auth.login import StaffLogin
from gateway.application.services.auth.password_links import PasswordLinks
from gateway.application.services.auth.recovery_key import RecoveryKeyOffer
from gateway.application.services.auth.staff import StaffService
from gateway.application.services.auth.two_factor import TwoFactor
from gateway.application.services.awaited_jobs import AwaitedJobs
from gateway.application.services.conversations.attachments import ChatFiles, MessageFileReader
from gateway.application.services.conversations.balance_summaries import BalanceSummaries
from gateway.application.services.conversations.live_stream import LiveStream
from gateway.application.services.conversations.outreach import Outreach
from gateway.application.services.conversations.personal_chats import PersonalChats
from gateway.application.services.conversations.presence import Presence
from gateway.application.services.conversations.reply_corrections import ReplyCorrections
from gateway.application.services.conversations.reply_trace import ReplyTraceService
from gateway.application.services.dead_letter_service import DeadLetterService
from gateway.application.services.job_service import JobUnitOfWorkFactory
from gateway.application.services.jobs import JobStatusReader, JobSubmissions, JobWatcher
from gateway.application.services.llm.agents import AgentConfigs
from gateway.application.services.llm.configs import LLMConfigs
from gateway.application.services.llm.templates import PromptTemplates
from gateway.application.services.product_images import ProductImageService
from gateway.application.services.readiness import ReadinessService
from gateway.application.services.setup.model_choice import ModelChoice
from gateway.application.services.setup.numbers import HostedNumbers
from gateway.application.services.setup.opening import SetupLinks, ShopOpening
from gateway.application.services.setup.playground import Playground
from gateway.application.services.setup.public_address import PublicAddressCheck
from gateway.application.services.storefront.catalogue import StorefrontCatalogue
from gateway.application.services.storefront.images import StorefrontImages
from gateway.application.services.webhooks import PaymentWebhookAccess, WebhookAccess
from gateway.application.services.whatsapp.private_contacts import PrivateContactStep
from gateway.application.services.whatsapp.sending import WhatsAppSender
from gateway.application.services.whatsapp.sessions import WhatsAppSessions
from gateway.application.services.whatsapp.simulator import SimulatorService
from gateway.infrastructure.health_monitor import HealthMonitor
from gateway.infrastructure.persistence.audit_log import SqlAuditLog
from gateway.infrastructure.persistence.idempotency import SqlIdempotencyStore
from gateway.infrastructure.persistence.setup import SqlSetup
from shared.cache.port import Cache
from shared.config.settings import PlatformSettings
from shared.inbox import InboxWriter
from shared.media.folder import MediaStore


@dataclass(frozen=True, slots=True, kw_only=True)
class FollowUpServices:
    """Scheduled messages and automatic follow-ups."""

    actions: FollowUpService
    stock_requests: StockRequestService
    queries: SqlFollowUpQueries
    settings: FollowUpSettings


@dataclass(frozen=True, slots=True, kw_only=True)
class HelpdeskServices:
    """The services that reach conversations, limited to those that one caller may see."""

    conversations: ConversationService
    conversation_queries: SqlConversationQueries
    explanations: ReplyTraceService
    inbox: InboxService
    labels: LabelService
    quick_replies: QuickReplyService
    helpdesk_queries: SqlHelpdeskQueries
    tickets: TicketService
    ticket_templates: TicketTemplateService
    ticket_queries: SqlTicketQueries
    customers: CustomerService
    contact_modes: ContactModeService
    sending: WhatsAppSender
    inbox_queries: SqlInboxQueries
    open_work: SqlOpenWork
    follow_ups: FollowUpServices
    personal_chats: PersonalChats
    personal_chat_queries: SqlPersonalChatQueries
    readings: ReadingRequests
    chat_templates: ChatTemplates
    ai_tests: AiTestService
    proposals: ProposalService
    proposal_queries: SqlProposalQueries
    chat_files: ChatFiles
    assistant: StaffAssistant
    reply_corrections: ReplyCorrections
    outreach: Outreach
    balance_summaries: BalanceSummaries


@dataclass(frozen=True, slots=True, kw_only=True)
class BroadcastServices:
    """Broadcasts."""

    service: BroadcastService
    queries: SqlBroadcastQueries


@dataclass(frozen=True, slots=True, kw_only=True)
class KnowledgeServices:
    """The shop's knowledge."""

    entries: KnowledgeService
    queries: SqlKnowledgeQueries
    search: KnowledgeSearch
    documents: DocumentService
    questions: QuestionService


@dataclass(frozen=True, kw_only=True)
class AuthServices:
    """API keys, sign-in and staff accounts."""

    authentication: Authentication
    login: StaffLogin
    staff: StaffService
    password_links: PasswordLinks
    alert_settings: SqlAlertSettings
    two_factor: TwoFactor
    recovery_key: RecoveryKeyOffer
    audit_log: SqlAuditLog


@dataclass(frozen=True, kw_only=True)
class WebhookServices:
    """Incoming webhooks from WhatsApp and payment providers, and outgoing ones to integrators."""

    inbox: InboxWriter
    webhook_access: WebhookAccess
    payment_webhook_access: PaymentWebhookAccess
    webhook_deliveries: SqlWebhookDeliveries
    webhook_endpoints: SqlWebhookEndpoints
    webhook_secrets: SqlWebhookSecrets
    cloud_webhook_access: WebhookAccess
    cloud_setup: CloudSetup
    custom_tools: CustomToolService
    tool_caller: CustomToolCaller


@dataclass(frozen=True, kw_only=True)
class JobServices:
    """LLM jobs, and the models, templates and agents that they use."""

    open_jobs: JobUnitOfWorkFactory
    job_submissions: JobSubmissions
    job_looks: JobStatusReader
    job_watch: JobWatcher
    awaited_jobs: AwaitedJobs
    open_models: LLMUnitOfWorkFactory
    llm_configs: LLMConfigs
    prompt_templates: PromptTemplates
    agent_configs: AgentConfigs
    dead_letters: DeadLetterService


@dataclass(frozen=True, kw_only=True)
class ConversationServices:
    """WhatsApp numbers, the simulator and the helpdesk."""

    channels: ChannelService
    channel_queries: ChannelQueries
    sessions: WhatsAppSessions
    auto_reply_texts: AutoReplyTexts
    private_contact_step: PrivateContactStep
    simulator: SimulatorService
    simulated_owner: SimulatedOwner
    live: LiveStream
    presence: Presence
    message_files: MessageFileReader
    ticket_boards: TicketBoardService
    notification_templates: NotificationTemplateService
    ai_pause: AiPauseService
    ai_modes: AiModeService
    whatsapp_templates: WhatsAppTemplateService


@dataclass(frozen=True, kw_only=True)
class CatalogueServices:
    """Products, stock, prices, the customer list and their imports."""

    products: ProductService
    variants: VariantService
    product_queries: ProductQueries
    stock: StockService
    stock_queries: SqlStockQueries
    catalogue_search: CatalogueSearch
    product_images: ProductImageService
    storefront: StorefrontCatalogue
    storefront_images: StorefrontImages
    price_lists: PriceListService
    vouchers: VoucherService
    voucher_queries: SqlVoucherQueries
    catalogue_sheets: CatalogueSheets
    customer_queries: CustomerQueries
    customer_sheets: CustomerSheets
    customer_timeline: SqlCustomerTimeline
    import_wizard: ImportWizard


@dataclass(frozen=True, kw_only=True)
class OrderServices:
    """Orders, shipping and returns."""

    orders: OrderService
    order_queries: OrderQueries
    order_overviews: SqlOrderOverviews
    order_export: OrderExport
    order_adjustments: OrderAdjustmentService
    order_approvals: OrderApprovalService
    deals: DealService
    staff_orders: StaffOrderService
    corrections: CorrectionService
    correction_requests: CorrectionRequests
    packing: PackingService
    packing_queries: PackingQueries
    shipping_labels: ShippingLabelService
    tracking_numbers: TrackingService
    shipping: DeliveryService
    shipments: ShipmentService
    shipment_queries: SqlShipmentQueries
    delivery_confirmations: DeliveryConfirmations
    undelivered_queries: SqlUndeliveredQueries
    returns: ReturnService
    counter_returns: CounterReturnService
    return_queries: SqlReturnQueries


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


@dataclass(frozen=True, kw_only=True)
class CommerceServices(CatalogueServices, OrderServices, PaymentServices, BookServices):
    """Shops, with the services of all their areas and the undo that spans them."""

    tenants: TenantService
    tenant_queries: TenantQueries
    restore_reviews: RestoreReviewService
    undo: UndoService
    activity_queries: SqlActivityQueries


@dataclass(frozen=True, kw_only=True)
class SetupServices:
    """Setting up a shop in the browser."""

    links: SetupLinks
    opening: ShopOpening
    queries: SqlSetup
    address: PublicAddressCheck
    numbers: HostedNumbers
    models: ModelChoice
    playground: Playground
    payments: PaymentAccountConnection


@dataclass(frozen=True, kw_only=True)
class CoreServices:
    """Settings, shared connections, and the features that have a group of their own."""

    settings: PlatformSettings
    stopping: asyncio.Event
    """Set at shutdown, so that open streams can end."""
    cache: Cache
    idempotency: SqlIdempotencyStore
    readiness: ReadinessService
    health: HealthMonitor
    addresses: PublicAddresses
    unit_of_work: UnitOfWorkFactory
    setup: SetupServices
    media: MediaStore
    knowledge: KnowledgeServices
    broadcasts: BroadcastServices
    helpdesk_for: Callable[[Viewer | None], HelpdeskServices]


@dataclass(frozen=True, kw_only=True)
class Container(
    CoreServices, AuthServices, WebhookServices, JobServices, ConversationServices, CommerceServices
):
    """Every object that lives as long as the process.

    Declare a new service in an area, without a default: mypy then checks that it is built.
    """

    @classmethod
    def of(
        cls,
        core: CoreServices,
        auth: AuthServices,
        webhooks: WebhookServices,
        jobs: JobServices,
        conversations: ConversationServices,
        commerce: CommerceServices,
    ) -> Self:
        """Join the areas."""
        areas = (core, auth, webhooks, jobs, conversations, commerce)
        return cls(**{name: service for area in areas for name, service in vars(area).items()})
