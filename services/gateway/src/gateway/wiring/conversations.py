"""WhatsApp numbers, the simulator and the helpdesk."""

import random
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from functools import partial

from commerce_agent.application.queries.channel_queries import ChannelQueries
from commerce_agent.application.services.ai_tests.ai_test_service import AiTestService
from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.application.services.conversations.ai_modes import AiModeService
from commerce_agent.application.services.conversations.ai_pause import AiPauseService
from commerce_agent.application.services.conversations.contact_modes import ContactModeService
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.conversations.inbox_service import InboxService
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.follow_ups.follow_up_service import (
    FollowUpService,
    FollowUpSettings,
)
from commerce_agent.application.services.follow_ups.stock_requests import StockRequestService
from commerce_agent.application.services.inbound.auto_reply_texts import AutoReplyTexts
from commerce_agent.application.services.label_service import LabelService
from commerce_agent.application.services.notifications.templates import NotificationTemplateService
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.application.services.proposals.requests import ReadingRequests
from commerce_agent.application.services.proposals.reviews import ProposalReviews
from commerce_agent.application.services.proposals.service import ProposalService
from commerce_agent.application.services.proposals.simulated_owner import SimulatedOwner
from commerce_agent.application.services.quick_reply_service import QuickReplyService
from commerce_agent.application.services.tickets.boards import (
    TicketBoardService,
    TicketTemplateService,
)
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.application.services.whatsapp_templates import (
    ChatTemplates,
    WhatsAppTemplateService,
)
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.value_objects.tenants.role import Viewer
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.persistence.base.visibility import VisibilityFilter
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from commerce_agent.infrastructure.persistence.channels.queries import SqlChannelQueries
from commerce_agent.infrastructure.persistence.conversations.inbox import SqlInboxQueries
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from commerce_agent.infrastructure.persistence.follow_ups.queries import SqlFollowUpQueries
from commerce_agent.infrastructure.persistence.helpdesk.queries import SqlHelpdeskQueries
from commerce_agent.infrastructure.persistence.proposals.personal_chats import (
    SqlPersonalChatQueries,
)
from commerce_agent.infrastructure.persistence.proposals.queries import SqlProposalQueries
from commerce_agent.infrastructure.persistence.tickets.queries import SqlTicketQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.persistence.work.queries import SqlOpenWork
from commerce_agent.infrastructure.whatsapp_cloud import GraphClients, MetaTemplateCatalog
from gateway.application.services.assistant import AssistantJobs, ReplyFacts, StaffAssistant
from gateway.application.services.conversations.attachments import ChatFiles, MessageFileReader
from gateway.application.services.conversations.balance_summaries import BalanceSummaries
from gateway.application.services.conversations.live_stream import LiveStream
from gateway.application.services.conversations.outreach import Outreach
from gateway.application.services.conversations.personal_chats import PersonalChats
from gateway.application.services.conversations.presence import Presence
from gateway.application.services.conversations.reply_corrections import ReplyCorrections
from gateway.application.services.conversations.reply_trace import ReplyTraceService
from gateway.application.services.whatsapp.private_contacts import PrivateContactStep
from gateway.application.services.whatsapp.sending import WhatsAppSender
from gateway.application.services.whatsapp.sessions import WahaClientFactory, WhatsAppSessions
from gateway.application.services.whatsapp.simulator import SimulatorService
from gateway.infrastructure.persistence.event_stream import SqlEventStream
from gateway.infrastructure.persistence.messages import SqlMessageFiles, SqlReplyTraceReader
from gateway.infrastructure.persistence.simulated_phones import SqlSimulatedPhones
from gateway.wiring.resources import Resources
from shared.config.settings import PlatformSettings
from shared.kernel.clock import utc_now
from shared.persistence.unit_of_work import all_or_nothing
from shared.security.outbound import open_client
from shared.waha.client import WahaClient
lazy from gateway.wiring.container import Container  # which imports this module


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


