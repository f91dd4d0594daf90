"""What a replacement costs, and what correcting or exchanging it again costs."""

from uuid import UUID

import pytest

from tests.support.gateway.app import a_member, is_problem
from tests.support.gateway.console import opened_dialogs
from tests.support.gateway.returns import idr


async def set_prices(dresses, **prices):
    for size, price in prices.items():
        path = f"/products/{dresses.product['id']}/variants/{dresses.variant(size)}"
        await dresses.must("PATCH", path, {"price": idr(price), "on_hand": 20})


async def shipped(dresses, units=1, **voucher):
    item = {"product_id": dresses.product["id"], "variant_id": dresses.variant("M")}
    new = {"customer_id": dresses.customer, "items": [item | {"quantity": units}]}
    new["delivery"] = {"method": "shipping", "address": "Jl. Melati 5, Bandung"}
    if voucher:
        await dresses.must("POST", "/vouchers", {"code": "HEMAT"} | voucher)
        new["voucher_code"] = "HEMAT"
    order = await dresses.must("POST", "/orders/place", new)
    money = {"method": "cash", "amount": order["total"]}
    await dresses.must("POST", f"/orders/{order['id']}/record-payment", money)
    return await dresses.must("POST", f"/orders/{order['id']}/ship", {})


async def price_of(dresses, order, size="M", wanted="L", **more):
    return (await dresses.step(await dresses.request(order, size, wanted, **more), "quote"))[
        "price"
    ]


async def replaced(dresses, received):
    done = await dresses.step(received, "replace")
    return await dresses.must("GET", f"/orders/{done['replacement_id']}")


async def forget_terms(db, order):
    await db.execute("UPDATE orders SET terms = NULL WHERE id = $1", UUID(order["id"]))


async def logged(db, shop):
    query = "SELECT data FROM audit_log WHERE tenant_id = $1 AND action = 'order_discount.updated'"
    return [row[0] for row in await db.fetch(query, shop.id)]


@pytest.mark.parametrize("has_terms", [True, False])
@pytest.mark.parametrize(
    ("then", "voucher", "since", "price"),
    [
        ({"M": 200_000, "L": 50_000}, {"percent_off": 50}, {}, 25_000),
        ({"M": 200_000, "L": 50_000}, {"amount_off": idr(20_000)}, {}, 45_000),
        ({"M": 100_000, "L": 120_000}, {}, {"M": 50_000}, 120_000),
        ({"M": 100_000, "L": 120_000}, {}, {"M": 150_000}, 120_000),
        ({"M": 100_000, "L": 120_000}, {"percent_off": 10}, {"M": 120_000}, 90_000),
    ],
)
async def test_a_variant_costs_its_price_less_the_orders_percentage(
    dresses, gateway_db, then, voucher, since, price, has_terms
):
    await set_prices(dresses, **then)
    order = await shipped(dresses, **voucher)
    await set_prices(dresses, **since)
    if not has_terms:
        await forget_terms(gateway_db, order)

    assert await price_of(dresses, order) == price


async def test_a_reseller_keeps_the_price_list_of_then(dresses):
    await set_prices(dresses, M=250_000, L=90_000)
    made = await dresses.must("POST", "/price-lists", {"name": "Reseller", "percent_off": 40})
    path = f"/customers/{dresses.customer}/price-list"
    await dresses.must("PUT", path, {"price_list_id": made["id"]})
    order = await shipped(dresses)
    await dresses.must("PUT", path, {"price_list_id": None})

    assert await price_of(dresses, order) == 54_000


