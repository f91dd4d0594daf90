"""The commerce agent's composition root, where all its objects are wired together.

LLM libraries are imported only when the agent is built, so help texts, migrations and tests with
their own agent start quickly.
"""

import random
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import AsyncExitStack, aclosing, asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from typing import TYPE_CHECKING, Final

from commerce_agent.application.agent_tools.context import ToolExecutor
from commerce_agent.application.agent_tools.knowledge import KnowledgeTools
from commerce_agent.application.handlers.wa_message_handler import WAMessageHandler
from commerce_agent.application.ports.channels import (
    ChannelFiles,
    ChannelFilesByKind,
    ChannelServers,
)
from commerce_agent.application.ports.delivery import CourierGateways
from commerce_agent.application.ports.imports.list_reader import ListReader
from commerce_agent.application.ports.inbound import Transcriber
from commerce_agent.application.ports.knowledge import Embedder
from commerce_agent.application.ports.model_health import ShopModels
from commerce_agent.application.ports.payments.accounts import PaymentGateways
from commerce_agent.application.ports.payments.proof_reader import ProofReader
from commerce_agent.application.ports.readings import ChatReader
from commerce_agent.application.ports.turns.shop_agent import ShopAgent
from commerce_agent.application.ports.webhooks import CallbackSender
from commerce_agent.application.services.ai_tests.ai_test_service import AiTestService
from commerce_agent.application.services.ai_tests.runner import AiTestRunner
from commerce_agent.application.services.bank_feeds.polling import FeedPolling
from commerce_agent.application.services.bank_feeds.webhook import FeedWebhook
from commerce_agent.application.services.bank_lines.matching.service import BankLineService
from commerce_agent.application.services.broadcasts.runner import BroadcastRunner
from commerce_agent.application.services.channels.cloud_numbers import NumberMonitor
from commerce_agent.application.services.channels.session_monitor import SessionMonitor
from commerce_agent.application.services.chatbot_orchestrator import (
    AgentRunner,
    ChatbotOrchestrator,
)
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.conversations.earlier_messages import EarlierMessageLoader
from commerce_agent.application.services.conversations.inbox_service import InboxService
from commerce_agent.application.services.conversations.order_follow_up import OrderFollowUp
from commerce_agent.application.services.custom_tools import CustomToolCaller
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.delivery import DeliveryService, DeliverySettings
from commerce_agent.application.services.follow_ups.stock_requests import StockRequestService
from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
from commerce_agent.application.services.imports.reading.models import ReadingModelSource
from commerce_agent.application.services.imports.reading.service import ListReading
from commerce_agent.application.services.imports.runner import SheetImport
from commerce_agent.application.services.inbound.attachments import AttachmentDownloader
from commerce_agent.application.services.inbound.customer_messages import CustomerMessageIngestor
from commerce_agent.application.services.inbound.history_backfill import HistoryBackfillService
from commerce_agent.application.services.inbound.image_matches import ImageMatching
from commerce_agent.application.services.inbound.message_changes import MessageChanges
from commerce_agent.application.services.inbound.outgoing_echoes import OutgoingMessageIngestor
from commerce_agent.application.services.inbound.voice_notes import VoiceNoteTranscription
from commerce_agent.application.services.knowledge.documents import DocumentImport
from commerce_agent.application.services.knowledge.questions import QuestionService
from commerce_agent.application.services.knowledge.search import EmbeddingUpdate, KnowledgeSearch
from commerce_agent.application.services.label_service import LabelService
from commerce_agent.application.services.model_health.check import ModelCheck
from commerce_agent.application.services.notifications.orders import OrderNotifier
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.orders.reservation_expiry import ReservationExpiry
from commerce_agent.application.services.payments.delayed_instructions import DelayedInstructions
from commerce_agent.application.services.payments.payment_service import PaymentService
from commerce_agent.application.services.payments.reconciliation_service import (
    ReconciliationService,
)
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.services.payments.webhooks import PaymentWebhookHandler
from commerce_agent.application.services.proposals.reading import ReadingService
from commerce_agent.application.services.reports.lost_sales import ReasonReader
from commerce_agent.application.services.shipments.status_sync import ShipmentSync
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.application.services.turns.lease import LeaseKeeper
from commerce_agent.application.services.turns.limits import TurnLimits
from commerce_agent.application.services.turns.turn_service import TurnService
from commerce_agent.application.services.webhooks import CallbackService, CallLimiter
from commerce_agent.application.services.whatsapp_templates import WhatsAppTemplateService
from commerce_agent.application.tasks import (
    EARLIER_TASK,
    FEED_LINES_TASK,
    FEED_POLL_TASK,
    FORGET_TASK,
    INDEX_IMAGES_TASK,
    MODEL_CHECK_TASK,
    NUMBER_CHECK_TASK,
    SESSION_CHECK_TASK,
    TEMPLATE_SYNC_TASK,
)
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.services.turn_rules import BufferRule
from commerce_agent.infrastructure.ad_images import HttpAdImages
from commerce_agent.infrastructure.alerts.sender import AlertSender
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.cache.conversation_cache import ConversationCache
from commerce_agent.infrastructure.custom_tools import HttpToolEndpoints
from commerce_agent.infrastructure.delivery.gateways import HttpCourierGateways
from commerce_agent.infrastructure.documents.reader import IsolatedDocumentReader
from commerce_agent.infrastructure.embeddings import open_embedder, semantic_search
from commerce_agent.infrastructure.images.matcher import OrbImageMatcher
from commerce_agent.infrastructure.map_links import HttpMapLinkResolver
from commerce_agent.infrastructure.moota import MootaClient
from commerce_agent.infrastructure.payment.payment_gateways import open_payment_gateways
from commerce_agent.infrastructure.payment.qr_images import StoredQrImages
from commerce_agent.infrastructure.persistence.alerts.dispatch import SqlAlertDispatcher
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from commerce_agent.infrastructure.persistence.catalogue.search import SqlCatalogueSearch
from commerce_agent.infrastructure.persistence.channels.history import SqlRestoreGap
from commerce_agent.infrastructure.persistence.conversations.locations import SqlLocationFinder
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from commerce_agent.infrastructure.persistence.conversations.quiet_chats import QuietChatEraser
from commerce_agent.infrastructure.persistence.conversations.speech_hints import load_speech_hints
from commerce_agent.infrastructure.persistence.imports import SqlImportStore
from commerce_agent.infrastructure.persistence.knowledge.search import (
    SqlKnowledgeIndex,
    SqlVectorStore,
)
from commerce_agent.infrastructure.persistence.orders.queries import SqlOrderQueries
from commerce_agent.infrastructure.persistence.reports.lost_sale_review import LostSaleReview
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.persistence.webhooks.deliveries import SqlDeliveryRepository
from commerce_agent.infrastructure.persistence.webhooks.endpoints import SqlEventFanOut
from commerce_agent.infrastructure.sheets.files import SpreadsheetFiles
from commerce_agent.infrastructure.shop_transcription import ShopTranscriber
from commerce_agent.infrastructure.smtp import SmtpMailer
from commerce_agent.infrastructure.transcription import HttpTranscriber, open_transcriber
from commerce_agent.infrastructure.waha import StoredChannelFiles, WahaChannelServers
from commerce_agent.infrastructure.webhooks import HttpCallbackSender
from commerce_agent.infrastructure.whatsapp_cloud import (
    CloudChannelFiles,
    GraphClients,
    GraphCloudNumbers,
    MetaTemplateCatalog,
)
from commerce_agent.interface.handlers.routes import (
    bank_line_routes,
    broadcast_routes,
    list_reading_routes,
    reading_routes,
    shipment_routes,
    spare_routes,
    staff_routes,
    task_routes,
)
from llm_worker.application.ports.llm_settings import LLMSettingsSource
from shared.cache.memory import MemoryCache
from shared.cache.open import open_cache
from shared.cache.port import Cache
from shared.channels.capabilities import ChannelKind
from shared.config.settings import PlatformSettings
from shared.health.service_failures import service_watch
from shared.kernel.clock import utc_now
from shared.media.folder import MediaStore
from shared.media.open import open_media
from shared.messaging.platform import QueueRuntime
from shared.messaging.port import Handle, Route
from shared.persistence.database import Database
from shared.security.crypto import KeyRing

