"""Port for notifying open console pages of a change, so that they reload."""

from typing import Protocol

from shared.kernel.ids import ConversationId, TenantId


class ChangeNotifier(Protocol):
    """Publishes wake-up messages after a commit. Never raises: a lost one only costs a poll."""

    async def conversation_changed(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> None: ...


def shop_topic(tenant_id: TenantId) -> str:
    """Return the pub/sub topic for changes in a shop."""
    return f"shop:{tenant_id}"
