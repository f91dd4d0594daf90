"""A refund that staff ask for: which receipts pay it out, and what it is for.

For example, an order of Rp150.000 was paid with Rp100.000 by transfer, and later Rp50.000 in cash.
A refund of Rp80.000 comes from the transfer alone, because that receipt covers it. One of Rp120.000
takes the newer Rp50.000 first, and Rp70.000 of the transfer. The order notes what the refund is
for. Then each part is booked as paid by staff, or queued for its provider.

Each function runs in the caller's transaction. `outcomes.refund` books a part once it is paid out.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from commerce_agent.application.services.bank_lines.links.entries import link_refund
from commerce_agent.application.services.payments.applications import (
    bear_fee,
    lock_orders,
    paying_receipts,
)
from commerce_agent.application.services.payments.cod.advances import advance
from commerce_agent.application.services.payments.cod.credits import replace_credits
from commerce_agent.application.services.payments.escalations import resolve_refunded
from commerce_agent.application.services.payments.outcomes import refund
from commerce_agent.application.services.payments.receipts import BadReceipt, find_account
from commerce_agent.application.tasks import check_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.returns import RefundPaid
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import BadRefund, Payment, RefundInProgress
from commerce_agent.domain.entities.payments.payout import Payout
from commerce_agent.domain.services.refund_shares import ask_refund, ask_refund_amount
from commerce_agent.domain.services.returns import may_pay_ended_return, require_outside_returns
from commerce_agent.domain.value_objects.ids import OrderId, RefundId, ReturnId
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.domain.value_objects.pricing import (
    BadRefundItems,
    NothingToRestock,
    RefundItems,
    SurplusFirst,
)
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.errors import Conflict
from shared.kernel.ids import new_id


class NotPaid(Conflict):
    code = "not_paid"
    message = "This order has no settled payment to refund."


@dataclass(frozen=True, slots=True, kw_only=True)
class RefundRequest:
    """An amount, some items, or with neither all that is left. Raises `BadText`."""

    actor: str
    amount: int | None = None
    items: RefundItems | None = None
    reason: str = ""
    by_hand: bool = False
    restock: bool | None = None
    method: ManualMethod | None = None
    """The method by which staff paid their part; ``None`` for that of each receipt."""
    paid_from: str | None = None
    """The shop's account that it left, by number or bank."""
    return_id: ReturnId | None = None
    """The return that it completes."""
    paid_at: datetime | None = None
    """When staff sent their part, if not now."""

    def __post_init__(self) -> None:
        reason = optional_line(self.reason, field="reason", max_length=limits.REASON)
        object.__setattr__(self, "reason", reason)


async def orders_concerned(uow: UnitOfWork, order_ids: Iterable[OrderId]) -> set[OrderId]:
    """Return these orders and those that share a receipt with them, without locking any."""
    found = set(order_ids)
    for order_id in list(found):
        for receipt in await uow.payments.receipts_of(order_id):
            found |= receipt.order_ids
    return found


async def refund_order(
    uow: UnitOfWork, order: Order, request: RefundRequest, *, first: Payment | None = None
) -> list[Payment]:
    """Refund an order's money from as many receipts as it takes, and return those receipts.

    The shop advances the part that a courier still holds.

    Raises `NotPaid`, and as `PaymentService.refund` does.
    """
    await replace_credits(uow, order)
    at = await uow.now()
    with_courier = order.held_by_courier.amount - order.advanced if order.is_paid_by_customer else 0
    sources, first = await _refund_sources(
        uow, order, request, with_courier=with_courier, first=first
    )
    amount = _accept_request(order, request, sources, with_courier=with_courier)

    shortfall = amount - sum(_refundable(receipt, order) for receipt in sources)
    if with_courier and shortfall > 0:
        advanced = await advance(uow, order, shortfall, actor=request.actor, at=at)
        sources = [*sources, advanced]
    parts = split_refund(order, sources, amount, first=first)
    _require_no_surplus(order, parts, request)

    applied = sum(max(part - receipt.balance.unapplied, 0) for receipt, part in parts.items())
    await _note_on_orders(uow, {order: applied}, parts, request)
    for receipt, part in parts.items():
        bear_fee(receipt, order, part - receipt.balance.unapplied, actor=request.actor, at=at)
    await _pay_out(uow, parts, request, order.id if applied else None)
    return list(parts)


async def _refund_sources(
    uow: UnitOfWork,
    order: Order,
    request: RefundRequest,
    *,
    with_courier: int,
    first: Payment | None,
) -> tuple[Sequence[Payment], Payment | None]:
    """Return the receipts that can pay a refund, and the one to use first. Raises `NotPaid`.

    ``with_courier`` is the order's money that a courier still holds.
    """
    sources: Sequence[Payment] = await paying_receipts(uow, order)
    payments = await uow.payments.of_order(order.id)
    with_surplus = [payment for payment in payments if payment.balance.unapplied]
    if request.items is None:  # what a cheaper replacement left over goes back first
        first = first or next((payment for payment in with_surplus if payment.is_advance), None)
        sources = [*dict.fromkeys([first, *sources] if first else sources)]

    if sources or (with_courier and request.items):
        return sources, first
    if not (with_surplus or with_courier):
        raise NotPaid
    return with_surplus, first