if TYPE_CHECKING:
    from llm_worker.infrastructure.llm.guards import ResilienceState
    from llm_worker.infrastructure.llm.model_call import ModelCaller

_META_DOWNLOAD_TIMEOUT: Final = timedelta(seconds=45)
_WAHA_LOOKUP_TIMEOUT: Final = timedelta(seconds=10)
"""Timeout of one WAHA request for identities or history."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Container:
    """The wired services that the worker runs and tests inspect."""

    work: QueueRuntime
    routes: Mapping[str, Route]
    sweeper: SqlSweeper
    conversations: ConversationService
    messages: WAMessageHandler
    turns: TurnService
    repair: HistoryBackfillService


@asynccontextmanager
async def build(
    settings: PlatformSettings,
    work: QueueRuntime,
    agent: ShopAgent | None = None,
    guards: "ResilienceState | None" = None,
) -> AsyncIterator[Container]:
    """Build the container on an open database and queue.

    ``agent`` replaces the LLM agent, whose libraries are then not loaded. Pass ``guards`` when an
    LLM worker in the same process shares its circuit breakers and publishes their status.

    Raises:
        WeakKey: MASTER_KEY is missing or not a key.
    """
    keys = KeyRing.from_settings(settings.security)
    async with (
        open_cache(settings.cache) as cache,
        aclosing(HttpCallbackSender(settings.security.outbound_allow_hosts)) as sender,
        open_payment_gateways(settings, work.database, keys) as gateways,
        open_embedder(settings.embeddings) as embedder,
        open_transcriber(settings.transcription) as transcriber,
        aclosing(HttpCourierGateways.of(settings)) as couriers,
        AsyncExitStack() as opened,
    ):
        conversations = ConversationService(
            partial(SqlUnitOfWork, work.database), CacheChangeNotifier(cache)
        )
        proof_reader = reasons = ai_tests = models = reader = lists = None
        if agent is None:
            built = await opened.enter_async_context(
                _open_agent(
                    settings,
                    work.database,
                    keys,
                    cache,
                    conversations,
                    gateways,
                    guards,
                    embedder,
                    couriers,
                )
            )
            agent, proof_reader, reasons, ai_tests, models, reader, lists = built
        yield assemble(
            settings,
            work,
            keys,
            cache,
            conversations,
            agent,
            gateways,
            sender=sender,
            embedder=embedder,
            transcriber=transcriber,
            couriers=couriers,
            proof_reader=proof_reader,
            reasons=reasons,
            ai_tests=ai_tests,
            models=models,
            reader=reader,
            lists=lists,
        )


def assemble(
    settings: PlatformSettings,
    work: QueueRuntime,
    keys: KeyRing,
    cache: Cache,
    conversations: ConversationService,
    agent: ShopAgent,
    gateways: PaymentGateways,
    servers: ChannelServers | None = None,
    sender: CallbackSender | None = None,
    files: ChannelFiles | None = None,
    embedder: Embedder | None = None,
    transcriber: Transcriber | None = None,
    couriers: CourierGateways | None = None,
    proof_reader: ProofReader | None = None,
    reasons: ReasonReader | None = None,
    ai_tests: AiTestRunner | None = None,
    models: ShopModels | None = None,
    reader: ChatReader | None = None,
    lists: ListReading | None = None,
) -> Container:
    """Wire the services and task routes from already opened resources."""
    database = work.database
    uow: UnitOfWorkFactory = partial(SqlUnitOfWork, database)
    join = SqlUnitOfWork.joining
    announcements = CacheChangeNotifier(cache)
    rng = random.Random()

    allow_hosts = settings.security.outbound_allow_hosts
    waha = WahaChannelServers(
        keys, settings.outbound_hosts, _WAHA_LOOKUP_TIMEOUT, settings.waha.waha_server_url
    )
    servers = servers or waha
    watch = service_watch(database)
    media = open_media(settings.http.media_dir, settings.bucket, watch)
    sender = sender or HttpCallbackSender(allow_hosts)
    couriers = couriers or HttpCourierGateways.of(settings)
    files = files or _channel_files(waha, database)

    messages = _message_handler(settings, uow, keys, servers, announcements)
    turns = _turns(settings, uow, agent, cache, awaits_transcripts=transcriber is not None)
    repair = HistoryBackfillService(uow=uow, servers=servers)
    matcher = OrbImageMatcher(database, media)
    downloader = AttachmentDownloader(
        uow=uow,
        files=files,
        store=media,
        announcements=announcements,
        transcribes=transcriber is not None,
        ads=HttpAdImages(allow_hosts),
        proof_reader=proof_reader,
    )
    billed = transcriber if isinstance(transcriber, HttpTranscriber) else None
    voice = VoiceNoteTranscription(
        uow=uow,
        transcriber=None if billed else transcriber,
        store=media,
        announcements=announcements,
        of_shop=partial(ShopTranscriber, database, keys, settings, of_operator=billed),
        hints=partial(load_speech_hints, database),
        watch=watch,
    )

    checks = PaymentStatusSync(uow, gateways, StoredQrImages(media))
    payments = PaymentService(uow, gateways, checks, rng)
    bank_lines = BankLineService(uow, rng)
    shipments = ShipmentSync(uow, DeliverySettings(uow, keys, couriers, watch))
    callbacks = CallbackService(
        SqlDeliveryRepository(database, keys), sender, CallLimiter(rng), rng
    )
    readings = ReadingService(
        uow=uow,
        announcements=announcements,
        orders=SqlOrderQueries(database),
        reader=reader,
        deadline=settings.conversation.turn_deadline_seconds,
        public_url=settings.http.browser_url,
    )
    model_check = ModelCheck(uow, announcements, models)

    routes = _staff_routes(settings, database, keys, sender)
    routes |= broadcast_routes(BroadcastRunner(uow, rng), join)
    routes |= reading_routes(readings, join)
    routes |= list_reading_routes(lists, join)
    routes |= bank_line_routes(bank_lines)
    routes |= shipment_routes(shipments, join)
    routes[INDEX_IMAGES_TASK] = Route(handle=matcher.handle, is_background=True, max_at_once=8)
    routes[MODEL_CHECK_TASK] = Route(handle=model_check.handle, is_background=True)
    routes |= _bank_feed_routes(settings, database, uow, keys, bank_lines)
    routes |= spare_routes(LostSaleReview(database, reasons), ai_tests, join)
    forgetting = QuietChatEraser(database, announcements)
    routes[FORGET_TASK] = Route(handle=forgetting.handle, is_background=True, max_at_once=1)
    earlier = EarlierMessageLoader(uow, servers, announcements)
    routes[EARLIER_TASK] = Route(handle=earlier.handle, is_background=True)
    routes |= _channel_routes(settings, uow, keys, servers)
    routes |= task_routes(
        messages=messages,
        files=downloader,
        matching=ImageMatching(uow, matcher, media),
        voice=voice,
        turns=turns,
        turn_deadline=settings.conversation.turn_deadline_seconds,
        repair=repair,
        callbacks=callbacks,
        news=SqlEventFanOut(database),
        holds=ReservationExpiry(uow, checks),
        payments=checks,
        instructions=DelayedInstructions(uow, payments, announcements),
        payment_news=PaymentWebhookHandler(uow, gateways),
        reconciliation=ReconciliationService(uow, checks),
        tickets=TicketService(uow),
        inbox=InboxService(uow, announcements),
        notices=OrderNotifier(uow, announcements, SqlRestoreGap(database)),
        follow_up=OrderFollowUp(uow, announcements),
        join=join,
        documents=DocumentImport(uow, IsolatedDocumentReader(allow_hosts)),
        embeddings=EmbeddingUpdate(uow, SqlVectorStore(database), embedder, watch),
    )

    return Container(
        work=work,
        routes=routes,
        sweeper=SqlSweeper(database),
        conversations=conversations,
        messages=messages,
        turns=turns,
        repair=repair,
    )


def _message_handler(
    settings: PlatformSettings,
    uow: UnitOfWorkFactory,
    keys: KeyRing,
    servers: ChannelServers,
    announcements: CacheChangeNotifier,
) -> WAMessageHandler:
    chat = settings.conversation
    buffer = BufferRule(
        quiet=chat.message_buffer_initial_delay, longest=chat.message_buffer_max_delay
    )
    return WAMessageHandler(
        uow=uow,
        keys=keys,
        servers=servers,
        announcements=announcements,
        intake=CustomerMessageIngestor(buffer),
        own=OutgoingMessageIngestor(call_window=chat.unknown_send_seconds),
        changes=MessageChanges(buffer),
    )


def _staff_routes(
    settings: PlatformSettings, database: Database, keys: KeyRing, sender: CallbackSender
) -> dict[str, Route]:
    return staff_routes(
        dispatch=SqlAlertDispatcher(database).handle,
        alert=AlertSender(database, keys, sender, settings.http.base_url).handle,
        email=SmtpMailer(database, keys, settings.email).handle,
    )


def _bank_feed_routes(
    settings: PlatformSettings,
    database: Database,
    uow: UnitOfWorkFactory,
    keys: KeyRing,
    bank_lines: BankLineService,
) -> dict[str, Route]:
    """Build the routes of the bank feeds. Their client is closed with the database."""
    moota = MootaClient.of(settings)
    database.on_close(moota.aclose)

    polling = FeedPolling(uow, keys, moota, bank_lines)
    webhook = FeedWebhook(uow, keys, moota, bank_lines)
    return {
        FEED_POLL_TASK: Route(handle=polling.handle, is_background=True),
        FEED_LINES_TASK: Route(handle=webhook.handle),
    }


def _channel_routes(
    settings: PlatformSettings, uow: UnitOfWorkFactory, keys: KeyRing, servers: ChannelServers
) -> dict[str, Route]:
    """Build the routes that check a shop's WhatsApp templates, numbers and sessions."""
    graph = GraphClients(keys, settings.outbound_hosts, settings.waha.waha_timeout_seconds)
    templates = WhatsAppTemplateService(uow, MetaTemplateCatalog(graph))
    numbers = NumberMonitor(uow, GraphCloudNumbers(graph))
    sessions = SessionMonitor(uow, servers)
    return {
        TEMPLATE_SYNC_TASK: Route(handle=templates.handle),
        NUMBER_CHECK_TASK: Route(handle=numbers.handle),
        SESSION_CHECK_TASK: Route(handle=sessions.handle, is_background=True),
    }


