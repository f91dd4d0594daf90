"""Outgoing messages in PostgreSQL, with one short tenant transaction per step."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from sqlalchemy.dialects.postgresql import INTERVAL, JSONB

from messenger.domain import (
    EVENTS,
    MEDIA_NOT_SUPPORTED,
    ChannelStateChanged,
    ClaimOutcome,
    ClaimResult,
    OutgoingMessage,
    SendState,
)
from messenger.infrastructure import send_sql as sql
from messenger.infrastructure.service_window import enforce_window
from messenger.infrastructure.undelivered import lock_conversation, report_undelivered
from shared.channels.choices import Choices
from shared.channels.errors import SENDS_FAILING, SendUnknown
from shared.channels.notifications import notification_check_task
from shared.kernel.clock import utc_now
from shared.kernel.events import DomainEvent
from shared.kernel.ids import SendId, TenantId
from shared.kernel.tasks import Claim, Queue, Task
from shared.messaging.port import ATTEMPTS_SPENT, Postpone
from shared.persistence.contention import retry_on_contention
from shared.persistence.database import Database, database_now
from shared.persistence.driver.prepared import Prepared
from shared.persistence.driver.single_statement import SingleStatement
from shared.persistence.mapping import from_row
from shared.persistence.outbox import event_rows, insert_events_sql
from shared.persistence.unit_of_work import Transaction

_STATES = frozenset(
    {
        "starting",
        "scan_qr_code",
        "passkey_required",
        "passkey_confirmation_required",
        "working",
        "failed",
        "stopped",
    }
)
"""The session states that the commerce agent knows. Any other is stored as ``failed``."""

_LATE_WAKE_UP = timedelta(milliseconds=500)

_LOAD = SingleStatement("", sql.LOAD.text)
_READ_STATE = SingleStatement("", sql.READ_STATE.text)
_BUSY_FOR = SingleStatement("", sql.BUSY_FOR.text)
# Nothing is sent before the claim, whose commit makes these two durable.
_TAKE_SLOT = SingleStatement(sql.SLOT_CTES, sql.SLOT_WAIT, durable=False, gap=INTERVAL)
_SAVE_NATIVE_ID = SingleStatement(
    f"saved AS ({sql.SAVE_NATIVE_ID.text})", "TABLE saved", durable=False
)
_CLAIM = Prepared(sql.CLAIM)
_END = SingleStatement(
    f"ended AS ({sql.END.text}), " + insert_events_sql("EXISTS (TABLE ended)", at="(TABLE ended)"),
    """
    SELECT finish_task(:task, :generation, :lease) = 'released' OR EXISTS (
        SELECT FROM sends WHERE tenant_id = :tenant AND conversation_id = :conversation
        AND state IN ('pending', 'sending', 'unknown') AND id <> :send) AS has_next
    FROM ended
    """,
    events=JSONB,
)
"""Commits even if the task's lease was lost: the message is finished either way."""


