"""The order list's tabs and search, an order's main action, and what Payments opens on."""

import re
from uuid import UUID

import pytest
from sqlalchemy import event
from sqlalchemy.engine import Engine

from shared.persistence.database import open_database
from shared.persistence.unit_of_work import Transaction
from tests.support.commerce.payments.settings import send_proof
from tests.support.gateway.console import HOSTILE, text_of

pytestmark = pytest.mark.private_database

ORDERS = "/console/orders"


async def after(clothes, order, *steps):
    for step in steps:
        await clothes.must("POST", f"/orders/{order['id']}/{step}", {})
    return order


async def with_proof(clothes):
    order = await clothes.placed(method="bank_transfer")
    assert await send_proof(clothes.uow, clothes.shop.id, UUID(order["customer_id"]))
    return order


@pytest.fixture
def statements():
    seen = []

    def note(connection, cursor, statement, parameters, context, many):
        seen.append((statement, parameters))

    event.listen(Engine, "before_cursor_execute", note)
    yield seen
    event.remove(Engine, "before_cursor_execute", note)


async def test_each_order_is_in_its_tabs_and_counted_once(http, clothes, owner, statements):
    async def transfer(*steps):
        return await after(clothes, await clothes.placed(method="bank_transfer"), *steps)

    async def cost_of_list():
        await text_of(http, ORDERS, owner)
        statements.clear()
        await text_of(http, ORDERS, owner)
        return len(statements)

    await transfer("cancel")
    cost_of_one = await cost_of_list()
    on_credit = await transfer("collect-later", "ship", "deliver")
    owed_to_send = [await clothes.paid(amount=50_000), await transfer("collect-later")]
    tabs = {
        "unpaid": [await transfer(), await with_proof(clothes)],
        "to_send": [await clothes.paid(), await clothes.placed(method="cod"), *owed_to_send],
        "sent": [
            await after(clothes, await clothes.placed(method="cod"), "ship"),
            on_credit,
            await after(clothes, await clothes.paid(), "ship", "deliver"),
        ],
    }

    for tab, orders in tabs.items():
        page = await text_of(http, f"{ORDERS}?tab={tab}", owner)
        assert set(re.findall(r'<tr id="o([^"]+)"', page)) == {each["number"] for each in orders}
        assert re.findall(r'(?:tab=|console/)(\w+)"[^<]*<b class="count">(\d+)', page) == [
            ("unpaid", "5"),
            ("packing", "4"),
        ]
    debts = (await text_of(http, f"{ORDERS}?tab=unpaid", owner)).partition("not owed yet")[0]
    assert all(order["number"] in debts for order in (on_credit, *owed_to_send))
    assert (await text_of(http, ORDERS, owner)).count('<tr id="o') == 10
    assert 0 < await cost_of_list() <= cost_of_one + 1  # the money held for those who owe
    cancelled = await text_of(http, f"{ORDERS}?tab=unpaid&status=cancelled", owner)
    assert cancelled.count('<tr id="o') == 1
    home = await text_of(http, "/console/home", owner)
    assert re.search(r'Cash still to collect.*?class="badge \w+">(\d+)<', home, re.DOTALL)[1] == "1"


async def test_both_searches_find_a_recipient(http, clothes, owner):
    gift = await clothes.paid(recipient_name=f"Ratna {HOSTILE}", recipient_phone="085711112222")
    other = await clothes.paid()

    for path in (f"{ORDERS}?search=", "/console/search?q="):
        for words in ("ratna", "0857 1111"):
            page = await text_of(http, path + words, owner)
            assert (gift["id"] in page, other["id"] in page) == (True, False)
            assert HOSTILE not in page


async def test_the_search_reads_only_orders_with_a_recipient(
    http, clothes, gateway_db, shop, owner, statements
):
    await clothes.paid()
    await gateway_db.execute(
        "WITH k AS (INSERT INTO customers (tenant_id, id)"
        " SELECT $1, gen_random_uuid() FROM generate_series(1, 3000) RETURNING id)"
        " INSERT INTO orders (tenant_id, id, customer_id, currency)"
        " SELECT $1, id, id, 'IDR' FROM k",
        shop.id,
    )
    await gateway_db.execute("ANALYZE orders")
    await text_of(http, "/console/search?q=ratna", owner)
    [(query, values)] = [each for each in statements if "'recipient_name'" in each[0]]

    async with open_database(gateway_db.settings) as database, Transaction(database, shop.id) as tx:
        plan = await tx.connection.exec_driver_sql(f"EXPLAIN {query}", values)
        assert "ix_orders_with_recipient" in " ".join(plan.scalars())


async def test_preparing_is_the_main_action_once_the_shop_uses_it(http, clothes, owner):
    order = await clothes.paid()

    async def main_actions():
        page = await text_of(http, f"{ORDERS}/{order['id']}", owner)
        return re.findall(r'class="button [^"]*primary"[^>]* hx-(?:get|post)="[^"]+/([\w-]+)', page)

    assert await main_actions() == ["ship"]
    await after(clothes, await clothes.paid(), "prepare")
    assert await main_actions() == ["prepare"]


async def test_payments_opens_on_the_proofs_and_hides_what_is_unused(http, clothes, owner):
    page = await text_of(http, "/console/payments", owner)
    book = await text_of(http, "/console/payments?tab=received", owner)
    tabs = re.search(r'<nav class="tabs".*?</nav>', page, re.DOTALL)[0]
    assert re.findall(r'href="[^"]*?(\w+)"', tabs) == ["open", "received", "owed"]
    assert ("tab=accounts" in book, "/payments/bank" in book) == (True, True)
    assert ("tab=reconciliation" in book, "shared-payment" in page) == (False, False)

    await clothes.placed(method="cod")
    order = await with_proof(clothes)

    assert f"{order['id']}/approve-proof" in await text_of(http, "/console/payments", owner)
    refreshed = await text_of(http, "/console/payments?tab=open", owner | {"x-region": "payments"})
    assert ("shared-payment" in refreshed, "approve-proof" in refreshed) == (True, True)
