"""SQL storage for outbound messages. The commerce agent inserts them; the messenger sends them."""

from collections.abc import Sequence
from dataclasses import asdict, replace
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from sqlalchemy import ColumnElement, func, or_, select, text, update
from sqlalchemy.dialects.postgresql import JSONB

from commerce_agent.application.ports.conversations.send_store import (
    EchoedSend,
    MessagePart,
    SendKind,
    UnannouncedOrder,
)
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import ContactIsPrivate
from commerce_agent.domain.value_objects.ids import ReplyId, TurnId
from commerce_agent.infrastructure.persistence.conversations import send_status_sql as status_sql
from shared.channels.capabilities import capabilities_of
from shared.channels.choices import Choices
from shared.channels.events import StatusEvent
from shared.kernel.audit_actor import current_actor
from shared.kernel.ids import ChannelId, ConversationId, SendId, new_id
from shared.kernel.tasks import Queue, Task
from shared.persistence.driver.prepared import Prepared
from shared.persistence.mapping import to_stored
from shared.persistence.tables import channels, sends
from shared.persistence.unit_of_work import Transaction

SEND_TASK = "send"
OUTDATED = "outdated"
"""The error code of a notice that was cancelled as no longer true."""

_UNPROMPTED_AND_WAITING = """
    e.tenant_id = :tenant AND e.conversation_id = :conversation AND e.state = 'pending'
    AND e.kind IN ('broadcast', 'follow_up') AND e.reply_id <> :reply
"""

_ADD = Prepared(
    f"""
    INSERT INTO sends (tenant_id, channel_id, conversation_id, kind, reply_id, turn_id, author,
                       owner_epoch, quiet_from, id, seq, body, media, reply_to, fallback, choices,
                       is_generated, question, activity_id)
    SELECT :tenant, :channel, :conversation, :kind, :reply, :turn, :author, :owner_epoch,
           :quiet_from, b.id, b.seq, b.body, b.media, b.reply_to, b.fallback, b.choices,
           b.is_generated, b.question, :activity
    FROM jsonb_to_recordset(:bubbles) AS b (
        id uuid, seq bigint, body text, media jsonb, reply_to text, fallback jsonb, choices jsonb,
        is_generated boolean, question jsonb)
    WHERE NOT is_private_chat(:tenant, :conversation)
    RETURNING created_at, EXISTS (SELECT FROM sends e WHERE {_UNPROMPTED_AND_WAITING}) AS is_held_up
    """,  # noqa: S608 - constants
    bubbles=JSONB,
)
_HOLDING_UP = text(f"SELECT id, seq FROM sends e WHERE {_UNPROMPTED_AND_WAITING}")  # noqa: S608

