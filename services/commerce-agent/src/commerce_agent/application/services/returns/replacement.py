"""Placing the replacement of an exchange, in the caller's transaction.

The money that paid the returned units moves to the replacement. That makes it an ordinary order:
it can be corrected, cancelled, refunded and returned, and a reversed payment reaches it.
"""

from datetime import datetime

from commerce_agent.application.services.orders.counter_sales import (
    add_walk_in_customer,
    deliver_in_person,
)
from commerce_agent.application.services.orders.transitions import allocate_number
from commerce_agent.application.services.payments.applications import (
    carry_receipts,
    complete_sale,
    take_off,
)
from commerce_agent.application.services.payments.cod.advances import advance_missing
from commerce_agent.application.services.payments.manual_payments import CannotApply
from commerce_agent.application.tasks import expiry_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.orders import SaleEntered
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return
from commerce_agent.domain.entities.payment import RefundInProgress
from commerce_agent.domain.services.orders.return_credits import book_credit, paid_part
from commerce_agent.domain.services.payments.deadlines import reservation_time
from commerce_agent.domain.services.refund_shares import record_exchange
from commerce_agent.domain.value_objects.ids import PaymentId
from commerce_agent.domain.value_objects.payments import PaymentStatus


async def place_replacement(
    uow: UnitOfWork,
    order_return: Return,
    order: Order,
    draft: Order,
    *,
    actor: str,
    at: datetime,
    at_counter: bool = False,
) -> dict[PaymentId, int]:
    """Confirm the draft with the return's reserved stock and its credit.

    A surplus becomes unapplied money, with a ticket. What was still due for the returned units is
    dropped, and the replacement is due instead, on the original's terms. A customer at the counter
    takes a replacement at once, unless more must be paid first.

    Returns the money that each receipt took from the original.
    Raises `RefundInProgress`, `CannotApply`, `OutOfStock`.
    """
    await _require_movable_money(uow, order)
    tenant = await uow.tenants.get(order.tenant_id)
    was_unpaid = order.runs_unpaid and not order.is_paid_by_customer
    book_credit(order, order_return, at=at)
    items = paid_part(order, order_return)
    draft.carry_money(sum(share.amount for share in items.shares))
    costs_more = draft.total.amount > draft.adjustments.carried
    if costs_more and (was_unpaid or order.payment_method in tenant.payment_settings.methods):
        draft.keep_payment_method_of(order)
    draft.waive_recap(at=at)
    keeps_credit = costs_more and was_unpaid and order.collect_later
    may_leave = keeps_credit or not costs_more
    if (at_counter or order.is_walk_in) and draft.is_pick_up and may_leave:
        await add_walk_in_customer(uow)  # a counter sale begins as that customer's draft
        draft.sell_at_counter()
    uow.orders.add(draft)
    await uow.flush()  # its stock movements refer to its row
    number = await allocate_number(uow, tenant, draft, at=at)
    draft.confirm(draft.recap, number=number, hold=reservation_time(tenant, draft, at), at=at)
    await uow.activity.note(SaleEntered(order_id=draft.id, amount=draft.total))
    await uow.stock.release_wanted(order, order_return)
    await uow.stock.reserve(draft)
    if keeps_credit:
        due_at = order.due_at if order.due_at and order.due_at > at else None
        term = tenant.payment_settings.deposits.term
        draft.allow_collect_later(at=at, due_at=due_at, term=term, actor=actor)
    if was_unpaid and not order.outstanding.amount:
        await complete_sale(uow, order, at=at, by_credit=True)
    await advance_missing(uow, order, draft.adjustments.carried, actor=actor, at=at)
    credit = record_exchange(order, items, at=at) if items.lines else 0
    parts = await take_off(uow, order, credit, actor=actor, at=at)
    await uow.flush()  # the original's events come before the replacement's
    await carry_receipts(uow, parts, draft, actor=actor, at=at)
    if not draft.total.amount:
        await complete_sale(uow, draft, at=at)
    elif not credit:
        await uow.tx.enqueue(expiry_task(draft))
    if draft.at_counter and (draft.status.is_paid or keeps_credit):
        await deliver_in_person(uow, draft)
    return {receipt.id: part for receipt, part in parts}


async def _require_movable_money(uow: UnitOfWork, order: Order) -> None:
    for receipt in await uow.payments.receipts_of(order.id):
        if receipt.refund_due is not None:
            raise RefundInProgress
        if receipt.status is PaymentStatus.DISPUTED and order.id in receipt.applied:
            raise CannotApply("This payment is disputed, so its money cannot be used.")
