"""Builds the worker's services, and the routes that give each its tasks."""

from datetime import timedelta
from functools import partial
from typing import Final

from commerce_agent.application import tasks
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
from commerce_agent.application.services.follow_ups.dispatcher import FollowUpDispatcher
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
from commerce_agent.application.services.notifications.notification_check import NotificationCheck
from commerce_agent.application.services.notifications.orders import OrderNotifier
from commerce_agent.application.services.orders.deal_follow_up import DealFollowUp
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
from commerce_agent.domain.services.turn_rules import BufferRule
from commerce_agent.domain.value_objects.payments import PaymentProvider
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
from commerce_agent.interface.handlers.routes import NOTIFICATION_WRITERS, route_with_clean_up
from commerce_agent.wiring.resources import Resources
from shared.channels.notifications import NOTIFICATION_CHECK_TASK
from shared.jobs import CALLBACK, DISPATCH_EVENTS
from shared.messaging.port import Route

_TURN_MARGIN: Final = timedelta(seconds=90)
"""Added to the turn's own deadline, which fires first, so the task's deadline only ends a hang."""
_FILE_DEADLINE: Final = timedelta(minutes=2)
"""Enough for three slow WAHA requests, or for one transcription."""
_MANY_CALLS: Final = timedelta(hours=1)
"""The deadline of a task that makes many model calls."""
_READ_DEADLINE: Final = timedelta(minutes=20)
"""Includes the wait for an extraction process. The download and the extraction have own limits."""

_route: Final = partial(route_with_clean_up, SqlUnitOfWork.joining)


