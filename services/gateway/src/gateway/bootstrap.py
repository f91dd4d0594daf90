"""The gateway's composition root: every object that lives as long as the process."""

import asyncio
import random
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from functools import lru_cache, partial

from pydantic import SecretStr
from sqlalchemy import text

from commerce_agent.application.ports.catalogue_search import CatalogueSearch
from commerce_agent.application.ports.change_notifier import Announcements
from commerce_agent.application.ports.webhook_endpoints import WebhookEndpoints
from commerce_agent.application.ports.webhook_secrets import WebhookSecrets
from commerce_agent.application.queries.channel_queries import ChannelQueries
from commerce_agent.application.queries.conversation_queries import ConversationQueries
from commerce_agent.application.queries.customer_queries import CustomerQueries
from commerce_agent.application.queries.helpdesk_queries import DeskQueries
from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.application.queries.payment_queries import PaymentQueries
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.queries.ticket_queries import TicketQueries
from commerce_agent.application.queries.webhook_delivery_queries import WebhookDeliveries
from commerce_agent.application.services.catalogue.product_service import ProductService
from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.conversations.inbox_service import InboxService
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
from commerce_agent.application.services.imports.customer_service import CustomerSheets
from commerce_agent.application.services.imports.runner import SheetImport
from commerce_agent.application.services.label_service import LabelService
from commerce_agent.application.services.notifications.templates import NoticeTemplateService
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.payments.account_check import PaymentAccountProbe
from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountService,
)
from commerce_agent.application.services.payments.payment_service import PaymentService
from commerce_agent.application.services.payments.sandbox_page import SandboxPage
from commerce_agent.application.services.payments.status_sync import PaymentChecks
from commerce_agent.application.services.quick_reply_service import QuickReplyService
from commerce_agent.application.services.tenants.tenant_service import TenantService
from commerce_agent.application.services.tickets.boards import (
    TicketBoardService,
    TicketTemplateService,
)
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.domain.entities.channel import Channel
from commerce_agent.domain.value_objects.payment_provider import PaymentProvider
from commerce_agent.domain.value_objects.role import Viewer
from commerce_agent.infrastructure.cache.announcements import CacheAnnouncements
from commerce_agent.infrastructure.payment.open import open_payment_gateways
from commerce_agent.infrastructure.payment.payment_gateways import StoredPaymentGateways
from commerce_agent.infrastructure.payment.sandbox_client import notification
from commerce_agent.infrastructure.persistence.base.visibility import Seen
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from commerce_agent.infrastructure.persistence.catalogue.search import SqlCatalogueSearch
from commerce_agent.infrastructure.persistence.channels.queries import SqlChannelQueries
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from commerce_agent.infrastructure.persistence.customers.queries import SqlCustomerQueries
from commerce_agent.infrastructure.persistence.helpdesk.queries import SqlDeskQueries
from commerce_agent.infrastructure.persistence.orders.queries import SqlOrderQueries
from commerce_agent.infrastructure.persistence.payments.queries import SqlPaymentQueries
from commerce_agent.infrastructure.persistence.tenants.queries import SqlTenantQueries
from commerce_agent.infrastructure.persistence.tenants.repository import SqlTenantRegistry
from commerce_agent.infrastructure.persistence.tickets.queries import SqlTicketQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.persistence.webhooks.endpoints import SqlWebhookEndpoints
from commerce_agent.infrastructure.persistence.webhooks.queries import SqlWebhookDeliveries
from commerce_agent.infrastructure.persistence.webhooks.secrets import SqlWebhookSecrets
from commerce_agent.infrastructure.sheets.files import SpreadsheetFiles
from gateway.application.ports.idempotency import IdempotencyStore
from gateway.application.ports.llm_work import OpenLLMWork
from gateway.application.public_urls import PublicAddresses
from gateway.application.services.auth.bearer import Authentication
from gateway.application.services.auth.login import StaffLogin
from gateway.application.services.auth.passwords import Passwords
from gateway.application.services.auth.staff import StaffService
from gateway.application.services.conversations.attachments import FilesOfMessages
from gateway.application.services.conversations.live_stream import LiveStream
from gateway.application.services.conversations.presence import Presence
from gateway.application.services.conversations.reply_trace import Explanations
from gateway.application.services.dead_letter_service import DeadLetterService
from gateway.application.services.defaults.channel import DefaultChannel
from gateway.application.services.defaults.payment_account import DefaultPaymentAccount
from gateway.application.services.job_service import OpenJobWork
from gateway.application.services.jobs.name_check import JobNames
from gateway.application.services.jobs.status_reader import JobLooks
from gateway.application.services.jobs.submission import JobSubmissions
from gateway.application.services.jobs.watcher import AWAITED, JobWatch
from gateway.application.services.llm.agents import AgentConfigs
from gateway.application.services.llm.configs import LLMConfigs
from gateway.application.services.llm.templates import PromptTemplates
from gateway.application.services.product_images import ProductPictures
from gateway.application.services.readiness import ReadinessService
from gateway.application.services.webhooks.payment_signature import PaymentWebhookAccess
from gateway.application.services.webhooks.whatsapp_signature import WebhookAccess
from gateway.application.services.whatsapp.sending import WhatsAppSending
from gateway.application.services.whatsapp.sessions import OpenWaha, WhatsAppSessions
from gateway.application.services.whatsapp.simulator import SimulatorService
from gateway.infrastructure.cache.job_cache import JobCache
from gateway.infrastructure.persistence.api_keys import SqlApiKeyStore
from gateway.infrastructure.persistence.event_stream import SqlEventStream
from gateway.infrastructure.persistence.idempotency import SqlIdempotencyStore
from gateway.infrastructure.persistence.job_repository import accept_freely
from gateway.infrastructure.persistence.job_unit_of_work import BEGUN_ANEW, JobWork
from gateway.infrastructure.persistence.llm_unit_of_work import SqlLLMWork, open_setup_work
from gateway.infrastructure.persistence.message_files import SqlMessageFiles
from gateway.infrastructure.persistence.payment_endpoints import StoredPaymentEndpoints
from gateway.infrastructure.persistence.replies import SqlReplies
from gateway.infrastructure.persistence.simulated_phones import SqlSimulatedPhones
from gateway.infrastructure.persistence.staff import SqlAccounts, SqlSessions
from gateway.infrastructure.persistence.tenant_ciphers import TenantCiphers
from gateway.infrastructure.persistence.webhook_endpoints import SqlEndpointSource
from gateway.seeding import Seed, seeding
from llm_worker.infrastructure.persistence.llm_settings import names_of
from shared.cache.open import open_cache
from shared.cache.port import Cache
from shared.config.settings import (
    DatabaseSettings,
    ObservabilitySettings,
    PlatformSettings,
)
from shared.inbox import InboxWriter
from shared.kernel.clock import utc_now
from shared.media.folder import MediaFolder, MediaStore
from shared.messaging.waker import open_waker
from shared.observability.heartbeat import is_alive
from shared.persistence.database import Database, connection, open_database
from shared.security.addresses import AllowedHosts
from shared.security.crypto import KeyRing
from shared.security.outbound import open_client
from shared.waha.client import WahaClient