def build_conversations(resources: Resources) -> ConversationServices:
    settings = resources.settings
    database = resources.database
    cache = resources.cache
    uow = partial(SqlUnitOfWork, database)
    channels = SqlChannelQueries(database)
    announcements = CacheChangeNotifier(cache)
    graph = GraphClients(
        resources.keys, settings.outbound_hosts, settings.waha.waha_timeout_seconds
    )
    ai_modes = AiModeService(uow, announcements)
    return ConversationServices(
        channels=ChannelService(uow, resources.keys, utc_now, follow_mode=ai_modes.follow_number),
        channel_queries=channels,
        sessions=WhatsAppSessions(uow, resources.keys, _open_waha(settings), resources.addresses),
        auto_reply_texts=AutoReplyTexts(uow, announcements),
        private_contact_step=PrivateContactStep(uow, AiModeService(uow, announcements)),
        simulator=SimulatorService(
            SqlSimulatedPhones(database),
            resources.media,
            resources.addresses.media,
            utc_now,
            random.SystemRandom(),
        ),
        simulated_owner=SimulatedOwner(
            uow, AiModeService(uow, announcements), ProposalReviews(uow, StaffOrderService(uow))
        ),
        live=LiveStream(SqlEventStream(database), cache, resources.stopping),
        presence=Presence(cache, utc_now),
        message_files=SqlMessageFiles(database),
        ticket_boards=TicketBoardService(uow),
        notification_templates=NotificationTemplateService(uow),
        ai_pause=AiPauseService(uow, announcements),
        ai_modes=ai_modes,
        whatsapp_templates=WhatsAppTemplateService(uow, MetaTemplateCatalog(graph)),
    )


def build_helpdesk(
    resources: Resources, services: Container, viewer: Viewer | None
) -> HelpdeskServices:
    """Build the helpdesk services over one visibility filter, so none can bypass it."""
    database = resources.database
    announcements = CacheChangeNotifier(resources.cache)
    channels = services.channel_queries
    unfiltered = services.unit_of_work

    visibility = VisibilityFilter.by(viewer)
    uow = partial(SqlUnitOfWork, database, visibility=visibility)
    conversations = ConversationService(uow, announcements)
    threads = SqlConversationQueries(database, visibility)
    contact_modes = ContactModeService(uow, AiModeService(uow, announcements))
    readings = ReadingRequests(uow)
    ai_tests = AiTestService(uow, threads, SqlProductQueries(database))
    assistant = _build_assistant(services, threads, readings)
    return HelpdeskServices(
        conversations=conversations,
        conversation_queries=threads,
        explanations=ReplyTraceService(SqlReplyTraceReader(database), threads),
        inbox=InboxService(uow, announcements),
        labels=LabelService(uow),
        quick_replies=QuickReplyService(uow),
        helpdesk_queries=SqlHelpdeskQueries(database, visibility),
        tickets=TicketService(uow),
        ticket_templates=TicketTemplateService(uow),
        ticket_queries=SqlTicketQueries(database, visibility),
        customers=CustomerService(uow, utc_now),
        contact_modes=contact_modes,
        sending=WhatsAppSender(conversations, channels),
        inbox_queries=SqlInboxQueries(database, visibility),
        open_work=SqlOpenWork(database, visibility),
        follow_ups=FollowUpServices(
            actions=FollowUpService(uow, announcements),
            stock_requests=StockRequestService(uow, announcements),
            queries=SqlFollowUpQueries(database, visibility),
            settings=FollowUpSettings(uow),
        ),
        personal_chats=PersonalChats(uow, contact_modes),
        personal_chat_queries=SqlPersonalChatQueries(database, visibility),
        readings=readings,
        chat_templates=ChatTemplates(uow, announcements),
        proposals=ProposalService(
            uow, ProposalReviews(uow, StaffOrderService(uow)), all_or_nothing
        ),
        proposal_queries=SqlProposalQueries(database, visibility),
        ai_tests=ai_tests,
        chat_files=ChatFiles(
            services.media, services.message_files, threads, conversations, services.channels
        ),
        assistant=assistant,
        reply_corrections=ReplyCorrections(unfiltered, assistant, ai_tests),
        outreach=Outreach(
            conversations=conversations,
            conversation_queries=threads,
            channels=channels,
            customers=services.customer_queries,
            tenants=services.tenant_queries,
            products=services.product_queries,
            orders=services.order_queries,
            payments=services.payments,
            payment_settings=services.payment_settings,
            price_lists=services.price_lists,
            now=utc_now,
        ),
        balance_summaries=BalanceSummaries(
            uow=unfiltered,
            customers=services.customer_queries,
            debts=services.debt_queries,
            orders=services.order_overviews,
            channels=channels,
            chats=threads,
            conversations=conversations,
        ),
    )


def _build_assistant(
    services: Container, threads: SqlConversationQueries, readings: ReadingRequests
) -> StaffAssistant:
    return StaffAssistant(
        uow=services.unit_of_work,
        conversations=threads,
        tenants=services.tenant_queries,
        readings=readings,
        facts=ReplyFacts(
            knowledge=services.knowledge.search,
            catalogue=services.catalogue_search,
            orders=services.order_queries,
            price_lists=services.price_lists,
        ),
        jobs=AssistantJobs(
            submissions=services.job_submissions,
            watcher=services.job_watch,
            open_jobs=services.open_jobs,
            open_models=services.open_models,
        ),
    )


def _open_waha(settings: PlatformSettings) -> WahaClientFactory:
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