async def test_another_product_has_its_lead_time_and_no_voucher_that_excludes_it(dresses):
    variants = [{"sku": "KBY", "price": idr(189_000), "stock": 3}]
    new = {"name": "Kebaya", "lead_days": 14, "variants": variants}
    kebaya = await dresses.must("POST", "/products", new)
    order = await shipped(dresses, percent_off=50, product_ids=[dresses.product["id"]])
    body = dresses.request_of(order, "M", wanted_product_id=kebaya["id"])
    body["items"][0]["wanted_variant_id"] = kebaya["variants"][0]["id"]
    approved = await dresses.step(await dresses.must("POST", "/returns", body), "approve")

    replacement = await replaced(dresses, await dresses.step(approved, "receive"))

    assert replacement["total"] == idr(189_000)
    assert replacement["ready_on"] > replacement["confirmed_at"]


async def test_an_even_swap_gets_no_new_tax_and_no_entry_in_the_audit_log(
    dresses, gateway_db, shop
):
    order = await shipped(dresses)
    await dresses.must("PUT", "/tax", {"name": "PPN", "percent": 11})

    replacement = await replaced(dresses, await dresses.received(order, "M", "L"))

    assert (replacement["total"], replacement["charges"]) == (idr(189_000), [])
    assert await logged(gateway_db, shop) == []


async def test_a_replacement_keeps_its_percentage_when_corrected_and_exchanged_again(dresses):
    await set_prices(dresses, M=100_000, L=100_000, S=50_000)
    order = await shipped(dresses, 4, percent_off=20)
    replacement = await replaced(dresses, await dresses.received(order, "M", "L", quantity=4))
    path, one = f"/orders/{replacement['id']}", {"line_id": dresses.variant("L"), "quantity": 1}

    done = await dresses.must("POST", f"{path}/corrections", {"items": [one]})
    await dresses.must("POST", f"{path}/ship", {})

    assert done["order"]["total"] == idr(80_000)
    assert await price_of(dresses, replacement, "L", "S") == 40_000


async def test_a_price_that_an_earlier_release_approved_stays(dresses, gateway_db):
    order = await shipped(dresses, percent_off=50)
    received = await dresses.received(order, "M", "XL")
    await forget_terms(gateway_db, order)
    fixed = "UPDATE returns SET amounts = jsonb_set(amounts, '{price}', '104500') WHERE id = $1"
    await gateway_db.execute(fixed, UUID(received["id"]))

    assert (await replaced(dresses, received))["total"] == idr(104_500)


async def test_staff_with_the_discount_right_set_another_price(dresses, gateway_db, shop):
    await dresses.must("PUT", "/tax", {"name": "PPN", "percent": 10})
    asked = await dresses.request(await shipped(dresses, percent_off=50), "M", "XL")
    terms = {"unit_prices": {dresses.variant("M"): 70_000}}
    _, staff = await a_member(gateway_db, shop, "agent")

    for step in ("quote", "approve"):
        refused = await dresses.ask("POST", f"/returns/{asked['id']}/{step}", terms, staff)
        is_problem(refused, 403, "right_missing")
    no_item = terms | {"wanted": {dresses.variant("M"): None}}
    is_problem(
        await dresses.ask("POST", f"/returns/{asked['id']}/approve", no_item), 422, "bad_return"
    )
    assert (await dresses.step(asked, "quote", **terms))["price"] == 77_000
    await dresses.step(asked, "approve", **terms)

    assert (await replaced(dresses, await dresses.step(asked, "receive")))["total"] == idr(77_000)
    [entry] = await logged(gateway_db, shop)
    assert "70000" in str(entry)


async def test_the_approval_form_takes_a_price_only_with_the_right(http, dresses, agent, owner):
    asked = await dresses.request(await shipped(dresses), "M", "XL")
    page = f"/console/returns/{asked['id']}"
    form = {"line": dresses.variant("M"), "wanted": dresses.variant("XL"), "unit_price": "150.000"}

    assert "unit_price" not in await opened_dialogs(http, page, agent)
    assert "unit_price" in await opened_dialogs(http, page, owner)
    assert (await http.post(f"{page}/approve", data=form, headers=agent)).status_code == 403
    await http.post(f"{page}/approve", data=form, headers=owner)

    assert (await dresses.must("GET", f"/returns/{asked['id']}"))["amounts"]["price"] == 150_000
