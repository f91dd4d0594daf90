"""Reversing and correcting recorded payments. Both are new ledger entries of today."""

import random
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Final

from commerce_agent.application.services.bank_lines.links.entries import (
    follow_correction,
    release_entry,
)
from commerce_agent.application.services.notifications.undone import drop_undone_messages
from commerce_agent.application.services.payments.applications import (
    close_outdated_links,
    lock_orders,
    reopen_order,
    undo_repayments,
    withdraw_from_orders,
)
from commerce_agent.application.services.payments.cod.advances import advance_to
from commerce_agent.application.services.payments.cod.kept_shipping import restore_kept_shipping
from commerce_agent.application.services.payments.escalations import (
    escalate_unapplied,
    resolve_unapplied,
)
from commerce_agent.application.services.payments.receipts import (
    BadReceipt,
    ReceiptDetails,
    enter_receipt,
    log_statement,
    require_account,
)
from commerce_agent.application.tasks import reversal_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.payments import MoneyCorrected, MoneyRecorded
from commerce_agent.domain.entities.payment import Payment, PaymentNotFound
from commerce_agent.domain.services.payments.near_amounts import (
    NearRange,
    divide,
    near_receipt,
    near_shares,
    near_sum,
    round_order,
)
from commerce_agent.domain.services.payments.remittances import trace_remittance
from commerce_agent.domain.services.returns import shows_delivery
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.ids import WALK_IN, OrderId, PaymentId
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentStatus
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.errors import Conflict, Detail, Invalid
from shared.kernel.money import Money

_PART_OF_PAYOUT: Final = Detail(
    "This payment is part of a courier's payout. Reverse the payout instead."
)


class NothingToReverse(Conflict):
    code = "nothing_to_reverse"
    message = "This order has no recorded payment that can be reversed."


class SeveralPayments(Conflict):
    """``data['choices']`` lists their ids."""

    code = "several_payments"
    message = "This order has several recorded payments. Say which one to reverse."


class CannotCorrect(Conflict):
    code = "cannot_correct"
    message = "Only a recorded payment that is not reversed can be corrected."


class NotNear(Invalid):
    """``data['low']`` and ``data['high']`` are the least and the most that it can be."""

    code = "not_near"
    message = "This payment's amount cannot be corrected. Reverse it and record it again."


def can_reverse(payment: Payment) -> bool:
    """Check whether staff recorded this payment and have refunded none of it."""
    return can_correct(payment) and payment.status is PaymentStatus.PAID


def can_correct(payment: Payment) -> bool:
    """Check whether staff recorded this payment by itself, and have not reversed it."""
    is_by_itself = not payment.is_advance and payment.courier_account_id is None
    return payment.is_recorded and payment.status.has_money and is_by_itself


async def find_reversible(
    uow: UnitOfWork, order_id: OrderId, payment_id: PaymentId | None
) -> Payment:
    """Return the order's named payment, or else its only one that can be reversed.

    Raises `OrderNotFound`, `PaymentNotFound`, `NothingToReverse`, `SeveralPayments`.
    """
    await uow.orders.get(order_id)
    receipts = await uow.payments.receipts_of(order_id)
    if payment_id is None:
        named = [
            each for each in receipts if order_id in (each.order_id, *each.applied, *each.remitted)
        ]
    elif not (named := [each for each in receipts if each.id == payment_id]):
        raise PaymentNotFound
    found = list(filter(can_reverse, named))
    if not found:
        is_of_payout = any(each.courier_account_id and each.status.has_money for each in named)
        raise NothingToReverse(_PART_OF_PAYOUT) if is_of_payout else NothingToReverse
    if len(found) > 1:
        raise SeveralPayments(choices=[str(each.id) for each in found])
    return found[0]


