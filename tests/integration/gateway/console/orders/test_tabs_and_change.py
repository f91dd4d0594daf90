"""The counter's tabs, change, tiles and toppings."""

import re

import pytest
from playwright.async_api import expect

from commerce_agent.domain.value_objects.ids import WALK_IN
from tests.support.bank.codes import fixed_codes as fixed_codes
from tests.support.console import page_problems
from tests.support.counter import NEW, a_form, phone_of, placed, receipts, stock, tap
from tests.support.gateway.app import is_problem
from tests.support.gateway.console import console_member, field_errors, text_of
from tests.support.gateway.orders import HOME, SELLING
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.payments import ACCOUNT

TRANSFERS = {"methods": ["bank_transfer"], "bank_accounts": [ACCOUNT], "unique_amount": True}


async def a_dish(orders_api, name, category, **fields):
    price = {"amount": 13_000, "currency": "IDR"}
    variant = {"sku": name.replace(" ", "-"), "price": price, "stock": 5}
    body = {"name": name, "category": category, "variants": [variant]} | fields
    dish = await orders_api.must("POST", "/products", body)
    return {"product": dish["id"], "variant": dish["variants"][0]["id"]}


@pytest.mark.quick
async def test_a_sale_on_a_tab_is_handed_over_owed_and_silent(orders_api, owner, gateway_db, shop):
    await orders_api.must("PUT", "/payment-methods", TRANSFERS)
    hidden = {"payment_method": "bank_transfer", "deposit": "50%", "send_link": "true"}
    on_tab = {"customer": orders_api.customer, "paid_now": "tab"} | hidden

    for _ in range(SELLING["most_holds"] + 1):
        sale = await placed(orders_api, owner, **on_tab)
    await placed(orders_api, owner, order_id=sale["id"], **on_tab)

    assert sale["is_silent"]
    assert sale["due_date"] is not None
    assert (sale["fulfilment_status"], sale["amount_due"]["amount"]) == ("delivered", 66_000)
    assert (await stock(orders_api), await receipts(gateway_db, shop)) == ((7, 0), [])
    balance = f"/console/customers/{orders_api.customer}/balance"
    assert "Rp198.000" in await text_of(orders_api.http, balance, owner)
    assert sale["number"] in await text_of(orders_api.http, "/console/orders?tab=unpaid", owner)


@pytest.mark.quick
async def test_a_tab_needs_a_name_and_the_right_to_give_credit(
    http, orders_api, owner, gateway_db, shop
):
    _, cashier = await console_member(gateway_db, shop, "agent", preset="cashier")
    form = a_form(orders_api, paid_now="tab")

    nameless = await http.post(NEW, data=form, headers=owner)
    refused = await http.post(NEW, data=form | {"customer": orders_api.customer}, headers=cashier)

    assert "paid_now" in field_errors(nameless)
    assert refused.status_code == 403
    assert "On tab" not in await text_of(http, NEW, cashier)
    assert await stock(orders_api) == (10, 0)


async def test_a_free_sale_on_a_tab_is_complete(orders_api, owner):
    shipping = SELLING["shipping"] | {"service_fee": 0}
    await orders_api.must("PUT", "/selling", SELLING | {"shipping": shipping})
    free = {"discount": "100%", "reason": "Bonus"}

    sale = await placed(orders_api, owner, customer=orders_api.customer, paid_now="tab", **free)

    assert (sale["status"], await stock(orders_api)) == ("delivered", (9, 0))


async def test_a_program_sells_on_a_tab(orders_api):
    form = a_form(orders_api)
    body = {
        "customer_id": orders_api.customer,
        "items": [{"product_id": form["product"], "variant_id": form["variant"], "quantity": 1}],
        "delivery": {"method": "pick_up"},
        "on_tab": True,
    }
    for wrong, code in (
        ({"customer_id": str(WALK_IN)}, "walk_in_customer"),
        ({"delivery": HOME}, "bad_order"),
        ({"payment_method": "cash"}, "validation_failed"),
    ):
        is_problem(await orders_api.ask("POST", "/orders/place", body | wrong), 422, code)

    sale = await orders_api.must("POST", "/orders/place", body)

    assert (sale["fulfilment_status"], sale["amount_due"]["amount"]) == ("delivered", 66_000)


