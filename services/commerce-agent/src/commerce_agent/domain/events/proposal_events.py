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


@dataclass(frozen=True, kw_only=True, slots=True)
class ProposalAsked(ProposalCreated):
    """A question has its own events, because a program may accept every new proposal."""

    name: ClassVar[str] = "proposal.asked"


@dataclass(frozen=True, kw_only=True, slots=True)
class ProposalAnswered(ProposalClosed):
    name: ClassVar[str] = "proposal.answered"


@dataclass(frozen=True, kw_only=True, slots=True)
class FurtherProposalCreated(ProposalCreated):
    """An expense, a refund or a day to pay. These have their own events, as questions do."""

    name: ClassVar[str] = "proposal.further_created"


@dataclass(frozen=True, kw_only=True, slots=True)
class FurtherProposalClosed(ProposalClosed):
    name: ClassVar[str] = "proposal.further_closed"
