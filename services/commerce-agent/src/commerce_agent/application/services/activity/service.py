"""Undoing an activity, voiding a sale and taking back a payment."""

import random
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from uuid import UUID

from commerce_agent.application.services.activity.bank import release_line
from commerce_agent.application.services.activity.cards import reopen_settled
from commerce_agent.application.services.activity.later_payments import (
    orders_paid_later,
    reapply_later_payments,
)
from commerce_agent.application.services.activity.later_returns import (
    drop_closed_credits,
    require_no_exchange,
)
from commerce_agent.application.services.activity.payments import take_back_receipt
from commerce_agent.application.services.activity.returns import last_step_of
from commerce_agent.application.services.activity.table import REVERSALS
from commerce_agent.application.services.activity.undoing import Remainder, Undoing
from commerce_agent.application.services.activity.voiding import void_sale
from commerce_agent.application.services.notifications.undone import drop_undone_messages
from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.refund_reversal import find_payout
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.activity.accounts import ExpenseRecorded
from commerce_agent.domain.entities.activity.bank import LineExplained
from commerce_agent.domain.entities.activity.returns import RefundPaid
from commerce_agent.domain.entities.activity.step import (
    ActivityNotFound,
    CannotUndo,
    Step,
    StoredStep,
    Undoer,
    UndoNotAllowed,
)
from commerce_agent.domain.entities.activity.stock import PriceSet
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId, RefundId, ReturnId
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class Undone:
    """The result of an undo."""

    is_repeat: bool
    """True if all of it had been undone before, so that nothing has changed."""
    remainders: list[Remainder]
    retype: UUID | None


