"""Recording and reversing a payment over HTTP."""

from tests.support.gateway.app import a_key, is_problem
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.payments import ACCOUNT

TOTAL = {"amount": 143_000, "currency": "IDR"}


def idr(amount):
    return {"amount": amount, "currency": "IDR"}


async def test_a_transfer_is_recorded_with_its_own_scope_and_closes_the_link(
    orders_api, shop, gateway_db
):
    order = await orders_api.confirmed()
    sandbox = {"provider": "sandbox", "name": "Sandbox", "is_production": False, "secret_key": "k"}
    await orders_api.http.post("/v1/crm/payment-accounts", json=sandbox, headers=orders_api.key)
    link = await orders_api.http.post(
        f"/v1/crm/orders/{order['id']}/payment", headers=orders_api.key
    )
    url = f"/orders/{order['id']}/record-payment"
    body = {"method": "Transfer", "amount": TOTAL}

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


async def test_a_transfer_names_one_of_several_accounts(orders_api):
    accounts = [ACCOUNT, ACCOUNT | {"bank": "Mandiri", "number": "987654"}]
    settings = {"methods": ["link"], "bank_accounts": accounts}
    await orders_api.must("PUT", "/payment-methods", settings)
    url = f"/orders/{(await orders_api.confirmed())['id']}/record-payment"
    body = {"method": "bank_transfer", "amount": TOTAL}

    asked = await orders_api.ask("POST", url, body)
    is_problem(asked, 422, "bad_receipt")
    [_, second] = asked.json()["data"]["choices"]
    payment = await orders_api.must("POST", url, body | {"paid_into": second})
    assert payment["paid_into"] == "Mandiri 987654"

    cash = await orders_api.must("POST", f"/payments/{payment['id']}/correct", {"method": "cash"})
    back = {"method": "bank_transfer"}
    unnamed = await orders_api.ask("POST", f"/payments/{cash['id']}/correct", back)
    is_problem(unnamed, 422, "bad_receipt")


async def test_parts_and_stray_money_are_booked_once_moved_corrected_and_waived(orders_api):
    order = await orders_api.confirmed()
    other = await orders_api.confirmed()
    path = f"/orders/{order['id']}"
    night = "2026-01-05T16:30:00Z"
    url = f"{path}/record-payment"
    part = {"method": "cash", "amount": idr(80_000), "allow_partial": True, "paid_at": night}
    for wrong, code in (
        ({"allow_partial": False}, "amount_too_low"),
        ({"amount": idr(0)}, "amount_too_low"),
        ({"paid_at": "2999-01-01T00:00:00Z"}, "bad_receipt"),
        ({"method": "bank_transfer", "paid_into": "999"}, "bad_receipt"),
        ({"as_unapplied": True, "fee": idr(5)}, "bad_fee"),
    ):
        is_problem(await orders_api.ask("POST", url, part | wrong), 422, code)

    for _ in range(2):
        first = (await orders_api.ask("POST", url, part, {"idempotency-key": "dp"})).json()
    seen = await orders_api.must("GET", path)
    assert (seen["amount_paid"], seen["amount_due"]) == (idr(80_000), idr(63_000))

    shared = {"method": "cash", "amount": idr(205_000), "allow_overpayment": True}
    shared["orders"] = [{"order_id": other["id"]}]
    [surplus] = (await orders_api.must("POST", "/payments/record", shared))["data"]
    await orders_api.must("POST", f"/payments/{surplus['id']}/apply", {"order_id": order["id"]})
    right = await orders_api.must("POST", f"/payments/{first['id']}/correct", {"method": "qris"})
    waived = await orders_api.must("POST", f"{path}/waive", {"reason": "pembulatan"})

    assert (right["corrects"], right["paid_at"]) == (first["id"], night)
    assert (waived["status"], waived["amount_paid"]) == ("paid", idr(142_000))
    listed = await orders_api.http.get(
        "/v1/crm/payments", params={"order_id": order["id"]}, headers=orders_api.key
    )
    assert [each["received"]["amount"] for each in listed.json()["data"]] == [80_000, 205_000, 0]
