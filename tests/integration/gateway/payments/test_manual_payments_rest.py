"""Recording and reversing a payment over HTTP."""

from tests.support.gateway.app import a_key, is_problem
from tests.support.gateway.orders import orders_api as orders_api

TOTAL = {"amount": 143_000, "currency": "IDR"}


async def test_a_transfer_is_recorded_with_its_own_scope_and_closes_the_link(
    orders_api, shop, gateway_db
):
    order = await orders_api.confirmed()
    sandbox = {"provider": "sandbox", "name": "Sandbox", "is_production": False, "secret_key": "k"}
    await orders_api.http.post("/v1/crm/payment-accounts", json=sandbox, headers=orders_api.key)
    link = await orders_api.http.post(
        f"/v1/crm/orders/{order['id']}/payment", headers=orders_api.key
    )
    url, body = f"/orders/{order['id']}/record-payment", {"method": "Transfer", "amount": TOTAL}

    agent = await a_key(gateway_db, shop, "orders:write")
    is_problem(await orders_api.ask("POST", url, body, agent), 403, "scope_missing")
    assert (await orders_api.ask("POST", url, body | {"method": "gold"})).status_code == 422
    payment = await orders_api.must("POST", url, body)
    is_problem(await orders_api.ask("POST", url, body), 409, "already_paid")

    assert (payment["method"], payment["received"]) == ("bank_transfer", TOTAL)
    assert payment["recorded_by"]
    assert payment["account_id"] is None
    closed = await orders_api.http.get(
        f"/v1/crm/payments/{link.json()['id']}", headers=orders_api.key
    )
    assert closed.json()["url"] is None

    url = f"/orders/{order['id']}/reverse-payment"
    is_problem(await orders_api.ask("POST", url, {"reason": " "}), 422, "bad_text")
    assert (await orders_api.must("POST", url, {"reason": "salah pesanan"}))["status"] == "reversed"
    assert (await orders_api.must("GET", f"/orders/{order['id']}"))["status"] == "confirmed"
