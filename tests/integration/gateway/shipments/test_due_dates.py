"""Due dates on the order's page, in the lists, and in the list of what to bake or pack."""

import re
from datetime import datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest
import pytest_asyncio

from commerce_agent.application.services.shipments import packing
from shared.kernel.clock import utc_now
from tests.support.gateway.console import HOSTILE, text_of
from tests.support.gateway.console import owner as owner
from tests.support.gateway.packing import clothes as clothes
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.packing import refund

ZONE = ZoneInfo("Asia/Jakarta")
PACKING = "/console/packing"
ORDERS = "/console/orders"


def in_days(days, hour=10):
    return datetime.combine(utc_now().astimezone(ZONE) + timedelta(days=days), time(hour), ZONE)


async def listed(http, owner, url):
    return re.findall(r'<tr id="o(?:rder-)?([^"]+)"', await text_of(http, url, owner))


async def days_of(http, owner, query=""):
    page = await text_of(http, f"{PACKING}/items{query}", owner)
    sections = re.findall(r'packing-day">(.*?)</section>', page, re.DOTALL)
    return [" ".join(re.sub("<[^>]+>", " ", each).split()) for each in sections]


async def make_overdue(db, order):
    await db.execute(
        "UPDATE orders SET due_date = $2, due_from = $2, overdue_at = $3 WHERE id = $1",
        *(order["id"], in_days(-3), in_days(-2)),
    )


@pytest_asyncio.fixture(loop_scope="session")
async def order_cake(clothes):
    """Return a function that places a cash pick-up of cakes with two days' lead time."""
    variants = [{"sku": "TART-20", "name": "20 cm", "price": 150_000, "stock": 99}]
    groups = [{"name": "Rasa", "choices": [{"name": "Cokelat"}, {"name": "Keju"}]}]
    new = {"name": "Kue Tart", "lead_days": 2, "variants": variants, "option_groups": groups}
    cake = await clothes.must("POST", "/products", new)

    async def place(wanted, quantity=1, flavour="Cokelat", note=""):
        customer = await clothes.must("POST", "/customers", {"name": "Ratna"})
        item = {"product_id": cake["id"], "variant_id": cake["variants"][0]["id"], "note": note}
        item |= {"quantity": quantity, "options": [{"group": "Rasa", "choice": flavour}]}
        body = {"customer_id": customer["id"], "items": [item], "payment_method": "cash"}
        delivery = {"method": "pick_up", "scheduled_for": wanted.isoformat()}
        return await clothes.must("POST", "/orders/place", body | {"delivery": delivery})

    return place


async def test_a_later_pick_up_waits_and_cannot_be_marked_with_others(
    http, owner, clothes, order_cake
):
    late = await order_cake(in_days(16))
    soon = await order_cake(in_days(3))
    parcel = await clothes.paid(("KEBAYA-M", 1))
    now = await clothes.placed(method="cash")

    later = await text_of(http, f"{PACKING}?group=later", owner)
    page = await text_of(http, f"{ORDERS}/{late['id']}", owner)
    by_rest = await clothes.must("GET", "/shipments/ready?group=later")

    assert await listed(http, owner, f"{PACKING}?group=pick_up") == [now["id"]]
    assert re.findall('id="order-([^"]+)"', later) == [soon["id"], parcel["id"], late["id"]]
    assert f"{PACKING}/ship" not in later
    wanted = in_days(16)
    assert page.index(f"Pick-up: {wanted:%a, %-d %b %Y, %H:%M}") < page.index("Still due")
    assert "Ready on" not in page
    assert datetime.fromisoformat(late["due_date"]["at"]) == wanted
    assert (await clothes.order(late))["due_date"] == late["due_date"]
    assert (await clothes.must("POST", f"/orders/{late['id']}/prepare"))["next_step"] is None
    assert [each["id"] for each in by_rest["data"]] == [soon["id"], parcel["id"], late["id"]]


