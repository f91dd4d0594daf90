"""Undoing what staff did with a customer's money. The caller holds the orders' locks."""

from contextlib import suppress

from commerce_agent.application.services.activity.cards import reopen_cards_of
from commerce_agent.application.services.activity.orders import owe_again
from commerce_agent.application.services.activity.undoing import Undoing
from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.corrections import (
    correct_receipt,
    entries_of,
    reverse_receipt,
)
from commerce_agent.application.services.payments.escalations import leave_unapplied
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.bank import LineStep
from commerce_agent.domain.entities.activity.orders import (
    OldDebtEntered,
    ProofsDecided,
    RestWaived,
    SaleCorrected,
)
from commerce_agent.domain.entities.activity.payments import (
    LinkedLine,
    MoneyApplied,
    MoneyCorrected,
    MoneyRecorded,
    PaymentStep,
)
from commerce_agent.domain.entities.activity.step import CannotUndo
from commerce_agent.domain.entities.bank_line import BankLineNotFound, LineMarks
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.write_off import WriteOffKind
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.services.orders.return_credits import rebook_credits
from commerce_agent.domain.services.payments.near_amounts import round_order
from commerce_agent.domain.value_objects.ids import PaymentId
from commerce_agent.domain.value_objects.payments import PaymentStatus
from shared.kernel.errors import Detail


async def take_back_recorded(uow: UnitOfWork, step: MoneyRecorded, undoing: Undoing) -> None:
    await reverse_entered(uow, await entries_of(uow, step.payment_id), undoing)


async def take_back_receipt(uow: UnitOfWork, payment_id: PaymentId, undoing: Undoing) -> None:
    """Undo a receipt, and the old debt or the approved proof that the same tap came with."""
    entries = await entries_of(uow, payment_id)
    recorded = await uow.activity.standing(entries[0].id, MoneyRecorded)
    tap = recorded[0].done if recorded else None
    await reverse_entered(uow, entries, undoing)

    order_ids = {order_id for entry in entries for order_id in entry.order_ids}
    beside = await uow.activity.steps_of(tap.id) if tap else ()
    await undoing.take_back(
        [
            stored
            for stored in beside
            if isinstance(stored.step, OldDebtEntered | ProofsDecided)
            and stored.step.order_id in order_ids
        ]
    )


async def reverse_entered(
    uow: UnitOfWork, entries: list[Payment], undoing: Undoing
) -> list[Proposal]:
    """Reverse the receipt of these `entries_of`, and return the cards that are open again."""
    receipt = entries[-1]
    if receipt.status is PaymentStatus.REVERSED:
        return []
    await _require_reversible(receipt, undoing)
    await undoing.take_back(await uow.activity.standing(entries[0].id, RestWaived))
    await _require_no_waiver(uow, receipt, undoing)
    await _take_off_sent_parcels(uow, entries, undoing)

    paid_ids = list(receipt.applied)
    await reverse_receipt(uow, receipt, reason="", actor=undoing.actor, notify=False)
    for order_id in paid_ids:
        await _keep_earlier_rounding(uow, await uow.orders.get(order_id), entries[0])
    await undoing.include([entry.id for entry in entries], PaymentStep)
    order = await uow.orders.get(receipt.order_id)
    if order.is_money_holder:  # it was made for this money alone
        order.void(actor=undoing.actor, at=await uow.now())
    await uow.flush()
    return [card for entry in entries for card in await reopen_cards_of(uow, entry.id, undoing)]


async def restore_details(uow: UnitOfWork, step: MoneyCorrected, undoing: Undoing) -> None:
    entries = await entries_of(uow, step.payment_id)
    wrong = next(entry for entry in entries if entry.id == step.payment_id)
    for entry in entries[entries.index(wrong) + 1 :]:
        if await uow.activity.standing(entry.id, MoneyCorrected):
            raise await undoing.later_step(entry.id, MoneyCorrected)
    assert step.amount is not None
    before = (step.method, step.paid_into, step.amount.amount)
    now = entries[-1]
    has_released = before != (now.method, now.paid_into, now.balance.captured)
    right = await correct_receipt(
        uow,
        entries[-1],
        method=step.method,
        paid_into=step.paid_into or None,
        paid_at=step.paid_at,
        amount=step.amount,
        reason="",
        actor=undoing.actor,
        rng=undoing.rng,
    )
    if step.line and has_released:
        await _link_again(uow, step.line, wrong, right, undoing)


