"""Rules of packing: what keeps an order in the shop, and the summed items of many orders."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, tzinfo
from enum import StrEnum

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.decisions import BlockableStep
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.entities.payment import Payment, RefundInProgress
from commerce_agent.domain.services.orders.progress import is_refunding, stage_of
from commerce_agent.domain.value_objects.catalogue.options import options_text
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.ids import OrderId, VariantId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.domain.value_objects.orders.stages import Stage
from shared.kernel.errors import Conflict, Detail
from shared.kernel.exact import Exact, Tally

_AWAITS_MONEY = (Stage.AWAITING_PAYMENT, Stage.AWAITING_DEPOSIT, Stage.CHECKING_PROOF)


class CancellationUnderWay(Conflict):
    code = "cancellation_under_way"
    message = "This order is being cancelled."


def is_packable(order: Order) -> bool:
    """Check that the order has not ended, and does not wait for its first payment."""
    return stage_of(order).goes_ahead


def is_to_make(order: Order) -> bool:
    """Check that the shop has to provide an order's goods, paid or not, or has done so."""
    awaits_money = stage_of(order) in _AWAITS_MONEY
    is_firm = order.is_on_credit or not order.kind.rules.expires
    return is_packable(order) or (awaits_money and is_firm)


def packing_blocker(order: Order, payments: Collection[Payment]) -> Conflict | None:
    """Return the reason why an order that is in the shop should not be packed yet."""
    if stage_of(order) is Stage.CANCELLING:
        return CancellationUnderWay()
    try:
        if not order.status.is_final:
            order.require_not_blocked(BlockableStep.DISPATCH)
        if is_refunding(order, payments):
            return RefundInProgress(Detail("A refund is under way. Wait before you pack."))
        order.require_paid_for(FulfilmentStatus.SHIPPED)
    except Conflict as blocker:
        return blocker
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


class NotCounted(StrEnum):
    """The reason why an order of a day is not in that day's sum."""

    MAY_EXPIRE = "may_expire"
    AWAITS_APPROVAL = "awaits_approval"
    CALLED_OFF = "called_off"
    READY = "ready"


@dataclass(frozen=True, slots=True, kw_only=True)
class PackingDay:
    """What is to be made or packed for one day."""

    day: date
    is_overdue: bool
    """True if one of its orders is."""
    orders: Sequence[Order]
    picks: Sequence[Pick]
    not_counted: Mapping[NotCounted, Sequence[Order]]
    """The day's other orders."""


def packing_days(
    orders: Iterable[Order],
    *,
    now: datetime,
    zone: tzinfo,
    only: date | None = None,
    called_off: Collection[OrderId] = (),
) -> list[PackingDay]:
    """Put each order that is not handed over on its day, in the sum or below it.

    ``only`` selects a day, and today includes the days before. ``called_off`` has the sales that
    their chat has called off, until staff decide.
    """
    by_day: dict[date, dict[NotCounted | None, list[Order]]] = {}
    for order in orders:
        reason = NotCounted.CALLED_OFF if order.id in called_off else _why_not_counted(order)
        by_day.setdefault(_day_of(order, now, zone), {}).setdefault(reason, []).append(order)

    today = now.astimezone(zone).date()
    days = []
    for day, by_reason in sorted(by_day.items()):
        if only not in (None, day, max(day, today)):
            continue
        counted = by_reason.get(None, [])
        days.append(
            PackingDay(
                day=day,
                is_overdue=any(order.is_late(now) for order in counted),
                orders=counted,
                picks=pick_list(counted),
                not_counted={each: by_reason[each] for each in NotCounted if each in by_reason},
            )
        )
    return days


def _why_not_counted(order: Order) -> NotCounted | None:
    stage = stage_of(order)
    if order.awaits_approval:
        return NotCounted.AWAITS_APPROVAL
    if stage is Stage.READY_FOR_PICK_UP:
        return NotCounted.READY
    if is_to_make(order):
        return None
    return NotCounted.MAY_EXPIRE if stage in _AWAITS_MONEY else NotCounted.CALLED_OFF


def _day_of(order: Order, now: datetime, zone: tzinfo) -> date:
    if order.is_packed and order.due_date is None:  # it has none until it is placed or paid
        return max(order.sale_time, now).astimezone(zone).date()
    return order.work_day(now, zone)
