"""Rules of packing: what keeps an order in the shop, and the summed items of many orders."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, tzinfo

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.decisions import Hold
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.entities.payment import Payment, RefundInProgress
from commerce_agent.domain.services.orders.progress import is_refunding, stage_of
from commerce_agent.domain.value_objects.catalogue.options import options_text
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.domain.value_objects.orders.stages import Stage
from shared.kernel.errors import Conflict, Detail
from shared.kernel.exact import Exact, Tally


class CancellationUnderWay(Conflict):
    code = "cancellation_under_way"
    message = "This order is being cancelled."


def is_packable(order: Order) -> bool:
    """Check that the order has not ended, and does not wait for its first payment."""
    return stage_of(order).goes_ahead


def packing_hold(order: Order, payments: Collection[Payment]) -> Conflict | None:
    """Return the reason why an order that is in the shop should not be packed yet."""
    if stage_of(order) is Stage.CANCELLING:
        return CancellationUnderWay()
    try:
        if not order.status.is_final:
            order.require_not_held(Hold.DISPATCH)
        if is_refunding(order, payments):
            return RefundInProgress(Detail("A refund is under way. Wait before you pack."))
        order.require_paid_for(FulfilmentStatus.SHIPPED)
    except Conflict as hold:
        return hold
    return None


@dataclass(frozen=True, slots=True)
class PickedLine:
    number: str
    """The order's number."""
    quantity: Exact
    details: str
    options: str
    note: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Pick:
    """The units of one variant that some orders need."""

    variant_id: VariantId
    sku: str
    name: str
    quantity: Exact
    lines: tuple[PickedLine, ...]
    unit: Unit = NO_UNIT
    item_count: int = 0
    """The sum of its lines' `OrderLine.item_count`."""

    @property
    def units_by_options(self) -> Mapping[str, Exact]:
        """The units of each choice of options. Those without options are left out."""
        units: Tally[str] = Tally()
        for line in self.lines:
            if line.options:
                units[line.options] += line.quantity
        return units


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
            unit=lines[-1][1].unit,
            item_count=sum(line.item_count for _, line in lines),
            lines=tuple(
                PickedLine(
                    number, line.quantity, line.details, options_text(line.options), line.note
                )
                for number, line in lines
            ),
        )
        for variant_id, lines in by_variant.items()
    )
    return sorted(picks, key=lambda each: (each.name.casefold(), each.sku))


@dataclass(frozen=True, slots=True, kw_only=True)
class PackingDay:
    """What is to be made or packed for one day."""

    day: date
    is_overdue: bool
    """True if one of its orders is."""
    orders: Sequence[Order]
    picks: Sequence[Pick]


def packing_days(orders: Iterable[Order], *, now: datetime, zone: tzinfo) -> list[PackingDay]:
    """Group the orders that are still to be made or packed by their due date."""
    by_day: dict[date, list[Order]] = {}
    for order in orders:
        if stage_of(order).is_to_pack:
            by_day.setdefault(order.work_day(now, zone), []).append(order)
    return [
        PackingDay(
            day=day,
            is_overdue=any(order.is_late(now) for order in of_day),
            orders=of_day,
            picks=pick_list(of_day),
        )
        for day, of_day in sorted(by_day.items())
    ]
