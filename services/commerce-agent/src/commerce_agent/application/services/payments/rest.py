"""The rest of an order on credit: asking the customer for it, and telling staff that it is overdue.

Each function runs in the caller's transaction, which holds the order's lock.
"""

from dataclasses import replace
from datetime import datetime, timedelta
from typing import Final

from commerce_agent.application.services.payments.escalations import escalate_overdue
from commerce_agent.application.tasks import expiry_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.payments import deadlines as payment_deadlines
from commerce_agent.domain.services.payments.deposits import rest_request_time, start_of_day

_PROOF_RECHECK: Final = timedelta(hours=1)
_COVERED_RECHECK: Final = timedelta(days=1)


async def process_rest(uow: UnitOfWork, order: Order, *, at: datetime, notify: bool = True) -> None:
    """Ask for the rest or report it as overdue if it is time, and schedule the next step.

    An order on credit does not expire, so its ``order.expire`` task serves as the timer. Without
    ``notify``, the request to the customer is neither made nor scheduled.
    """
    if not order.owes_rest or order.due_at is None or order.called_off is not None:
        return
    tenant = await uow.tenants.get(order.tenant_id)
    if tenant.awaits_review(order.confirmed_at):
        return  # the end of the review starts the timer again
    ask_at = rest_request_time(tenant, order, at) if notify else None
    overdue_at = payment_deadlines.next_daytime(
        tenant, start_of_day(order.due_at, tenant.timezone, days_later=1)
    )
    steps = [each for each in (ask_at, overdue_at) if each is not None]
    if order.proof_at or await uow.unmatched_proofs.may_pay(order):  # the rest may have been paid
        steps = [at + _PROOF_RECHECK]
    elif min(steps) <= at and await is_met_by_held(uow, order):  # until that is used or refunded
        steps = [payment_deadlines.next_daytime(tenant, at + _COVERED_RECHECK)]
    else:
        if ask_at is not None and ask_at <= at:
            order.request_rest(at=at)
        if overdue_at <= at and not order.owes_on_delivery:
            await escalate_overdue(uow, order, at=at)
    if later := [each for each in steps if each > at]:
        await uow.tx.enqueue(replace(expiry_task(order), available_at=min(later)))


async def is_met_by_held(uow: UnitOfWork, order: Order) -> bool:
    """Check that the money which the shop holds for the customer covers all of this debt."""
    covered = await uow.payments.covered_debts(order.customer_id)
    return covered.get(order.id, 0) >= order.outstanding.amount > 0
