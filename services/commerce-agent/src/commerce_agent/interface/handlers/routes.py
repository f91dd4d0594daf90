"""Task routing: the handler of each task kind, and its clean-up when the task is given up."""

from collections.abc import Awaitable, Callable
from datetime import timedelta
from typing import Final, TypeAlias

from commerce_agent.application.handlers.wa_message_handler import WAMessageHandler
from commerce_agent.application.ports.webhooks import EventFanOut
from commerce_agent.application.services.broadcasts.runner import BroadcastRunner
from commerce_agent.application.services.conversations.inbox_service import InboxService
from commerce_agent.application.services.conversations.order_follow_up import OrderFollowUp
from commerce_agent.application.services.follow_ups.dispatcher import FollowUpDispatcher
from commerce_agent.application.services.inbound.attachments import AttachmentDownloader
from commerce_agent.application.services.inbound.history_backfill import HistoryBackfillService
from commerce_agent.application.services.inbound.voice_notes import VoiceNoteTranscription
from commerce_agent.application.services.knowledge.documents import DocumentImport
from commerce_agent.application.services.knowledge.search import EmbeddingUpdate
from commerce_agent.application.services.notifications.orders import OrderNotifier
from commerce_agent.application.services.orders.reservation_expiry import ReservationExpiry
from commerce_agent.application.services.payments.delayed_instructions import DelayedInstructions
from commerce_agent.application.services.payments.reconciliation_service import (
    ReconciliationService,
)
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.services.payments.webhooks import PaymentWebhookHandler
from commerce_agent.application.services.shipments.status_sync import ShipmentSync
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.application.services.turns.turn_service import TurnService
from commerce_agent.application.services.webhooks import CallbackService
from commerce_agent.application.tasks import (
    BROADCAST_TASK,
    CHECK_TASK,
    CLOCK_TASK,
    DISPATCH_ALERTS_TASK,
    DUE_FOLLOW_UP_TASK,
    EMAIL_TASK,
    EMBED_TASK,
    EXPIRE_TASK,
    FOLLOW_UP_TASK,
    INSTRUCTIONS_TASK,
    MEDIA_TASK,
    NOTIFICATION_TASK,
    READ_TASK,
    RECONCILE_TASK,
    REMOVAL_TASK,
    REPAIR_TASK,
    SEND_ALERT_TASK,
    SHIPMENT_TASK,
    TICKET_TASK,
    TRANSCRIPTION_TASK,
    TURN_TASK,
)
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.value_objects.payments import PaymentProvider
from shared.jobs import CALLBACK, DISPATCH_EVENTS
from shared.messaging.port import Claim, GiveUp, Handle, Route
from shared.persistence.unit_of_work import Transaction

INBOX_TASK: Final = "inbox.waha"
CLOUD_INBOX_TASK: Final = "inbox.whatsapp_cloud"
_TURN_MARGIN: Final = timedelta(seconds=90)
"""Added to the turn's own deadline, which fires first, so the task's deadline only ends a hang."""
_FILE_DEADLINE: Final = timedelta(minutes=2)
"""Enough for three slow WAHA requests, or for one transcription."""
_READ_DEADLINE: Final = timedelta(minutes=20)
"""Includes the wait for an extraction process. The download and the extraction have own limits."""

