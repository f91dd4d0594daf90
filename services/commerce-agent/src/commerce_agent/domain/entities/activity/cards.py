"""The steps that close a proposal's card, or make one in its place."""

from dataclasses import dataclass
from typing import ClassVar

from commerce_agent.domain.entities.activity.step import Step
from commerce_agent.domain.value_objects.ids import ProposalId
from shared.kernel.ids import ConversationId


@dataclass(frozen=True, kw_only=True)
class CardStep(Step):
    proposal_id: ProposalId
    conversation_id: ConversationId


@dataclass(frozen=True, kw_only=True)
class CardRecorded(CardStep):
    kind: ClassVar[str] = "card_recorded"


@dataclass(frozen=True, kw_only=True)
class CardDismissed(CardStep):
    kind: ClassVar[str] = "card_dismissed"


@dataclass(frozen=True, kw_only=True)
class CardMatched(CardStep):
    """The card was closed as an order or a payment that the books already had."""

    kind: ClassVar[str] = "card_matched"


@dataclass(frozen=True, kw_only=True)
class CardReplaced(CardStep):
    """The money of a dismissed order, or of a known purchase, became a card of its own."""

    kind: ClassVar[str] = "card_replaced"

    successor_id: ProposalId
