"""Reads a chat's messages and sends as one transcript."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime

from sqlalchemy import RowMapping, literal_column, select

from commerce_agent.application.ports.conversations.message_store import (
    AUTOMATIC,
    EARLIER,
    THROUGH_API,
)
from commerce_agent.application.ports.conversations.send_store import SendKind
from commerce_agent.domain.services.proposals.transcript import TranscriptLine
from commerce_agent.domain.services.text.message_text import FILE_TYPES, as_typed, quote_line
from commerce_agent.domain.value_objects.delivery import Location
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.tables import messages
from commerce_agent.infrastructure.persistence.turns.questions import MESSAGE_ORDER_SQL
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
    return TranscriptLine(
        id=row["id"],
        by="customer" if row["direction"] == "in" else "automatic" if is_automatic else "staff",
        text=_text(row),
        at=row["at"],
        quote=quote_line(quoted | content),
        choice_id=content.get("row_id"),
        location=location,
        has_file=row["content_type"] in FILE_TYPES,
        is_earlier=EARLIER in content,
        is_deleted=row["revoked_at"] is not None,
        changed_at=row["revoked_at"] or row["edited_at"],
    )


def _send_line(row: RowMapping) -> TranscriptLine:
    return TranscriptLine(
        id=row["id"],
        by="staff" if row["kind"] == SendKind.STAFF else "automatic",
        text=row["body"] or "[file]",
        at=row["created_at"],
    )
