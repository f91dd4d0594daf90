"""SQL storage for the files that readings met, and the query for those that staff are shown."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any, Final
from uuid import UUID

from sqlalchemy import ColumnElement, Exists, Select, delete, exists, func, select, text, update
from sqlalchemy.dialects.postgresql import insert

from commerce_agent.domain.entities.proposals.content import ProposalKind
from commerce_agent.domain.services.proposals.transcript import LineFile
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.proposals.tables import (
    DECISIONS,
    IS_WORK,
    file_readings,
    proposals,
)
from commerce_agent.infrastructure.persistence.tables import conversations, customers
from shared.kernel.ids import ConversationId, TenantId

SHOWN_FOR: Final = timedelta(days=5)
"""The time for which an unread file is listed. A card that is made in this time keeps it."""
_FILE: Final = file_readings.c


class SqlFileReadingStore(TenantStore):
    """SQL implementation of `FileReadingStore`."""

    async def replace(
        self, conversation_id: ConversationId, files: Mapping[UUID, LineFile]
    ) -> None:
        chat = {"tenant_id": self._tenant_id, "conversation_id": conversation_id}
        gone = delete(file_readings).filter_by(**chat).where(_FILE.message_id.not_in(list(files)))
        await self._connection.execute(gone)
        if not files:
            return

        rows = [
            {
                **chat,
                "message_id": message_id,
                "content_type": file.content_type,
                "is_from_customer": file.is_from_customer,
                "reason": file.problem,
            }
            for message_id, file in files.items()
        ]
        added = insert(file_readings).values(rows)
        await self._connection.execute(
            added.on_conflict_do_update(
                constraint=file_readings.primary_key,
                set_={
                    name: added.excluded[name]
                    for name in ("content_type", "is_from_customer", "reason")
                },
                where=_FILE.reason.is_not(None),
            )
        )

    async def find_chat_missing(self, message_id: UUID) -> ConversationId | None:
        query = select(_FILE.conversation_id).filter_by(
            tenant_id=self._tenant_id, message_id=message_id
        )
        found: ConversationId | None = await self._connection.scalar(
            query.where(_FILE.reason.is_not(None))
        )
        return found

    async def mark_checked(self, conversation_id: ConversationId, *, until: datetime) -> None:
        await self._connection.execute(
            update(file_readings)
            .filter_by(tenant_id=self._tenant_id, conversation_id=conversation_id)
            .where(_FILE.created_at <= until)
            .values(is_checked=True)
        )


def select_unread(tenant_id: TenantId, *, on_cards: bool) -> Select[*tuple[Any, ...]]:
    """Select the unread files of the chats that have a card, or of those that have none.

    Staff's decision ends a file, once no other card is open that named it too.
    """
    decided = proposals.alias("decided")
    is_decided = exists().where(
        decided.c.conversation_id == _FILE.conversation_id,
        decided.c.kind != ProposalKind.REPLY,
        decided.c.status.in_(DECISIONS),
        decided.c.decided_at >= _FILE.created_at,
        ~_has_card(proposals.c.created_at <= decided.c.decided_at),
    )
    is_on_card = _has_card(proposals.c.created_at < _FILE.created_at + SHOWN_FOR)
    is_recent = _FILE.created_at > func.platform_now() - SHOWN_FOR
    return (
        select(file_readings, func.coalesce(customers.c.name, customers.c.phone).label("customer"))
        .join_from(file_readings, conversations)
        .join_from(conversations, customers)
        .where(_FILE.tenant_id == tenant_id, _FILE.reason.is_not(None), ~_FILE.is_checked)
        .where(conversations.c.personal_since.is_(None))
        .where(customers.c.ai_mode.is_distinct_from(AiMode.PRIVATE))
        .where(~is_decided, is_on_card if on_cards else is_recent & ~_has_card())
        .order_by(_FILE.created_at, _FILE.message_id)
    )


def _has_card(*where: ColumnElement[bool]) -> Exists:
    of_chat = proposals.c.conversation_id == _FILE.conversation_id
    return exists().where(of_chat, text(IS_WORK), *where).correlate_except(proposals)
