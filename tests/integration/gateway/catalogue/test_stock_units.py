"""Fractions, packs and goods without a count on the stock pages and in the reports."""

import re

from commerce_agent.application.services.stock import StockService
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from tests.support.gateway.console import INDONESIAN, agree, field_errors, text_of
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import owner as owner
from tests.support.gateway.grocery import grocery as grocery
from tests.support.gateway.orders import orders_api as orders_api

BULK = "/console/products/bulk"
STOCK = "/console/products/stock"


async def test_the_sheet_shows_and_takes_whole_units(grocery, http, owner):
    eggs = grocery.product_ids["TELUR"]
    noodles = grocery.product_ids["PCS"]
    form = {
        "product": [str(eggs), str(noodles)],
        f"price-{eggs}": "30.000",
        f"stock-{noodles}": "45",
    }

    refused = await http.post(BULK, data=form | {f"stock-{eggs}": "1,3333"}, headers=owner)
    assert set(field_errors(refused)) == {f"stock-{eggs}"}
    await http.post(BULK, data=form | {f"stock-{eggs}": "1,5"}, headers=owner)

    listed = await text_of(http, "/console/products", owner | INDONESIAN)
    for text in ("Rp30.000/kg", "Stok 1,5 kg<", "Stok 45 pcs<", "Tandai habis hari ini"):
        assert text in listed
    assert 'placeholder="1,5"' in await text_of(http, BULK, owner | INDONESIAN)
    sheet = await text_of(http, f"/console/products/{noodles}/quick", owner)
    assert f"stock-{grocery.variant_ids['DUS']}" not in sheet
    assert "1 dus" in sheet


async def test_packs_and_pieces_are_received_into_one_count(grocery, http, owner):
    page = f"{STOCK}/{grocery.product_ids['PCS']}"
    carton = grocery.variant_ids["DUS"]
    piece = grocery.variant_ids["PCS"]
    form = {"receipt_id": str(new_id()), f"units-{carton}": "2", f"units-{piece}": "20"}
    costs = {f"cost-{carton}": "100.000", f"cost-{piece}": "3.000"}
    assert f"cost-{carton}" in await text_of(http, f"{page}/receive", owner)

    for _ in range(2):
        assert (await http.post(f"{page}/receive", data=form | costs, headers=owner)).is_success
    pieces = await grocery.variant("PCS")
    assert (pieces.on_hand, pieces.cost.amount) == (190, 2_600)

    sold = {"receipt_id": str(new_id()), f"units-{carton}": "4", f"units-{piece}": "31"}
    assert "only 190 pcs" in (await http.post(f"{page}/sold", data=sold, headers=owner)).text
    assert "4 dus in stock" in await text_of(http, f"{page}/sold", owner)


async def test_a_weight_is_received_at_the_cost_of_a_kilo(grocery, http, owner):
    page = f"{STOCK}/{grocery.product_ids['TELUR']}"
    field = f"units-{grocery.variant_ids['TELUR']}"
    form = {"receipt_id": str(new_id()), field: "2,5", "cost": "24.000"}

    await http.post(f"{page}/receive", data=form, headers=owner)

    history = await text_of(http, page, owner | INDONESIAN)
    for text in ("+2,5 kg", "Sisa 12,5 kg", "Rp24.000/kg"):
        assert text in history


async def test_the_shops_limit_counts_whole_units_and_no_packs(grocery):
    async def low():
        levels = await grocery.api.must("GET", "/stock?low=true")
        return [level["sku"] for level in levels["data"]]

    await grocery.api.must("PUT", "/stock/settings", {"low_stock_at": 5})
    await grocery.change("TELUR", on_hand=101)
    assert await low() == []

    await grocery.change("TELUR", on_hand=100)
    await grocery.change("PCS", on_hand=5, active=False)
    assert await low() == ["PCS", "TELUR"]


async def test_staff_mark_a_dish_sold_out_and_lift_it(grocery, http, agent):
    address = f"{STOCK}/{grocery.product_ids['SOTO']}/today?sold_out="

    for choice, sellable in (("1", 0), ("0", None)):
        assert address + choice in await text_of(http, "/console/products", agent)
        await http.post(address + choice, headers=agent)
        assert (await grocery.variant("SOTO")).sellable == sellable


