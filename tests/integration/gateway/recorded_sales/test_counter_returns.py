"""A return at the counter is one sheet, and a tab sends nothing."""

import asyncio

import pytest

from shared.kernel.ids import new_id
from tests.support.counter import NEW
from tests.support.gateway.console import console_member
from tests.support.gateway.payments import ACCOUNT

SHEET = "/console/returns/counter"


@pytest.fixture
def sell(http, stall, owner):
    """Sells three dresses at Rp100.000 to a customer who has a chat."""

    async def sell(paid_now, **fields):
        dress = stall.dress()
        form = {"order_id": new_id(), "customer": stall.customer, "paid_now": paid_now}
        form |= {"product": dress.product_id, "variant": dress.variant_id, "quantity": 3}
        form |= {"conversation": stall.chat, "send_link": True}
        response = await http.post(NEW, data=form | fields, headers=owner)
        assert response.status_code == 204, response.text
        return await stall.order({"id": form["order_id"]})

    return sell


def a_sheet(sale, **fields):
    line = sale["lines"][0]["id"]
    form = {"key": new_id(), "order": sale["id"], "line": line, "returned": line}
    return form | {"units": 1, "by_hand": True} | fields


async def returns_of(stall):
    return (await stall.must("GET", "/returns"))["data"]


async def on_hand(stall):
    query = "SELECT on_hand FROM variants WHERE id = $1"
    return await stall.db.fetchval(query, stall.dress().variant_id)


@pytest.mark.quick
async def test_a_sheet_sent_twice_restocks_and_refunds_once(http, stall, owner, sell):
    sale = await sell("qris", discount="10%", reason="Langganan")
    before = await on_hand(stall)
    form = a_sheet(sale, way="cash", payout=90_000)

    sent = await asyncio.gather(*(http.post(SHEET, data=form, headers=owner) for _ in range(2)))

    assert [response.status_code for response in sent] == [204, 204]
    (made,) = await returns_of(stall)
    assert (made["status"], await on_hand(stall)) == ("completed", before + 1)
    messages = await stall.news()
    assert len(messages) == 1
    assert "Rp90.000" in messages[0]


@pytest.mark.parametrize(
    ("paid", "units", "payout", "due"), [(0, 1, 0, 200_000), (0, 3, 0, 0), (260_000, 1, 60_000, 0)]
)
async def test_a_return_lowers_a_tab_first(http, stall, owner, sell, paid, units, payout, due):
    sale = await sell("tab")
    if paid:
        await stall.pay(sale, paid)
    before = await on_hand(stall)
    form = a_sheet(sale, units=units, written_off=sale["lines"][0]["id"])

    quote = await http.post(f"{SHEET}/quote", data=form, headers=owner)
    response = await http.post(SHEET, data=form | {"payout": payout}, headers=owner)

    assert f'name="payout" value="{payout}"' in quote.text
    assert response.status_code == 204, response.text
    assert (await stall.order(sale))["amount_due"]["amount"] == due
    assert (await on_hand(stall), await stall.news()) == (before, [])


async def test_a_tab_is_asked_for_only_by_staff(stall, sell):
    sale = await sell("tab")
    assert await stall.news() == []

    await stall.must("POST", f"/orders/{sale['id']}/request-rest", {})

    (message,) = await stall.news()
    assert "Rp300.000" in message
    assert ACCOUNT["number"] in message


async def test_a_refused_sheet_changes_nothing(http, stall, owner, sell, gateway_db, shop):
    _, cashier = await console_member(gateway_db, shop, "agent", preset="cashier")
    sale = await sell("cash")
    before = await on_hand(stall)

    for member, fields, status in (
        (cashier, {}, 403),
        (owner, {"payout": 0}, 409),
        (owner, {"units": 4}, 409),
        (owner, {"units": "dua"}, 422),
        (owner, {"returned": []}, 422),
        (owner, {"way": "BNI 1"}, 422),
    ):
        response = await http.post(SHEET, data=a_sheet(sale, **fields), headers=member)
        assert response.status_code == status, fields

    assert (await returns_of(stall), await on_hand(stall)) == ([], before)


@pytest.mark.parametrize(("paid_now", "due"), [("cash", 0), ("tab", 100_000)])
async def test_a_program_exchanges_an_item_at_once(stall, sell, paid_now, due):
    sale = await sell(paid_now)
    line = sale["lines"][0]
    item = {"line_id": line["id"], "reason": "defective", "wanted_variant_id": line["variant_id"]}

    made = await stall.must("POST", "/returns/counter", {"order_id": sale["id"], "items": [item]})

    replacement = await stall.order({"id": made["replacement_id"]})
    assert replacement["fulfilment_status"] == "delivered"
    assert (replacement["amount_due"]["amount"], await stall.news()) == (due, [])
