"""Deposit terms, collecting later and the list of receivables over HTTP."""

from tests.support.gateway.app import is_problem
from tests.support.gateway.orders import orders_api as orders_api


async def test_a_deposit_is_taken_listed_and_kept(orders_api):
    terms = {"rule": {"percent": None, "amount": 43_000}, "min_total": 0, "due_days": 3}
    await orders_api.must("PUT", "/deposit-settings", terms)
    assert await orders_api.must("GET", "/deposit-settings") == terms
    is_problem(await orders_api.ask("PUT", "/deposit-settings", {"rule": {}}), 422, "bad_deposit")

    order = await orders_api.confirmed()
    path = f"/orders/{order['id']}"
    payment = {"method": "cash", "amount": order["deposit"], "allow_partial": True}
    await orders_api.must("POST", f"{path}/record-payment", payment)
    is_problem(await orders_api.ask("POST", f"{path}/ship", {}), 409, "rest_unpaid")
    later = await orders_api.must("POST", f"{path}/collect-later", {})

    owed = await orders_api.must("GET", "/receivables")
    [row] = owed["data"]
    assert (row["due_at"], row["collect_later"]) == (later["due_at"], True)
    assert row["amount_due"]["amount"] == owed["total"]["amount"] == 100_000
    cancelled = await orders_api.must("POST", f"{path}/cancel", {"keep_deposit": True})
    assert cancelled["amount_paid"] == order["deposit"]
    assert (await orders_api.must("GET", "/receivables"))["count"] == 0