# The echo's id is always stored. The state becomes 'sent' only if no send call can still be
# running: the last claim's window has passed, or the message is queued for a resend.
_ECHO = """
    UPDATE sends SET
        echoed_id = coalesce(echoed_id, :native),
        native_id = CASE WHEN {over} THEN coalesce(native_id, :native) ELSE native_id END,
        ended_at = CASE WHEN {over} THEN platform_now() ELSE ended_at END,
        state = CASE WHEN {over} THEN 'sent' ELSE state END
    WHERE tenant_id = :tenant AND id = (
        SELECT id FROM sends WHERE tenant_id = :tenant AND {which} ORDER BY seq LIMIT 1 FOR UPDATE
    )
    RETURNING id, conversation_id
"""
_NO_CALL_RUNNING = """(
    (state IN ('sending', 'unknown') AND claimed_at < platform_now() - CAST(:window AS interval))
    OR (state = 'pending' AND resent)
)"""
_BY_ID = "channel_id = :channel AND :native IN (reserved_id, native_id, echoed_id)"
_BY_TEXT = r"""
    conversation_id = :conversation AND echoed_id IS NULL
    AND regexp_replace(btrim(body), '\s+', ' ', 'g')
      = regexp_replace(btrim(CAST(:text AS text)), '\s+', ' ', 'g')
    AND (
        state IN ('sending', 'unknown') OR (state = 'pending' AND resent)
        OR unknown_since > platform_now() - CAST(:memory AS interval)
        OR (state = 'sent' AND native_id IS NULL
            AND ended_at > platform_now() - CAST(:memory AS interval))
    )
"""
_ECHO_BY_ID = text(_ECHO.format(over=_NO_CALL_RUNNING, which=_BY_ID))
_ECHO_BY_TEXT = text(_ECHO.format(over=_NO_CALL_RUNNING, which=_BY_TEXT))
_WITHDRAW = text(
    """
    UPDATE sends SET state = 'cancelled', error_code = :code, ended_at = platform_now()
    WHERE tenant_id = :tenant AND reply_id = :reply AND kind = 'ai' AND state = 'pending'
      AND NOT EXISTS (SELECT FROM sends e WHERE e.tenant_id = sends.tenant_id
                      AND e.reply_id = sends.reply_id AND e.claim_no > 0)
    RETURNING id
    """
)
_UNANNOUNCED = text(
    """
    SELECT o.id, o.confirmed_at, naming.queued
    FROM orders o, LATERAL (
        SELECT count(*) FILTER (WHERE s.kind = 'ai' AND s.state = 'pending') AS queued,
               count(*) AS total
        FROM sends s
        WHERE s.tenant_id = o.tenant_id AND s.conversation_id = :conversation
          AND s.state <> 'cancelled' AND strpos(s.body, o.number) > 0
          AND (s.kind, s.error_code) IS DISTINCT FROM ('ai', 'too_old')) AS naming
    WHERE o.tenant_id = :tenant AND o.customer_id = :customer
      AND (o.status = 'confirmed' OR (o.status = 'paid' AND o.total = 0))
      AND naming.total = naming.queued
      AND EXISTS (SELECT FROM sends r WHERE r.tenant_id = o.tenant_id AND r.reply_id = o.asked_in
                  AND r.conversation_id = :conversation)
    ORDER BY o.confirmed_at
    """
)
_ASKS_OPEN_QUESTION = text(
    """
    SELECT true FROM sends s
    JOIN sends asking ON asking.tenant_id = s.tenant_id AND asking.reply_id = s.reply_id
    WHERE s.tenant_id = :tenant AND s.conversation_id = :conversation AND s.native_id = :native
      AND CASE asking.question ->> 'kind'
          WHEN 'recap' THEN CAST(asking.question ->> 'order_id' AS uuid) IN (
              SELECT id FROM orders
              WHERE tenant_id = :tenant AND customer_id = :customer AND status = 'draft')
          ELSE asking.question IS NOT NULL AND asking.seq = :last END
    """
)
_TAKE_BACK = text("SELECT take_back_reply(:tenant, :conversation, :reply)")


