"""Deposit terms, collecting later and the list of receivables over HTTP."""

from datetime import datetime
from zoneinfo import ZoneInfo

from tests.support.gateway.app import a_member, is_problem
from tests.support.gateway.console import console_member, text_of
from tests.support.gateway.orders import orders_api as orders_api

NEW_TERMS = {"made_to_order_only": False, "round_to": 0, "due_by_ready_day": False}


async def test_a_deposit_is_taken_listed_and_kept(orders_api):
    terms = {"rule": {"percent": None, "amount": 43_000}, "min_total": 0, "due_days": 3}
    await orders_api.must("PUT", "/deposit-settings", terms)
    assert await orders_api.must("GET", "/deposit-settings") == terms | NEW_TERMS | {
        "approval_above": None
    }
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


async def test_a_client_keeps_the_terms_that_it_does_not_name(orders_api):
    async def saved(terms):
        await orders_api.must("PUT", "/deposit-settings", terms)
        read = await orders_api.must("GET", "/deposit-settings")
        return tuple(read[name] for name in ("due_days", *NEW_TERMS))

    untouched = await orders_api.must("GET", "/deposit-settings")
    assert await saved(untouched) == (7, False, 0, True)
    assert await saved(untouched | {"due_days": 3}) == (3, False, 0, False)
    assert await saved({"round_to": 1000, "made_to_order_only": True}) == (7, True, 1000, True)
    assert await saved({"rule": {"percent": 50}, "due_days": 7}) == (7, True, 1000, False)
    refused = await orders_api.ask("PUT", "/deposit-settings", {"round_to": 7})
    is_problem(refused, 422, "bad_deposit")


async def test_a_pre_order_has_a_round_deposit_and_its_rest_is_due_when_it_is_ready(orders_api):
    terms = {"rule": {"percent": 50}, "round_to": 1000, "made_to_order_only": True}
    await orders_api.must("PUT", "/deposit-settings", terms)
    assert (await orders_api.confirmed())["deposit"] is None

    await orders_api.must("PATCH", f"/products/{orders_api.product['id']}", {"lead_days": 3})
    order = await orders_api.confirmed()
    path = f"/orders/{order['id']}"
    assert (order["total"]["amount"], order["deposit"]["amount"]) == (143_000, 72_000)
    more = {"method": "cash", "amount": {"amount": 75_000, "currency": "IDR"}}
    is_problem(await orders_api.ask("POST", f"{path}/record-payment", more), 422, "amount_too_low")
    await orders_api.must("POST", f"{path}/record-payment", more | {"allow_partial": True})

    due_at = datetime.fromisoformat((await orders_api.must("GET", path))["due_at"])
    assert due_at.astimezone(ZoneInfo("Asia/Jakarta")).date().isoformat() == order["ready_on"]


async def test_a_customer_is_not_erased_while_the_shop_holds_her_money(orders_api):
    order = await orders_api.confirmed()
    path = f"/orders/{order['id']}"
    customer = f"/customers/{order['customer_id']}"
    part = {"method": "cash", "amount": {"amount": 20_000, "currency": "IDR"}}
    payment = await orders_api.must(
        "POST", f"{path}/record-payment", part | {"allow_partial": True}
    )
    await orders_api.must("POST", f"{path}/cancel", {})

    refused = await orders_api.ask("DELETE", customer)

    is_problem(refused, 409, "customer_busy")
    assert f"money on order {order['number']}" in refused.text
    refund = f"/v1/crm/payments/{payment['id']}/refund"
    await orders_api.http.post(refund, json={"by_hand": True}, headers=orders_api.key)
    assert (await orders_api.ask("DELETE", customer)).status_code == 204


async def test_a_packer_is_not_shown_what_the_shop_is_owed(http, orders_api, gateway_db, shop):
    order = await orders_api.confirmed()
    await orders_api.must("POST", f"/orders/{order['id']}/collect-later")
    _, token = await a_member(gateway_db, shop, "agent", preset="packing")
    _, packer = await console_member(gateway_db, shop, "agent", preset="packing")
    _, cashier = await console_member(gateway_db, shop, "agent", preset="cashier")

    is_problem(await orders_api.ask("GET", "/receivables", headers=token), 403, "right_missing")
    assert (await http.get("/console/payments?tab=owed", headers=packer)).status_code == 403
    for url in ("/console/payments", "/console/orders?tab=unpaid"):
        assert "tab=owed" not in await text_of(http, url, packer)
        assert "Due on orders not handed over" in await text_of(http, url, cashier)
