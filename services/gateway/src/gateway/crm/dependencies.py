"""FastAPI dependencies that give controllers the caller, the tenant and the container's services.

They are coroutines although they await nothing, because FastAPI runs a plain function in a thread,
which is far slower. The tenant dependencies call `current_caller` directly rather than through
``Depends``, because every dependency adds overhead.
"""

from collections.abc import AsyncIterator
from typing import Annotated, cast

from fastapi import Depends, Request
from starlette.requests import HTTPConnection

from commerce_agent.application.ports.catalogue_search import CatalogueSearch
from commerce_agent.application.ports.webhooks.endpoints import WebhookEndpoints
from commerce_agent.application.ports.webhooks.secrets import WebhookSecrets
from commerce_agent.application.queries.channel_queries import ChannelQueries
from commerce_agent.application.queries.conversation_queries import ConversationQueries
from commerce_agent.application.queries.customer_queries import CustomerQueries
from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.catalogue.product_service import ProductService
from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.application.services.channels.cloud_setup import CloudSetup
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.conversations.inbox_service import InboxService
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.discounts.order_adjustments import OrderAdjustmentService
from commerce_agent.application.services.discounts.voucher_service import VoucherService
from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
from commerce_agent.application.services.imports.customer_service import CustomerSheets
from commerce_agent.application.services.label_service import LabelService
from commerce_agent.application.services.notifications.templates import NotificationTemplateService
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.payments.account_check import PaymentAccountProbe
from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountService,
)
from commerce_agent.application.services.payments.payment_service import PaymentService
from commerce_agent.application.services.quick_reply_service import QuickReplyService
from commerce_agent.application.services.shipping.shipping_service import ShippingService
from commerce_agent.application.services.tenants.tenant_service import TenantService
from commerce_agent.application.services.tickets.boards import (
    TicketBoardService,
    TicketTemplateService,
)
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.repositories.customer_repository import CustomerRepository
from commerce_agent.domain.repositories.order_repository import OrderRepository
from commerce_agent.domain.repositories.payment_repository import PaymentRepository
from commerce_agent.domain.repositories.product_repository import ProductRepository
from commerce_agent.domain.repositories.tenant_repository import TenantRepository
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.infrastructure.persistence.discounts.queries import SqlVoucherQueries
from commerce_agent.infrastructure.persistence.helpdesk.queries import SqlHelpdeskQueries
from commerce_agent.infrastructure.persistence.payments.queries import SqlPaymentQueries
from commerce_agent.infrastructure.persistence.tickets.queries import SqlTicketQueries
from commerce_agent.infrastructure.persistence.webhooks.queries import SqlWebhookDeliveries
from gateway.application.ports.llm_work import LLMUnitOfWorkFactory
from gateway.application.public_urls import PublicAddresses
from gateway.application.services.auth.staff import StaffService
from gateway.application.services.conversations.attachments import ChatFiles
from gateway.application.services.conversations.live_stream import LiveStream
from gateway.application.services.conversations.presence import Presence
from gateway.application.services.conversations.reply_trace import ReplyTraceService
from gateway.application.services.dead_letter_service import DeadLetterService
from gateway.application.services.job_service import JobUnitOfWorkFactory
from gateway.application.services.jobs.status_reader import JobStatusReader
from gateway.application.services.jobs.submission import JobSubmissions
from gateway.application.services.jobs.watcher import JobWatcher
from gateway.application.services.llm.agents import AgentConfigs
from gateway.application.services.llm.configs import LLMConfigs
from gateway.application.services.llm.templates import PromptTemplates
from gateway.application.services.product_images import ProductImageService
from gateway.application.services.readiness import ReadinessService
from gateway.application.services.whatsapp.sending import WhatsAppSender
from gateway.application.services.whatsapp.sessions import WhatsAppSessions
from gateway.container import BroadcastServices, Container, HelpdeskServices
from gateway.domain.entities.api_key import Caller, Scope
from gateway.domain.entities.staff import MembersOnly
from shared.kernel.errors import NotFound, Unauthorized
from shared.kernel.ids import TenantId


