"""Undoing the steps of a return, and a recorded refund. The caller holds the orders' locks."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import datetime
from typing import Final

from commerce_agent.application.services.activity.cards import reopen_cards_of
from commerce_agent.application.services.activity.orders import (
    find_courier_money,
    owe_again,
    reopen_returns,
)
from commerce_agent.application.services.activity.stock import naming_later_use
from commerce_agent.application.services.activity.undoing import Undoing
from commerce_agent.application.services.activity.voiding import void_sale
from commerce_agent.application.services.payments.applications import (
    close_outdated_links,
    repay_advance,
)
from commerce_agent.application.services.payments.cod.credits import replace_credits
from commerce_agent.application.services.payments.corrections import entries_of
from commerce_agent.application.services.payments.escalations import resolve_unapplied
from commerce_agent.application.services.payments.refund_reversal import (
    find_payout,
    keep_fee_again,
    reverse_refund,
)
from commerce_agent.application.services.tickets.returns import sync_ticket
from commerce_agent.application.services.vouchers import retake_voucher_use
from commerce_agent.application.tasks import expiry_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.accounts import ExpenseRecorded
from commerce_agent.domain.entities.activity.orders import GoodsDelivered, GoodsShipped
from commerce_agent.domain.entities.activity.payments import MoneyRecorded
from commerce_agent.domain.entities.activity.returns import (
    OrderEffect,
    RefundPaid,
    ReturnApproved,
    ReturnCancelled,
    ReturnReceived,
    ReturnRefunded,
    ReturnRefused,
    ReturnReplaced,
    ReturnRequested,
    ReturnStep,
)
from commerce_agent.domain.entities.activity.step import CannotUndo
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return, ReturnStatus
from commerce_agent.domain.services.orders.return_credits import rebook_credits
from commerce_agent.domain.services.payments.deadlines import reservation_time
from commerce_agent.domain.services.returns import credit_of, kept_units, shows_delivery
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from shared.kernel.errors import Detail

_LEADS_TO: Final[dict[type[ReturnStep], ReturnStatus]] = {
    ReturnRequested: ReturnStatus.REQUESTED,
    ReturnApproved: ReturnStatus.APPROVED,
    ReturnRefused: ReturnStatus.REFUSED,
    ReturnCancelled: ReturnStatus.CANCELLED,
    ReturnReceived: ReturnStatus.RECEIVED,
    ReturnRefunded: ReturnStatus.COMPLETED,
    ReturnReplaced: ReturnStatus.COMPLETED,
}


async def last_step_of(uow: UnitOfWork, order_return: Return) -> ReturnStep:
    """Return the step that gave a return its status, also if it was a customer's or not noted."""
    for stored in await uow.activity.standing(order_return.id, ReturnStep):
        step = stored.step
        if isinstance(step, ReturnStep) and _LEADS_TO[type(step)] is order_return.status:
            return step
    if order_return.replacement_id is not None:
        raise CannotUndo("This exchange is too old to be undone.")
    kind = next(kind for kind, status in _LEADS_TO.items() if status is order_return.status)
    return kind(return_id=order_return.id, order_id=order_return.order_id)


async def take_back_refund(uow: UnitOfWork, step: RefundPaid, undoing: Undoing) -> None:
    payment = (await entries_of(uow, step.payment_id))[-1]
    if find_payout(payment, step.refund_id).reversed_at is None:
        await reverse_refund(uow, payment, step.refund_id, reason="", actor=undoing.actor)
    await reopen_cards_of(uow, step.refund_id, undoing)


async def withdraw_request(uow: UnitOfWork, step: ReturnRequested, undoing: Undoing) -> None:
    async with _going_back(uow, step, undoing) as (_, found):
        found.decide(ReturnStatus.CANCELLED, answer="", actor=undoing.actor, at=await uow.now())


async def take_back_approval(uow: UnitOfWork, step: ReturnApproved, undoing: Undoing) -> None:
    async with _going_back(uow, step, undoing) as (_, found):
        await uow.stock.undo_return_step(found)
        found.undo_approval(step.wanted, actor=undoing.actor, at=await uow.now())