async def test_counting_is_switched_for_the_shop_or_for_ticked_products(
    grocery, http, owner, agent
):
    await grocery.change("TELUR", stock_mode="made_to_order")
    answer = {"counts_stock": "False", "for_existing": "true"}

    await agree(http, f"{STOCK}/counting", answer, owner)

    assert await StockService(grocery.uow, utc_now).counts_stock(grocery.id) is False
    modes = [(await grocery.variant(sku)).stock_mode for sku in ("DUS", "PCS", "TELUR")]
    assert modes == ["not_counted", "not_counted", "made_to_order"]

    form = {"product": str(grocery.product_ids["PCS"]), "stock_mode": "counted", "stock": "120"}
    assert (await http.post(BULK, data=form, headers=agent)).status_code == 403
    await agree(http, BULK, form, owner)
    assert (await grocery.variant("DUS")).sellable == 3


async def test_reports_rank_and_show_whole_units(grocery, http, owner):
    api = grocery.api
    await grocery.change("TELUR", attributes={"Jenis": "Negeri"})
    order = await grocery.place(grocery.sale(TELUR=35, SOTO=2))
    item = {"line_id": str(grocery.variant_ids["TELUR"]), "quantity": 5, "reason": "other"}
    returned = await api.must("POST", "/returns", {"order_id": str(order.id), "items": [item]})
    for step in ("approve", "receive"):
        await api.must("POST", f"/returns/{returned['id']}/{step}", {})

    async def rows(report):
        return (await api.must("GET", f"/reports/{report}"))["data"]

    soto, eggs = await rows("top-products")
    assert soto.keys() == {"product_id", "name", "units", "sales"}
    assert (eggs["units"], eggs["exact_units"], eggs["unit"]) == (2, 1.5, "kg")
    assert (await rows("top-axis-values"))[0]["exact_units"] == 1.5
    assert (await rows("returned-products"))[0]["exact_units_sold"] == 1.75
    assert (await rows("return-reasons"))[0]["exact_units"] == 0.25
    assert "Telur,1.5,42000,kg" in (await api.ask("GET", "/reports/top-products?format=csv")).text
    more = await text_of(http, "/console/reports/more", owner)
    assert "0.25 kg" in more
    assert "1.75 kg sold" in more
    assert "1.5 kg sold" in await text_of(http, "/console/home", owner)


async def test_a_top_product_names_each_unit_in_which_it_was_sold(grocery, http, owner):
    await grocery.place(grocery.sale(PCS=3))
    [row] = (await grocery.api.must("GET", "/reports/top-products"))["data"]
    assert (row["units"], row["unit"], "by_unit" in row) == (3, "pcs", False)

    await grocery.place(grocery.sale(DUS=2))
    [row] = (await grocery.api.must("GET", "/reports/top-products"))["data"]
    assert (row["units"], "unit" in row) == (5, False)
    assert row["by_unit"] == [{"unit": "dus", "quantity": 2}, {"unit": "pcs", "quantity": 3}]
    for page in ("/console/home", "/console/reports/more"):
        assert "2 dus + 3 pcs" in await text_of(http, page, owner), page


async def test_the_sheet_warns_of_a_newer_price_beside_numbers_with_decimals(grocery, http, owner):
    eggs = grocery.product_ids["TELUR"]
    price = f"price-{grocery.variant_ids['TELUR']}"
    form = {"product": str(eggs)}
    with_decimals = {"amount": 1_363, "exact_amount": 1362.5}
    await grocery.change("TELUR", price=with_decimals, exact_on_hand=24.76)
    [shown] = re.findall(r'name="shown" value="(.*?)"', await text_of(http, BULK, owner))
    assert ":1362.5:24.76" in shown
    await grocery.change("TELUR", price=1_450)

    asked = await http.post(BULK, data=form | {"shown": shown, price: "28.000"}, headers=owner)

    assert "has changed to Rp29.000/kg" in asked.json()["detail"]
