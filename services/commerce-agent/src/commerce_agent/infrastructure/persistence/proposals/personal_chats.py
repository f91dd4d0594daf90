"""SQL read query for the chats that are paused because they look personal."""

from dataclasses import dataclass
from datetime import datetime
from typing import Final

from sqlalchemy import select

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.base.visibility import VisibilityFilter
from commerce_agent.infrastructure.persistence.tables import conversations, customers, messages
from shared.kernel.ids import ConversationId, TenantId
from shared.persistence.database import Database
from shared.persistence.mapping import from_row

HAS_NEW_MESSAGES: Final = (conversations.c.last_message_at > conversations.c.personal_since).is_(
    True
)


@dataclass(frozen=True, slots=True, kw_only=True)
class PersonalChat:
    conversation_id: ConversationId
    customer_id: CustomerId
    name: str | None
    phone: str | None
    paused_at: datetime
    last_message: str | None
    """``None`` for a file without a caption."""
    last_message_at: datetime | None
    has_new_messages: bool


class SqlPersonalChatQueries(SqlQueries):
    def __init__(self, database: Database, visibility: VisibilityFilter) -> None:
        super().__init__(database)
        self._visibility = visibility

    async def list(
        self, tenant_id: TenantId, *, limit: int, cursor: str | None = None
    ) -> Page[PersonalChat]:
        """List the paused chats that the viewer may see."""
        chat = conversations.c
        last_message = (
            select(messages.c.body)
            .filter_by(
                tenant_id=tenant_id, conversation_id=chat.id, kind="message", revoked_at=None
            )
            .order_by(messages.c.sent_at.desc())
            .limit(1)
        )
        query = (
            select(
                chat.id,
                chat.customer_id,
                customers.c.name,
                customers.c.phone,
                chat.personal_since.label("paused_at"),
                last_message.scalar_subquery().label("last_message"),
                chat.last_message_at,
                HAS_NEW_MESSAGES.label("has_new_messages"),
            )
            .join_from(conversations, customers)
            .where(chat.tenant_id == tenant_id, chat.personal_since.is_not(None))
            .where(self._visibility.allows(conversations))
        )
        page = await self._select_page(tenant_id, query, limit, cursor, id=chat.id)
        return page.map(lambda row: from_row(PersonalChat, row, conversation_id=row["id"]))