class TenantHidden(NotFound):
    """Also raised for another caller's tenant, so that its existence is not revealed."""

    code = "tenant_not_found"
    message = "Tenant not found."


def get_container(connection: HTTPConnection) -> Container:
    """Return the container of the application that serves this request."""
    return cast(Container, connection.scope["state"]["container"])


async def current_caller(request: Request) -> Caller:
    """Return the caller that `ApiRoute` authenticated. Raises `Unauthorized`."""
    caller = request.scope["state"].get("caller")
    if not isinstance(caller, Caller):
        raise Unauthorized
    return caller


CurrentCaller = Annotated[Caller, Depends(current_caller)]
AddedCaller = Annotated[Caller | None, Depends(current_caller)]
"""For a released controller, whose new parameter needs a default. A request always sets it."""


async def helpdesk_for(request: Request) -> HelpdeskServices:
    """Return the helpdesk services limited to what the caller may see. Raises `Unauthorized`."""
    caller = await current_caller(request)
    return get_container(request).desk_for(caller.viewer)


async def signed_in_member(caller: CurrentCaller) -> UserId:
    """Return the signed-in member's id. Raises `MembersOnly` for an API key."""
    if caller.member_id is None:
        raise MembersOnly
    return caller.member_id


SignedInMember = Annotated[UserId, Depends(signed_in_member)]


class PathTenant:
    """Dependency that requires a scope and returns the path's tenant, which `ApiRoute` checked."""

    def __init__(self, scope: Scope) -> None:
        self._scope = scope
        self.opens = (scope, Scope.PRODUCTS_WRITE) if scope is Scope.STOCK_WRITE else (scope,)

    async def __call__(self, tenant_id: str, request: Request) -> TenantId:
        caller = await current_caller(request)
        if caller.tenant_id is None:
            raise TenantHidden
        caller.require(self._scope)
        return caller.tenant_id


class CallerTenant:
    """Dependency for the caller's tenant, on routes without one in the path.

    Any one of the scopes grants access.
    """

    def __init__(self, *scopes: Scope) -> None:
        self.opens = scopes

    async def __call__(self, request: Request) -> TenantId:
        caller = await current_caller(request)
        if not any(map(caller.may, self.opens)):
            caller.require(self.opens[0])
        if caller.tenant_id is None:
            raise TenantHidden
        return caller.tenant_id


class CallerTenantOrPlatform:
    """Dependency for the caller's tenant, or ``None`` for an operator (the platform)."""

    def __init__(self, scope: Scope) -> None:
        self.opens = (Scope.PLATFORM, scope)
        self._of_tenant = CallerTenant(scope)

    async def __call__(self, request: Request) -> TenantId | None:
        caller = await current_caller(request)
        return None if caller.is_operator else await self._of_tenant(request)


class OperatorOnly:
    """Dependency that requires a platform operator's key."""

    opens = (Scope.PLATFORM,)

    async def __call__(self, caller: CurrentCaller) -> Caller:
        caller.require(Scope.PLATFORM)
        return caller


Operator = Annotated[Caller, Depends(OperatorOnly())]


async def _unit_of_work(request: Request) -> AsyncIterator[UnitOfWork]:
    """Open a transaction of the caller's tenant, and commit it unless the endpoint raises."""
    caller = await current_caller(request)
    if caller.tenant_id is None:
        raise TenantHidden
    async with get_container(request).unit_of_work(caller.tenant_id) as uow:
        yield uow
        await uow.commit()


# With the scope "function" the commit precedes the response, so a failed one is reported.
_RequestWork = Annotated[UnitOfWork, Depends(_unit_of_work, scope="function")]


async def get_tenant_repository(uow: _RequestWork) -> TenantRepository:
    return uow.tenants


async def get_customer_repository(uow: _RequestWork) -> CustomerRepository:
    return uow.customers


async def get_product_repository(uow: _RequestWork) -> ProductRepository:
    return uow.products


async def get_order_repository(uow: _RequestWork) -> OrderRepository:
    return uow.orders


