"""Booking recorded money on orders, in the caller's transaction, which holds their locks."""

import random
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from typing import TypedDict

from commerce_agent.application.services.bank_lines.links import entries as bank_links
from commerce_agent.application.services.payments.applications import (
    book_applied,
    end_payment_requests,
)
from commerce_agent.application.services.payments.cod.credits import replace_credits
from commerce_agent.application.services.payments.cod.left_over import require_held
from commerce_agent.application.services.payments.counted_twice import warn_of_kept_money
from commerce_agent.application.services.payments.escalations import (
    escalate_to_staff,
    escalate_unapplied,
    may_keep,
)
from commerce_agent.application.services.payments.held_money import settle_covered, use_held_before
from commerce_agent.application.services.payments.payment_service import NothingToPay
from commerce_agent.application.services.payments.proof_filing import (
    close_proofs,
    dismiss_booked,
    note_waiting_proofs,
)
from commerce_agent.application.services.payments.receipts import (
    BadReceipt,
    ReceiptDetails,
    enter_receipt,
    require_account,
)
from commerce_agent.application.services.payments.returns import drop_paid_credits
from commerce_agent.application.services.vouchers import retake_voucher_use
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.orders import RestWaived
from commerce_agent.domain.entities.activity.payments import MoneyRecorded
from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.write_off import WriteOffKind
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.payments.proof import ProofStatus
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.services.payments.differences import (
    Answer,
    AnswerNotOffered,
    find_difference,
)
from commerce_agent.domain.services.payments.held_money import HeldShares
from commerce_agent.domain.services.payments.near_amounts import (
    accept_near,
    round_order,
    settles_as_earlier,
)
from commerce_agent.domain.services.payments.receipt_shares import (
    BadFee,
    ReceiptShare,
    share_receipt,
)
from commerce_agent.domain.services.payments.rules import PaymentIssue
from commerce_agent.domain.value_objects.ids import CustomerId, MoneyAccountId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.audit_actor import is_staff_request
from shared.kernel.errors import Conflict, Detail
from shared.kernel.money import Money


class AlreadyPaid(Conflict):
    code = "already_paid"
    message = "This order is already paid. Nothing was recorded."


class ReceiptOptions(TypedDict, total=False):
    """The optional inputs of a receipt, beside its method and amount."""

    note: str
    paid_at: datetime | None
    paid_into: str | None
    courier_account_id: MoneyAccountId
    """The account that it counts in, for a parcel that a courier's payout settles."""
    fee: Money | None
    """What a courier or a bank kept. It pays the order like the amount, and is written off."""
    fee_includes_shipping: bool | None
    """Whether `fee` has the charges of the parcels' bookings. It is needed if they have any."""
    answer: Answer | None
    """Staff's answer about the difference from what is due. It sets the options that book it."""
    accept_near: bool
    """Let a near amount settle what is due. It then counts as no part and no surplus."""
    accept_earlier: bool
    """For a bank line's candidate: do the same if it `settles_as_earlier`."""
    allow_partial: bool
    """Book less than is due. The deposit that was asked for does not need it."""
    waive_rest: bool
    """Waive what a part payment leaves due, in the same step."""
    waiver_reason: str
    allow_overpayment: bool
    """Book money above what is due as unapplied."""
    as_unapplied: bool
    """Book all of it as unapplied, whatever the placed order's status."""
    keep_unapplied: bool
    """Keep unapplied money for the customer, without a ticket."""
    held: HeldShares
    """The held money that staff saw deducted from what is due. It is booked first."""
    honour_voucher: bool
    """Pay an expired order although its voucher has been used up since."""
    expected_receipts: int | None
    """How many payments the caller saw on the first order, to stop a repeat."""
    notify: bool
    """True if the customer is told. By default, the order decides."""
    bank_line: BankLine
    """The line that it is booked from, which the caller has locked and will link."""
    is_for_debts: bool
    """Staff named the customer, and code chose her orders."""
    is_simulated: bool
    """The simulator's money, which is in no account and has no bank line."""


