"""Puts a customer's proof on the orders that it pays, or keeps it for them until it pays one.

Each function runs in the caller's transaction. The lock of the customer's basket, which comes
before those of their orders, serializes the changes to their unmatched proofs.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Final

from commerce_agent.application.services.bank_lines.links.entries import confirmed_receipts
from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.escalations import (
    escalate_sold_out_proof,
    escalate_unchecked_proof,
    escalate_unmatched_proof,
    resolve_unmatched_proof,
)
from commerce_agent.application.tasks import expiry_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.orders import ProofIgnored
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.payments.proof import (
    PROOF_WINDOW,
    PaymentProof,
    ProofFile,
    ProofStatus,
    UnmatchedProof,
)
from commerce_agent.domain.events.payment_events import CustomerProofUnmatched
from commerce_agent.domain.services.orders.changes import has_lapsed, is_void
from commerce_agent.domain.services.payments.proof_matching import (
    Candidate,
    Match,
    find_match,
    total_read,
)
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus

_UNCHECKED_AFTER: Final = timedelta(days=1)
_MAX_PROOFS: Final = 10
"""Of one order, and of one customer without an order."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Payables:
    """What a customer's proof may be for. The basket and the orders are locked."""

    customer_id: CustomerId
    at: datetime
    basket: Order | None
    placed: Sequence[Order]
    """The latest placed orders, the likeliest first."""
    expecting: Sequence[Order]
    """The orders that the customer has to pay, by any method, or may have paid late."""

    @property
    def recap(self) -> Order | None:
        """The basket, if its total was shown lately."""
        shown_at = self.basket.shown_at if self.basket else None
        return self.basket if shown_at and shown_at > self.at - PROOF_WINDOW else None


async def lock_payables(uow: UnitOfWork, customer_id: CustomerId) -> Payables:
    basket = await uow.orders.find_draft(customer_id)
    return await _lock_orders_beside(uow, customer_id, basket, at=await uow.now())


async def _lock_orders_beside(
    uow: UnitOfWork, customer_id: CustomerId, basket: Order | None, *, at: datetime
) -> Payables:
    locked = await lock_orders(uow, await uow.payment_proofs.latest_orders(customer_id))
    original = await uow.orders.get(basket.replaces) if basket and basket.replaces else None
    if basket and original and is_void(basket, original):
        basket = None
    expecting = await _expecting(uow, customer_id, list(locked.values()), at)
    placed = sorted(
        locked.values(), key=lambda order: _likelihood(order, order in expecting), reverse=True
    )
    return Payables(
        customer_id=customer_id,
        at=at,
        basket=basket if basket and basket.lines else None,
        placed=placed,
        expecting=expecting,
    )


async def place_proof(
    uow: UnitOfWork, file: ProofFile, payables: Payables, *, words: str, is_claim: bool
) -> bool:
    """File a proof by its amount, else by the orders that ``words`` name. Returns whether it did.

    ``is_claim`` says that a model or the customer calls the file a receipt. A file without an
    amount goes to the likeliest order, and one whose amount matches nothing stays the customer's.
    """
    orders = [order for order in payables.placed if is_claim or order in payables.expecting]
    named = [
        order
        for order in orders
        if _is_named(order, words) and not await uow.orders.is_replaced(order)
    ]
    waiting = await uow.unmatched_proofs.waiting(payables.customer_id)

    match = Match((file,), tuple(named))
    if file.read_amount:
        match = await _match(uow, file, payables, waiting, named) or match
    elif not named:
        match = Match((file,), await _likeliest(uow, payables, orders, is_claim=is_claim))
    if not (match.orders or is_claim):
        return False
    return await _apply(uow, match, payables, waiting)


async def take_waiting_proofs(
    uow: UnitOfWork, order: Order, *, basket_id: OrderId, at: datetime
) -> None:
    """Give a new order the proofs that were sent for its basket, and those that match now."""
    waiting = await uow.unmatched_proofs.waiting(order.customer_id)
    if not waiting or not order.is_payable:
        return
    await uow.flush()  # the order is among the customer's placed ones from here on
    for proof in waiting:
        is_bare_claim = not (proof.read_amount or proof.basket_id) and proof.may_pay(order)
        if proof.basket_id == basket_id or is_bare_claim:
            await assign_proof(uow, proof, [order], at=at)

    payables = await _lock_orders_beside(uow, order.customer_id, None, at=at)
    for proof in reversed(waiting):
        left = await uow.unmatched_proofs.waiting(order.customer_id)
        match = None
        if proof.read_amount and proof in left:
            match = await _match(uow, proof.file, payables, left, [order])
        if match is not None:
            await _apply(uow, match, payables, left)


async def assign_proof(
    uow: UnitOfWork, proof: UnmatchedProof, orders: Sequence[Order], *, at: datetime
) -> None:
    """Move an unmatched proof to placed orders of its customer."""
    for order in orders:
        may_reserve = order.accepts_proof and not await uow.orders.is_replaced(order)
        await _add(uow, proof.file, order, may_reserve=may_reserve, sent_at=proof.created_at, at=at)
    await uow.unmatched_proofs.remove(proof.id)
    await resolve_unmatched_proof(uow, proof)