async def resume(uow: UnitOfWork, step: ReturnStep, undoing: Undoing) -> None:
    """Open a return that was refused, cancelled or closed, unless its units are taken since."""
    async with _going_back(uow, step, undoing) as (order, found):
        others = [other for other in await uow.returns.of_order(order.id) if other is not found]
        is_out = order.can_reopen and order.fulfilment_status.is_dispatched
        uncredited = replace(order)
        uncredited.drop_credits_of([found.id])
        if not is_out or found.units - kept_units(uncredited, others):
            message = Detail("These items have been returned or refunded since. Undo that first.")
            raise await undoing.later_step(order.id, message=message if is_out else "")
        await uow.stock.undo_return_step(found)
        found.resume(actor=undoing.actor, at=await uow.now())


async def take_back_arrival(uow: UnitOfWork, step: ReturnReceived, undoing: Undoing) -> None:
    """Take the goods out of the stock, and let the customer owe what they took off her bill."""
    async with _going_back(uow, step, undoing) as (order, found):
        await uow.stock.undo_return_step(found)
        if credit_of(order, found):
            await _drop_credit(uow, order, found, undoing)
        found.undo_arrival(actor=undoing.actor, at=await uow.now())


async def reopen_refunded(uow: UnitOfWork, step: ReturnRefunded, undoing: Undoing) -> None:
    async with _going_back(uow, step, undoing) as (order, found):
        payouts = [
            (receipt, payout)
            for receipt in await uow.payments.receipts_of(order.id)
            for payout in receipt.payouts
            if payout.return_id == found.id and payout.reversed_at is None
        ]
        if found.amounts and sum(payout.amount for _, payout in payouts) < found.amounts.paid:
            raise CannotUndo("A provider was asked to refund this return, which cannot be undone.")
        has_cancelled = step.effect is not None and step.effect.has_settled
        if order.status is OrderStatus.CANCELLED and not has_cancelled:
            raise await undoing.later_step(order.id)

        await uow.stock.undo_return_step(found)
        found.reopen(actor=undoing.actor, at=await uow.now())
        for receipt, payout in payouts[:1]:  # that reverses the other receipts' parts too
            await reverse_refund(uow, receipt, payout.id, reason="", actor=undoing.actor)


async def take_back_replacement(uow: UnitOfWork, step: ReturnReplaced, undoing: Undoing) -> None:
    """Give the original its money and its units again, and void the replacement."""
    assert step.replacement_id is not None
    async with _going_back(uow, step, undoing) as (order, found):
        replacement = await uow.orders.get(step.replacement_id)
        if not order.can_reopen:
            raise await undoing.later_step(order.id)
        if replacement.refunds.done:
            raise await undoing.later_step(replacement.id)
        await _require_untouched(uow, replacement, undoing)
        await _move_money_back(uow, step, order, replacement, undoing)
        if step.receipts or not credit_of(order, found):  # a waived order's units are worth nothing
            order.undo_exchange(sum(step.receipts.values()), found.units, at=await uow.now())
        if step.receipts:
            await repay_advance(uow, order, at=await uow.now())
        await void_sale(uow, replacement, undoing)
        undoing.retype = None

        await uow.stock.undo_return_step(found)
        if credit_of(order, found):
            await _drop_credit(uow, order, found, undoing)
        found.reopen(actor=undoing.actor, at=await uow.now())


@asynccontextmanager
async def _going_back(
    uow: UnitOfWork, step: ReturnStep, undoing: Undoing
) -> AsyncIterator[tuple[Order, Return]]:
    """Check that a step is its return's last, then let the order and the ticket follow."""
    order = await uow.orders.get(step.order_id)
    found = await uow.returns.get(step.return_id)
    if found.status is not _LEADS_TO[type(step)]:
        raise await undoing.later_step(found.id, ReturnStep)
    await uow.activity.note_undone(step)
    await replace_credits(uow, order)
    due = order.amount_due

    async with naming_later_use(uow, undoing):
        yield order, found

    if step.effect is not None:
        await _restore_order(uow, order, step.effect, undoing)
        await _take_back_delivery(uow, order, undoing)
    at = await uow.now()
    rebook_credits(order, await uow.returns.of_order(order.id), at=at)
    if order.runs_unpaid and order.amount_due != due:
        await close_outdated_links(uow, order, at=at)
        await uow.tx.enqueue(expiry_task(order))
    await sync_ticket(uow, found, actor=undoing.actor)


