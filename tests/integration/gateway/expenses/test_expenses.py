"""Expenses in the cash book: those that staff enter, couriers' charges and withheld fees."""

import csv

import pytest

from shared.kernel.ids import new_id
from tests.support.gateway.app import a_key, a_member, a_shop, is_problem
from tests.support.gateway.bookings import biteship as biteship
from tests.support.gateway.bookings import http as http
from tests.support.gateway.bookings import store as store
from tests.support.gateway.bookings import worker as worker
from tests.support.gateway.console import INDONESIAN, console_member, field_errors, text_of
from tests.support.gateway.console import owner as owner
from tests.support.gateway.packing import packing_api as packing_api

PAGE = "/console/payments?tab=received"


def idr(amount):
    return {"amount": amount, "currency": "IDR"}


def spend(store, amount, category="packaging", headers=None, **more):
    body = {"amount": idr(amount), "category": category} | more
    return store.api.ask("POST", "/expenses", body, headers)


async def receive(store, order, amount, method="bank_transfer", headers=None, **more):
    body = {"method": method, "amount": idr(amount)} | more
    response = await store.api.ask("POST", f"/orders/{order['id']}/record-payment", body, headers)
    assert response.is_success, response.text
    return response.json()


async def book(store, query="", headers=None):
    response = await store.api.ask("GET", f"/reports/cash-book{query}", headers=headers)
    assert response.is_success, response.text
    return response.json()


async def totals(store):
    """Return the net, the expenses and the balance."""
    total = (await book(store, "?kinds=receipt,refund,reversal,expense"))["totals"]["total"]
    return tuple(total[name]["amount"] for name in ("net", "expenses", "balance"))


async def grouped(store, by, figure):
    rows = (await book(store))["totals"][f"by_{by}"]
    return {row["key"]: row[figure]["amount"] for row in rows}


@pytest.mark.quick
async def test_an_expense_leaves_its_account_once_and_is_reversed_once(store):
    await receive(store, await store.placed(), 110_000, "cash")
    once = {"idempotency-key": "kardus"}
    first, again = [(await spend(store, 15_000, headers=once, note="=1+1")).json() for _ in "12"]
    rent = (await spend(store, 500_000, "rent", paid_from="BCA")).json()

    assert first == again
    assert await totals(store) == (110_000, 515_000, -405_000)
    assert await grouped(store, "method", "balance") == {"cash": 95_000, "bank_transfer": -500_000}
    assert await grouped(store, "account", "expenses") == {"": 15_000, rent["account"]: 500_000}

    path = f"/expenses/{rent['id']}/reverse"
    reversal = await store.must("POST", path, {"reason": "salah"})
    for repeated in (path, f"/expenses/{reversal['id']}/reverse"):
        is_problem(await store.api.ask("POST", repeated), 409, "expense_not_reversible")
    assert await grouped(store, "category", "expenses") == {"packaging": 15_000, "rent": 0}

    page = await book(store, "?limit=3")
    rest = await book(store, f"?cursor={page['next_cursor']}")
    amounts = [each["amount"]["amount"] for each in page["data"] + rest["data"]]
    assert amounts == [500_000, -500_000, -15_000, 110_000]
    assert [each["expense"]["can_reverse"] for each in page["data"]] == [False, False, True]
    assert len((await book(store, "?kind=receipt"))["data"]) == 1
    listed = (await book(store, "?kind=expense"))["data"]
    assert [each["id"] for each in listed] == [reversal["id"], rent["id"], first["id"]]
    log = await store.must("GET", f"/audit-log?category=payments&subject_id={rent['id']}")
    assert [each["action"] for each in log["data"]] == ["expense.reversed", "expense.recorded"]


async def test_a_bad_expense_or_another_shops_is_refused(store, http):
    for wrong in (
        {"amount": idr(0)},
        {"amount": {"amount": 5, "currency": "USD"}},
        {"method": "cash", "paid_from": "BCA"},
        {"method": "bank_transfer", "paid_from": "Bank Lain"},
    ):
        body = {"amount": idr(1), "category": "other"} | wrong
        is_problem(await store.api.ask("POST", "/expenses", body), 422, "bad_expense")
    is_problem(await spend(store, 1, order_id=str(new_id())), 404, "order_not_found")
    ours = (await spend(store, 7)).json()
    other = await a_shop(store.db)

    url = f"/v1/crm/tenants/{other.slug}/expenses/{ours['id']}/reverse"
    is_problem(await http.post(url, headers=await a_key(store.db, other)), 404, "expense_not_found")
    assert await totals(store) == (0, 7, -7)