async def book_receipts(
    uow: UnitOfWork,
    claims: Sequence[tuple[Order, Money | None]],
    method: ManualMethod,
    amount: Money,
    actor: str,
    options: ReceiptOptions,
    rng: random.Random,
) -> list[Payment]:
    """Enter one receipt for each customer, and pay the orders with them.

    Raises as `ManualPaymentService.record` does.
    """
    orders = [order for order, _ in claims]
    at = await uow.now()
    expected = options.get("expected_receipts")
    if expected is not None:
        receipts = await uow.payments.receipts_of(orders[0].id)
        expect_version(len(receipts), expected)
    if held := options.get("held"):
        await use_held_before(uow, orders, held, actor=actor)
    answer = options.get("answer")
    if answer is Answer.CHANGE or (answer and not options.get("as_unapplied")):
        amount, options = _apply_answer(orders, answer, method, amount, options)
    if not (options.get("as_unapplied") or "courier_account_id" in options):
        await require_held(uow, claims, Money(_with_fee(amount, options), amount.currency))
    details, line = await _receipt_details(uow, orders, method, amount, actor, options)

    if not options.get("as_unapplied"):
        await _update_credits(uow, claims, amount, options)
    shares = _shares(claims, method, amount, options)
    unapplied = amount.amount - sum(share.money for share in shares)
    first_orders = _first_order_by_customer(orders, unapplied=unapplied)
    if not any(order.proof_at for order in orders):
        await dismiss_booked(uow, orders[0], amount, paid_at=details.paid_at or at, actor=actor)

    for order in orders:
        await note_waiting_proofs(uow, order)

    payments = []
    for first in first_orders:
        payment = await _book_for_customer(
            uow, first, shares, details, options, unapplied=unapplied, rng=rng, at=at
        )
        payments.append(payment)
        if not (details.is_simulated or details.courier_account_id):  # a payout has its own step
            is_for_debts = options.get("is_for_debts", False)
            await uow.activity.note(MoneyRecorded.of(payment, is_for_debts=is_for_debts))

    if not shares:
        await _accept_proof(uow, orders[0], details)
    if unapplied:
        await _leave_unapplied(uow, orders[0], payments[0], options)
    if line is not None and "bank_line" not in options:
        await bank_links.link_receipts(uow, line, payments)
    if is_staff_request():
        await settle_covered(uow, orders, actor=actor)
    if not ("bank_line" in options or "courier_account_id" in options):  # a line has asked
        await warn_of_kept_money(uow, orders[0], payments[0])
    return payments


def _apply_answer(
    orders: Sequence[Order],
    answer: Answer,
    method: ManualMethod,
    amount: Money,
    options: ReceiptOptions,
) -> tuple[Money, ReceiptOptions]:
    """Return the amount and the options that book an answer. Raises `AnswerNotOffered`.

    `Answer.DEBTS` is not booked here: the caller adds the other debts to the orders.
    """
    for order in orders:
        require_payable(order)
    came = Money(_with_fee(amount, options), amount.currency)
    difference = find_difference(orders, came, method)
    if difference is None or answer not in difference.answers:
        raise AnswerNotOffered

    options = options.copy()
    match answer:
        case Answer.PART | Answer.WAIVE:
            options |= {"allow_partial": True, "waive_rest": answer is Answer.WAIVE}
        case Answer.ROUNDING:
            round_order(orders[-1], difference.surplus)
        case Answer.FEE:
            options["fee"] = Money(difference.due.amount - amount.amount, amount.currency)
        case Answer.CHANGE:
            amount = Money(max(amount.amount - difference.surplus, 0), amount.currency)
        case Answer.KEEP:
            options |= {"allow_overpayment": True, "keep_unapplied": True}
    return amount, options


async def _receipt_details(
    uow: UnitOfWork,
    orders: Sequence[Order],
    method: ManualMethod,
    amount: Money,
    actor: str,
    options: ReceiptOptions,
) -> tuple[ReceiptDetails, BankLine | None]:
    """Check the details, and lock the bank's line if there is one. That line names the account."""
    details = await ReceiptDetails(
        method=method,
        actor=actor,
        note=options.get("note", ""),
        paid_at=options.get("paid_at"),
        paid_into=options.get("paid_into"),
        courier_account_id=options.get("courier_account_id"),
        is_simulated=options.get("is_simulated", False),
    ).checked(uow)
    line = options.get("bank_line") or await _find_bank_line(uow, orders, amount, details, options)
    if line is not None:
        details = replace(details, paid_into=await bank_links.account_name_of(uow, line))
    await require_account(uow, details)
    return details, line


