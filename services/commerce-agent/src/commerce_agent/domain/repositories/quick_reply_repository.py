"""Repository interface for quick replies."""

from collections.abc import Sequence
from typing import Protocol

from commerce_agent.domain.entities.quick_reply import QuickReply
from commerce_agent.domain.value_objects.ids import QuickReplyId


class QuickReplyRepository(Protocol):
    """The quick replies of the unit of work's tenant."""

    async def get(self, reply_id: QuickReplyId) -> QuickReply:
        """Raises `QuickReplyNotFound`."""
        ...

    async def find_by_shortcut(self, shortcut: str) -> QuickReply | None:
        """Find the active quick reply with a shortcut such as ``/hello``."""
        ...

    async def usable(self) -> Sequence[QuickReply]:
        """Return the active quick replies."""
        ...

    async def count_use(self, reply: QuickReply) -> None:
        """Increment the usage count."""
        ...

    def add(self, reply: QuickReply) -> None:
        """Add a new quick reply. Writing it may raise `ShortcutTaken`."""
        ...

    async def remove(self, reply: QuickReply) -> None: ...
