"""Builds the agent with its tools, and the service that runs its turns."""

import random
from collections.abc import Callable, Mapping
from functools import partial

from commerce_agent.application.agent_tools.context import ToolExecutor
from commerce_agent.application.agent_tools.knowledge import KnowledgeTools
from commerce_agent.application.ports.knowledge import Embedder
from commerce_agent.application.ports.payments.accounts import PaymentGateways
from commerce_agent.application.ports.turns.shop_agent import ShopAgent
from commerce_agent.application.services.chatbot_orchestrator import (
    AgentRunner,
    ChatbotOrchestrator,
)
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.custom_tools import CustomToolCaller
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.delivery.service import DeliveryService
from commerce_agent.application.services.follow_ups.stock_requests import StockRequestService
from commerce_agent.application.services.knowledge.questions import QuestionService
from commerce_agent.application.services.knowledge.search import KnowledgeSearch
from commerce_agent.application.services.label_service import LabelService
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.payments.payment_service import PaymentService
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.application.services.turns.lease import LeaseKeeper
from commerce_agent.application.services.turns.limits import TurnLimits
from commerce_agent.application.services.turns.turn_service import TurnService
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.cache.conversation_cache import ConversationCache
from commerce_agent.infrastructure.embeddings import semantic_search
from commerce_agent.infrastructure.map_links import HttpMapLinkResolver
from commerce_agent.infrastructure.payment.qr_images import StoredQrImages
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from commerce_agent.infrastructure.persistence.catalogue.search import SqlCatalogueSearch
from commerce_agent.infrastructure.persistence.conversations.locations import SqlLocationFinder
from commerce_agent.infrastructure.persistence.knowledge.search import (
    SqlKnowledgeIndex,
)
from commerce_agent.infrastructure.persistence.orders.queries import SqlOrderQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from llm_worker.application.ports.llm_settings import LLMSettingsSource
from shared.cache.port import Cache
from shared.config.settings import PlatformSettings
from shared.kernel.clock import utc_now
from shared.media.folder import MediaStore
from shared.persistence.database import Database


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


def build_turns(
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