@dataclass(frozen=True, slots=True)
class SqlSendRepository:
    """Implements `SendRepository` with the runtime database role.

    Writes after a send call are retried here on contention. Retrying the whole task would lose the
    call's outcome.
    """

    database: Database

    async def load(self, tenant_id: TenantId, send_id: SendId) -> OutgoingMessage | None:
        found = await _LOAD.commit(self.database, tenant_id, {"send": send_id})
        if not found:
            return None
        send = _outgoing(found[0])
        return await self._with_read_state(send, found[0]["reply_id"]) if send.has_mode else send

    async def _with_read_state(self, send: OutgoingMessage, reply_id: UUID) -> OutgoingMessage:
        """Limit read receipts to what the AI has answered, in a chat that needs nobody."""
        values = {"conversation": send.conversation_id, "reply": reply_id}
        found = await _READ_STATE.commit(self.database, send.tenant_id, values)
        if not found or found[0]["needs_staff"]:
            return replace(send, unread=(), needs_staff=True)
        return replace(send, unread=tuple(found[0]["answered"]))

    async def fail_too_old(self, send: OutgoingMessage) -> None:
        values = {"tenant": send.tenant_id, "conversation": send.conversation_id}
        async with Transaction(self.database, send.tenant_id) as tx:
            await lock_conversation(tx, send.id)
            for row in await tx.connection.execute(sql.FAIL_TOO_OLD, values):
                failed = replace(send, id=row.id, kind=row.kind)
                tx.record(_event(failed, SendState.FAILED, row.ended_at))
                await report_undelivered(tx, row.id, at=row.ended_at)
            await tx.commit()

    async def request_check(self, send: OutgoingMessage) -> bool:
        async with Transaction(self.database, send.tenant_id) as tx:
            notification = (
                await tx.connection.execute(sql.NOTIFICATION_STATE, _key(send))
            ).one_or_none()
            if notification is None or not (notification.has_waited or notification.has_changed):
                return False
            await tx.enqueue(notification_check_task(send.conversation_id))
            await tx.commit()
        return True

    async def take_slot(self, send: OutgoingMessage, gap: timedelta) -> timedelta:
        statement = _BUSY_FOR if send.yields_to_replies else _TAKE_SLOT
        values = {"send": send.id, "channel": send.channel_id, "gap": gap}
        [(wait,)] = await statement.commit(self.database, send.tenant_id, values)
        return max(wait or timedelta(0), timedelta(0))

    async def save_reserved_id(self, send: OutgoingMessage, native_id: str) -> str:
        values = {"send": send.id, "native_id": native_id}
        [(stored_id,)] = await _SAVE_NATIVE_ID.commit(self.database, send.tenant_id, values)
        return str(stored_id)

    async def claim(self, claim: Claim, send: OutgoingMessage) -> ClaimResult:
        async with Transaction(self.database, send.tenant_id) as tx:
            values = _key(send) | {"conversation": send.conversation_id}
            [(outcome, number, address)] = await _CLAIM.fetch(tx.connection, values)
            if outcome == ClaimOutcome.CLAIMED and await _is_stale(tx, send, address):
                # Roll back, and load it again.
                return ClaimResult(ClaimOutcome.BLOCKED, None)
            result = ClaimResult(outcome, number)
            if result.outcome == ClaimOutcome.CLAIMED:
                result = await enforce_window(tx.connection, send, result)
            if result.outcome in (SendState.CANCELLED, SendState.FAILED) and result.number is None:
                # claim_send enqueued a new AI turn for the messages that the cancelled reply
                # covered
                tx.wake_on_commit(Queue.CRM_TASKS)
                now = await database_now(tx.connection)
                tx.record(_event(send, SendState(result.outcome), now, result.error_code))
                if result.outcome == SendState.FAILED:
                    await report_undelivered(tx, send.id, at=now)
            if result.outcome in _ENDED:
                await tx.finish(claim)
            await tx.commit()
        return result

    async def take_back(self, claim: Claim, send: OutgoingMessage) -> None:
        values = {"number": send.claim_no + 1, "task": claim.id, "lease": claim.lease_id}
        async with Transaction(self.database, send.tenant_id) as tx:
            await tx.connection.execute(sql.LOCK, _key(send))
            await tx.connection.execute(sql.RELEASE_CLAIM, _key(send) | values)
            await tx.commit()

    async def finish(self, claim: Claim) -> None:
        async with Transaction(self.database, claim.tenant_id) as tx:
            await tx.finish(claim)
            await tx.commit()

    async def end(
        self,
        claim: Claim,
        send: OutgoingMessage,
        number: int,
        state: SendState,
        *,
        native_id: str | None = None,
        error_code: str | None = None,
        error_detail: str | None = None,
    ) -> bool:
        values: dict[str, Any] = {
            "send": send.id,
            "number": number,
            "state": state.value,
            "native_id": native_id,
            "error_code": error_code,
            "error_detail": error_detail,
        }
        if state is SendState.FAILED or error_code == MEDIA_NOT_SUPPORTED:  # or only its picture
            return await retry_on_contention(lambda: self._fail(claim, send, values))
        values |= {
            "conversation": send.conversation_id,
            "events": event_rows([_event(send, state, utc_now(), error_code)]),
            "task": claim.id,
            "generation": claim.generation,
            "lease": claim.lease_id,
        }
        ended = await retry_on_contention(
            lambda: _END.commit(self.database, send.tenant_id, values)
        )
        if ended and ended[0]["has_next"]:
            self.database.waker.wake(claim.queue)
        elif ended:  # one that was queued at this very moment may have found its turn blocked
            self.database.wake_within(claim.queue, _LATE_WAKE_UP)
        return bool(ended)

    async def _fail(self, claim: Claim, send: OutgoingMessage, values: dict[str, Any]) -> bool:
        async with Transaction(self.database, send.tenant_id) as tx:
            await lock_conversation(tx, send.id)
            at = await tx.connection.scalar(sql.END, _key(send) | values)
            if at is None:
                return False
            tx.record(_event(send, SendState(values["state"]), at, values["error_code"]))
            await report_undelivered(tx, send.id, at=at)
            task = {"task": claim.id, "generation": claim.generation, "lease": claim.lease_id}
            await tx.connection.execute(sql.FINISH_TASK, task)
            tx.wake_on_commit(claim.queue)
            await tx.commit()
        return True

    async def mark_unknown(self, send: OutgoingMessage, number: int, error_detail: str) -> bool:
        values = {"number": number, "detail": error_detail}

        async def unit() -> bool:
            async with Transaction(self.database, send.tenant_id) as tx:
                result = await tx.connection.execute(sql.MARK_UNKNOWN, _key(send) | values)
                at = result.scalar_one_or_none()
                if at is None:
                    return False
                tx.record(_event(send, SendState.UNKNOWN, at))
                await tx.commit()
            return True

        return await retry_on_contention(unit)

    async def put_back(
        self, send: OutgoingMessage, number: int, error_code: str, *, resend: bool = False
    ) -> bool:
        values = {"number": number, "error_code": error_code, "resend": resend}

        async def unit() -> bool:
            async with Transaction(self.database, send.tenant_id) as tx:
                result = await tx.connection.execute(sql.REQUEUE, _key(send) | values)
                done = result.scalar_one_or_none() is not None
                await tx.commit()
            return done

        return await retry_on_contention(unit)

    async def other_native_ids(self, send: OutgoingMessage) -> set[str]:
        async with Transaction(self.database, send.tenant_id) as tx:
            result = await tx.connection.execute(
                sql.OTHER_IDS, _key(send) | {"conversation": send.conversation_id}
            )
            return {row.id for row in result if row.id is not None}

    async def report_state(
        self,
        send: OutgoingMessage,
        state: str,
        problem: str | None = None,
        *,
        detail: str | None = None,
        only_templates: bool = False,
    ) -> bool:
        stored_state = state if state in _STATES else "failed"
        values = {
            "tenant": send.tenant_id,
            "channel": send.channel_id,
            "state": stored_state,
            "problem": problem,
            "detail": detail,
            "only_templates": only_templates,
        }
        async with Transaction(self.database, send.tenant_id) as tx:
            changed = (await tx.connection.execute(sql.REPORT, values)).scalar_one_or_none()
            if not changed:
                await tx.commit()
                return False
            tx.record(
                ChannelStateChanged(
                    tenant_id=send.tenant_id,
                    occurred_at=await database_now(tx.connection),
                    channel_id=send.channel_id,
                    state=stored_state,
                )
            )
            if stored_state == "working" and send.capabilities.history:
                await tx.enqueue(
                    Task(queue=Queue.CRM_TASKS, kind="channel.repair", key=str(send.channel_id))
                )
            if problem == SENDS_FAILING:
                await tx.enqueue(
                    Task(queue=Queue.CRM_TASKS, kind="session.check", key=str(send.channel_id))
                )
            await tx.commit()
        return True