_PATIENCE = timedelta(milliseconds=250)
"""Longest wait for a free connection: whoever asks over HTTP rather tries again than waits."""


class SettingMissing(Exception):
    """The gateway cannot start without this variable."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ServiceDesk:
    """Every way to a conversation, for somebody who sees all of them or only some."""

    conversations: ConversationService
    conversation_queries: ConversationQueries
    explanations: Explanations
    inbox: InboxService
    labels: LabelService
    quick_replies: QuickReplyService
    desk_queries: DeskQueries
    tickets: TicketService
    ticket_templates: TicketTemplateService
    ticket_queries: TicketQueries
    customers: CustomerService
    sending: WhatsAppSending


@dataclass(frozen=True, slots=True, kw_only=True)
class Container:
    settings: PlatformSettings
    stopping: asyncio.Event
    """Set when the process is told to end; streams end themselves."""
    cache: Cache
    inbox: InboxWriter
    webhook_access: WebhookAccess
    payment_webhook_access: PaymentWebhookAccess
    authentication: Authentication
    login: StaffLogin
    staff: StaffService
    idempotency: IdempotencyStore
    readiness: ReadinessService
    addresses: PublicAddresses
    tenants: TenantService
    tenant_queries: TenantQueries
    channels: ChannelService
    channel_queries: ChannelQueries
    products: ProductService
    product_queries: ProductQueries
    catalogue_search: CatalogueSearch
    pictures: ProductPictures
    catalogue_sheets: CatalogueSheets
    customer_queries: CustomerQueries
    customer_sheets: CustomerSheets
    orders: OrderService
    payment_accounts: PaymentAccountService
    payment_probe: PaymentAccountProbe
    sandbox_page: SandboxPage
    order_queries: OrderQueries
    live: LiveStream
    presence: Presence
    desk_for: Callable[[Viewer | None], ServiceDesk]
    payments: PaymentService
    payment_queries: PaymentQueries
    ticket_boards: TicketBoardService
    notices: NoticeTemplateService
    media: MediaStore
    message_files: FilesOfMessages
    dead_letters: DeadLetterService
    sessions: WhatsAppSessions
    open_jobs: OpenJobWork
    job_submissions: JobSubmissions
    job_looks: JobLooks
    job_watch: JobWatch
    webhook_deliveries: WebhookDeliveries
    webhook_endpoints: WebhookEndpoints
    webhook_secrets: WebhookSecrets
    open_models: OpenLLMWork
    llm_configs: LLMConfigs
    prompt_templates: PromptTemplates
    agent_configs: AgentConfigs
    simulator: SimulatorService


@asynccontextmanager
async def build(settings: PlatformSettings, stopping: asyncio.Event) -> AsyncIterator[Container]:
    """Open what the gateway holds open, close it in reverse.

    Raises:
        SettingMissing: MASTER_KEY or API_KEY_PEPPER is not set.
        DatabaseUnavailable: the database does not answer.
    """
    keys = KeyRing(_required(settings.security.master_key, "MASTER_KEY"))
    pepper = _required(settings.security.api_key_pepper, "API_KEY_PEPPER")
    async with (
        open_waker(settings.database) as waker,
        open_database(_impatient(settings.database), waker) as database,
        open_database(_of_webhooks(settings.database)) as endpoints,
        open_cache(settings.cache, always=AWAITED) as cache,
        InboxWriter(database) as inbox,
        open_payment_gateways(settings, database, keys) as gateways,
    ):
        container = _assemble(
            settings, keys, pepper, stopping, database, endpoints, cache, inbox, gateways
        )
        async with seeding(*_seeds(settings, container)):
            yield container


def _impatient(settings: DatabaseSettings) -> DatabaseSettings:
    wait = min(_PATIENCE, settings.database_pool_timeout_seconds)
    return settings.model_copy(update={"database_pool_timeout_seconds": wait})


def _of_webhooks(settings: DatabaseSettings) -> DatabaseSettings:
    """Connections of their own: what the API's slow requests hold, webhooks must not wait for."""
    few = {"database_pool_size": 1, "database_max_overflow": 1}
    return _impatient(settings).model_copy(update=few)


