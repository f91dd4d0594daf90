"""Books an accepted expense, refund or day to pay, and closes its proposal with it."""

from dataclasses import replace
from uuid import UUID

from commerce_agent.application.services.conversations.recorded_proposals import find_in_books
from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.proposals.acceptance import Acceptance, require_new
from commerce_agent.application.services.proposals.expenses import book_proposed_expense
from commerce_agent.application.services.proposals.locks import lock_current
from commerce_agent.application.services.proposals.payments import move_payday
from commerce_agent.application.services.proposals.refunds import (
    book_proposed_refund,
    lock_refundable,
)
from commerce_agent.application.services.proposals.review import ProposalReview
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.proposals.content import (
    ProposedExpense,
    ProposedPayday,
    ProposedRefund,
)
from commerce_agent.domain.entities.proposals.proposal import (
    Proposal,
    ProposalStatus,
    ProposalTotalChanged,
)


async def book_further(uow: UnitOfWork, review: ProposalReview, acceptance: Acceptance) -> Proposal:
    """Raises as `ProposalService.accept` does. The caller commits."""
    proposal, _ = await lock_current(uow, review.proposal.id)
    recorded_as = await _book(uow, review, acceptance)
    proposal.close(
        ProposalStatus.EDITED if acceptance.edited else ProposalStatus.ACCEPTED,
        at=await uow.now(),
        recorded_as=recorded_as,
        actor=acceptance.actor,
    )
    return proposal


async def _book(uow: UnitOfWork, review: ProposalReview, acceptance: Acceptance) -> UUID | None:
    content = review.proposal.content
    customer_id = review.customer_id
    actor = acceptance.actor
    if isinstance(content, ProposedRefund):
        await lock_refundable(uow, review.books, customer_id)
    else:
        await lock_orders(uow, [debt.id for debt in review.books.debts])
    books = await find_in_books(uow, review.proposal, customer_id)
    require_new(books, acceptance)

    if isinstance(content, ProposedExpense):
        is_paid = content.may_be_paid and acceptance.method is not None
        paid = content.total if is_paid else content.paid
        chosen = replace(content, paid=paid, method=content.method or acceptance.method)
        return await book_proposed_expense(
            uow, chosen, customer_id, paid_from=acceptance.paid_into, actor=actor
        )
    if isinstance(content, ProposedRefund):
        if review.total is None or books.refundable(content) != review.books.refundable(content):
            raise ProposalTotalChanged
        return await book_proposed_refund(
            uow,
            replace(content, method=content.method or acceptance.method),
            books,
            customer_id,
            amount=review.total.amount,
            paid_from=acceptance.paid_into,
            actor=actor,
        )
    assert isinstance(content, ProposedPayday)
    await move_payday(uow, [debt.id for debt in books.debts], content.pay_by, actor=actor)
    return None
