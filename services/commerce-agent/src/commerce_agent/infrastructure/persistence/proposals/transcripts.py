"""Reads a chat's messages and sends as one transcript."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime

from sqlalchemy import RowMapping, literal_column, select

from commerce_agent.application.ports.conversations.message_store import (
    AUTOMATIC,
    EARLIER,
    THROUGH_API,
)
from commerce_agent.application.ports.conversations.send_store import SendKind
from commerce_agent.domain.services.inbound.auto_replies import GUESSES
from commerce_agent.domain.services.proposals.transcript import TranscriptLine
from commerce_agent.domain.services.text.message_text import (
    FILE_TYPES,
    TRANSCRIPT,
    as_typed,
    describe,
    quote_line,
    transcript_of,
)
from commerce_agent.domain.value_objects.delivery import Location
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.proposals.line_files import (
    attached_file,
    own_post,
    quoted_file,
)
from commerce_agent.infrastructure.persistence.tables import messages
from commerce_agent.infrastructure.persistence.turns.questions import MESSAGE_ORDER_SQL
from shared.channels.events import BROADCAST_LIST, ContentType
from shared.channels.quotes import OWN_POST
from shared.kernel.errors import Invalid
from shared.kernel.ids import ConversationId
from shared.persistence.tables import sends


class SqlTranscriptStore(TenantStore):
    """SQL implementation of `TranscriptStore`."""

    async def read(
        self, conversation_id: ConversationId, *, since: datetime, limit: int
    ) -> Sequence[TranscriptLine]:
        chat = {"tenant_id": self._tenant_id, "conversation_id": conversation_id}
        latest_messages = (
            select(messages, literal_column(MESSAGE_ORDER_SQL.format(m="")).label("at"))
            .filter_by(**chat)
            .where(messages.c.sent_at >= since)
            .order_by(messages.c.sent_at.desc(), messages.c.inbox_sequence.desc().nulls_last())
            .limit(limit)
        )
        latest_sends = (
            select(sends)
            .filter_by(**chat)
            .where(sends.c.created_at >= since, sends.c.state.not_in(("failed", "cancelled")))
            .order_by(sends.c.seq.desc())
            .limit(limit)
        )
        received = (await self._connection.execute(latest_messages)).mappings().all()
        sent = (await self._connection.execute(latest_sends)).mappings().all()

        texts = {row["native_id"]: row["body"] for row in sent}
        texts |= {row["native_id"]: _text(row) for row in received}
        lines = [_message_line(row, texts.get(row["reply_to"] or "")) for row in reversed(received)]
        lines += map(_send_line, reversed(sent))
        return sorted(lines, key=lambda line: line.at)[-limit:]


def _text(row: RowMapping) -> str:
    if row["revoked_at"]:
        return "[deleted]"
    if row["kind"] == "reaction":
        return str(row["body"] or "[reaction removed]")
    return as_typed(row["content_type"], row["body"], row["content"])


def _message_line(row: RowMapping, target: str | None) -> TranscriptLine:
    content = row["content"]
    is_automatic = AUTOMATIC in content or THROUGH_API in content
    quoted = {"quoted": {"text": target}} if target else {}
    location = None
    with suppress(KeyError, TypeError, ValueError, Invalid):
        location = Location(
            latitude=float(content["latitude"]), longitude=float(content["longitude"])
        )
    line = TranscriptLine(
        id=row["id"],
        by="customer" if row["direction"] == "in" else "automatic" if is_automatic else "staff",
        text=_text(row),
        at=row["at"],
        quote=quote_line(quoted | content, origin=_post_origin(row)),
        choice_id=content.get("row_id"),
        location=location,
        has_file=row["content_type"] in FILE_TYPES,
        may_be_staffs=content.get(AUTOMATIC) in GUESSES,
        is_broadcast=BROADCAST_LIST in content,
        is_earlier=EARLIER in content,
        is_deleted=row["revoked_at"] is not None,
        changed_at=row["revoked_at"] or row["edited_at"],
    )
    is_message = row["kind"] == "message" and not line.is_deleted
    return _with_files(line, row) if is_message else line


def _with_files(line: TranscriptLine, row: RowMapping) -> TranscriptLine:
    content = row["content"]
    is_from_customer = line.by == "customer"
    attached = attached_file(row["content_type"], content, is_from_customer=is_from_customer)
    if line.by == "automatic" or (row["content_type"] == ContentType.UNKNOWN and row["body"]):
        attached = None
    return replace(
        line,
        file=attached or quoted_file(content, is_from_customer=is_from_customer),
        post=own_post(content, is_from_customer=is_from_customer),
        is_spoken=bool(transcript_of(content)),
        is_only_file=attached is not None and not row["body"],
    )


def _post_origin(row: RowMapping) -> str:
    quoted = row["content"].get("quoted", {})
    if not (quoted.get("status") or OWN_POST in quoted):
        return ""
    kind = "Status" if quoted.get("status") else "group post"
    post = own_post(row["content"], is_from_customer=row["direction"] == "in")
    return f"a {kind} that is not the shop's" if post is None else f"the shop's {kind}"


def _send_line(row: RowMapping) -> TranscriptLine:
    is_staffs = row["kind"] == SendKind.STAFF
    media = row["media"] or {}
    content_type = media.get("type", ContentType.TEXT)
    # a sent recording is never transcribed
    content = {"file": media, TRANSCRIPT: {}}
    file = attached_file(content_type, content, is_from_customer=False) if is_staffs else None
    return TranscriptLine(
        id=row["id"],
        by="staff" if is_staffs else "automatic",
        text=describe(content_type, row["body"], {}) if file else row["body"] or "[file]",
        at=row["created_at"],
        file=file,
        is_only_file=file is not None and not row["body"],
    )
