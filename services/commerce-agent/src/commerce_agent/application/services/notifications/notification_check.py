"""The check of order notices that have waited, or whose order has changed, before they leave.

A notice is still true if writing it again gives the same messages. So the rules that decide what
is queued also decide what leaves.
"""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import TypeAlias
from uuid import UUID

from commerce_agent.application.ports.conversations.notification_store import (
    NotificationSubject,
    WaitingNotification,
)
from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.services.deadlines.outages import (
    add_lost_time_so_far,
    add_unannounced_time,
    is_waiting,
)
from commerce_agent.application.services.notifications.customer_notification import (
    CustomerNotification,
    queue_notification,
)
from commerce_agent.application.tasks import instructions_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from shared.channels.attention import Attention
from shared.kernel.ids import ConversationId
from shared.kernel.tasks import Claim

Writer: TypeAlias = Callable[
    [UnitOfWork, Conversation, WaitingNotification], Awaitable[CustomerNotification | None]
]
"""Writes a waiting notice as it would be now, or returns ``None`` if it is no longer due."""


@dataclass(frozen=True, slots=True)
class NotificationCheck:
    """Handles ``notice.check``, which the messenger enqueues for a conversation."""

    uow: UnitOfWorkFactory
    announcements: ChangeNotifier
    writers: Mapping[NotificationSubject, Writer]

    async def handle(self, claim: Claim) -> None:
        """Release, replace or drop each waiting notice. Raises `ClaimLost`."""
        conversation_id = ConversationId(UUID(claim.key))
        async with self.uow(claim.tenant_id) as uow:
            if conversation := await uow.conversations.find(conversation_id):
                await _check_all(uow, conversation, self.writers)
            await uow.commit_task(claim)
        await self.announcements.conversation_changed(claim.tenant_id, conversation_id)

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Fail notices that cannot be checked, and call staff. The caller commits."""
        conversation = await uow.conversations.find(ConversationId(UUID(claim.key)))
        if conversation is not None and await uow.order_notifications.fail(conversation.id, code):
            conversation.need_attention(Attention.NOT_DELIVERED, at=await uow.now())


async def _check_all(
    uow: UnitOfWork, conversation: Conversation, writers: Mapping[NotificationSubject, Writer]
) -> None:
    notices = await uow.order_notifications.waiting(conversation.id)
    channel = await uow.channels.get(conversation.channel_id)
    is_behind = is_waiting(channel.catch_up.heard_until, await uow.now())
    if is_behind and channel.unable_to_send_since is not None:
        return  # the messenger asks again
    await _move_deadlines(uow, notices, is_behind=is_behind)

    kept: list[CustomerNotification] = []
    is_requeuing = False
    for waiting in notices:
        write = writers[waiting.record.source.subject]
        notification = await write(uow, conversation, waiting)
        await _renew_closed_link(uow, waiting, notification)
        if notification is None or notification in kept:
            await uow.order_notifications.drop(waiting)
            continue
        kept.append(notification)

        # A replacement joins the end of the queue, so the later notices must follow it there.
        is_requeuing = is_requeuing or notification.record != waiting.record
        if not is_requeuing:
            await uow.order_notifications.release(waiting)
        elif await uow.order_notifications.drop(waiting):  # unless an undo was faster
            await queue_notification(
                uow,
                conversation,
                notification,
                reply_id=waiting.reply_id,
                author=waiting.author,
                activity_id=waiting.activity_id,
            )


async def _move_deadlines(
    uow: UnitOfWork, notices: Sequence[WaitingNotification], *, is_behind: bool
) -> None:
    """Add an outage's time now. To wait until the number has caught up would block the chat."""
    at = await uow.now()
    sources = [notification.record.source for notification in notices]
    confirmations = [
        source for source in sources if source.subject is NotificationSubject.CONFIRMATION
    ]
    for order_id in sorted({order_id for source in sources for order_id in source.order_ids}):
        order = await uow.orders.get(order_id)
        # Not at each check: in a long queue, every replacement would be outdated in its turn.
        if is_behind and (order.lost_time_added_at is None or order.is_overdue(at)):
            await add_lost_time_so_far(uow, order, at=at)
        if any(order_id in source.order_ids for source in confirmations):
            await add_unannounced_time(uow, order, at=at)
    await uow.flush()  # notices record the saved versions


async def _renew_closed_link(
    uow: UnitOfWork, waiting: WaitingNotification, notification: CustomerNotification | None
) -> None:
    """Ask for a new link or code if a notice has lost its own. That task checks the need."""
    source = waiting.record.source
    if notification is None:
        is_lost = source.subject is NotificationSubject.PAYMENT_LINK
    else:
        is_lost = waiting.record.has_instructions and not notification.has_instructions
    if not is_lost:
        return

    for order_id in source.order_ids:
        order = await uow.orders.get(order_id)
        if order.needs_link:
            await uow.tx.enqueue(instructions_task(order_id))
