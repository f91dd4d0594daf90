"""The commerce agent's queue tasks. Their handlers are in ``services``.

An e-mail's task is encrypted, because it can hold a password link.
"""

from base64 import b64decode, b64encode
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field, replace
from datetime import date, datetime, timedelta
from typing import Any, Final, Protocol
from uuid import UUID

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.events.order_events import (
    OrderEvent,
    OrderPaid,
    OrderPartPaid,
    OrderTrackingSet,
)
from commerce_agent.domain.events.payment_events import PaymentReceived, PaymentRefunded
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.value_objects.alert import AlertKind
from commerce_agent.domain.value_objects.catalogue.shown import SHOWS
from commerce_agent.domain.value_objects.ids import BroadcastId, KnowledgeId, MessageId, UserId
from shared.channels.attention import Attention
from shared.channels.quotes import QUOTED_MEDIA
from shared.kernel.audit_actor import current_actor
from shared.kernel.ids import ChannelId, ConversationId, new_id
from shared.kernel.json_codec import decode_json, encode_json
from shared.kernel.money import Money
from shared.kernel.tasks import Claim, Queue, Task
from shared.persistence.mapping import from_stored, to_stored
from shared.security.crypto import TenantCipher


def _task(kind: str, key: UUID | str, **options: Any) -> Task:
    return Task(queue=Queue.CRM_TASKS, kind=kind, key=str(key), **options)


TURN_TASK: Final = "conversation.turn"


def turn_task(conversation_id: ConversationId, *, available_at: datetime | None = None) -> Task:
    """Build the task that runs a conversation's turn, now or at ``available_at``.

    Enqueuing it again raises the generation of the same row, so a worker that is just finishing
    does not delete it.
    """
    return _task(TURN_TASK, conversation_id, available_at=available_at)


CLOCK_TASK: Final = "conversation.clock"


def timer_task(conversation_id: ConversationId) -> Task:
    """Build the task that the sweep enqueues when a conversation's timer is due."""
    return _task(CLOCK_TASK, conversation_id)


MODEL_CHECK_TASK: Final = "model.check"


def model_check_task(role: str) -> Task:
    """Build the task that the sweep enqueues when the check of a shop's model is due."""
    return _task(MODEL_CHECK_TASK, role)


LIST_READING_TASK: Final = "import.read"


def list_reading_task(run_id: UUID) -> Task:
    """Build the task that reads an uploaded price list."""
    return _task(LIST_READING_TASK, run_id)


FORGET_TASK: Final = "conversation.forget"


def forget_task(conversation_id: ConversationId) -> Task:
    return _task(FORGET_TASK, conversation_id, priority=-1)


UNCACHE_TASK: Final = "conversation.uncache"


async def uncache(uow: UnitOfWork, deleted: Conversation) -> None:
    """Have a deleted conversation's history removed from the cache, after the commit."""
    if deleted.lease_epoch:  # only a turn caches it
        await uow.tx.enqueue(_task(UNCACHE_TASK, deleted.id))


REVIEW_TASK: Final = "conversation.review"


def review_task(conversation_id: ConversationId) -> Task:
    return _task(REVIEW_TASK, conversation_id, priority=-1)


READING_TASK: Final = "conversation.reading"


def reading_task(
    conversation_id: ConversationId,
    at: datetime | None = None,
    *,
    must_reply: bool = False,
    drafts_reply: bool = True,
    model_works: bool = False,
    is_requested: bool = False,
) -> Task:
    """Build the task in which the agent reads a chat for proposals, now or at ``at``.

    ``model_works`` marks the retry of a failed reading after the model has answered elsewhere.
    A reading that somebody waits for goes before those that are merely due, in every shop. One
    that ``is_requested`` also passes them in the line for the model.
    """
    return _task(
        READING_TASK,
        conversation_id,
        payload={
            "must_reply": must_reply,
            "drafts_reply": drafts_reply,
            "model_works": model_works,
            "is_requested": is_requested,
        },
        available_at=at,
        priority=1 if must_reply else 0 if is_requested or drafts_reply else -1,
    )


MEDIA_TASK: Final = "message.file"
REMOVAL_TASK: Final = "file.remove"
TRANSCRIPTION_TASK: Final = "message.transcribe"
MATCH_TASK: Final = "message.match"


