"""A line with its own name and price, together with the rest of an order's life."""

from uuid import UUID

import pytest

from tests.support.gateway.console import HOSTILE
from tests.support.gateway.corrections import charges, lines, rupiah
from tests.support.gateway.packing import ADDRESS

M = "GAMIS-M"
EMBROIDERY = {"name": "Bordir nama Siti", "unit_price": rupiah(25_000), "quantity": 2}
PARCEL = {"method": "shipping", "address": ADDRESS, "recipient_phone": "081234567890"}
ZONE = {"name": "Bandung", "area": {"cities": ["Bandung"]}, "fee": 12_000, "fee_per_kg": 4_000}


async def a_customer(clothes):
    return (await clothes.must("POST", "/customers", {"name": "Sari"}))["id"]


async def place(clothes, *skus, custom=EMBROIDERY, method="bank_transfer", **more):
    body = {"customer_id": await a_customer(clothes), "delivery": PARCEL, "payment_method": method}
    body |= {"items": [clothes.item(each) for each in skus], "custom_items": [custom]}
    return await clothes.must("POST", "/orders/place", body | more)


def total(order):
    return order["total"]["amount"]


async def test_it_counts_for_a_voucher_tax_and_the_deposit(clothes):
    await clothes.must("PUT", "/tax", {"name": "PPN", "percent": 10})
    await clothes.must("PUT", "/deposit-settings", {"rule": {"percent": 50}})
    await clothes.must("POST", "/vouchers", {"code": "SEMUA", "percent_off": 20})
    only = {"code": "GAMIS", "percent_off": 20, "product_ids": [clothes.item(M)["product_id"]]}
    await clothes.must("POST", "/vouchers", only)

    order = await place(clothes, M, voucher_code="SEMUA")

    assert lines(order) == [(M, 1, 100_000), ("", 2, 25_000)]
    assert [each["is_custom"] for each in order["lines"]] == [False, True]
    assert charges(order) == {"discount": -30_000, "tax": 12_000}
    assert order["deposit"] == rupiah(66_000)
    assert charges(await place(clothes, M, voucher_code="GAMIS"))["discount"] == -20_000
    copy = await clothes.must("POST", f"/orders/{order['id']}/change", {})
    assert copy["lines"] == order["lines"]


async def test_it_has_a_weight_only_in_a_parcel_without_products(clothes):
    await clothes.must("PUT", "/delivery-rules", {"zones": [ZONE], "default_grams": 1000})
    await clothes.must("PUT", "/payment-methods", {"methods": ["cod"], "cod": {"percent": 2}})

    beside = await place(clothes, M, method="cod")
    alone = await place(clothes, method="cod")

    assert charges(beside) == {"shipping": 12_000, "payment_fee": 3_240}
    assert charges(alone) == {"shipping": 16_000, "payment_fee": 1_320}
    picks = (await clothes.must("GET", "/shipments/pick-list"))["data"]
    assert {each["name"]: each["quantity"] for each in picks} == {
        "Bordir nama Siti": 4,
        "Gamis M": 1,
    }
    await clothes.must("POST", f"/orders/{alone['id']}/ship", {})


async def test_staff_add_change_and_remove_one_in_a_resellers_basket(clothes):
    customer = await a_customer(clothes)
    resellers = await clothes.must("POST", "/price-lists", {"name": "Agen", "percent_off": 10})
    await clothes.must(
        "PUT", f"/customers/{customer}/price-list", {"price_list_id": resellers["id"]}
    )
    url = f"/orders/{(await clothes.must('POST', '/orders', {'customer_id': customer}))['id']}"
    await clothes.must("POST", f"{url}/items", clothes.item(M))
    await clothes.must("POST", f"{url}/custom-items", EMBROIDERY)
    order = await clothes.must("POST", f"{url}/custom-items", EMBROIDERY)
    assert lines(order) == [(M, 1, 90_000), ("", 4, 25_000)], "the price list lowered a custom line"

    product, custom = (f"{url}/items/{each['id']}" for each in order["lines"])
    cheaper = {"quantity": 1, "unit_price": rupiah(5_000)}
    assert (await clothes.ask("PUT", product, cheaper)).json()["code"] == "bad_order"
    line = (await clothes.must("PUT", custom, cheaper))["lines"][1]
    assert (line["name"], line["amount"]) == ("Bordir nama Siti", rupiah(5_000))
    order = await clothes.must("PUT", f"{url}/items/{line['id']}", {"quantity": 0})
    assert lines(order) == [(M, 1, 90_000)]


