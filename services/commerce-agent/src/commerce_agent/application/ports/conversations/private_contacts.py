"""Port for the stored work of a contact who becomes private."""

from datetime import datetime
from typing import Protocol

from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.ids import ConversationId


class PrivateContactStore(Protocol):
    """The private contacts of one tenant."""

    async def exist(self) -> bool:
        """Check whether any contact is private now."""
        ...

    async def addresses(self) -> set[str]:
        """Return the addresses of all who are private now. It locks nothing."""
        ...

    async def has_open_order(self, customer_id: CustomerId) -> bool:
        """Check for an unfinished order or return, a waiting approval, or an unchecked proof."""
        ...

    async def was_created_after(self, customer_id: CustomerId, moment: datetime) -> bool: ...

    async def stop_work(self, conversation_id: ConversationId) -> None:
        """Fence a locked chat's turn, and end its queued sends, its files' tasks and questions."""
        ...