async def take_off_applied(uow: UnitOfWork, step: MoneyApplied, undoing: Undoing) -> None:
    """Hold the money for the customer again, as far as it still pays that order."""
    assert step.amount is not None
    receipt = (await entries_of(uow, step.payment_id))[-1]
    order = await uow.orders.get(step.order_ids[0])
    amount = min(step.amount.amount, receipt.applied.get(order.id, 0))
    if not amount:
        return
    if any(not each.is_credit for each in order.refunds.done):
        raise await undoing.later_step(order.id)

    receipt.unapply(order.id, amount, actor=undoing.actor, at=await uow.now())
    order.withdraw(amount)
    # A parcel that left afterwards has asked for that much less at the door.
    order.restore_uncollected(amount if step.uncollected is None else min(step.uncollected, amount))
    await owe_again(uow, order, undoing)
    rebook_credits(order, await uow.returns.of_order(order.id), at=await uow.now())
    await leave_unapplied(uow, await uow.orders.get(receipt.order_id), receipt)


async def _require_reversible(receipt: Payment, undoing: Undoing) -> None:
    if not receipt.is_recorded:
        raise CannotUndo("A provider took this payment, so it can only be refunded.")
    if receipt.is_advance or receipt.courier_account_id is not None:
        message = Detail("This payment is part of a courier's payout. Undo the payout instead.")
        raise await undoing.later_step(receipt.id, message=message)
    if receipt.status is not PaymentStatus.PAID:
        message = Detail("Some of this payment has been refunded. Undo the refund first.")
        raise await undoing.later_use(receipt, message=message)


async def _require_no_waiver(uow: UnitOfWork, receipt: Payment, undoing: Undoing) -> None:
    """Reopening an order takes its waivers back, which only their own undo should do."""
    for order_id, order in (await lock_orders(uow, receipt.applied)).items():
        keeps_waiver = order.written_off_as(WriteOffKind.WAIVED) and order_id not in undoing.voiding
        if keeps_waiver and await uow.activity.standing(order_id, RestWaived):
            raise await undoing.later_step(order_id, RestWaived)


async def _take_off_sent_parcels(uow: UnitOfWork, entries: list[Payment], undoing: Undoing) -> None:
    """Undo the uses that lowered a courier's debt, which a reversal would make the customer's."""
    for entry in entries:
        uses = await uow.activity.standing(entry.id, MoneyApplied)
        await undoing.take_back(
            [e for e in uses if isinstance(e.step, MoneyApplied) and e.step.uncollected is not None]
        )


async def _link_again(
    uow: UnitOfWork, was: LinkedLine, wrong: Payment, right: Payment, undoing: Undoing
) -> None:
    """Link a receipt to the line that its correction released, unless it shared that line."""
    await uow.flush()
    if len(was.links) > 1 or await uow.bank_lines.find_by_entry(right.id):
        return
    with suppress(BankLineNotFound):  # its import was undone
        line = await uow.bank_lines.get(was.id)
        if line.is_explained or line.is_private:
            raise await undoing.later_step(line.id, LineStep)
        line.restore_marks(LineMarks(rejected_ids=tuple(line.rejected_ids)))
        line.explain(was.links, actor=was.explained_by, at=await uow.now())
        line.follow_correction(wrong.id, right.id)


async def _keep_earlier_rounding(uow: UnitOfWork, order: Order, undone: Payment) -> None:
    """Round an order again for the money that had paid it before it was corrected upwards."""
    for stored in (await uow.activity.standing(order.id, SaleCorrected))[-1:]:
        is_earlier = stored.done and stored.done.created_at < undone.created_at
        if is_earlier and order.is_part_paid and isinstance(stored.step, SaleCorrected):
            earlier = await uow.orders.find_version(stored.step.version_id) or order
            round_order(order, earlier.terms.near_rounding - order.terms.near_rounding)