async def test_the_change_is_shown_and_only_the_total_is_booked(
    http, orders_api, owner, gateway_db, shop
):
    for tendered in ("50.000", "banyak", "0"):
        form = a_form(orders_api, paid_now="cash", tendered=tendered)
        assert "tendered" in field_errors(await http.post(NEW, data=form, headers=owner))

    sold = await http.post(NEW, data=form | {"tendered": "100rb"}, headers=owner)
    await placed(orders_api, owner, paid_now="qris", tendered="50.000")

    page = await text_of(http, sold.headers["hx-redirect"], owner)
    assert "Change due Rp34.000" in page
    assert "Rp34.000" in await text_of(http, re.search(r'"([^"]+/receipt[^"]*)', page)[1], owner)
    assert await receipts(gateway_db, shop) == [("cash", "", 66_000), ("qris", "", 66_000)]


async def test_tiles_keep_their_order_through_sales_and_new_products(http, orders_api, owner):
    async def tiles(query=""):
        page = await text_of(http, f"{NEW}?{query}", owner)
        return re.findall(r'aria-label="Add (\w+)', page)

    noodles = await a_dish(orders_api, "Mie", "Makanan")
    tea = await a_dish(orders_api, "Teh", "Minuman")
    await placed(orders_api, owner, paid_now="cash", quantity="5", **noodles)
    await placed(orders_api, owner, paid_now="cash", **tea)
    await a_dish(orders_api, "Bakso", "Makanan")

    assert await tiles() == ["Kopi", "Mie", "Teh", "Bakso"]
    assert await tiles("group=category:Makanan") == ["Mie", "Bakso"]
    assert await tiles("group=category:Makanan&search=teh") == ["Teh"]
    assert await tiles("group=category:Gone") == await tiles()
    assert (await tiles("group=best_sellers"))[0] == "Teh"


@pytest.mark.browser
async def test_toppings_and_change_are_in_view(gateway_db, shop, orders_api, owner):
    await orders_api.must("PUT", "/payment-methods", TRANSFERS)
    surcharge = {"amount": 3_000, "currency": "IDR"}
    choices = [{"name": name, "surcharge": surcharge} for name in ("Ceker", "Pangsit", "Telur")]
    toppings = [{"name": "Topping", "multiple": True, "choices": choices}]
    await a_dish(orders_api, "Mie Ayam", "Makanan", option_groups=toppings)
    for number in range(9):
        await a_dish(orders_api, f"Bakso {number}", "Makanan")
    await a_dish(orders_api, "Es Teh", "Minuman")
    async with phone_of(gateway_db, owner) as page:
        main = page.locator("main")
        await page.set_viewport_size({"width": 360, "height": 660})
        noodles = main.get_by_role("button", name="Tambah Mie Ayam")
        cash = main.get_by_label("Tunai", exact=True)
        complete = main.get_by_role("button", name="Selesaikan penjualan")

        await tap(main.get_by_role("link", name="Penjualan baru"), noodles, cash, complete)
        await expect(main.get_by_role("status")).to_contain_text("Terjual Rp14.000")

        await tap(noodles, main.get_by_role("checkbox", name="Telur"))
        await expect(main.locator("#order-sum")).to_contain_text("Rp17.000")
        await tap(main.get_by_role("checkbox", name="Ceker"), main.get_by_label("Minuman"))
        await tap(main.get_by_role("button", name="Tambah Es Teh"), cash)
        await expect(main.locator("#order-sum")).to_contain_text("Rp33.000")
        await main.get_by_label("Uang diterima").fill("30.000")
        await expect(main.locator("#change")).to_have_text("Kurang Rp3.000")
        await tap(main.get_by_role("button", name="50.000"))
        await expect(main.locator("#change")).to_have_text("Kembalian Rp17.000")
        assert await page_problems(page) == []
        await tap(complete)

        change = main.get_by_role("status").get_by_text("Kembalian Rp17.000")
        await expect(change).to_be_in_viewport()
        assert await receipts(gateway_db, shop) == [("cash", "", 14_000), ("cash", "", 33_000)]