async def dismiss_unmatched(uow: UnitOfWork, proof: UnmatchedProof, *, actor: str) -> None:
    """Close an unmatched proof. It is kept, so that a second use of its file is flagged."""
    await uow.unmatched_proofs.dismiss(proof.id, actor=actor, at=await uow.now())
    await uow.activity.note(ProofIgnored(proof_id=proof.id))
    await resolve_unmatched_proof(uow, proof)


async def watch_proof(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Tell staff if only an unchecked proof has kept an order reserved for a day, or look again."""
    if order.proof_at is None or not order.is_reserved_for_proof:
        return
    if at >= (due := order.proof_at + _UNCHECKED_AFTER):
        await escalate_unchecked_proof(uow, order)
    else:
        await uow.tx.enqueue(replace(expiry_task(order), available_at=due))


async def _match(
    uow: UnitOfWork,
    file: ProofFile,
    payables: Payables,
    waiting: Sequence[UnmatchedProof],
    named: Sequence[Order],
) -> Match | None:
    candidates = []
    for order in payables.placed:
        is_due = order in payables.expecting and order.is_payable
        is_recent = (order.confirmed_at or payables.at) > payables.at - PROOF_WINDOW
        is_possible = is_recent or order.is_payable or order in payables.expecting
        if is_due or (is_possible and not await uow.orders.is_replaced(order)):
            candidates.append(Candidate(order, await _claimed(uow, order), is_due))

    recap = payables.recap
    for_recap = [proof for proof in waiting if recap and proof.basket_id == recap.id]
    if recap is not None:
        claimed = total_read(proof.file for proof in for_recap)
        claimed += sum(each.claimed for each in candidates if each.order.id == recap.replaces)
        candidates.append(Candidate(recap, claimed))
    candidates.sort(key=_rank)

    earlier = [proof.file for proof in waiting if proof not in for_recap and proof.id != file.id]
    return find_match(file, earlier, candidates, named=named)


def _rank(candidate: Candidate) -> int:
    """Break ties: a change before its original, an unpaid order, a recap, an order that ended."""
    order = candidate.order
    if order.is_open:
        return 0 if order.replaces else 2
    return 1 if order.status is OrderStatus.CONFIRMED else 3


async def _claimed(uow: UnitOfWork, order: Order) -> int:
    proofs = await uow.payment_proofs.waiting_for(order) if order.proof_at else ()
    return total_read(proof.file for proof in proofs)


async def _likeliest(
    uow: UnitOfWork, payables: Payables, orders: Sequence[Order], *, is_claim: bool
) -> tuple[Order, ...]:
    """Choose for a file without an amount: an unpaid order, else the basket, else any order."""
    basket = payables.basket if is_claim else payables.recap
    if basket is not None and not is_claim:  # it may be any photo, and delays how to pay
        settings = (await uow.tenants.get(basket.tenant_id)).payment_settings
        basket = basket if any(method.needs_proof for method in settings.methods) else None
    unpaid = [
        order
        for order in orders
        if order in payables.expecting and order.status is OrderStatus.CONFIRMED
    ]
    if basket is not None and all(
        order.proof_at or order.id == basket.replaces for order in unpaid
    ):
        return (basket,)
    return tuple(orders[:1])


async def _apply(
    uow: UnitOfWork, match: Match, payables: Payables, waiting: Sequence[UnmatchedProof]
) -> bool:
    """Put the files on the placed orders. They stay the customer's for a basket, or for nothing."""
    orders = dict.fromkeys(_paid_through(order, payables) for order in match.orders)
    placed = [order for order in orders if not order.is_open]
    basket_id = next((order.id for order in orders if order.is_open), None)
    known = {proof.id: proof for proof in waiting}
    is_filed = False
    for file in match.files:
        proof = known.get(file.id)
        if proof is not None and basket_id is None:
            await assign_proof(uow, proof, placed, at=payables.at)
            continue
        for order in placed:
            if not await _is_full(uow, order):
                may_reserve = order in payables.expecting and order.accepts_proof
                sent_at = proof.created_at if proof else payables.at
                await _add(
                    uow, file, order, may_reserve=may_reserve, sent_at=sent_at, at=payables.at
                )
                is_filed = True
        if proof is not None:
            await uow.unmatched_proofs.save(replace(proof, basket_id=basket_id))
        elif (basket_id or not placed) and len(waiting) < _MAX_PROOFS:
            await _keep(uow, file, payables, basket_id)
            is_filed = True
    return is_filed


def _paid_through(order: Order, payables: Payables) -> Order:
    """Return the order that a basket corrects, which its money pays with or without the change."""
    if not (order.is_open and order.is_correction):
        return order
    standing = (each for each in payables.placed if not has_lapsed(each))
    return next((each for each in standing if each.id == order.replaces), order)


async def _keep(
    uow: UnitOfWork, file: ProofFile, payables: Payables, basket_id: OrderId | None
) -> None:
    """Keep a file as the customer's. Staff are told now, since no order may ever follow."""
    proof = UnmatchedProof(
        **file._asdict(),
        customer_id=payables.customer_id,
        basket_id=basket_id,
        is_test=await uow.conversations.is_test_customer(payables.customer_id),
        created_at=payables.at,
    )
    await uow.unmatched_proofs.save(proof)
    await escalate_unmatched_proof(uow, proof)
    if basket_id is None:  # a basket's proof alerts staff when its order is placed
        uow.tx.record(
            CustomerProofUnmatched(
                tenant_id=uow.tx.tenant_id,
                occurred_at=payables.at,
                customer_id=proof.customer_id,
                proof_id=proof.id,
            )
        )


async def _is_full(uow: UnitOfWork, order: Order) -> bool:
    if order.proof_at is None:
        return False
    return len(await uow.payment_proofs.of_order(order.id)) >= _MAX_PROOFS


async def _add(
    uow: UnitOfWork,
    file: ProofFile,
    order: Order,
    *,
    may_reserve: bool,
    sent_at: datetime,
    at: datetime,
) -> None:
    proof = PaymentProof(**file._asdict(), order_id=order.id, created_at=sent_at)
    if receipt := await _find_booked_transfer(uow, file, order):
        approved = replace(
            proof, status=ProofStatus.APPROVED, decided_by=receipt.recorded_by, decided_at=at
        )
        await uow.payment_proofs.add(approved)
        return
    if not await uow.payment_proofs.add(proof):
        return
    is_reserved_again = may_reserve and not order.holds_stock and await _reserve_again(uow, order)
    order.receive_proof(at=at, is_reserved_again=is_reserved_again)
    await watch_proof(uow, order, at=at)
    await uow.flush()  # the next order counts this one's reservation


async def _find_booked_transfer(uow: UnitOfWork, file: ProofFile, order: Order) -> Payment | None:
    """Find the confirmed transfer of which this is the first proof. Nobody need check that.

    An unread file may show the next payment, unless the order is paid.
    """
    confirmed = await confirmed_receipts(uow, order, paid_at=file.read_paid_at)
    if not confirmed:
        return None
    latest = confirmed[-1]
    proofs = await uow.payment_proofs.of_order(order.id)
    if any(each.decided_at is None or each.decided_at >= latest.created_at for each in proofs):
        return None
    if file.read_amount:
        return latest if file.read_amount == latest.balance.captured else None
    return latest if order.status.is_paid else None


async def _reserve_again(uow: UnitOfWork, order: Order) -> bool:
    """Reserve an expired order's stock for its late proof, or tell staff that it is gone."""
    if order.status is not OrderStatus.EXPIRED:
        return False  # its goods have left the shop
    tenant = await uow.tenants.get(order.tenant_id)
    if await uow.orders.count_holds(order.customer_id) >= tenant.selling.most_holds:
        return False  # any photo counts as a proof, so it must not lift the limit
    if await uow.stock.try_reserve(order):
        return True
    await escalate_sold_out_proof(uow, order)
    return False


async def _expecting(
    uow: UnitOfWork, customer_id: CustomerId, placed: Sequence[Order], at: datetime
) -> list[Order]:
    late = await uow.orders.awaiting_proof(customer_id, since=at - PROOF_WINDOW)
    due = (
        each
        for each in placed
        if each.status is OrderStatus.CONFIRMED
        and each.is_payable
        and not (each.awaits_remittance or each.is_covered)
    )
    newest = sorted(placed, key=lambda each: each.confirmed_at or at)[-1:]
    cancelled = (each for each in newest if _was_just_cancelled(each, at))
    return list(dict.fromkeys((*late, *due, *cancelled)))


def _was_just_cancelled(order: Order, at: datetime) -> bool:
    """Check for a cancelled transfer or QRIS order that the customer may still have paid."""
    has_ended = order.status is OrderStatus.CANCELLED or order.called_off is not None
    deadline = order.expires_at or order.due_at or order.confirmed_at or at
    is_recent = order.proof_at is not None or deadline > at - PROOF_WINDOW
    return order.needs_proof and has_ended and not order.status.is_paid and is_recent


def _is_named(order: Order, words: str) -> bool:
    """Check for the order's number, or for its last part alone: "KB-2611-0041 dan 0042"."""
    number = order.number or ""
    serial = number.rpartition("-")[2]
    pattern = rf"{re.escape(number)}(?!\d)"
    if serial.startswith("0"):  # it cannot be an amount
        pattern += rf"|(?<![\w-]){serial}(?![\w-])"
    return re.search(pattern, words, re.IGNORECASE) is not None


def _likelihood(order: Order, is_expecting: bool) -> tuple[object, ...]:
    """Rank orders: awaiting a transfer, unpaid, without a proof, placed last."""
    is_unpaid = order.status is OrderStatus.CONFIRMED
    return (
        is_expecting and order.accepts_proof,
        is_unpaid,
        is_expecting and order.proof_at is None,
        order.confirmed_at,
    )
