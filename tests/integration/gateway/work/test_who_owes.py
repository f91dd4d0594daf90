"""One list says who owes, and everything on it can be paid."""

import html
import re

import pytest

from commerce_agent.domain.value_objects.ids import WALK_IN
from tests.support.commerce.own_number.cards import sale as sale
from tests.support.counter import placed
from tests.support.gateway.app import a_customer
from tests.support.gateway.console import console_member, copied, text_of
from tests.support.gateway.console import owner as owner
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.returns import idr
from tests.support.gateway.shirt_shop import shirts as shirts
from tests.support.money.debts import form_of, old_debt, tab

UNPAID = "/console/orders?tab=unpaid"
OWED = "/console/payments?tab=owed"


async def listed(api, query=""):
    """Return what is owed on each order, after checking that the sums agree."""
    found = await api.must("GET", f"/debts{query}")
    owed = {d["order_id"]: d["amount"]["amount"] for row in found["data"] for d in row["debts"]}
    if not query:
        assert found["count"] == len(found["data"])
        for name in ("total", "overdue", "with_goods"):
            assert found[name]["amount"] == sum(row[name]["amount"] for row in found["data"])
    return owed


async def sums_shown(http, owner, customer):
    her_page = f"/console/customers/{customer}"
    pages = ("/console/home", UNPAID, "/console/payments", OWED, her_page, "/console/reports")
    pattern = r"(?:still owed|Owed to you)(?:\s|<[^>]+>)*(Rp[\d.]*\d)"
    found = [re.search(pattern, await text_of(http, url, owner)) for url in pages]
    return {match and match[1] for match in found}


async def record(sale, quantity, **fields):
    proposal = await sale.order(quantity=quantity, **fields)
    assert await sale.tap(proposal, total=quantity * 100_000) == "done"
    return str((await sale.stored("orders", "id"))[-1])


@pytest.mark.quick
async def test_recorded_sales_are_owed_whatever_became_of_their_goods(sale, http, owner):
    to_make = await record(sale, 1, on_credit=True)
    unpaid = await record(sale, 2)
    taken = await record(sale, 3, on_credit=True, is_handed_over=True)
    may_expire = await sale.by_hand(quantity=4)
    work = sale.work

    owed = {to_make: 100_000, unpaid: 200_000, taken: 300_000}
    assert await listed(work) == owed, "a debt is missing"
    assert await sums_shown(http, owner, sale.customer) == {"Rp600.000"}
    debts, waiting = (await sale.page(UNPAID)).split("Waiting for payment, and not owed yet")
    assert re.findall(r'<tr id="o([^"]+)"', waiting) == [may_expire["number"]]
    assert re.search(r"Unpaid <b[^>]*>4<", debts)
    statement = await http.get(f"/console/customers/{sale.customer}/balance", headers=owner)
    assert "*Total tagihan: Rp600.000*" in html.unescape(copied(statement))

    url = f"/console/customers/{sale.customer}/record-payment"
    for amount, left in (("150.000", {unpaid: 150_000, taken: 300_000}), ("450.000", {})):
        form = await form_of(sale, url, owner, method="cash", amount=amount)
        assert (await http.post(url, data=form, headers=owner)).status_code == 204
        assert await listed(work) == left


async def test_a_programs_payment_pays_a_debt_that_is_no_receivable(sale):
    unpaid = await record(sale, 2)
    url = f"/customers/{sale.customer}/record-payment"
    body = {"method": "cash", "amount": 50_000}

    assert (await sale.work.must("GET", "/receivables"))["count"] == 0
    await sale.work.must("POST", url, body)

    assert await listed(sale.work) == {unpaid: 150_000}


async def test_what_is_a_customers_debt_and_what_is_not(shirts, http, owner, gateway_db):
    old = await old_debt(shirts, 185_000)
    with_deposit = await shirts.placed(L=2)
    await shirts.pay(with_deposit, 50_000, allow_partial=True)
    waived = await shirts.placed(L=1)
    await shirts.pay(waived, 60_000, allow_partial=True)
    await shirts.do(waived, "waive", reason="Ikhlas")
    await shirts.pay(await shirts.placed(L=1), 130_000, "bank_transfer", allow_overpayment=True)
    taken = await tab(shirts)
    await shirts.do(await shirts.sent_cod(L=1), "deliver")
    on_the_road = await shirts.placed("cod", L=1)
    await shirts.pay(on_the_road, 20_000, allow_partial=True)
    await shirts.do(on_the_road, "ship")
    await shirts.placed("cash", L=1)
    await shirts.do(
        await shirts.do(await shirts.placed("cash", M=1), "collect-later"), "cancel", reason="Batal"
    )
    test_order = await old_debt(shirts, 1_000)
    await gateway_db.execute("UPDATE orders SET is_test = true WHERE id = $1", test_order["id"])

    owed = {old["id"]: 185_000, with_deposit["id"]: 150_000, taken["id"]: 100_000}
    assert list((await listed(shirts)).items()) == list(owed.items())
    assert await sums_shown(http, owner, shirts.customer) == {"Rp255.000"}  # less her Rp30.000
    page = await text_of(http, OWED, owner)
    assert "Rp150.000 not handed over" in page

    body = {"method": "cash", "amount": idr(405_000)}
    await shirts.must("POST", f"/customers/{shirts.customer}/record-payment", body)
    assert await sums_shown(http, owner, shirts.customer) == {None, "Rp0"}
    receivables = await shirts.must("GET", "/receivables")
    assert receivables["held_by_couriers"]["amount"] == 100_000