async def _update_credits(
    uow: UnitOfWork,
    claims: Sequence[tuple[Order, Money | None]],
    amount: Money,
    options: ReceiptOptions,
) -> None:
    """Replace or drop the credits of returns, which decide what each order still owes."""
    for order, _ in claims:
        await replace_credits(uow, order)
    money = _with_fee(amount, options)
    await drop_paid_credits(uow, claims, money, accept_near=options.get("accept_near", False))


def _with_fee(amount: Money, options: ReceiptOptions) -> int:
    fee = options.get("fee")
    return amount.amount + (fee.amount if fee else 0)


def _first_order_by_customer(orders: Sequence[Order], *, unapplied: int) -> list[Order]:
    """Return the order that each customer's receipt belongs to. Raises `BadReceipt`."""
    firsts: dict[CustomerId, Order] = {}
    for order in orders:
        firsts.setdefault(order.customer_id, order)
    if unapplied and len(firsts) > 1:
        message = "Money that is left over needs one customer. Record it on their order."
        raise BadReceipt(message, field="amount")
    return list(firsts.values())


async def _book_for_customer(
    uow: UnitOfWork,
    first: Order,
    shares: Sequence[ReceiptShare],
    details: ReceiptDetails,
    options: ReceiptOptions,
    *,
    unapplied: int,
    rng: random.Random,
    at: datetime,
) -> Payment:
    """Enter the receipt of the customer of ``first``, and pay that customer's shares with it."""
    own_shares = [share for share in shares if share.order.customer_id == first.customer_id]
    applied = {share.order.id: share.money for share in own_shares}
    payment = await enter_receipt(
        uow, first, details, applied=applied, unapplied=unapplied, rng=rng, at=at
    )
    payment.choose_notification(options.get("notify"))
    payment.record_kept_fees({share.order.id: share.fee for share in own_shares})
    payment.record_remitted({share.order.id: share.remitted for share in own_shares})

    for share in own_shares:
        await revive_expired(uow, share.order, honour_voucher=options.get("honour_voucher", False))
        await _settle(uow, payment, share, details, options, at)
        await uow.flush()  # the next order's voucher counts this one's use
    return payment


async def _find_bank_line(
    uow: UnitOfWork,
    orders: Sequence[Order],
    amount: Money,
    details: ReceiptDetails,
    options: ReceiptOptions,
) -> BankLine | None:
    """Lock the bank's line of a receipt. Raises `AlreadyPaid` if that has paid the order itself."""
    order = orders[0]
    if details.is_simulated:
        return None
    if order.is_test or details.courier_account_id or details.method is ManualMethod.CASH:
        return None
    line = await bank_links.lock_line_of_receipt(
        uow,
        orders,
        amount.amount,
        method=details.method,
        account_name=details.paid_into or "",
        paid_at=details.paid_at,
    )
    has_seen_receipts = options.get("expected_receipts") is not None
    if line or has_seen_receipts:
        return line
    if await bank_links.is_confirmed_by_bank(uow, order, amount.amount):
        raise AlreadyPaid(
            "The bank has already confirmed this transfer. Nothing was recorded.",
            status=order.status.value,
            number=order.number,
        )
    return None


def _shares(
    claims: Sequence[tuple[Order, Money | None]],
    method: ManualMethod,
    amount: Money,
    options: ReceiptOptions,
) -> list[ReceiptShare]:
    """Check that the orders can take the money, and divide it. Unapplied money has no shares."""
    first = claims[0][0]
    fee = options.get("fee")
    if options.get("as_unapplied"):
        if first.number is None:
            raise NothingToPay("This order was never placed.", status=first.status.value)
        first.require_currency(amount)
        if fee is not None and fee.amount:
            raise BadFee
        if amount.amount <= 0:
            raise BadReceipt("The amount must be more than zero.", field="amount")
        return []
    for order, _ in claims:
        require_payable(order)
        if order.is_test != first.is_test:
            raise BadReceipt("Test orders and real orders cannot share money.", field="orders")
    paid = _with_fee(amount, options)
    takes_earlier = options.get("accept_earlier") and len(claims) == 1
    if takes_earlier and settles_as_earlier(first, paid, method):
        round_order(first, paid - first.outstanding.amount)
    if options.get("accept_near"):
        claims = accept_near(claims, paid, method)
    is_deposit = len(claims) == 1 and amount == first.due_now
    return share_receipt(
        claims,
        amount,
        fee,
        allow_partial=is_deposit or options.get("allow_partial", False),
        allow_overpayment=options.get("allow_overpayment", False),
    )


