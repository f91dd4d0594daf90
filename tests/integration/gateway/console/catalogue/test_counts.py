"""A stock count includes the units that orders hold, wherever it is typed."""

import re

import pytest

from tests.support.gateway.console import field_errors, text_of
from tests.support.gateway.shirt_shop import shirts as shirts

BULK = "/console/products/bulk"


async def count(shirts, member, units, **more):
    form = {"product": shirts.product["id"], f"stock-{shirts.variant('M')}": units}
    return await shirts.http.post(BULK, data=form | more, headers=member)


async def test_a_count_includes_unpaid_and_paid_orders_until_they_ship(shirts, owner):
    await shirts.placed(M=5)
    paid = await shirts.paid(M=3)
    await shirts.do(await shirts.paid(M=2), "prepare")
    product = f"/console/products/{shirts.product['id']}"
    axes = [{"name": "Ukuran", "values": ["M", "L"]}]
    await shirts.must("PATCH", f"/products/{shirts.product['id']}", {"axes": axes})
    for url in (f"{product}/quick", BULK, f"{product}/grid"):
        sheet = await text_of(shirts.http, url, owner)
        assert sheet.count('data-current="20"') == 2, url
        assert "10 held for orders, 10 for sale" in sheet, url

    assert (await count(shirts, owner, 20)).is_success
    assert await shirts.stock("M") == (15, 5)

    await shirts.do(paid, "ship")
    assert "M: 1 lost or damaged" in (await count(shirts, owner, 16)).text
    assert await shirts.stock("M") == (14, 5)


async def test_a_sheet_asks_before_it_replaces_a_newer_stock_or_price(shirts, owner):
    [shown] = re.findall(r'name="shown" value="(.*?)"', await text_of(shirts.http, BULK, owner))
    price = f"price-{shirts.variant('M')}"
    stored = shirts.product["variants"][0]["price"]["amount"]
    assert (await count(shirts, owner, 30, shown=shown, **{price: stored + 1000})).is_success

    mine = {"shown": shown, price: stored + 2000}
    question = (await count(shirts, owner, 21, **mine)).json()["detail"]

    assert "M has changed from 20 to 30 meanwhile. Saving makes it 21." in question
    assert "M has changed to Rp" in question
    assert await shirts.stock("M") == (30, 0)
    assert (await count(shirts, owner, 21, agreed=question, **mine)).is_success
    assert await shirts.stock("M") == (21, 0)
    other = {f"stock-{shirts.variant('L')}": 25}
    assert (await count(shirts, owner, "", shown=shown, **other)).is_success


@pytest.mark.parametrize("place", ["bulk", "grid"])
async def test_a_count_for_all_variants_invents_nothing(shirts, owner, place):
    await shirts.placed(M=5)
    await shirts.paid(L=3)
    grid = f"/console/products/{shirts.product['id']}/grid/upload"
    form = {"product": shirts.product["id"], "axis-0": "Ukuran", "values-0": "M, L", "stock": 18}
    if place == "bulk":
        form["agreed"] = "Variants that would change: 2.\nIs that right?"

    saved = await shirts.http.post(BULK if place == "bulk" else grid, data=form, headers=owner)

    assert saved.is_success, saved.text
    assert [await shirts.stock(size) for size in "ML"] == [(18, 5), (15, 0)]


async def test_a_count_below_what_orders_hold_asks_and_then_sells_out(shirts, owner):
    await shirts.placed(M=5)
    await shirts.paid(M=3)

    question = field_errors(await count(shirts, owner, 6))["agreed"]
    assert "You counted 6 of Kemeja M, but orders hold 8." in question
    assert await shirts.stock("M") == (17, 5)

    assert (await count(shirts, owner, 6, agreed=question)).is_success
    assert await shirts.stock("M") == (5, 5)


async def test_marking_sold_out_keeps_what_orders_hold_and_loses_nothing(shirts, owner):
    await shirts.placed(M=5)
    sheet = await text_of(shirts.http, f"/console/products/{shirts.product['id']}/quick", owner)
    assert re.findall(r'data-sells-out="(\d+)"', sheet) == ["5", "0"]

    assert (await count(shirts, owner, 5)).status_code == 204
    assert await shirts.stock("M") == (5, 5)
