"""SQL read queries for conversations."""

from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Any
from uuid import UUID

from sqlalchemy import TextualSelect, select, text

from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.application.queries.conversation_queries import (
    NO_FILTER,
    ActivityRow,
    ConversationFilter,
    ConversationRow,
    DraftRow,
    LabelSummary,
    MessageRow,
    ParticipantRow,
    ReplyNotFound,
    StepRow,
    TurnRow,
)
from commerce_agent.application.queries.page import Page, Paging, parse_timestamp
from commerce_agent.domain.entities.conversation import ConversationNotFound
from commerce_agent.domain.entities.note import Note
from commerce_agent.domain.services.text.message_text import describe
from commerce_agent.domain.value_objects.ids import LabelId, ReplyId, UserId
from commerce_agent.domain.value_objects.order_status import TO_FULFIL_STATUSES
from commerce_agent.domain.value_objects.pause_cause import PauseCause
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.base.visibility import EVERYTHING, VisibilityFilter
from commerce_agent.infrastructure.persistence.conversations.filters import filter_condition
from commerce_agent.infrastructure.persistence.conversations.inbox import to_note
from commerce_agent.infrastructure.persistence.conversations.trial import TEST_CHANNELS
from commerce_agent.infrastructure.persistence.helpdesk.tables import drafts, notes
from commerce_agent.infrastructure.persistence.tables import LAST_ACTIVITY_SQL, MET_SILENCE_SQL
from commerce_agent.infrastructure.persistence.turns.questions import MESSAGE_ORDER_SQL
from commerce_agent.infrastructure.persistence.work.chats import (
    AWAITS_ANSWER,
    is_agreed_order_due,
    is_stranger,
    needs_person,
)
from shared.channels.attention import Attention
from shared.channels.errors import SendHeld
from shared.kernel.ids import ConversationId, TenantId
from shared.persistence.database import Database
from shared.persistence.mapping import from_row
from shared.persistence.metadata import sql_list
from shared.persistence.tables import SHOWN_ACTIVITY
from shared.persistence.unit_of_work import Transaction

_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_PREVIEW_LENGTH = 120

_FROM_CHAT = "CASE m.direction WHEN 'in' THEN 'customer' ELSE 'phone' END"
_FROM_US = "CASE s.kind WHEN 'ai' THEN 'ai' WHEN 'staff' THEN 'staff' ELSE 'platform' END"
_EXCERPT = f"jsonb_build_object('type', m.content_type, 'text', left(m.body, {_PREVIEW_LENGTH}))"
_OWN_EXCERPT = (
    "jsonb_build_object('type', coalesce(q.media->>'type', 'text'),"
    f" 'text', left(q.body, {_PREVIEW_LENGTH}))"
)
_THREAD = f"""
    SELECT m.id, m.direction, {_FROM_CHAT} AS by,
           m.kind, m.content_type, m.body AS text, m.content,
           CASE WHEN m.direction = 'in' THEN coalesce(m.answered_how, 'waiting') ELSE 'sent' END
               AS state,
           CAST(m.content->>'ack' AS smallint) AS ack, m.native_id, m.reply_to,
           m.answered_by AS reply_id, NULL AS author, NULL AS error_code,
           NULL AS error_detail, m.recovered,
           m.sent_at AS at, m.edited_at, m.revoked_at, {{place}} AS place, false AS has_trace,
           CASE WHEN {MET_SILENCE_SQL} THEN (
               SELECT coalesce(summary, '') FROM turns
               WHERE tenant_id = :tenant AND reply_id = m.answered_by LIMIT 1
           ) END AS silence_reason
    FROM messages m WHERE m.tenant_id = :tenant AND m.conversation_id = {{conversation}}
    UNION ALL
    SELECT s.id, 'out', {_FROM_US}, 'message',
           coalesce(s.media->>'type', 'text'), s.body,
           coalesce(s.media, CASE WHEN s.choices->>'numbered' = 'true'
                             THEN jsonb_build_object('choices', s.choices->'options') END,
                    '{{{{}}}}') || coalesce(
               (SELECT jsonb_build_object('quoted', {_EXCERPT}) FROM messages m
                WHERE s.reply_to IS NOT NULL AND m.tenant_id = :tenant AND m.revoked_at IS NULL
                  AND m.conversation_id = s.conversation_id AND m.native_id = s.reply_to LIMIT 1),
               (SELECT jsonb_build_object('quoted', {_OWN_EXCERPT}) FROM sends q
                WHERE s.reply_to IS NOT NULL AND q.tenant_id = :tenant
                  AND q.conversation_id = s.conversation_id
                  AND s.reply_to IN (q.native_id, q.echoed_id) LIMIT 1),
               '{{{{}}}}'),
           CASE WHEN s.state = 'sent' AND s.error_code = '{SendHeld.code}' THEN 'sending'
                ELSE s.state END,
           s.ack, coalesce(s.native_id, s.echoed_id), s.reply_to, s.reply_id, s.author,
           s.error_code, CASE s.state WHEN 'failed' THEN s.error_detail END,
           false, s.created_at, NULL, NULL, s.created_at, s.kind = 'ai' OR s.kind = 'notice' AND (
               SELECT id FROM turns WHERE tenant_id = :tenant AND reply_id = s.reply_id LIMIT 1
           ) IS NOT NULL, NULL
    FROM sends s WHERE s.tenant_id = :tenant AND s.conversation_id = {{conversation}}
"""  # noqa: S608 - only our own expressions are put in


