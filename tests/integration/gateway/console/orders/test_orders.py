"""The order and payment pages, as owners and agents use them."""

import re

import pytest

from shared.kernel.ids import new_id
from tests.support.gateway.console import INDONESIAN, field_errors, text_of
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.surplus import surplus_gets_a_ticket


@pytest.mark.quick
async def test_an_order_goes_from_cash_to_delivered_and_refunded_once(
    http, orders_api, owner, agent
):
    order = await orders_api.confirmed()
    url = f"/console/orders/{order['id']}"
    cash = {"method": "cash", "amount": "143.000"}
    assert "Menunggu pembayaran" in await text_of(http, url, owner | INDONESIAN)
    assert "record-payment" not in await text_of(http, url, agent)
    assert (await http.post(f"{url}/record-payment", data=cash, headers=agent)).status_code == 403
    short = await http.post(f"{url}/record-payment", data=cash | {"amount": "14rb"}, headers=owner)
    assert "Rp129.000 less than the Rp143.000 due" in short.text

    for action, data in (
        ("record-payment", cash),
        ("prepare", {}),
        ("ship", {"tracking": "<b>JNE 1</b>"}),
        ("deliver", {}),
    ):
        if data:
            assert "<form" in await text_of(http, f"{url}/{action}", owner)
        response = await http.post(f"{url}/{action}", data=data, headers=owner)
        assert response.status_code == 204, response.text

    page = await text_of(http, url, owner)
    for expected in ("Completed", "Jl. Melati 5", "&lt;b&gt;JNE 1", "Recorded by"):
        assert expected in page
    assert "Paid in full" in await text_of(http, f"{url}/receipt", agent)
    slip = await text_of(http, f"{url}/packing-slip", agent)
    assert "Jl. Melati 5" in slip
    assert "Rp" not in slip

    [refund_url] = re.findall(r"/console/payments/[\w-]+/refund(?!-)", page)
    part = {"amount": "10.000", "refunded": "0"}
    assert "143.000" in await text_of(http, refund_url, owner)
    answers = [await http.post(refund_url, data=part, headers=who) for who in (agent, owner, owner)]
    assert [each.status_code for each in answers] == [403, 204, 409]
    assert "Rp10.000 is refunded" in await text_of(http, url, owner)


@pytest.mark.quick
async def test_the_list_filters_pages_and_exports(http, orders_api, owner, agent, monkeypatch):
    monkeypatch.setattr("gateway.interface.console.orders.pages._PAGE_SIZE", 1)
    assert "No orders yet" in await text_of(http, "/console/orders", owner)
    first = await orders_api.confirmed(1)
    second = await orders_api.confirmed(1)
    await http.post(f"/console/orders/{first['id']}/cancel", data={"reason": "x"}, headers=agent)

    page = await text_of(http, "/console/orders?period=today", owner)
    assert (second["number"] in page, first["number"] in page) == (True, False)
    [cursor] = re.findall(r"cursor=([\w-]+)", page)
    assert first["number"] in await text_of(http, f"/console/orders?cursor={cursor}", owner)
    assert first["number"] in await text_of(http, "/console/orders?status=cancelled", owner)
    assert "No orders match" in await text_of(http, "/console/orders?period=yesterday", owner)

    export = await text_of(http, "/console/orders/export?status=confirmed", owner)
    assert (second["number"] in export, first["number"] in export) == (True, False)
    assert (await http.get("/console/orders/export", headers=agent)).status_code == 403


@pytest.mark.quick
async def test_an_order_made_by_hand_starts_from_the_basket_and_is_placed_once(
    http, orders_api, agent
):
    await orders_api.basket(3)
    assert orders_api.customer in await text_of(http, "/console/orders/new", agent)
    assert "Rp208.000" in await text_of(
        http, f"/console/orders/new?customer={orders_api.customer}", agent
    )
    form = {
        "order_id": str(new_id()),
        "customer": orders_api.customer,
        "product": orders_api.product["id"],
        "variant": orders_api.product["variants"][0]["id"],
        "quantity": "1",
        "method": "shipping",
        "address": "",
        "total": "78000",
    }

    def post(path="", **changes):
        return http.post(f"/console/orders/new{path}", data=form | changes, headers=agent)

    more = await post(f"/preview?add_product={form['product']}&add={form['variant']}")
    assert "Rp143.000" in more.text
    assert "address" in field_errors(await post())
    assert "has changed" in (await post(address="Jl. Dago 1", total="70000")).text
    assert await orders_api.reserved() == 0
    for _ in range(2):
        placed = await post(address="Jl. Dago 1")
        assert placed.headers["hx-redirect"] == f"/console/orders/{form['order_id']}"
    assert await orders_api.reserved() == 1


async def test_unapplied_money_outlasts_its_ticket_until_it_is_refunded(
    http, orders_api, owner, gateway_db
):
    tickets = []
    refunds = []
    for order in (await orders_api.confirmed(), await orders_api.confirmed()):
        over = {"method": "qris", "amount": 150_000, "allow_overpayment": True}
        with surplus_gets_a_ticket():
            await orders_api.must("POST", f"/orders/{order['id']}/record-payment", over)
        ticket = await gateway_db.fetchval(
            "SELECT id FROM tickets WHERE order_id = $1", order["id"]
        )
        url = f"/console/payments/tickets/{ticket}/actions"
        assert url in await text_of(http, f"/console/tickets/{ticket}", owner)
        actions = await text_of(http, url, owner | {"x-region": "money"})
        assert f"/console/orders/{order['id']}" in actions
        tickets.append(ticket)
        refunds += re.findall(r"/console/payments/[\w-]+/refund", actions)
    page = await text_of(http, "/console/payments", owner | INDONESIAN)
    assert (page.count("Rp7.000"), "kembalikan kelebihan bayar" in page) == (2, False)
    history = await text_of(http, f"/console/customers/{order['customer_id']}", owner | INDONESIAN)
    assert ("kembalikan kelebihan bayar" in history, "overpayment" in history) == (True, False)

    closed = await http.post(
        f"/v1/crm/tickets/{tickets[0]}/move", json={"status": "closed"}, headers=orders_api.key
    )
    assert closed.is_success, closed.text
    await http.post(refunds[1], data={"amount": "7.000"}, headers=owner)

    page = await text_of(http, "/console/payments", owner)
    assert (page.count("Rp7.000"), "return the overpayment" in page) == (1, False)
    await http.post(refunds[0], data={"amount": "7.000"}, headers=owner)
    assert "All money is accounted for" in await text_of(http, "/console/payments", owner)
    assert "\N{MINUS SIGN}Rp7.000" in await text_of(http, "/console/payments?tab=received", owner)
    assert "Nothing compared" in await text_of(http, "/console/payments?tab=reconciliation", owner)

    other = await http.post("/v1/crm/tickets", json={"subject": "Kulkas"}, headers=orders_api.key)
    assert (
        await text_of(http, f"/console/payments/tickets/{other.json()['id']}/actions", owner) == ""
    )


async def test_a_known_phone_number_does_not_make_a_second_customer(http, owner):
    def add(phone):
        data = {"name": "Budi", "phone": phone}
        return http.post("/console/orders/new/customer", data=data, headers=owner)

    first = await add("0857 1111 2222")
    again = await add("+6285711112222")

    assert first.headers["hx-redirect"] == again.headers["hx-redirect"]
    assert "phone" in field_errors(await add("12"))
