"""Reviews a proposed payment, and books it in the caller's transaction."""

import random
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from commerce_agent.application.services.conversations.in_books import InBooks
from commerce_agent.application.services.orders.opening_balances import add_money_holder
from commerce_agent.application.services.orders.steps import noting
from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.booking import ReceiptOptions, book_receipts
from commerce_agent.application.services.payments.escalations import resolve_overdue
from commerce_agent.application.services.payments.proof_filing import close_proofs
from commerce_agent.application.services.payments.receipts import BadReceipt
from commerce_agent.application.services.payments.rest import process_rest
from commerce_agent.application.services.proposals.review import OtherTerms, ProposalReview
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.orders import PaydaySet
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.payments.proof import ProofStatus
from commerce_agent.domain.entities.proposals.content import ProposedOrder, ProposedPayment
from commerce_agent.domain.entities.proposals.proposal import (
    AmountUnknown,
    Proposal,
    ProposalTotalChanged,
    ProposalWaits,
)
from commerce_agent.domain.services.payments.held_money import HeldShares, after_held
from commerce_agent.domain.services.proposals.old_debts import (
    left_for_old_debt,
    plan_old_debt,
)
from commerce_agent.domain.services.proposals.payment_plans import (
    PaymentPlan,
    amount_to_book,
    plan_payment,
    with_payday,
)
from commerce_agent.domain.services.proposals.plan_answers import CardAnswer, with_answer
from commerce_agent.domain.value_objects.ids import MessageId, OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.money import Money


def review_payment(
    review: ProposalReview, proposed: ProposedPayment, earlier: Sequence[ProposalReview]
) -> ProposalReview:
    """Work out what a payment pays, or which of the chat's ``earlier`` proposals it waits for."""
    unrecorded = [each for each in earlier if not each.books.is_recorded]
    sale = next((each for each in earlier if each.proposal.sets_total_of(proposed.order_id)), None)
    parts = [
        each for each in unrecorded if proposed.order_id and each.proposal.pays(proposed.order_id)
    ]
    if sale:  # staff are offered the total that they named first
        sale = sale.on_terms.get(OtherTerms.STATED, sale)
    if sale or parts:
        return _after(review, proposed, sale, parts)

    planned = _planned(review, proposed)
    if planned.pays_only_its_order:
        return planned
    if unrecorded:  # they decide what is still due
        return replace(planned, plan=None, problem=_waiting_for(unrecorded[0]))
    return planned


def replan(
    review: ProposalReview, proposed: ProposedPayment, amount: Money | None
) -> ProposalReview:
    """Plan again, with the amount that staff name. A payment that waits still waits."""
    if review.problem and not isinstance(review.problem, AmountUnknown):
        return review
    return _planned(review, replace(proposed, amount=amount or proposed.amount))


def answer_plan(
    review: ProposalReview, proposed: ProposedPayment, chosen: CardAnswer | None
) -> ProposalReview:
    """Apply staff's answer about the plan's difference. Raises `AnswerNotOffered`."""
    if chosen is None or review.plan is None:
        return review
    plan = with_answer(review.plan, review.money_difference(proposed), chosen)
    return replace(review, plan=plan)


async def lock_dues(uow: UnitOfWork, books: InBooks) -> None:
    """Lock all that a payment could pay, so that no other money of its customer is booked."""
    await lock_orders(uow, _dues(books))


def require_same_dues(books: InBooks, *, seen: InBooks) -> None:
    """Raise `ProposalTotalChanged` unless a payment's plan still holds."""
    if _dues(books) != _dues(seen):
        raise ProposalTotalChanged


async def set_payday(
    uow: UnitOfWork, plan: PaymentPlan, old_debt_id: OrderId | None, *, actor: str
) -> None:
    """Move the day to pay of what a plan leaves due."""
    if plan.pay_by is None:
        return
    order_ids = [order.id for order in plan.postponed]
    if old_debt_id is not None and plan.rest:
        order_ids.append(old_debt_id)
    await move_payday(uow, order_ids, plan.pay_by, actor=actor)


async def move_payday(
    uow: UnitOfWork, order_ids: Sequence[OrderId], pay_by: datetime, *, actor: str
) -> None:
    """Give unpaid orders a day to pay. It lets no goods leave unpaid."""
    at = await uow.now()
    orders = await lock_orders(uow, order_ids)
    for order in orders.values():
        await resolve_overdue(uow, order, at=at)
        async with noting(uow, order, PaydaySet):
            if order.collect_later:
                order.allow_collect_later(at=at, due_at=pay_by, actor=actor)
            else:
                order.set_agreed_payday(pay_by)
        await process_rest(uow, order, at=at)


