"""Undoing the steps of an order that stays a sale. The caller holds its lock."""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime, timedelta
from uuid import UUID

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.services.activity.cards import reopen_found
from commerce_agent.application.services.activity.undoing import Undoing
from commerce_agent.application.services.orders.correction_requests import reopen_request
from commerce_agent.application.services.orders.corrections import restore_order
from commerce_agent.application.services.payments.applications import (
    book_applied,
    close_outdated_links,
    complete_sale,
)
from commerce_agent.application.services.payments.corrections import entries_of
from commerce_agent.application.services.payments.endings import end_if_settled
from commerce_agent.application.services.payments.escalations import (
    resolve_overdue,
    resolve_unapplied,
)
from commerce_agent.application.services.tickets.returns import sync_ticket
from commerce_agent.application.services.vouchers import retake_voucher_use
from commerce_agent.application.tasks import deal_task, expiry_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.orders import (
    DealApproved,
    PackingStarted,
    PaydaySet,
    RestWaived,
    SaleCancelled,
    SaleCorrected,
    SaleEntered,
    StandingChanged,
)
from commerce_agent.domain.entities.activity.returns import (
    RefundPaid,
    ReturnCancelled,
    ReturnRefunded,
    ReturnReplaced,
)
from commerce_agent.domain.entities.activity.step import CannotUndo
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import ReturnStatus
from commerce_agent.domain.entities.orders.write_off import WriteOffKind
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.orders.return_credits import rebook_credits
from commerce_agent.domain.services.payments.deadlines import reservation_time
from commerce_agent.domain.services.payments.near_amounts import undo_rounding
from commerce_agent.domain.value_objects.ids import OrderId, ReturnId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.orders.corrections import RequestStatus
from commerce_agent.domain.value_objects.orders.standing import Standing
from shared.kernel.errors import Detail


async def restore_standing(uow: UnitOfWork, step: StandingChanged, undoing: Undoing) -> None:
    """Put the goods back where they were, and the day to pay. Money that came since stays."""
    order = await get_standing(uow, step.order_id, undoing)
    after = step.after
    if step.before.fulfilment_status is not after.fulfilment_status:
        await _require_goods_unmoved(uow, order, step, undoing)
        if order.collect_later and not await uow.activity.standing(order.id, PaydaySet):
            # A payment that was undone since made it a debt, only because its goods were gone.
            after = replace(after, collect_later=True)

    before = replace(order)
    at = await uow.now()
    earlier = await _without_undone_packing(uow, step)
    reserve_for = await _reservation_time(uow, order)
    order.go_back(earlier, after, reserve_for=reserve_for, actor=undoing.actor, at=at)
    if before.awaits_remittance and not order.awaits_remittance:
        # She has not paid the courier after all, so what she returned comes off her bill.
        rebook_credits(order, await uow.returns.of_order(order.id), at=at)
    if order.due_at != before.due_at:
        await resolve_overdue(uow, before, at=at)
    await _follow(uow, before, order)
    has_left = order.fulfilment_status.is_dispatched
    if before.fulfilment_status.is_dispatched and not has_left and undoing.since:
        await uow.stock.set_aside_counted(order, since=undoing.since)
    # A count may have taken the goods off, and the rule for that depends on where they are.
    await uow.stock.withdraw_counted(order)
    if not order.is_delivery_declined:
        await uow.stock.give_counted(order, is_undo=True)


async def take_back_packing(uow: UnitOfWork, step: PackingStarted, undoing: Undoing) -> None:
    """Change nothing if the goods have left since, because they were packed by then."""
    if not (await uow.orders.get(step.order_id)).fulfilment_status.is_dispatched:
        await restore_standing(uow, step, undoing)


async def take_back_waiver(uow: UnitOfWork, step: RestWaived, undoing: Undoing) -> None:
    assert step.amount is not None
    order = await get_standing(uow, step.order_id, undoing)
    await _require_none_settled(uow, order, undoing)
    if waived := min(step.amount.amount, order.written_off_as(WriteOffKind.WAIVED)):
        await owe_again(uow, order, undoing, waived=waived)
        rebook_credits(order, await uow.returns.of_order(order.id), at=await uow.now())