@asynccontextmanager
async def _open_agent(
    settings: PlatformSettings,
    database: Database,
    keys: KeyRing,
    cache: Cache,
    conversations: ConversationService,
    gateways: PaymentGateways,
    guards: "ResilienceState | None",
    embedder: Embedder | None,
    couriers: CourierGateways,
) -> AsyncIterator[
    tuple[ShopAgent, ProofReader, ReasonReader, AiTestRunner, ShopModels, ChatReader, ListReading]
]:
    from commerce_agent.infrastructure.ai_tests.player import AiTestPlayer
    from commerce_agent.infrastructure.llm.budgeted_model import BudgetedModel
    from commerce_agent.infrastructure.llm.crm_langgraph_runner import CRMLangGraphRunner
    from commerce_agent.infrastructure.llm.list_reader import ModelListReader
    from commerce_agent.infrastructure.llm.lost_reason import ask_lost_reason
    from commerce_agent.infrastructure.llm.proof_reader import ModelProofReader
    from commerce_agent.infrastructure.llm.proposals.reader import ModelChatReader
    from commerce_agent.infrastructure.llm.shop_models import LiveShopModels
    from llm_worker.bootstrap import open_models
    from llm_worker.infrastructure.cache.breaker_status import BreakerStatusPublisher
    from llm_worker.infrastructure.persistence.llm_settings import SqlLLMSettingsSource

    async with AsyncExitStack() as opened:
        models = await opened.enter_async_context(
            open_models(
                settings.llm, allow_hosts=settings.security.outbound_allow_hosts, guards=guards
            )
        )
        if guards is None:
            publisher = BreakerStatusPublisher(cache, models.circuits, "commerce-agent")
            await opened.enter_async_context(publisher.running())
        endpoints = HttpToolEndpoints(settings.security.outbound_allow_hosts)
        opened.push_async_callback(endpoints.aclose)
        uow = partial(SqlUnitOfWork, database)
        watch = service_watch(database)
        media = open_media(settings.http.media_dir, settings.bucket, watch)
        model_settings = SqlLLMSettingsSource(database, keys)
        agent = shop_agent(
            database,
            conversations,
            gateways,
            model_settings,
            lambda executors: CRMLangGraphRunner(models.caller, executors, media=media),
            embedder=embedder,
            shipping=DeliveryService(uow, DeliverySettings(uow, keys, couriers, watch)),
            media=media,
            tool_caller=CustomToolCaller(uow, keys, endpoints, watch),
        )

        @asynccontextmanager
        async def test_turns(scratch: Database, caller: "ModelCaller") -> AsyncIterator[Handle]:
            """The same agent, without what leaves the database: media, cache and custom tools."""
            uow = partial(SqlUnitOfWork, scratch)
            cache = MemoryCache()
            async with open_payment_gateways(settings, scratch, keys) as sandbox:
                agent = shop_agent(
                    scratch,
                    ConversationService(uow, CacheChangeNotifier(cache)),
                    sandbox,
                    model_settings,
                    partial(CRMLangGraphRunner, caller),
                    embedder=embedder,
                    shipping=DeliveryService(uow, DeliverySettings(uow, keys, couriers)),
                )
                yield _turns(settings, uow, agent, cache).handle

        tests = AiTestService(uow, SqlConversationQueries(database), SqlProductQueries(database))
        player = AiTestPlayer(database, models.caller, model_settings, test_turns)
        runner = AiTestRunner(tests, player.play)
        model = BudgetedModel(database, model_settings, models.caller)
        spare = BudgetedModel(database, model_settings, models.caller, is_spare=True)
        shop_models = LiveShopModels(database, model_settings, models.caller, models.circuits)
        reader = ModelChatReader(
            database=database,
            settings=model_settings,
            caller=models.caller,
            executors=agent.executors,
            products=SqlProductQueries(database),
            media=media,
        )
        reasons = partial(ask_lost_reason, spare)
        lists = _list_reading(database, model_settings, ModelListReader(database, models.caller))
        yield agent, ModelProofReader(model), reasons, runner, shop_models, reader, lists