async def schedule_download(
    uow: UnitOfWork, message_id: MessageId, content: Mapping[str, Any]
) -> None:
    """Enqueue the download of a message's attachment or of the image that it quotes, if any.

    It has high priority because WAHA keeps files only for minutes.
    """
    if "media" in content or QUOTED_MEDIA in content:
        task = _task(MEDIA_TASK, message_id, priority=5)
        await uow.tx.enqueue(task)


async def schedule_transcription(uow: UnitOfWork, message_id: MessageId) -> None:
    """Mark a downloaded voice note as being transcribed, and enqueue the task that does it."""
    await uow.messages.save_transcript(message_id, {"pending": True})
    task = _task(TRANSCRIPTION_TASK, message_id, priority=5)
    await uow.tx.enqueue(task)


async def schedule_matching(uow: UnitOfWork, message_id: MessageId) -> None:
    """Mark a message's image as being compared with the catalogue, and enqueue that task."""
    await uow.messages.add_content(message_id, {SHOWS: {"pending": True}})
    await uow.tx.enqueue(_task(MATCH_TASK, message_id))


def removal_task(path: str) -> Task:
    """Build the idempotent task that deletes an attachment which nothing references any more."""
    return _task(REMOVAL_TASK, path, priority=-1)


REPAIR_TASK: Final = "channel.repair"


def repair_task(channel_id: ChannelId, *, delay: timedelta = timedelta(0)) -> Task:
    return _task(REPAIR_TASK, channel_id, delay=delay)


EARLIER_TASK: Final = "conversation.earlier"


def earlier_task(conversation_id: ConversationId, at: datetime | None = None) -> Task:
    """Build the task that loads a chat's earlier messages: now for its first turn, or ``at``."""
    return _task(EARLIER_TASK, conversation_id, available_at=at, priority=-1 if at else 0)


SESSION_CHECK_TASK: Final = "session.check"


def session_check_task(channel_id: ChannelId, *, delay: timedelta = timedelta(0)) -> Task:
    return _task(SESSION_CHECK_TASK, channel_id, delay=delay)


EXPIRE_TASK: Final = "order.expire"
NOTIFICATION_TASK: Final = "order.notice"
FOLLOW_UP_TASK: Final = "order.follow_up"
FOLLOW_UP_DELAY: Final = timedelta(seconds=3)
RESTORE_REVIEW_DELAY: Final = timedelta(minutes=5)
"""The delay of a task that waits for the review of a restore."""


class ExpiringOrder(Protocol):
    """An order, or the columns of its row that the sweep reads."""

    @property
    def id(self) -> UUID: ...

    @property
    def expires_at(self) -> datetime | None: ...


def expiry_task(order: ExpiringOrder) -> Task:
    return _task(EXPIRE_TASK, order.id, available_at=order.expires_at)


def follow_up_task(conversation_id: UUID) -> Task:
    return _task(FOLLOW_UP_TASK, conversation_id, delay=FOLLOW_UP_DELAY)


DEAL_TASK: Final = "order.deal"


def deal_task(order_id: UUID) -> Task:
    """Build the task that tells staff of a basket's deal, or its customer of the price."""
    return _task(DEAL_TASK, order_id)


def deal_follow_up(event: OrderEvent) -> Task:
    return deal_task(event.order_id)


def notification_task(
    occasion: NotificationKind, order_id: UUID, *, at: datetime | None = None
) -> Task:
    """Build the task. One that is due now is news of the current request, whose undo drops it."""
    activity_id = current_actor().request_id if at is None else None
    return _task(
        NOTIFICATION_TASK,
        f"{occasion} {order_id}",
        payload={"activity_id": str(activity_id)} if activity_id else {},
        available_at=at,
    )


def status_notification(event: OrderEvent) -> Task:
    """Build the notification that has the event's name."""
    return notification_task(NotificationKind(event.name), event.order_id)


def paid_notification(event: OrderPaid) -> Task | None:
    # After a correction no money came, and the corrected summary says that the order is paid.
    return None if event.is_correction or event.at_counter else status_notification(event)


def tracking_notification(event: OrderTrackingSet) -> Task | None:
    task = notification_task(NotificationKind.TRACKING_SET, event.order_id)
    return task if event.is_shipped else None


def proof_rejected_notification(event: OrderEvent) -> Task:
    return _repeatable_task(NotificationKind.PROOF_REJECTED, event)


def rest_due_notification(event: OrderEvent) -> Task:
    return _repeatable_task(NotificationKind.REST_DUE, event)