async def owe_again(uow: UnitOfWork, order: Order, undoing: Undoing, *, waived: int = 0) -> None:
    """Let an order wait for the money that it lost, or for what was ``waived``."""
    if not order.can_reopen:
        return
    before = replace(order)
    reserve_for = await _reservation_time(uow, order)
    order.owe_again(waived=waived, reserve_for=reserve_for, actor=undoing.actor, at=await uow.now())
    if not waived:
        undo_rounding(order)
    await close_outdated_links(uow, order, at=await uow.now())
    await _follow(uow, before, order)


async def restore_content(uow: UnitOfWork, step: SaleCorrected, undoing: Undoing) -> None:
    """Correct the order to what it was, at the prices that it had."""
    order = await get_standing(uow, step.order_id, undoing)
    earlier = await _get_version(uow, order, step.version_id)
    if len(order.refunds.done) != len(earlier.refunds.done):
        raise await undoing.later_step(order.id)
    if not order.kind.rules.counts_as_sale:
        await _restore_old_debt(uow, order, earlier, undoing)
    elif order.fulfilment_status.is_dispatched:
        raise await undoing.later_step(order.id, StandingChanged)
    else:
        at = await uow.now()
        await restore_order(uow, order, earlier, actor=undoing.actor)
        order.take_back_kept_deal(earlier)
        await uow.stock.undo_correction(order, restored_at=at)
        await _waive_again(uow, order, earlier, undoing)
        await reopen_found(uow, await uow.proposals.recorded_as(order.id), undoing)
        if earlier.waiting_request and _request_time(earlier) == _request_time(order):
            await reopen_request(uow, order, RequestStatus.APPROVED, actor=undoing.actor)


async def take_back_deal(uow: UnitOfWork, step: DealApproved, undoing: Undoing) -> None:
    """Give the order its earlier terms of payment, and let the deal wait for staff again."""
    order = await get_standing(uow, step.order_id, undoing)
    earlier = await _get_version(uow, order, step.version_id)
    has_moved = order.fulfilment_status is not earlier.fulfilment_status
    if has_moved or order.settled != earlier.settled or order.waiting_deal:
        raise await undoing.later_step(order.id)
    if await uow.orders.has_waiting_correction(order.customer_id):  # it has the deal's terms
        raise CannotUndo("The customer's change of an order is waiting. Decide on that first.")

    before = replace(order)
    at = await uow.now()
    reserve_for = await _reservation_time(uow, earlier)
    order.take_back_deal(earlier, reserve_for=reserve_for, actor=undoing.actor, at=at)
    if order.due_at != before.due_at:
        await resolve_overdue(uow, before, at=at)
    if (order.due_now, order.needs_link) != (before.due_now, before.needs_link):
        await close_outdated_links(uow, order, at=at)
    await _follow(uow, before, order)
    await uow.tx.enqueue(deal_task(order.id))


async def reinstate(uow: UnitOfWork, step: SaleCancelled, undoing: Undoing) -> None:
    """Place a cancelled order again, with its stock and its money. Raises `OutOfStock`."""
    order = await uow.orders.get(step.order_id)
    if order.status.is_paid:
        return  # its money came before the provider had confirmed the cancellation
    if (current := await uow.proposals.current_order(order.id)) and current.id != order.id:
        raise await undoing.later_step(current.id, SaleEntered)

    before = replace(order)
    at = await uow.now()
    order.reinstate(
        step.before,
        refund_count=step.refund_count,
        reserve_for=await _reservation_time(uow, order),
        actor=undoing.actor,
        at=at,
    )
    await retake_voucher_use(uow, order, honour=True)
    await reopen_returns(uow, order, step.ended_return_ids, undoing)
    rebook_credits(order, await uow.returns.of_order(order.id), at=at)
    was_lost = any(not credit.return_id for credit in before.refunds.done[step.refund_count :])
    try:
        await _follow(uow, order if was_lost else before, order)  # lost goods never came back
    except OutOfStock as error:
        message = Detail(
            "Too little of %(sku)s is left to place this order again. Add its stock first.",
            sku=error.data["sku"],
        )
        raise OutOfStock(message, unit=error.unit, **error.data) from error
    await uow.flush()
    await _give_money_back(uow, order, step, undoing)
    if before.status is OrderStatus.REFUNDED:  # it cost nothing, and counted as paid
        await complete_sale(uow, order, at=at, by_credit=True)


