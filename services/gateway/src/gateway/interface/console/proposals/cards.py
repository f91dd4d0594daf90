"""A proposal as one member sees it, on the page of proposals and in its chat."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Final, NamedTuple

from commerce_agent.application.services.proposals.reviews import ProposalReview
from commerce_agent.domain.entities.proposals.content import ProposedPayment
from commerce_agent.domain.entities.proposals.proposal import Proposal, ProposalWaits
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.infrastructure.persistence.proposals.queries import QuotedMessage
from gateway.application.services.conversations.proposal_rights import (
    require_may_accept,
    require_may_decide,
)
from gateway.interface.console.delivery.warnings import warning_texts
from gateway.interface.console.orders.recording import account_names
from gateway.interface.console.view import View
from gateway.interface.i18n.errors import error_message
from shared.kernel.clock import utc_now
from shared.kernel.errors import Forbidden
from shared.kernel.ids import ConversationId

_POLLED_WITHIN: Final = timedelta(minutes=5)


class AcceptButton(NamedTuple):
    """One way to accept. Only a payment has a method, and only a transfer an account."""

    method: ManualMethod | None = None
    account: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposalCard:
    review: ProposalReview
    quotes: Sequence[QuotedMessage]
    buttons: Sequence[AcceptButton]
    """Those that the member has the rights for."""
    may_decide: bool
    may_take_stated: bool

    @property
    def obstacle(self) -> str:
        error = self.review.obstacle
        return error_message(error) if error else ""

    @property
    def only_waits(self) -> bool:
        """True if nothing is wrong, but another proposal comes first."""
        return isinstance(self.review.obstacle, ProposalWaits)

    @property
    def warnings(self) -> list[str]:
        return warning_texts(self.review.warnings)

    @property
    def is_polled(self) -> bool:
        """True around the time of its chat's reading, which has no event if it changes nothing."""
        due_at = self.review.reading_due_at
        return due_at is not None and abs(due_at - utc_now()) <= _POLLED_WITHIN


async def load_cards(view: View, conversation_id: ConversationId) -> list[ProposalCard]:
    """Load the cards of a chat's open proposals."""
    listed = await view.proposal_queries.list(view.tenant_id, conversation_id=conversation_id)
    if not listed.data:
        return []
    reviews = await view.proposals.reviews.of_chat(
        view.tenant_id, conversation_id, corrects_stock=True
    )
    quotes = await view.proposal_queries.quotes(view.tenant_id, listed.data)
    accounts = await account_names(view)
    return [
        ProposalCard(
            review=review,
            quotes=[quotes[each] for each in review.proposal.quoted_ids if each in quotes],
            buttons=[
                button
                for button in _buttons(review.proposal, accounts)
                if _passes(require_may_accept, view.caller, review, button.method)
            ],
            may_take_stated=review.as_stated is not None
            and _passes(require_may_accept, view.caller, review.as_stated, None),
            may_decide=_passes(require_may_decide, view.caller, review.proposal),
        )
        for review in reviews
    ]


def _buttons(proposal: Proposal, accounts: Sequence[str]) -> list[AcceptButton]:
    content = proposal.content
    if not isinstance(content, ProposedPayment):
        return [AcceptButton()]
    buttons = []
    for method in [content.method] if content.method else list(ManualMethod):
        if method is ManualMethod.BANK_TRANSFER and len(accounts) > 1:
            buttons += [AcceptButton(method, account) for account in accounts]
        else:
            buttons.append(AcceptButton(method))
    return buttons


def _passes(check: Callable[..., None], *arguments: object) -> bool:
    try:
        check(*arguments)
    except Forbidden:
        return False
    return True
