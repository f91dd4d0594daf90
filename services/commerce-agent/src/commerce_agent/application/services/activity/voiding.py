"""Voiding a sale that was entered by mistake. The caller holds its lock."""

from commerce_agent.application.services.activity.cards import (
    detach_payments,
    reopen_cards_of,
    reopen_paid_by,
)
from commerce_agent.application.services.activity.orders import require_no_returns
from commerce_agent.application.services.activity.payments import reverse_entered
from commerce_agent.application.services.activity.undoing import Remainder, Undoing
from commerce_agent.application.services.payments.applications import (
    close_outdated_links,
    paying_receipts,
    release_receipts,
)
from commerce_agent.application.services.payments.corrections import entries_of
from commerce_agent.application.services.payments.escalations import (
    leave_unapplied,
    resolve_overdue,
)
from commerce_agent.application.services.stock import restock_voided
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.accounts import ExpenseRecorded
from commerce_agent.domain.entities.activity.orders import (
    OldDebtEntered,
    OrderStep,
    SaleCancelled,
    SaleEntered,
)
from commerce_agent.domain.entities.activity.payments import MoneyApplied, MoneyRecorded
from commerce_agent.domain.entities.activity.step import CannotUndo
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.value_objects.order_status import OrderStatus
from shared.kernel.errors import Detail


async def void_entered(uow: UnitOfWork, step: OrderStep, undoing: Undoing) -> None:
    await void_sale(uow, await uow.orders.get(step.order_id), undoing)


async def void_sale(uow: UnitOfWork, order: Order, undoing: Undoing) -> None:
    """Take a sale out of the books with all that was entered for it, and open its cards again.

    Raises `LaterStep`, `CannotUndo`.
    """
    if order.is_voided:
        return
    if order.refunds.done:  # a lost parcel's goods count as refunded
        await undoing.take_back(await uow.activity.standing(order.id, SaleCancelled))
    await _require_voidable(uow, order, undoing)
    undoing.voiding.add(order.id)
    entered = SaleEntered if order.kind.rules.counts_as_sale else OldDebtEntered
    await uow.activity.note_undone(entered(order_id=order.id, amount=order.total))
    await undoing.include([order.id], OrderStep)

    payment_cards = await _reverse_own_receipts(uow, order, undoing)
    payment_cards += await reopen_paid_by(uow, order.id, undoing)
    await undoing.take_back(await uow.activity.standing(order.id, ExpenseRecorded))
    undoing.remainders |= await _release_other_money(uow, order, undoing)
    at = await uow.now()
    await restock_voided(uow, order)
    order.void(actor=undoing.actor, at=at)
    await close_outdated_links(uow, order, at=at)
    await resolve_overdue(uow, order, at=at)
    await uow.flush()

    if not await reopen_cards_of(uow, order.id, undoing):
        await detach_payments(uow, order.id, payment_cards)
        undoing.retype = order.id if entered is SaleEntered else None


async def _require_voidable(uow: UnitOfWork, order: Order, undoing: Undoing) -> None:
    if order.number is None:
        raise CannotUndo("This order was never placed.")
    if order.is_reversed:
        raise CannotUndo("The provider took this order's payment back, which has ended it.")
    if (current := await uow.proposals.current_order(order.id)) and current.id != order.id:
        message = Detail("A changed order has replaced this one. Undo that first.")
        raise await undoing.later_step(current.id, SaleEntered, message=message)
    await require_no_returns(uow, order, undoing)
    if await uow.shipments.find_live(order.id):
        raise CannotUndo("A courier is booked for this order. Cancel the booking first.")

    refunded = Detail("Some of this order's money has been refunded. Undo the refund first.")
    for receipt in await uow.payments.receipts_of(order.id):
        has_refund = order.refunds.done or receipt.refund_due
        if has_refund and (receipt.balance.refunded or receipt.refund_due):
            if receipt.by_hand:
                raise await undoing.later_use(receipt, message=refunded)
            raise CannotUndo("A provider has refunded money of this order, which cannot be undone.")
        if receipt.applied.get(order.id) and (receipt.courier_account_id or receipt.is_advance):
            message = Detail("The courier's money for this parcel is booked. Undo that first.")
            raise await undoing.later_step(receipt.id, message=message)
    if order.refunds.done or order.status is OrderStatus.REFUNDED:
        raise await undoing.later_step(order.id)


async def _reverse_own_receipts(uow: UnitOfWork, order: Order, undoing: Undoing) -> list[Proposal]:
    """Reverse the money that was entered for this sale alone, and return its reopened cards."""
    cards = []
    for receipt in await uow.payments.of_order(order.id):
        if not (receipt.is_recorded and receipt.status.has_money) or receipt.balance.refunded:
            continue
        entries = await entries_of(uow, receipt.id)
        noted = await uow.activity.standing(entries[0].id, MoneyRecorded)
        steps = [stored.step for stored in noted if isinstance(stored.step, MoneyRecorded)]
        is_shared = any(step.is_for_debts or len(step.order_ids) > 1 for step in steps)
        if not is_shared and receipt.order_ids == {order.id}:
            cards += await reverse_entered(uow, entries, undoing)
    return cards


async def _release_other_money(uow: UnitOfWork, order: Order, undoing: Undoing) -> set[Remainder]:
    """Hold what else has paid the sale for its customer. Staff decide on a provider's money."""
    if not await paying_receipts(uow, order):
        return set()
    receipts = await release_receipts(uow, order, actor=undoing.actor, at=await uow.now())
    for receipt in receipts:
        await leave_unapplied(uow, await uow.orders.get(receipt.order_id), receipt)
    await uow.activity.mark_undone(await uow.activity.standing(order.id, MoneyApplied))
    await uow.flush()  # the reports count what a cancelled order still has as a kept deposit
    return {
        Remainder.MONEY_KEPT if receipt.is_recorded else Remainder.PROVIDER_PAYMENT
        for receipt in receipts
    }
