"""Reviews a proposed expense, refund or day to pay: its amount, or its obstacle."""

from collections.abc import Sequence
from dataclasses import replace

from commerce_agent.application.services.payments.payment_service import NothingToPay
from commerce_agent.application.services.proposals.review import ProposalReview
from commerce_agent.domain.entities.proposals.content import (
    FurtherContent,
    ProposedExpense,
    ProposedOrder,
    ProposedPayment,
    ProposedRefund,
)
from commerce_agent.domain.entities.proposals.proposal import NothingToRefund, ProposalWaits
from commerce_agent.domain.entities.supplier_debt import SupplierNotOwed
from shared.kernel.errors import DomainError
from shared.kernel.money import Money


def review_further(
    review: ProposalReview, content: FurtherContent, earlier: Sequence[ProposalReview]
) -> ProposalReview:
    """Review it after the chat's ``earlier`` proposals, for which it may have to wait."""
    waiting = [each.proposal.content for each in earlier if not each.books.is_recorded]
    books = review.books
    problem: DomainError | None = None
    total = None
    if isinstance(content, ProposedExpense):
        total = content.amount
        is_about_debt = content.total is None or content.rest < 0
        if is_about_debt and any(isinstance(each, ProposedExpense) for each in waiting):
            problem = ProposalWaits("Record the earlier purchase first.")
        elif total is None and books.supplier_debt is None:
            problem = SupplierNotOwed()
    elif isinstance(content, ProposedRefund):
        total = content.amount or Money(books.refundable(content), review.currency)
        if any(isinstance(each, ProposedPayment) for each in waiting):
            problem = ProposalWaits("Record the earlier payment first.")
            total = content.amount
        elif not 0 < total.amount <= max(books.order_money, books.unapplied):
            problem = NothingToRefund()
    elif any(isinstance(each, ProposedOrder) for each in waiting):
        problem = ProposalWaits()
    elif not books.debts:
        problem = NothingToPay("This customer has no debt to pay.")
    return replace(review, total=total, problem=problem)