async def reopen_returns(
    uow: UnitOfWork, order: Order, return_ids: Collection[ReturnId], undoing: Undoing
) -> None:
    """Open the returns again that ended with their order's cancellation."""
    for order_return in await uow.returns.of_order(order.id):
        if order_return.id in return_ids and not order_return.status.is_open:
            order_return.reopen(actor=undoing.actor, at=await uow.now())
            await sync_ticket(uow, order_return, actor=undoing.actor)


async def require_no_returns(
    uow: UnitOfWork, order: Order, undoing: Undoing, *, stays_sent: bool = False
) -> None:
    """Raise `LaterStep` for a return that is open, or whose goods have arrived.

    A parcel that ``stays_sent`` can have a return, so only an arrival since the step counts.
    """
    for order_return in await uow.returns.of_order(order.id):
        is_dropped = order_return.status in (ReturnStatus.REFUSED, ReturnStatus.CANCELLED)
        arrived_at = order_return.received_at
        has_arrived_since = arrived_at and undoing.is_since(arrived_at)
        if has_arrived_since if stays_sent else (arrived_at or not is_dropped):
            message = Detail("This order has a return. Undo that first.")
            raise await undoing.later_step(order_return.id, message=message)


async def find_courier_money(uow: UnitOfWork, order: Order, undoing: Undoing) -> Payment | None:
    """Find the courier's money for this parcel. Older money was carried over by an exchange."""
    for receipt in await uow.payments.receipts_of(order.id):
        is_couriers = receipt.courier_account_id or (receipt.is_advance and order.advanced)
        if receipt.status.has_money and is_couriers and undoing.is_since(receipt.created_at):
            return receipt
    return None


async def _require_none_settled(uow: UnitOfWork, order: Order, undoing: Undoing) -> None:
    """Raise `LaterStep` for a later refund or ended return, whose value a waiver has lowered."""
    arrived = {each.id for each in await uow.returns.of_order(order.id) if each.received_at}
    kinds = (RefundPaid, ReturnRefunded, ReturnReplaced, ReturnCancelled)
    for stored in reversed(await uow.activity.standing(order.id, *kinds)):
        step = stored.step
        is_settling = not isinstance(step, ReturnCancelled) or step.return_id in arrived
        if is_settling and stored.done and undoing.is_since(stored.done.created_at):
            message = Detail("This order has a return. Undo that first.")
            raise await undoing.later_step(step.subject_ids[0], type(step), message=message)


async def get_standing(uow: UnitOfWork, order_id: OrderId, undoing: Undoing) -> Order:
    """Return an order that has not ended. Raises `LaterStep`."""
    order = await uow.orders.get(order_id)
    if order.has_expired:
        raise CannotUndo("This order has ended since.")
    if not order.can_reopen or (order.called_off and not order.status.is_paid):
        raise await undoing.later_step(order.id)
    return order


async def _get_version(uow: UnitOfWork, order: Order, version_id: UUID) -> Order:
    """Return the order as it was before a step. Raises `CannotUndo`."""
    earlier = await uow.orders.find_version(version_id)
    if earlier is None and order.delivery is not None:
        raise CannotUndo("The customer has changed this order since.")
    if earlier is None:
        raise CannotUndo("This customer's data was erased.")
    return earlier


def _request_time(order: Order) -> datetime | None:
    return order.requested.at if order.requested else None


