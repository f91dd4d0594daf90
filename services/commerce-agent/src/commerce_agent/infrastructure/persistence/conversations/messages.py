"""SQL storage for chat messages."""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Final

from sqlalchemy import (
    ARRAY,
    Row,
    Text,
    and_,
    any_,
    case,
    exists,
    func,
    literal,
    null,
    or_,
    select,
    text,
    true,
    tuple_,
    update,
)
from sqlalchemy.dialects.postgresql import INTERVAL, JSONB, array, insert

from commerce_agent.application.ports.channels import FileReference
from commerce_agent.application.ports.conversations.message_store import (
    ANSWERS_AI,
    AUTOMATIC,
    DEFERRED_MEDIA,
    ORIGINAL_BODY,
    THROUGH_API,
    MessageResolution,
    NewMessage,
    PendingAttachment,
    PendingMessage,
    PendingVoiceNote,
    ReplyRecord,
    StoredMessage,
)
from commerce_agent.domain.services.inbound.auto_replies import (
    GUESS_PERIOD,
    GUESSES,
    AutoReply,
    ChatLine,
    TextUse,
)
from commerce_agent.domain.services.text.message_text import EDIT, RATING, TRANSCRIPT
from commerce_agent.domain.value_objects.catalogue.shown import SHOWS
from commerce_agent.domain.value_objects.ids import MessageId, ReplyId
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.tables import (
    conversations,
    message_anomalies,
    messages,
)
from shared.channels.events import BROADCAST_LIST, MessageEvent
from shared.channels.quotes import QUOTED_MEDIA
from shared.kernel.ids import ChannelId, ConversationId, InboxId, new_id
from shared.persistence.current_number import FROM_CURRENT_NUMBER
from shared.persistence.driver.prepared import Prepared
from shared.persistence.mapping import from_row, to_row
from shared.persistence.tables import sends
from shared.waha.quotes import STATUS_CHAT

_EDIT_IDS: Final = "edit_ids"
"""The ``content`` key that lists the edits which were applied to a message."""
_READ_FROM_TEXT: Final = ["row_id", "title", RATING]
"""The ``content`` keys that code derives from a typed number."""
_FILE: Final = "file"
"""The ``content`` key that holds the result of downloading the attachment."""

