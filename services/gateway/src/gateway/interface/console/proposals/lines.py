"""Sorts a chat's cards into lines, which one tap records together, and cards that ask or warn."""

from collections.abc import Sequence
from dataclasses import dataclass
from uuid import UUID

from commerce_agent.application.services.proposals.questions import QuestionKind, open_questions
from commerce_agent.application.services.proposals.review import ProposalReview
from commerce_agent.domain.entities.proposals.content import (
    FurtherContent,
    ProposalKind,
    ProposedOrder,
    ProposedPayment,
    ProposedRefund,
)
from commerce_agent.domain.value_objects.ids import ProposalId
from gateway.interface.console.proposals.buttons import AcceptButton
from gateway.interface.console.proposals.cards import ProposalCard


@dataclass(frozen=True, slots=True)
class CardLine:
    """A card that leaves nothing to choose."""

    card: ProposalCard
    payment: ProposalCard | None = None
    """The card of the payment that is recorded with its order."""
    is_refunded: bool = False
    """True for an order that another card of its chat refunds and cancels."""

    @property
    def button(self) -> AcceptButton | None:
        """``None`` while it waits for an earlier line."""
        return self.card.buttons[0] if self.card.buttons else None

    @property
    def review(self) -> ProposalReview:
        """What would be recorded."""
        return self.button.review if self.button else self.card.review

    @property
    def id(self) -> ProposalId:
        return self.card.review.proposal.id

    @property
    def key(self) -> str:
        """What the member saw: its chat, its proposals and its sum."""
        total = self.review.total
        payment_id = self.payment.review.proposal.id if self.payment else ""
        chat_id = self.review.proposal.conversation_id
        return f"{chat_id}_{self.id}_{payment_id}_{total.amount if total else ''}"


def sort_cards(cards: Sequence[ProposalCard]) -> tuple[list[CardLine], list[ProposalCard]]:
    """Return one chat's lines, and its other cards. A proposed reply is neither."""
    left = [card for card in cards if card.review.proposal.content.kind is not ProposalKind.REPLY]
    if any(card.unread_files for card in left):
        return [], left

    contents = [card.review.proposal.content for card in left]
    cancelled: list[UUID | None] = [
        each.order_id for each in contents if isinstance(each, ProposedRefund) and each.cancels
    ]
    lines: list[CardLine] = []
    others: list[ProposalCard] = []
    while left:
        card = left.pop(0)
        with_order = card.buttons[0].payment if card.buttons else None
        payment = next((each for each in left if each.review is with_order), None)
        waits_for_answer = card.only_waits and bool(others)
        if waits_for_answer or not _is_plain(card) or (payment and payment.sources):
            others.append(card)
            continue
        lines.append(CardLine(card, payment, is_refunded=card.review.proposal.id in cancelled))
        left = [each for each in left if each is not payment]
    return lines, others


def _is_plain(card: ProposalCard) -> bool:
    review = card.review
    content = review.proposal.content
    asked = {question["kind"] for question in open_questions(review)}
    if not card.held:  # the member may not use it, or an earlier card asks about it
        asked.discard(QuestionKind.HELD_MONEY)
    if asked or card.sources or not card.may_decide:
        return False
    if isinstance(content, ProposedOrder):
        is_offered = bool(card.buttons) and card.buttons[0].review is review.offered
        return is_offered and not (content.recap or content.is_sample or card.warnings)

    assert isinstance(content, ProposedPayment | FurtherContent)
    if isinstance(content, ProposedPayment) and review.total is None:
        return False
    return bool(card.buttons or (card.only_waits and (review.total or not content.amount)))