async def get_payment_repository(uow: _RequestWork) -> PaymentRepository:
    return uow.payments


async def get_tenant_service(request: Request) -> TenantService:
    return get_container(request).tenants


async def get_tenant_queries(request: Request) -> TenantQueries:
    return get_container(request).tenant_queries


async def get_staff_service(request: Request) -> StaffService:
    return get_container(request).staff


async def get_cloud_setup(request: Request) -> CloudSetup:
    return get_container(request).cloud_setup


async def get_channel_service(request: Request) -> ChannelService:
    return get_container(request).channels


async def get_channel_queries(request: Request) -> ChannelQueries:
    return get_container(request).channel_queries


async def get_product_service(request: Request) -> ProductService:
    return get_container(request).products


async def get_product_queries(request: Request) -> ProductQueries:
    return get_container(request).product_queries


async def get_catalogue_search(request: Request) -> CatalogueSearch:
    return get_container(request).catalogue_search


async def get_product_images(request: Request) -> ProductImageService:
    return get_container(request).pictures


async def get_catalogue_sheets(request: Request) -> CatalogueSheets:
    return get_container(request).catalogue_sheets


async def get_customer_sheets(request: Request) -> CustomerSheets:
    return get_container(request).customer_sheets


async def get_customer_service(request: Request) -> CustomerService:
    return (await helpdesk_for(request)).customers


async def get_customer_queries(request: Request) -> CustomerQueries:
    return get_container(request).customer_queries


async def get_shipping_service(request: Request) -> ShippingService:
    return get_container(request).shipping


async def get_order_service(request: Request) -> OrderService:
    return get_container(request).orders


async def get_order_queries(request: Request) -> OrderQueries:
    return get_container(request).order_queries


async def get_live_stream(request: Request) -> LiveStream:
    return get_container(request).live


async def get_inbox_service(request: Request) -> InboxService:
    return (await helpdesk_for(request)).inbox


async def get_label_service(request: Request) -> LabelService:
    return (await helpdesk_for(request)).labels


async def get_quick_reply_service(request: Request) -> QuickReplyService:
    return (await helpdesk_for(request)).quick_replies


async def get_helpdesk_queries(request: Request) -> SqlHelpdeskQueries:
    return (await helpdesk_for(request)).desk_queries


async def get_ticket_service(request: Request) -> TicketService:
    return (await helpdesk_for(request)).tickets


async def get_ticket_board_service(request: Request) -> TicketBoardService:
    return get_container(request).ticket_boards


async def get_ticket_template_service(request: Request) -> TicketTemplateService:
    return (await helpdesk_for(request)).ticket_templates


async def get_ticket_queries(request: Request) -> SqlTicketQueries:
    return (await helpdesk_for(request)).ticket_queries


async def get_payment_service(request: Request) -> PaymentService:
    return get_container(request).payments


async def get_payment_queries(request: Request) -> SqlPaymentQueries:
    return get_container(request).payment_queries


async def get_notification_templates(request: Request) -> NotificationTemplateService:
    return get_container(request).notices


async def get_conversation_service(request: Request) -> ConversationService:
    return (await helpdesk_for(request)).conversations


async def get_conversation_queries(request: Request) -> ConversationQueries:
    return (await helpdesk_for(request)).conversation_queries


async def get_unfiltered_conversation_queries(request: Request) -> ConversationQueries:
    """Return queries without the visibility filter, to show what the caller just changed."""
    return get_container(request).desk_for(None).conversation_queries


async def get_presence(request: Request) -> Presence:
    return get_container(request).presence


async def get_chat_files(
    request: Request,
    rows: Annotated[ConversationQueries, Depends(get_conversation_queries)],
    conversations: Annotated[ConversationService, Depends(get_conversation_service)],
) -> ChatFiles:
    container = get_container(request)
    return ChatFiles(
        container.media, container.message_files, rows, conversations, container.channels
    )


async def get_reply_traces(request: Request) -> ReplyTraceService:
    return (await helpdesk_for(request)).explanations


