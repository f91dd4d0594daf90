"""Builds the worker's services, and the routes that give each its tasks."""

from functools import partial
from typing import TYPE_CHECKING, Final

from commerce_agent.application.handlers.wa_message_handler import WAMessageHandler
from commerce_agent.application.services.bank_feeds.polling import FeedPolling
from commerce_agent.application.services.bank_feeds.webhook import FeedWebhook
from commerce_agent.application.services.bank_lines.matching.service import BankLineService
from commerce_agent.application.services.broadcasts.runner import BroadcastRunner
from commerce_agent.application.services.channels.cloud_numbers import NumberMonitor
from commerce_agent.application.services.channels.session_monitor import SessionMonitor
from commerce_agent.application.services.conversations.earlier_messages import EarlierMessageLoader
from commerce_agent.application.services.conversations.inbox_service import InboxService
from commerce_agent.application.services.conversations.order_follow_up import OrderFollowUp
from commerce_agent.application.services.delivery.settings import DeliverySettings
from commerce_agent.application.services.inbound.attachments import AttachmentDownloader
from commerce_agent.application.services.inbound.customer_messages import CustomerMessageIngestor
from commerce_agent.application.services.inbound.history_backfill import HistoryBackfillService
from commerce_agent.application.services.inbound.image_matches import ImageMatching
from commerce_agent.application.services.inbound.message_changes import MessageChanges
from commerce_agent.application.services.inbound.outgoing_echoes import OutgoingMessageIngestor
from commerce_agent.application.services.inbound.voice_notes import VoiceNoteTranscription
from commerce_agent.application.services.knowledge.documents import DocumentImport
from commerce_agent.application.services.knowledge.search import EmbeddingUpdate
from commerce_agent.application.services.model_health.check import ModelCheck
from commerce_agent.application.services.notifications.orders import OrderNotifier
from commerce_agent.application.services.orders.reservation_expiry import ReservationExpiry
from commerce_agent.application.services.payments.delayed_instructions import DelayedInstructions
from commerce_agent.application.services.payments.payment_service import PaymentService
from commerce_agent.application.services.payments.reconciliation_service import (
    ReconciliationService,
)
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.services.payments.webhooks import PaymentWebhookHandler
from commerce_agent.application.services.proposals.reading import ReadingService
from commerce_agent.application.services.shipments.status_sync import ShipmentSync
from commerce_agent.application.services.tickets.ticket_service import TicketService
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
from commerce_agent.domain.services.turn_rules import BufferRule
from commerce_agent.infrastructure.ad_images import HttpAdImages
from commerce_agent.infrastructure.alerts.sender import AlertSender
from commerce_agent.infrastructure.documents.reader import IsolatedDocumentReader
from commerce_agent.infrastructure.images.matcher import OrbImageMatcher
from commerce_agent.infrastructure.moota import MootaClient
from commerce_agent.infrastructure.payment.qr_images import StoredQrImages
from commerce_agent.infrastructure.persistence.alerts.dispatch import SqlAlertDispatcher
from commerce_agent.infrastructure.persistence.channels.history import SqlRestoreGap
from commerce_agent.infrastructure.persistence.conversations.quiet_chats import QuietChatEraser
from commerce_agent.infrastructure.persistence.conversations.speech_hints import load_speech_hints
from commerce_agent.infrastructure.persistence.knowledge.search import (
    SqlVectorStore,
)
from commerce_agent.infrastructure.persistence.orders.queries import SqlOrderQueries
from commerce_agent.infrastructure.persistence.reports.lost_sale_review import LostSaleReview
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.persistence.webhooks.deliveries import SqlDeliveryRepository
from commerce_agent.infrastructure.persistence.webhooks.endpoints import SqlEventFanOut
from commerce_agent.infrastructure.shop_transcription import ShopTranscriber
from commerce_agent.infrastructure.smtp import SmtpMailer
from commerce_agent.infrastructure.transcription import HttpTranscriber
from commerce_agent.infrastructure.whatsapp_cloud import (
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
from commerce_agent.wiring.resources import Resources
from shared.messaging.port import Route

if TYPE_CHECKING:
    pass


_JOIN: Final = SqlUnitOfWork.joining


def build_routes(
    resources: Resources,
    messages: WAMessageHandler,
    turns: TurnService,
    repair: HistoryBackfillService,
) -> dict[str, Route]:
    """Build the route of every task kind."""
    return (
        _main_routes(resources, messages, turns, repair)
        | _staff_routes(resources)
        | _model_routes(resources)
        | _chat_routes(resources)
        | _channel_routes(resources)
        | _bank_routes(resources)
        | _shipment_routes(resources)
    )


def build_message_handler(resources: Resources) -> WAMessageHandler:
    chat = resources.settings.conversation
    buffer = BufferRule(
        quiet=chat.message_buffer_initial_delay, max_wait=chat.message_buffer_max_delay
    )
    return WAMessageHandler(
        uow=resources.uow,
        keys=resources.keys,
        servers=resources.servers,
        announcements=resources.announcements,
        intake=CustomerMessageIngestor(buffer),
        own=OutgoingMessageIngestor(call_window=chat.unknown_send_seconds),
        changes=MessageChanges(buffer),
    )


def _main_routes(
    resources: Resources,
    messages: WAMessageHandler,
    turns: TurnService,
    repair: HistoryBackfillService,
) -> dict[str, Route]:
    """Build the routes of messages, their files, orders, payments and knowledge."""
    database = resources.database
    uow = resources.uow
    announcements = resources.announcements
    rng = resources.rng
    allow_hosts = resources.settings.security.outbound_allow_hosts

    matcher = OrbImageMatcher(database, resources.media)
    checks = PaymentStatusSync(uow, resources.gateways, StoredQrImages(resources.media))
    payments = PaymentService(uow, resources.gateways, checks, rng)
    deliveries = SqlDeliveryRepository(database, resources.keys)
    vectors = SqlVectorStore(database)

    routes = task_routes(
        messages=messages,
        files=_downloader(resources),
        matching=ImageMatching(uow, matcher, resources.media),
        voice=_voice_notes(resources),
        turns=turns,
        turn_deadline=resources.settings.conversation.turn_deadline_seconds,
        repair=repair,
        callbacks=CallbackService(deliveries, resources.sender, CallLimiter(rng), rng),
        news=SqlEventFanOut(database),
        holds=ReservationExpiry(uow, checks),
        payments=checks,
        instructions=DelayedInstructions(uow, payments, announcements),
        payment_news=PaymentWebhookHandler(uow, resources.gateways),
        reconciliation=ReconciliationService(uow, checks),
        tickets=TicketService(uow),
        inbox=InboxService(uow, announcements),
        notifier=OrderNotifier(uow, announcements, SqlRestoreGap(database)),
        follow_up=OrderFollowUp(uow, announcements),
        join=_JOIN,
        documents=DocumentImport(uow, IsolatedDocumentReader(allow_hosts)),
        embeddings=EmbeddingUpdate(uow, vectors, resources.embedder, resources.watch),
    )
    routes[INDEX_IMAGES_TASK] = Route(handle=matcher.handle, is_background=True, max_at_once=8)
    return routes


def _downloader(resources: Resources) -> AttachmentDownloader:
    return AttachmentDownloader(
        uow=resources.uow,
        files=resources.files,
        store=resources.media,
        announcements=resources.announcements,
        transcribes=resources.transcriber is not None,
        ads=HttpAdImages(resources.settings.security.outbound_allow_hosts),
        proof_reader=resources.models.proof_reader,
    )


def _voice_notes(resources: Resources) -> VoiceNoteTranscription:
    database = resources.database
    transcriber = resources.transcriber
    billed = transcriber if isinstance(transcriber, HttpTranscriber) else None
    return VoiceNoteTranscription(
        uow=resources.uow,
        transcriber=None if billed else transcriber,
        store=resources.media,
        announcements=resources.announcements,
        of_shop=partial(
            ShopTranscriber, database, resources.keys, resources.settings, of_operator=billed
        ),
        hints=partial(load_speech_hints, database),
        watch=resources.watch,
    )


def _staff_routes(resources: Resources) -> dict[str, Route]:
    database = resources.database
    settings = resources.settings
    alerts = AlertSender(database, resources.keys, resources.sender, settings.http.base_url)
    return staff_routes(
        dispatch=SqlAlertDispatcher(database).handle,
        alert=alerts.handle,
        email=SmtpMailer(database, resources.keys, settings.email).handle,
    )


def _model_routes(resources: Resources) -> dict[str, Route]:
    """Build the routes that call a shop's model outside a turn."""
    models = resources.models
    readings = ReadingService(
        uow=resources.uow,
        announcements=resources.announcements,
        orders=SqlOrderQueries(resources.database),
        reader=models.chat_reader,
        deadline=resources.settings.conversation.turn_deadline_seconds,
        public_url=resources.settings.http.browser_url,
    )
    lost_sales = LostSaleReview(resources.database, models.lost_reasons)
    check = ModelCheck(resources.uow, resources.announcements, models.shop_models)
    return {
        **reading_routes(readings, _JOIN),
        **list_reading_routes(models.list_reading, _JOIN),
        **spare_routes(lost_sales, models.ai_tests, _JOIN),
        MODEL_CHECK_TASK: Route(handle=check.handle, is_background=True),
    }


def _chat_routes(resources: Resources) -> dict[str, Route]:
    """Build the routes that send broadcasts, erase quiet chats and load earlier messages."""
    eraser = QuietChatEraser(resources.database, resources.announcements)
    earlier = EarlierMessageLoader(resources.uow, resources.servers, resources.announcements)
    return {
        **broadcast_routes(BroadcastRunner(resources.uow, resources.rng), _JOIN),
        FORGET_TASK: Route(handle=eraser.handle, is_background=True, max_at_once=1),
        EARLIER_TASK: Route(handle=earlier.handle, is_background=True),
    }


def _channel_routes(resources: Resources) -> dict[str, Route]:
    """Build the routes that check a shop's WhatsApp templates, numbers and sessions."""
    settings = resources.settings
    graph = GraphClients(
        resources.keys, settings.outbound_hosts, settings.waha.waha_timeout_seconds
    )
    templates = WhatsAppTemplateService(resources.uow, MetaTemplateCatalog(graph))
    numbers = NumberMonitor(resources.uow, GraphCloudNumbers(graph))
    sessions = SessionMonitor(resources.uow, resources.servers)
    return {
        TEMPLATE_SYNC_TASK: Route(handle=templates.handle),
        NUMBER_CHECK_TASK: Route(handle=numbers.handle),
        SESSION_CHECK_TASK: Route(handle=sessions.handle, is_background=True),
    }


def _bank_routes(resources: Resources) -> dict[str, Route]:
    """Build the routes of bank lines and feeds. The feeds' client is closed with the database."""
    moota = MootaClient.of(resources.settings)
    resources.database.on_close(moota.aclose)

    lines = BankLineService(resources.uow, resources.rng)
    polling = FeedPolling(resources.uow, resources.keys, moota, lines)
    webhook = FeedWebhook(resources.uow, resources.keys, moota, lines)
    return {
        **bank_line_routes(lines),
        FEED_POLL_TASK: Route(handle=polling.handle, is_background=True),
        FEED_LINES_TASK: Route(handle=webhook.handle),
    }


def _shipment_routes(resources: Resources) -> dict[str, Route]:
    settings = DeliverySettings(resources.uow, resources.keys, resources.couriers, resources.watch)
    return shipment_routes(ShipmentSync(resources.uow, settings), _JOIN)
