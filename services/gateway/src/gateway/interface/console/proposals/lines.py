"""Sorts a chat's cards into lines, which one tap records together, and cards that ask or warn."""

from collections.abc import Sequence
from dataclasses import dataclass
from uuid import UUID

from commerce_agent.application.services.proposals.orders import DifferenceKind
from commerce_agent.application.services.proposals.review import OtherTerms, ProposalReview
from commerce_agent.domain.entities.proposals.content import (
    FurtherContent,
    ProposalKind,
    ProposedExpense,
    ProposedOrder,
    ProposedPayment,
    ProposedRefund,
)
from commerce_agent.domain.services.payments.differences import Answer
from commerce_agent.domain.services.payments.rounding import is_rounding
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
    content = card.review.proposal.content
    if card.sources or card.is_in_doubt or not card.may_decide:
        return False
    if isinstance(content, ProposedOrder):
        return bool(card.buttons) and _is_plain_sale(card, content)

    assert isinstance(content, ProposedPayment | FurtherContent)
    if content.is_question or not card.has_one_way:
        return False
    if not (card.buttons or (card.only_waits and (card.review.total or not content.amount))):
        return False
    if isinstance(content, ProposedPayment):
        return _is_plain_payment(card, content)
    books = card.review.books
    if isinstance(content, ProposedExpense):
        return not (books.similar_purchases or (card.buttons and books.exceeds_debt(content)))
    return not card.review.kept_by_refund


def _is_plain_sale(card: ProposalCard, proposed: ProposedOrder) -> bool:
    review = card.review
    asks = proposed.claimed or proposed.is_called_off or proposed.is_unconfirmed or card.held
    warns = proposed.recap or proposed.has_unclear_amount or review.shortages or card.warnings
    if asks or warns or proposed.is_sample or OtherTerms.CURRENT in review.on_terms:
        return False
    sums = (DifferenceKind.TOTAL, DifferenceKind.GOODS_TOTAL)
    if not any(each.kind in sums for each in review.differences):
        return True
    # A total that staff have rounded is no slip in their sum.
    stated = card.buttons[0].review.total
    own = review.total
    if card.buttons[0].terms is not OtherTerms.STATED or stated is None or own is None:
        return False
    return is_rounding(own.amount - stated.amount, own.amount, own.currency)


def _is_plain_payment(card: ProposalCard, proposed: ProposedPayment) -> bool:
    if proposed.claimed_pay_by or card.review.total is None:
        return False
    if any(plan.surplus or plan.old_debt for plan in card.review.plans[:1]):
        return False
    difference = card.difference
    is_instalment = difference and difference.default is Answer.PART
    return difference is None or bool(is_instalment and not difference.can_be_rounded)