@pytest.mark.parametrize("has_terms", [True, False])
async def test_a_correction_adds_changes_and_removes_one(clothes, has_terms):
    await clothes.must("PUT", "/tax", {"name": "PPN", "percent": 10})
    order = await clothes.pay(await place(clothes, M))
    if not has_terms:
        await clothes.db.execute("UPDATE orders SET terms = NULL WHERE id = $1", UUID(order["id"]))

    async def corrected(before, **change):
        change["line_id"] = before["lines"][1]["id"]
        return (await clothes.correct(order, change))["order"]

    dearer = await corrected(order, unit_price=rupiah(40_000))
    assert (total(dearer), dearer["amount_due"]) == (198_000, rupiah(33_000))
    assert total(await corrected(dearer, quantity=0)) == 110_000
    undone = (await clothes.correct(order, EMBROIDERY))["order"]
    assert (undone["lines"], total(undone)) == (order["lines"], 165_000)
    assert await clothes.stock(M) == [(49, 0)]


async def test_bad_items_are_refused(clothes):
    order = await place(clothes)
    own = {"line_id": order["lines"][0]["id"]}
    dollars = {"unit_price": {"amount": 5, "currency": "USD"}}
    for change, code in (
        ({"name": "Bordir"}, "bad_order"),
        ({"unit_price": rupiah(1)}, "bad_order"),
        (clothes.item(M) | {"unit_price": rupiah(1)}, "bad_order"),
        (own | {"note": "merah"}, "bad_order"),
        (own | {"unit_price": rupiah(-1)}, "validation_failed"),
        (own | dollars, "currency_mismatch"),
        (own | {"quantity": 10_001}, "bad_quantity"),
    ):
        assert (await clothes.refusal(order, change))["code"] == code, change
    empty = {"customer_id": order["customer_id"], "delivery": PARCEL}
    assert (await clothes.ask("POST", "/orders/place", empty)).status_code == 422


async def test_it_is_refunded_returned_and_erased_and_is_in_no_ranking(http, clothes, owner):
    order = await clothes.pay(await place(clothes, M, custom=EMBROIDERY | {"quantity": 3}))
    one = {"line_id": order["lines"][1]["id"], "quantity": 1}
    await clothes.refund(order, items=[one])
    await clothes.must("POST", f"/orders/{order['id']}/ship", {})
    await clothes.must("POST", f"/orders/{order['id']}/deliver")
    item = one | {"reason": "too_small"}
    swap = {"order_id": order["id"], "items": [item | {"wanted_variant_id": one["line_id"]}]}
    assert "cannot be exchanged" in (await clothes.ask("POST", "/returns", swap)).text
    back = await clothes.must("POST", "/returns", {"order_id": order["id"], "items": [item]})
    for step in ("approve", "receive", "refund"):
        await clothes.must("POST", f"/returns/{back['id']}/{step}", {})

    refunds = (await clothes.order(order))["refunds"]["done"]
    assert [each["amount"] for each in refunds] == [25_000, 25_000]
    for report, count in (("top-products", 1), ("return-reasons", 1), ("returned-variants", 0)):
        assert len((await clothes.must("GET", f"/reports/{report}"))["data"]) == count
    profit = (await clothes.must("GET", "/reports/gross-profit"))["total"]
    assert profit["sales_without_cost"] == rupiah(100_000)  # only the catalogue's item
    url = f"/console/orders/{order['id']}"
    for page in (url, f"{url}/receipt", f"{url}/packing-slip", f"/console/returns/{back['id']}"):
        assert "Bordir nama Siti" in (await http.get(page, headers=owner)).text, page

    erase = f"/console/customers/{order['customer_id']}/erase"
    assert (await http.post(erase, data={"confirmed": "true"}, headers=owner)).is_success
    assert [each["name"] for each in (await clothes.order(order))["lines"]] == ["Gamis M", "-"]
    assert "Siti" not in (await clothes.ask("GET", f"/returns/{back['id']}")).text


async def test_the_console_shows_its_name_as_text_and_a_request_for_more(http, clothes, agent):
    order = await clothes.pay(await place(clothes, custom=EMBROIDERY | {"name": HOSTILE}))
    await clothes.asks(order, {"line_id": order["lines"][0]["id"], "quantity": 3})
    url = f"/console/orders/{order['id']}"

    page, form = [(await http.get(each, headers=agent)).text for each in (url, f"{url}/correct")]

    assert ("3 × " in page, "Rp75.000" in form, HOSTILE in page + form) == (True, True, False)
