"""A transfer without its unique code, or rounded up, settles the order."""

import math

import pytest

from tests.support.bank.codes import fixed_codes as fixed_codes
from tests.support.gateway.app import is_problem
from tests.support.gateway.console import field_errors, text_of
from tests.support.gateway.console import owner as owner
from tests.support.gateway.corrections import charges, rupiah
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.payments import ACCOUNT
from tests.support.gateway.refunds import store as store

PRICE = 112_000
ROUNDED_UP = 113_000
near = pytest.mark.parametrize("came", [PRICE, ROUNDED_UP])


@pytest.fixture(autouse=True)
async def unique_codes(store):
    methods = {"methods": ["bank_transfer", "cod"], "bank_accounts": [ACCOUNT]}
    await store.must("PUT", "/payment-methods", methods | {"unique_amount": True})


def total(order):
    return order["total"]["amount"]


async def deposit_order(store):
    await store.must("PUT", "/deposit-settings", {"rule": {"percent": 25}})
    return await store.placed()


async def record_in_console(store, owner, order, amount, method="bank_transfer"):
    url = f"/console/orders/{order['id']}/record-payment"
    form = {"method": method, "amount": amount}
    response = await store.api.http.post(url, data=form, headers=owner)
    assert response.is_success, response.text
    return response


async def correct(store, payment, amount):
    return await store.ask("POST", f"/payments/{payment['id']}/correct", {"amount": rupiah(amount)})


async def assert_books_hold(store, amount):
    figures = await store.figures("sales", "net_cash", "order_totals", "part_payments", "waived")
    assert figures == (amount, amount, 0, 0)
    assert await store.figures("gross-profit", "net_profit") == (amount,)
    assert await store.open_tickets() == []


@pytest.mark.quick
@near
async def test_the_console_takes_a_near_amount_without_a_question(store, owner, came):
    order = await store.placed()

    response = await record_in_console(store, owner, order, came)

    assert "still due" not in str(response.headers)
    assert await store.state(order) == ("paid", came, 0)
    assert charges(await store.order(order))["rounding"] == came - total(order)
    await assert_books_hold(store, came)


async def test_rest_takes_only_a_near_amount_and_only_on_request(store):
    order = await store.placed()
    cases = [
        (PRICE, False, "amount_too_low"),
        (ROUNDED_UP, False, "amount_too_high"),
        (PRICE - 1, True, "amount_too_low"),
        (ROUNDED_UP + 1, True, "amount_too_high"),
    ]
    for amount, accept_near, code in cases:
        body = {"method": "bank_transfer", "amount": rupiah(amount), "accept_near": accept_near}

        refused = await store.ask("POST", f"/orders/{order['id']}/record-payment", body)

        assert is_problem(refused, 422, code), amount
        assert await store.state(order) == ("confirmed", 0, total(order)), amount


async def test_cash_needs_no_code_and_is_not_rounded_up(store, owner):
    order = await store.placed()

    asked = await record_in_console(store, owner, order, ROUNDED_UP, "cash")
    assert 'value="change"' in asked.text

    await record_in_console(store, owner, order, PRICE, "cash")
    assert await store.state(order) == ("paid", PRICE, 0)


async def test_one_transfer_settles_two_orders(store, owner):
    orders = [await store.placed(), await store.placed()]
    came = math.ceil(sum(map(total, orders)) / 1000) * 1000
    form = {"method": "bank_transfer", "amount": came, "order": [o["id"] for o in orders]}

    await store.api.http.post("/console/orders/shared-payment", data=form, headers=owner)

    assert [(await store.order(order))["status"] for order in orders] == ["paid", "paid"]
    await assert_books_hold(store, came)


@pytest.mark.parametrize("parts", [(28_000, 84_000), (29_000, 83_000)])
async def test_a_deposit_and_its_balance_need_no_code(store, owner, parts):
    order = await deposit_order(store)

    for part in parts:
        await record_in_console(store, owner, order, part)

    assert await store.state(order) == ("paid", PRICE, 0)
    await assert_books_hold(store, PRICE)


