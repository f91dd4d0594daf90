"""An order's notice: messages that code writes from orders, and can write again to check them."""

import json
from collections.abc import Sequence
from dataclasses import asdict, dataclass
from hashlib import sha256
from uuid import UUID

from commerce_agent.application.ports.conversations.notification_store import (
    NotificationRecord,
    NotificationSource,
)
from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.value_objects.ids import ReplyId
from shared.kernel.ids import new_id


@dataclass(frozen=True, slots=True)
class CustomerNotification:
    """The messages of a notice, written from the current state of its orders."""

    source: NotificationSource
    parts: Sequence[MessagePart]
    has_instructions: bool
    """It says how to pay."""

    @property
    def record(self) -> NotificationRecord:
        content = json.dumps([asdict(part) for part in self.parts], sort_keys=True)
        digest = sha256(content.encode()).hexdigest()
        return NotificationRecord(
            source=self.source, digest=digest, has_instructions=self.has_instructions
        )


async def queue_notification(
    uow: UnitOfWork,
    conversation: Conversation,
    notification: CustomerNotification,
    *,
    reply_id: ReplyId | None = None,
    author: str | None = None,
    activity_id: UUID | None = None,
) -> None:
    """Queue a notice. The caller holds the locks of the conversation and the orders."""
    reply_id = reply_id or ReplyId(new_id())
    await uow.sends.add(
        conversation,
        notification.parts,
        kind=SendKind.NOTICE,
        reply_id=reply_id,
        author=author,
        activity_id=activity_id,
    )
    await uow.order_notifications.record(reply_id, notification.record)
