"""Sales at the counter, warnings for staff, and repeat orders, in the order form."""

import re
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.domain.value_objects.ids import WALK_IN
from shared.kernel.ids import new_id
from tests.support.counter import NEW, a_form, placed, receipts, stock
from tests.support.gateway.app import is_problem
from tests.support.gateway.console import INDONESIAN, console_member, field_errors, text_of
from tests.support.gateway.orders import SELLING
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.payments import ACCOUNT
from tests.support.gateway.surplus import surplus_gets_a_ticket


@pytest.mark.quick
async def test_each_sale_is_paid_and_handed_over_once_in_its_account(
    http, orders_api, owner, gateway_db, shop
):
    other = ACCOUNT | {"bank": "BRI", "number": "5550001234"}
    methods = {"methods": ["bank_transfer"], "bank_accounts": [ACCOUNT, other]}
    methods |= {"unique_amount": True, "cash_rounding": 500}
    await orders_api.must("PUT", "/payment-methods", methods)
    no_pick_up = SELLING["shipping"] | {"pick_up": False, "service_fee": 900}
    await orders_api.must("PUT", "/selling", SELLING | {"shipping": no_pick_up})
    await orders_api.must("PATCH", f"/products/{orders_api.product['id']}", {"lead_days": 2})
    open_work = await text_of(http, "/console/home", owner | {"x-region": "attention"})

    first = await placed(orders_api, owner, paid_now="cash")
    await placed(orders_api, owner, paid_now="cash", order_id=first["id"])
    await placed(orders_api, owner, paid_now="cash")
    await placed(orders_api, owner, paid_now="qris")
    await placed(orders_api, owner, paid_now="bank_transfer:BRI 5550001234")
    used = a_form(orders_api, paid_now="cash", order_id=first["id"], quantity="2")

    assert first["number"] in (await http.post(NEW, data=used, headers=owner)).text
    assert (first["status"], first["customer_id"]) == ("delivered", str(WALK_IN))
    assert await stock(orders_api) == (6, 0)
    assert await receipts(gateway_db, shop) == [
        ("cash", "", 66_000),
        ("cash", "", 66_000),
        ("qris", "", 65_900),
        ("bank_transfer", "BRI 5550001234", 65_900),
    ]
    book = await text_of(http, "/console/payments?tab=received", owner)
    assert ("Rp132.000" in book, "Rp263.800" in book) == (True, True)
    assert await text_of(http, "/console/home", owner | {"x-region": "attention"}) == open_work
    assert first["number"] not in await text_of(http, "/console/packing", owner)


async def test_a_refused_sale_changes_nothing(http, orders_api, owner, agent, gateway_db, shop):
    _, cashier = await console_member(gateway_db, shop, "agent", preset="cashier")

    def sell(headers, **fields):
        return http.post(NEW, data=a_form(orders_api, **fields), headers=headers)

    assert "paid_now" in field_errors(await sell(owner))
    assert "Not enough stock" in (await sell(owner, paid_now="cash", quantity="11")).text
    unknown = await sell(owner, paid_now="bank_transfer:BNI 1")
    assert "bank accounts" in unknown.text
    assert (await sell(agent, paid_now="cash")).status_code == 403
    assert "New sale" not in await text_of(http, "/console/home", agent)
    assert (await sell(cashier, paid_now="bank_transfer")).status_code == 403
    assert (await stock(orders_api), await receipts(gateway_db, shop)) == ((10, 0), [])


