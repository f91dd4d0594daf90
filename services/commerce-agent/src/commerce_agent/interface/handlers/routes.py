"""Task routing: the handler of each task kind, and its clean-up when the task is given up."""

from collections.abc import Callable, Mapping
from datetime import timedelta
from typing import Any, Final, Protocol, TypeAlias

from commerce_agent.application import tasks
from commerce_agent.application.handlers.wa_message_handler import WAMessageHandler
from commerce_agent.application.ports.conversations.notification_store import NotificationSubject
from commerce_agent.application.ports.webhooks import EventFanOut
from commerce_agent.application.services.bank_lines.matching.service import BankLineService
from commerce_agent.application.services.broadcasts.runner import BroadcastRunner
from commerce_agent.application.services.conversations.inbox_service import InboxService
from commerce_agent.application.services.conversations.order_follow_up import OrderFollowUp
from commerce_agent.application.services.follow_ups.dispatcher import FollowUpDispatcher
from commerce_agent.application.services.inbound.attachments import AttachmentDownloader
from commerce_agent.application.services.inbound.history_backfill import HistoryBackfillService
from commerce_agent.application.services.inbound.image_matches import ImageMatching
from commerce_agent.application.services.inbound.voice_notes import VoiceNoteTranscription
from commerce_agent.application.services.knowledge.documents import DocumentImport
from commerce_agent.application.services.knowledge.search import EmbeddingUpdate
from commerce_agent.application.services.notifications.confirmations import rewrite_confirmation
from commerce_agent.application.services.notifications.notification_check import (
    NotificationCheck,
    Writer,
)
from commerce_agent.application.services.notifications.orders import (
    OrderNotifier,
    rewrite_notification,
)
from commerce_agent.application.services.orders.deal_follow_up import DealFollowUp
from commerce_agent.application.services.orders.reservation_expiry import ReservationExpiry
from commerce_agent.application.services.payments.delayed_instructions import (
    DelayedInstructions,
    rewrite_payment_link,
)
from commerce_agent.application.services.payments.reconciliation_service import (
    ReconciliationService,
)
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.services.payments.webhooks import PaymentWebhookHandler
from commerce_agent.application.services.proposals.reading import ReadingService
from commerce_agent.application.services.returns.notifications import rewrite_return
from commerce_agent.application.services.shipments.status_sync import ShipmentSync
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.application.services.turns.turn_service import TurnService
from commerce_agent.application.services.webhooks import CallbackService
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.value_objects.payments import PaymentProvider
from shared.channels.notifications import NOTIFICATION_CHECK_TASK
from shared.jobs import CALLBACK, DISPATCH_EVENTS
from shared.kernel.tasks import Claim
from shared.messaging.port import Handle, Route
from shared.persistence.unit_of_work import Transaction

INBOX_TASK: Final = "inbox.waha"
CLOUD_INBOX_TASK: Final = "inbox.whatsapp_cloud"
_TURN_MARGIN: Final = timedelta(seconds=90)
"""Added to the turn's own deadline, which fires first, so the task's deadline only ends a hang."""
_FILE_DEADLINE: Final = timedelta(minutes=2)
"""Enough for three slow WAHA requests, or for one transcription."""
_AI_TEST_DEADLINE: Final = timedelta(hours=1)
_READ_DEADLINE: Final = timedelta(minutes=20)
"""Includes the wait for an extraction process. The download and the extraction have own limits."""

NOTIFICATION_WRITERS: Final[Mapping[NotificationSubject, Writer]] = {
    NotificationSubject.EVENT: rewrite_notification,
    NotificationSubject.CONFIRMATION: rewrite_confirmation,
    NotificationSubject.PAYMENT_LINK: rewrite_payment_link,
    NotificationSubject.RETURN: rewrite_return,
}

Join: TypeAlias = Callable[[Transaction], UnitOfWork]
"""Opens a unit of work inside a transaction that the caller commits."""


class _Handler(Protocol):
    @property
    def handle(self) -> Handle: ...

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str, /) -> None: ...