@dataclass(frozen=True, slots=True)
class UndoService:
    """Each undo is one transaction. It sends no message, and drops those of its steps that wait.

    All raise `UndoNotAllowed`, `LaterStep` and `CannotUndo`, and then change nothing.
    """

    uow: UnitOfWorkFactory
    rng: random.Random = field(default_factory=random.Random)

    async def undo(
        self, tenant_id: TenantId, activity_id: UUID, by: Undoer, *, about: UUID | None = None
    ) -> Undone:
        """Take back an activity's standing steps. Raises `ActivityNotFound`.

        Of an activity that did the same to many records, ``about`` picks one.
        """
        async with self.uow(tenant_id) as uow:
            steps = await uow.activity.steps_of(activity_id)
            if about is not None:
                steps = _steps_about(steps, about)
            tap = steps[0].done if steps else None
            if tap is None or not by.may_see(tap):
                raise ActivityNotFound
            standing = [stored for stored in steps if stored.undone is None]
            if standing and not by.may_undo(tap, at=await uow.now()):
                raise UndoNotAllowed

            subject_ids = {key for stored in steps for key in stored.step.subject_ids}
            undoing = await self._begin(uow, subject_ids, by, steps=standing)
            await undoing.take_back(standing)
            if await uow.activity.has_notified_customer(subject_ids, since=tap.created_at):
                undoing.remainders.add(Remainder.MESSAGE_SENT)
            return await _commit(undoing, by)

    async def void(self, tenant_id: TenantId, order_id: OrderId, by: Undoer) -> Undone:
        """Void a sale that was entered by mistake, whoever placed it. Raises `OrderNotFound`."""
        async with self.uow(tenant_id) as uow:
            undoing = await self._begin(uow, [order_id], by)
            order = await uow.orders.get(order_id)
            if order.adjustments.exchange_of and not order.is_voided:
                raise CannotUndo("This order is the replacement of a return. Undo that return.")
            if order.number and await uow.activity.has_notified_customer([order_id]):
                undoing.remainders.add(Remainder.MESSAGE_SENT)
            await void_sale(uow, order, undoing)
            return await _commit(undoing, by)

    async def take_back_payment(
        self, tenant_id: TenantId, payment_id: PaymentId, by: Undoer
    ) -> Undone:
        """Undo a recorded payment, whoever booked it. Raises `PaymentNotFound`."""
        async with self.uow(tenant_id) as uow:
            undoing = await self._begin(uow, [payment_id], by)
            await take_back_receipt(uow, payment_id, undoing)
            return await _commit(undoing, by)

    async def take_back_entry(self, tenant_id: TenantId, step: Step, by: Undoer) -> Undone:
        """Undo the activity that took a step of this kind on this record, whoever booked it.

        What the platform or an earlier release booked has no activity, and is reversed by itself.
        """
        subject_id = step.subject_ids[0]
        async with self.uow(tenant_id) as uow:
            noted = await uow.activity.standing(subject_id, type(step))
            tap = noted[-1].done if noted else None
            if not by.may_undo(tap, at=await uow.now()):
                raise UndoNotAllowed
            is_line = isinstance(step, LineExplained)
            linked = (await uow.bank_lines.get(subject_id)).entry_ids if is_line else []
        if tap is not None:
            return await self.undo(tenant_id, tap.id, by, about=subject_id)

        async with self.uow(tenant_id) as uow:  # apart, because orders are locked before a line
            undoing = await self._begin(uow, [*step.subject_ids, *linked], by)
            if isinstance(step, LineExplained):
                await release_line(uow, step, undoing)
            else:
                await REVERSALS[type(step)].undo(uow, step, undoing)
            return await _commit(undoing, by)

    async def take_back_refund(
        self, tenant_id: TenantId, payment_id: PaymentId, refund_id: RefundId, by: Undoer
    ) -> Undone:
        """Undo the tap that recorded a refund. Raises `PaymentNotFound`, `RefundNotFound`."""
        async with self.uow(tenant_id) as uow:
            payment = await uow.payments.get(payment_id)
            find_payout(payment, refund_id)
        return await self.take_back_entry(tenant_id, RefundPaid.of([payment], refund_id), by)

    async def take_back_return_step(
        self, tenant_id: TenantId, return_id: ReturnId, by: Undoer, *, expected_version: int
    ) -> Undone:
        """Undo the last tap on a return. Raises `ReturnNotFound`, `VersionConflict`."""
        async with self.uow(tenant_id) as uow:
            order_return = await uow.returns.get(return_id)
            expect_version(order_return.version, expected_version)
            step = await last_step_of(uow, order_return)
        return await self.take_back_entry(tenant_id, step, by)

    async def _begin(
        self,
        uow: UnitOfWork,
        subject_ids: Collection[UUID],
        by: Undoer,
        *,
        steps: Sequence[StoredStep] = (),
    ) -> Undoing:
        """Take the locks in the order of all other writers, although the steps run backwards."""
        await uow.activity.begin_undo()
        conversation_ids, order_ids = await uow.activity.records_among(subject_ids)
        conversations = [await uow.conversations.find(key) for key in conversation_ids]
        since = steps[0].done.created_at if steps and steps[0].done else None
        others = await orders_paid_later(uow, order_ids, since)
        for stored in steps:
            if isinstance(stored.step, PriceSet) and since:
                others.update(await uow.orders.ids_with_sibling(stored.step.variant_id, since))
        orders = await lock_orders(uow, {*order_ids, *others})
        return Undoing(
            uow=uow,
            table=REVERSALS,
            actor=by.name,
            rng=self.rng,
            conversations=[each for each in conversations if each],
            paid_orders=[order for order in orders.values() if order.status.is_paid],
        )


def _steps_about(steps: Sequence[StoredStep], subject_id: UUID) -> Sequence[StoredStep]:
    """Return one record's steps if they can be undone without the others, or else all."""
    named = [stored for stored in steps if subject_id in stored.step.subject_ids]
    kinds = {type(stored.step) for stored in named}
    other_kinds = {type(stored.step) for stored in steps if stored not in named}
    is_side_expense = kinds == {ExpenseRecorded} and LineExplained not in other_kinds
    return named if not named or kinds & other_kinds or is_side_expense else steps


async def _commit(undoing: Undoing, by: Undoer) -> Undone:
    """Commit, if the caller may undo all that was taken back along with what they asked for."""
    uow = undoing.uow
    await uow.flush()
    undone = await uow.activity.undone_now()
    at = await uow.now()
    if not all(by.may_undo(stored.done, at=at) for stored in undone):
        raise UndoNotAllowed
    await drop_closed_credits(uow, undoing)
    if times := [stored.done.created_at for stored in undone if stored.done]:
        await reapply_later_payments(uow, undone, min(times), undoing)
    await require_no_exchange(uow, undoing)
    await reopen_settled(uow, undoing)
    await drop_undone_messages(uow)
    await uow.commit()
    remainders = [each for each in Remainder if undone and each in undoing.remainders]
    return Undone(is_repeat=not undone, remainders=remainders, retype=undoing.retype)
