"""Repository interface for proposals."""

from collections.abc import Sequence
from datetime import datetime
from typing import Protocol

from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.value_objects.ids import ProposalId
from shared.kernel.ids import ConversationId


class ProposalRepository(Protocol):
    """One tenant's proposals."""

    async def get(self, wanted: ProposalId) -> Proposal:
        """Return a proposal. Raises `ProposalNotFound`."""
        ...

    async def conversation_of(self, wanted: ProposalId) -> ConversationId:
        """Return the chat to lock before a proposal is loaded. Raises `ProposalNotFound`."""
        ...

    async def of_conversation(
        self, conversation_id: ConversationId, *, closed_since: datetime | None = None
    ) -> Sequence[Proposal]:
        """Return a chat's open proposals and those closed since a time, oldest first."""
        ...

    def add(self, new: Proposal) -> None: ...
