"""Identifiers: UUID version 7, globally unique and sorted by creation time."""

from typing import NewType
from uuid import UUID, uuid7

TenantId = NewType("TenantId", UUID)
ChannelId = NewType("ChannelId", UUID)
ConversationId = NewType("ConversationId", UUID)
SendId = NewType("SendId", UUID)
InboxId = NewType("InboxId", UUID)


def new_id() -> UUID:
    """Return an id that is greater than every one this process made before."""
    return uuid7()
