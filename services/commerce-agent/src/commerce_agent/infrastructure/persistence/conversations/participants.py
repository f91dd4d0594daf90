"""SQL storage for participants and their drafts."""

from collections.abc import Collection, Sequence

from sqlalchemy import delete, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.infrastructure.persistence.helpdesk.tables import drafts, participants
from shared.kernel.ids import ConversationId, TenantId
from shared.persistence.metadata import NOW


class SqlParticipants:
    """SQL implementation of `Participants`."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        self._connection = connection
        self._tenant_id = tenant_id

    async def join(
        self, conversation_id: ConversationId, members: Collection[UserId], *, actor: str
    ) -> Sequence[UserId]:
        if not members:
            return []
        rows = [
            self._key(conversation_id, member) | {"added_by": actor}
            for member in sorted(set(members))
        ]
        new = insert(participants).values(rows).on_conflict_do_nothing()
        joined = await self._connection.execute(new.returning(participants.c.member_id))
        return [UserId(member) for member in joined.scalars()]

    async def set_unread_mention(
        self, conversation_id: ConversationId, members: Collection[UserId], *, unread: bool
    ) -> None:
        if members:
            await self._connection.execute(
                update(participants)
                .filter_by(tenant_id=self._tenant_id, conversation_id=conversation_id)
                .where(participants.c.member_id.in_(members))
                .values(has_unread_mention=unread)
            )

    async def leave(self, conversation_id: ConversationId, member_id: UserId) -> bool:
        key = self._key(conversation_id, member_id)
        result = await self._connection.execute(delete(participants).filter_by(**key))
        return result.rowcount == 1

    async def keep_draft(
        self, conversation_id: ConversationId, member_id: UserId, text: str
    ) -> None:
        key = self._key(conversation_id, member_id)
        if not text:
            await self._connection.execute(delete(drafts).filter_by(**key))
            return
        statement = insert(drafts).values(**key, body=text)
        await self._connection.execute(
            statement.on_conflict_do_update(
                index_elements=list(key), set_={"body": text, "updated_at": NOW}
            )
        )

    def _key(self, conversation_id: ConversationId, member_id: UserId) -> dict[str, object]:
        return {
            "tenant_id": self._tenant_id,
            "conversation_id": conversation_id,
            "member_id": member_id,
        }