async def get_whatsapp_sender(request: Request) -> WhatsAppSender:
    return (await helpdesk_for(request)).sending


async def get_dead_letter_service(request: Request) -> DeadLetterService:
    return get_container(request).dead_letters


async def get_whatsapp_sessions(request: Request) -> WhatsAppSessions:
    return get_container(request).sessions


async def get_job_unit_of_work_factory(request: Request) -> JobUnitOfWorkFactory:
    return get_container(request).open_jobs


async def get_job_submissions(request: Request) -> JobSubmissions:
    return get_container(request).job_submissions


async def get_job_status_reader(request: Request) -> JobStatusReader:
    return get_container(request).job_looks


async def get_job_watcher(request: Request) -> JobWatcher:
    return get_container(request).job_watch


async def get_webhook_deliveries(request: Request) -> SqlWebhookDeliveries:
    return get_container(request).webhook_deliveries


async def get_webhook_endpoints(request: Request) -> WebhookEndpoints:
    return get_container(request).webhook_endpoints


async def get_webhook_secrets(request: Request) -> WebhookSecrets:
    return get_container(request).webhook_secrets


async def get_llm_unit_of_work_factory(request: Request) -> LLMUnitOfWorkFactory:
    return get_container(request).open_models


async def get_llm_configs(request: Request) -> LLMConfigs:
    return get_container(request).llm_configs


async def get_prompt_templates(request: Request) -> PromptTemplates:
    return get_container(request).prompt_templates


async def get_agent_configs(request: Request) -> AgentConfigs:
    return get_container(request).agent_configs


async def get_payment_accounts(request: Request) -> PaymentAccountService:
    return get_container(request).payment_accounts


async def get_vouchers(request: Request) -> VoucherService:
    return get_container(request).vouchers


async def get_voucher_queries(request: Request) -> SqlVoucherQueries:
    return get_container(request).voucher_queries


async def get_order_adjustments(request: Request) -> OrderAdjustmentService:
    return get_container(request).order_adjustments


async def get_payment_probe(request: Request) -> PaymentAccountProbe:
    return get_container(request).payment_probe


async def get_addresses(request: Request) -> PublicAddresses:
    return get_container(request).addresses


async def get_broadcasts(request: Request) -> BroadcastServices:
    return get_container(request).broadcasts


async def get_readiness(request: Request) -> ReadinessService:
    return get_container(request).readiness