_MAX_RECENT: Final = 30
_WAITING = and_(messages.c.direction == "in", messages.c.answered_how.is_(None))
_TYPED_ON_PHONE = and_(
    messages.c.direction == "out",
    ~messages.c.content.has_key(THROUGH_API),
    ~messages.c.content.has_key(AUTOMATIC),
    ~messages.c.content.has_key(BROADCAST_LIST),
)
IS_GUESSED_REPLY = and_(
    messages.c.direction == "out",
    messages.c.sent_at > func.platform_now() - literal(GUESS_PERIOD, INTERVAL),
    messages.c.content[AUTOMATIC].astext.in_(GUESSES),
)
_WITH_CUSTOMER = select(messages, conversations.c.customer_id).join(
    conversations,
    and_(
        conversations.c.tenant_id == messages.c.tenant_id,
        conversations.c.id == messages.c.conversation_id,
    ),
)
_TEXT_USE = text(
    f"""
    SELECT count(DISTINCT conversation_id) FILTER (WHERE conversation_id <> :besides) AS chats,
           coalesce(bool_or(content->>'{AUTOMATIC}' = '{AutoReply.INSTANT}'), false) AS instant
    FROM (SELECT conversation_id, body, content FROM messages
          WHERE tenant_id = :tenant AND channel_id = :channel AND direction = 'out'
          ORDER BY sent_at DESC LIMIT 1000) AS latest
    WHERE body = :body AND content->'{THROUGH_API}' IS NULL AND content->'{BROADCAST_LIST}' IS NULL
    """  # noqa: S608 - constants
)
_UNCLAIMED = and_(
    messages.c.direction == "in",
    messages.c.answered_how == MessageResolution.AI.value,
    exists().where(
        sends.c.tenant_id == messages.c.tenant_id,
        sends.c.reply_id == messages.c.answered_by,
        sends.c.state == "pending",
    ),
    ~exists().where(
        sends.c.tenant_id == messages.c.tenant_id,
        sends.c.reply_id == messages.c.answered_by,
        sends.c.claim_no > 0,
    ),
)
"""Messages answered by an AI reply of which no part has been claimed for sending."""
_INSERT = """
    INSERT INTO messages (tenant_id, id, channel_id, conversation_id, direction, kind, native_id,
                          sender, seq, content_type, body, content, reply_to, inbox_id,
                          inbox_sequence, recovered, answered_how, answered_by, sent_at,
                          received_at)
    VALUES (:tenant, :id, :channel_id, :conversation_id, :direction, :kind, :native_id,
            :sender, :seq, :content_type, :body, :content, :reply_to, :inbox_id,
            :inbox_sequence, :recovered, :answered_how, :answered_by, :sent_at,
            coalesce(:received_at, platform_now()))
"""
_ADD = Prepared(_INSERT, content=JSONB)
_ADD_ONCE = Prepared(
    f"{_INSERT} ON CONFLICT (tenant_id, channel_id, direction, kind, native_id) DO NOTHING"
    " RETURNING id",
    content=JSONB,
)
_MARK_ANSWERED = Prepared(
    """
    WITH waiting AS MATERIALIZED (
        SELECT id, received_at FROM messages
        WHERE tenant_id = :tenant AND conversation_id = :conversation
          AND direction = 'in' AND answered_how IS NULL
    ), answered AS (
        UPDATE messages m SET answered_how = :how, answered_by = :reply FROM waiting w
        WHERE m.tenant_id = :tenant AND m.id = w.id AND w.id = ANY(:ids)
        RETURNING m.id
    )
    SELECT (SELECT count(*) FROM answered) AS answered,
           (SELECT min(received_at) FROM waiting WHERE id <> ALL(:ids)) AS oldest
    """
)
"""Needs the conversation's lock, which every writer of these messages takes."""
_RELEASE_MEDIA = text(
    f"""
    UPDATE messages SET content = (content - '{DEFERRED_MEDIA}')
                                  || jsonb_build_object('media', content -> '{DEFERRED_MEDIA}')
    WHERE tenant_id = :tenant AND content ? '{DEFERRED_MEDIA}' AND id = ANY(ARRAY(
        SELECT id FROM messages WHERE tenant_id = :tenant AND conversation_id = :conversation
          AND received_at > platform_now() - CAST(:within AS interval)
          AND content ? '{BROADCAST_LIST}' AND revoked_at IS NULL
        ORDER BY received_at DESC LIMIT 10))
    RETURNING id, content_type, body, content, reply_to, sent_at
    """  # noqa: S608 - constants
).columns(content=JSONB)
_LAST_WRITTEN = text(
    f"""
    SELECT max(m.sent_at) FROM messages m, conversations c
    WHERE c.tenant_id = :tenant AND c.id = :conversation
      AND m.tenant_id = :tenant AND m.conversation_id = :conversation
      AND m.direction = 'in' AND m.kind = 'message' AND {FROM_CURRENT_NUMBER}
      AND m.received_at > platform_now() - CAST(:within AS interval)
      AND m.sent_at > platform_now() - CAST(:within AS interval)
    """  # noqa: S608 - constants
)


