"""An abandoned basket gets one reminder, unless something happens first."""

from datetime import time, timedelta
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.application.ports.reports import Metric
from commerce_agent.application.services.orders.deals import DealService
from commerce_agent.domain.value_objects.customers.contact import QuietHours
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind
from commerce_agent.domain.value_objects.orders.deals import DealTerms
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals

BASKET = FollowUpKind.ABANDONED_BASKET


@pytest.mark.quick
async def test_a_basket_is_recalled_once_and_its_sale_counts_as_recovered(shop):
    await shop.customer("pesan 2 cinnamon roll")
    assert await shop.after(minutes=59) == []

    [reminder] = await shop.after(minutes=2)
    assert "2 × Cinnamon Roll" in reminder
    assert "Balas *YA*" in await shop.customer("LANJUT")
    assert await shop.after(hours=5) == []
    assert await shop.outcomes(BASKET) == [("sent", None)]

    order = await shop.place_basket()
    await shop.pay(order)
    totals = SqlReportTotals(shop.chat_env.work.database)
    today = shop.now().date()
    await totals.refresh(shop.tenant, seconds=10)
    metrics = (Metric.FOLLOW_UPS, Metric.RECOVERED_ORDERS, Metric.RECOVERED_SALES)
    days = Period(today - timedelta(days=2), today + timedelta(days=2))
    assert {row[1:] for row in await totals.by_day(shop.tenant, metrics, days)} == {
        ("follow_ups", "abandoned_basket", 1),
        ("recovered_orders", "", 1),
        ("recovered_sales", "IDR", order.total.amount),
    }


async def test_the_delay_restarts_with_each_message_and_a_reply_stops_a_queued_reminder(shop):
    await shop.customer("pesan 2 cinnamon roll")
    await shop.wait(minutes=50)
    await shop.customer("buka jam berapa?")
    assert await shop.after(minutes=50) == []

    await shop.wait(minutes=11)
    assert await shop.outcomes(BASKET) == [("queued", None)]
    await shop.customer("ambil sendiri")

    assert await shop.outcomes(BASKET) == [("skipped", "replied")]
    assert await shop.after(hours=2) == []


OBSTACLES = {
    "bought": lambda shop: shop.place_basket(),
    "taken_over": lambda shop: shop.take_over(),
    "opted_out": lambda shop: shop.chat_env.db.execute("UPDATE customers SET opted_out = true"),
    "switched_off": lambda shop: shop.switch(BASKET, enabled=False),
}


@pytest.mark.parametrize(
    ("reason", "is_queued"), [("opted_out", False), *((each, True) for each in OBSTACLES)]
)
async def test_an_obstacle_stops_it_until_the_messenger_has_claimed_it(shop, reason, is_queued):
    await shop.customer("pesan 2 cinnamon roll")
    await shop.wait(minutes=61 if is_queued else 30)

    await OBSTACLES[reason](shop)

    assert await shop.after(minutes=31) == []
    assert await shop.outcomes(BASKET) == [("skipped", reason)]
    assert await shop.chat_env.count("sends", "kind = 'follow_up'") == is_queued


async def test_it_waits_for_the_end_of_quiet_hours_and_uses_the_shops_text(shop):
    hour = shop.now().astimezone(ZoneInfo("Asia/Jakarta")).hour
    await shop.settings.set_quiet_hours(shop.tenant, QuietHours(time(hour), time((hour + 5) % 24)))
    await shop.switch(BASKET, enabled=True, texts={"id": "Masih mau? {{ shop }}"})
    await shop.customer("pesan 2 cinnamon roll")

    assert await shop.after(hours=2) == []
    assert await shop.after(hours=3) == ["Masih mau? Kopi Braga"]


async def test_a_shop_that_has_not_switched_it_on_plans_nothing(shop):
    await shop.switch(BASKET, enabled=False)
    await shop.customer("pesan 2 cinnamon roll")

    assert await shop.chat_env.count("follow_ups") == 0


@pytest.mark.parametrize("has_other_item", [True, False])
async def test_it_names_nothing_that_has_sold_out(shop, has_other_item):
    await shop.customer("pesan 2 cinnamon roll")
    await shop.chat_env.db.execute(
        "UPDATE variants SET on_hand = 0 WHERE id IN (SELECT variant_id FROM order_lines)"
    )
    if has_other_item:
        await shop.customer("pesan 1 butter croissant")

    reminders = await shop.after(minutes=61)

    assert [("Croissant" in each, "Cinnamon" in each) for each in reminders] == (
        [(True, False)] * has_other_item
    )
    outcome = ("sent", None) if has_other_item else ("skipped", "sold_out")
    assert await shop.outcomes(BASKET) == [outcome]


async def test_a_waiting_deal_stops_the_reminder_and_its_recap_waits_for_the_morning(shop):
    await shop.customer("pesan 2 cinnamon roll, ambil sendiri")
    deals = DealService(shop.uow)
    basket_id = await shop.chat_env.db.fetchval("SELECT id FROM orders")
    await deals.propose(shop.tenant, basket_id, DealTerms(percent=10))
    assert await shop.after(hours=3) == []

    await shop.switch(BASKET, enabled=False)
    hour = shop.now().astimezone(ZoneInfo("Asia/Jakarta")).hour
    await shop.settings.set_quiet_hours(shop.tenant, QuietHours(time(hour), time((hour + 5) % 24)))
    await deals.approve(shop.tenant, basket_id, actor="Ani")

    await shop.wait(minutes=1)
    assert await shop.chat_env.bubbles("notice") == []
    await shop.wait(hours=5)
    [recap] = await shop.chat_env.bubbles("notice")
    assert "sudah dikonfirmasi" in recap


async def test_a_change_to_assisted_stops_a_queued_reminder(shop):
    await shop.customer("pesan 2 cinnamon roll")
    await shop.wait(minutes=61)

    await shop.chat_env.set_mode("assist")

    assert await shop.after(seconds=1) == []


async def test_a_reminder_waits_while_the_customers_reply_may_be_missing(shop):
    await shop.customer("pesan 2 cinnamon roll")
    await shop.chat_env.db.execute("UPDATE channels SET heard_until = platform_now()")
    assert await shop.after(hours=2) == []
    assert await shop.outcomes(BASKET) == [("scheduled", None)]

    await shop.chat_env.db.execute("UPDATE channels SET heard_until = NULL")
    assert len(await shop.after(minutes=6)) == 1
