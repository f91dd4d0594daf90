"""RabbitMQ topology: queue names, queue arguments and the wake-up message.

Each work queue is a durable quorum queue with a delivery limit and a bounded dead-letter queue for
inspection. Five TTL queues, one per delay tier, dead-letter into the work queue. All of them may be
deleted at any time, because the tasks are in PostgreSQL.
"""

from dataclasses import dataclass
from datetime import timedelta
from uuid import UUID

from aio_pika import DeliveryMode, Message
from aio_pika.abc import AbstractChannel, AbstractQueue, HeadersType

from shared.config.settings import QueueSettings
from shared.kernel.ids import TenantId
from shared.kernel.json_codec import decode_json, encode_json
from shared.kernel.tasks import Queue
from shared.messaging.delays import DELAY_TIERS

DELIVERY_LIMIT = 20
"""Set explicitly because RabbitMQ before 4.0 has no default.

A message is redelivered only when a consumer disconnects without acknowledging it. A task's
attempts are counted in its row.
"""

_MAX_DEAD_LETTERS = 10_000
BROKER_TIMEOUT_SECONDS = 5.0
"""Timeout for every broker operation."""


def queue_name(settings: QueueSettings, queue: Queue) -> str:
    """Return the queue's name in RabbitMQ."""
    return {
        Queue.AI_TASKS: settings.rabbitmq_task_queue,
        Queue.CRM_TASKS: settings.rabbitmq_crm_queue,
        Queue.WA_MESSAGES: settings.rabbitmq_wa_queue,
    }[queue]


def dead_letter_queue_name(name: str) -> str:
    return f"{name}.dead"


def delay_queue_name(name: str, step: timedelta) -> str:
    return f"{name}.delay.{int(step.total_seconds())}s"


async def declare(channel: AbstractChannel, name: str, *, passive: bool = False) -> AbstractQueue:
    """Declare a work queue with its dead-letter and delay queues. Idempotent.

    With ``passive``, a missing work queue is not created, and the broker closes the channel.
    """
    bounded: HeadersType = {"x-max-length": _MAX_DEAD_LETTERS, "x-overflow": "drop-head"}
    await _declare_quorum(channel, dead_letter_queue_name(name), bounded)
    for step in DELAY_TIERS:
        ttl: HeadersType = {"x-message-ttl": int(step.total_seconds() * 1000)}
        await _declare_quorum(channel, delay_queue_name(name, step), ttl | _dead_letter_to(name))
    if passive:
        return await channel.declare_queue(name, passive=True, timeout=BROKER_TIMEOUT_SECONDS)
    limited: HeadersType = {"x-delivery-limit": DELIVERY_LIMIT}
    return await _declare_quorum(
        channel, name, limited | _dead_letter_to(dead_letter_queue_name(name))
    )


def _dead_letter_to(name: str) -> HeadersType:
    return {"x-dead-letter-exchange": "", "x-dead-letter-routing-key": name}


async def _declare_quorum(
    channel: AbstractChannel, name: str, arguments: HeadersType
) -> AbstractQueue:
    kind: HeadersType = {"x-queue-type": "quorum"}
    return await channel.declare_queue(
        name, durable=True, arguments=kind | arguments, timeout=BROKER_TIMEOUT_SECONDS
    )


@dataclass(frozen=True, slots=True)
class WakeUpMessage:
    """Message announcing that a task exists. Losing or duplicating it affects only timing."""

    kind: str
    tenant_id: TenantId
    id: UUID
    v: int = 1

    def message(self, *, expires_in: timedelta | None = None) -> Message:
        """Build the AMQP message. ``expires_in`` shortens its stay in a delay queue."""
        ids = {"tenant_id": str(self.tenant_id), "id": str(self.id)}
        return Message(
            encode_json({"v": self.v, "kind": self.kind} | ids),
            content_type="application/json",
            delivery_mode=DeliveryMode.PERSISTENT,
            expiration=expires_in,
        )


def row_id(body: bytes) -> UUID | None:
    """Return the task id in a message, or ``None`` if it is not a wake-up message."""
    try:
        return UUID(decode_json(body)["id"])
    except KeyError, TypeError, ValueError, AttributeError:
        return None
