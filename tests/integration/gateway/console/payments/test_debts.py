"""A customer's opening balance, and payments that settle the oldest debts first."""

import asyncio
import csv
import html
import re

import pytest

from ai_platform.audit.audit import audit_database
from shared.kernel.ids import new_id
from tests.support.gateway.console import console_member, copied, text_of
from tests.support.gateway.returns import idr
from tests.support.gateway.shirt_shop import shirts as shirts
from tests.support.money.debts import form_of, hidden, old_debt, tab


async def pay(shirts, amount, **more):
    body = {"method": "cash", "amount": idr(amount), **more}
    return await shirts.must("POST", f"/customers/{shirts.customer}/record-payment", body)


async def owed(shirts):
    listed = await shirts.must("GET", "/receivables")
    dues = {row["order_id"]: row["amount_due"]["amount"] for row in listed["data"]}
    assert listed["total"]["amount"] == sum(dues.values())
    return dues


async def add_proof(gateway_db, order, digest):
    await gateway_db.execute("UPDATE orders SET proof_at = now() WHERE id = $1", order["id"])
    await gateway_db.execute(
        "INSERT INTO payment_proofs (tenant_id, id, order_id, path, mimetype, digest, status)"
        " SELECT tenant_id, $2, id, 'x.png', 'image/png', $3, 'waiting' FROM orders WHERE id = $1",
        order["id"],
        new_id(),
        digest,
    )


async def refusal(shirts, path, **body):
    return (await shirts.ask("POST", path, body)).json()["code"]


@pytest.mark.quick
async def test_an_old_debt_is_owed_and_paid_but_is_no_sale(shirts, owner):
    debt = await old_debt(shirts, 185_000)
    assert await owed(shirts) == {debt["id"]: 185_000}
    assert (await shirts.must("GET", "/orders"))["data"] == []
    assert (await shirts.must("GET", "/reports/unpaid-sales"))["data"] == []
    statement = await shirts.http.get(
        f"/console/customers/{shirts.customer}/balance", headers=owner
    )
    assert "*Utang lama*: sisa *Rp185.000*" in html.unescape(copied(statement))

    await pay(shirts, 85_000)
    await pay(shirts, 100_000)

    assert await owed(shirts) == {}
    report = (await shirts.must("GET", "/reports/sales"))["total"]
    assert (report["orders_placed"], report["orders_paid"]) == (0, 0), (
        "an old debt counts as an order"
    )
    assert await shirts.total("sales", "revenue", "order_totals", "part_payments") == (0, 0, 0)
    assert await shirts.total("sales", "net_cash", "opening_balances") == (185_000, 185_000)
    assert await shirts.profits() == (0, 0)
    assert await shirts.spent() == 0


async def test_an_old_debt_leaves_the_basket_and_raises_no_event_of_a_sale(shirts, gateway_db):
    basket = await shirts.must("POST", "/orders", {"customer_id": shirts.customer})

    debt = await old_debt(shirts, 185_000)

    assert (await shirts.must("GET", f"/orders/{basket['id']}"))["status"] == "draft"
    assert (debt["customer_id"], debt["is_silent"]) == (shirts.customer, True)
    events = await gateway_db.fetch(
        "SELECT name FROM domain_events WHERE order_key = $1", debt["id"]
    )
    assert [event["name"] for event in events] == ["order.credit_granted"]


async def test_a_payment_settles_the_oldest_first_and_is_reversed_whole(shirts, gateway_db, shop):
    older = await tab(shirts)
    newer = await tab(shirts)
    debt = await old_debt(shirts, 185_000)
    before = await owed(shirts)

    await pay(shirts, 200_000)
    assert await owed(shirts) == {older["id"]: 85_000, newer["id"]: 100_000}, "not oldest first"
    assert await shirts.total("sales", "revenue", "opening_balances") == (15_000, 185_000)

    await shirts.do(debt, "reverse-payment", reason="Salah")
    assert await owed(shirts) == before
    assert await shirts.total("sales", "net_cash", "opening_balances") == (0, 0)
    async with gateway_db.admin() as connection:
        assert await audit_database(connection, tenants=[shop.id]) == []


async def test_the_orders_export_has_all_the_money_of_a_shared_payment(shirts):
    await old_debt(shirts, 18_500)
    await tab(shirts)
    await pay(shirts, 118_500)

    export = await shirts.ask("GET", "/orders/export")

    rows = list(csv.DictReader(export.text.splitlines()))
    expected = {"received": 118_500, "booked_net_cash": 118_500, "booked_order_totals": 100_000}
    assert {name: sum(int(row[name]) for row in rows) for name in expected} == expected