async def test_lists_sort_and_filter_by_the_shops_day_and_mark_what_is_overdue(
    http, owner, clothes, order_cake, gateway_db
):
    night = await order_cake(in_days(4, 1))
    evening = await order_cake(in_days(3, 23))
    today = await clothes.paid()
    overdue = await clothes.paid()
    _unpaid = await clothes.placed()
    await make_overdue(gateway_db, overdue)

    async def numbers(query):
        return await listed(http, owner, f"{ORDERS}?{query}")

    in_order = [each["number"] for each in (overdue, today, evening, night)]
    assert await numbers("tab=to_send") == in_order
    assert await numbers(f"due={in_days(0).date()}") == in_order[:2]
    assert await numbers(f"due={in_days(4).date()}") == in_order[3:]
    assert await numbers("due=9999-12-31") == await numbers("due=0001-01-01") == []
    third_day = f"{PACKING}?group=later&due={in_days(3).date()}"
    assert await listed(http, owner, third_day) == [evening["id"]]
    for url in (ORDERS, PACKING, f"{ORDERS}/{overdue['id']}"):
        assert (await text_of(http, url, owner)).count(">Overdue<") == 1

    moved = {"scheduled_for": in_days(9).isoformat()}
    await clothes.must("POST", f"/orders/{overdue['id']}/corrections", moved)
    assert (await numbers("tab=to_send"))[-1] == overdue["number"]
    assert ">Overdue<" not in await text_of(http, ORDERS, owner)


@pytest.mark.parametrize("is_food", [True, False])
async def test_only_food_is_due_in_minutes_counted_and_without_a_label(
    http, owner, clothes, gateway_db, shop, is_food
):
    await clothes.must("PUT", "/delivery-rules", {"lead_minutes": 5})
    await gateway_db.execute(
        "UPDATE tenants SET delivery = delivery || jsonb_build_object('serves_at_once', $2::bool)"
        " WHERE id = $1",
        *(shop.id, is_food),
    )
    await clothes.must("PUT", "/delivery-rules", {"lead_minutes": 20})
    sent = await clothes.paid()
    pick_up = await clothes.placed(method="cash")

    today = await text_of(http, PACKING, owner)
    page = await text_of(http, f"{ORDERS}/{sent['id']}", owner)
    home = await text_of(http, "/console/home", owner)

    due = {name: datetime.fromisoformat(each) for name, each in sent["due_date"].items()}
    assert due["overdue_at"] - due["at"] == timedelta(minutes=20 if is_food else 24 * 60)
    assert (f", {due['overdue_at'].astimezone(ZONE):%H:%M}" in today) is is_food
    assert (pick_up["id"] in today, "group=pick_up" not in today) == (is_food, is_food)
    assert ("data-parcel" not in today, "Shipping label" not in page) == (is_food, is_food)
    assert ("Orders to prepare" in home, "Parcels to pack" not in home) == (is_food, is_food)
    assert ('data-count="orders">2<' in home) is is_food
    assert "group=later" not in today
    assert pick_up["id"] in await listed(http, owner, f"{PACKING}?group=pick_up")


async def test_items_are_summed_by_day_variant_and_options(
    http, owner, clothes, packing_api, order_cake, monkeypatch
):
    await refund(packing_api, await clothes.paid(("GAMIS-M", 3)), 1)
    await clothes.placed(("GAMIS-M", 4), method="cod")
    await clothes.placed(("GAMIS-M", 9))
    named = await order_cake(in_days(3), 1, note=HOSTILE)
    for day, quantity, flavour in ((3, 2, "Cokelat"), (3, 4, "Keju"), (5, 1, "Keju")):
        await order_cake(in_days(day, 14), quantity, flavour)
    monkeypatch.setattr(packing, "MAX_ORDERS", 2)

    today, third, fifth = await days_of(http, owner)

    assert today.startswith("Today Orders: 2. Items: 6. Gamis M × 6")
    assert today.partition("expires if it is not paid")[2].endswith("9 × Gamis M")
    assert "3 × Rasa: Cokelat 4 × Rasa: Keju" in third
    assert f"× 7 10:00 {named['number']} Ratna" in third
    assert HOSTILE not in await text_of(http, f"{PACKING}/items", owner)
    assert await days_of(http, owner, f"?due={in_days(5).date()}") == [fifth]

    monkeypatch.setattr(packing, "_MAX_SUMMED_ORDERS", 4)
    assert "Only the first 4 orders" in await text_of(http, f"{PACKING}/items", owner)