def _accept_request(
    order: Order, request: RefundRequest, sources: Sequence[Payment], *, with_courier: int
) -> int:
    """Note the items on the order, and return the amount. Raises `BadRefund`, `BadRefundItems`."""
    if request.items is not None:
        if not order.is_paid_by_customer:
            raise BadRefundItems("Items can be refunded only on a paid order. Refund an amount.")
        return ask_refund(order, request.items, left=order.gross_paid, restock=request.restock)

    left = with_courier + sum(_refundable(receipt, order) for receipt in sources)
    amount = left if request.amount is None else request.amount
    if not 1 <= amount <= left:
        raise BadRefund(left=left)
    return amount


def _require_no_surplus(order: Order, receipts: Iterable[Payment], request: RefundRequest) -> None:
    """Raise `SurplusFirst` if a receipt would return unapplied money that was not asked for."""
    for receipt in receipts:
        if receipt.balance.unapplied and (request.items or receipt.order_id != order.id):
            raise SurplusFirst


async def refund_receipt(
    uow: UnitOfWork, payment: Payment, request: RefundRequest, *, order_id: OrderId | None = None
) -> list[Payment]:
    """Refund a receipt's unapplied money, and then what it pays for ``order_id`` or all orders.

    Items may cost more than this receipt holds; their order's other receipts then pay the rest.
    Returns the receipts, this one first. Raises as `PaymentService.refund` does.
    """
    orders = await lock_orders(uow, payment.gross_applied)
    at = await uow.now()
    applied = {
        paid_order_id: amount
        for paid_order_id, amount in payment.gross_applied.items()
        if order_id in (None, paid_order_id)
    }

    if request.items is not None:
        if payment.balance.unapplied:
            raise SurplusFirst
        order = _order_with_items([orders[paid_id] for paid_id in applied], request.items)
        return await refund_order(uow, order, request, first=payment)

    amount = _receipt_refund_amount(payment, request, applied=sum(applied.values()))
    refunded_by_order = _split_by_order(payment, amount, applied, orders)
    await _note_on_orders(uow, refunded_by_order, {payment: amount}, request)
    for order, refunded in refunded_by_order.items():
        bear_fee(payment, order, refunded, actor=request.actor, at=at)
    first_order_id = next((order.id for order in refunded_by_order), None)
    await _pay_out(uow, {payment: amount}, request, first_order_id)
    return [payment]


def _order_with_items(orders: Iterable[Order], items: RefundItems) -> Order:
    """Return the first order that has all of these lines. Raises `BadRefundItems`."""
    for order in orders:
        if items.lines.keys() <= {line.id for line in order.lines}:
            return order
    raise BadRefundItems


def _receipt_refund_amount(payment: Payment, request: RefundRequest, *, applied: int) -> int:
    """Return the amount to refund of one receipt. Raises `RefundInProgress`, `BadRefund`."""
    left = payment.balance.unapplied + applied
    amount = left if request.amount is None else request.amount
    if payment.refund_due is not None and not request.by_hand:
        raise RefundInProgress
    if not 1 <= amount <= left:
        raise BadRefund(left=left)
    return amount


def _split_by_order(
    payment: Payment, amount: int, applied: Mapping[OrderId, int], orders: Mapping[OrderId, Order]
) -> dict[Order, int]:
    """Take what unapplied money does not cover of a refund from one order after another.

    A receipt pays 60 for order A and 40 for order B, and has 10 unapplied. A refund of 90 gives
    ``{A: 60, B: 20}``.
    """
    rest = amount - payment.balance.unapplied
    # A refund by hand that replaces a pending one is for the same order.
    pending = payment.refund_order_id if payment.refund_due else None
    refunded_by_order = {}
    for order_id in sorted(applied, key=lambda candidate: candidate != pending):
        if rest > 0:
            refunded_by_order[orders[order_id]] = min(rest, applied[order_id])
            rest -= applied[order_id]
    return refunded_by_order


def split_refund(
    order: Order, receipts: Sequence[Payment], amount: int, *, first: Payment | None = None
) -> dict[Payment, int]:
    """Split a refund over receipts: ``first``, then one that covers all of it, then the newest."""

    def arrived_at(receipt: Payment) -> datetime:
        # A correction enters a receipt again, and keeps the time at which its money came.
        return (receipt.paid_at if receipt.corrects else None) or receipt.created_at

    def rank(receipt: Payment) -> tuple[bool, bool]:
        is_first = first is not None and receipt.id == first.id
        covers_all = _refundable(receipt, order) >= amount
        return not is_first, not covers_all

    newest_first = sorted(receipts, key=arrived_at, reverse=True)
    parts = {}
    rest = amount
    for receipt in sorted(newest_first, key=rank):
        if part := min(rest, _refundable(receipt, order)):
            parts[receipt] = part
            rest -= part
    return parts