async def test_the_walk_in_customer_is_nobody(http, orders_api, owner):
    voucher = {"code": "SEKALI", "percent_off": 10, "max_uses_per_customer": 1}
    await orders_api.must("POST", "/vouchers", voucher)
    for _ in range(2):
        sale = await placed(orders_api, owner, paid_now="cash", voucher="SEKALI")
        assert sale["total"]["amount"] == 59_500

    listed = await orders_api.must("GET", "/customers")
    assert [each["id"] for each in listed["data"]] == [orders_api.customer]
    walk_in = await orders_api.must("GET", f"/customers/{WALK_IN}")
    assert (walk_in["name"], walk_in["total_orders"]) == ("Pembeli langsung", 0)
    for method, path, body in (
        ("PATCH", f"/customers/{WALK_IN}", {"phone": "081234567890"}),
        ("POST", f"/customers/{orders_api.customer}/merge", {"customer_id": str(WALK_IN)}),
        ("POST", "/orders", {"customer_id": str(WALK_IN)}),
    ):
        is_problem(await orders_api.ask(method, path, body), 422, "walk_in_customer")
    page = await http.get(f"/console/customers/{WALK_IN}", headers=owner)
    assert sale["number"] in await text_of(http, page.headers["location"], owner)
    statement = await http.get(f"/console/customers/{WALK_IN}/balance", headers=owner)
    assert statement.status_code == 422


@pytest.mark.quick
async def test_a_sale_can_be_corrected_and_returned(http, orders_api, owner, gateway_db, shop):
    sale = await placed(orders_api, owner, paid_now="cash", quantity="2")
    payment = await gateway_db.fetchval("SELECT id FROM payments WHERE order_id = $1", sale["id"])

    await orders_api.must("POST", f"/payments/{payment}/correct", {"method": "qris"})
    item = {"line_id": sale["lines"][0]["id"], "quantity": 1, "reason": "other"}
    opened = await orders_api.must("POST", "/returns", {"order_id": sale["id"], "items": [item]})
    await orders_api.must("POST", f"/returns/{opened['id']}/approve", {})
    await orders_api.must("POST", f"/returns/{opened['id']}/receive", {})
    await orders_api.must("POST", f"/returns/{opened['id']}/refund", {"by_hand": True})

    assert (await receipts(gateway_db, shop))[-1] == ("qris", "", 131_000)
    assert await stock(orders_api) == (9, 0)
    assert "Rp66.000" in await text_of(http, "/console/payments?tab=received", owner)


@pytest.mark.parametrize(
    ("is_known", "price", "status"),
    [(False, 50_000, "delivered"), (False, 80_000, "confirmed"), (True, 65_000, "paid")],
)
async def test_a_walk_in_takes_a_replacement_that_is_paid_for(
    orders_api, owner, is_known, price, status
):
    variant = {"sku": "TEH", "price": {"amount": price, "currency": "IDR"}, "stock": 5}
    tea = await orders_api.must("POST", "/products", {"name": "Teh", "variants": [variant]})
    customer = orders_api.customer if is_known else str(WALK_IN)
    sale = await placed(orders_api, owner, paid_now="cash", customer=customer)
    item = {
        "line_id": sale["lines"][0]["id"],
        "reason": "other",
        "wanted_product_id": tea["id"],
        "wanted_variant_id": tea["variants"][0]["id"],
    }
    opened = await orders_api.must("POST", "/returns", {"order_id": sale["id"], "items": [item]})
    path = f"/returns/{opened['id']}"
    await orders_api.must("POST", f"{path}/approve", {})
    await orders_api.must("POST", f"{path}/receive", {})

    exchange = await orders_api.must("POST", f"{path}/replace")

    replacement = await orders_api.must("GET", f"/orders/{exchange['replacement_id']}")
    assert replacement["status"] == status
    tea = await orders_api.must("GET", f"/products/{tea['id']}")
    (left,) = tea["variants"]
    assert (left["stock"], left["reserved"]) == (4, 1 if status == "confirmed" else 0)


async def test_choosing_a_customer_keeps_the_payment(http, orders_api, owner):
    url = f"{NEW}/customer/preview?chosen={orders_api.customer}"
    chosen = await http.post(url, data=a_form(orders_api, paid_now="qris"), headers=owner)

    page = await text_of(http, chosen.headers["hx-redirect"], owner)

    assert re.findall(r'name="paid_now" value="([^"]*)" checked', page) == ["qris"]


