"""The activity page: each row can be told from the others, and a tap hits the row it meant."""

import asyncio

from playwright.async_api import expect

from shared.kernel.ids import new_id
from tests.support.browser import open_browser
from tests.support.console import PHONE
from tests.support.gateway.console import text_of
from tests.support.gateway.served import served


async def test_a_double_tap_undoes_one_row(erring, gateway_db):
    item = erring.work._items["GAMIS-M"]
    form = {"product": item["product_id"], "variant": item["variant_id"], "paid_now": "tab"}
    for _ in range(4):
        await erring.post(
            "/orders/new", order_id=new_id(), quantity="1", customer=erring.customer, **form
        )
    # A voided sale that was typed leads to its form, so the rows to undo are payments.
    for order_id in await erring.stored("orders", "id"):
        await erring.receives(order_id, 1000)

    async with open_browser() as browser, served(gateway_db) as address:
        context = await browser.new_context(viewport=PHONE, service_workers="block")
        session = erring.owner["cookie"].partition("=")[2]
        await context.add_cookies([{"name": "session", "value": session, "url": address}])
        page = await context.new_page()
        await page.goto(f"{address}/console/activity")
        buttons = page.get_by_role("button", name="Undo: Payment recorded")
        undos = page.get_by_text("Undid:")

        await buttons.nth(1).click()
        await undos.wait_for()
        moved = await buttons.first.bounding_box()
        await page.mouse.click(moved["x"] + 10, moved["y"] + 10)
        await asyncio.sleep(1.5)
        assert await undos.count() == 1

        await buttons.first.click()
        await expect(undos).to_have_count(2)


async def test_a_customers_page_leads_to_her_activity_alone(erring, http):
    item = erring.work._items["GAMIS-M"]
    form = {"product": item["product_id"], "variant": item["variant_id"], "paid_now": "tab"}
    for customer, quantity in ((erring.customer, "1"), (await erring.work.customer(), "3")):
        await erring.post(
            "/orders/new", order_id=new_id(), quantity=quantity, customer=customer, **form
        )
    address = f"/console/activity?customer={erring.customer}"

    assert address in await text_of(http, f"/console/customers/{erring.customer}", erring.owner)
    listed = await text_of(http, address, erring.owner)
    assert "Rp100.000" in listed
    assert "Rp300.000" not in listed


async def test_an_expense_names_its_account(erring, http):
    accounts = await erring.work.must("GET", "/money-accounts")
    [drawer] = [each["id"] for each in accounts["data"] if each["kind"] == "cash"]
    await erring.did("/expenses", amount="9000", category="rent", money_account_id=drawer)

    listed = await text_of(http, "/console/activity", erring.owner)

    assert "Cash drawer" in listed
    assert "Customer without a name" not in listed
