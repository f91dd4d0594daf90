"""The list by day has every order that is not handed over, in its day's sum or below it."""

import re
from datetime import timedelta
from uuid import UUID

import pytest

from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from tests.support.gateway.console import text_of
from tests.support.gateway.work import lines_of

PAGE = "/console/packing/items"
DAY = timedelta(days=1)


def pick_up(at):
    return Delivery(method=DeliveryMethod.PICK_UP, scheduled_for=at)


async def days_of(http, owner, day=""):
    page = await text_of(http, f"{PAGE}?due={day}" if day else PAGE, owner)
    return re.findall(r'<section class="[^"]*packing-day">(.*?)</section>', page, re.DOTALL)


async def basket(stall, at):
    """Return the path of a basket of five dresses that is to be picked up."""
    order = await stall.must("POST", "/orders", {"customer_id": str(stall.customer)})
    path = f"/orders/{order['id']}"
    await stall.must("POST", f"{path}/items", stall.item("GAMIS-M") | {"quantity": 5})
    delivery = {"method": "pick_up", "scheduled_for": at.isoformat()}
    await stall.must("PUT", f"{path}/delivery", delivery)
    return path


@pytest.mark.quick
async def test_tomorrow_counts_paid_part_paid_and_unpaid_sales(http, stall, owner):
    tomorrow = await stall.move_to_hour(12) + DAY
    paid, part_paid, unpaid = [
        await stall.recorded(stall.dress(count), delivery=pick_up(tomorrow)) for count in (3, 2, 12)
    ]
    await stall.pay(paid)
    await stall.pay(part_paid, 50_000)

    [day] = await days_of(http, owner)

    assert "Orders: 3. Items: 17." in day
    assert re.findall(r'badge warn">[^<]*(Rp[\d.,]+)<', day.replace(",", ".")) == [
        "Rp150.000",
        "Rp1.200.000",
    ]
    assert "notice" not in day
    assert await days_of(http, owner, tomorrow.date()) == [day]
    assert await days_of(http, owner, tomorrow.date() - DAY) == []
    assert lines_of(await text_of(http, "/console/home", owner))["Orders for a later day"] == 3
    assert unpaid["number"] in await text_of(http, "/console/packing?group=later", owner)
    picks = await text_of(http, f"/console/packing/pick-list?order_ids={unpaid['id']}", owner)
    assert "Orders: 1. Items: 12." in picks


async def test_all_that_are_ready_are_those_of_the_list(stall):
    delivery = Delivery(method=DeliveryMethod.SHIPPING, address="Jl. Braga 10, Bandung")
    sale = await stall.recorded(delivery=delivery)

    listed = await stall.must("GET", "/shipments/ready")
    picks = await stall.must("GET", "/shipments/pick-list")

    assert picks["order_ids"] == [each["id"] for each in listed["data"]] == [sale["id"]]


async def test_a_sale_without_a_day_stays_on_the_day_on_which_it_was_agreed(http, stall, owner):
    now = await stall.move_to_hour(12)
    unpaid = await stall.recorded(agreed_at=now - 2 * DAY)
    paid = await stall.pay(await stall.recorded(agreed_at=now - 2 * DAY))

    for chosen in ("", now.date(), now.date() - 2 * DAY):
        [day] = await days_of(http, owner, chosen)
        assert unpaid["number"] in day
        assert paid["number"] in day
    assert await days_of(http, owner, now.date() - DAY) == []


async def test_what_may_not_happen_is_named_below_the_sum(http, stall, owner):
    tomorrow = await stall.move_to_hour(12) + DAY
    sales = [await stall.recorded(delivery=pick_up(tomorrow)) for _ in range(3)]
    await stall.pay(sales[1])
    await stall.reads_cancellation(sales[1])
    await stall.pay(sales[2])
    await stall.must("POST", f"/orders/{sales[2]['id']}/ship", {})
    path = await basket(stall, tomorrow)
    shown = await stall.must("POST", f"{path}/show")
    expiring = await stall.must("POST", f"{path}/confirm", {"recap": shown["recap"]})
    large = UUID((await basket(stall, tomorrow)).rpartition("/")[2])
    await stall.db.execute("UPDATE orders SET approval_requested_at = now() WHERE id = $1", large)

    [day] = await days_of(http, owner, tomorrow.date())

    counted, *below = day.split("Not counted: ")
    assert "Orders: 1. Items: 1." in counted
    assert {each.partition("\n")[0]: re.findall(r'id="order-(.*?)"', each) for each in below} == {
        "expires if it is not paid": [expiring["id"]],
        "waits for your approval": [str(large)],
        "called off": [sales[1]["id"]],
        "ready, and waits to be picked up": [sales[2]["id"]],
    }
