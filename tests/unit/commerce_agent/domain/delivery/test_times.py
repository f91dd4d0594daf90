"""Pick-up and delivery times, in customers' words and against the shop's hours."""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.domain.services.delivery.schedule import (
    TimeNotAvailable,
    check_time,
    opening_hours,
    read_time,
)
from commerce_agent.domain.value_objects.tenants.service_rules import BusinessHours

JAKARTA = ZoneInfo("Asia/Jakarta")
HOURS = opening_hours(BusinessHours(zone=JAKARTA), "08.00–21.00")


def at(text):
    return datetime.fromisoformat(text).replace(tzinfo=JAKARTA)


NOW = at("2026-12-26 11:07")  # a Saturday


@pytest.mark.parametrize(
    ("text", "time"),
    [
        ("jam 3", "2026-12-26 15:00"),
        ("jam 8", "2026-12-26 20:00"),
        ("jam 10", "2026-12-27 10:00"),
        ("besok jam 10", "2026-12-27 10:00"),
        ("lusa pukul 14.30", "2026-12-28 14:30"),
        ("senin jam 7 malam", "2026-12-28 19:00"),
        ("sabtu jam 9 pagi", "2027-01-02 09:00"),
        ("setengah 4 sore", "2026-12-26 15:30"),
        ("jam 12 siang", "2026-12-26 12:00"),
        ("jam 4an", "2026-12-26 16:00"),
        ("30 menit lagi", "2026-12-26 11:37"),
        ("in 2 hours", "2026-12-26 13:07"),
        ("tomorrow at 5pm", "2026-12-27 17:00"),
        ("tgl 3 jam 9", "2027-01-03 09:00"),
        ("2 Januari jam 13", "2027-01-02 13:00"),
        ("28/12 10:15", "2026-12-28 10:15"),
        ("2026-12-28T10:00:00+07:00", "2026-12-28 10:00"),
        ("besok sore", None),
        ("31/2 jam 10", None),
        ("minggu depan jam 10", None),
        ("jam 25", None),
        ("2 kotak", None),
    ],
)
def test_a_time_is_read_from_the_customers_words(text, time):
    assert read_time(text, HOURS, NOW) == (time and at(time))


@pytest.mark.parametrize(("hours", "time"), [("05.00–17.00", "06:00"), ("05.00–21.00", "18:00")])
def test_six_is_in_the_morning_if_the_shop_is_closed_in_the_evening(hours, time):
    market = opening_hours(BusinessHours(zone=JAKARTA), hours)

    assert read_time("besok jam 6", market, NOW) == at(f"2026-12-27 {time}")


@pytest.mark.parametrize(
    ("wanted", "reason", "earliest"),
    [
        ("2026-12-26 09:00", "too_soon", "2026-12-26 12:15"),
        ("2026-12-26 11:30", "too_soon", "2026-12-26 12:15"),
        ("2026-12-27 21:30", "closed", "2026-12-28 08:00"),
        ("2027-12-26 12:00", "too_far_ahead", "2026-12-26 12:15"),
    ],
)
def test_a_refused_time_comes_with_one_that_is_accepted(wanted, reason, earliest):
    lead = timedelta(hours=1)
    with pytest.raises(TimeNotAvailable) as raised:
        check_time(at(wanted), HOURS, lead, NOW)

    assert raised.value.data == {"reason": reason, "earliest": at(earliest).isoformat()}
    check_time(at(earliest), HOURS, lead, NOW + timedelta(minutes=10))