Tenants = Annotated[TenantService, Depends(get_tenant_service)]
TenantList = Annotated[TenantQueries, Depends(get_tenant_queries)]
Staff = Annotated[StaffService, Depends(get_staff_service)]
CloudSetupDep = Annotated[CloudSetup, Depends(get_cloud_setup)]
Channels = Annotated[ChannelService, Depends(get_channel_service)]
ChannelList = Annotated[ChannelQueries, Depends(get_channel_queries)]
Products = Annotated[ProductService, Depends(get_product_service)]
Catalogue = Annotated[ProductQueries, Depends(get_product_queries)]
Search = Annotated[CatalogueSearch, Depends(get_catalogue_search)]
ProductImages = Annotated[ProductImageService, Depends(get_product_images)]
Customers = Annotated[CustomerService, Depends(get_customer_service)]
CustomerList = Annotated[CustomerQueries, Depends(get_customer_queries)]
Orders = Annotated[OrderService, Depends(get_order_service)]
Shipping = Annotated[ShippingService, Depends(get_shipping_service)]
OrderList = Annotated[OrderQueries, Depends(get_order_queries)]
LiveEvents = Annotated[LiveStream, Depends(get_live_stream)]
Inbox = Annotated[InboxService, Depends(get_inbox_service)]
Labels = Annotated[LabelService, Depends(get_label_service)]
QuickReplies = Annotated[QuickReplyService, Depends(get_quick_reply_service)]
HelpdeskReader = Annotated[SqlHelpdeskQueries, Depends(get_helpdesk_queries)]
Tickets = Annotated[TicketService, Depends(get_ticket_service)]
TicketBoards = Annotated[TicketBoardService, Depends(get_ticket_board_service)]
TicketTemplates = Annotated[TicketTemplateService, Depends(get_ticket_template_service)]
TicketList = Annotated[SqlTicketQueries, Depends(get_ticket_queries)]
Payments = Annotated[PaymentService, Depends(get_payment_service)]
PaymentList = Annotated[SqlPaymentQueries, Depends(get_payment_queries)]
NotificationTemplatesDep = Annotated[
    NotificationTemplateService, Depends(get_notification_templates)
]
Conversations = Annotated[ConversationService, Depends(get_conversation_service)]
ConversationList = Annotated[ConversationQueries, Depends(get_conversation_queries)]
UnfilteredConversations = Annotated[
    ConversationQueries, Depends(get_unfiltered_conversation_queries)
]
PresenceDep = Annotated[Presence, Depends(get_presence)]
ChatFilesDep = Annotated[ChatFiles, Depends(get_chat_files)]
ReplyTraces = Annotated[ReplyTraceService, Depends(get_reply_traces)]
WhatsAppSenderDep = Annotated[WhatsAppSender, Depends(get_whatsapp_sender)]
DeadLetters = Annotated[DeadLetterService, Depends(get_dead_letter_service)]
Sessions = Annotated[WhatsAppSessions, Depends(get_whatsapp_sessions)]
JobUnitOfWorkDep = Annotated[JobUnitOfWorkFactory, Depends(get_job_unit_of_work_factory)]
Submissions = Annotated[JobSubmissions, Depends(get_job_submissions)]
JobStatuses = Annotated[JobStatusReader, Depends(get_job_status_reader)]
JobWatcherDep = Annotated[JobWatcher, Depends(get_job_watcher)]
Deliveries = Annotated[SqlWebhookDeliveries, Depends(get_webhook_deliveries)]
WebhookEndpointsDep = Annotated[WebhookEndpoints, Depends(get_webhook_endpoints)]
SigningSecrets = Annotated[WebhookSecrets, Depends(get_webhook_secrets)]
LLMUnitOfWorkDep = Annotated[LLMUnitOfWorkFactory, Depends(get_llm_unit_of_work_factory)]
Models = Annotated[LLMConfigs, Depends(get_llm_configs)]
Templates = Annotated[PromptTemplates, Depends(get_prompt_templates)]
Agents = Annotated[AgentConfigs, Depends(get_agent_configs)]
PaymentAccounts = Annotated[PaymentAccountService, Depends(get_payment_accounts)]
Vouchers = Annotated[VoucherService, Depends(get_vouchers)]
VoucherList = Annotated[SqlVoucherQueries, Depends(get_voucher_queries)]
OrderAdjustments = Annotated[OrderAdjustmentService, Depends(get_order_adjustments)]
PaymentProbe = Annotated[PaymentAccountProbe, Depends(get_payment_probe)]
Addresses = Annotated[PublicAddresses, Depends(get_addresses)]
Broadcasts = Annotated[BroadcastServices, Depends(get_broadcasts)]
Readiness = Annotated[ReadinessService, Depends(get_readiness)]


class TenantOrOperator:
    """Dependency for the tenant in the path, open to its own keys and to operators."""

    opens = (Scope.PLATFORM, Scope.TENANT_READ)

    async def __call__(self, tenant_id: str, request: Request, tenants: TenantList) -> TenantId:
        caller = await current_caller(request)
        if caller.is_operator:
            return (await tenants.named(tenant_id)).id
        return await PathTenant(Scope.TENANT_READ)(tenant_id, request)


OwnTenant = Annotated[TenantId, Depends(TenantOrOperator())]


class TenantForOperator:
    """Dependency for the tenant in the path, open to operators only."""

    opens = (Scope.PLATFORM,)

    async def __call__(self, tenant_id: str, request: Request, tenants: TenantList) -> TenantId:
        (await current_caller(request)).require(Scope.PLATFORM)
        return (await tenants.named(tenant_id)).id


OperatedTenant = Annotated[TenantId, Depends(TenantForOperator())]
