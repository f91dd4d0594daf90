"""The released getters and annotations of the gateway's services, now `Service[...]`."""

from commerce_agent.application.ports.alerts import AlertSettings
from commerce_agent.application.ports.catalogue import CatalogueSearch
from commerce_agent.application.ports.webhooks import WebhookEndpoints, WebhookSecrets
from commerce_agent.application.queries.channel_queries import ChannelQueries
from commerce_agent.application.queries.conversation_queries import ConversationQueries
from commerce_agent.application.queries.customer_queries import CustomerQueries
from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.application.services.channels.cloud_numbers import CloudSetup
from commerce_agent.application.services.conversations.ai_pause import AiPauseService
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.conversations.inbox_service import InboxService
from commerce_agent.application.services.custom_tools import CustomToolCaller, CustomToolService
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.delivery.service import DeliveryService
from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
from commerce_agent.application.services.imports.customer_service import CustomerSheets
from commerce_agent.application.services.label_service import LabelService
from commerce_agent.application.services.notifications.templates import NotificationTemplateService
from commerce_agent.application.services.orders.adjustments import OrderAdjustmentService
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountProbe,
    PaymentAccountService,
)
from commerce_agent.application.services.payments.payment_service import PaymentService
from commerce_agent.application.services.payments.sandbox_page import SandboxPage
from commerce_agent.application.services.quick_reply_service import QuickReplyService
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.application.services.tickets.boards import (
    TicketBoardService,
    TicketTemplateService,
)
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.application.services.vouchers import VoucherService
from commerce_agent.application.services.whatsapp_templates import (
    ChatTemplates,
    WhatsAppTemplateService,
)
from commerce_agent.infrastructure.persistence.conversations.inbox import SqlInboxQueries
from commerce_agent.infrastructure.persistence.helpdesk.queries import SqlHelpdeskQueries
from commerce_agent.infrastructure.persistence.payments.queries import SqlPaymentQueries
from commerce_agent.infrastructure.persistence.tickets.queries import SqlTicketQueries
from commerce_agent.infrastructure.persistence.vouchers import SqlVoucherQueries
from commerce_agent.infrastructure.persistence.webhooks.queries import SqlWebhookDeliveries
from gateway.application.ports.llm_work import LLMUnitOfWorkFactory
from gateway.application.public_urls import PublicAddresses
from gateway.application.services.assistant import StaffAssistant
from gateway.application.services.auth.staff import StaffService
from gateway.application.services.conversations.attachments import ChatFiles
from gateway.application.services.conversations.live_stream import LiveStream
from gateway.application.services.conversations.outreach import Outreach
from gateway.application.services.conversations.presence import Presence
from gateway.application.services.conversations.reply_trace import ReplyTraceService
from gateway.application.services.dead_letter_service import DeadLetterService
from gateway.application.services.job_service import JobUnitOfWorkFactory
from gateway.application.services.jobs import JobStatusReader, JobSubmissions, JobWatcher
from gateway.application.services.llm.agents import AgentConfigs
from gateway.application.services.llm.configs import LLMConfigs
from gateway.application.services.llm.templates import PromptTemplates
from gateway.application.services.product_images import ProductImageService
from gateway.application.services.readiness import ReadinessService
from gateway.application.services.whatsapp.sending import WhatsAppSender
from gateway.application.services.whatsapp.sessions import WhatsAppSessions
from gateway.crm.dependencies import Service, provider
from gateway.crm.dependencies import get_assistant as get_assistant
from gateway.crm.dependencies import get_outreach as get_outreach
from gateway.wiring.container import (
    BroadcastServices,
    FollowUpServices,
    KnowledgeServices,
    SetupServices,
)