def require_payable(order: Order) -> None:
    """Raises `AlreadyPaid`, `NothingToPay`."""
    data = {"status": order.status.value, "number": order.number}
    if order.status.is_paid:
        raise AlreadyPaid(**data)
    if order.is_payable:
        return
    if order.status.can_transition_to(OrderStatus.PAID) or order.called_off is not None:
        raise NothingToPay(**data)
    text = Detail(
        "This order is %(status)s, so it is not awaiting payment.", status=order.status.value
    )
    raise NothingToPay(text, **data)


async def revive_expired(uow: UnitOfWork, order: Order, *, honour_voucher: bool) -> None:
    """Take an expired order's stock and voucher use again."""
    if order.status is not OrderStatus.EXPIRED:
        return
    if await uow.orders.is_replaced(order):
        raise NothingToPay(
            "A changed order replaced this one. Record the payment on that order.",
            status=order.status.value,
        )
    if not order.holds_stock:
        await uow.stock.reserve(order)
    await retake_voucher_use(uow, order, honour=honour_voucher)


async def _settle(
    uow: UnitOfWork,
    payment: Payment,
    share: ReceiptShare,
    details: ReceiptDetails,
    options: ReceiptOptions,
    at: datetime,
) -> None:
    """Count an order's share of a receipt."""
    order = share.order
    if share.fee:
        order.write_off(
            share.fee, WriteOffKind.COLLECTION_FEE, reason="", actor=details.actor, at=at
        )
    if options.get("waive_rest") and (rest := order.outstanding.amount - share.money):
        reason = options.get("waiver_reason", "")
        order.write_off(rest, WriteOffKind.WAIVED, reason=reason, actor=details.actor, at=at)
        waived = Money(rest, order.currency)
        await uow.activity.note(RestWaived(order_id=order.id, payment_id=payment.id, amount=waived))
    # Cash at hand-over leaves a transfer's proof waiting: the customer may have paid twice.
    is_cash_rest = details.method is ManualMethod.CASH and order.is_part_paid
    keeps_proof = is_cash_rest or order.is_paid_at_hand_over
    if order.proof_at is not None and share.money == order.outstanding.amount and not keeps_proof:
        await uow.payment_proofs.decide(order.id, ProofStatus.APPROVED, at=at, actor=details.actor)
    await book_applied(
        uow, order, share.money, at=at, keeps_proof=keeps_proof, is_remittance=order.is_sent_cod
    )
    await _accept_proof(uow, order, details)
    await end_payment_requests(uow, order, at)


async def _accept_proof(uow: UnitOfWork, order: Order, details: ReceiptDetails) -> None:
    """Approve the proof of money that did not pay the order in full. Cash has no proof."""
    if order.proof_at is not None and details.method is not ManualMethod.CASH:
        await close_proofs(uow, order, ProofStatus.APPROVED, actor=details.actor)


async def _leave_unapplied(
    uow: UnitOfWork, order: Order, payment: Payment, options: ReceiptOptions
) -> None:
    is_chosen = options.get("keep_unapplied") and not order.is_walk_in  # who has no balance
    if is_chosen or await may_keep(uow, order, payment):
        payment.keep_unapplied()
        return
    balance = payment.balance
    if not balance.allocated or payment.moved:
        await escalate_unapplied(uow, order, payment)
        return
    received, surplus = (Money(n, balance.currency) for n in (balance.captured, balance.unapplied))
    await escalate_to_staff(
        uow, order, payment, PaymentIssue.SURPLUS, received=received, refund=surplus
    )
