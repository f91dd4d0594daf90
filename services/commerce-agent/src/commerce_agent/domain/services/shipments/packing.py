"""Rules of packing: what keeps an order in the shop, and the pick list of many orders."""

from collections.abc import Iterable
from dataclasses import dataclass

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import RestUnpaid
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.entities.payment import Payment, RefundInProgress
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from shared.kernel.errors import Conflict, Detail


class CancellationUnderWay(Conflict):
    code = "cancellation_under_way"
    message = "This order is being cancelled."


class CorrectionWaiting(Conflict):
    code = "correction_waiting"
    message = "The customer has asked for a change. Approve or decline it first."


def is_packable(order: Order) -> bool:
    """Check that the order has not ended, and does not wait for its first payment."""
    return order.status.is_paid or order.runs_unpaid


def packing_hold(order: Order, payments: Iterable[Payment]) -> Conflict | None:
    """Return the reason why an order that is in the shop should not be packed yet."""
    if order.called_off is not None and order.status is OrderStatus.CONFIRMED:
        return CancellationUnderWay()
    if order.waiting_request is not None and not order.status.is_final:
        return CorrectionWaiting()
    # `asked` remains after a refund has failed.
    if order.refunds.asked and any(each.refund_due for each in payments):
        return RefundInProgress(Detail("A refund is under way. Wait before you pack."))
    is_collected = order.is_paid_at_hand_over or order.collect_later or order.is_pick_up
    return RestUnpaid() if order.is_on_credit and not is_collected else None


@dataclass(frozen=True, slots=True)
class PickedLine:
    number: str
    """The order's number."""
    quantity: int
    details: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Pick:
    """The units of one variant that some orders need."""

    variant_id: VariantId
    sku: str
    name: str
    quantity: int
    lines: tuple[PickedLine, ...]


def pick_list(orders: Iterable[Order]) -> list[Pick]:
    """Sum the orders' units by variant, without those that were refunded."""
    by_variant: dict[VariantId, list[tuple[str, OrderLine]]] = {}
    for order in orders:
        for line in order.refunds.remaining(order.lines):
            by_variant.setdefault(line.variant_id, []).append((order.number or "", line))
    picks = (
        Pick(
            variant_id=variant_id,
            sku=lines[-1][1].sku,
            name=lines[-1][1].name,
            quantity=sum(line.quantity for _, line in lines),
            lines=tuple(PickedLine(number, line.quantity, line.details) for number, line in lines),
        )
        for variant_id, lines in by_variant.items()
    )
    return sorted(picks, key=lambda each: (each.name.casefold(), each.sku))
