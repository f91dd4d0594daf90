"""A proposal as one member sees it, on the page of proposals and in its chat."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Final

from commerce_agent.application.services.proposals.review import ProposalReview
from commerce_agent.application.services.proposals.service import ProposalService
from commerce_agent.application.services.proposals.targets import NO_TARGET, PaymentTarget
from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.entities.proposals.content import (
    ProposalKind,
    ProposedOrder,
    ProposedPayment,
)
from commerce_agent.domain.entities.proposals.proposal import (
    AmountUnknown,
    ProposalDecided,
    ProposalWaits,
)
from commerce_agent.domain.services.payments.differences import MoneyDifference
from commerce_agent.domain.value_objects.ids import ProposalId
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.domain.value_objects.tenants.role import Right
from commerce_agent.infrastructure.persistence.proposals.queries import QuotedMessage, UnreadFile
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.delivery.warnings import warning_texts
from gateway.interface.console.orders.balances import held_money
from gateway.interface.console.proposals.buttons import (
    AcceptButton,
    accept_buttons,
    may_decide,
)
from gateway.interface.console.view import View
from gateway.interface.i18n.errors import error_message
from shared.kernel.clock import utc_now
from shared.kernel.ids import ConversationId
from shared.kernel.money import Money

_POLLED_WITHIN: Final = timedelta(minutes=5)
_MAX_BANK_LINES: Final = 3


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposalCard:
    review: ProposalReview
    quotes: Sequence[QuotedMessage]
    sources: Sequence[QuotedMessage]
    """The messages against which staff check an amount. They are not among ``quotes``."""
    unread_files: Sequence[UnreadFile]
    """Those of its chat, on the chat's first card."""
    buttons: Sequence[AcceptButton]
    """Those that can be used now, and that the member has the rights for."""
    is_with_order: bool
    """True for a payment that its order's first button records too."""
    may_decide: bool
    held: Money | None
    """What the shop holds beyond the customer's debts, if the member may use it for this order."""
    also_held: Money | None
    """All that the shop holds for a payment's customer, so that staff check its amount."""
    bank_lines: Sequence[BankLine]
    """The lines that fit a payment, if the member may see the bank's lines."""
    manages_orders: bool
    difference: MoneyDifference | None
    """What a payment's card asks, with the answers that the member may give."""

    @property
    def may_choose(self) -> bool:
        """True for a payment that the member may give to other orders than its own now."""
        is_payment = self.review.proposal.content.kind is ProposalKind.PAYMENT
        is_open = not (self.review.books.is_recorded or self.only_waits)
        return is_payment and is_open and self.manages_orders

    @property
    def is_in_doubt(self) -> bool:
        """True if the books give another answer than its own buttons do."""
        books = self.review.books
        content = self.review.proposal.content
        if not isinstance(content, ProposedPayment):
            return bool(books.similar_ids)
        is_chosen = self.review.target != NO_TARGET
        is_open = not is_chosen and (books.candidates or content.is_outside_books)
        return bool(books.similar or is_open)

    @property
    def obstacle(self) -> str:
        error = self.review.obstacle
        return error_message(error) if error else ""

    @property
    def only_waits(self) -> bool:
        """True if nothing is wrong, but another proposal comes first."""
        return isinstance(self.review.obstacle, ProposalWaits)

    @property
    def needs_amount(self) -> bool:
        return isinstance(self.review.obstacle, AmountUnknown)

    @property
    def warnings(self) -> list[str]:
        """Those of the first button, whose order the card shows."""
        is_order = self.review.proposal.content.kind is ProposalKind.ORDER
        shown = self.buttons[0].review if is_order and self.buttons else self.review
        return warning_texts(shown.warnings)

    @property
    def is_polled(self) -> bool:
        """True around the time of its chat's reading, which has no event if it changes nothing."""
        due_at = self.review.reading_due_at
        return due_at is not None and abs(due_at - utc_now()) <= _POLLED_WITHIN