def part_paid_notification(event: OrderPartPaid) -> Task | None:
    if event.is_carried:
        return None
    part = Money(event.amount, event.currency)  # one transaction can apply several receipts
    return _money_task(NotificationKind.PART_PAID, event.order_id, str(new_id()), part)


def refund_notification(event: PaymentRefunded) -> Task:
    return _payment_notification_task(NotificationKind.REFUNDED, event)


def unmatched_payment_notification(event: PaymentReceived) -> Task | None:
    if event.applied or event.is_correction:
        return None
    return _payment_notification_task(NotificationKind.UNMATCHED, event)


def correction_task(order_id: UUID, surplus: Money, lapsed: Money) -> Task:
    """Build the task that sends a corrected order's summary, surplus and lapsed discount."""
    task = _money_task(NotificationKind.CORRECTED, order_id, str(new_id()), surplus)
    return replace(task, payload={**task.payload, "lapsed": lapsed.amount})


def reversal_task(order_id: UUID, payment_id: UUID, amount: Money) -> Task:
    """Build the task that tells a customer that staff took back a recorded payment."""
    return _money_task(NotificationKind.PAYMENT_REVERSED, order_id, str(payment_id), amount)


def _repeatable_task(occasion: NotificationKind, event: OrderEvent) -> Task:
    """Build a task keyed by time, because an order can have several such events."""
    task = notification_task(occasion, event.order_id)
    return replace(task, key=f"{task.key} {event.occurred_at.isoformat()}")


def _payment_notification_task(
    occasion: NotificationKind, event: PaymentReceived | PaymentRefunded
) -> Task:
    """Build a task keyed by payment and time, because an order can have several such events."""
    occurrence = f"{event.payment_id} {event.occurred_at.isoformat()}"
    return _money_task(occasion, event.order_id, occurrence, Money(event.amount, event.currency))


def _money_task(occasion: NotificationKind, order_id: UUID, occurrence: str, money: Money) -> Task:
    task = notification_task(occasion, order_id)
    payload = {**task.payload, "amount": money.amount, "currency": money.currency}
    return replace(task, key=f"{task.key} {occurrence}", payload=payload)


CHECK_TASK: Final = "payment.check"
INSTRUCTIONS_TASK: Final = "payment.instructions"
RECONCILE_TASK: Final = "payments.reconcile"


def check_task(payment_id: UUID, at: datetime | None = None) -> Task:
    """Build the task that checks a payment with its provider, now or at ``at``."""
    return _task(CHECK_TASK, payment_id, available_at=at)


def instructions_task(order_id: UUID) -> Task:
    """Build the task that tells a customer how to pay once the provider's outage is over."""
    return _task(INSTRUCTIONS_TASK, order_id)


def reconcile_task(day: date) -> Task:
    """Build the task that reconciles one day's payments with their providers."""
    return _task(RECONCILE_TASK, day.isoformat())


BANK_MATCH_TASK: Final = "bank_lines.match"


def bank_match_task() -> Task:
    """Build the task that matches a shop's new bank lines, if their reading does not get to it."""
    return _task(BANK_MATCH_TASK, "new", delay=timedelta(minutes=1))


def bank_candidates_task() -> Task:
    """Build the task that searches a shop's open credits again. Several orders share one."""
    return _task(BANK_MATCH_TASK, "candidates", delay=timedelta(seconds=10))


def qris_settlement_task() -> Task:
    """Build the task that matches a shop's QRIS settlements with its new receipts."""
    return _task(BANK_MATCH_TASK, "qris")


FEED_POLL_TASK: Final = "bank_feed.poll"
FEED_LINES_TASK: Final = "bank_feed.lines"


def feed_poll_task() -> Task:
    """Build the task, one per shop, that fetches the lines of its bank feed."""
    return _task(FEED_POLL_TASK, "all")


def feed_lines_task(reading: Mapping[str, Any]) -> Task:
    """Build the task that stores the lines of a bank feed's webhook."""
    return _task(FEED_LINES_TASK, new_id(), payload=reading)


SHIPMENT_TASK: Final = "shipment.sync"


def shipment_task(shipment_id: UUID, at: datetime | None = None) -> Task:
    """Build the task that books, cancels or checks a shipment, now or at ``at``."""
    return _task(SHIPMENT_TASK, shipment_id, available_at=at)


TICKET_TASK: Final = "ticket.clock"


def clock_task(ticket_id: UUID, at: datetime) -> Task:
    return _task(TICKET_TASK, ticket_id, available_at=at)


DUE_FOLLOW_UP_TASK: Final = "follow_up.due"