def _list_reading(
    database: Database, settings: LLMSettingsSource, reader: ListReader
) -> ListReading:
    uow = partial(SqlUnitOfWork, database)
    imports = SheetImport(uow, SqlUnitOfWork.joining)
    return ListReading(
        uow=uow,
        store=SqlImportStore(database),
        sheets=CatalogueSheets(SpreadsheetFiles(), imports, SqlProductQueries(database), utc_now),
        models=ReadingModelSource(uow, settings),
        reader=reader,
        pdfs=IsolatedDocumentReader(),
    )


def shop_agent(
    database: Database,
    conversations: ConversationService,
    gateways: PaymentGateways,
    setups: LLMSettingsSource,
    build_runner: Callable[[Mapping[str, ToolExecutor]], AgentRunner],
    embedder: Embedder | None = None,
    shipping: DeliveryService | None = None,
    media: MediaStore | None = None,
    tool_caller: CustomToolCaller | None = None,
) -> ChatbotOrchestrator:
    """Build the agent and its tools. ``build_runner`` creates the loop that calls the model."""
    uow: UnitOfWorkFactory = partial(SqlUnitOfWork, database)
    checks = PaymentStatusSync(uow, gateways, StoredQrImages(media) if media else None)
    semantic = semantic_search(database, embedder)
    return ChatbotOrchestrator(
        build_runner=build_runner,
        setups=setups,
        search=SqlCatalogueSearch(database, semantic=semantic),
        products=SqlProductQueries(database),
        customers=CustomerService(uow, utc_now),
        orders=OrderService(uow, checks),
        order_queries=SqlOrderQueries(database),
        payments=PaymentService(uow, gateways, checks, random.Random()),
        labels=LabelService(uow),
        tickets=TicketService(uow),
        places=SqlLocationFinder(database),
        map_links=HttpMapLinkResolver(),
        stock_requests=StockRequestService(uow, conversations.announcements),
        shipping=shipping,
        tool_caller=tool_caller,
        knowledge=KnowledgeTools(
            KnowledgeSearch(SqlKnowledgeIndex(database), semantic),
            QuestionService(uow, conversations.announcements),
        ),
        conversations=conversations,
    )


