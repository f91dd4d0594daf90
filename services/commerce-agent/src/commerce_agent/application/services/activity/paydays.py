"""Undoing an order's credit, or a change of its day to pay. The caller holds its lock."""

from dataclasses import replace
from datetime import datetime
from uuid import UUID

from commerce_agent.application.services.activity.orders import get_standing, restore_standing
from commerce_agent.application.services.activity.undoing import Undoing
from commerce_agent.application.services.payments.corrections import entries_of
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.orders import (
    PaydaySet,
    StandingChanged,
)
from commerce_agent.domain.entities.activity.payments import MoneyApplied, MoneyRecorded
from commerce_agent.domain.entities.activity.step import Step
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from shared.kernel.errors import Detail


async def take_back_payday(uow: UnitOfWork, step: PaydaySet, undoing: Undoing) -> None:
    """Change nothing if another day has been agreed since."""
    for stored in await uow.activity.standing(step.order_id, PaydaySet):
        if stored.done and undoing.is_since(stored.done.created_at):
            return

    first = await undoing.first_of_run(step, PaydaySet)
    if step.after.collect_later and not first.before.collect_later:
        await _require_credit_unused(uow, first, undoing)
    before = replace(
        step.before,
        collect_later=first.before.collect_later,
        due_at=first.before.due_at,
        agreed_due_at=first.before.agreed_due_at,
        rest_asked_at=first.before.rest_asked_at,
    )
    await restore_standing(uow, replace(step, before=before), undoing)


async def _require_credit_unused(uow: UnitOfWork, credit: PaydaySet, undoing: Undoing) -> None:
    """Raise `LaterStep` for goods that left unpaid on a credit, or for money that rests on it."""
    order = await get_standing(uow, credit.order_id, undoing)
    # Steps count from when the credit was given, although the undone one may only move its day.
    history = await uow.activity.history(order.id, PaydaySet)
    given = next(stored.done for stored in reversed(history) if stored.step == credit)
    undoing = replace(undoing, since=given.created_at if given else None)

    left_at = await _find_dispatch_time(uow, order.id, undoing)
    was = credit.after.fulfilment_status
    # A courier's report moves goods without a step. Delivered goods can only have gone back.
    has_moved_on = was not in (order.fulfilment_status, FulfilmentStatus.DELIVERED)
    if (left_at or has_moved_on) and not (order.is_in_shop or order.status.is_paid):
        raise await undoing.later_step(order.id, StandingChanged)
    if replace(order, collect_later=False).is_sent_cod:
        await _require_no_money(uow, order.id, replace(undoing, since=left_at or undoing.since))


async def _find_dispatch_time(
    uow: UnitOfWork, order_id: OrderId, undoing: Undoing
) -> datetime | None:
    """Find when staff sent the goods, unless that was before the steps that are taken back."""
    for stored in await uow.activity.standing(order_id, StandingChanged):
        has_dispatched = isinstance(stored.step, StandingChanged) and stored.step.has_dispatched
        if has_dispatched and stored.done and undoing.is_since(stored.done.created_at):
            return stored.done.created_at
    return None


async def _require_no_money(uow: UnitOfWork, order_id: OrderId, undoing: Undoing) -> None:
    """Raise `LaterStep` for money that is the customer's only while a sent parcel is on credit.

    Without the credit, it is the courier's debt. Other undos move payments to and from the order,
    so each one that has ever paid it counts, and its step may not name the order.
    """
    subjects: list[tuple[UUID, type[Step]]] = [(order_id, MoneyApplied)]
    for receipt in reversed(await uow.payments.receipts_of(order_id)):
        if receipt.status.has_money:
            first, *_ = await entries_of(uow, receipt.id)
            subjects.append((first.id, MoneyRecorded))

    for subject_id, kind in subjects:
        for stored in await uow.activity.standing(subject_id, kind):
            if stored.done and undoing.is_since(stored.done.created_at):
                message = Detail("A payment for this parcel was recorded since. Undo that first.")
                raise await undoing.later_step(subject_id, kind, message=message)