class SqlMessageStore(TenantStore):
    """SQL implementation of `MessageStore`."""

    async def find(
        self, channel_id: ChannelId, native_id: str, *, direction: str | None = None
    ) -> StoredMessage | None:
        query = (
            _WITH_CUSTOMER.where(
                messages.c.tenant_id == self._tenant_id,
                messages.c.channel_id == channel_id,
                messages.c.direction.in_(("in", "out")),  # lets the index be used
                messages.c.kind == "message",
                messages.c.native_id == native_id,
            )
            .order_by(messages.c.direction)
            .limit(1)
        )
        if direction is not None:
            query = query.where(messages.c.direction == direction)
        row = (await self._connection.execute(query)).one_or_none()
        return None if row is None else _stored(row)

    async def find_quoted(
        self, conversation_id: ConversationId, native_id: str
    ) -> PendingMessage | None:
        m = messages.c
        s = sends.c
        received = select(m.id, m.content_type, m.body, m.content, m.reply_to, m.sent_at).where(
            *self._of(conversation_id),
            or_(m.native_id == native_id, m.content[BROADCAST_LIST].astext == native_id),
            m.revoked_at.is_(None),
        )
        content = func.jsonb_build_object(
            _FILE, s.media, SHOWS, s.media[SHOWS], "choices", s.choices
        )
        kind = func.coalesce(s.media["type"].astext, "text")
        sent = (
            select(s.id, kind, s.body, func.jsonb_strip_nulls(content), null(), s.created_at)
            .where(s.tenant_id == self._tenant_id, s.conversation_id == conversation_id)
            .where(or_(s.native_id == native_id, s.echoed_id == native_id))
        )
        row: Any = (await self._connection.execute(received.union_all(sent))).first()
        return None if row is None else _waiting(row)

    async def add(self, message: NewMessage) -> bool:
        return bool(await _ADD_ONCE.fetch(self._connection, self._insert_values(message)))

    async def add_new(self, message: NewMessage) -> None:
        await _ADD.defer(self._connection, self._insert_values(message))

    def _insert_values(self, message: NewMessage) -> dict[str, Any]:
        key = {"tenant": self._tenant_id, "id": message.id}
        return key | _columns(message) | {"received_at": message.received_at}

    async def replace(self, message: NewMessage) -> None:
        await self._update(message.id, **_columns(message))

    async def record_anomaly(
        self, *, channel_id: ChannelId, message_id: MessageId, inbox_id: InboxId, reason: str
    ) -> None:
        await self._connection.execute(
            insert(message_anomalies)
            .values(
                tenant_id=self._tenant_id,
                id=new_id(),
                channel_id=channel_id,
                message_id=message_id,
                inbox_id=inbox_id,
                reason=reason,
            )
            .on_conflict_do_nothing()
        )

    async def present(self, ids: Sequence[MessageId]) -> Mapping[MessageId, PendingMessage]:
        if not ids:
            return {}
        rows = await self._connection.execute(
            select(messages).where(
                messages.c.tenant_id == self._tenant_id,
                messages.c.id.in_(ids),
                messages.c.revoked_at.is_(None),
            )
        )
        return {row.id: _waiting(row) for row in rows}

    async def settle(
        self,
        conversation_id: ConversationId,
        how: MessageResolution,
        *,
        by: ReplyId | None = None,
        until: datetime | None = None,
        with_unclaimed: bool = False,
    ) -> int:
        open_ones = or_(_WAITING, _UNCLAIMED) if with_unclaimed else _WAITING
        where = [*self._of(conversation_id), open_ones]
        if until is not None:
            where.append(messages.c.sent_at <= until)
        result = await self._connection.execute(
            update(messages).where(*where).values(answered_how=how.value, answered_by=by)
        )
        return result.rowcount

    async def answer(
        self,
        conversation_id: ConversationId,
        ids: Sequence[MessageId],
        *,
        by: ReplyId,
        how: MessageResolution = MessageResolution.AI,
    ) -> ReplyRecord:
        [row] = await self._fetch(
            _MARK_ANSWERED, conversation=conversation_id, ids=list(ids), reply=by, how=how.value
        )
        return ReplyRecord(row["answered"], row["oldest"])

    async def typed_since(
        self, conversation_id: ConversationId, sent_at: datetime, *, only_takeovers: bool = False
    ) -> MessageId | None:
        found: MessageId | None = await self._connection.scalar(
            select(messages.c.id)
            .where(
                *self._of(conversation_id),
                _TYPED_ON_PHONE,
                messages.c.kind == "message",
                messages.c.sent_at > sent_at,
                ~messages.c.content.has_key(ANSWERS_AI) if only_takeovers else true(),
            )
            .order_by(messages.c.sent_at)
            .limit(1)
        )
        return found

    async def recent_lines(
        self, conversation_id: ConversationId, *, since: datetime
    ) -> Sequence[ChatLine]:
        rows = await self._connection.execute(
            select(messages).where(
                *self._of(conversation_id),
                or_(messages.c.direction == "in", _TYPED_ON_PHONE),
                messages.c.kind == "message",
                messages.c.received_at >= since,  # implied by the next line, but indexed
                messages.c.sent_at >= since,
            )
        )
        return [_line(row) for row in rows]

    async def find_shop_reaction(
        self, conversation_id: ConversationId, native_id: str
    ) -> tuple[MessageId, datetime] | None:
        reaction = (
            select(messages.c.id, messages.c.reply_to)
            .filter_by(direction="out", kind="reaction", reply_to=native_id)
            .where(*self._of(conversation_id), messages.c.body != "")
            .subquery()
        )
        query = (
            select(reaction.c.id, messages.c.sent_at)
            .join_from(messages, reaction, reaction.c.reply_to == messages.c.native_id)
            .where(*self._of(conversation_id), messages.c.direction == "in")
        )
        row = (await self._connection.execute(query)).first()
        return None if row is None else (row.id, row.sent_at)

    async def text_use(
        self, channel_id: ChannelId, body: str, *, besides: ConversationId
    ) -> TextUse:
        row = (await self._run(_TEXT_USE, channel=channel_id, body=body, besides=besides)).one()
        return TextUse(other_chats=row.chats, was_instant=row.instant)

    async def mark_automatic(
        self, conversation_id: ConversationId, message_id: MessageId, how: AutoReply
    ) -> None:
        await self.add_content(message_id, {AUTOMATIC: how.value})
        await self._connection.execute(
            update(messages)
            .where(*self._of(conversation_id), messages.c.answered_by == message_id)
            .values(
                answered_how=case(
                    (messages.c.revoked_at.is_not(None), MessageResolution.REVOKED.value)
                ),
                answered_by=None,
            )
        )

    async def guessed_replies(
        self, channel_id: ChannelId
    ) -> Mapping[ConversationId, Sequence[ChatLine]]:
        query = select(messages).filter_by(tenant_id=self._tenant_id, channel_id=channel_id)
        query = query.where(IS_GUESSED_REPLY).order_by(messages.c.sent_at)
        by_chat: dict[ConversationId, list[ChatLine]] = {}
        for row in await self._connection.execute(query):
            by_chat.setdefault(row.conversation_id, []).append(_line(row))
        return by_chat

    async def confirm_automatic(self, ids: Sequence[MessageId]) -> None:
        mark = literal({AUTOMATIC: AutoReply.CONFIRMED.value}, JSONB)
        await self._update_rows(
            messages,
            {"id": any_(literal(list(ids), ARRAY(messages.c.id.type)))},
            content=messages.c.content.op("||")(mark),
        )

    async def unmark_automatic(self, message_id: MessageId) -> None:
        await self._update(message_id, content=messages.c.content.op("-")(literal(AUTOMATIC, Text)))

    async def first_waiting_since(self, conversation_id: ConversationId) -> datetime | None:
        moment: datetime | None = await self._connection.scalar(
            select(func.min(messages.c.received_at)).where(*self._of(conversation_id), _WAITING)
        )
        return moment

    async def last_customer_message_at(
        self, conversation_id: ConversationId, *, within: timedelta
    ) -> datetime | None:
        moment: datetime | None = await self._scalar(
            _LAST_WRITTEN, conversation=conversation_id, within=within
        )
        return moment

    async def edit(self, message_id: MessageId, body: str | None, *, at: datetime) -> None:
        kept = case(
            (messages.c.body == body, messages.c.content),
            else_=messages.c.content.op("-")(array(_READ_FROM_TEXT).cast(ARRAY(Text))),
        )
        # the right side wins, so an original that is stored already stays
        content = func.jsonb_build_object(ORIGINAL_BODY, messages.c.body).op("||")(kept)
        await self._update(message_id, content=content, body=body, edited_at=at)

    async def record_edit(self, message: StoredMessage, edit_id: str, *, at: datetime) -> None:
        edit_ids = literal({_EDIT_IDS: [*message.edit_ids, edit_id]}, JSONB)
        await self._update(message.id, content=messages.c.content.op("||")(edit_ids), edited_at=at)

    async def list_edits(self, message: StoredMessage) -> Sequence[StoredMessage]:
        rows = await self._connection.execute(
            _WITH_CUSTOMER.where(
                *self._of(message.conversation_id),
                messages.c.direction == message.direction,
                messages.c.reply_to == message.native_id,
                messages.c.content["quoted"].has_key(EDIT),
            ).order_by(messages.c.sent_at, messages.c.inbox_sequence)
        )
        return [_stored(row) for row in rows]

    async def revoke(self, message_id: MessageId, *, at: datetime) -> None:
        await self._update(
            message_id,
            revoked_at=func.coalesce(messages.c.revoked_at, at),
            answered_how=case(
                (_WAITING, literal(MessageResolution.REVOKED.value)), else_=messages.c.answered_how
            ),
        )

    async def dismiss_replaced_reactions(self, conversation_id: ConversationId) -> bool:
        later = messages.alias("later")
        same = ("tenant_id", "conversation_id", "direction", "kind", "reply_to")
        replacement = select(later.c.id).where(
            *(later.c[name] == messages.c[name] for name in same),
            tuple_(later.c.sent_at, later.c.id) > tuple_(messages.c.sent_at, messages.c.id),
        )
        result = await self._connection.execute(
            update(messages)
            .where(*self._of(conversation_id), _WAITING)
            .where(messages.c.kind == "reaction", replacement.exists())
            .values(answered_how=MessageResolution.NOTHING_TO_ANSWER.value)
        )
        return result.rowcount > 0

    async def dismiss(self, message_id: MessageId) -> None:
        await self._update(message_id, answered_how=MessageResolution.NOTHING_TO_ANSWER.value)

    async def set_ack(self, channel_id: ChannelId, native_id: str, ack: int) -> bool:
        level = func.greatest(
            func.coalesce(messages.c.content["ack"].as_integer(), ack), literal(ack)
        )
        result = await self._connection.execute(
            update(messages)
            .where(
                messages.c.tenant_id == self._tenant_id,
                messages.c.channel_id == channel_id,
                messages.c.direction == "out",
                messages.c.kind == "message",
                messages.c.native_id == native_id,
            )
            .values(content=messages.c.content.op("||")(func.jsonb_build_object("ack", level)))
        )
        return result.rowcount > 0

    async def release_media(
        self, conversation_id: ConversationId, *, within: timedelta
    ) -> Sequence[PendingMessage]:
        return [
            _waiting(row)
            for row in await self._run(_RELEASE_MEDIA, conversation=conversation_id, within=within)
        ]

    async def file_of(self, message_id: MessageId) -> PendingAttachment | None:
        query = _WITH_CUSTOMER.add_columns(conversations.c.address).where(
            messages.c.tenant_id == self._tenant_id, messages.c.id == message_id
        )
        row = (await self._connection.execute(query)).one_or_none()
        if row is None or _FILE in row.content or row.revoked_at is not None:
            return None
        media = row.content.get("media")
        quoted = row.content.get(QUOTED_MEDIA)
        if media is not None:
            chat = row.address
            native_id = row.content.get(BROADCAST_LIST, row.native_id)
            from_me = row.direction == "out"
        elif quoted is not None:  # the shop posted it, or the chat would have it
            chat = STATUS_CHAT if row.content["quoted"].get("status") else row.address
            media = quoted
            native_id = row.content["quoted"]["id"] or ""
            from_me = True
        else:
            return None
        is_accepted = row.direction == "in" and row.answered_how != MessageResolution.REFUSED
        is_direct = BROADCAST_LIST not in row.content
        may_be_proof = is_accepted and is_direct and row.content_type in ("image", "document")
        is_staffs = row.direction == "out" and THROUGH_API not in row.content
        return PendingAttachment(
            channel_id=row.channel_id,
            conversation_id=row.conversation_id,
            wanted=FileReference(
                chat=chat, native_id=native_id, from_me=from_me, path=media.get("path")
            ),
            filename=media.get("filename"),
            is_customer_voice_note=is_accepted and row.content_type == "voice",
            is_staff_voice_note=is_staffs and row.content_type == "voice",
            proof_from=row.customer_id if may_be_proof else None,
            caption=row.body or "",
            quoted=quoted,
        )

    async def recent_from_customer(
        self, conversation_id: ConversationId, within: timedelta | None
    ) -> Sequence[PendingMessage]:
        is_wanted = messages.c.received_at > func.platform_now() - within if within else _WAITING
        rows = await self._connection.execute(
            select(messages)
            .where(*self._of(conversation_id), messages.c.direction == "in", is_wanted)
            .where(messages.c.revoked_at.is_(None))
            .order_by(messages.c.received_at.desc(), messages.c.id.desc())
            .limit(_MAX_RECENT)
        )
        return [_waiting(row) for row in rows][::-1]

    async def conversation_of(self, message_id: MessageId) -> ConversationId | None:
        query = select(messages.c.conversation_id).filter_by(
            tenant_id=self._tenant_id, id=message_id
        )
        found: ConversationId | None = await self._connection.scalar(query)
        return found

    async def has_file(self, message_id: MessageId, path: str) -> bool:
        query = select(messages.c.id).where(
            messages.c.tenant_id == self._tenant_id,
            messages.c.id == message_id,
            messages.c.content[_FILE]["path"].astext == path,
        )
        return await self._connection.scalar(query) is not None

    async def record_download(self, message_id: MessageId, kept: Mapping[str, Any]) -> None:
        rest = messages.c.content.op("-")(literal(QUOTED_MEDIA)).self_group()
        await self._update(message_id, content=rest.op("||")(literal({_FILE: dict(kept)}, JSONB)))

    async def reveal(self, message_id: MessageId, event: MessageEvent) -> None:
        await self._update(message_id, content_type=event.content_type.value, body=event.text)
        await self.add_content(message_id, {"media": event.content["media"]})

    async def add_content(self, message_id: MessageId, entries: Mapping[str, Any]) -> None:
        merged = messages.c.content.op("||")(literal(dict(entries), JSONB))
        await self._update(message_id, content=merged)

    async def pending_voice_note(self, message_id: MessageId) -> PendingVoiceNote | None:
        query = select(messages).where(
            messages.c.tenant_id == self._tenant_id,
            messages.c.id == message_id,
            messages.c.revoked_at.is_(None),
        )
        row = (await self._connection.execute(query)).one_or_none()
        if row is None or "pending" not in row.content.get(TRANSCRIPT, ()):
            return None
        return PendingVoiceNote(
            conversation_id=row.conversation_id,
            native_id=row.native_id,
            path=row.content[_FILE]["path"],
            mimetype=row.content[_FILE]["mimetype"],
            is_from_customer=row.direction == "in",
        )

    async def save_transcript(self, message_id: MessageId, transcript: Mapping[str, Any]) -> None:
        await self.add_content(message_id, {TRANSCRIPT: dict(transcript)})

    async def _update(self, message_id: MessageId, **values: Any) -> None:
        await self._update_rows(messages, {"id": message_id}, **values)

    def _of(self, conversation_id: ConversationId) -> tuple[Any, Any]:
        return (
            messages.c.tenant_id == self._tenant_id,
            messages.c.conversation_id == conversation_id,
        )


def _columns(message: NewMessage) -> dict[str, Any]:
    return to_row(
        message,
        messages,
        but=("edited_at", "revoked_at"),
        content=dict(message.content),
        received_at=message.received_at or func.platform_now(),
    )


def _line(row: Row[Any]) -> ChatLine:
    return ChatLine(
        id=row.id,
        from_shop=row.direction == "out",
        text=row.body if row.content_type == "text" and row.reply_to is None else None,
        sent_at=row.sent_at,
        received_at=row.received_at,
    )


def _waiting(row: Row[Any]) -> PendingMessage:
    return from_row(PendingMessage, row._mapping)


def _stored(row: Row[Any]) -> StoredMessage:
    return from_row(
        StoredMessage,
        row._mapping,
        original=row.content.get(ORIGINAL_BODY, row.body),
        is_revoked=row.revoked_at is not None,
        edit_ids=tuple(row.content.get(_EDIT_IDS, ())),
        is_broadcast=BROADCAST_LIST in row.content,
    )
