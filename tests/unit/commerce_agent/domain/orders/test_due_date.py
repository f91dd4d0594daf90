"""The rule that gives an order its due date."""

from dataclasses import replace
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.domain.services.orders.due_date import due_date_of
from commerce_agent.domain.value_objects.delivery import ShippingQuote
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.tenants.service_rules import BusinessHours, Shift
from tests.support.commerce.entities import confirmed

ZONE = ZoneInfo("Asia/Jakarta")
CLOSED_ON_SUNDAY = BusinessHours(week=((Shift(8 * 60, 17 * 60),),) * 6 + ((),), zone=ZONE)
PAID = {"status": OrderStatus.PAID, "paid": 63_000}
PART_PAID = {"deposit": 30_000, "paid": 30_000}


def january(day, hour=0):
    """Return a time in January 2027, whose 4th is a Monday."""
    return datetime(2027, 1, day, hour, tzinfo=ZONE)


def ready_on(day):
    return ReadyDay.first_from(date(2027, 1, day), CLOSED_ON_SUNDAY)


def saved(order=None, *, at, preparation_time=None, **changes):
    order = order or replace(confirmed(), confirmed_at=january(4, 9))
    if "agreed" in changes:
        changes["delivery"] = replace(order.delivery, scheduled_for=changes.pop("agreed"))
    order = replace(order, **changes)
    order.due_date = due_date_of(order, CLOSED_ON_SUNDAY, at=at, preparation_time=preparation_time)
    return order


def times(order):
    return order.due_date and (order.due_date.at, order.due_date.overdue_at)


def test_the_agreed_time_wins_over_the_ready_day_and_is_work_from_the_shops_midnight():
    order = saved(at=january(4, 9), agreed=january(16, 10), ready=ready_on(6), **PART_PAID)
    due = order.due_date

    assert times(order) == (january(16, 10), january(16, 10))
    assert [due.is_later(each) for each in (january(15, 23), january(16))] == [True, False]
    assert [due.is_overdue(each) for each in (january(16, 9), january(16, 10))] == [False, True]


@pytest.mark.parametrize(
    ("paid_at", "overdue_at"),
    [
        (january(4, 10), january(5, 10)),
        (january(4, 23), january(6, 8)),
        (january(9, 16), january(11, 16)),
        (january(10, 12), january(12, 8)),
    ],
    ids=["open", "night", "saturday", "sunday"],
)
def test_a_paid_order_is_due_at_once_and_overdue_after_one_working_day(paid_at, overdue_at):
    order = saved(at=paid_at, **PAID)

    assert times(order) == (paid_at, overdue_at)
    assert not order.due_date.is_later(paid_at)


def test_food_is_overdue_after_its_preparation_time_unless_it_has_a_day_or_a_courier():
    def overdue_at(at, order=None, **changes):
        food = saved(order, at=at, preparation_time=timedelta(hours=2), **PAID, **changes)
        return food.due_date.overdue_at

    quote = ShippingQuote(name="JNE", fee=0, address="", grams=1, expires_at=january(5))
    parcel = replace(confirmed().delivery, quote=quote)
    running = saved(at=january(4, 9), preparation_time=timedelta(hours=2), **PAID)

    assert overdue_at(january(4, 10), running) == january(4, 11)
    assert overdue_at(january(4, 16)) == january(4, 18)
    assert overdue_at(january(4, 23)) == january(5, 10)
    assert overdue_at(january(4, 10), agreed=january(4, 15)) == january(4, 15)
    assert overdue_at(january(4, 10), ready=ready_on(6)) == january(7, 8)
    assert overdue_at(january(4, 10), delivery=parcel) == january(5, 10)


def test_later_changes_and_shipping_keep_the_due_date():
    cod = saved(at=january(4, 9), payment_method=PaymentMethod.COD)
    noted = saved(cod, at=january(7, 9), note="pagar hijau")
    shipped = saved(noted, at=january(8, 9), fulfilment_status=FulfilmentStatus.SHIPPED)

    assert times(cod) == times(noted) == times(shipped) == (january(4, 9), january(5, 9))


def test_an_order_that_waits_for_money_is_never_overdue():
    at = january(4, 9)

    assert times(saved(at=at)) is None
    assert times(saved(at=at, agreed=january(5, 10))) == (january(5, 10), None)
    assert times(saved(at=at, ready=ready_on(6))) == (january(6, 8), None)
    assert times(saved(at=at, payment_method=PaymentMethod.COD, deposit=30_000)) is None


def test_a_parcel_with_a_deposit_is_made_now_and_its_time_runs_from_the_rest():
    part_paid = saved(at=january(4, 11), **PART_PAID)
    paid = saved(part_paid, at=january(8, 9), **PAID)

    assert times(part_paid) == (january(4, 9), None)
    assert times(paid) == (january(8, 9), january(9, 9))


def test_a_pre_order_is_due_on_its_ready_day_unless_it_is_paid_after_that():
    placed = saved(at=january(4, 9), ready=ready_on(6))

    assert times(saved(placed, at=january(5, 9), **PAID)) == (january(6, 8), january(7, 8))
    assert times(saved(placed, at=january(8, 9), **PAID)) == (january(8, 9), january(9, 9))


def test_the_due_date_follows_a_changed_or_dropped_time():
    order = saved(at=january(4, 9), agreed=january(5, 10), **PAID)
    moved = saved(order, at=january(6, 9), agreed=january(16, 10))
    dropped = saved(moved, at=january(7, 9), agreed=None)

    assert times(moved) == (january(16, 10), january(16, 10))
    assert times(dropped) == (january(7, 9), january(8, 9))


@pytest.mark.parametrize("status", ["cancelled", "expired", "refunded"])
def test_an_order_that_ends_in_the_shop_has_no_due_date(status):
    order = saved(at=january(4, 9), agreed=january(5, 10))

    assert times(saved(order, at=january(4, 12), status=OrderStatus(status))) is None
