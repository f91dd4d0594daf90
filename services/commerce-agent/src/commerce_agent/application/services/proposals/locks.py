"""Locks a proposal through its chat, so that it is decided once."""

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.proposals.proposal import (
    Proposal,
    ProposalNotFound,
    ProposalOutdated,
)
from commerce_agent.domain.value_objects.ids import ProposalId


async def lock_proposal(uow: UnitOfWork, proposal_id: ProposalId) -> tuple[Proposal, Conversation]:
    """Lock a chat that the caller may see, and read its proposal. Raises `ProposalNotFound`."""
    conversation = await uow.conversations.find(await uow.proposals.conversation_of(proposal_id))
    if conversation is None:
        raise ProposalNotFound
    return await uow.proposals.get(proposal_id), conversation


async def lock_current(uow: UnitOfWork, proposal_id: ProposalId) -> tuple[Proposal, Conversation]:
    """Lock an open proposal. Raises `ProposalOutdated` if its chat has unread messages."""
    proposal, conversation = await lock_proposal(uow, proposal_id)
    proposal.require_open()
    if conversation.reading_due_at is not None:
        raise ProposalOutdated
    return proposal, conversation


async def lock_editable(uow: UnitOfWork, proposal_id: ProposalId) -> Proposal:
    """Refuse an edit while the chat goes on. If its reading is held up, an edit is the only way."""
    proposal, conversation = await lock_proposal(uow, proposal_id)
    due_at = conversation.reading_due_at
    if proposal.is_open and due_at is not None and due_at > await uow.now():
        raise ProposalOutdated
    return proposal