get_addresses = provider(PublicAddresses)
get_agent_configs = provider(AgentConfigs)
get_ai_pause = provider(AiPauseService)
get_broadcasts = provider(BroadcastServices)
get_catalogue_search = provider(CatalogueSearch)
get_catalogue_sheets = provider(CatalogueSheets)
get_channel_queries = provider(ChannelQueries)
get_channel_service = provider(ChannelService)
get_chat_templates = provider(ChatTemplates)
get_cloud_setup = provider(CloudSetup)
get_conversation_queries = provider(ConversationQueries)
get_conversation_service = provider(ConversationService)
get_custom_tools = provider(CustomToolService)
get_customer_queries = provider(CustomerQueries)
get_customer_service = provider(CustomerService)
get_customer_sheets = provider(CustomerSheets)
get_dead_letter_service = provider(DeadLetterService)
get_follow_ups = provider(FollowUpServices)
get_helpdesk_queries = provider(SqlHelpdeskQueries)
get_inbox_queries = provider(SqlInboxQueries)
get_inbox_service = provider(InboxService)
get_job_status_reader = provider(JobStatusReader)
get_job_submissions = provider(JobSubmissions)
get_job_unit_of_work_factory = provider(JobUnitOfWorkFactory)
get_job_watcher = provider(JobWatcher)
get_knowledge = provider(KnowledgeServices)
get_label_service = provider(LabelService)
get_live_stream = provider(LiveStream)
get_llm_configs = provider(LLMConfigs)
get_llm_unit_of_work_factory = provider(LLMUnitOfWorkFactory)
get_notification_templates = provider(NotificationTemplateService)
get_order_adjustments = provider(OrderAdjustmentService)
get_order_queries = provider(OrderQueries)
get_payment_accounts = provider(PaymentAccountService)
get_payment_probe = provider(PaymentAccountProbe)
get_payment_queries = provider(SqlPaymentQueries)
get_presence = provider(Presence)
get_product_images = provider(ProductImageService)
get_product_queries = provider(ProductQueries)
get_product_service = provider(ProductService)
get_prompt_templates = provider(PromptTemplates)
get_quick_reply_service = provider(QuickReplyService)
get_readiness = provider(ReadinessService)
get_reply_traces = provider(ReplyTraceService)
get_setup_services = provider(SetupServices)
get_shipping_service = provider(DeliveryService)
get_staff_service = provider(StaffService)
get_tenant_queries = provider(TenantQueries)
get_tenant_service = provider(TenantService)
get_ticket_board_service = provider(TicketBoardService)
get_ticket_queries = provider(SqlTicketQueries)
get_ticket_service = provider(TicketService)
get_ticket_template_service = provider(TicketTemplateService)
get_tool_caller = provider(CustomToolCaller)
get_voucher_queries = provider(SqlVoucherQueries)
get_vouchers = provider(VoucherService)
get_webhook_deliveries = provider(SqlWebhookDeliveries)
get_webhook_endpoints = provider(WebhookEndpoints)
get_webhook_secrets = provider(WebhookSecrets)
get_whatsapp_sender = provider(WhatsAppSender)
get_whatsapp_sessions = provider(WhatsAppSessions)
get_whatsapp_templates = provider(WhatsAppTemplateService)
sandbox_page = provider(SandboxPage)

Addresses = Service[PublicAddresses]
Agents = Service[AgentConfigs]
AiPause = Service[AiPauseService]
Alerts = Service[AlertSettings]
Assistant = Service[StaffAssistant]
Broadcasts = Service[BroadcastServices]
Catalogue = Service[ProductQueries]
ChannelList = Service[ChannelQueries]
Channels = Service[ChannelService]
ChatFilesDep = Service[ChatFiles]
ChatTemplatesDep = Service[ChatTemplates]
CloudSetupDep = Service[CloudSetup]
ConversationList = Service[ConversationQueries]
Conversations = Service[ConversationService]
CustomTools = Service[CustomToolService]
CustomerList = Service[CustomerQueries]
Customers = Service[CustomerService]
DeadLetters = Service[DeadLetterService]
Deliveries = Service[SqlWebhookDeliveries]
FollowUps = Service[FollowUpServices]
HelpdeskReader = Service[SqlHelpdeskQueries]
Inbox = Service[InboxService]
InboxCounts = Service[SqlInboxQueries]
JobStatuses = Service[JobStatusReader]
JobUnitOfWorkDep = Service[JobUnitOfWorkFactory]
JobWatcherDep = Service[JobWatcher]
Knowledge = Service[KnowledgeServices]
LLMUnitOfWorkDep = Service[LLMUnitOfWorkFactory]
Labels = Service[LabelService]
LiveEvents = Service[LiveStream]
Models = Service[LLMConfigs]
NotificationTemplatesDep = Service[NotificationTemplateService]
OrderAdjustments = Service[OrderAdjustmentService]
OrderList = Service[OrderQueries]
Orders = Service[OrderService]
OutreachDep = Service[Outreach]
PaymentAccounts = Service[PaymentAccountService]
PaymentList = Service[SqlPaymentQueries]
PaymentProbe = Service[PaymentAccountProbe]
Payments = Service[PaymentService]
PresenceDep = Service[Presence]
ProductImages = Service[ProductImageService]
Products = Service[ProductService]
QuickReplies = Service[QuickReplyService]
Readiness = Service[ReadinessService]
ReplyTraces = Service[ReplyTraceService]
Sandbox = Service[SandboxPage]
Search = Service[CatalogueSearch]
Sessions = Service[WhatsAppSessions]
Setup = Service[SetupServices]
Shipping = Service[DeliveryService]
SigningSecrets = Service[WebhookSecrets]
Staff = Service[StaffService]
Submissions = Service[JobSubmissions]
Templates = Service[PromptTemplates]
TenantList = Service[TenantQueries]
Tenants = Service[TenantService]
TicketBoards = Service[TicketBoardService]
TicketList = Service[SqlTicketQueries]
TicketTemplates = Service[TicketTemplateService]
Tickets = Service[TicketService]
ToolCaller = Service[CustomToolCaller]
VoucherList = Service[SqlVoucherQueries]
Vouchers = Service[VoucherService]
WebhookEndpointsDep = Service[WebhookEndpoints]
WhatsAppSenderDep = Service[WhatsAppSender]
WhatsAppTemplates = Service[WhatsAppTemplateService]
