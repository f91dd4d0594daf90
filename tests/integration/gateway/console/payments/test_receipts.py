"""Part payments, stray money, shared transfers and corrections on the order's page."""

import html
import re

import pytest

from tests.support.gateway.console import field_errors, opened_dialogs, text_of
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.payments import ACCOUNT

SECOND_ACCOUNT = ACCOUNT | {"bank": "Mandiri", "number": "9876543210"}


def hidden_fields(text):
    found = re.findall(r'type="hidden"\s+name="(\w+)"\s+value="([^"]*)"', text)
    return {name: html.unescape(value) for name, value in found}


@pytest.fixture
def record(http, owner):
    async def record(url, amount, answer=None, **fields):
        """Fill in the dialog, answer its question, and return what was sent last."""
        form = hidden_fields(await text_of(http, url, owner))
        form |= {"method": "cash", "amount": amount} | fields
        response = await http.post(url, data=form, headers=owner)
        if answer:
            assert f'value="{answer}"' in response.text
            form |= hidden_fields(response.text)
            assert "answer" in field_errors(await http.post(url, data=form, headers=owner))
            form["answer"] = answer
            response = await http.post(url, data=form, headers=owner)
        assert response.status_code == 204, response.text
        return form

    return record


async def balance(orders_api, order):
    found = await orders_api.must("GET", f"/orders/{order['id']}")
    return found["status"], found["amount_paid"]["amount"], found["amount_due"]["amount"]


async def test_a_part_is_booked_once_and_its_rest_is_waived(http, orders_api, owner, agent, record):
    order = await orders_api.confirmed()
    url = f"/console/orders/{order['id']}"

    sent = await record(f"{url}/record-payment", "80rb", "part")
    repeat = await http.post(f"{url}/record-payment", data=sent, headers=owner)

    assert "has a new payment" in repeat.text
    assert await balance(orders_api, order) == ("confirmed", 80_000, 63_000)
    assert "Sisa Rp63.000, jatuh tempo" in await opened_dialogs(http, url, owner)
    assert "waits for the owner" in await text_of(http, url, agent)
    for path in ("/console/orders", f"{url}/receipt", f"{url}/packing-slip"):
        text = await text_of(http, path, owner)
        assert ("Part-paid" in text, "Rp63.000" in text, "in full" in text) == (True, True, False)

    waive = {"reason": "Langganan"}
    assert (await http.post(f"{url}/waive", data=waive, headers=agent)).status_code == 403
    await http.post(f"{url}/waive", data=waive, headers=owner)
    assert await balance(orders_api, order) == ("paid", 80_000, 0)
    assert "Waived: Rp63.000" in await text_of(http, url, owner)


async def test_an_answer_does_not_count_for_a_changed_amount(http, orders_api, owner):
    order = await orders_api.confirmed()
    url = f"/console/orders/{order['id']}/record-payment"
    form = {"method": "cash"}
    asked = await http.post(url, data=form | {"amount": "142.000"}, headers=owner)

    form |= hidden_fields(asked.text) | {"amount": "14.200", "answer": "waive"}

    assert "Rp128.800 less" in (await http.post(url, data=form, headers=owner)).text
    assert await balance(orders_api, order) == ("confirmed", 0, 143_000)


async def test_money_for_a_cancelled_order_pays_the_next_one(http, orders_api, owner, record):
    old = await orders_api.confirmed(1)
    new = await orders_api.confirmed()
    old_url, url = (f"/console/orders/{each['id']}" for each in (old, new))
    await http.post(f"{old_url}/cancel", data={"reason": "x"}, headers=owner)
    late = {"method": "qris", "amount": "78.000"}
    asked = await http.post(f"{old_url}/record-payment", data=late, headers=owner)
    assert "no longer waits for payment" in asked.text

    await record(f"{old_url}/record-payment", "78.000")

    assert new["number"] in await opened_dialogs(http, "/console/payments", owner)
    [apply] = re.findall(r'hx-get="([^"]+/apply[^"]*)"', await text_of(http, url, owner))
    form = hidden_fields(await text_of(http, apply, owner)) | {"order": new["id"]}
    answers = [await http.post(apply, data=form, headers=owner) for _ in range(2)]
    assert [each.status_code for each in answers] == [204, 409]
    assert await balance(orders_api, new) == ("confirmed", 78_000, 65_000)
    assert "Rp78.000 untuk pesanan ini" in await opened_dialogs(http, url, owner)
    assert f"used for order {new['number']}" in await text_of(http, old_url, owner)


