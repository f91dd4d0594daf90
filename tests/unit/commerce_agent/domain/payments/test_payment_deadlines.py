"""A payment deadline falls in the shop's daytime, and makes up for an outage."""

from dataclasses import replace
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.payments.deadlines import payment_deadline
from commerce_agent.domain.value_objects.customers.contact import QuietHours
from commerce_agent.domain.value_objects.tenants.service_rules import week_of
from shared.kernel.ids import new_id
from tests.support.commerce.entities import AT, HOLD, placed

pytestmark = pytest.mark.usefixtures("shop_nights")


def at(text):
    """Read a day of March 2027, whose first is a Monday, and a local time."""
    day, clock = text.split()
    return datetime.combine(
        date(2027, 3, int(day)), time.fromisoformat(clock), ZoneInfo("Asia/Jakarta")
    )


def a_shop(opens=None, closes=None, *, holidays=(), quiet=None):
    shop = Tenant.create(
        tenant_id=new_id(), slug="butik", name="Butik Aluna", wrapped_key=b"", at=at("1 00:00")
    )
    if opens is not None:
        week = week_of([[(time(opens), time(closes))]] * 6 + [[]])
        days = frozenset(date(2027, 3, each) for each in holidays)
        shop.service = replace(shop.service, week=week, holidays=days)
    shop.selling = replace(shop.selling, quiet_hours=quiet or QuietHours())
    return shop


@pytest.mark.parametrize(
    ("shop", "ordered", "minutes", "expected"),
    [
        (a_shop(9, 17), "1 10:00", 180, "1 13:00"),
        (a_shop(9, 17), "1 20:22", 180, "2 11:00"),
        (a_shop(9, 17), "1 15:00", 180, "2 11:00"),
        (a_shop(9, 17), "1 16:50", 15, "2 09:15"),
        (a_shop(9, 17), "6 16:00", 180, "8 11:00"),
        (a_shop(9, 17, holidays=range(2, 16)), "1 16:00", 180, "16 11:00"),
        (a_shop(9, 11), "1 20:00", 180, "2 11:00"),
        (a_shop(6, 23), "1 19:00", 180, "2 10:00"),
        (a_shop(20, 2), "1 12:00", 180, "1 20:00"),
        (a_shop(22, 3), "1 12:00", 180, "2 00:00"),
        (a_shop(22, 3), "1 22:30", 60, "1 23:30"),
        (a_shop(), "1 17:00", 180, "1 20:00"),
        (a_shop(), "1 20:22", 180, "2 10:00"),
        (a_shop(quiet=QuietHours(time(), time())), "1 20:22", 180, "1 23:22"),
    ],
)
def test_a_deadline_moves_to_after_the_next_opening(shop, ordered, minutes, expected):
    assert payment_deadline(shop, at(ordered), timedelta(minutes=minutes)) == at(expected)


def test_an_outage_counts_once_and_only_within_the_time_to_pay():
    order = placed(50_000)
    back_at = AT + 3 * HOLD

    assert order.time_lost(since=AT - HOLD, at=back_at) == 3 * HOLD
    assert not order.time_lost(since=order.expires_at, at=back_at)

    order.add_lost_time(back_at + HOLD, at=back_at)
    assert not order.time_lost(since=AT - HOLD, at=back_at)
