"""Postage that staff pay at a courier's counter."""

import pytest

from tests.support.gateway.app import a_key, is_problem
from tests.support.gateway.console import console_member, text_of
from tests.support.gateway.console import owner as owner
from tests.support.gateway.packing import ACCOUNT
from tests.support.gateway.returns import idr
from tests.support.gateway.shirt_shop import shirts as shirts

BANK = f"{ACCOUNT['bank']} {ACCOUNT['number']}"


@pytest.fixture(autouse=True)
async def shipping_costs_12_000(shirts):
    await shirts.ships_for(12_000)
    methods = {"methods": ["bank_transfer", "cod", "cash"], "bank_accounts": [ACCOUNT]}
    await shirts.must("PUT", "/payment-methods", methods)


async def paid(shirts):
    order = await shirts.placed("bank_transfer", M=1)
    await shirts.pay(order, 112_000, "bank_transfer")
    return order


async def spent(shirts):
    """Return each expense's amount and account, oldest first."""
    entries = (await shirts.must("GET", "/reports/cash-book?kind=expense"))["data"]
    return [(-row["amount"]["amount"], row["account"] or row["method"]) for row in entries[::-1]]


@pytest.mark.parametrize(
    ("postage", "expenses", "profit"),
    [
        (None, [], 52_000),
        ({}, [(12_000, "cash")], 40_000),
        ({"amount": idr(9_000)}, [(9_000, "cash")], 43_000),
    ],
)
async def test_postage_is_an_expense_of_its_order(shirts, postage, expenses, profit):
    await shirts.do(await paid(shirts), "ship", tracking="JNE 0123456789", postage=postage)

    assert await spent(shirts) == expenses
    assert await shirts.profits() == (40_000, profit)


async def test_refused_postage_ships_nothing(shirts, gateway_db, shop):
    order = await paid(shirts)
    path = f"/orders/{order['id']}/ship"
    packer = await a_key(gateway_db, shop, "orders:fulfil")

    is_problem(await shirts.ask("POST", path, {"postage": {}}, packer), 403, "scope_missing")
    unknown = {"postage": {"money_account_id": order["id"]}}
    is_problem(await shirts.ask("POST", path, unknown), 404, "money_account_not_found")
    by_hand = {"amount": idr(11_000), "category": "shipping", "order_id": order["id"]}
    await shirts.must("POST", "/expenses", by_hand)
    again = await shirts.ask("POST", path, {"postage": {"amount": 12_000}})
    is_problem(again, 409, "postage_not_due")

    assert (await shirts.must("GET", f"/orders/{order['id']}"))["status"] == "paid"
    assert await spent(shirts) == [(11_000, "cash")]


async def test_the_console_offers_the_fee_to_those_who_may_spend(shirts, gateway_db, shop, owner):
    order = await paid(shirts)
    address = f"/console/orders/{order['id']}/ship"
    _, packer = await console_member(gateway_db, shop, "agent", preset="packing")
    accounts = (await shirts.must("GET", "/money-accounts"))["data"]
    [bank] = (account["id"] for account in accounts if account["kind"] == "bank")
    form = {"tracking": "JNE 0123456789", "postage": "12.000", "money_account_id": bank}

    assert 'name="postage"' not in await text_of(shirts.http, address, packer)
    assert (await shirts.http.post(address, data=form, headers=packer)).status_code == 403
    dialog = await text_of(shirts.http, address, owner)
    assert 'value="12.000"' in dialog
    assert BANK in dialog
    await shirts.http.post(address, data=form, headers=owner)

    assert await spent(shirts) == [(12_000, BANK)]


async def test_a_number_that_is_typed_later_brings_its_postage(shirts, owner):
    order = await paid(shirts)
    page = f"/console/orders/{order['id']}"
    await shirts.http.post(f"{page}/ship", data={"postage": "12.000"}, headers=owner)
    assert await spent(shirts) == []
    assert 'value="12.000"' in await text_of(shirts.http, f"{page}/tracking-number", owner)

    form = {"tracking": "JNE 0123456789", "postage": "13.000"}
    await shirts.http.post(f"{page}/tracking-number", data=form, headers=owner)

    assert await spent(shirts) == [(13_000, "cash")]
    assert 'name="postage"' not in await text_of(shirts.http, f"{page}/tracking-number", owner)


@pytest.mark.parametrize("way", ["rest", "typed"])
async def test_a_list_books_each_fee_once_and_none_for_cod(shirts, owner, way):
    orders = [await paid(shirts), await paid(shirts), await shirts.placed("cod", M=1)]
    numbers = {order["number"]: f"JNE 012345678{n}" for n, order in enumerate(orders)}
    rows = [{"number": number, "tracking": tracking} for number, tracking in numbers.items()]
    typed = {f"tracking-{number}": tracking for number, tracking in numbers.items()}
    typed["order_ids"] = [order["id"] for order in orders]
    page = "/console/shipments/tracking"
    assert (await text_of(shirts.http, page, owner)).count('"books_postage" value="true" chec') == 2

    for _ in range(2):
        if way == "rest":
            await shirts.must("POST", "/shipments/tracking", {"rows": rows, "postage": {}})
        else:
            form = typed | {"books_postage": 1}
            sent = await shirts.http.post(f"{page}/parcels", data=form, headers=owner)
            assert "Rows saved: 3 of 3." in sent.text

    assert await spent(shirts) == [(12_000, "cash")] * 2