async def test_a_remittance_pays_parcels_and_is_corrected_and_reversed(
    http, orders_api, owner, record
):
    methods = {"methods": ["bank_transfer", "cod"], "bank_accounts": [ACCOUNT, SECOND_ACCOUNT]}
    await orders_api.must("PUT", "/payment-methods", methods)
    orders = []
    for _ in range(2):
        path = f"/orders/{(await orders_api.basket(1))['id']}"
        await orders_api.must("PUT", f"{path}/payment-method", {"method": "cod"})
        shown = await orders_api.must("POST", f"{path}/show")
        await orders_api.must("POST", f"{path}/confirm", {"recap": shown["recap"]})
        orders.append(await orders_api.must("POST", f"{path}/ship", {}))
    shared = "/console/orders/shared-payment"
    url = f"/console/orders/{orders[1]['id']}"
    form = {"order": [each["id"] for each in orders], "method": "bank_transfer"}
    assert (await text_of(http, shared, owner)).count("Rp78.000") == 2
    no_account = await http.post(shared, data=form | {"amount": "150.000"}, headers=owner)
    assert "paid_into" in field_errors(no_account)

    await record(shared, "150.000", fee="6.000", paid_into="Mandiri", paid_at="2024-05-02", **form)

    assert [await balance(orders_api, each) for each in orders] == [("shipped", 75_000, 0)] * 2
    page = await text_of(http, url, owner)
    assert "Mandiri 9876543210 · Paid on 2 May 2024" in page
    [correct] = re.findall(r"/console/payments/[\w-]+/correct", page)
    future = await http.post(
        correct, data={"method": "cash", "paid_at": "9999-12-31"}, headers=owner
    )
    assert "paid_at" in field_errors(future)
    await http.post(correct, data={"method": "cash", "paid_into": "Mandiri"}, headers=owner)
    page = await text_of(http, url, owner)
    assert ("Corrected" in page, "Mandiri" in page) == (True, False)

    [undo] = re.findall(r"/console/activity/payments/[\w-]+/undo", page)
    await http.post(undo, headers=owner)
    assert [await balance(orders_api, each) for each in orders] == [("confirmed", 0, 78_000)] * 2


async def test_an_order_is_sent_now_and_collected_later(http, orders_api, owner, agent):
    order = await orders_api.confirmed()
    url = f"/console/orders/{order['id']}"
    [day] = re.findall(r'value="([\d-]+)"', await text_of(http, f"{url}/collect-later", owner))
    past = await http.post(f"{url}/collect-later", data={"due_at": "2020-01-01"}, headers=owner)
    assert "due_at" in field_errors(past)

    await http.post(f"{url}/collect-later", data={"due_at": day}, headers=owner)

    for step in ("ship", "deliver"):
        assert f"{url}/{step}" in await text_of(http, url, agent)
        assert (await http.post(f"{url}/{step}", data={"tracking": ""}, headers=agent)).is_success
    assert "Rp143.000" in await text_of(http, "/console/payments?tab=owed", agent)
    assert "still owed Rp143.000" in await text_of(http, "/console/payments", owner)
    assert "has no chat" in (await http.post(f"{url}/request-rest", headers=owner)).text


@pytest.mark.parametrize("is_kept", [True, False])
async def test_a_cancelled_orders_deposit_is_kept_or_owed(http, orders_api, owner, record, is_kept):
    url = f"/console/orders/{(await orders_api.confirmed())['id']}"
    await record(f"{url}/record-payment", "50.000", "part")
    assert "the Rp50.000 already paid" in await text_of(http, f"{url}/cancel", owner)

    await http.post(f"{url}/cancel", data={"keep_deposit": str(is_kept)}, headers=owner)

    page = await text_of(http, url, owner)
    assert ("The shop keeps Rp50.000" in page, "You hold" in page) == (is_kept, not is_kept)