async def load_cards(view: View, conversation_id: ConversationId) -> list[ProposalCard]:
    """Load the cards of a chat's open proposals."""
    listed = await view.helpdesk.proposal_queries.list(
        view.tenant_id, conversation_id=conversation_id
    )
    if not listed.data:
        return []
    reviews = await view.helpdesk.proposals.reviews.of_chat(view.tenant_id, conversation_id)
    quotes = await view.helpdesk.proposal_queries.quotes(view.tenant_id, listed.data)
    unread_files = await view.helpdesk.proposal_queries.unread_files(
        view.tenant_id, cards_of=[conversation_id]
    )
    sees_bank = view.caller.may(Scope.BANK_READ)
    held: Money | None = None
    cards: list[ProposalCard] = []
    for review in reviews:
        content = review.proposal.content
        is_new_sale = isinstance(content, ProposedOrder) and not content.replaces
        may_use_held = is_new_sale and not held and view.caller.may(Scope.PAYMENTS_RECORD)
        credit = review.held.credit if may_use_held else 0
        own_held = Money(credit, review.currency) if credit else None
        held = held or own_held
        lines = await view.helpdesk.proposals.reviews.fitting_lines(review) if sees_bank else []
        buttons = accept_buttons(view.caller, review, reviews)
        if held and review.proposal.content.kind is ProposalKind.PAYMENT:
            # The order's card asks about that money, so this one does not record the order.
            buttons = [button for button in buttons if button.payment is None]
        if lines:
            buttons.sort(key=lambda button: button.method is not ManualMethod.BANK_TRANSFER)
        source_ids = review.proposal.source_ids
        other_ids = [key for key in review.proposal.quoted_ids if key not in source_ids]
        card = ProposalCard(
            review=review,
            quotes=[quotes[key] for key in other_ids if key in quotes],
            sources=[quotes[key] for key in source_ids if key in quotes],
            unread_files=unread_files,
            buttons=buttons,
            is_with_order=any(each.buttons[0].payment is review for each in cards if each.buttons),
            held=own_held,
            also_held=await held_money(view, review.customer_id) if review.plan else None,
            may_decide=may_decide(view.caller, review),
            bank_lines=lines[:_MAX_BANK_LINES],
            difference=_difference(view, review) if buttons else None,
            manages_orders=view.caller.has_right(Right.MANAGE_ORDERS),
        )
        cards.append(card)
        if review.proposal.content.kind is not ProposalKind.REPLY:
            unread_files = ()
    return cards


async def load_chosen_card(
    view: View,
    proposals: ProposalService,
    proposal_id: ProposalId,
    target: PaymentTarget,
    amount: Money | None,
    method: ManualMethod | None,
) -> ProposalCard:
    """Load a payment's card for what staff say it is. Raises as `with_target` does."""
    proposal = await proposals.get(view.tenant_id, proposal_id)
    proposal.require_open()
    cards = await load_cards(view, proposal.conversation_id)
    card = next((each for each in cards if each.review.proposal.id == proposal_id), None)
    if card is None:
        raise ProposalDecided

    review = await proposals.reviews.with_target(card.review, target, amount)
    if amount is not None:  # staff who correct the amount may correct the method too
        assert isinstance(proposal.content, ProposedPayment)
        corrected = replace(proposal.content, method=method)
        review = replace(review, proposal=replace(review.proposal, content=corrected))
    buttons = accept_buttons(view.caller, review, [review])
    difference = _difference(view, review) if buttons else None
    return replace(card, review=review, buttons=buttons, also_held=None, difference=difference)


def _difference(view: View, review: ProposalReview) -> MoneyDifference | None:
    content = review.proposal.content
    found = review.money_difference(content) if isinstance(content, ProposedPayment) else None
    return found and replace(found, may_lower_bill=view.caller.may(Scope.PAYMENTS_RECORD))