async def test_a_bookings_charge_follows_its_price_and_ends_with_it(store, owner):
    shipment = await store.book(await store.paid())
    await store.poll(shipment)
    assert await totals(store) == (110_000, 20_000, 90_000)

    store.biteship.orders[shipment["provider_id"]]["price"] = 26_000
    await store.notify(store.biteship.webhook(shipment["provider_id"], "order.price"))
    await store.work()
    assert await grouped(store, "category", "expenses") == {"shipping": 26_000}

    await store.move(shipment, "cancelled")
    entries = (await book(store, "?kind=expense"))["data"]
    assert [each["amount"]["amount"] for each in entries] == [26_000, -6_000, -20_000]
    assert (await text_of(store.api.http, PAGE, owner)).count("charge taken back") == 1
    refused = await store.api.ask("POST", f"/expenses/{entries[-1]['id']}/reverse")
    is_problem(refused, 409, "expense_not_reversible")


async def test_a_withheld_fee_counts_once_and_leaves_no_account(store):
    order = await store.placed()
    payment = await receive(store, order, 47_500, fee=idr(2_500), allow_partial=True)
    assert await totals(store) == (47_500, 2_500, 47_500)
    assert await grouped(store, "account", "expenses") == {payment["paid_into"]: 2_500}

    await store.must("POST", f"/payments/{payment['id']}/correct", {"method": "qris"})
    assert await totals(store) == (47_500, 2_500, 47_500)

    await store.must("POST", f"/orders/{order['id']}/reverse-payment", {"reason": "salah"})
    assert await totals(store) == (0, 0, 0)


async def test_a_bookings_charge_and_a_withheld_fee_both_count(store, owner):
    order = await store.placed(method="cod")
    await store.move(await store.book(order), "delivered")

    await receive(store, order, 107_500, fee=idr(2_500), fee_includes_shipping=False)

    spent = await grouped(store, "category", "expenses")
    assert spent == {"shipping": 24_400, "fees": 2_500}
    assert "Potongan" in await text_of(store.api.http, PAGE, owner | INDONESIAN)
    await store.must("POST", f"/orders/{order['id']}/reverse-payment", {"reason": "salah"})
    assert await totals(store) == (0, 24_400, -24_400)


async def test_a_booked_order_takes_no_postage(store, owner):
    order = await store.paid()
    await store.book(order)
    path = f"/orders/{order['id']}/ship"
    assert 'name="postage"' not in await text_of(store.api.http, f"/console{path}", owner)

    refused = await store.api.ask("POST", path, {"postage": {"amount": 10_000}})
    assert refused.json().get("code") == "postage_not_due"

    await store.must("POST", path, {"postage": {}})
    assert await grouped(store, "category", "expenses") == {"shipping": 20_000}


async def test_cashiers_of_one_name_keep_their_own_entries(store):
    (first, hers), (second, theirs) = [
        await a_member(store.db, store.shop, name="Siti") for _ in range(2)
    ]
    is_problem(await spend(store, 1, headers=hers), 403, "scope_missing")
    await store.must("PATCH", "/agent-rights", {"take_cash": True})
    await receive(store, await store.placed(), 110_000, "cash", hers)
    expense = (await spend(store, 9_000, headers=hers)).json()
    await spend(store, 2_000, headers=theirs)
    await store.db.execute("UPDATE memberships SET name = 'Siti A.' WHERE id = $1", first)

    rows = (await book(store, "?member=Siti"))["totals"]["by_member"]
    balances = {row["member_id"]: row["balance"]["amount"] for row in rows}
    assert balances == {str(first): 101_000, str(second): -2_000}
    assert len((await book(store, headers=hers))["data"]) == 2
    assert len((await book(store, f"?member_id={first}", theirs))["data"]) == 1

    path = f"/expenses/{expense['id']}/reverse"
    is_problem(await store.api.ask("POST", path, headers=theirs), 403, "scope_missing")
    is_problem(await spend(store, 1, "owner_drawing", hers), 403, "scope_missing")
    is_problem(await spend(store, 1, headers=hers, paid_from="BCA"), 403, "scope_missing")
    is_problem(await spend(store, 1, headers=hers, method="bank_transfer"), 403, "scope_missing")
    assert (await store.api.ask("POST", path, headers=hers)).json()["member_id"] == str(first)


@pytest.mark.quick
async def test_the_console_enters_shows_downloads_and_reverses_an_expense(store, http, owner):
    order = await store.placed()
    await store.must("PATCH", "/agent-rights", {"take_cash": True})
    member, cashier = await console_member(store.db, store.shop, "agent", name="Siti")
    assert "owner_drawing" in await text_of(http, "/console/expenses/new", owner)
    form = {"amount": "9rb", "category": "shipping", "note": "<b>ojek</b>"}

    async def post(path="", **fields):
        headers = cashier | {"idempotency-key": f"key{path}"}
        return await http.post(f"/console/expenses{path}", data=fields, headers=headers)

    assert (await post(**form, order="X-1")).status_code == 422
    for _ in range(2):
        assert (await post(**form, order=order["number"].lower())).status_code == 204

    assert await totals(store) == (0, 9_000, -9_000)
    expense_id = await store.db.fetchval(
        "SELECT id FROM expenses WHERE tenant_id = $1", store.shop.id
    )
    page = await text_of(http, f"{PAGE}&member={member}", owner)
    assert all(text in page for text in ("&lt;b&gt;ojek", order["number"], "Net of the cash book"))
    sheet = await text_of(http, "/console/payments/cash-book", owner | INDONESIAN)
    [row] = csv.DictReader(sheet.splitlines())
    assert {"-9000", "Pengeluaran", "Ongkir", "<b>ojek</b>"} <= set(row.values())
    assert "Rp9.000" in await text_of(http, f"/console/expenses/{expense_id}", cashier)
    assert (await post(f"/{expense_id}/undo")).status_code == 204
    assert await totals(store) == (0, 0, 0)