def task_routes(
    *,
    messages: WAMessageHandler,
    files: AttachmentDownloader,
    turns: TurnService,
    repair: HistoryBackfillService,
    callbacks: CallbackService,
    news: EventFanOut,
    holds: ReservationExpiry,
    payments: PaymentStatusSync,
    payment_news: PaymentWebhookHandler,
    reconciliation: ReconciliationService,
    tickets: TicketService,
    inbox: InboxService,
    notifier: OrderNotifier,
    join: Join,
    follow_up: OrderFollowUp | None = None,
    documents: DocumentImport | None = None,
    embeddings: EmbeddingUpdate | None = None,
    turn_deadline: timedelta = timedelta(seconds=90),
    voice: VoiceNoteTranscription | None = None,
    instructions: DelayedInstructions | None = None,
    matching: ImageMatching | None = None,
) -> dict[str, Route]:
    """Build the commerce agent's routes, by task kind."""
    follow_up = follow_up or OrderFollowUp(notifier.uow, notifier.announcements)
    due_follow_ups = FollowUpDispatcher(notifier.uow, notifier.announcements)
    notification_check = NotificationCheck(
        notifier.uow, notifier.announcements, NOTIFICATION_WRITERS
    )
    routes = {
        **dict.fromkeys((INBOX_TASK, CLOUD_INBOX_TASK), _route(messages, join)),
        tasks.MEDIA_TASK: _route(files, join, deadline=_FILE_DEADLINE),
        tasks.REMOVAL_TASK: Route(handle=files.remove),
        tasks.TURN_TASK: _route(turns, join, deadline=turn_deadline + _TURN_MARGIN),
        tasks.UNCACHE_TASK: Route(handle=turns.uncache),
        tasks.REPAIR_TASK: Route(handle=repair.handle, is_background=True),
        tasks.EXPIRE_TASK: _route(holds, join),
        tasks.CHECK_TASK: _route(payments, join),
        tasks.RECONCILE_TASK: Route(handle=reconciliation.handle),
        **{f"inbox.{provider}": _route(payment_news, join) for provider in PaymentProvider},
        tasks.TICKET_TASK: Route(handle=tickets.handle),
        tasks.CLOCK_TASK: Route(handle=inbox.handle),
        tasks.NOTIFICATION_TASK: Route(handle=notifier.handle),
        NOTIFICATION_CHECK_TASK: _route(notification_check, join),
        tasks.FOLLOW_UP_TASK: Route(handle=follow_up.handle),
        tasks.DEAL_TASK: _route(DealFollowUp(notifier.uow, notifier.announcements), join),
        tasks.DUE_FOLLOW_UP_TASK: _route(due_follow_ups, join),
        DISPATCH_EVENTS: Route(handle=news.handle),
        CALLBACK: Route(handle=callbacks.handle, give_up=callbacks.store.give_up),
    }
    if instructions:
        routes[tasks.INSTRUCTIONS_TASK] = _route(instructions, join)
    if documents:
        routes[tasks.READ_TASK] = _route(
            documents, join, deadline=_READ_DEADLINE, is_background=True, max_at_once=16
        )
    if embeddings:
        routes[tasks.EMBED_TASK] = Route(handle=embeddings.handle)
    if matching:
        routes[tasks.MATCH_TASK] = _route(matching, join, is_background=True, max_at_once=16)
    if voice:
        routes[tasks.TRANSCRIPTION_TASK] = _route(voice, join, deadline=_FILE_DEADLINE)
    return routes


def staff_routes(*, dispatch: Handle, alert: Handle, email: Handle) -> dict[str, Route]:
    """Build the routes of the tasks that reach a shop's members."""
    return {
        tasks.DISPATCH_ALERTS_TASK: Route(handle=dispatch),
        tasks.SEND_ALERT_TASK: Route(handle=alert),
        tasks.EMAIL_TASK: Route(handle=email),
    }


def broadcast_routes(runner: BroadcastRunner, join: Join) -> dict[str, Route]:
    """Build the route of the task that advances a broadcast."""
    return {tasks.BROADCAST_TASK: _route(runner, join)}


def shipment_routes(sync: ShipmentSync, join: Join) -> dict[str, Route]:
    """Build the route of the task that books, cancels and checks a shipment."""
    return {tasks.SHIPMENT_TASK: _route(sync, join)}


def reading_routes(readings: ReadingService, join: Join) -> dict[str, Route]:
    """Build the route of the task that reads a chat for proposals."""
    deadline = readings.deadline + _TURN_MARGIN
    route = _route(readings, join, deadline=deadline, is_background=True, max_at_once=256)
    return {tasks.READING_TASK: route}


def list_reading_routes(reading: _Handler | None, join: Join) -> dict[str, Route]:
    """Build the route of the task that reads an uploaded price list, in many model calls."""
    if reading is None:
        return {}
    route = _route(reading, join, deadline=timedelta(hours=1), is_background=True, max_at_once=4)
    return {tasks.LIST_READING_TASK: route}


def bank_line_routes(lines: BankLineService) -> dict[str, Route]:
    """Build the route of the task that matches bank lines."""
    return {tasks.BANK_MATCH_TASK: Route(handle=lines.handle)}


def spare_routes(review: _Handler, ai_tests: _Handler | None, join: Join) -> dict[str, Route]:
    """Build the routes for which no customer waits. They get few of the background slots."""
    routes = {tasks.REVIEW_TASK: _route(review, join, is_background=True, max_at_once=4)}
    if ai_tests:
        routes[tasks.AI_TESTS_TASK] = _route(
            ai_tests, join, deadline=_AI_TEST_DEADLINE, is_background=True, max_at_once=2
        )
    return routes


def _route(handler: _Handler, join: Join, **options: Any) -> Route:
    """Build a route whose clean-up joins the transaction that gives the task up."""

    async def give_up(tx: Transaction, claim: Claim, code: str) -> None:
        uow = join(tx)
        await handler.give_up(uow, claim, code)
        await uow.flush()

    return Route(handle=handler.handle, give_up=give_up, **options)