async def _is_stale(tx: Transaction, send: OutgoingMessage, address: str) -> bool:
    """Check whether the customer's number, or a notice's order, has changed during the typing."""
    if address != send.chat:
        return True
    if not send.is_order_notification:
        return False
    notification = (await tx.connection.execute(sql.NOTIFICATION_STATE, _key(send))).one()
    return bool(notification.has_changed)


async def give_up(tx: Transaction, claim: Claim, code: str) -> None:
    """Fail a message whose queue task is dead-lettered.

    Raises:
        Postpone: the message may have reached WhatsApp, so its outcome must be resolved first.
    """
    try:
        send_id = SendId(UUID(claim.key))
    except ValueError:
        return
    key = {"tenant": claim.tenant_id, "send": send_id}
    await lock_conversation(tx, send_id)
    row = (await tx.connection.execute(sql.GIVE_UP, key | {"code": code})).one_or_none()
    if row is not None:
        event = EVENTS[SendState.FAILED]
        tx.record(
            event(
                tenant_id=claim.tenant_id,
                occurred_at=row.ended_at,
                send_id=send_id,
                conversation_id=row.conversation_id,
                channel_id=row.channel_id,
                kind=row.kind,
                error_code=code,
            )
        )
        await report_undelivered(tx, send_id, at=row.ended_at)
        return
    state = (await tx.connection.execute(sql.STATE, key)).scalar_one_or_none()
    if state in (SendState.SENDING, SendState.UNKNOWN):
        # an error would recur at once, whereas crashed workers have already cost three leases
        raise Postpone(timedelta(seconds=1 if code == ATTEMPTS_SPENT else 60))


_ENDED = frozenset({ClaimOutcome.GONE, SendState.SENT, SendState.FAILED, SendState.CANCELLED})


def _key(send: OutgoingMessage) -> dict[str, Any]:
    return {"tenant": send.tenant_id, "send": send.id}


def _event(
    send: OutgoingMessage, state: SendState, at: datetime, error_code: str | None = None
) -> DomainEvent:
    return EVENTS[state](
        tenant_id=send.tenant_id,
        occurred_at=at,
        send_id=send.id,
        conversation_id=send.conversation_id,
        channel_id=send.channel_id,
        kind=send.kind,
        error_code=error_code or (SendUnknown.code if state is SendState.UNKNOWN else None),
    )


def _outgoing(row: Mapping[Any, Any]) -> OutgoingMessage:
    return from_row(
        OutgoingMessage,
        row,
        chat=row["address"],
        state=SendState(row["state"]),
        unread=tuple(row["unread"]),
        choices=row["choices"] and Choices.from_json(row["choices"]),
        is_order_notification=row["notice"] is not None,
        needs_staff=False,
    )
