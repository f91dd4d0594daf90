"""The steps that close a proposal's card, or make one in its place."""

from commerce_agent.domain.entities.activity.step import Step
from commerce_agent.domain.value_objects.ids import ProposalId
from shared.kernel.ids import ConversationId


class CardStep(Step):
    proposal_id: ProposalId
    conversation_id: ConversationId


class CardRecorded(CardStep):
    kind = "card_recorded"


class CardDismissed(CardStep):
    kind = "card_dismissed"


class CardMatched(CardStep):
    """The card was closed as an order or a payment that the books already had."""

    kind = "card_matched"


class CardReplaced(CardStep):
    """The money of a dismissed order, or of a known purchase, became a card of its own."""

    kind = "card_replaced"

    successor_id: ProposalId