async def _restore_order(
    uow: UnitOfWork, order: Order, effect: OrderEffect, undoing: Undoing
) -> None:
    at = await uow.now()
    actor = undoing.actor
    if effect.has_settled and order.status is OrderStatus.CANCELLED:
        reserve_for = reservation_time(await uow.tenants.get(order.tenant_id), order, at)
        count = effect.refund_count
        order.reinstate(
            effect.before, refund_count=count, reserve_for=reserve_for, actor=actor, at=at
        )
        await retake_voucher_use(uow, order, honour=True)
        await reopen_returns(uow, order, effect.ended_return_ids, undoing)
    elif effect.has_settled and order.status.is_paid:
        await owe_again(uow, order, undoing)


async def _take_back_delivery(uow: UnitOfWork, order: Order, undoing: Undoing) -> None:
    """Put a COD parcel on its way again, once no return shows its delivery any more."""
    if not (order.runs_unpaid and order.fulfilment_status is FulfilmentStatus.DELIVERED):
        return
    found = await _find_undone_delivery(uow, order)
    if found is None:
        return
    effect, since = found
    in_transit = replace(order, fulfilment_status=FulfilmentStatus.SHIPPED)
    is_shown = shows_delivery(in_transit, await uow.returns.of_order(order.id))
    if not (is_shown or await find_courier_money(uow, order, replace(undoing, since=since))):
        at = await uow.now()
        reserve_for = reservation_time(await uow.tenants.get(order.tenant_id), order, at)
        order.go_back(
            effect.before, effect.after, reserve_for=reserve_for, actor=undoing.actor, at=at
        )


async def _find_undone_delivery(
    uow: UnitOfWork, order: Order
) -> tuple[OrderEffect, datetime] | None:
    """Find the effect and time of the return's step that last delivered an order, if undone."""
    for stored in reversed(await uow.activity.history(order.id, ReturnStep)):
        step = stored.step
        effect = step.effect if isinstance(step, ReturnStep) and step.order_id == order.id else None
        if effect and effect.has_delivered and stored.done:
            times = await uow.orders.delivery_times(order.id)
            is_undone = stored.undone and all(at < stored.undone.created_at for at in times)
            return (effect, stored.done.created_at) if is_undone else None
    return None


async def _drop_credit(uow: UnitOfWork, order: Order, found: Return, undoing: Undoing) -> None:
    """Take back a return's credit, also one that became final when the rest was paid."""
    if not order.can_reopen:
        raise await undoing.later_step(order.id)
    if order.status.is_paid:
        await owe_again(uow, order, undoing)
    order.drop_credits_of([found.id])


async def _require_untouched(uow: UnitOfWork, replacement: Order, undoing: Undoing) -> None:
    """Raise `LaterStep` for the money and delivery that voiding a replacement would take along."""
    kinds = (MoneyRecorded, ExpenseRecorded, GoodsShipped, GoodsDelivered)
    for stored in reversed(await uow.activity.standing(replacement.id, *kinds)):
        step = stored.step
        is_later = stored.done and undoing.since and stored.done.created_at > undoing.since
        if is_later and not (isinstance(step, MoneyRecorded) and step.is_for_debts):
            message = Detail("The replacement has been paid or sent since. Undo that first.")
            raise await undoing.later_step(step.subject_ids[0], type(step), message=message)


async def _move_money_back(
    uow: UnitOfWork, step: ReturnReplaced, order: Order, replacement: Order, undoing: Undoing
) -> None:
    at = await uow.now()
    for payment_id, amount in step.receipts.items():
        receipt = (await entries_of(uow, payment_id))[-1]
        carried = min(amount, receipt.applied.get(replacement.id, 0))
        if receipt.refund_due or carried + receipt.balance.unapplied < amount:
            message = Detail("This order's money has been refunded or used. Undo that first.")
            raise await undoing.later_use(receipt, message=message)
        if carried:
            receipt.unapply(replacement.id, carried, actor=undoing.actor, at=at)
            replacement.withdraw(carried)
        receipt.apply(order.id, amount, actor=undoing.actor, at=at)
        order.restore(amount)
        keep_fee_again(receipt, order, undoing.actor, at)
        await resolve_unapplied(uow, receipt, at=at)
