"""Staff's decisions on proposals."""

from dataclasses import dataclass

from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.proposals.proposal import (
    Proposal,
    ProposalNotFound,
    ProposalStatus,
)
from commerce_agent.domain.value_objects.ids import ProposalId
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class ProposalService:
    """Accepts and dismisses proposals. The chat's lock serializes that, so only the first counts."""

    uow: UnitOfWorkFactory

    async def get(self, tenant_id: TenantId, proposal_id: ProposalId) -> Proposal:
        """Return a proposal of a chat that the caller may see. Raises `ProposalNotFound`."""
        async with self.uow(tenant_id) as uow:
            proposal, _ = await _lock(uow, proposal_id)
        return proposal

    async def close_edited(self, tenant_id: TenantId, proposal_id: ProposalId) -> None:
        """Close a proposal that staff record through a form. A repeated call changes nothing.

        Call it first in the form's `all_or_nothing` block, because it locks the chat.
        Raises `ProposalNotFound`, `ProposalOutdated`, `ProposalDecided`.
        """
        async with self.uow(tenant_id) as uow:
            proposal, _ = await _lock(uow, proposal_id)
            if proposal.status is not ProposalStatus.EDITED:
                proposal.close(ProposalStatus.EDITED, at=await uow.now())
            await uow.commit()


async def _lock(uow: UnitOfWork, proposal_id: ProposalId) -> tuple[Proposal, Conversation]:
    conversation = await uow.conversations.find(await uow.proposals.conversation_of(proposal_id))
    if conversation is None:
        raise ProposalNotFound
    return await uow.proposals.get(proposal_id), conversation
