"""What an owner who works alone meets on her one visit of the day."""

import re
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.domain.services.customer_texts.delivery import time_text
from commerce_agent.domain.value_objects.delivery import END_OF_DAY, Delivery, DeliveryMethod
from shared.kernel.clock import utc_now
from tests.support.commerce.own_number.cards import rp
from tests.support.commerce.own_number.cards import sale as sale
from tests.support.gateway.console import owner as owner


@pytest.mark.parametrize(
    ("idle", "left", "status"),
    [(timedelta(days=4), 1, 200), (timedelta(days=7, hours=1), 1, 401), (timedelta(0), 0, 401)],
)
async def test_a_session_outlasts_a_long_weekend(http, work, owner, idle, left, status):
    await work.db.execute(
        "UPDATE login_sessions SET seen_at = platform_now() - $2::interval,"
        " ends_at = platform_now() + $3::interval WHERE tenant_id = $1",
        *(work.shop.id, idle, timedelta(days=left)),
    )
    token = owner["cookie"].partition("=")[2]

    response = await http.get("/v1/sessions/current", headers={"authorization": f"Bearer {token}"})

    assert response.status_code == status


async def test_a_day_without_an_hour_shows_none(sale):
    zone = ZoneInfo("Asia/Jakarta")
    at = datetime.combine(utc_now().astimezone(zone).date() + timedelta(days=2), END_OF_DAY, zone)
    proposal = await sale.order(
        delivery=Delivery(method=DeliveryMethod.PICK_UP, scheduled_for=at), on_credit=True
    )
    pages = [await sale.page()]
    assert await sale.tap(proposal, total=200_000) == "done"
    [order_id] = await sale.stored("orders", "id")
    pages += [await sale.page(f"/console/orders{path}") for path in ("", f"/{order_id}")]

    assert not any(f", {END_OF_DAY:%H:%M}" in page for page in pages)
    assert f"{END_OF_DAY:%H:%M}" not in time_text(at, "en")


async def test_a_price_that_the_customer_had_before_is_not_unusual(sale):
    first = await sale.order(price=rp(90_000))
    assert "Rp90.000 as agreed, usually" in await sale.page()
    assert await sale.tap(first, total=180_000) == "done"

    await sale.order(price=rp(90_000), quantity=3)
    await sale.order(price=rp(80_000), quantity=4)

    assert re.findall(r"(Rp[\d.]+) as agreed", await sale.page()) == ["Rp80.000"]


async def test_her_wholesale_price_is_not_unusual(sale):
    item = sale.work._items["GAMIS-M"]
    variant = f"/products/{item['product_id']}/variants/{item['variant_id']}"
    await sale.work.must(
        "PATCH", variant, {"quantity_prices": [{"min_quantity": 2, "price": 90_000}]}
    )

    await sale.order(price=rp(90_000), quantity=1)

    assert "usually" not in await sale.page()
