"""Computes an order's deposit, and the times at which its rest is requested and overdue."""

from collections import Counter
from collections.abc import Collection, Mapping
from datetime import datetime, time, timedelta
from typing import Final, NamedTuple
from zoneinfo import ZoneInfo

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.payments import deadlines as payment_deadlines
from commerce_agent.domain.services.refund_shares import allocate
from commerce_agent.domain.value_objects.deposits import DepositRule, DepositSettings
from commerce_agent.domain.value_objects.ids import ProductId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.domain.value_objects.pricing import divide_half_up

_REQUEST_TIME: Final = time(9)
"""The time on the due date at which the rest is asked for, unless it is due earlier."""


class Dues(NamedTuple):
    """An unpaid order's money in minor units. A negative ``rest`` was paid too much."""

    paid: int
    now: int
    rest: int


def dues_of(order: Order) -> Dues:
    """Return what is paid and what is due. A change counts the money of its original."""
    carried = order.adjustments.carried if order.is_open else 0
    return Dues(
        order.paid + carried, order.due_now.amount - carried, order.outstanding.amount - carried
    )


def deposit_for(
    order: Order,
    total: int,
    settings: DepositSettings,
    product_rules: Mapping[ProductId, DepositRule | None],
    made_to_order: Collection[ProductId] = (),
) -> int:
    """Return what must be paid in advance, at most ``total``; zero if no rule applies.

    A deposit that staff set replaces all rules. Otherwise each line has its share of the total,
    with fees and discounts. A product's rule covers its lines, and the shop's rule the others, or
    only those of the ``made_to_order`` products. Lines without any rule are paid in full.
    A deposit that consists only of named amounts is not rounded.
    """
    if (by_staff := order.adjustments.deposit) is not None:
        return _rounded(by_staff.of(total), total, 0 if by_staff.amount else settings.round_to)
    shop_rule = settings.rule if total >= settings.min_total else None
    shares = allocate(total, [each.amount.amount for each in order.lines]) if order.lines else []
    per_unit = 0
    covered: Counter[DepositRule | None] = Counter()  # so that a percentage is rounded once
    for line, share in zip(order.lines, shares, strict=True):
        rule = product_rules.get(line.product_id)
        if rule and rule.percent is None:
            per_unit += rule.of(share, units=line.quantity)
        elif rule is None and (line.product_id in made_to_order or not settings.made_to_order_only):
            covered[shop_rule] += share
        else:
            covered[rule] += share
    if not per_unit and not any(covered):
        return 0
    deposit = per_unit + sum(rule.of(share) if rule else share for rule, share in covered.items())
    is_named = all(rule and rule.amount for rule in covered)
    return _rounded(deposit, total, 0 if is_named else settings.round_to)


def _rounded(deposit: int, total: int, step: int) -> int:
    """Round a part of the total to the nearest step, but not to zero or beyond the total."""
    if not step or deposit >= total:
        return deposit
    return min(max(divide_half_up(deposit, step), 1) * step, total)


def rest_request_time(tenant: Tenant, order: Order, at: datetime) -> datetime | None:
    """Return when to ask for the rest of an order on credit; ``None`` if nobody is to ask.

    It is asked for once: when the order is ready for pick-up, or else on its due date. The rest of
    a cash or COD order is paid at the hand-over.
    """
    if order.rest_asked_at is not None or order.due_at is None:
        return None
    if order.is_paid_at_hand_over and not order.collect_later:
        return None
    is_ready = order.is_pick_up and order.fulfilment_status is FulfilmentStatus.SHIPPED
    if is_ready and not order.collect_later:
        return payment_deadlines.next_daytime(tenant, at)
    due = order.due_at.astimezone(ZoneInfo(tenant.timezone))
    morning = datetime.combine(due.date(), _REQUEST_TIME, due.tzinfo)
    return payment_deadlines.next_daytime(tenant, max(at, min(due, morning)))


def start_of_day(moment: datetime, timezone: str, *, days_later: int = 0) -> datetime:
    zone = ZoneInfo(timezone)
    return datetime.combine(moment.astimezone(zone).date() + timedelta(days_later), time.min, zone)


def is_rest_overdue(order: Order, timezone: str, at: datetime) -> bool:
    """Check whether the day on which the rest was due is over. Customers are told only the day."""
    if not order.is_on_credit or order.due_at is None:
        return False
    return order.due_at < start_of_day(at, timezone)
