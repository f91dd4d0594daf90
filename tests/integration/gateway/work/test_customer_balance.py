"""A customer has one balance: the money that the shop holds for her lowers what she owes."""

from datetime import timedelta
from urllib.parse import unquote
from uuid import uuid7

import pytest
import pytest_asyncio
from markupsafe import Markup

from commerce_agent.application.services.payments.rest import process_rest
from shared.kernel.clock import utc_now
from tests.support.commerce.own_number.cards import sale as sale
from tests.support.gateway.console import owner as owner
from tests.support.gateway.work import lines_of

OVERDUE = "Overdue payments"
TO_RETURN = "Money to return"


@pytest_asyncio.fixture(loop_scope="session")
async def held(sale):
    """A payment of which the shop keeps Rp40.000."""
    assert await sale.tap(await sale.payment(await sale.tab(70_000, 96), 110_000)) == "done"
    [payment] = await sale.stored("payments", "id")
    return payment


async def post(sale, path, **form):
    response = await sale.http.post(f"/console/{path}", data=form, headers=sale.owner)
    assert "x-done" in response.headers, response.text
    return unquote(response.headers["x-done"])


async def words(sale, url):
    return Markup((await sale.page(url)).replace("<", " <")).striptags()


async def her_page(sale):
    return await words(sale, f"/console/customers/{sale.customer}")


async def home(sale):
    return lines_of(await sale.page("/console/home"))


async def make_overdue(sale, order):
    query = "UPDATE orders SET due_at = $2 WHERE id = $1"
    await sale.work.db.execute(query, order, utc_now() - timedelta(days=3))


async def run_timer(sale, order_id):
    async with sale.work.uow(sale.work.shop.id) as uow:
        await process_rest(uow, await uow.orders.get(order_id), at=await uow.now())
        await uow.commit()


@pytest.mark.quick
async def test_every_page_shows_the_same_figure(sale, held):
    order = await sale.tab(100_000)

    assert "Owed to you Rp60.000" in await her_page(sale)
    assert "Owed to you Rp60.000" in await words(sale, f"/console/inbox/{sale.chat.id}")
    assert "You are still owed Rp60.000" in await sale.page("/console/home")
    debtors = await sale.page("/console/payments?tab=owed")
    assert "Rp60.000" in debtors
    assert "Rp100.000" not in debtors
    her_form = await sale.page(f"/console/customers/{sale.customer}/record-payment")
    assert "Owes Rp60.000" in her_form
    assert "Still due: Rp60.000" in await sale.page(f"/console/orders/{order}/record-payment")


async def test_a_program_reads_the_balance_beside_the_released_totals(sale, held):
    await sale.tab(30_000, 72)
    await sale.tab(100_000)

    debts = await sale.work.must("GET", "/debts")

    [debtor] = debts["data"]
    assert [debt["covered"]["amount"] for debt in debtor["debts"]] == [30_000, 10_000]
    for sums in (debts, debtor):
        assert (sums["total"]["amount"], sums["balance"]["amount"]) == (130_000, 90_000)


async def test_her_page_says_what_the_shop_holds_and_refunds_it(sale, held):
    await sale.tab(15_000)

    assert "You hold for this customer Rp25.000" in await her_page(sale)
    page = await sale.http.get(f"/console/customers/{sale.customer}", headers=sale.owner)
    assert f"/console/payments/{held}/refund" in page.text
    assert "Nobody owes you anything" in await sale.page("/console/payments?tab=owed")


async def test_paying_the_balance_settles_her_debts(sale, held):
    await sale.tab(30_000, 72)
    await sale.tab(100_000)
    await post(
        sale,
        f"customers/{sale.customer}/record-payment",
        amount=90_000,
        method="cash",
        owed=90_000,
        receipts=0,
    )

    assert await sale.books() == [(70_000, 70_000), (30_000, 30_000), (100_000, 100_000)]
    assert await sale.stored("payments", "captured, unapplied") == [(110_000, 0), (90_000, 0)]


async def test_a_question_about_a_difference_uses_no_held_money(sale, held):
    order = await sale.tab(100_000)

    url = f"/console/orders/{order}/record-payment"
    form = {"amount": 20_000, "method": "cash"}
    response = await sale.http.post(url, data=form, headers=sale.owner)

    assert "x-done" not in response.headers
    assert "Rp40.000" in response.text
    assert await sale.stored("payments", "unapplied") == [40_000]


def counter_sale(sale, **fields):
    item = sale.work._items["GAMIS-M"]
    form = {"customer": sale.customer, "order_id": str(uuid7()), "quantity": 1, "held": 40_000}
    return form | {"product": item["product_id"], "variant": item["variant_id"]} | fields


@pytest.mark.parametrize(("paid_now", "paid"), [("cash", 100_000), ("tab", 40_000)])
async def test_her_next_sale_uses_the_held_money(sale, held, paid_now, paid):
    page = await sale.page(f"/console/orders/new?customer={sale.customer}")
    assert "Pay it from the Rp40.000" in page

    form = counter_sale(sale, paid_now=paid_now, tendered=60_000)
    preview = await sale.http.post("/console/orders/new/preview", data=form, headers=sale.owner)
    assert "that you holdRp60.000" in Markup(preview.text).striptags()
    await post(sale, "orders/new", **form)

    assert (await sale.books())[-1] == (100_000, paid)
    assert sum(await sale.stored("payments", "captured")) == 70_000 + paid
    assert set(await sale.stored("orders", "fulfilment_status")) == {"delivered"}


async def test_a_sale_is_refused_if_the_held_money_has_changed(sale, held):
    form = counter_sale(sale, paid_now="cash", held=50_000)
    response = await sale.http.post("/console/orders/new", data=form, headers=sale.owner)

    assert "has changed" in response.text
    assert len(await sale.books()) == 1


async def test_a_covered_debt_is_not_overdue_until_her_money_is_refunded(sale, held):
    order = await sale.tab(40_000)
    await make_overdue(sale, order)

    await run_timer(sale, order)
    assert await sale.stored("tickets", "status") == []
    assert (await sale.stored("orders", "rest_asked_at"))[-1] is None
    assert OVERDUE not in await home(sale)
    assert "verdue" not in await her_page(sale)
    assert "verdue" not in await sale.page(f"/console/orders/{order}")

    await post(sale, f"payments/{held}/refund", amount=40_000, by_hand=True, method="cash")
    await run_timer(sale, order)
    assert await sale.stored("tickets", "status") == ["open"]
    assert OVERDUE in await home(sale)


async def test_a_cancelled_orders_money_is_to_be_returned(sale):
    order = await sale.order()
    await sale.tap(order)
    await sale.tap(await sale.payment(order, 50_000))

    await post(sale, f"orders/{order}/cancel", reason="Changed her mind")

    assert await sale.stored("tickets", "status") == ["open"]
    assert TO_RETURN in await home(sale)
    assert "You hold for this customer Rp50.000" in await her_page(sale)


async def test_money_that_staff_record_for_a_paid_order_opens_no_ticket(sale, held):
    [order] = await sale.stored("orders", "id")

    form = {"amount": 5_000, "method": "cash", "as_unapplied": True}
    await post(sale, f"orders/{order}/record-payment", **form)

    assert await sale.stored("tickets", "status") == []
    assert "You hold for this customer Rp45.000" in await her_page(sale)
