"""Letting the payments that came after a mistake pay what they would have paid without it.

Money for an order that was wrongly waived is held. Money for her debts skips one that was wrongly
paid, or pays a wrong tab. Her balance is right after the undo, but the wrong sales count as paid.
"""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from commerce_agent.application.services.activity.orders import owe_again
from commerce_agent.application.services.activity.undoing import Undoing
from commerce_agent.application.services.payments.applications import book_applied, lock_orders
from commerce_agent.application.services.payments.corrections import entries_of
from commerce_agent.application.services.payments.escalations import resolve_unapplied
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.orders import PaydaySet
from commerce_agent.domain.entities.activity.payments import MoneyApplied, MoneyRecorded
from commerce_agent.domain.entities.activity.step import StoredStep
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.orders.return_credits import rebook_credits
from commerce_agent.domain.services.payments.debts import by_age
from commerce_agent.domain.value_objects.ids import WALK_IN, CustomerId, OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import PaymentStatus


async def orders_paid_later(
    uow: UnitOfWork, order_ids: Collection[OrderId], since: datetime | None
) -> set[OrderId]:
    """Return the orders that `reapply_later_payments` may change beside these, without a lock."""
    starts: dict[CustomerId, datetime] = {}
    for order_id in order_ids:
        order = await uow.proposals.current_order(order_id)
        if order and not order.is_walk_in:
            start = since or order.created_at
            starts[order.customer_id] = min(start, starts.get(order.customer_id, start))

    found: set[OrderId] = set()
    for customer_id, start in starts.items():
        if receipts := await uow.proposals.receipts_since(customer_id, start, order_id=None):
            debts = await uow.proposals.debts_of(customer_id, with_awaited=False)
            found.update((debt.id for debt in debts), *(each.order_ids for each in receipts))
    return found


async def reapply_later_payments(
    uow: UnitOfWork, undone: Sequence[StoredStep], since: datetime, undoing: Undoing
) -> None:
    """Move the money that was entered ``since`` the ``undone`` steps, for their customers."""
    subject_ids = {key for stored in undone for key in stored.step.subject_ids}
    _, order_ids = await uow.activity.records_among(subject_ids)
    for order_id in order_ids:
        await _apply_own_money(uow, await uow.orders.get(order_id), since, undoing)

    customer_ids = {(await uow.orders.get(key)).customer_id for key in order_ids}
    for customer_id in sorted(customer_ids - {WALK_IN}):
        if receipts := await _debt_payments(uow, customer_id, since):
            await _divide(uow, customer_id, receipts, order_ids, undoing)


async def _apply_own_money(
    uow: UnitOfWork, order: Order, since: datetime, undoing: Undoing
) -> None:
    """Pay an order with the money that came for it while it seemed to ask for less."""
    for receipt in await uow.payments.of_order(order.id):
        part = min(receipt.balance.unapplied, order.outstanding.amount)
        if part and order.is_payable and receipt.is_recorded and not receipt.refund_due:
            first, *_ = await entries_of(uow, receipt.id)
            if first.created_at > since:
                await _put_on(uow, receipt, {order.id: part}, undoing)


async def _debt_payments(
    uow: UnitOfWork, customer_id: CustomerId, since: datetime
) -> list[tuple[datetime, Payment]]:
    """Lock and return them with the time of their entry, unless staff have moved their money."""
    found = []
    for seen in await uow.proposals.receipts_since(customer_id, since, order_id=None):
        first, *_ = await entries_of(uow, seen.id)
        steps = await uow.activity.standing(first.id, MoneyRecorded)
        is_for_debts = any(isinstance(e.step, MoneyRecorded) and e.step.is_for_debts for e in steps)
        if not is_for_debts or first.created_at <= since:
            continue
        await lock_orders(uow, seen.order_ids)
        receipt = await uow.payments.get(seen.id)
        is_whole = receipt.status is PaymentStatus.PAID and not receipt.refund_due
        is_moved = await uow.activity.standing(receipt.id, MoneyApplied)
        if is_whole and not (receipt.kept_fees or is_moved):
            found.append((first.created_at, receipt))
    return sorted(found, key=lambda pair: pair[0])