def build_routes(
    resources: Resources,
    messages: WAMessageHandler,
    turns: TurnService,
    repair: HistoryBackfillService,
) -> dict[str, Route]:
    """Build the route of every task kind."""
    return (
        _message_routes(resources, messages, turns, repair)
        | _order_routes(resources)
        | _webhook_routes(resources)
        | _search_routes(resources)
        | _staff_routes(resources)
        | _model_routes(resources)
        | _chat_routes(resources)
        | _channel_routes(resources)
        | _bank_routes(resources)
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


def _message_routes(
    resources: Resources,
    messages: WAMessageHandler,
    turns: TurnService,
    repair: HistoryBackfillService,
) -> dict[str, Route]:
    """Build the routes that store messages and their files, and answer them."""
    files = _downloader(resources)
    deadline = resources.settings.conversation.turn_deadline_seconds + _TURN_MARGIN
    return {
        **dict.fromkeys(("inbox.waha", "inbox.whatsapp_cloud"), _route(messages)),
        tasks.MEDIA_TASK: _route(files, deadline=_FILE_DEADLINE),
        tasks.REMOVAL_TASK: Route(handle=files.remove),
        tasks.TRANSCRIPTION_TASK: _route(_voice_notes(resources), deadline=_FILE_DEADLINE),
        tasks.TURN_TASK: _route(turns, deadline=deadline),
        tasks.UNCACHE_TASK: Route(handle=turns.uncache),
        tasks.REPAIR_TASK: Route(handle=repair.handle, is_background=True),
    }


def _order_routes(resources: Resources) -> dict[str, Route]:
    """Build the routes of orders, with their payments, shipments and notifications."""
    uow = resources.uow
    announcements = resources.announcements
    checks = PaymentStatusSync(uow, resources.gateways, StoredQrImages(resources.media))
    payments = PaymentService(uow, resources.gateways, checks, resources.rng)
    webhooks = PaymentWebhookHandler(uow, resources.gateways)
    delivery = DeliverySettings(uow, resources.keys, resources.couriers, resources.watch)
    notifier = OrderNotifier(uow, announcements, SqlRestoreGap(resources.database))
    return {
        tasks.EXPIRE_TASK: _route(ReservationExpiry(uow, checks)),
        tasks.CHECK_TASK: _route(checks),
        tasks.RECONCILE_TASK: Route(handle=ReconciliationService(uow, checks).handle),
        **{f"inbox.{provider}": _route(webhooks) for provider in PaymentProvider},
        tasks.INSTRUCTIONS_TASK: _route(DelayedInstructions(uow, payments, announcements)),
        tasks.SHIPMENT_TASK: _route(ShipmentSync(uow, delivery)),
        tasks.NOTIFICATION_TASK: Route(handle=notifier.handle),
        NOTIFICATION_CHECK_TASK: _route(
            NotificationCheck(uow, announcements, NOTIFICATION_WRITERS)
        ),
        tasks.FOLLOW_UP_TASK: Route(handle=OrderFollowUp(uow, announcements).handle),
        tasks.DEAL_TASK: _route(DealFollowUp(uow, announcements)),
        tasks.DUE_FOLLOW_UP_TASK: _route(FollowUpDispatcher(uow, announcements)),
    }


def _webhook_routes(resources: Resources) -> dict[str, Route]:
    rng = resources.rng
    deliveries = SqlDeliveryRepository(resources.database, resources.keys)
    callbacks = CallbackService(deliveries, resources.sender, CallLimiter(rng), rng)
    return {
        DISPATCH_EVENTS: Route(handle=SqlEventFanOut(resources.database).handle),
        CALLBACK: Route(handle=callbacks.handle, give_up=callbacks.store.give_up),
    }


def _search_routes(resources: Resources) -> dict[str, Route]:
    """Build the routes that index knowledge and product photos, and match customers' images."""
    uow = resources.uow
    reader = IsolatedDocumentReader(resources.settings.security.outbound_allow_hosts)
    vectors = SqlVectorStore(resources.database)
    embeddings = EmbeddingUpdate(uow, vectors, resources.embedder, resources.watch)
    matcher = OrbImageMatcher(resources.database, resources.media)
    matching = ImageMatching(uow, matcher, resources.media)
    return {
        tasks.READ_TASK: _route(
            DocumentImport(uow, reader), deadline=_READ_DEADLINE, is_background=True, max_at_once=16
        ),
        tasks.EMBED_TASK: Route(handle=embeddings.handle),
        tasks.MATCH_TASK: _route(matching, is_background=True, max_at_once=16),
        tasks.INDEX_IMAGES_TASK: Route(handle=matcher.handle, is_background=True, max_at_once=8),
    }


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
    return {
        tasks.DISPATCH_ALERTS_TASK: Route(handle=SqlAlertDispatcher(database).handle),
        tasks.SEND_ALERT_TASK: Route(handle=alerts.handle),
        tasks.EMAIL_TASK: Route(handle=SmtpMailer(database, resources.keys, settings.email).handle),
        tasks.TICKET_TASK: Route(handle=TicketService(resources.uow).handle),
        tasks.CLOCK_TASK: Route(handle=InboxService(resources.uow, resources.announcements).handle),
    }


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
    deadline = readings.deadline + _TURN_MARGIN
    background = partial(_route, is_background=True)
    # No customer waits for a review, a price list or a test, so they get few of the slots.
    routes = {
        tasks.READING_TASK: background(readings, deadline=deadline, max_at_once=256),
        tasks.REVIEW_TASK: background(lost_sales, max_at_once=4),
        tasks.MODEL_CHECK_TASK: Route(handle=check.handle, is_background=True),
    }
    if lists := models.list_reading:
        routes[tasks.LIST_READING_TASK] = background(lists, deadline=_MANY_CALLS, max_at_once=4)
    if tests := models.ai_tests:
        routes[tasks.AI_TESTS_TASK] = background(tests, deadline=_MANY_CALLS, max_at_once=2)
    return routes


def _chat_routes(resources: Resources) -> dict[str, Route]:
    """Build the routes that send broadcasts, erase quiet chats and load earlier messages."""
    eraser = QuietChatEraser(resources.database, resources.announcements)
    earlier = EarlierMessageLoader(resources.uow, resources.servers, resources.announcements)
    return {
        tasks.BROADCAST_TASK: _route(BroadcastRunner(resources.uow, resources.rng)),
        tasks.FORGET_TASK: Route(handle=eraser.handle, is_background=True, max_at_once=1),
        tasks.EARLIER_TASK: Route(handle=earlier.handle, is_background=True),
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
        tasks.TEMPLATE_SYNC_TASK: Route(handle=templates.handle),
        tasks.NUMBER_CHECK_TASK: Route(handle=numbers.handle),
        tasks.SESSION_CHECK_TASK: Route(handle=sessions.handle, is_background=True),
    }


def _bank_routes(resources: Resources) -> dict[str, Route]:
    """Build the routes of bank lines and feeds. The feeds' client is closed with the database."""
    moota = MootaClient.of(resources.settings)
    resources.database.on_close(moota.aclose)

    lines = BankLineService(resources.uow, resources.rng)
    polling = FeedPolling(resources.uow, resources.keys, moota, lines)
    webhook = FeedWebhook(resources.uow, resources.keys, moota, lines)
    return {
        tasks.BANK_MATCH_TASK: Route(handle=lines.handle),
        tasks.FEED_POLL_TASK: Route(handle=polling.handle, is_background=True),
        tasks.FEED_LINES_TASK: Route(handle=webhook.handle),
    }
