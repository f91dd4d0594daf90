"""Domain events of proposals."""

from dataclasses import dataclass
from typing import ClassVar

from commerce_agent.domain.value_objects.ids import ProposalId
from shared.kernel.events import DomainEvent
from shared.kernel.ids import ConversationId


@dataclass(frozen=True, kw_only=True, slots=True)
class ProposalEvent(DomainEvent):
    proposal_id: ProposalId
    conversation_id: ConversationId


@dataclass(frozen=True, kw_only=True, slots=True)
class ProposalCreated(ProposalEvent):
    name: ClassVar[str] = "proposal.created"


@dataclass(frozen=True, kw_only=True, slots=True)
class ProposalClosed(ProposalEvent):
    name: ClassVar[str] = "proposal.closed"

    actor: str = ""
    """The member who recorded its order or payment."""


@dataclass(frozen=True, kw_only=True, slots=True)
class ProposalReopened(ProposalEvent):
    """An undo opened it. It is no new proposal, which a program might accept at once."""

    name: ClassVar[str] = "proposal.reopened"
