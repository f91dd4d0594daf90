"""The plain cards of an evening are lines, which one tap records and Undo takes back."""

import re
from datetime import timedelta

import pytest

from commerce_agent.domain.entities.proposals.content import PaymentBasis
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from shared.kernel.clock import utc_now
from tests.support import rows
from tests.support.commerce.own_number.cards import PAGE, Sale, rp
from tests.support.commerce.own_number.cards import sale as sale
from tests.support.gateway.console import owner as owner

EARLIER = timedelta(days=2)


async def other_chat(sale, name="Bu Lastri"):
    customer = (await sale.work.must("POST", "/customers", {"name": name}))["id"]
    chat = await sale.work.chat({"customer_id": customer})
    await rows.an_inbound(sale.work.db, chat)
    return Sale(sale.http, sale.work, sale.owner, chat, customer)


@pytest.mark.quick
async def test_one_tap_records_all_lines_and_undo_takes_back_one_or_all(sale):
    debtor = await other_chat(sale)
    await debtor.payment(await debtor.tab(90_000), 40_000)
    order = await sale.order()
    await sale.payment(order, 50_000)
    await sale.payment(order, 150_000, method="bank_transfer")
    assert "Gamis" in await sale.page()
    keys = await sale.lines()

    said, undo_all = await sale.record_all()
    assert said == "Recorded: 3."
    assert sorted(await sale.books()) == [(90_000, 40_000), (200_000, 200_000)]
    assert (await sale.record_all(line=keys))[0] == "Not recorded: 3. Check what is left."

    html = (await sale.http.get(PAGE, headers=sale.owner)).text
    [own] = [row for row in html.split("<li ")[1:] if "Rp40.000" in row and "activity-" in row]
    await sale.post(re.search(r'hx-post="(.*?)"', own)[1])
    assert sorted(await sale.books()) == [(90_000, 0), (200_000, 200_000)]

    assert (await sale.post(undo_all))[0] == "Undone."
    assert sorted(await sale.stored("orders", "status")) == ["cancelled", "confirmed"]
    assert len(await sale.lines()) == 3
    assert (await sale.post(undo_all))[0] == "This was undone already."


@pytest.mark.parametrize(
    "fields",
    [
        {"basis": PaymentBasis.CUSTOMER},
        {"amount": 250_000},
        {"claimed_pay_by": utc_now() + timedelta(days=9), "amount": 10_000},
    ],
)
async def test_a_payment_that_asks_is_never_recorded_with_the_rest(sale, fields):
    payment = await sale.payment(await sale.tab(90_000), **fields)
    assert await sale.lines() == []

    forged = f"{sale.chat.id}_{payment}__{fields.get('amount', 90_000)}"
    assert (await sale.record_all(line=[forged]))[0].startswith("Not recorded: 1.")
    assert await sale.books() == [(90_000, 0)]


@pytest.mark.parametrize(
    ("fields", "totals"),
    [
        ({"price": rp(101_000), "stated_total": rp(200_000)}, [200_000]),
        ({"stated_total": rp(150_000)}, []),
        ({"is_called_off": True}, []),
    ],
)
async def test_a_rounded_total_is_plain_and_a_warning_is_not(sale, fields, totals):
    await sale.order(**fields)
    await sale.record_all()
    assert await sale.stored("orders", "total") == totals


async def test_a_line_whose_sum_has_changed_stays(sale):
    await sale.payment(await sale.tab(90_000))
    keys = await sale.lines()
    await sale.pay_on_her_page(30_000, "bank_transfer")

    assert (await sale.record_all(line=keys))[0].startswith("Not recorded: 1.")
    assert await sale.books() == [(90_000, 30_000)]


@pytest.mark.parametrize(("is_ticked", "status"), [(True, "delivered"), (False, "unfulfilled")])
async def test_the_same_tap_hands_over_what_is_not_for_a_later_day(sale, is_ticked, status):
    today = await sale.order(agreed_at=utc_now() - EARLIER)
    later = Delivery(method=DeliveryMethod.PICK_UP, scheduled_for=utc_now() + EARLIER)
    await (await other_chat(sale)).order(delivery=later, agreed_at=utc_now() - EARLIER)
    html = (await sale.http.get(PAGE, headers=sale.owner)).text
    due = re.findall(r'name="due"\s+value="(.*?)"', html)
    assert due == [str(today)]

    await sale.record_all(due=due, handed_over=due if is_ticked else [])

    assert await sale.stored("orders", "fulfilment_status") == [status, "unfulfilled"]
    assert ("You still had it" in await sale.page()) != is_ticked


@pytest.mark.parametrize("is_edited", [False, True])
async def test_a_sale_whose_day_is_open_stays_with_her_and_is_no_debt(sale, is_edited):
    order = await sale.order(agreed_at=utc_now() - EARLIER, has_open_day=True, note="kabari dulu")
    page = await sale.page()
    assert "Its day is not fixed yet · kabari dulu" in page
    assert 'name="due"' not in page

    if is_edited:
        item = sale.work._items["GAMIS-M"]
        form = {"order_id": order, "proposal": order, "customer": sale.customer, "quantity": 3}
        form |= {"product": item["product_id"], "variant": item["variant_id"], "method": "pick_up"}
        form |= {"sold_at": f"{utc_now() - EARLIER:%Y-%m-%dT%H:%M}"}
        await sale.post("/console/orders/new", **form)
    else:
        await sale.record_all()

    assert "You still had it" in await sale.page()
    closing = (await sale.work.must("GET", "/reports/summary"))["closing"]
    assert closing["owed"]["amount"] == 0


async def test_a_chat_that_she_answers_herself_has_no_box_to_notify(sale):
    await sale.order()
    assert "Send the customer updates" in await sale.page()
    await sale.work.db.execute(
        "UPDATE conversations SET is_assisted = true WHERE id = $1", sale.chat.id
    )
    assert "Send the customer updates" not in await sale.page()