async def reverse_receipt(
    uow: UnitOfWork, payment: Payment, *, reason: str, actor: str, notify: bool | None
) -> None:
    """Take a receipt's money out of the books, and reopen the orders that it paid.

    A remittance goes back to its courier. What it has passed on, such as to a replacement, stays
    there as an advance.
    """
    orders = await lock_orders(uow, payment.order_ids)
    if payment.courier_account_id is None:
        await uow.activity.note_undone(MoneyRecorded.of(await _first_entry(uow, payment)))
        await drop_undone_messages(uow)
    await undo_repayments(uow, payment, actor=actor)
    applied = payment.applied
    balance = payment.balance
    at = await uow.now()
    for order in orders.values():
        borne = payment.borne_fees.get(order.id, 0)
        order.drop_fee(payment.kept_fees.get(order.id, 0) + borne, borne=borne, at=at)
        await restore_kept_shipping(uow, order)
    gross = Counter(payment.gross_applied)
    remittance = trace_remittance(payment, orders)
    await _void(uow, payment, reason=reason, actor=actor, at=at)
    await release_entry(uow, payment.id)
    await withdraw_from_orders(uow, payment, applied)

    for order_id, holders in remittance.passed_on.items():
        await advance_to(uow, orders[order_id], holders, actor=actor, at=at)
        gross.subtract({key: part for key, part in holders.items() if key is not None})
    owing = [each for each in orders.values() if gross[each.id] or each.id in remittance.passed_on]
    for order in owing:
        await reopen_order(uow, order, remittance.of_customer[order.id], at=at)
        if order.is_sent_cod and shows_delivery(order, await uow.returns.of_order(order.id)):
            order.deliver(at=at)

    losses = +gross if applied else {payment.order_id: balance.left}
    for order_id, lost in losses.items():
        if (await uow.orders.get(order_id)).notifies(notify):
            await uow.tx.enqueue(reversal_task(order_id, payment.id, Money(lost, balance.currency)))


async def correct_receipt(
    uow: UnitOfWork,
    wrong: Payment,
    *,
    method: ManualMethod | None,
    paid_into: str | None,
    paid_at: datetime | None,
    reason: str,
    actor: str,
    rng: random.Random,
    amount: Money | None = None,
) -> Payment:
    """Reverse a receipt and enter its money again with other details, or as a near ``amount``.

    Its orders keep their status.
    Its refunds move to the new receipt. One that named its own method and account keeps them.
    """
    if wrong.courier_account_id is not None:
        raise CannotCorrect(_PART_OF_PAYOUT)
    if not can_correct(wrong):
        raise CannotCorrect
    recorded = _details_of(wrong, actor)
    details = await replace(
        recorded,
        method=method or recorded.method,
        paid_at=paid_at or recorded.paid_at,
        paid_into=paid_into,
    ).checked(uow)
    if not paid_into and details.method == wrong.method:  # the shop may have closed it since
        details = replace(details, paid_into=wrong.paid_into)
    else:
        await require_account(uow, details)

    order = await uow.orders.get(wrong.order_id)
    order.require_currency(amount)
    came = amount.amount if amount else wrong.balance.captured
    if details == recorded and came == wrong.balance.captured:
        raise BadReceipt("Give another method, bank account or date.", field="method")
    return await _enter_again(uow, wrong, details, came, reason=reason, rng=rng)


async def correct_amounts(
    uow: UnitOfWork,
    receipts: Sequence[Payment],
    total: int,
    *,
    actor: str,
    rng: random.Random,
    reason: str = "",
) -> list[Payment]:
    """Correct receipts so that they add up to a near ``total``, and return those that now stand.

    The caller holds the locks of their orders. Raises `NotNear`.
    """
    orders = await lock_orders(uow, (key for receipt in receipts for key in receipt.order_ids))
    ranges = [near_receipt(receipt, orders) for receipt in receipts]
    _require_near(total, near_sum(ranges), receipts[0].balance.currency)

    standing = []
    for receipt, came in zip(receipts, divide(total, ranges), strict=True):
        if came == receipt.balance.captured:
            standing.append(receipt)
            continue
        details = _details_of(receipt, actor)
        standing.append(await _enter_again(uow, receipt, details, came, reason=reason, rng=rng))
    return standing


async def _first_entry(uow: UnitOfWork, receipt: Payment) -> Payment:
    while receipt.corrects is not None:
        receipt = await uow.payments.get(receipt.corrects)
    return receipt


def _details_of(receipt: Payment, actor: str) -> ReceiptDetails:
    return ReceiptDetails(
        method=ManualMethod(receipt.method),
        actor=actor,
        note=receipt.note,
        paid_at=receipt.paid_at or receipt.created_at,
        paid_into=receipt.paid_into,
    )