async def test_a_known_customer_buys_at_the_counter_without_a_message(
    http, orders_api, owner, gateway_db
):
    for _ in range(SELLING["most_holds"]):
        await orders_api.confirmed()

    hidden = {"method": "shipping", "deposit": "50%"}
    sale = await placed(orders_api, owner, customer=orders_api.customer, paid_now="qris", **hidden)

    assert (sale["status"], sale["total"]["amount"]) == ("delivered", 66_000)
    customer = await orders_api.must("GET", f"/customers/{orders_api.customer}")
    assert customer["total_orders"] == 1
    query = "SELECT count(*) FROM queue_messages WHERE key = $1"
    assert await gateway_db.fetchval(query, f"order.paid {sale['id']}") == 0


async def test_a_sale_of_something_else_leaves_the_chats_basket(http, orders_api, owner):
    price = {"amount": 20_000, "currency": "IDR"}
    tea = {"name": "Teh Melati", "variants": [{"sku": "TEH", "price": price, "stock": 5}]}
    tea = await orders_api.must("POST", "/products", tea)
    url = f"/orders/{(await orders_api.basket(5))['id']}"
    await orders_api.must("PUT", f"{url}/discount", {"percent_off": 20, "reason": "Lima bungkus"})
    basket = await orders_api.must("GET", url)
    at_counter = {"customer": orders_api.customer, "paid_now": "cash"}

    for fields, total in (
        ({"drops_basket": "true"}, 66_000),
        ({"product": tea["id"], "variant": tea["variants"][0]["id"]}, 21_000),
    ):
        sale = await placed(orders_api, owner, **at_counter, **fields)
        assert (sale["customer_id"], sale["total"]["amount"]) == (orders_api.customer, total)
        assert await orders_api.must("GET", url) == basket

    sale = await placed(orders_api, owner, **at_counter, quantity="5")
    assert sale["total"]["amount"] == 261_000
    assert (await orders_api.must("GET", url))["status"] == "cancelled"


async def overpaid(orders_api, gateway_db, sale):
    """Record a second payment for a sale, and return the ids of that payment and its ticket."""
    extra = {
        "method": "qris",
        "amount": {"amount": 66_000, "currency": "IDR"},
        "as_unapplied": True,
    }
    with surplus_gets_a_ticket():
        await orders_api.must("POST", f"/orders/{sale['id']}/record-payment", extra)
    payment = "SELECT id FROM payments WHERE order_id = $1 AND method = 'qris'"
    ticket = "SELECT id FROM tickets WHERE order_id = $1"
    return [await gateway_db.fetchval(query, sale["id"]) for query in (payment, ticket)]


async def test_a_walk_ins_unapplied_money_is_refunded_and_not_offered_to_others(
    http, orders_api, owner, gateway_db
):
    sale = await placed(orders_api, owner, paid_now="cash")
    payment, _ = await overpaid(orders_api, gateway_db, sale)
    url = f"/console/payments/{payment}"
    other = await placed(orders_api, owner, paid_now="cash")
    await orders_api.must("POST", f"/orders/{other['id']}/reverse-payment", {"reason": "Salah"})

    assert f"{url}/apply" not in await text_of(http, f"/console/orders/{other['id']}", owner)
    dialog = await text_of(http, f"{url}/apply", owner)
    assert ("Refund it." in dialog, other["number"] in dialog) == (True, False)
    used = await orders_api.ask("POST", f"/payments/{payment}/apply", {"order_id": other["id"]})
    is_problem(used, 409, "cannot_apply")

    assert f"{url}/refund" in await text_of(http, "/console/payments", owner)
    await http.post(f"{url}/refund", data={"amount": "66.000"}, headers=owner)
    assert f"{url}/refund" not in await text_of(http, "/console/payments", owner)