async def _divide(
    uow: UnitOfWork,
    customer_id: CustomerId,
    receipts: Sequence[tuple[datetime, Payment]],
    undone_ids: Collection[OrderId],
    undoing: Undoing,
) -> None:
    debts = await uow.proposals.debts_of(customer_id, with_awaited=False)
    order_ids = {debt.id for debt in debts}.union(*(each.applied for _, each in receipts))
    await lock_orders(uow, order_ids)
    orders = by_age([await uow.orders.get(key) for key in order_ids])
    age = {order.id: place for place, order in enumerate(orders)}
    changed = set(undone_ids).union(*(receipt.applied for _, receipt in receipts))
    # An order that only the mistake made a debt keeps what her real debts leave over.
    payments = [receipt for _, receipt in receipts]
    orders.sort(key=lambda order: order.id in undone_ids and not _is_debt_without(order, payments))
    movable = [order for order in orders if _can_lose_money(order)]

    due = Counter({order.id: order.outstanding.amount for order in orders if order.is_payable})
    for _, receipt in receipts:
        due.update({order.id: receipt.applied.get(order.id, 0) for order in movable})
    changes = []
    for entered_at, receipt in receipts:
        change = Counter({order.id: -receipt.applied.get(order.id, 0) for order in movable})
        left = receipt.balance.unapplied - change.total()
        reached = max((age[key] for key in receipt.applied), default=0)
        for order in orders:
            if order.id not in changed and age[order.id] < reached:
                continue  # the payment passed over it, and the mistake was not the reason
            if order.id in receipt.applied or await _was_debt(uow, order, entered_at, undoing):
                part = min(left, due[order.id])
                change[order.id] += part
                due[order.id] -= part
                left -= part
        changes.append((receipt, change))

    for receipt, change in changes:
        await _take_off(uow, receipt, change, undoing)
    for receipt, change in changes:
        await _put_on(uow, receipt, change, undoing)
    for order in movable:
        if any(change[order.id] < 0 for _, change in changes):
            await _apply_own_money(uow, order, receipts[0][0], undoing)


def _can_lose_money(order: Order) -> bool:
    """Check that no refund, waiver or rounding rests on what the order was paid."""
    has_refund = any(not each.is_credit for each in order.refunds.done)
    has_adjustment = has_refund or order.written_off.amount or order.terms.near_rounding
    return order.can_reopen and not (has_adjustment or order.advanced)


def _is_debt_without(order: Order, receipts: Sequence[Payment]) -> bool:
    paid = order.paid - sum(receipt.applied.get(order.id, 0) for receipt in receipts)
    unpaid = replace(order, status=OrderStatus.CONFIRMED, paid=paid)
    has_left = order.fulfilment_status.is_dispatched
    return has_left or unpaid.is_on_credit or not order.kind.rules.expires


async def _was_debt(uow: UnitOfWork, order: Order, at: datetime, undoing: Undoing) -> bool:
    credits = [
        stored.done.created_at
        for stored in await uow.activity.standing(order.id, PaydaySet)
        if stored.done and isinstance(stored.step, PaydaySet)
        if order.kind.rules.expires
        if not (await undoing.first_of_run(stored.step, PaydaySet)).before.collect_later
    ]
    return max([order.created_at, *credits]) < at


async def _take_off(
    uow: UnitOfWork, receipt: Payment, change: Mapping[OrderId, int], undoing: Undoing
) -> None:
    for order_id, amount in change.items():
        if amount < 0:
            order = await uow.orders.get(order_id)
            receipt.unapply(order_id, -amount, actor=undoing.actor, at=await uow.now())
            order.withdraw(-amount)
            await owe_again(uow, order, undoing)
            rebook_credits(order, await uow.returns.of_order(order.id), at=await uow.now())
            await uow.flush()


async def _put_on(
    uow: UnitOfWork, receipt: Payment, change: Mapping[OrderId, int], undoing: Undoing
) -> None:
    at = await uow.now()
    for order_id, amount in change.items():
        if amount > 0:
            receipt.apply(order_id, amount, actor=undoing.actor, at=at)
            await resolve_unapplied(uow, receipt, at=at)
            order = await uow.orders.get(order_id)
            await book_applied(uow, order, amount, at=at, is_carried=True, keeps_proof=True)
            await uow.flush()
