"""Repository interface for follow-ups."""

from collections.abc import Sequence
from datetime import datetime
from typing import Protocol
from uuid import UUID

from commerce_agent.domain.entities.follow_up import FollowUp, SkipReason
from commerce_agent.domain.value_objects.ids import CustomerId, FollowUpId
from shared.kernel.ids import ConversationId


class FollowUpRepository(Protocol):
    """The follow-ups of one tenant. Lock the conversation before loading one to change it."""

    async def get(self, wanted: UUID) -> FollowUp:
        """Raises `FollowUpNotFound`."""
        ...

    def add(self, new: FollowUp) -> None: ...

    async def add_once(self, follow_up: FollowUp) -> bool:
        """Insert a follow-up now, unless its id exists. Needs no lock."""
        ...

    async def open_in(self, conversation_id: ConversationId) -> Sequence[FollowUp]:
        """List the conversation's waiting and scheduled follow-ups."""
        ...

    async def move_to_real_chat(self, follow_up_id: FollowUpId) -> None:
        """Move an order's open follow-up out of a simulator chat that its customer never sees."""
        ...

    async def find_conversation(self, follow_up_id: FollowUpId) -> ConversationId | None:
        """Find a follow-up's conversation, without loading either."""
        ...

    async def latest_conversation(self, customer_id: CustomerId) -> ConversationId | None:
        """Find the customer's conversation with the latest message. Takes no lock."""
        ...

    async def last_customer_message_at(self, conversation_id: ConversationId) -> datetime | None:
        """Return the arrival time of the customer's latest message."""
        ...

    async def find_obstacle(self, follow_up: FollowUp) -> SkipReason | None:
        """Return what prevents a stored follow-up now. The messenger's claim checks the same."""
        ...

    async def find_rating_question(
        self, conversation_id: ConversationId, *, sent_at: datetime, reply_to: str | None
    ) -> FollowUp | None:
        """Find the rating question to which a customer message replies, before it is stored.

        The message must quote the question, or follow it with nothing in between but automatic
        notifications and messages that needed no answer. A rating can be corrected for an hour.
        """
        ...