def _turns(
    settings: PlatformSettings,
    uow: UnitOfWorkFactory,
    agent: ShopAgent,
    cache: Cache,
    *,
    awaits_transcripts: bool = False,
) -> TurnService:
    chat = settings.conversation
    return TurnService(
        uow=uow,
        agent=agent,
        announcements=CacheChangeNotifier(cache),
        prompts=ConversationCache(cache, settings.cache.conversation_ttl),
        leases=LeaseKeeper(uow, for_=chat.conversation_lease_seconds),
        limits=TurnLimits(
            lease=chat.conversation_lease_seconds,
            deadline=chat.turn_deadline_seconds,
            turns_per_hour=chat.turns_per_customer_hour,
        ),
        awaits_transcripts=awaits_transcripts,
        public_url=settings.http.browser_url,
    )


def _channel_files(waha: WahaChannelServers, database: Database) -> ChannelFiles:
    stored = StoredChannelFiles(waha, database)
    cloud = CloudChannelFiles(GraphClients(waha.keys, waha.allow_hosts, _META_DOWNLOAD_TIMEOUT))
    return ChannelFilesByKind(
        {ChannelKind.WAHA: stored, ChannelKind.SIMULATOR: stored, ChannelKind.WHATSAPP_CLOUD: cloud}
    )