async def test_a_payment_leaves_what_a_courier_owes(shirts):
    await shirts.do(await shirts.sent_cod(L=1), "deliver")
    path = f"/customers/{shirts.customer}/record-payment"
    assert await refusal(shirts, path, method="cash", amount=idr(6_000)) == "nothing_to_pay"

    await old_debt(shirts, 5_000)
    assert await refusal(shirts, path, method="cash", amount=idr(6_000)) == "amount_too_high"


async def test_neither_a_waiver_nor_a_refund_of_an_old_debt_changes_the_profit(shirts):
    debt = await old_debt(shirts, 185_000)
    await pay(shirts, 85_000)
    await shirts.do(debt, "waive", reason="Ikhlas")
    await shirts.refund(debt, amount=idr(5_000))

    assert await shirts.profits() == (0, 0)
    assert await shirts.total("sales", "revenue", "net_cash") == (0, 80_000)


async def test_an_old_debt_is_corrected_down_to_what_was_paid(shirts, owner):
    debt = await old_debt(shirts, 1_850_000)
    await pay(shirts, 100_000)
    path = f"/orders/{debt['id']}/correct-opening-balance"

    await shirts.must("POST", path, {"amount": idr(185_000)})
    assert await owed(shirts) == {debt["id"]: 85_000}
    assert "Rp1.850.000" in await text_of(shirts.http, f"/console/orders/{debt['id']}", owner)
    assert await refusal(shirts, path, amount=idr(99_999)) == "bad_opening_balance"

    await shirts.must("POST", path, {"amount": idr(100_000)})
    assert await owed(shirts) == {}
    assert await refusal(shirts, path, amount=idr(200_000)) == "illegal_order_transition"


async def test_only_a_correction_to_zero_cancels_an_old_debt(shirts):
    debt = await old_debt(shirts, 185_000)
    for action in ("cancel", "return"):
        assert await refusal(shirts, f"/orders/{debt['id']}/{action}") == "illegal_order_transition"

    cancelled = await shirts.do(debt, "correct-opening-balance", amount=idr(0))

    assert cancelled["status"] == "cancelled"
    assert await owed(shirts) == {}


async def test_a_rounded_transfer_settles_an_old_debt_until_it_is_reversed(shirts):
    debt = await old_debt(shirts, 18_500)

    await pay(shirts, 19_000, method="bank_transfer", accept_near=True)
    assert await shirts.total("sales", "revenue", "opening_balances") == (0, 19_000)

    await shirts.do(debt, "reverse-payment", reason="Salah")
    await shirts.do(debt, "correct-opening-balance", amount=idr(20_000))
    assert await owed(shirts) == {debt["id"]: 20_000}


async def test_a_bad_old_debt_is_refused(shirts):
    path = f"/customers/{shirts.customer}/opening-balances"
    dollars = {"amount": 5, "currency": "USD"}

    assert await refusal(shirts, path, amount=idr(0)) == "bad_opening_balance"
    assert await refusal(shirts, path, amount=dollars) == "currency_mismatch"
    assert (
        await refusal(shirts, path, amount=idr(5), due_at="2001-01-01T00:00:00Z") == "bad_due_date"
    )
    assert (await shirts.must("GET", "/orders?include_opening_balances=true"))["data"] == []


async def test_repeated_taps_add_one_debt_and_one_payment(shirts, owner):
    async def tap_thrice(url, form):
        await asyncio.gather(*(shirts.http.post(url, data=form, headers=owner) for _ in range(2)))
        await shirts.http.post(url, data=form, headers=owner)

    url = f"/console/customers/{shirts.customer}/opening-balance"
    dialog = await text_of(shirts.http, url, owner)
    due_at = re.search(r'value="(\d{4}-\d\d-\d\d)"', dialog)[1]
    await tap_thrice(url, hidden(dialog) | {"amount": "20.000", "due_at": due_at})
    order = await tab(shirts)
    url = f"/console/customers/{shirts.customer}/record-payment"
    await tap_thrice(url, await form_of(shirts, url, owner, method="cash", amount="30.000"))

    assert await owed(shirts) == {order["id"]: 90_000}


async def test_a_surplus_is_offered_to_her_other_debts(shirts, owner, gateway_db, shop):
    await old_debt(shirts, 22_000)
    url = f"/console/orders/{(await tab(shirts))['id']}/record-payment"
    form = await form_of(shirts, url, owner, method="cash", amount=150_000)

    asked = (await shirts.http.post(url, data=form, headers=owner)).text
    assert re.findall(r'value="(debts|change|keep)"', asked) == ["debts", "change", "keep"]
    form |= hidden(asked)
    answered = await shirts.http.post(url, data=form | {"answer": "debts"}, headers=owner)
    assert "Rp28.000 more than the Rp122.000" in answered.text
    await shirts.http.post(url, data=form | {"answer": ["debts", "change"]}, headers=owner)

    assert list((await owed(shirts)).values()) == []
    assert await shirts.total("sales", "net_cash") == (122_000,)
    assert await gateway_db.fetch("SELECT id FROM tickets WHERE tenant_id = $1", shop.id) == []