def _assemble(
    settings: PlatformSettings,
    keys: KeyRing,
    pepper: SecretStr,
    stopping: asyncio.Event,
    database: Database,
    endpoints: Database,
    cache: Cache,
    inbox: InboxWriter,
    gateways: StoredPaymentGateways,
) -> Container:
    uow = partial(SqlUnitOfWork, database)
    addresses = PublicAddresses(settings.http.base_url)
    key_store = SqlApiKeyStore(database)
    passwords = Passwords()
    login = StaffLogin(SqlSessions(database), passwords, pepper)
    channels = SqlChannelQueries(database)
    people = SqlCustomerQueries(database)
    products, keeping = SqlProductQueries(database), ProductService(uow, utc_now)
    files = SpreadsheetFiles()
    sheets = SheetImport(uow, SqlUnitOfWork.joining)
    announcements = CacheAnnouncements(cache)
    phones = SqlSimulatedPhones(database)
    media = MediaFolder(settings.http.media_dir)
    ciphers = TenantCiphers(database, keys)
    open_models = partial(SqlLLMWork, database, ciphers)
    open_setups = partial(open_setup_work, database, ciphers)
    open_jobs = partial(
        JobWork,
        database,
        cache,
        ttl=settings.cache.redis_job_ttl,
        default_max_retries=settings.llm.job_default_max_retries,
    )
    callback_hosts = AllowedHosts(settings.security.outbound_allow_hosts)
    checks = PaymentChecks(uow, gateways)
    looks = JobLooks(open_jobs, partial(JobCache, cache, ttl=settings.cache.redis_job_ttl))
    return Container(
        settings=settings,
        stopping=stopping,
        cache=cache,
        inbox=inbox,
        webhook_access=WebhookAccess(SqlEndpointSource(endpoints, keys)),
        payment_webhook_access=PaymentWebhookAccess(
            StoredPaymentEndpoints(partial(SqlUnitOfWork, endpoints), keys, gateways.providers)
        ),
        authentication=Authentication(key_store, pepper, staff=login),
        login=login,
        staff=StaffService(uow, SqlAccounts(database), passwords, login.clear_cache),
        idempotency=SqlIdempotencyStore(database, ciphers),
        readiness=_readiness(settings.observability, database, cache),
        addresses=addresses,
        tenants=TenantService(uow, SqlTenantRegistry(database), keys, utc_now),
        tenant_queries=SqlTenantQueries(database),
        channels=ChannelService(uow, keys, utc_now),
        channel_queries=channels,
        products=keeping,
        product_queries=products,
        catalogue_search=SqlCatalogueSearch(database),
        pictures=ProductPictures(media, ProductService(uow, utc_now)),
        catalogue_sheets=CatalogueSheets(files, sheets, products, utc_now),
        customer_queries=people,
        customer_sheets=CustomerSheets(files, sheets, people, utc_now),
        orders=OrderService(uow, checks),
        payment_accounts=gateways.accounts,
        payment_probe=PaymentAccountProbe(gateways),
        sandbox_page=SandboxPage(gateways.providers.sandbox, gateways.accounts, notification),
        order_queries=SqlOrderQueries(database),
        live=LiveStream(SqlEventStream(database), cache, stopping),
        presence=Presence(cache, utc_now),
        desk_for=lru_cache(maxsize=1000)(partial(_desk, database, announcements, channels)),
        payments=PaymentService(uow, gateways, checks, random.Random()),
        payment_queries=SqlPaymentQueries(database),
        ticket_boards=TicketBoardService(uow),
        notices=NoticeTemplateService(uow),
        media=media,
        message_files=SqlMessageFiles(database),
        dead_letters=DeadLetterService(database, BEGUN_ANEW),
        sessions=WhatsAppSessions(uow, keys, _open_waha(settings), addresses),
        open_jobs=open_jobs,
        job_submissions=JobSubmissions(
            open_jobs,
            JobNames(partial(names_of, database)),
            partial(accept_freely, database),
            callback_hosts=callback_hosts,
            default_max_retries=settings.llm.job_default_max_retries,
        ),
        job_looks=looks,
        job_watch=JobWatch(looks, cache, stopping),
        webhook_deliveries=SqlWebhookDeliveries(database),
        webhook_endpoints=SqlWebhookEndpoints(database, keys, callback_hosts),
        webhook_secrets=SqlWebhookSecrets(database, keys),
        open_models=open_models,
        llm_configs=LLMConfigs(open_setups, open_models, cache),
        prompt_templates=PromptTemplates(open_setups),
        agent_configs=AgentConfigs(open_setups),
        simulator=SimulatorService(phones, media, addresses.media, utc_now, random.SystemRandom()),
    )