def _refundable(receipt: Payment, order: Order) -> int:
    surplus = receipt.balance.unapplied if receipt.order_id == order.id else 0
    return receipt.gross_applied.get(order.id, 0) + surplus


async def _note_on_orders(
    uow: UnitOfWork,
    refunded_by_order: Mapping[Order, int],
    parts: Mapping[Payment, int],
    request: RefundRequest,
) -> None:
    """Note on each paid order what the refund is for. An order has one request at a time."""
    paid = {
        order: refunded
        for order, refunded in refunded_by_order.items()
        if refunded and order.is_paid_by_customer
    }
    for order, refunded in paid.items():
        await _note_request(uow, order, refunded, parts, request)
    for order in paid:
        await _note_relation_to_returns(uow, order, request)
    has_goods = any(owed.units for order in paid for owed in order.refunds.owed)
    if request.restock and not has_goods:
        raise NothingToRestock


async def _note_request(
    uow: UnitOfWork,
    order: Order,
    refunded: int,
    parts: Mapping[Payment, int],
    request: RefundRequest,
) -> None:
    """Start a request for an amount, or continue the open one. Raises `RefundInProgress`."""
    if request.items is None and _pays_what_is_owed(order, refunded, parts, request):
        if request.restock is not None:
            order.decide_restock(restock=request.restock)
        return

    receipts = await uow.payments.receipts_of(order.id)
    others = [receipt for receipt in receipts if receipt not in parts]
    if any(receipt.refund_due and order.id in receipt.applied for receipt in others):
        raise RefundInProgress
    if request.items is None:
        ask_refund_amount(order, refunded, restock=request.restock)


async def _note_relation_to_returns(uow: UnitOfWork, order: Order, request: RefundRequest) -> None:
    """Check the refund against the order's returns, and note whether it can be for one."""
    is_out = order.fulfilment_status.is_dispatched
    returns = await uow.returns.of_order(order.id) if is_out else ()
    require_outside_returns(order, returns)
    is_outside = not (request.return_id or may_pay_ended_return(order, returns))
    order.classify_refund(is_outside_returns=is_outside)


def _pays_what_is_owed(
    order: Order, amount: int, parts: Mapping[Payment, int], request: RefundRequest
) -> bool:
    """Check whether staff are sending by hand what a provider has refused or not yet sent."""
    is_pending = all(
        receipt.refund_due and receipt.refund_due.amount == part for receipt, part in parts.items()
    )
    owed = order.refunds.amount_owed
    return request.by_hand and (amount == owed or (is_pending and amount < owed))


async def _pay_out(
    uow: UnitOfWork, parts: Mapping[Payment, int], request: RefundRequest, order_id: OrderId | None
) -> None:
    """Book the parts that staff paid themselves, and queue the others for their providers."""
    at = await uow.now()
    refund_id = RefundId(new_id())
    paid_by_staff = [receipt for receipt in parts if request.by_hand or receipt.is_recorded]
    if (request.method or request.paid_from) and not paid_by_staff:
        message = "A provider refunds the way it was paid. Give a method only for money you sent."
        raise BadReceipt(message, field="method")
    for payment, part in parts.items():
        by_hand = payment in paid_by_staff
        payment.ask_refund(
            part, actor=request.actor, reason=request.reason, by_hand=by_hand, order_id=order_id
        )
        if by_hand:
            order = await uow.orders.get(payment.order_id)
            method, paid_from = await _payout_method_and_account(uow, payment, request)
            payout = Payout(
                id=refund_id,
                amount=part,
                at=at,
                paid_at=request.paid_at,
                actor=request.actor,
                method=method,
                paid_from=paid_from,
                return_id=request.return_id,
                is_with_provider=len(paid_by_staff) < len(parts),
            )
            await refund(uow, order, payment, part, by_hand=True, at=at, payout=payout)
            await resolve_refunded(uow, payment, by_hand=True, at=at)
        if not payment.is_recorded:
            payment.schedule_check(at)
            await uow.tx.enqueue(check_task(payment.id, payment.check_at))
    if paid_by_staff:
        await uow.activity.note(RefundPaid.of(paid_by_staff, refund_id))
    await link_refund(uow, paid_by_staff, refund_id)


async def _payout_method_and_account(
    uow: UnitOfWork, receipt: Payment, request: RefundRequest
) -> tuple[ManualMethod | None, str | None]:
    """Return a payout's method and account, or neither if they are the receipt's."""
    is_named = bool(request.method or request.paid_from)
    if receipt.is_advance and not is_named:  # unnamed, its cash would be listed as COD
        return ManualMethod(receipt.method), receipt.paid_into
    if not is_named:
        return None, None
    method = request.method or ManualMethod.BANK_TRANSFER
    if receipt.is_recorded and method == receipt.method and not request.paid_from:
        return method, receipt.paid_into
    return method, await find_account(uow, method, request.paid_from, field="paid_from")
