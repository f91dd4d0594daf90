"""The order list's tabs and search, an order's main action, and what Payments opens on."""

import re
from uuid import UUID

import pytest
from playwright.async_api import expect
from sqlalchemy import event
from sqlalchemy.engine import Engine

from shared.persistence.database import open_database
from shared.persistence.unit_of_work import Transaction
from tests.support.browser import open_browser
from tests.support.commerce.payments.settings import send_proof
from tests.support.console import PHONE, page_problems
from tests.support.gateway.console import HOSTILE, text_of
from tests.support.gateway.served import served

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


@pytest.mark.browser
async def test_a_proof_is_found_and_approved_in_part_on_a_phone(gateway_db, clothes, owner):
    await clothes.placed(method="cod")
    await with_proof(clothes)
    async with open_browser() as browser, served(gateway_db) as url:
        context = await browser.new_context(viewport=PHONE, locale="en")
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()
        rows = page.locator("#order-rows tbody tr")
        dialog = page.locator("#modal")

        await page.goto(url + ORDERS)
        assert (await rows.first.bounding_box())["y"] < PHONE["height"] / 3
        await page.get_by_role("button", name="Filter").click()
        await page.get_by_label("Cash and COD").check()
        await expect(page.locator("#active-filters")).to_contain_text("Cash and COD")
        await expect(rows).to_have_count(1)
        assert await page_problems(page) == []
        await page.keyboard.press("Escape")
        await page.get_by_role("link", name="Show all orders").click()
        await page.get_by_role("link", name="Unpaid").click()
        await rows.locator(".row-link").click()

        await expect(page.locator(".next-step .proof-file")).to_be_in_viewport(ratio=1)
        await expect(page.locator("main .primary")).to_be_in_viewport(ratio=1)
        await page.get_by_role("button", name="The money has arrived").click()
        await expect(dialog.get_by_label("The customer pays it later")).to_be_hidden()
        await dialog.get_by_label("Amount that arrived").fill("10rb")
        await dialog.get_by_role("button", name="Record the money").click()
        await dialog.get_by_label("The customer pays it later").check()
        await dialog.get_by_role("button", name="Record the money").click()
        await expect(page.locator(".next-step")).to_contain_text("Part-paid")
        await context.close()


@pytest.mark.browser
async def test_orders_are_a_table_on_a_laptop_and_blocks_on_a_phone(gateway_db, clothes, owner):
    sent = await clothes.placed(method="cod")
    await clothes.must("POST", f"/orders/{sent['id']}/ship", {"tracking": "JNE 0123456789"})
    for units in range(1, 11):
        await clothes.placed(("GAMIS-L", units % 3 + 1), method="cod", name="Siti Rahmawati")
    busy = await clothes.paid(amount=50_000)
    await clothes.asks(busy, cancels=True)
    async with open_browser() as browser, served(gateway_db) as url:
        context = await browser.new_context(viewport={"width": 1366, "height": 768}, locale="en")
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()
        rows = page.locator("#order-rows tbody tr")
        heading = page.locator("th", has_text="Total")
        right_edges = "cells => cells.map((cell) => Math.round(cell.getBoundingClientRect().right))"

        await page.goto(url + ORDERS)
        await expect(rows.nth(11)).to_be_in_viewport(ratio=1)
        await expect(heading).to_be_visible()
        assert len(set(await rows.locator(".money").evaluate_all(right_edges))) == 1
        badges = await rows.first.locator(".badge").all_inner_texts()
        assert badges == ["Asks to cancel", "Part-paid"]
        await expect(rows.first).to_contain_text("Rp50.000 still due")
        assert await page_problems(page) == []

        await page.set_viewport_size(PHONE)
        await expect(heading).to_be_hidden()
        await expect(rows.nth(3).locator(".money")).to_be_in_viewport(ratio=1)
        await rows.last.locator(".row-link").click()
        for name in ("Track the parcel", "Correct the tracking number", "Shipping label"):
            await expect(page.locator("#parcel-actions").get_by_text(name)).to_be_visible()
        await page.get_by_role("button", name="Billing").click()
        await page.get_by_role("button", name="Record payment").click()
        await expect(page.locator("#modal").get_by_label("Amount received")).to_be_visible()
        await context.close()
