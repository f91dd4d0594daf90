"""Whose a proposed payment is: what staff have chosen, and what the whole shop's books suggest."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

from commerce_agent.application.services.bank_lines.links.candidates import find_for_report
from commerce_agent.application.services.conversations.in_books import InBooks
from commerce_agent.application.services.conversations.recorded_proposals import (
    find_in_books,
)
from commerce_agent.application.services.payments.receipts import BadReceipt
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.customer import require_real_customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import OrderNotFound
from commerce_agent.domain.entities.proposals.content import ProposedPayment
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.services.bank_lines.candidates import SEARCHED_WITHIN
from commerce_agent.domain.services.bank_lines.linking import as_line
from commerce_agent.domain.services.payments.debts import by_age
from commerce_agent.domain.services.proposals.other_payers import (
    OwnClaim,
    own_claim,
    shop_matches,
)
from commerce_agent.domain.services.proposals.same_money import unspoken_for
from commerce_agent.domain.value_objects.ids import WALK_IN, CustomerId, OrderId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentTarget:
    """What staff say that a payment is for, instead of what its chat shows."""

    customer_id: CustomerId | None = None
    """It pays this customer's debts, and what is left is kept for her."""
    order_ids: Sequence[OrderId] = ()
    old_debt: Money | None = None
    """A debt from before the books, which is entered with the payment."""

    @property
    def names_payer(self) -> bool:
        return self.customer_id is not None or bool(self.order_ids)


NO_TARGET: Final = PaymentTarget()
"""Staff have chosen nothing, so the chat decides."""


async def look_up(
    uow: UnitOfWork,
    proposal: Proposal,
    customer_id: CustomerId,
    target: PaymentTarget,
    *,
    amount: Money | None = None,
) -> InBooks:
    """Do as `find_in_books`, and search the whole shop for money that has no order of its own.

    Args:
        customer_id: The chat's.
        amount: The payment's, if staff correct the proposed one.

    Raises:
        CustomerNotFound, WalkInCustomer, OrderNotFound, BadReceipt: for a bad target.
    """
    books = await find_in_books(uow, proposal, customer_id)
    proposed = proposal.content
    if books.is_recorded or not isinstance(proposed, ProposedPayment):
        return books

    proposed = replace(proposed, amount=amount or proposed.amount)
    claim = own_claim(proposed, books.order, books.debts)
    if target.names_payer:
        claim = OwnClaim.NONE
        books = await _of_target(uow, books, proposed, target, customer_id)
    if claim is OwnClaim.FULL or await uow.conversations.is_test_customer(customer_id):
        return books
    return await _with_shop(uow, books, proposal, proposed, customer_id, claim)


async def _of_target(
    uow: UnitOfWork,
    books: InBooks,
    proposed: ProposedPayment,
    target: PaymentTarget,
    sender_id: CustomerId,
) -> InBooks:
    """Put the chosen orders or customer in the place of the chat's."""
    orders = by_age(await uow.bank_matches.read_orders(target.order_ids))
    if len(orders) < len(set(target.order_ids)) or not all(order.number for order in orders):
        raise OrderNotFound
    if orders and target.customer_id is not None:
        raise BadReceipt("Choose either orders or a customer.", field="orders")

    if target.customer_id is not None:
        require_real_customer(target.customer_id)
        payer_id = (await uow.customers.get(target.customer_id)).id
    else:
        payer_id = orders[-1].customer_id
    is_test = uow.conversations.is_test_customer
    if await is_test(payer_id) != await is_test(sender_id):
        raise BadReceipt("Test orders and real orders cannot share money.", field="orders")

    if len(orders) > 1:
        if target.old_debt is not None:
            raise BadReceipt("Choose at most one order beside an old debt.", field="orders")
        if any(order.customer_id != payer_id for order in orders):
            raise BadReceipt("Choose the orders of one customer.", field="orders")
        if not all(order.is_payable for order in orders):
            raise BadReceipt("One of these orders no longer waits for payment.", field="orders")
        return replace(books, order=None, debts=orders, payer_id=payer_id)
    debts: Sequence[Order] = ()
    if payer_id != WALK_IN:
        debts = await uow.proposals.debts_of(payer_id, with_awaited=proposed.amount is not None)
    return replace(books, order=next(iter(orders), None), debts=debts, payer_id=payer_id)


async def _with_shop(
    uow: UnitOfWork,
    books: InBooks,
    proposal: Proposal,
    proposed: ProposedPayment,
    sender_id: CustomerId,
    claim: OwnClaim,
) -> InBooks:
    """Add the receipts and the unpaid orders of others that a bank line of this money would get."""
    if proposed.amount is None:
        return books
    tenant = await uow.tenants.get(proposal.tenant_id)
    report = as_line(proposed.amount.amount, proposed.paid_at, tenant, text=proposed.note)
    ranked = await find_for_report(uow, report, sender_id)

    entry_ids = {key for candidate in ranked for key in candidate.entry_ids}
    since = proposed.paid_at - SEARCHED_WITHIN
    decided = await uow.proposals.of_conversation(proposal.conversation_id, closed_since=since)
    free = unspoken_for(proposal, await uow.bank_matches.read_receipts(entry_ids), decided)
    same, unpaid = shop_matches(report, ranked, free, proposed.method, claim)

    known = {each.id for each in books.similar}
    new = [each for each in same if each.receipts[0].id not in known]
    return replace(
        books,
        similar=[*books.similar, *(receipt for each in new for receipt in each.receipts)],
        same=[*books.same, *new],
        candidates=() if books.payer_id else unpaid,
    )