async def book_plan(
    uow: UnitOfWork,
    review: ProposalReview,
    old_debt_id: OrderId | None,
    method: ManualMethod,
    actor: str,
    options: ReceiptOptions,
    rng: random.Random,
) -> Payment:
    """Book the review's plan as one receipt. Raises as `book_receipts` does."""
    plan = review.plan
    assert plan is not None
    assert review.total is not None
    order_ids = [order.id for order in plan.orders]
    if old_debt_id is not None:
        order_ids.append(old_debt_id)
    is_unapplied = not order_ids
    if is_unapplied:
        holder = review.order or await add_money_holder(uow, review.payer_id)
        order_ids.append(holder.id)
    is_for_cancelled = is_unapplied and review.order and not review.order.status.is_paid

    orders = await lock_orders(uow, order_ids)
    options = options | ReceiptOptions(
        answer=plan.answer,
        held=review.held_shares,
        accept_near=plan.surplus is None,
        allow_partial=True,
        allow_overpayment=plan.surplus is not None,
        as_unapplied=is_unapplied,
        # a program is told by a ticket of money for a cancelled order
        keep_unapplied=not is_for_cancelled,
        # staff were shown any equal transfer that the bank has confirmed
        expected_receipts=len(await uow.payments.receipts_of(order_ids[0])),
    )
    claims = [(orders[order_id], None) for order_id in order_ids]
    [receipt] = await book_receipts(uow, claims, method, review.total, actor, options, rng)
    return receipt


async def close_quoted_proofs(uow: UnitOfWork, decided: Proposal, *, actor: str) -> None:
    """Close the receipts that a payment quotes, so that staff are not asked about them again."""
    quoted = [MessageId(each) for each in decided.quoted_ids]
    proofs = await uow.payment_proofs.of_messages(quoted)
    orders = await lock_orders(uow, (proof.order_id for proof in proofs))
    for order in orders.values():
        own = await uow.payment_proofs.of_order(order.id)
        waiting = {proof.id for proof in own if proof.status is ProofStatus.WAITING}
        if waiting and waiting <= set(quoted):
            await close_proofs(uow, order, ProofStatus.CLOSED, actor=actor)
    for message_id in quoted:
        await uow.unmatched_proofs.dismiss(message_id, actor=actor, at=await uow.now())


def _planned(review: ProposalReview, proposed: ProposedPayment) -> ProposalReview:
    books = review.books
    amount = amount_to_book(proposed, *review.dues_after(review.held.covered))
    if amount is None or not amount.amount:
        return replace(review, order=books.order, problem=AmountUnknown())
    shares: HeldShares = {}
    if review.target.old_debt is None:
        shares = _held_shares(review, proposed, amount)
        plan = plan_payment(proposed, amount, *review.dues_after(shares))
    elif left_for_old_debt(amount, books.named_dues).amount:
        plan = plan_old_debt(amount, books.named_dues, review.target.old_debt)
        plan = with_payday(plan, proposed.pay_by, books.order, books.debts)
    else:
        raise BadReceipt("The order takes all of this money.", field="old_debt")
    return replace(
        review, order=books.order, total=amount, plan=plan, held_shares=shares, problem=None
    )


def _held_shares(review: ProposalReview, proposed: ProposedPayment, amount: Money) -> HeldShares:
    """Return the held money beside a payment for its named order, or else for all debts."""
    books = review.books
    held = review.held if books.named_dues else replace(review.held, credit=0)
    orders = books.named_dues or books.debts
    shares = held.shares_beside(amount.amount, proposed.method, orders) if orders else {}
    if not shares:
        return {}
    own = {order.id for order in orders}
    return held.covering(debt for debt in books.debts if debt.id not in own) | shares


def _after(
    review: ProposalReview,
    proposed: ProposedPayment,
    sale: ProposalReview | None,
    parts: Sequence[ProposalReview],
) -> ProposalReview:
    """Work out a payment's amount as if its order and its earlier parts were recorded."""
    problem = _waiting_for(sale or parts[0])
    order = sale.order if sale else review.books.order
    if order is None or proposed.amount is not None:
        return replace(review, order=order, total=proposed.amount, problem=problem)

    paid = sum(part.total.amount for part in parts if part.total)
    due = max(after_held(order, review.held.covered).outstanding.amount - paid, 0)
    return replace(review, order=order, total=Money(due, order.currency), problem=problem)


def _waiting_for(earlier: ProposalReview) -> ProposalWaits:
    if isinstance(earlier.proposal.content, ProposedOrder):
        return ProposalWaits()
    return ProposalWaits("Record the earlier payment first.")


def _dues(books: InBooks) -> dict[OrderId, Money]:
    orders = [*books.debts, *filter(None, [books.order])]
    return {order.id: order.outstanding for order in orders}
