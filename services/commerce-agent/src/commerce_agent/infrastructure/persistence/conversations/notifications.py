"""SQL storage for order notices. The messenger reads only the ``orders`` of ``sends.notice``."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any
from uuid import UUID

from sqlalchemy import ColumnElement, Row, delete, func, literal, select, update
from sqlalchemy.dialects.postgresql import aggregate_order_by

from commerce_agent.application.ports.conversations.notification_store import (
    NotificationRecord,
    NotificationSource,
    NotificationSubject,
    WaitingNotification,
)
from commerce_agent.application.tasks import NOTIFICATION_TASK
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.value_objects.ids import OrderId, ReplyId
from commerce_agent.infrastructure.persistence.conversations.outbound_messages import (
    OUTDATED,
    send_task,
)
from commerce_agent.infrastructure.persistence.orders.tables import orders
from shared.channels.send_events import SendCancelled, SendEvent, SendFailed
from shared.kernel.ids import ConversationId
from shared.kernel.tasks import Queue
from shared.persistence.tables import queue_messages, sends
from shared.persistence.unit_of_work import Transaction


class SqlNotificationStore:
    """SQL implementation of `NotificationStore`."""

    def __init__(self, tx: Transaction) -> None:
        self._tx = tx
        self._is_waiting = (sends.c.tenant_id == tx.tenant_id) & (sends.c.state == "pending")

    async def record(self, reply_id: ReplyId, record: NotificationRecord) -> None:
        stored = await self._to_json(record)
        statement = update(sends).where(self._is_waiting, sends.c.reply_id == reply_id)
        await self._tx.connection.execute(statement.values(notice=stored))

    async def waiting(self, conversation_id: ConversationId) -> list[WaitingNotification]:
        query = (
            select(*sends.c["reply_id", "author", "created_at", "activity_id", "notice"])
            .where(self._is_waiting, _is_notification_in(conversation_id))
            .order_by(sends.c.seq)
        )
        by_reply = {row.reply_id: row for row in await self._tx.connection.execute(query)}
        return [
            WaitingNotification(
                reply_id=row.reply_id,
                author=row.author,
                queued_at=row.created_at,
                activity_id=row.activity_id,
                record=_from_json(row.notice),
            )
            for row in by_reply.values()
        ]

    async def unchecked_replies(self, conversation_id: ConversationId) -> dict[ReplyId, str]:
        text = func.string_agg(sends.c.body, aggregate_order_by(literal("\n\n"), sends.c.seq))
        query = (
            select(sends.c.reply_id, text.label("text"))
            .where(self._is_waiting, sends.c.conversation_id == conversation_id)
            .where(sends.c.kind == "ai", sends.c.notice.is_(None))
            .group_by(sends.c.reply_id)
            .having(func.count(sends.c.question) == 0, func.count(sends.c.choices) == 0)
        )
        return {row.reply_id: row.text for row in await self._tx.connection.execute(query)}

    async def release(self, notification: WaitingNotification) -> None:
        stored = await self._to_json(notification.record)
        which = sends.c.reply_id == notification.reply_id
        await self._change(
            which, notice=stored, checked_at=func.platform_now(), released_by=PLATFORM
        )

    async def drop(self, notification: WaitingNotification) -> bool:
        which = sends.c.reply_id == notification.reply_id
        return await self._end(which, "cancelled", SendCancelled, OUTDATED)

    async def drop_caused_by(self, activity_id: UUID, *, except_for: Collection[OrderId]) -> None:
        kept = [str(order_id) for order_id in except_for]

        # Tasks first: a worker that has one either loses its claim, or has queued its messages.
        tasks = delete(queue_messages).filter_by(
            tenant_id=self._tx.tenant_id, queue=Queue.CRM_TASKS, kind=NOTIFICATION_TASK
        )
        await self._tx.connection.execute(
            tasks.where(
                queue_messages.c.payload["activity_id"].astext == str(activity_id),
                func.split_part(queue_messages.c.key, " ", 2).not_in(kept),
            )
        )

        which = sends.c.activity_id == activity_id
        if kept:
            which &= sends.c.notice[("orders", 0, "id")].astext.not_in(kept)
        await self._end(which, "cancelled", SendCancelled, OUTDATED)

    async def fail(self, conversation_id: ConversationId, code: str) -> bool:
        return await self._end(_is_notification_in(conversation_id), "failed", SendFailed, code)

    async def _end(
        self, which: ColumnElement[bool], state: str, event: type[SendEvent], code: str
    ) -> bool:
        """End waiting messages, each with its event. Returns whether there were any."""
        ended = await self._change(
            which, state=state, error_code=code, ended_at=func.platform_now()
        )
        for row in ended:
            self._tx.record(
                event(
                    tenant_id=row.tenant_id,
                    occurred_at=row.ended_at,
                    send_id=row.id,
                    conversation_id=row.conversation_id,
                    channel_id=row.channel_id,
                    kind=row.kind,
                    error_code=code,
                )
            )
        return bool(ended)

    async def _change(self, which: ColumnElement[bool], **values: Any) -> Sequence[Row[Any]]:
        """Change waiting messages, wake their tasks and return them."""
        statement = update(sends).where(self._is_waiting, which).values(**values).returning(sends)
        changed = list(await self._tx.connection.execute(statement))
        for row in changed:
            await self._tx.enqueue(send_task(row.id, row.conversation_id, row.seq))
        return changed

    async def _to_json(self, record: NotificationRecord) -> dict[str, Any]:
        source = record.source
        query = select(orders.c.id, orders.c.version).where(
            orders.c.tenant_id == self._tx.tenant_id, orders.c.id.in_(source.order_ids)
        )
        versions = {row.id: row.version for row in await self._tx.connection.execute(query)}
        return {
            "subject": source.subject.value,
            "orders": [
                {"id": str(order_id), "version": versions.get(order_id)}
                for order_id in source.order_ids
            ],
            "details": dict(source.details),
            "digest": record.digest,
            "has_instructions": record.has_instructions,
        }


def _is_notification_in(conversation_id: ConversationId) -> ColumnElement[bool]:
    return (sends.c.conversation_id == conversation_id) & sends.c.notice.is_not(None)


def _from_json(stored: Mapping[str, Any]) -> NotificationRecord:
    order_ids = tuple(OrderId(UUID(order["id"])) for order in stored["orders"])
    return NotificationRecord(
        source=NotificationSource(
            NotificationSubject(stored["subject"]), order_ids, stored["details"]
        ),
        digest=stored["digest"],
        has_instructions=stored["has_instructions"],
    )