def due_follow_up_task(follow_up_id: UUID) -> Task:
    """Build the task. Its low priority lets customers' messages be stored and answered first.

    Build the task that the sweep enqueues when a follow-up is due or its product is back.
    """
    return _task(DUE_FOLLOW_UP_TASK, follow_up_id, priority=-1)


BROADCAST_TASK: Final = "broadcast.advance"


def broadcast_task(broadcast_id: BroadcastId, available_at: datetime | None = None) -> Task:
    """Build a broadcast's only task. Customers' messages and turns go before it."""
    return _task(BROADCAST_TASK, broadcast_id, available_at=available_at, priority=-1)


READ_TASK: Final = "knowledge.read"
EMBED_TASK: Final = "search.embed"


def read_task(entry_id: KnowledgeId) -> Task:
    """Build the task that extracts the text of an entry's file or page."""
    return _task(READ_TASK, entry_id, priority=-1)


def embed_task() -> Task:
    """Build the task, one per shop, that embeds whatever has no current embedding."""
    return _task(EMBED_TASK, "all", priority=-1)


AI_TESTS_TASK: Final = "ai_tests.play"


def ai_tests_task() -> Task:
    """Build the task, one per shop, that plays the next test of its oldest unfinished run."""
    return _task(AI_TESTS_TASK, "all", priority=-1)


INDEX_IMAGES_TASK: Final = "catalogue.index_images"


def index_images_task() -> Task:
    """Build the task, one per shop, that keeps the features of its product photos current."""
    return _task(INDEX_IMAGES_TASK, "all", priority=-1)


TEMPLATE_SYNC_TASK: Final = "whatsapp_templates.sync"


def template_sync_task(channel_id: ChannelId, at: datetime | None = None) -> Task:
    """Build the task that fetches a number's templates, now or at ``at``."""
    return _task(TEMPLATE_SYNC_TASK, channel_id, available_at=at)


NUMBER_CHECK_TASK: Final = "channel.check"


def number_check_task(channel_id: ChannelId) -> Task:
    return _task(NUMBER_CHECK_TASK, channel_id)


DISPATCH_ALERTS_TASK: Final = "alert.dispatch"
SEND_ALERT_TASK: Final = "alert.send"


def dispatch_alerts_task() -> Task:
    return _task(DISPATCH_ALERTS_TASK, "events")


@dataclass(frozen=True, slots=True, kw_only=True)
class WorkAlert:
    """What an alert says about an item of open work."""

    kind: str
    is_overdue: bool
    is_summary: bool
    """True if it stands for several items of the kind."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Alert:
    """One alert for one device. It holds ids only; the text is written when it is sent."""

    kind: AlertKind | None
    """``None`` for a test."""
    subject_id: UUID
    """The conversation, order, channel or item of open work."""
    member_id: UserId
    device_id: UUID | None
    """``None`` for the member's WhatsApp number."""
    actor: str = ""
    reason: Attention | None = None
    """Why a chat needs a person, unless it was handed over."""
    work: WorkAlert | None = None
    correction_id: UUID | None = None
    """The event of a customer's correction, of which those who get ``kind`` are told."""

    def task(self, event_id: UUID) -> Task:
        payload = to_stored(Alert, self, with_defaults=True)
        # An order's next correction replaces the alert that still waits.
        cause = f"corrected {self.subject_id}" if self.correction_id else event_id
        key = f"{cause} {self.device_id or self.member_id}"
        return _task(SEND_ALERT_TASK, key, payload=payload)

    @classmethod
    def of(cls, claim: Claim) -> Alert:
        return from_stored(Alert, claim.payload)


EMAIL_TASK: Final = "email.send"


@dataclass(frozen=True, slots=True, kw_only=True)
class Email:
    """A plain-text e-mail."""

    to: str
    subject: str
    text: str = field(repr=False)


def email_task(email: Email, cipher: TenantCipher) -> Task:
    key = new_id()
    content = encode_json(asdict(email)).decode()
    ciphertext = cipher.encrypt(content, table="queue_messages", column="payload", row=key)
    payload = {"sealed": b64encode(ciphertext).decode()}
    return _task(EMAIL_TASK, key, payload=payload)


def email_of(claim: Claim, cipher: TenantCipher) -> Email:
    ciphertext = b64decode(claim.payload["sealed"])
    content = cipher.decrypt(
        ciphertext, table="queue_messages", column="payload", row=UUID(claim.key)
    )
    return Email(**decode_json(content))