async def test_cash_for_a_whole_bill_gets_the_held_money_as_change(shirts, owner):
    order = await tab(shirts)
    path = f"/orders/{order['id']}/record-payment"
    await shirts.must("POST", path, {"method": "cash", "amount": 20_000, "as_unapplied": True})

    body = {"method": "cash", "amount": 100_000}
    asked = await shirts.ask("POST", path, body)
    assert asked.json().get("data", {}).get("answers") == ["change", "keep"]
    await shirts.must("POST", path, body | {"answer": "change"})

    assert await owed(shirts) == {}
    assert await shirts.total("sales", "net_cash") == (100_000,)


@pytest.mark.parametrize(
    ("is_rest", "digest", "status", "left"),
    [(False, "first", "approved", 7_000), (True, "second", "waiting", 22_000)],
)
async def test_a_surplus_approves_no_proof_of_another_transfer(
    shirts, owner, gateway_db, digest, status, left, is_rest
):
    debt = await old_debt(shirts, 22_000)
    await old_debt(shirts, 30_000)
    order = await tab(shirts)
    await add_proof(gateway_db, order, "first")
    await add_proof(gateway_db, debt, digest)

    path = f"/orders/{order['id']}/approve-proof"
    if is_rest:
        await shirts.must("POST", path, {"amount": 115_000, "answer": "debts"})
    else:
        url = f"/console{path}"
        form = {"amount": "115.000"}
        form |= hidden((await shirts.http.post(url, data=form, headers=owner)).text)
        await shirts.http.post(url, data=form | {"answer": "debts"}, headers=owner)

    query = "SELECT status FROM payment_proofs WHERE order_id = $1"
    assert await gateway_db.fetchval(query, debt["id"]) == status
    dues = await owed(shirts)
    assert (dues[debt["id"]], sum(dues.values())) == (left, 37_000)


async def test_a_transfer_for_old_debts_explains_its_bank_line(shirts):
    account = {"bank": "BCA", "number": "1234567890", "holder": "Rina"}
    methods = {"methods": ["bank_transfer"], "bank_accounts": [account]}
    await shirts.must("PUT", "/payment-methods", methods)
    await old_debt(shirts, 185_000)
    debt = await old_debt(shirts, 22_000)
    assert debt["payment_method"] == "bank_transfer"
    line = {"id": "1", "account_number": account["number"], "amount": idr(200_000)}
    await shirts.must("POST", "/bank-lines", {"lines": [line | {"booked_at": debt["created_at"]}]})

    payment = await pay(shirts, 200_000, method="bank_transfer")

    [stored] = (await shirts.must("GET", "/bank-lines"))["data"]
    assert payment["id"] in str(stored["links"])


async def test_staff_without_the_right_to_money_change_no_debt(shirts, gateway_db, shop):
    debt = await old_debt(shirts, 22_000)
    _, agent = await console_member(gateway_db, shop, "agent")
    page = f"/console/customers/{shirts.customer}"
    forms = {
        f"{page}/opening-balance": {"order_id": shirts.customer, "due_at": debt["due_at"][:10]},
        f"{page}/record-payment": {"owed": 22_000, "method": "bank_transfer"},
        f"/console/orders/{debt['id']}/opening-balance": {"version": debt["version"]},
    }

    for url, form in forms.items():
        response = await shirts.http.post(url, data=form | {"amount": "1.000"}, headers=agent)
        assert response.status_code == 403
    assert await owed(shirts) == {debt["id"]: 22_000}


async def test_an_old_debt_follows_a_merged_customer(shirts):
    await old_debt(shirts, 22_000)
    kept = await shirts.must("POST", "/customers", {"name": "Bu Sari"})

    await shirts.must("POST", f"/customers/{kept['id']}/merge", {"customer_id": shirts.customer})

    [row] = (await shirts.must("GET", "/receivables"))["data"]
    assert (row["customer_id"], row["is_opening_balance"]) == (kept["id"], True)


async def test_she_is_erased_only_once_her_old_debt_is_paid(shirts, owner):
    debt = await old_debt(shirts, 22_000)
    path = f"/customers/{shirts.customer}"
    assert (await shirts.ask("DELETE", path)).status_code == 409

    await pay(shirts, 22_000)
    assert (await shirts.ask("DELETE", path)).is_success

    assert await shirts.total("sales", "revenue", "opening_balances") == (0, 22_000)
    assert "Old debt" in await text_of(shirts.http, f"/console/orders/{debt['id']}", owner)