async def _require_goods_unmoved(
    uow: UnitOfWork, order: Order, step: StandingChanged, undoing: Undoing
) -> None:
    if order.fulfilment_status is not step.after.fulfilment_status:
        raise await undoing.later_step(order.id, StandingChanged)
    stays_sent = step.before.fulfilment_status.is_dispatched
    await require_no_returns(uow, order, undoing, stays_sent=stays_sent)
    if receipt := await find_courier_money(uow, order, undoing):
        message = Detail("The courier's money for this parcel is booked. Undo that first.")
        raise await undoing.later_step(receipt.id, message=message)


async def _without_undone_packing(uow: UnitOfWork, step: StandingChanged) -> Standing:
    """Return the order's standing before a step, without a packing that has been undone."""
    if step.has_dispatched and step.before.fulfilment_status is FulfilmentStatus.PROCESSING:
        packings = await uow.activity.history(step.order_id, PackingStarted)
        if packings and packings[-1].undone:
            return replace(step.before, fulfilment_status=FulfilmentStatus.UNFULFILLED)
    return step.before


async def _waive_again(uow: UnitOfWork, order: Order, earlier: Order, undoing: Undoing) -> None:
    """Give back the waiver that a lower total had made needless, unless it has been undone."""
    waivers = [stored.step.amount for stored in await uow.activity.standing(order.id, RestWaived)]
    standing = sum(amount.amount for amount in waivers if amount)
    waived = min(standing, earlier.written_off_as(WriteOffKind.WAIVED))
    missing = min(waived - order.written_off_as(WriteOffKind.WAIVED), order.outstanding.amount)
    if order.is_payable and missing > 0:
        at = await uow.now()
        order.write_off(missing, WriteOffKind.WAIVED, reason="", actor=undoing.actor, at=at)
        await end_if_settled(uow, order, actor=undoing.actor, at=at, by_credit=not order.paid)


async def _restore_old_debt(
    uow: UnitOfWork, order: Order, earlier: Order, undoing: Undoing
) -> None:
    if earlier.total.amount < order.settled:
        raise await undoing.later_step(order.id)
    if order.status.is_paid:
        await owe_again(uow, order, undoing)
    at = await uow.now()
    order.correct_opening_balance(earlier.subtotal, actor=undoing.actor, at=at)
    if not order.outstanding.amount:
        await complete_sale(uow, order, at=at, by_credit=True)


async def _give_money_back(
    uow: UnitOfWork, order: Order, step: SaleCancelled, undoing: Undoing
) -> None:
    """Apply the money that the cancellation took off, unless it has been used since."""
    at = await uow.now()
    applied = 0
    for payment_id, amount in step.receipts.items():
        receipt = (await entries_of(uow, payment_id))[-1]
        missing = amount - receipt.applied.get(order.id, 0)
        if missing <= 0 or not receipt.status.has_money:
            continue
        if receipt.balance.unapplied < missing or receipt.refund_due:
            message = Detail("This order's money has been refunded or used. Undo that first.")
            raise await undoing.later_use(receipt, message=message)
        receipt.apply(order.id, missing, actor=undoing.actor, at=at)
        await resolve_unapplied(uow, receipt, at=at)
        applied += missing
    if applied:
        await book_applied(uow, order, applied, at=at, is_carried=True)


async def _reservation_time(uow: UnitOfWork, order: Order) -> timedelta:
    return reservation_time(await uow.tenants.get(order.tenant_id), order, await uow.now())


async def _follow(uow: UnitOfWork, before: Order, order: Order) -> None:
    """Move the stock as the order has moved, and start the timer of one that is unpaid."""
    if order.holds_stock and before.has_sold_stock:
        await uow.stock.put_back(order, keeps_counted=True)
        await uow.stock.reserve_again(order)
    elif not (before.holds_stock or before.has_sold_stock):
        await uow.stock.reserve_again(order)
        if order.has_sold_stock:
            await uow.stock.consume(order)
    if not order.status.is_paid:
        await uow.tx.enqueue(expiry_task(order))
