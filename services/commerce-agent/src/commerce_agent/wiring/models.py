"""Builds what calls a shop's model. Importing this module loads the LLM libraries."""

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, aclosing, asynccontextmanager
from functools import partial

from commerce_agent.application.ports.delivery import CourierGateways
from commerce_agent.application.ports.imports.list_reader import ListReader
from commerce_agent.application.ports.knowledge import Embedder
from commerce_agent.application.ports.payments.accounts import PaymentGateways
from commerce_agent.application.ports.turns.shop_agent import ShopAgent
from commerce_agent.application.services.ai_tests.ai_test_service import AiTestService
from commerce_agent.application.services.ai_tests.runner import AiTestRunner
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.custom_tools import CustomToolCaller
from commerce_agent.application.services.delivery.service import DeliveryService
from commerce_agent.application.services.delivery.settings import DeliverySettings
from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
from commerce_agent.application.services.imports.reading.models import ReadingModelSource
from commerce_agent.application.services.imports.reading.service import ListReading
from commerce_agent.application.services.imports.runner import SheetImport
from commerce_agent.infrastructure.ai_tests.player import AiTestPlayer
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.custom_tools import HttpToolEndpoints
from commerce_agent.infrastructure.documents.reader import IsolatedDocumentReader
from commerce_agent.infrastructure.llm.budgeted_model import BudgetedModel
from commerce_agent.infrastructure.llm.crm_langgraph_runner import CRMLangGraphRunner
from commerce_agent.infrastructure.llm.list_reader import ModelListReader
from commerce_agent.infrastructure.llm.lost_reason import ask_lost_reason
from commerce_agent.infrastructure.llm.proof_reader import ModelProofReader
from commerce_agent.infrastructure.llm.proposals.reader import ModelChatReader
from commerce_agent.infrastructure.llm.shop_models import LiveShopModels
from commerce_agent.infrastructure.payment.payment_gateways import open_payment_gateways
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from commerce_agent.infrastructure.persistence.imports import SqlImportStore
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.sheets.files import SpreadsheetFiles
from commerce_agent.wiring.agent import build_turns, shop_agent
from commerce_agent.wiring.resources import ModelServices
from llm_worker.application.ports.llm_settings import LLMSettingsSource
from llm_worker.bootstrap import open_models
from llm_worker.infrastructure.cache.breaker_status import BreakerStatusPublisher
from llm_worker.infrastructure.llm.guards import ResilienceState
from llm_worker.infrastructure.llm.model_call import ModelCaller
from llm_worker.infrastructure.persistence.llm_settings import SqlLLMSettingsSource
from shared.cache.memory import MemoryCache
from shared.cache.port import Cache
from shared.config.settings import PlatformSettings
from shared.health.service_failures import service_watch
from shared.kernel.clock import utc_now
from shared.media.open import open_media
from shared.messaging.port import Handle
from shared.persistence.database import Database
from shared.security.crypto import KeyRing


@asynccontextmanager
async def open_agent(
    settings: PlatformSettings,
    database: Database,
    keys: KeyRing,
    cache: Cache,
    conversations: ConversationService,
    *,
    gateways: PaymentGateways,
    couriers: CourierGateways,
    embedder: Embedder | None,
    guards: ResilienceState | None,
) -> AsyncIterator[tuple[ShopAgent, ModelServices]]:
    """Open the clients of the models, and build the agent and the other services on them."""
    allow_hosts = settings.security.outbound_allow_hosts
    async with AsyncExitStack() as opened:
        models = await opened.enter_async_context(
            open_models(settings.llm, allow_hosts=allow_hosts, guards=guards)
        )
        if guards is None:
            publisher = BreakerStatusPublisher(cache, models.circuits, "commerce-agent")
            await opened.enter_async_context(publisher.running())
        endpoints = await opened.enter_async_context(aclosing(HttpToolEndpoints(allow_hosts)))

        uow = partial(SqlUnitOfWork, database)
        watch = service_watch(database)
        media = open_media(settings.http.media_dir, settings.bucket, watch)
        setups = SqlLLMSettingsSource(database, keys)
        caller = models.caller
        agent = shop_agent(
            database,
            conversations,
            gateways,
            setups,
            lambda executors: CRMLangGraphRunner(caller, executors, media=media),
            embedder=embedder,
            shipping=DeliveryService(uow, DeliverySettings(uow, keys, couriers, watch)),
            media=media,
            tool_caller=CustomToolCaller(uow, keys, endpoints, watch),
        )

        test_turns = partial(_open_test_turns, settings, keys, setups, couriers, embedder)
        tests = AiTestService(uow, SqlConversationQueries(database), SqlProductQueries(database))
        player = AiTestPlayer(database, caller, setups, test_turns)
        spare_model = BudgetedModel(database, setups, caller, is_spare=True)
        services = ModelServices(
            proof_reader=ModelProofReader(BudgetedModel(database, setups, caller)),
            chat_reader=ModelChatReader(
                database=database,
                settings=setups,
                caller=caller,
                executors=agent.executors,
                products=SqlProductQueries(database),
                media=media,
            ),
            lost_reasons=partial(ask_lost_reason, spare_model),
            list_reading=_list_reading(database, setups, ModelListReader(database, caller)),
            ai_tests=AiTestRunner(tests, player.play),
            shop_models=LiveShopModels(database, setups, caller, models.circuits),
        )
        yield agent, services


@asynccontextmanager
async def _open_test_turns(
    settings: PlatformSettings,
    keys: KeyRing,
    setups: LLMSettingsSource,
    couriers: CourierGateways,
    embedder: Embedder | None,
    scratch: Database,
    caller: ModelCaller,
) -> AsyncIterator[Handle]:
    """Open the same agent, without what leaves the database: media, cache and custom tools."""
    uow = partial(SqlUnitOfWork, scratch)
    cache = MemoryCache()
    async with open_payment_gateways(settings, scratch, keys) as sandbox:
        agent = shop_agent(
            scratch,
            ConversationService(uow, CacheChangeNotifier(cache)),
            sandbox,
            setups,
            partial(CRMLangGraphRunner, caller),
            embedder=embedder,
            shipping=DeliveryService(uow, DeliverySettings(uow, keys, couriers)),
        )
        yield build_turns(settings, uow, agent, cache).handle


def _list_reading(
    database: Database, settings: LLMSettingsSource, reader: ListReader
) -> ListReading:
    uow = partial(SqlUnitOfWork, database)
    imports = SheetImport(uow, SqlUnitOfWork.joining)
    return ListReading(
        uow=uow,
        store=SqlImportStore(database),
        sheets=CatalogueSheets(
            SpreadsheetFiles(),
            imports,
            SqlProductQueries(database),
            utc_now,
            IsolatedDocumentReader(),
        ),
        models=ReadingModelSource(uow, settings),
        reader=reader,
    )
