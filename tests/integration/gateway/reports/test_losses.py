"""Goods that a stock count or a courier has lost."""

import asyncio
import re
from datetime import timedelta

import pytest

from shared.kernel.clock import utc_now
from tests.support.gateway.app import a_key
from tests.support.gateway.console import console_member, text_of
from tests.support.gateway.console import owner as owner
from tests.support.gateway.returns import idr
from tests.support.gateway.shirt_shop import shirts as shirts
from tests.support.gateway.summary import summary_of

LOSSES = "/console/products/stock/losses"


def path_of(shirts, size="M"):
    return f"/products/{shirts.product['id']}/variants/{shirts.variant(size)}"


async def count(shirts, on_hand, reason="stocktake"):
    await shirts.must("PATCH", path_of(shirts), {"on_hand": on_hand, "stock_reason": reason})


async def lost(shirts):
    losses, profit = await shirts.total("gross-profit", "stock_losses", "net_profit")
    assert profit == -losses
    return losses


async def count_in_console(shirts, member, units):
    """Save a count, and return the ids of the counts that the console asks about."""
    address = f"/console{path_of(shirts)}/stock"
    response = await shirts.http.post(address, data={"stock": units}, headers=member)
    assert response.is_success, response.text
    return re.findall(r'name="count" value="([^"]+)"', response.text)


async def test_a_stocktake_loses_missing_units_at_their_cost(shirts, owner):
    await count(shirts, 50)
    assert await lost(shirts) == 0

    await count(shirts, 45)

    assert await lost(shirts) == 300_000
    assert await shirts.total("gross-profit", "gross_profit", "lost_goods") == (0, 0)
    history = await shirts.must("GET", f"/products/{shirts.product['id']}/stock-movements")
    assert [(row["kind"], row["lost"]) for row in history["data"][:2]] == [
        ("counted", 5),
        ("counted", 0),
    ]
    assert (await summary_of(shirts.http, owner))["profit"][
        "Goods lost in stock counts"
    ] == -300_000


async def test_other_changes_of_the_count_lose_nothing(shirts, owner):
    await shirts.must("PATCH", path_of(shirts), {"on_hand": 18})
    await count(shirts, 17, "correction")
    assert await count_in_console(shirts, owner, 0) == []
    await shirts.http.post(f"/console/products/{shirts.product['id']}/sold-out", headers=owner)

    assert await shirts.stock("L") == (0, 0)
    assert await lost(shirts) == 0


async def test_found_units_take_back_what_they_were_lost_at_and_no_more(shirts, gateway_db):
    today = utc_now()
    await gateway_db.freeze(today - timedelta(days=2))
    await count(shirts, 15)
    await gateway_db.jump(0)  # the module's other tests need a running clock
    await shirts.receive_goods(5, 100_000)

    await count(shirts, 22)
    assert await lost(shirts) == 180_000
    assert await shirts.cost() == 69_091  # 20 at Rp70.000 and 2 at Rp60.000

    await count(shirts, 40)
    days = await shirts.ranking("gross-profit", "stock_losses")
    assert [day["amount"] for (day,) in days if day["amount"]] == [300_000, -300_000]


async def test_a_surplus_is_not_asked_about_once_all_lost_units_are_found(shirts, owner):
    await count(shirts, 15)
    await count(shirts, 20)

    assert await count_in_console(shirts, owner, 25) == []


async def test_a_stocktake_of_many_variants_outlasts_its_product(shirts, gateway_db, shop):
    counts = [{"sku": "M", "on_hand": 19}, {"sku": "L", "on_hand": 18}]
    body = {"variants": counts, "stock_reason": "stocktake"}
    storekeeper = await a_key(gateway_db, shop, "stock:write")
    assert (await shirts.ask("POST", "/products/bulk-update", body, storekeeper)).is_success

    await gateway_db.execute("DELETE FROM variants WHERE tenant_id = $1", shop.id)

    assert await lost(shirts) == 180_000


async def test_the_console_asks_and_records_an_answer_once(shirts, gateway_db, shop, owner):
    _, packer = await console_member(gateway_db, shop, "agent", preset="packing")
    assert await count_in_console(shirts, packer, 50) == []
    missing = await count_in_console(shirts, packer, 45)
    assert await lost(shirts) == 0

    answers = (shirts.http.post(LOSSES, data={"count": missing}, headers=packer) for _ in "12")
    assert [answer.status_code for answer in await asyncio.gather(*answers)] == [204, 204]
    assert await lost(shirts) == 300_000

    history = await text_of(shirts.http, f"/console/products/stock/{shirts.product['id']}", owner)
    assert "Lost or damaged: 5" in history
    assert "Record as" not in history

    found = await count_in_console(shirts, packer, 46)
    await shirts.http.post(LOSSES, data={"count": found}, headers=packer)
    assert await lost(shirts) == 240_000


async def test_only_a_count_can_be_recorded_as_lost(shirts, owner):
    await shirts.paid(M=2)
    sold = {"receipt_id": shirts.product["id"], f"units-{shirts.variant('M')}": 1}
    address = f"/console/products/stock/{shirts.product['id']}"
    assert (await shirts.http.post(f"{address}/sold", data=sold, headers=owner)).is_success
    await count(shirts, 16, "correction")
    assert (await text_of(shirts.http, address, owner)).count("Record as lost") == 1
    history = await shirts.must("GET", f"/products/{shirts.product['id']}/stock-movements")

    everything = [row["id"] for row in history["data"]]
    await shirts.http.post(LOSSES, data={"count": everything}, headers=owner)

    assert await shirts.total("gross-profit", "stock_losses") == (60_000,)


@pytest.mark.parametrize("in_console", [False, True])
async def test_a_lost_cod_parcel_ends_without_restocking(shirts, owner, in_console):
    await shirts.ships_for(12_000)
    order = await shirts.sent_cod(M=2)

    if in_console:
        address = f"/console/orders/{order['id']}/return"
        assert "Are lost or ruined" in await text_of(shirts.http, address, owner)
        await shirts.http.post(address, data={"restock": "false"}, headers=owner)
    else:
        await shirts.do(order, "return", restock=False)

    ended = await shirts.must("GET", f"/orders/{order['id']}")
    assert (ended["status"], ended["amount_due"]) == ("cancelled", idr(0))
    assert await shirts.stock("M") == (18, 0)
    assert await shirts.total("gross-profit", "lost_goods", "net_profit") == (120_000, -120_000)
    await text_of(shirts.http, f"/console/orders/{order['id']}", owner)


async def test_a_lost_parcel_keeps_a_deposit_and_what_a_return_restocked(shirts):
    order = await shirts.sent_cod(M=3)
    await shirts.pay(order, 50_000, "bank_transfer", allow_partial=True)
    await shirts.received(order, "M")

    await shirts.do(order, "return", restock=False, keep_deposit=True)

    assert await shirts.stock("M") == (18, 0)
    assert await shirts.total("gross-profit", "lost_goods", "net_profit") == (120_000, -70_000)