Join: TypeAlias = Callable[[Transaction], UnitOfWork]
"""Opens a unit of work inside a transaction that the caller commits."""
_GiveUp: TypeAlias = Callable[[UnitOfWork, Claim, str], Awaitable[None]]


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
    notices: OrderNotifier,
    join: Join,
    follow_up: OrderFollowUp | None = None,
    documents: DocumentImport | None = None,
    embeddings: EmbeddingUpdate | None = None,
    turn_deadline: timedelta = timedelta(seconds=90),
    voice: VoiceNoteTranscription | None = None,
    instructions: DelayedInstructions | None = None,
) -> dict[str, Route]:
    """Build the commerce agent's routes, by task kind."""
    follow_up = follow_up or OrderFollowUp(notices.uow, notices.announcements)
    due_follow_ups = FollowUpDispatcher(notices.uow, notices.announcements)
    return {
        **dict.fromkeys(
            (INBOX_TASK, CLOUD_INBOX_TASK),
            Route(handle=messages.handle, give_up=_joined(join, messages.give_up)),
        ),
        MEDIA_TASK: Route(
            handle=files.handle, give_up=_joined(join, files.give_up), deadline=_FILE_DEADLINE
        ),
        REMOVAL_TASK: Route(handle=files.remove),
        TURN_TASK: Route(
            handle=turns.handle,
            give_up=_joined(join, turns.give_up),
            deadline=turn_deadline + _TURN_MARGIN,
        ),
        REPAIR_TASK: Route(handle=repair.handle),
        EXPIRE_TASK: Route(handle=holds.handle, give_up=_joined(join, holds.give_up)),
        CHECK_TASK: Route(handle=payments.handle, give_up=_joined(join, payments.give_up)),
        **(
            {
                INSTRUCTIONS_TASK: Route(
                    handle=instructions.handle, give_up=_joined(join, instructions.give_up)
                )
            }
            if instructions
            else {}
        ),
        RECONCILE_TASK: Route(handle=reconciliation.handle),
        **{
            f"inbox.{provider}": Route(
                handle=payment_news.handle, give_up=_joined(join, payment_news.give_up)
            )
            for provider in PaymentProvider
        },
        TICKET_TASK: Route(handle=tickets.handle),
        CLOCK_TASK: Route(handle=inbox.handle),
        NOTIFICATION_TASK: Route(handle=notices.handle),
        FOLLOW_UP_TASK: Route(handle=follow_up.handle),
        DUE_FOLLOW_UP_TASK: Route(
            handle=due_follow_ups.handle, give_up=_joined(join, due_follow_ups.give_up)
        ),
        DISPATCH_EVENTS: Route(handle=news.handle),
        CALLBACK: Route(handle=callbacks.handle, give_up=callbacks.desk.give_up),
        **(
            {
                READ_TASK: Route(
                    handle=documents.handle,
                    give_up=_joined(join, documents.give_up),
                    deadline=_READ_DEADLINE,
                    is_background=True,
                )
            }
            if documents
            else {}
        ),
        **({EMBED_TASK: Route(handle=embeddings.handle)} if embeddings else {}),
        **(
            {
                TRANSCRIPTION_TASK: Route(
                    handle=voice.handle,
                    give_up=_joined(join, voice.give_up),
                    deadline=_FILE_DEADLINE,
                )
            }
            if voice
            else {}
        ),
    }


def staff_routes(*, dispatch: Handle, alert: Handle, email: Handle) -> dict[str, Route]:
    """Build the routes of the tasks that reach a shop's members."""
    return {
        DISPATCH_ALERTS_TASK: Route(handle=dispatch),
        SEND_ALERT_TASK: Route(handle=alert),
        EMAIL_TASK: Route(handle=email),
    }


def broadcast_routes(runner: BroadcastRunner, join: Join) -> dict[str, Route]:
    """Build the route of the task that advances a broadcast."""
    return {BROADCAST_TASK: Route(handle=runner.handle, give_up=_joined(join, runner.give_up))}


def shipment_routes(sync: ShipmentSync, join: Join) -> dict[str, Route]:
    """Build the route of the task that books, cancels and checks a shipment."""
    return {SHIPMENT_TASK: Route(handle=sync.handle, give_up=_joined(join, sync.give_up))}


def _joined(join: Join, step: _GiveUp) -> GiveUp:
    async def give_up(tx: Transaction, claim: Claim, code: str) -> None:
        uow = join(tx)
        await step(uow, claim, code)
        await uow.flush()

    return give_up
