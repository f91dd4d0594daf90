"""What a replacement costs, and what correcting or exchanging it again costs."""

from datetime import timedelta
from uuid import UUID

import pytest

from shared.kernel.clock import utc_now
from tests.support.gateway.app import a_member, is_problem
from tests.support.gateway.console import opened_dialogs
from tests.support.gateway.returns import idr

CAPPED = {"percent_off": 50, "max_discount": idr(50_000)}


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


def sale(price):
    return {"sale": {"price": idr(price), "last_day": str(utc_now().date() + timedelta(days=7))}}


async def change(dresses, size, fields):
    path = f"/products/{dresses.product['id']}/variants/{dresses.variant(size)}"
    await dresses.must("PATCH", path, fields)


async def another(dresses, price, **more):
    """Add a product, and return its ids."""
    variants = [{"sku": "KBY", "price": idr(price), "stock": 20} | more]
    made = await dresses.must("POST", "/products", {"name": "Kebaya", "variants": variants})
    return {"product_id": made["id"], "variant_id": made["variants"][0]["id"]}


async def asked_for(dresses, order, item, units=1):
    body = dresses.request_of(order, "M", quantity=units)
    body["items"][0] |= {f"wanted_{key}": value for key, value in item.items()}
    return await dresses.must("POST", "/returns", body)


async def price_for(dresses, order, item, units=1):
    return (await dresses.step(await asked_for(dresses, order, item, units), "quote"))["price"]


async def exchanged(dresses, asked, **terms):
    await dresses.step(asked, "approve", **terms)
    return await replaced(dresses, await dresses.step(asked, "receive"))


async def corrected(dresses, order, *items):
    done = await dresses.must("POST", f"/orders/{order['id']}/corrections", {"items": items})
    return done["order"]["total"]["amount"]


async def forget_terms(db, order):
    await db.execute("UPDATE orders SET terms = NULL WHERE id = $1", UUID(order["id"]))


async def logged(db, shop):
    query = "SELECT data FROM audit_log WHERE tenant_id = $1 AND action = 'order_discount.updated'"
    return [row[0] for row in await db.fetch(query, shop.id)]


