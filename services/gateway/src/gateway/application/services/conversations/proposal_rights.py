"""The rights that deciding a proposal needs: those of the same action by hand."""

from commerce_agent.application.services.proposals.review import ProposalReview
from commerce_agent.domain.entities.proposals.content import ProposalKind, ProposedOrder
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.value_objects.payments import ManualMethod
from gateway.domain.entities.api_key import Caller, Right, Scope


def require_may_decide(caller: Caller, proposal: Proposal) -> None:
    """Raise `ScopeMissing` unless the caller may dismiss the proposal."""
    match proposal.content.kind:
        case ProposalKind.ORDER:
            caller.require(Scope.ORDERS_WRITE)
        case ProposalKind.PAYMENT:
            caller.require_may_collect(Right.TAKE_CASH)
        case ProposalKind.EXPENSE | ProposalKind.PAYDAY:
            caller.require(Scope.PAYMENTS_RECORD)
        case ProposalKind.REFUND:
            caller.require(Scope.ORDERS_WRITE)
            caller.require_right(Right.REFUND)
        case ProposalKind.REPLY:
            caller.require(Scope.CONVERSATIONS_WRITE)


def require_may_accept(caller: Caller, review: ProposalReview, method: ManualMethod | None) -> None:
    """Raises `ScopeMissing`, `RightMissing`."""
    require_may_decide(caller, review.proposal)
    if review.sets_prices:
        caller.require_right(Right.DISCOUNT)
    content = review.proposal.content
    gives_credit = isinstance(content, ProposedOrder) and (
        content.on_credit or content.is_handed_over
    )
    plan = review.plan
    changes_debts = plan is not None and (plan.old_debt or plan.pay_by or plan.lowers_bill)
    is_off_counter = method is not None and not method.is_taken_at_counter
    if gives_credit or changes_debts or is_off_counter or review.kept_by_refund:
        caller.require(Scope.PAYMENTS_RECORD)
    if plan is not None and not review.pays_only_its_order:
        caller.require_right(Right.MANAGE_ORDERS)