def _thread(conversation: str) -> str:
    """Build the SQL for a conversation's inbound and outbound messages, ordered by ``place``."""
    return _THREAD.format(conversation=conversation, place=MESSAGE_ORDER_SQL.format(m="m."))


_MESSAGES = text(
    f"""
    SELECT * FROM ({_thread(":conversation")}) AS thread
    WHERE (place, id) < (:at, :id) ORDER BY place DESC, id DESC LIMIT :limit
    """  # noqa: S608 - only our own column names are put in
)
# Paging happens before the joins, so previews are loaded only for the returned rows.
_CONVERSATIONS = f"""
    SELECT c.id, c.channel_id, c.customer_id, k.name AS customer_name, k.phone AS customer_phone,
           c.address, c.owner, c.pause_cause, c.pause_detail, c.state, c.trouble, c.handover,
           c.first_unanswered_at, c.last_message_at, c.version, c.created_at, c.status, c.priority,
           c.unread, coalesce(c.waiting_since, c.first_unanswered_at) AS waiting_since, c.assignee,
           (SELECT m.name FROM memberships m
            WHERE m.tenant_id = c.tenant_id AND m.id = c.assignee) AS assignee_name,
           c.attention, c.team, c.snoozed_until, c.ai_returns_at, k.blocked AS customer_blocked,
           k.ai_mode IS NOT DISTINCT FROM 'private' AS customer_is_private,
           c.needs_person, c.is_assisted, c.channel_id IN ({TEST_CHANNELS}) AS is_test,
           CASE WHEN {AWAITS_ANSWER} THEN c.promised_at END AS promised_at,
           {is_agreed_order_due("c")} AS has_agreed_order, {is_stranger("c")} AS is_stranger,
           coalesce(c.pause_cause = '{PauseCause.HANDED_OVER}'
                    AND c.owner_since > coalesce(c.attended_at, '-infinity'), false)
               AS is_hand_over_unanswered,
           (SELECT count(*) FROM orders o WHERE o.tenant_id = c.tenant_id
            AND o.customer_id = c.customer_id AND o.status IN ({sql_list(TO_FULFIL_STATUSES)}))
               AS orders_to_fulfil,
           (SELECT jsonb_agg(jsonb_build_array(l.id, l.name, l.color) ORDER BY l.name)
            FROM conversation_labels s
            JOIN labels l ON l.tenant_id = s.tenant_id AND l.id = s.label_id
            WHERE s.tenant_id = c.tenant_id AND s.conversation_id = c.id AND s.removed_at IS NULL)
               AS labels,
           (SELECT count(*) FROM messages m WHERE m.tenant_id = c.tenant_id
            AND m.conversation_id = c.id AND m.direction = 'in' AND m.answered_how IS NULL)
               AS unanswered,
           last.by AS last_by, last.body AS last_body, last.content_type AS last_type,
           last.content AS last_content,
           CASE WHEN last.by IN ('ai', 'platform') AND c.needs_person THEN (
               SELECT {_EXCERPT} FROM messages m
               WHERE m.tenant_id = c.tenant_id AND m.conversation_id = c.id AND m.direction = 'in'
                 AND m.kind = 'message' AND m.revoked_at IS NULL
               ORDER BY m.received_at DESC LIMIT 1) END AS question
    FROM (SELECT *, {needs_person("chat")} AS needs_person FROM ({{page}}) AS chat) AS c
    JOIN customers k ON k.tenant_id = c.tenant_id AND k.id = c.customer_id
    LEFT JOIN LATERAL (
        (SELECT {_FROM_CHAT} AS by, m.body, m.content_type, m.content,
                {MESSAGE_ORDER_SQL.format(m="m.")} AS place
         FROM messages m WHERE m.tenant_id = c.tenant_id AND m.conversation_id = c.id
           AND m.kind = 'message' AND m.revoked_at IS NULL
         ORDER BY m.received_at DESC LIMIT 1)
        UNION ALL
        (SELECT {_FROM_US}, s.body, coalesce(s.media->>'type', 'text'),
                coalesce(s.media, '{{{{}}}}'), s.created_at
         FROM sends s WHERE s.tenant_id = c.tenant_id AND s.conversation_id = c.id
           AND s.state <> 'cancelled' AND (s.kind <> 'broadcast' OR c.last_message_at IS NULL)
         ORDER BY s.seq DESC LIMIT 1)
        ORDER BY place DESC LIMIT 1
    ) AS last ON true
"""  # noqa: S608 - only our own column names are put in
_ONE = _CONVERSATIONS.format(
    page="SELECT * FROM visible_conversations WHERE tenant_id = :tenant AND id = :conversation"
)
_LATEST_FIRST = f"""
    SELECT * FROM visible_conversations conversations
    WHERE tenant_id = :tenant AND ({LAST_ACTIVITY_SQL}, id) < (:at, :id) AND {{which}}
    ORDER BY {LAST_ACTIVITY_SQL} DESC, id DESC LIMIT :limit
"""  # noqa: S608 - only our own conditions are put in
_PARTICIPANTS = text(
    """
    SELECT p.member_id, m.name, p.added_by, p.created_at AS since
    FROM participants p JOIN memberships m ON m.tenant_id = p.tenant_id AND m.id = p.member_id
    WHERE p.tenant_id = :tenant AND p.conversation_id = :conversation ORDER BY m.name, m.id
    """
)
_ACTIVITY = text(
    f"""
    SELECT id, name, body, occurred_at FROM domain_events
    WHERE tenant_id = :tenant AND conversation_key = :conversation
      AND {SHOWN_ACTIVITY} AND id < :id
    ORDER BY id DESC LIMIT :limit
    """  # noqa: S608 - only our own condition is put in
)
_TURN = """
    SELECT * FROM visible_turns WHERE tenant_id = :tenant AND id = (SELECT coalesce(
        (SELECT id FROM turns WHERE tenant_id = :tenant AND reply_id = :reply LIMIT 1),
        (SELECT turn_id FROM sends WHERE tenant_id = :tenant AND reply_id = :reply
         AND turn_id IS NOT NULL LIMIT 1)))
"""
_STEPS = text(
    "SELECT * FROM turn_steps WHERE tenant_id = :tenant AND turn_id = :turn ORDER BY step, call"
)
FIRST_PAGE = {"at": datetime(9999, 1, 1, tzinfo=UTC), "id": UUID(int=2**128 - 1)}