async def test_a_full_refund_returns_what_came(store):
    order = await store.placed()
    await store.record(order, ROUNDED_UP, accept_near=True)

    await store.refund(order)

    assert await store.figures("sales", "refunds", "net_cash") == (ROUNDED_UP, 0)
    assert await store.figures("gross-profit", "net_profit") == (0,)


async def test_a_corrected_order_keeps_its_rounding(store):
    order = await store.placed()
    await store.record(order, PRICE, accept_near=True)

    await store.correct(order, note="Tanpa nota")
    assert await store.state(order) == ("paid", PRICE, 0)

    await store.correct(order, store.line("GAMIS-M", 2))
    assert await store.state(order) == ("confirmed", PRICE, 100_000)


async def test_a_receipt_is_corrected_to_what_came_and_back(store):
    order = await store.placed()
    wrong = await store.record(order, total(order))
    await store.must("POST", f"/orders/{order['id']}/ship", {})

    right = (await correct(store, wrong, ROUNDED_UP)).json()
    assert await store.state(order) == ("shipped", ROUNDED_UP, 0)
    await assert_books_hold(store, ROUNDED_UP)

    for amount in (PRICE - 1, ROUNDED_UP + 1):
        assert is_problem(await correct(store, right, amount), 422, "not_near")
    assert is_problem(await correct(store, wrong, ROUNDED_UP), 409, "cannot_correct")

    await correct(store, right, total(order))
    assert charges(await store.order(order)) == charges(order)
    await assert_books_hold(store, total(order))


async def test_a_partly_refunded_receipt_is_corrected(store):
    order = await store.placed()
    wrong = await store.record(order, total(order))
    await store.refund(order, amount=60_500)

    right = (await correct(store, wrong, PRICE)).json()
    assert await store.state(order) == ("paid", PRICE - 60_500, 0)
    assert await store.figures("gross-profit", "net_profit") == (PRICE - 60_500,)

    await store.post(f"/payments/{right['id']}/refund")
    assert await store.figures("gross-profit", "net_profit") == (0,)


async def test_a_corrected_deposit_changes_the_balance(store):
    order = await deposit_order(store)
    wrong = await store.record(order, 29_000, accept_near=True)

    await correct(store, wrong, 28_000)

    assert await store.state(order) == ("confirmed", 28_000, total(order) - 28_000)


async def test_a_couriers_money_is_never_near(store):
    _, remittance = await store.remitted()

    assert is_problem(await correct(store, remittance, 97_000), 422, "not_near")


async def test_the_dialog_corrects_an_amount_within_its_range(store, http, owner):
    order = await store.placed()
    wrong = await store.record(order, total(order))
    url = f"/console/payments/{wrong['id']}/correct"
    form = {"method": "bank_transfer"}
    assert "From Rp112.000 to Rp113.000." in await text_of(http, url, owner)

    refused = await http.post(url, data=form | {"amount": "100rb"}, headers=owner)
    assert "Enter Rp112.000 to Rp113.000." in field_errors(refused)["amount"]

    await http.post(url, data=form | {"amount": "112rb"}, headers=owner)
    assert await store.state(order) == ("paid", PRICE, 0)


@pytest.mark.parametrize(("came", "pays_for_both"), [(PRICE, False), (ROUNDED_UP, True)])
async def test_a_debt_is_settled_while_a_return_is_open(store, came, pays_for_both):
    order = await store.placed(("GAMIS-M", 2))
    await store.must("POST", f"/orders/{order['id']}/collect-later", {})
    await store.must("POST", f"/orders/{order['id']}/ship", {})
    await store.came_back(order)
    before = await store.state(order)
    amount = came + 100_000 * pays_for_both

    await store.record(order, amount, accept_near=True)
    assert (await store.state(order))[1:] == (amount, 0)

    await store.must("POST", f"/orders/{order['id']}/reverse-payment", {"reason": "salah"})
    assert await store.state(order) == before


async def test_a_returned_dress_is_refunded_at_its_price(store):
    order = await store.placed()
    await store.record(order, ROUNDED_UP, accept_near=True)
    await store.must("POST", f"/orders/{order['id']}/ship", {})

    await store.step(await store.came_back(order), "refund")

    assert await store.figures("sales", "refunds") == (100_000,)
