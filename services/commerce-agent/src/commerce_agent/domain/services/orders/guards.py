"""Conditions of order actions that no method of `Order` takes alone.

A service calls one before it acts, and `progress_of` calls it to see whether to offer the action.
"""

from collections.abc import Iterable

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return, ReturnStatus, ReturnUnderWay
from commerce_agent.domain.entities.orders.decisions import BlockableStep
from commerce_agent.domain.entities.orders.errors import (
    CustomerStillOwes,
    IllegalOrderTransition,
    OrderNotChangeable,
)
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.orders.corrections import OrderNotCorrectable
from commerce_agent.domain.value_objects.order_status import IN_PROGRESS_STATUSES
from commerce_agent.domain.value_objects.payments import PaymentStatus
from shared.kernel.errors import Conflict


class CannotRequestRest(Conflict):
    code = "cannot_request_rest"
    message = "Only an order that is part-paid or collected later has a rest to ask for."


class CannotWaive(Conflict):
    code = "cannot_waive"
    message = "Only a part-paid or sent order can be waived. Give a discount or cancel instead."


def can_ask_payment(order: Order) -> bool:
    """Check that a payment link or instructions would have an amount to ask for."""
    return order.awaits_payment and order.outstanding.amount > 0


def require_rest_due(order: Order) -> None:
    """Raise `CannotRequestRest` unless the customer can be asked for the rest."""
    order.require_not_covered()
    if not order.is_on_credit or order.called_off is not None:
        raise CannotRequestRest
    if order.proof_at is not None:
        raise CannotRequestRest("A payment proof is waiting. Approve or reject it first.")


def require_waivable(order: Order) -> None:
    """Raise `CannotWaive` unless the shop can give up what is still due."""
    order.require_not_covered()
    order.require_no_advance()
    if not (order.is_payable and (order.is_part_paid or order.fulfilment_status.is_dispatched)):
        raise CannotWaive
    if order.proof_at is not None:
        raise CannotWaive("A payment proof is waiting. Approve or reject it first.")


def require_returns_received(returns: Iterable[Return]) -> None:
    """Raise `ReturnUnderWay` if the parcel of an open return has not arrived."""
    if any(each.status.is_open and each.status is not ReturnStatus.RECEIVED for each in returns):
        raise ReturnUnderWay


def require_one_debtor(order: Order) -> None:
    """Raise `CustomerStillOwes` while both a courier and the customer owe money for an order."""
    if order.awaits_remittance and not order.is_paid_by_customer:
        raise CustomerStillOwes(due=order.customer_due.amount)


def require_cash_due(order: Order) -> None:
    """Raise `IllegalOrderTransition` or `CorrectionWaiting` unless cash can complete the order."""
    order.require_goods()
    order.require_not_covered()
    if not order.runs_unpaid or order.called_off is not None:
        raise IllegalOrderTransition(
            "only an open cash or COD order is paid at hand-over", status=order.status.value
        )
    if order.is_in_shop:
        order.require_not_blocked(BlockableStep.DISPATCH)


def require_settled(order: Order, payments: Iterable[Payment]) -> None:
    """Raise `OrderNotChangeable` if staff have yet to settle some of the order's money."""
    if order.written_off.amount or any(
        each.balance.unapplied or each.refund_due or each.status is PaymentStatus.DISPUTED
        for each in payments
    ):
        detail = "Money has arrived for this order. Staff have to settle it first."
        raise OrderNotChangeable(detail, reason="money_received")


def require_stoppable(order: Order) -> None:
    """Raise `OrderNotCorrectable` unless a request to cancel can still keep the goods."""
    is_ending = order.called_off is not None and not order.status.is_paid
    if order.status not in IN_PROGRESS_STATUSES or is_ending or not order.is_in_shop:
        raise OrderNotCorrectable(reason="not_in_progress" if order.is_in_shop else "shipped")
