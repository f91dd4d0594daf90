"""Domain events of proposals."""

from commerce_agent.domain.value_objects.ids import ProposalId
from shared.kernel.events import DomainEvent
from shared.kernel.ids import ConversationId


class ProposalEvent(DomainEvent):
    proposal_id: ProposalId
    conversation_id: ConversationId


class ProposalCreated(ProposalEvent):
    name = "proposal.created"


class ProposalClosed(ProposalEvent):
    name = "proposal.closed"

    actor: str = ""
    """The member who recorded its order or payment."""


class ProposalReopened(ProposalEvent):
    """An undo opened it. It is no new proposal, which a program might accept at once."""

    name = "proposal.reopened"