class SqlSendStore:
    """SQL implementation of `SendStore`."""

    def __init__(self, tx: Transaction) -> None:
        self._tx = tx
        self._connection = tx.connection
        self._tenant_id = tx.tenant_id

    async def add(
        self,
        conversation: Conversation,
        parts: Sequence[MessagePart],
        *,
        kind: SendKind,
        reply_id: ReplyId,
        turn_id: TurnId | None = None,
        author: str | None = None,
        reply_to: str | None = None,
        quiet_from: datetime | None = None,
        activity_id: UUID | None = None,
    ) -> list[SendId]:
        rows: list[dict[str, Any]] = [
            {
                "id": SendId(new_id()),
                "seq": conversation.out_seq + 1 + number,
                "body": await self._body(conversation.channel_id, part),
                "media": part.media and dict(part.media),
                "reply_to": reply_to if number == 0 else None,
                "fallback": part.fallback
                and {"body": part.fallback.body, "media": part.fallback.media},
                "choices": part.choices and part.choices.to_json(),
                "is_generated": part.is_generated,
                "question": _question_json(part),
            }
            for number, part in enumerate(parts)
        ]
        values = {
            "tenant": self._tenant_id,
            "channel": conversation.channel_id,
            "conversation": conversation.id,
            "kind": kind.value,
            "reply": reply_id,
            "turn": turn_id,
            "author": author,
            "owner_epoch": conversation.owner_epoch,
            "quiet_from": quiet_from,
            "activity": activity_id or current_actor().request_id,
        }
        is_bulk = kind is SendKind.BROADCAST
        added = await _ADD.fetch(self._connection, values | {"bubbles": rows})
        if rows and not added:
            if kind is SendKind.STAFF:
                raise ContactIsPrivate
            return []
        if added and not is_bulk:
            conversation.record_activity(added[-1]["created_at"])
            if added[-1]["is_held_up"]:
                for earlier in await self._connection.execute(_HOLDING_UP, values):
                    await self._tx.enqueue(send_task(earlier.id, conversation.id, earlier.seq))
        for row in rows:
            conversation.next_send()
            task = send_task(row["id"], conversation.id, row["seq"], priority=-1 if is_bulk else 0)
            await self._tx.enqueue(task)
        return [row["id"] for row in rows]

    async def _body(self, channel_id: ChannelId, part: MessagePart) -> str:
        """Return the text as the customer will read it, which is also the text of its echo."""
        if part.choices is None or not part.choices.numbered:
            return part.body
        query = select(channels.c.kind).filter_by(tenant_id=self._tenant_id, id=channel_id)
        kind = (await self._connection.execute(query)).scalar_one()
        return part.body if capabilities_of(kind).buttons else part.choices.as_text(part.body)

    async def has(self, reply_id: ReplyId) -> bool:
        query = select(sends.c.id).filter_by(tenant_id=self._tenant_id, reply_id=reply_id)
        query = query.where(sends.c.error_code.is_distinct_from(OUTDATED))
        return (await self._connection.execute(query.limit(1))).first() is not None

    async def unannounced_orders(self, conversation: Conversation) -> list[UnannouncedOrder]:
        values = {
            "tenant": self._tenant_id,
            "conversation": conversation.id,
            "customer": conversation.customer_id,
        }
        return [
            UnannouncedOrder(order_id=row.id, placed_at=row.confirmed_at, is_queued=row.queued > 0)
            for row in await self._connection.execute(_UNANNOUNCED, values)
        ]

    async def withdraw(self, conversation_id: ConversationId, reply_id: ReplyId) -> bool:
        values = {"tenant": self._tenant_id, "reply": reply_id, "code": "edited"}
        cancelled = (await self._connection.execute(_WITHDRAW, values)).all()
        if not cancelled:
            return False
        await self._connection.execute(
            _TAKE_BACK,
            {"tenant": self._tenant_id, "conversation": conversation_id, "reply": reply_id},
        )
        self._tx.wake_on_commit(Queue.CRM_TASKS)
        return True

    async def acknowledge(
        self, channel_id: ChannelId, native_id: str, ack: int
    ) -> list[EchoedSend]:
        rows = await self._connection.execute(
            update(sends)
            .where(
                sends.c.tenant_id == self._tenant_id,
                sends.c.channel_id == channel_id,
                sends.c.state != "failed",
                _is_known_as(native_id),
            )
            .values(ack=func.greatest(func.coalesce(sends.c.ack, ack), ack))
            .returning(sends.c.id, sends.c.conversation_id)
        )
        return [EchoedSend(id=row.id, conversation_id=row.conversation_id) for row in rows]

    async def find_conversation(
        self, channel_id: ChannelId, native_id: str
    ) -> ConversationId | None:
        found: ConversationId | None = await self._connection.scalar(
            select(sends.c.conversation_id)
            .where(
                sends.c.tenant_id == self._tenant_id,
                sends.c.channel_id == channel_id,
                _is_known_as(native_id),
            )
            .limit(1)
        )
        return found

    async def find_reported(self, channel_id: ChannelId, status: StatusEvent) -> EchoedSend | None:
        return await self._echoed(
            status_sql.FIND, channel=channel_id, send=status.send_id, native=status.native_id
        )

    async def record_charge(self, channel_id: ChannelId, status: StatusEvent) -> EchoedSend | None:
        return await self._echoed(
            status_sql.RECORD_CHARGE_AND_FIND,
            channel=channel_id,
            send=status.send_id,
            native=status.native_id,
            level=status.level,
            pricing=asdict(status.pricing) if status.pricing else None,
            at=status.occurred_at,
        )

    async def record_status(self, send_id: SendId, status: StatusEvent) -> bool:
        statement = status_sql.RECORD_FAILURE if status.level < 0 else status_sql.RECORD_PROGRESS
        values = self._status_values(send_id, status)
        row = (await self._connection.execute(statement, values)).one_or_none()
        if row is not None and row.may_be_waiting:
            await self._tx.enqueue(send_task(send_id, row.conversation_id, row.seq))
        return row is not None

    async def resend(
        self, send_id: SendId, failure: StatusEvent, *, delays: Sequence[timedelta]
    ) -> bool:
        values = self._status_values(send_id, failure) | {"limit": len(delays)}
        row = (await self._connection.execute(status_sql.RESEND, values)).one_or_none()
        if row is not None:
            task = send_task(send_id, row.conversation_id, row.seq)
            await self._tx.enqueue(replace(task, delay=delays[row.failures - 1]))
        return row is not None

    async def undelivered(self, conversation_id: ConversationId) -> list[SendId]:
        values = {"tenant": self._tenant_id, "conversation": conversation_id}
        return list(await self._connection.scalars(status_sql.UNDELIVERED, values))

    def _status_values(self, send_id: SendId, status: StatusEvent) -> dict[str, Any]:
        return {
            "tenant": self._tenant_id,
            "send": send_id,
            "native": status.native_id,
            "level": status.level,
            "code": status.error_code,
            "detail": status.error_detail,
        }

    async def asks_open_question(self, conversation: Conversation, native_id: str) -> bool:
        values = {
            "tenant": self._tenant_id,
            "conversation": conversation.id,
            "customer": conversation.customer_id,
            "last": conversation.out_seq,
            "native": native_id,
        }
        return bool(await self._connection.scalar(_ASKS_OPEN_QUESTION, values))

    async def find_last_choices(self, conversation_id: ConversationId) -> Choices | None:
        stored = await self._connection.scalar(
            select(sends.c.choices)
            .filter_by(tenant_id=self._tenant_id, conversation_id=conversation_id, state="sent")
            .order_by(sends.c.seq.desc())
            .limit(1)
        )
        return Choices.from_json(stored) if stored else None

    async def echo(
        self, channel_id: ChannelId, native_id: str, *, call_window: timedelta
    ) -> EchoedSend | None:
        return await self._echoed(
            _ECHO_BY_ID, native=native_id, channel=channel_id, window=call_window
        )

    async def echo_by_text(
        self,
        conversation_id: ConversationId,
        native_id: str,
        text: str,
        *,
        call_window: timedelta,
        memory: timedelta,
    ) -> EchoedSend | None:
        return await self._echoed(
            _ECHO_BY_TEXT,
            native=native_id,
            conversation=conversation_id,
            text=text,
            window=call_window,
            memory=memory,
        )

    async def _echoed(self, statement: Any, **values: Any) -> EchoedSend | None:
        row = (
            await self._connection.execute(statement, {"tenant": self._tenant_id, **values})
        ).one_or_none()
        return None if row is None else EchoedSend(**row._mapping)


def send_task(
    send_id: SendId, conversation_id: ConversationId, seq: int, *, priority: int = 0
) -> Task:
    """Build the messenger's task for one message. A conversation's tasks are claimed in order."""
    return Task(
        queue=Queue.WA_MESSAGES,
        kind=SEND_TASK,
        key=str(send_id),
        priority=priority,
        ordering_key=str(conversation_id),
        position=seq,
    )


def _question_json(part: MessagePart) -> dict[str, Any] | None:
    if part.question is None:
        return None
    stored: dict[str, Any] = to_stored(type(part.question), part.question, with_defaults=True)
    return stored | {"is_last": part.is_last_question}


def _is_known_as(native_id: str) -> ColumnElement[bool]:
    ids = (sends.c.native_id, sends.c.reserved_id, sends.c.echoed_id)
    return or_(*(column == native_id for column in ids))
