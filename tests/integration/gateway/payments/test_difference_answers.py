"""A program gets the console's question about a difference as data, and can answer it."""

import pytest

from tests.support.gateway.app import is_problem
from tests.support.gateway.orders import orders_api as orders_api


def record(api, order, amount, method="bank_transfer", **more):
    body = {"method": method, "amount": amount, **more}
    return api.ask("POST", f"/orders/{order['id']}/record-payment", body)


async def balance(api, order):
    debts = await api.must("GET", f"/debts?customer_id={order['customer_id']}")
    return sum(row["balance"]["amount"] for row in debts["data"])


async def a_debt(api, order, amount):
    url = f"/customers/{order['customer_id']}/opening-balances"
    return await api.must("POST", url, {"amount": amount})


@pytest.mark.parametrize(
    ("surplus", "method", "answer", "kept", "owed"),
    [
        (-40_000, "bank_transfer", "waive", 0, 50_000),
        (-2_500, "bank_transfer", "fee", 0, 50_000),
        (20_000, "bank_transfer", "debts", 0, 30_000),
        pytest.param(20_000, "bank_transfer", "keep", 20_000, 30_000, marks=pytest.mark.quick),
    ],
)
async def test_a_refusal_lists_the_answers_that_book_it(
    orders_api, gateway_db, surplus, method, answer, kept, owed
):
    order = await orders_api.confirmed()
    await a_debt(orders_api, order, 50_000)
    amount = order["total"]["amount"] + surplus

    refused = await record(orders_api, order, amount, method)
    is_problem(refused, 422, "amount_too_high" if surplus > 0 else "amount_too_low")
    assert answer in refused.json()["data"]["answers"]
    wrong = await record(
        orders_api, order, amount, method, answer="part" if surplus > 0 else "keep"
    )
    is_problem(wrong, 409, "answer_not_offered")
    booked = await record(orders_api, order, amount, method, answer=answer)

    assert booked.is_success, booked.text
    assert (
        await gateway_db.fetchval(
            "SELECT sum(unapplied) FROM payments WHERE order_id = $1", order["id"]
        )
        == kept
    )
    assert await balance(orders_api, order) == owed
    assert await gateway_db.fetch("SELECT 1 FROM tickets WHERE order_id = $1", order["id"]) == []


async def test_kept_money_pays_what_a_later_payment_lacks(orders_api):
    order = await orders_api.confirmed()
    await record(orders_api, order, order["total"]["amount"] + 20_000, allow_overpayment=True)
    debt = await a_debt(orders_api, order, 50_000)

    assert (await record(orders_api, debt, 30_000)).is_success

    assert (await orders_api.must("GET", f"/orders/{debt['id']}"))["status"] != "confirmed"