class SqlConversationQueries(SqlQueries):
    """SQL implementation of `ConversationQueries`, limited by a visibility filter."""

    def __init__(self, database: Database, visibility: VisibilityFilter = EVERYTHING) -> None:
        super().__init__(database)
        self._visibility = visibility
        self._one = visibility.query(_ONE)

    async def get(self, tenant_id: TenantId, conversation_id: ConversationId) -> ConversationRow:
        row = (
            (await self._run(tenant_id, self._one, conversation=conversation_id))
            .mappings()
            .one_or_none()
        )
        if row is None:
            raise ConversationNotFound
        return _conversation(row)

    async def list(
        self,
        tenant_id: TenantId,
        which: ConversationFilter = NO_FILTER,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[ConversationRow]:
        """List conversations, most recent message first. Raises `BadCursor`, `BadLimit`."""
        paging = Paging(limit, cursor, at=parse_timestamp, id=UUID)
        statement, wanted = list_statement(which, self._visibility)
        values = {"tenant": tenant_id, **wanted, **_page_values(paging)}
        rows = (await self._execute(tenant_id, statement, values)).mappings().all()
        found = [_conversation(row) for row in rows]
        return paging.page(found, lambda row: [(row.last_message_at or _EPOCH).isoformat(), row.id])

    async def messages(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[MessageRow]:
        paging = Paging(limit, cursor, at=parse_timestamp, id=UUID)
        values = {"tenant": tenant_id, "conversation": conversation_id, **_page_values(paging)}
        await self.get(tenant_id, conversation_id)
        rows = (await self._execute(tenant_id, _MESSAGES, values)).mappings().all()
        page = paging.page(rows, lambda row: [row["place"].isoformat(), row["id"]])
        return page.map(lambda row: from_row(MessageRow, row))

    async def activity(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[ActivityRow]:
        """List the timeline entries, newest first.

        Raises `ConversationNotFound`, `BadCursor`, `BadLimit`.
        """
        paging = Paging(limit, cursor, id=UUID)
        values = {"tenant": tenant_id, "conversation": str(conversation_id), **_page_values(paging)}
        await self.get(tenant_id, conversation_id)
        rows = (await self._execute(tenant_id, _ACTIVITY, values)).all()
        found = [
            ActivityRow(id=row.id, name=row.name, body=row.body, at=row.occurred_at) for row in rows
        ]
        return paging.page(found, lambda row: [row.id])

    async def notes(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[Note]:
        """List the internal notes, newest first.

        Raises `ConversationNotFound`, `BadCursor`, `BadLimit`.
        """
        query = select(notes).filter_by(tenant_id=tenant_id, conversation_id=conversation_id)
        await self.get(tenant_id, conversation_id)
        page = await self._select_page(tenant_id, query, limit, cursor, id=notes.c.id.desc())
        return page.map(to_note)

    async def participants(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> Sequence[ParticipantRow]:
        """List the participants by name. Raises `ConversationNotFound`."""
        await self.get(tenant_id, conversation_id)
        rows = (await self._run(tenant_id, _PARTICIPANTS, conversation=conversation_id)).all()
        return [ParticipantRow(**row._mapping) for row in rows]

    async def draft(
        self, tenant_id: TenantId, conversation_id: ConversationId, member_id: UserId
    ) -> DraftRow | None:
        """Return a member's draft reply, if any. Raises `ConversationNotFound`."""
        await self.get(tenant_id, conversation_id)
        query = select(drafts.c.body, drafts.c.updated_at).filter_by(
            tenant_id=tenant_id, conversation_id=conversation_id, member_id=member_id
        )
        row = (await self._execute(tenant_id, query)).one_or_none()
        return None if row is None else DraftRow(text=row.body, updated_at=row.updated_at)

    async def get_turn(self, tenant_id: TenantId, reply_id: ReplyId) -> TurnRow:
        async with Transaction(self._database, tenant_id) as tx:
            values = {"tenant": tenant_id, "reply": reply_id}
            found = await tx.connection.execute(self._visibility.query(_TURN), values)
            turn = found.mappings().one_or_none()
            if turn is None:
                raise ReplyNotFound
            steps = (
                (await tx.connection.execute(_STEPS, {"tenant": tenant_id, "turn": turn["id"]}))
                .mappings()
                .all()
            )
        return _turn(turn, tuple(_step(step) for step in steps))


def list_statement(
    which: ConversationFilter, visibility: VisibilityFilter
) -> tuple[TextualSelect, dict[str, Any]]:
    """Build the list query and its parameters, with only the conditions that the filter needs."""
    condition, values = filter_condition(which)
    page = _LATEST_FIRST.format(which=condition)
    shown = _CONVERSATIONS.format(page=page)
    return visibility.query(f"{shown} ORDER BY {LAST_ACTIVITY_SQL} DESC, c.id DESC"), values


def _page_values(paging: Paging) -> dict[str, Any]:
    return {"limit": paging.fetch_limit, **FIRST_PAGE, **paging.after}


def _conversation(row: Mapping[Any, Any]) -> ConversationRow:
    preview = None
    if row["last_type"] is not None:
        preview = describe(row["last_type"], row["last_body"], row["last_content"])[
            :_PREVIEW_LENGTH
        ]
    cause = row["pause_cause"]
    return from_row(
        ConversationRow,
        row,
        owner_reason=cause and PauseCause(cause).sentence(row["pause_detail"]),
        last_text=preview,
        labels=tuple(
            LabelSummary(id=LabelId(UUID(label_id)), name=name, color=color)
            for label_id, name, color in row["labels"] or ()
        ),
        attention=tuple(map(Attention, row["attention"] or ())),
        last_attachment=row["last_type"] if _is_attachment(row) else None,
    )


def _is_attachment(row: Mapping[Any, Any]) -> bool:
    is_plain = row["last_type"] == "unknown" and row["last_body"]
    return not is_plain and row["last_type"] not in ("text", "list_reply")


def _step(row: Mapping[Any, Any]) -> StepRow:
    body = row["body"]
    return from_row(
        StepRow,
        row,
        body={name: body[name] for name in body if name not in ("provider_data", "passages")},
        at=row["created_at"],
        passages=body.get("passages"),
        action=body.get("action"),
        outcome=CallOutcome(body["outcome"]) if "outcome" in body else None,
        error=body.get("error"),
        details=body.get("details", {}),
    )


def _turn(row: Mapping[Any, Any], steps: tuple[StepRow, ...]) -> TurnRow:
    # once the journal is removed, only figures for reports are left
    return from_row(TurnRow, row, steps=() if row["journal_removed_at"] else steps)