async def test_a_providers_rate_is_set_over_rest_and_in_the_console(store, http, owner):
    url = "/v1/crm/payment-accounts"
    key = store.api.key
    body = {"provider": "midtrans", "name": "M", "is_production": False, "secret_key": "SB-x" * 8}
    account = (await http.post(url, json=body | {"fee_percent": 0.7}, headers=key)).json()
    assert (account["fee"], account["fee_percent"]) == (0, 0.7)

    form = {"percent": "2,9", "fee": "2.000"}
    path = f"/console/settings/payment-accounts/{account['id']}/fee"
    assert (await http.post(path, data=form, headers=owner)).status_code == 204

    renamed = (await http.patch(f"{url}/{account['id']}", json={"name": "N"}, headers=key)).json()
    assert (renamed["fee"], renamed["fee_percent"]) == (2_000, 2.9)
    assert 'value="2.000"' in await text_of(http, path, owner)


async def test_a_payout_asks_whether_its_fee_has_the_booked_shipping(store):
    order = await store.placed(method="cod")
    await store.move(await store.book(order), "delivered")
    payout = {"amount": order["total"]["amount"] - 27_400, "fee": 27_400}  # 24_400 is booked

    is_problem(await store.api.ask("POST", "/courier-payouts", payout), 422, "fee_unclear")
    payout["fee_includes_shipping"] = True
    recorded = await store.must("POST", "/courier-payouts", payout)

    accounts = (await store.must("GET", "/money-accounts"))["data"]
    held = {(e["kind"], e["balance"]["amount"]) for e in accounts if e["balance"]["amount"]}
    assert held == {("bank", payout["amount"])}
    assert (await totals(store))[1] == 27_400

    await store.must("POST", f"/courier-payouts/{recorded['id']}/reverse", {"reason": "salah"})
    assert await totals(store) == (0, 24_400, -24_400)


@pytest.mark.parametrize(
    ("fee", "is_included", "expenses"),
    [
        pytest.param(27_400, True, 27_400, marks=pytest.mark.quick),
        (27_400, False, 51_800),
        (20_000, True, 24_400),
    ],
)
async def test_a_remittance_on_its_order_counts_booked_shipping_once(
    store, fee, is_included, expenses
):
    order = await store.placed(method="cod")
    await store.move(await store.book(order), "delivered")  # 24_400 is booked
    url = f"/orders/{order['id']}"
    body = {"method": "bank_transfer", "amount": order["total"]["amount"] - fee, "fee": fee}
    is_problem(await store.api.ask("POST", f"{url}/record-payment", body), 422, "fee_unclear")
    body["fee_includes_shipping"] = is_included

    for _ in range(2):
        payment = await store.must("POST", f"{url}/record-payment", body)
        await store.must("POST", f"/payments/{payment['id']}/correct", {"method": "cash"})
        assert (await totals(store))[1] == expenses
        accounts = (await store.must("GET", "/money-accounts"))["data"]
        held = sum(account["balance"]["amount"] for account in accounts)
        assert held == order["total"]["amount"] - expenses

        await store.must("POST", f"{url}/reverse-payment", {"reason": "salah"})
        assert await totals(store) == (0, 24_400, -24_400)


async def test_withheld_shipping_counts_once_from_the_orders_page(store, http, owner):
    order = await store.placed(method="cod")
    await store.move(await store.book(order), "delivered")
    dialog = await text_of(http, f"/console/orders/{order['id']}/record-payment", owner)
    assert 'name="fee_includes_shipping"' in dialog
    bank = (await store.must("GET", "/money-accounts"))["data"][0]["id"]
    form = {"order": order["id"], "amount": order["total"]["amount"] - 24_400, "account_id": bank}

    def post(**more):
        return http.post("/console/courier-payouts", data=form | more, headers=owner)

    form["agreed"] = field_errors(await post())["agreed"]
    assert "fee_includes_shipping" in field_errors(await post())
    assert (await post(fee_includes_shipping="true", paid_at="2024-05-02")).is_success

    assert (await totals(store))[1] == 24_400
    book = await text_of(http, "/console/payments?tab=received", owner)
    assert "paid on 2 May 2024" in book
    assert "2 May 2024, " not in book