async def test_home_calls_overdue_only_what_the_list_does(shirts, http, owner, gateway_db):
    await shirts.must("PUT", "/payment-methods", {"methods": ["cod"]})
    parcel = await shirts.placed("cod", L=1)
    await shirts.pay(parcel, 20_000, allow_partial=True)
    await gateway_db.execute(
        "UPDATE orders SET due_at = now() - interval '3 days' WHERE id = $1", parcel["id"]
    )
    assert await listed(shirts, "?overdue=true") == {parcel["id"]: 80_000}
    assert "Overdue payments" in await text_of(http, "/console/home", owner)

    await shirts.do(parcel, "ship")

    assert await listed(shirts, "?overdue=true") == {}
    assert "Overdue payments" not in await text_of(http, "/console/home", owner)


async def test_a_row_shows_the_next_due_day_that_has_not_passed(shirts, http, owner, gateway_db):
    move = "UPDATE orders SET due_at = $2::text::timestamptz WHERE id = $1"
    for day in ("2020-01-10", None):
        debt = await old_debt(shirts, 10_000)
        await gateway_db.execute(move, debt["id"], day and f"{day} 12:00+07")
    assert "Next due" not in await text_of(http, UNPAID, owner)

    for day in ("2099-02-03", "2099-01-25"):
        debt = await old_debt(shirts, 10_000)
        await gateway_db.execute(move, debt["id"], f"{day} 12:00+07")

    for url in (UNPAID, OWED):
        assert re.findall(r"Next due: ([^<]*)", await text_of(http, url, owner)) == ["25 Jan 2099"]


async def test_the_list_is_paged_and_filtered_by_customer(shirts, gateway_db, shop):
    debts = []
    for number in range(3):
        shirts.customer = await a_customer(gateway_db, shop, "Sari", f"+62812000000{number}")
        debts.append((await old_debt(shirts, 10_000))["id"])
    late = (await old_debt(shirts, 5_000))["id"]
    await gateway_db.execute(
        "UPDATE orders SET due_at = now() - interval '3 days' WHERE id = $1", late
    )

    first = await shirts.must("GET", "/debts?limit=2")
    assert (first["count"], first["total"]["amount"], len(first["data"])) == (3, 35_000, 2)
    last = {debts[2]: 10_000, late: 5_000}
    for query in (
        f"cursor={first['next_cursor']}",
        "overdue=true",
        f"customer_id={shirts.customer}",
    ):
        assert await listed(shirts, f"?{query}") == last
    assert len(await listed(shirts)) == 4


async def test_each_walk_in_sale_has_its_own_row(orders_api, http, owner):
    sales = [await placed(orders_api, owner, paid_now="cash") for _ in range(2)]
    for order in sales:
        await orders_api.must("POST", f"/orders/{order['id']}/reverse-payment", {"reason": "Palsu"})

    rows = (await orders_api.must("GET", "/debts"))["data"]
    assert [(row["customer_id"], len(row["debts"])) for row in rows] == [(str(WALK_IN), 1)] * 2
    url = f"/console/orders/{sales[0]['id']}/record-payment"
    assert url in await text_of(http, UNPAID, owner)
    form = await form_of(orders_api, url, owner, method="cash", amount="66.000")
    assert (await http.post(url, data=form, headers=owner)).status_code == 204
    assert await listed(orders_api) == {sales[1]["id"]: 66_000}


async def test_a_member_who_may_not_manage_orders_sees_orders_but_no_sums(shirts, gateway_db, shop):
    order = await tab(shirts)
    member, headers = await console_member(gateway_db, shop, "agent", preset="chat")
    await shirts.must("PATCH", f"/members/{member}", {"rights": []})

    assert order["number"] in await text_of(shirts.http, UNPAID, headers)
    for url in ("/console/home", UNPAID, "/console/payments"):
        assert "still owed" not in await text_of(shirts.http, url, headers)
