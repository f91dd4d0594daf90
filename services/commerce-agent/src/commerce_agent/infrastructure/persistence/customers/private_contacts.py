"""SQL for private contacts. The conditions are for statements that bind ``:tenant``."""

# ruff: noqa: S608 - the statements are built from constants

from datetime import datetime
from typing import Final

from sqlalchemy import select, text

from commerce_agent.application.tasks import MATCH_TASK
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.customers.erasure import HAS_OPEN_ORDER_SQL
from commerce_agent.infrastructure.persistence.tables import (
    WAS_EVER_PRIVATE_SQL,
    customer_aliases,
    customers,
)
from shared.kernel.ids import ConversationId

EVER_PRIVATE_IDS_SQL: Final = (
    f"SELECT id FROM customers WHERE tenant_id = :tenant AND ({WAS_EVER_PRIVATE_SQL})"
)
# Not EXISTS, for which the planner may scan the table in the hope of an early match.
HAD_PRIVATE_CONTACT_SQL: Final = f"(SELECT count(*) > 0 FROM ({EVER_PRIVATE_IDS_SQL}) contacts)"

_EXIST: Final = text(
    "SELECT count(*) > 0 FROM customers WHERE tenant_id = :tenant AND ai_mode = 'private'"
)
_HAS_OPEN_ORDER: Final = text(
    f"""
    SELECT {HAS_OPEN_ORDER_SQL}
        OR EXISTS (SELECT FROM orders WHERE tenant_id = :tenant AND customer_id = :customer
                   AND status = 'draft' AND approval_requested_at IS NOT NULL)
    """
)

_IN_CHAT: Final = "tenant_id = :tenant AND conversation_id = :conversation"
_PROBLEM: Final = "jsonb_build_object('problem', 'private')"
_FENCE_TURN: Final = """
    UPDATE conversations SET lease_epoch = lease_epoch + 1, lease_owner = NULL, lease_until = NULL
    WHERE tenant_id = :tenant AND id = :conversation
"""
_CANCEL_SENDS: Final = "SELECT cancel_private_sends(:tenant, :conversation)"
# The tasks stay: one that is running removes the file that it has just saved.
_END_DOWNLOADS: Final = f"""
    UPDATE messages SET content = jsonb_set(content - 'quoted_media', '{{file}}', {_PROBLEM})
    WHERE {_IN_CHAT} AND content ?| ARRAY['media', 'quoted_media'] AND NOT content ? 'file'
"""
_END_TRANSCRIPTIONS: Final = f"""
    UPDATE messages SET content = jsonb_set(content, '{{transcript}}', {_PROBLEM})
    WHERE {_IN_CHAT} AND content -> 'transcript' ? 'pending'
"""
_END_IMAGE_MATCHES: Final = f"""
    WITH ended AS (
        UPDATE messages SET content = jsonb_set(content, '{{shows}}', {_PROBLEM})
        WHERE {_IN_CHAT} AND content -> 'shows' ? 'pending' RETURNING CAST(id AS text)
    )
    DELETE FROM queue_messages
    WHERE tenant_id = :tenant AND kind = '{MATCH_TASK}' AND key IN (TABLE ended)
"""
_DROP_QUESTIONS: Final = f"DELETE FROM knowledge_questions WHERE {_IN_CHAT}"


class SqlPrivateContactStore(TenantStore):
    """SQL implementation of `PrivateContactStore`."""

    async def exist(self) -> bool:
        return bool(await self._scalar(_EXIST))

    async def addresses(self) -> set[str]:
        query = (
            select(customer_aliases.c.address)
            .join(customers)
            .where(
                customers.c.tenant_id == self._tenant_id,
                customers.c.ai_mode == AiMode.PRIVATE.value,
            )
        )
        return set(await self._connection.scalars(query))

    async def has_open_order(self, customer_id: CustomerId) -> bool:
        return bool(await self._scalar(_HAS_OPEN_ORDER, customer=customer_id))

    async def was_created_after(self, customer_id: CustomerId, moment: datetime) -> bool:
        query = select(customers.c.created_at > moment).where(
            customers.c.tenant_id == self._tenant_id, customers.c.id == customer_id
        )
        return bool(await self._connection.scalar(query))

    async def stop_work(self, conversation_id: ConversationId) -> None:
        values = {"tenant": self._tenant_id, "conversation": conversation_id}
        for statement in (
            _FENCE_TURN,
            _CANCEL_SENDS,
            _END_DOWNLOADS,
            _END_TRANSCRIPTIONS,
            _END_IMAGE_MATCHES,
            _DROP_QUESTIONS,
        ):
            await self._connection.execute(text(statement), values)
