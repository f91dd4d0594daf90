"""The buttons that accept a proposal, for one member."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from commerce_agent.application.services.proposals.questions import ways_to_pay
from commerce_agent.application.services.proposals.review import OtherTerms, ProposalReview
from commerce_agent.domain.entities.proposals.content import (
    ProposedExpense,
    ProposedOrder,
    ProposedPayment,
    ProposedRefund,
)
from commerce_agent.domain.services.payments.rounding import is_rounding
from commerce_agent.domain.value_objects.payments import ManualMethod
from gateway.application.services.conversations.proposal_rights import (
    require_may_accept,
    require_may_decide,
)
from gateway.domain.entities.api_key import Caller
from shared.kernel.errors import Forbidden


@dataclass(frozen=True, slots=True, kw_only=True)
class AcceptButton:
    """One way to accept. Only money has a method, and only a transfer an account."""

    review: ProposalReview
    terms: OtherTerms | None = None
    method: ManualMethod | None = None
    account: str = ""
    payment: ProposalReview | None = None
    """The payment that is recorded with the order."""

    @property
    def values(self) -> dict[str, object]:
        """The fields of `AcceptForm` that it sets."""
        total = self.review.total
        payment = self.payment
        values: dict[str, object | None] = {
            "total": total.amount if total else None,
            "terms": self.terms,
            "method": self.method,
            "paid_into": self.account,
            "payment": str(payment.proposal.id) if payment else None,
        }
        return {name: value for name, value in values.items() if value is not None}


def accept_buttons(
    caller: Caller, review: ProposalReview, reviews: Sequence[ProposalReview]
) -> list[AcceptButton]:
    """Return the buttons of one of a chat's ``reviews`` that the member can use now."""
    return _allowed(caller, review, _buttons(review, reviews))


def may_decide(caller: Caller, review: ProposalReview) -> bool:
    return _passes(require_may_decide, caller, review.proposal)


def _buttons(review: ProposalReview, reviews: Sequence[ProposalReview]) -> list[AcceptButton]:
    content = review.proposal.content
    if isinstance(content, ProposedPayment):
        return _payment_buttons(review, content, reviews)
    if isinstance(content, ProposedExpense | ProposedRefund):
        ways = ways_to_pay(content, review.accounts)
        return [AcceptButton(review=review, method=method, account=name) for method, name in ways]
    if not isinstance(content, ProposedOrder):
        return [AcceptButton(review=review)]

    buttons = _order_buttons(review)
    payment = _first_payment(review, reviews)
    if payment is None:
        return buttons
    proposed = payment.proposal.content
    assert isinstance(proposed, ProposedPayment)
    if proposed.is_question or len(ways_to_pay(proposed, review.accounts)) > 1:
        return buttons  # the payment's card asks, and records both
    return [_with_payment(button, payment, proposed.method) or button for button in buttons]


def _order_buttons(review: ProposalReview) -> list[AcceptButton]:
    """Offer the total that staff named first. A customer's claim has one answer of each kind."""
    other = {terms: AcceptButton(review=on, terms=terms) for terms, on in review.on_terms.items()}
    stated = other.get(OtherTerms.STATED)
    current = other.get(OtherTerms.CURRENT)
    if stated and current and stated.review.total == current.review.total:
        stated = other.pop(OtherTerms.CURRENT)  # the new prices explain the named total

    own = [*filter(None, [stated]), AcceptButton(review=review)]
    buttons = [own[0], other[OtherTerms.CLAIMED]] if OtherTerms.CLAIMED in other else own
    return [*buttons, *filter(None, [other.get(OtherTerms.CURRENT)])]


def _payment_buttons(
    payment: ProposalReview, proposed: ProposedPayment, reviews: Sequence[ProposalReview]
) -> list[AcceptButton]:
    """Offer each way to pay. If the payment's card has to ask, it also records its order."""
    ways = ways_to_pay(proposed, payment.accounts)
    order = next((each for each in reviews if _first_payment(each, reviews) is payment), None)
    if order is None or order.shortages or not (proposed.is_question or len(ways) > 1):
        return [AcceptButton(review=payment, method=method, account=name) for method, name in ways]
    first = _order_buttons(order)[0]
    both = (_with_payment(first, payment, method, account) for method, account in ways)
    return list(filter(None, both))


def _first_payment(
    order: ProposalReview, reviews: Sequence[ProposalReview]
) -> ProposalReview | None:
    """Return a new order's first payment, unless either is in doubt or may be a repeat."""
    content = order.proposal.content
    if not isinstance(content, ProposedOrder):
        return None
    if content.claimed or content.is_called_off or content.replaces or order.books.similar:
        return None
    payment = next((each for each in reviews if each.proposal.pays(order.proposal.id)), None)
    if payment is None or payment.books.similar:
        return None
    proposed = payment.proposal.content
    assert isinstance(proposed, ProposedPayment)
    return None if proposed.claimed_pay_by else payment


def _with_payment(
    button: AcceptButton, payment: ProposalReview, method: ManualMethod | None, account: str = ""
) -> AcceptButton | None:
    """Add a payment to an order's button; ``None`` if its own card has to ask about it."""
    proposed = payment.proposal.content
    assert isinstance(proposed, ProposedPayment)
    total = button.review.total
    if total is None or not 0 < (proposed.amount or total).amount <= total.amount:
        return None
    rest = total.amount - (proposed.amount or total).amount
    if rest and is_rounding(rest, total.amount, total.currency):
        return None
    return replace(button, method=method, account=account, payment=payment)


def _allowed(
    caller: Caller, review: ProposalReview, buttons: Sequence[AcceptButton]
) -> list[AcceptButton]:
    """Keep the buttons that can be used. A member who may not take the money records the order."""
    allowed = []
    for button in buttons:
        usable = button
        payment = button.payment
        if payment and not _passes(require_may_accept, caller, payment, button.method):
            if payment is review:
                continue
            usable = replace(button, method=None, payment=None)
        is_open = usable.review.obstacle is None
        if is_open and _passes(require_may_accept, caller, usable.review, usable.method):
            allowed.append(usable)
    return allowed


def _passes(check: Callable[..., None], *arguments: object) -> bool:
    try:
        check(*arguments)
    except Forbidden:
        return False
    return True