def _desk(
    database: Database,
    announcements: Announcements,
    channels: ChannelQueries,
    viewer: Viewer | None,
) -> ServiceDesk:
    """The desk as ``viewer`` sees it: everything here that reaches a conversation is built over the
    same condition."""
    seen = Seen.by(viewer)
    uow = partial(SqlUnitOfWork, database, seen=seen)
    conversations = ConversationService(uow, announcements)
    threads = SqlConversationQueries(database, seen)
    return ServiceDesk(
        conversations=conversations,
        conversation_queries=threads,
        explanations=Explanations(SqlReplies(database), threads),
        inbox=InboxService(uow, announcements),
        labels=LabelService(uow),
        quick_replies=QuickReplyService(uow),
        desk_queries=SqlDeskQueries(database, seen),
        tickets=TicketService(uow),
        ticket_templates=TicketTemplateService(uow),
        ticket_queries=SqlTicketQueries(database, seen),
        customers=CustomerService(uow, utc_now),
        sending=WhatsAppSending(conversations, channels),
    )


def _seeds(settings: PlatformSettings, container: Container) -> Iterator[Seed]:
    """What the settings name for the default tenant."""
    waha, payments, tenant = settings.waha, settings.payments, settings.security.default_tenant
    if tenant is None:
        return
    if waha.waha_server_url is not None:
        yield DefaultChannel(
            tenants=container.tenant_queries,
            channels=container.channels,
            tenant=tenant,
            server=waha.waha_server_url,
            api_key=waha.waha_api_key,
        )
    account = partial(
        DefaultPaymentAccount,
        tenants=container.tenant_queries,
        accounts=container.payment_accounts,
        tenant=tenant,
    )
    if payments.midtrans_server_key is not None:
        yield account(
            provider=PaymentProvider.MIDTRANS,
            is_production=payments.midtrans_is_production,
            secret_key=payments.midtrans_server_key.get_secret_value(),
        )
    if payments.xendit_secret_key is not None:
        key, token = payments.xendit_secret_key.get_secret_value(), payments.xendit_callback_token
        yield account(
            provider=PaymentProvider.XENDIT,
            is_production=PaymentProvider.XENDIT.moves_money(key) is not False,
            secret_key=key,
            webhook_secret=token.get_secret_value() if token else None,
        )


def _readiness(
    settings: ObservabilitySettings, database: Database, cache: Cache
) -> ReadinessService:
    async def ask_database() -> None:
        async with connection(database.engine) as opened:
            await opened.execute(text("SELECT 1"))

    def beats(service: str) -> bool:
        return settings.run_dir is not None and is_alive(settings.run_dir, service)

    return ReadinessService(ask_database, cache, settings.ready_services, beats)


def _open_waha(settings: PlatformSettings) -> OpenWaha:
    @asynccontextmanager
    async def opened(channel: Channel, api_key: str | None) -> AsyncIterator[WahaClient]:
        async with open_client(
            settings.outbound_hosts,
            timeout=settings.waha.waha_timeout_seconds,
            base_url=channel.base_url or "",
            headers={"x-api-key": api_key} if api_key else None,
        ) as client:
            yield WahaClient(client, channel.session)

    return opened


def _required(value: SecretStr | None, name: str) -> SecretStr:
    if value is None:
        raise SettingMissing(f"{name} is not set; 32 random bytes in base64")
    return value