@pytest.mark.parametrize(
    ("has_terms", "then", "voucher", "since", "price"),
    [
        (True, {"M": 200_000, "L": 50_000}, {"percent_off": 50}, {}, 25_000),
        (False, {"M": 200_000, "L": 50_000}, {"amount_off": idr(20_000)}, {}, 45_000),
        (True, {"M": 100_000, "L": 120_000}, {}, {"M": 50_000}, 120_000),
        (True, {"M": 100_000, "L": 120_000}, {"percent_off": 10}, {"M": 120_000}, 90_000),
        (False, {"M": 100_000, "L": 120_000}, {"percent_off": 10}, {"M": 120_000}, 90_000),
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
    assert replacement["due_date"]["starts_at"] > replacement["confirmed_at"]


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
    path = f"/orders/{replacement['id']}"
    one = {"line_id": dresses.variant("L"), "quantity": 1}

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


@pytest.mark.parametrize(
    ("voucher", "staff_price", "paid"),
    [(CAPPED, None, 50_000), ({}, 1_000, 1_000)],
)
async def test_what_a_replacement_keeps_covers_only_the_exchanged_units(
    dresses, voucher, staff_price, paid
):
    await set_prices(dresses, M=100_000, L=100_000, S=50_000, XL=120_000)
    asked = await dresses.request(await shipped(dresses, **voucher), "M", "L")
    prices = {dresses.variant("M"): staff_price} if staff_price else {}
    new = await exchanged(dresses, asked, unit_prices=prices)
    line = {"line_id": dresses.variant("L")}
    added = await another(dresses, 2_000_000)

    def swap(old, size):
        return {"line_id": dresses.variant(old), "variant_id": dresses.variant(size)}

    assert await corrected(dresses, new, line | {"quantity": 20}) == paid + 1_900_000
    assert await corrected(dresses, new, line | {"quantity": 1}) == paid
    assert await corrected(dresses, new, swap("L", "S")) == paid // 2
    assert await corrected(dresses, new, swap("S", "XL")) == paid + 20_000
    assert await corrected(dresses, new, added | {"quantity": 1}) == paid + 2_020_000


@pytest.mark.parametrize(
    ("bought", "units", "voucher", "price"),
    [
        (20_000, 1, {"amount_off": idr(20_000)}, 1_980_000),
        (60_000, 1, CAPPED, 1_950_000),
        (40_000, 2, CAPPED, 1_975_000),
        (33_333, 1, {"percent_off": 15}, 1_700_000),
    ],
)
async def test_a_discount_grows_only_as_far_as_it_would_on_the_order(
    dresses, bought, units, voucher, price
):
    await set_prices(dresses, M=bought)
    order = await shipped(dresses, units, **voucher)
    wanted = await another(dresses, 2_000_000)

    assert await price_for(dresses, order, wanted) == price


@pytest.mark.parametrize(
    ("voucher", "units", "price"),
    [(CAPPED, 1, 950_000), ({"percent_off": 20}, 2, 1_980_000)],
)
async def test_a_second_exchange_keeps_the_limits(dresses, voucher, units, price):
    await set_prices(dresses, M=100_000, L=100_000, XL=1_000_000)
    new = await exchanged(
        dresses, await dresses.request(await shipped(dresses, **voucher), "M", "L")
    )
    if units > 1:
        await corrected(dresses, new, {"line_id": dresses.variant("L"), "quantity": units})
        rest = {"method": "cash", "amount": idr(100_000)}
        await dresses.must("POST", f"/orders/{new['id']}/record-payment", rest)
    await dresses.must("POST", f"/orders/{new['id']}/ship", {})

    assert await price_of(dresses, new, "L", "XL", quantity=units) == price


@pytest.mark.parametrize(
    ("lower", "units", "listed", "more", "price"),
    [(sale(40_000), 1, 100_000, {}, 100_000), ({"sale": None}, 1, 110_000, sale(60_000), 60_000)],
)
async def test_another_product_has_todays_price(dresses, lower, units, listed, more, price):
    await set_prices(dresses, M=100_000)
    await change(dresses, "M", lower)
    order = await shipped(dresses, units)

    assert await price_for(dresses, order, await another(dresses, listed, **more), units) == price


async def test_another_products_quantity_price_follows_a_correction(dresses):
    await set_prices(dresses, M=100_000)
    order = await shipped(dresses, 12)
    wanted = await another(dresses, 60_000)
    path = "/products/{product_id}/variants/{variant_id}".format(**wanted)
    await dresses.must(
        "PATCH", path, {"quantity_prices": [{"min_quantity": 12, "price": idr(50_000)}]}
    )

    new = await exchanged(dresses, await asked_for(dresses, order, wanted, 12))

    assert new["total"] == idr(600_000)
    assert await corrected(dresses, new, {"line_id": wanted["variant_id"], "quantity": 1}) == 60_000


async def test_a_reseller_has_her_price_for_another_product(dresses):
    made = await dresses.must("POST", "/price-lists", {"name": "Reseller", "percent_off": 40})
    path = f"/customers/{dresses.customer}/price-list"
    await dresses.must("PUT", path, {"price_list_id": made["id"]})
    order = await shipped(dresses)

    assert await price_for(dresses, order, await another(dresses, 120_000)) == 72_000


async def test_another_product_at_the_same_price_is_even_with_tax(dresses):
    await dresses.must("PUT", "/tax", {"name": "PPN", "percent": 11})
    await set_prices(dresses, M=33_333)
    order = await shipped(dresses, 3, amount_off=idr(10_001))

    quote = await dresses.step(
        await asked_for(dresses, order, await another(dresses, 33_333)), "quote"
    )

    assert quote["price"] == quote["credit"]


@pytest.mark.parametrize(
    ("has_ended", "has_terms", "price"),
    [(True, True, 60_000), (False, False, 100_000)],
)
async def test_a_size_that_was_on_sale_is_no_even_swap(
    dresses, gateway_db, has_ended, has_terms, price
):
    await set_prices(dresses, M=100_000, L=100_000)
    await change(dresses, "L", sale(60_000))
    order = await shipped(dresses)
    if has_ended:
        await change(dresses, "L", {"sale": None})
    if not has_terms:
        await forget_terms(gateway_db, order)

    assert await price_of(dresses, order) == price


async def test_a_replacements_shipping_fee_needs_no_right(dresses, gateway_db, shop):
    asked = await dresses.request(await shipped(dresses), "M", "L")
    _, staff = await a_member(gateway_db, shop, "agent")

    done = await dresses.ask(
        "POST", f"/returns/{asked['id']}/approve", {"shipping_fee": 9_000}, staff
    )

    assert done.json()["amounts"]["due"] == 9_000


async def test_an_exchange_keeps_its_shipping_fee_when_its_refund_is_reversed(dresses):
    await set_prices(dresses, M=100_000, L=100_000)
    order = await shipped(dresses)
    asked = await dresses.request(order, "M", "L")
    approved = await dresses.step(asked, "approve", shipping_fee=15_000)
    await dresses.step(asked, "receive")
    for _ in range(2):
        await dresses.step(asked, "refund")
        assert (await dresses.reverse_refund(order)).is_success
        reopened = await dresses.must("GET", f"/returns/{asked['id']}")
        assert reopened["amounts"] == approved["amounts"]

    assert (await replaced(dresses, asked))["total"] == idr(115_000)


@pytest.mark.parametrize(
    ("sale_ends", "voucher", "price"),
    [(False, {}, 80_000), (True, {}, 80_000), (True, {"percent_off": 50}, 40_000)],
)
async def test_a_replacement_corrected_to_a_size_on_sale_costs_as_a_direct_exchange(
    dresses, voucher, price, sale_ends
):
    await set_prices(dresses, M=100_000)
    sizes = [{"sku": size, "name": size, "price": idr(100_000), "stock": 5} for size in "ML"]
    sizes[1] |= sale(80_000)
    kebaya = await dresses.must("POST", "/products", {"name": "Kebaya", "variants": sizes})
    regular, on_sale = (
        {"product_id": kebaya["id"], "variant_id": variant["id"]} for variant in kebaya["variants"]
    )
    order = await shipped(dresses, 2, **voucher)
    assert await price_for(dresses, order, on_sale) == price
    approved = await dresses.step(await asked_for(dresses, order, regular), "approve")
    if sale_ends:
        path = "/products/{product_id}/variants/{variant_id}".format(**on_sale)
        await dresses.must("PATCH", path, {"sale": None, "price": idr(130_000)})
    new = await replaced(dresses, await dresses.step(approved, "receive"))

    there = {"line_id": regular["variant_id"], "variant_id": on_sale["variant_id"]}
    back = {"line_id": on_sale["variant_id"], "variant_id": regular["variant_id"]}
    assert await corrected(dresses, new, there) == price
    assert await corrected(dresses, new, back) == new["total"]["amount"]
