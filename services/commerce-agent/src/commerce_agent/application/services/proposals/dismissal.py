"""Closes a proposal without recording it, in the caller's transaction."""

from datetime import datetime
from uuid import UUID

from commerce_agent.application.services.conversations.recorded_proposals import (
    close_recorded,
    find_in_books,
)
from commerce_agent.application.services.proposals.expenses import match_expense, match_purchase
from commerce_agent.application.services.proposals.targets import PaymentTarget, look_up
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.cards import CardReplaced
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.proposals.content import (
    ProposedExpense,
    ProposedOrder,
    ProposedPayment,
)
from commerce_agent.domain.entities.proposals.proposal import (
    PossibleDuplicate,
    Proposal,
    ProposalStatus,
)
from shared.kernel.money import Money


async def dismiss_proposal(
    uow: UnitOfWork,
    proposal: Proposal,
    conversation: Conversation,
    *,
    same_as: UUID | None,
    target: PaymentTarget,
    amount: Money | None,
) -> None:
    """Close a locked proposal as dismissed, or as recorded elsewhere if the books hold it."""
    proposal.require_open()
    at = await uow.now()
    if same_as is None:
        books = await find_in_books(uow, proposal, conversation.customer_id)
    else:
        books = await look_up(uow, proposal, conversation.customer_id, target, amount=amount)
    offered = {each.id for each in books.similar}
    if isinstance(proposal.content, ProposedPayment):
        offered -= {each.id for each in books.parts}
    purchase = next((each for each in books.similar_purchases if each.id == same_as), None)
    if purchase is not None:
        await match_purchase(uow, proposal, conversation.customer_id, purchase)
    elif isinstance(proposal.content, ProposedExpense) and same_as and same_as in offered:
        expense = await uow.expenses.get(same_as)
        record_id = await match_expense(uow, proposal.content, conversation.customer_id, expense)
        proposal.close(ProposalStatus.RECORDED_ELSEWHERE, at=at, recorded_as=record_id)
    elif books.is_recorded or same_as in offered:
        proposal.close(
            ProposalStatus.RECORDED_ELSEWHERE,
            at=at,
            recorded_as=books.recorded_as or same_as,
        )
        await uow.flush()
        await close_recorded(uow, conversation)
    elif same_as is not None:
        raise PossibleDuplicate
    else:
        await _close_with_payments(uow, proposal, at=at)


def answers_proofs(dismissed: Proposal) -> bool:
    """Check whether a dismissal says that money has not come, or is in the books already."""
    content = dismissed.content
    if not isinstance(content, ProposedPayment):
        return False
    return content.is_question or dismissed.was_recorded_elsewhere


async def _close_with_payments(uow: UnitOfWork, proposal: Proposal, *, at: datetime) -> None:
    """Dismiss a proposal with its payments. Those of a change go to the order that stands."""
    content = proposal.content
    original_id = content.replaces if isinstance(content, ProposedOrder) else None
    others = await uow.proposals.of_conversation(proposal.conversation_id)
    payments = [other for other in others if other.pays(proposal.id)]

    proposal.close(ProposalStatus.DISMISSED, at=at)
    for payment in payments:
        if original_id:
            payment.move_to(original_id)
        elif isinstance(payment.content, ProposedPayment) and payment.content.amount:
            successor = payment.without_order(at=at)
            uow.proposals.add(successor)
            step = CardReplaced(
                proposal_id=payment.id,
                conversation_id=payment.conversation_id,
                successor_id=successor.id,
            )
            await uow.activity.note(step)
        else:
            payment.close(ProposalStatus.DISMISSED, at=at)
