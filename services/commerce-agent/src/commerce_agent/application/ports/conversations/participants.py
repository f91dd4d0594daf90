"""Ports for a conversation's participants and drafts, and for telling open consoles of a change."""

from collections.abc import Collection, Sequence
from typing import Protocol

from commerce_agent.domain.value_objects.ids import UserId
from shared.kernel.ids import ConversationId, TenantId


class Participants(Protocol):
    """Participants and drafts of existing conversations. Does not lock the conversation."""

    async def join(
        self, conversation_id: ConversationId, members: Collection[UserId], *, actor: str
    ) -> Sequence[UserId]:
        """Add members as participants, and return those who are new."""
        ...

    async def set_unread_mention(
        self, conversation_id: ConversationId, members: Collection[UserId], *, unread: bool
    ) -> None:
        """Set or clear the mark that a note mentions these participants."""
        ...

    async def leave(self, conversation_id: ConversationId, member_id: UserId) -> bool:
        """Remove a participant. Returns ``False`` if the member was not one."""
        ...

    async def keep_draft(
        self, conversation_id: ConversationId, member_id: UserId, text: str
    ) -> None:
        """Save a member's draft, replacing the previous one. An empty text deletes it."""
        ...


class ChangeNotifier(Protocol):
    """Publishes wake-up messages after a commit. Never raises: a lost one only costs a poll."""

    async def conversation_changed(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> None: ...


def shop_topic(tenant_id: TenantId) -> str:
    """Return the pub/sub topic for changes in a shop."""
    return f"shop:{tenant_id}"