def _require_near(amount: int, near: NearRange, currency: str) -> None:
    if amount in near:
        return
    if near.low == near.high:
        raise NotNear(low=near.low, high=near.high)
    text = Detail(
        "Enter %(low)s to %(high)s. For another amount, reverse the payment and record it again.",
        low=format_money(Money(near.low, currency), "en"),
        high=format_money(Money(near.high, currency), "en"),
    )
    raise NotNear(text, low=near.low, high=near.high)


async def _differences(uow: UnitOfWork, wrong: Payment, came: int) -> dict[OrderId, int]:
    """Return what each order gains or loses if ``came`` is the right amount. Raises `NotNear`."""
    shares = near_shares(wrong, await lock_orders(uow, wrong.order_ids))
    _require_near(came, near_sum(shares.values()), wrong.balance.currency)
    parts = zip(shares.items(), divide(came, list(shares.values())), strict=True)
    return {order_id: part - near.exact for (order_id, near), part in parts if part != near.exact}


async def _count_differences(uow: UnitOfWork, differences: Mapping[OrderId, int]) -> None:
    """Let a paid order's total follow its money. A part-paid order's balance follows by itself."""
    await uow.flush()  # the sale is entered again after its money
    for order_id, difference in differences.items():
        order = await uow.orders.get(order_id)
        order.restore(difference)
        if order.status.is_paid:
            round_order(order, difference)
        else:
            await close_outdated_links(uow, order, at=await uow.now())


async def _enter_again(
    uow: UnitOfWork,
    wrong: Payment,
    details: ReceiptDetails,
    came: int,
    *,
    reason: str,
    rng: random.Random,
) -> Payment:
    """Replace a receipt by one with these details, for the amount that ``came``."""
    actor = details.actor
    differences = await _differences(uow, wrong, came)
    line = await uow.bank_lines.find_by_entry(wrong.id)
    await uow.activity.note(MoneyCorrected.of(wrong, line))
    order = await uow.orders.get(wrong.order_id)
    at = await uow.now()
    was_kept = wrong.is_kept
    refunds = wrong.withdraw_refunds(actor=actor)
    await uow.flush()  # the database lets no refunded payment be reversed
    repaid = wrong.withdraw_advances(actor=actor)
    borne = wrong.withdraw_fees(actor=actor)
    applied = {key: part + differences.get(key, 0) for key, part in wrong.applied.items()}
    unapplied = wrong.balance.unapplied
    fees = wrong.kept_fees
    reason = optional_line(reason, field="reason", max_length=limits.REASON)
    await _void(uow, wrong, reason=reason, actor=actor, at=at)
    payment = await enter_receipt(
        uow, order, details, applied=applied, unapplied=unapplied, rng=rng, at=at, corrects=wrong.id
    )
    payment.record_kept_fees(fees)
    for move in borne:
        payment.move_fee(*move, actor=actor)
    for order_id, amount in repaid.items():
        payment.move_advance(order_id, -amount, actor=actor)
    for refund in refunds:
        payment.move_refund(refund, actor=actor)
    payment.take_records_of(wrong)
    await _count_differences(uow, differences)
    await follow_correction(uow, wrong, payment, is_same_amount=not differences)
    if was_kept:
        payment.keep_unapplied()
    else:
        await escalate_unapplied(uow, order, payment)
    if differences and order.customer_id != WALK_IN:  # no event says that her spending changed
        await uow.flush()
        await uow.customers.count_orders([order.customer_id])
    return payment


async def entries_of(uow: UnitOfWork, payment_id: PaymentId) -> list[Payment]:
    """Return a receipt as it was first entered and after each correction. The last one counts."""
    named = await uow.payments.get(payment_id)
    of_order = {payment.id: payment for payment in await uow.payments.of_order(named.order_id)}
    corrections = {payment.corrects: payment for payment in of_order.values()}
    entries = [named]
    while entries[0].corrects in of_order:
        entries.insert(0, of_order[entries[0].corrects])
    while entries[-1].id in corrections:
        entries.append(corrections[entries[-1].id])
    return entries


async def _void(
    uow: UnitOfWork, payment: Payment, *, reason: str, actor: str, at: datetime
) -> None:
    await log_statement(uow, payment, actor=actor, at=at, money=None)
    payment.reverse(at=at, actor=actor, reason=reason)
    await resolve_unapplied(uow, payment, at=at)