async def test_a_rush_order_outside_the_area_warns_staff_and_stops_rest(http, orders_api, owner):
    await orders_api.must("PATCH", f"/products/{orders_api.product['id']}", {"lead_days": 5})
    await orders_api.must("PUT", "/delivery-rules", {"area": {"cities": ["Bandung"]}})
    tomorrow = datetime.now(ZoneInfo("Asia/Jakarta")) + timedelta(days=1)
    rush = {
        "customer": orders_api.customer,
        "method": "shipping",
        "address": "Jl. Darmo 5, Wonokromo, Surabaya",
        "scheduled_for": f"{tomorrow:%Y-%m-%dT%H:%M}",
    }

    preview = await http.post(f"{NEW}/preview", data=a_form(orders_api, **rush), headers=owner)
    assert re.search(r"usual earliest time is \d+ \w{3} \d{4}, \d\d:\d\d", preview.text)
    assert "outside your delivery area" in preview.text
    past = a_form(orders_api, **rush | {"scheduled_for": "2020-01-01T10:00"})
    assert "scheduled_for" in field_errors(await http.post(NEW, data=past, headers=owner))
    order = await placed(orders_api, owner, **rush)
    assert (order["total"]["amount"], order["ready_on"]) == (78_000, f"{tomorrow:%Y-%m-%d}")

    moved = "Jl. Ahmad Yani 1, Jayapura"
    url = f"/orders/{order['id']}/correct"
    by_rest = await orders_api.ask("POST", f"/orders/{order['id']}/corrections", {"address": moved})
    is_problem(by_rest, 422, "outside_delivery_area")
    change = a_form(orders_api, **rush) | {"address": moved, "quantity": "2", "total": "143000"}
    change |= {"line": order["lines"][0]["id"], "version": str(order["version"])}
    preview = await http.post(f"/console{url}/preview", data=change, headers=owner | INDONESIAN)
    assert ("pesanan kilat" in preview.text, "di luar wilayah" in preview.text) == (True, True)
    assert (await http.post(f"/console{url}", data=change, headers=owner)).status_code == 204


async def test_a_repeat_has_todays_prices_and_names_what_is_gone(http, orders_api, owner):
    price = {"amount": 20_000, "currency": "IDR"}
    tea = {"name": "Teh Melati", "variants": [{"sku": "TEH", "price": price, "stock": 5}]}
    tea = await orders_api.must("POST", "/products", tea)
    coffee = a_form(orders_api)
    order = await placed(
        orders_api,
        owner,
        customer=orders_api.customer,
        product=[coffee["product"], tea["id"]],
        variant=[coffee["variant"], tea["variants"][0]["id"]],
        quantity=["3", "1"],
        method="shipping",
        address="Jl. Dago 1",
    )
    await orders_api.must("PATCH", f"/products/{tea['id']}", {"active": False})
    variant = f"/products/{coffee['product']}/variants/{coffee['variant']}"
    await orders_api.must("PATCH", variant, {"price": price})

    page = await text_of(http, f"{NEW}?repeat={order['id']}", owner)

    assert "left out: Teh Melati" in page
    assert ('value="shipping" checked' in page, ">Jl. Dago 1<" in page) == (True, True)
    assert 'name="total" value="73000"' in page
    assert ">Jl. Dago 1<" in await text_of(http, f"{NEW}?customer={orders_api.customer}", owner)
    assert (await http.get(f"{NEW}?repeat={new_id()}", headers=owner)).status_code == 404


async def test_a_repeat_does_not_get_the_discount_of_the_chats_basket(http, orders_api, owner):
    earlier = await placed(orders_api, owner, customer=orders_api.customer)
    basket = await orders_api.basket(5)
    discount = {"percent_off": 20, "reason": "Lima bungkus"}
    await orders_api.must("PUT", f"/orders/{basket['id']}/discount", discount)

    page = await text_of(http, f"{NEW}?repeat={earlier['id']}", owner)
    hidden = dict(re.findall(r'name="(customer|drops_basket|total)" value="([^"]+)"', page))
    sale = await placed(orders_api, owner, paid_now="cash", **hidden)

    assert sale["total"]["amount"] == 66_000
