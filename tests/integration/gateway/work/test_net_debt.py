"""Sari has a tab of Rp100.000 and the shop holds Rp40.000 of hers, so every path asks Rp60.000."""

from uuid import UUID

import pytest
import pytest_asyncio

from shared.kernel.clock import utc_now
from tests.support.commerce.own_number.cards import rp
from tests.support.commerce.own_number.cards import sale as sale
from tests.support.gateway.activity import ErringShop
from tests.support.gateway.console import owner as owner
from tests.support.gateway.corrections import audit_books
from tests.support.money.questions import answers_in, as_answered, ask, submit


@pytest_asyncio.fixture(loop_scope="session")
async def shop(sale):
    shop = ErringShop(sale.http, sale.work, sale.owner, sale.chat, sale.customer)
    page, url, form = await ask(shop, "form", await shop.tab(7_000, 96), 47_000, "cash")
    await submit(shop, url, form | as_answered(page, "keep"))
    yield shop
    assert await audit_books(sale.work.db, sale.work.shop) == []


async def owed_order(shop, where):
    """A proof needs an order that is paid by transfer."""
    if where != "proof":
        return await shop.tab(100_000)
    order = (await shop.by_hand(1))["id"]
    await shop.work.must("POST", f"/orders/{order}/collect-later", {})
    return order


async def ledger(shop):
    return await shop.stored("payments", "captured, unapplied")


async def test_a_card_without_an_amount_books_the_balance_and_is_undone(shop):
    card = await shop.payment(await shop.tab(100_000), None, "cash")
    others = await shop.stored("payments", "id")
    before = await shop.state()

    undo = await shop.did(f"/proposals/{card}/accept", distinct_from=others)

    assert await ledger(shop) == [(47_000, 0), (60_000, 0)]
    await shop.post(undo)
    assert await shop.state() == before


@pytest.mark.parametrize(
    ("where", "came", "answer", "total", "held"),
    [
        ("form", 59_500, "rounding", 99_500, 0),
        ("proof", 60_000, None, 100_000, 0),
        ("card", 100_000, None, 100_000, 40_000),
        ("line", 60_000, None, 100_000, 0),
    ],
)
async def test_every_place_measures_the_net_debt(shop, where, came, answer, total, held):
    order = await owed_order(shop, where)
    others = {"distinct_from": await shop.stored("payments", "id")} if where == "card" else {}

    page, url, form = await ask(shop, where, order, came)

    assert ("Rp500 less than" in page) == bool(answer)
    assert "waive" not in answers_in(page)
    if answer or where in ("card", "line"):
        said = await submit(shop, url, form | as_answered(page) | others)
        assert said == "The payment is recorded."
    assert (await shop.books())[-1] == (total, total)
    assert await ledger(shop) == [(47_000, held), (came, 0)]


async def test_the_shared_form_says_that_nothing_is_left(shop):
    orders = [await shop.tab(30_000, 72), await shop.tab(70_000)]

    form = {"order": orders, "amount": 60_000, "method": "bank_transfer"}
    said = await submit(shop, "/console/orders/shared-payment", form)

    assert said == "The payment is recorded."
    assert await ledger(shop) == [(47_000, 0), (60_000, 0)]


async def test_was_it_paid_names_and_books_the_balance(shop):
    order = await shop.tab(100_000)
    query = "UPDATE orders SET payment_question_at = now() WHERE id = $1 RETURNING version"
    version = await shop.work.db.fetchval(query, order)

    assert "Rp60.000" in await shop.page("/console/orders/payment-questions")
    await shop.did(
        f"/orders/{order}/decisions/payment_question/approve", method="cash", version=version
    )

    assert await ledger(shop) == [(47_000, 0), (60_000, 0)]


async def test_a_hand_over_takes_only_the_balance_and_is_undone(shop):
    order = await shop.order(quantity=1, price=rp(100_000), on_credit=True)
    await shop.tap(order, distinct_from=await shop.stored("orders", "id"))
    await shop.work.db.execute("UPDATE orders SET payment_method = 'cash' WHERE id = $1", order)
    before = await shop.state()

    assert "received Rp60.000" in await shop.page(f"/console/orders/{order}/hand-over")
    undo = await shop.did(f"/orders/{order}/hand-over")

    assert await ledger(shop) == [(47_000, 0), (60_000, 0)]
    assert (await shop.stored("orders", "status"))[-1] == "delivered"
    await shop.post(undo)
    assert await shop.state() == before


async def test_a_reminder_asks_for_the_balance(shop):
    order_id = await owed_order(shop, "proof")
    async with shop.work.uow(shop.work.shop.id) as uow:
        order = await uow.orders.get(UUID(order_id))
        order.request_rest(at=utc_now())
        await uow.commit()

    await shop.run_tasks()

    [reminder] = [body for body in await shop.stored("sends", "body") if "Sisa pembayaran" in body]
    assert "Rp60.000" in reminder
    assert "Rp100.000" not in reminder


async def test_money_that_is_being_refunded_is_in_neither_figure(shop):
    await shop.tab(100_000)
    query = "UPDATE payments SET refund_asked = 10000 WHERE tenant_id = $1"
    await shop.work.db.execute(query, shop.work.shop.id)

    [debtor] = (await shop.work.must("GET", "/debts"))["data"]

    assert (debtor["unapplied"]["amount"], debtor["balance"]["amount"]) == (0, 100_000)
