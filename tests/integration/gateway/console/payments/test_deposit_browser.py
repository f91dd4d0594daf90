"""A cake from its deposit to pick-up and the day's cash, in Chromium on a phone's screen."""

import pytest
from playwright.async_api import expect

from tests.support.browser import open_browser
from tests.support.console import PHONE, page_problems
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.payments import ACCOUNT
from tests.support.gateway.served import served

pytestmark = pytest.mark.browser

CAKE = {
    "name": "Kue ulang tahun",
    "variants": [{"sku": "KUE-20", "price": {"amount": 299_000, "currency": "IDR"}, "stock": 3}],
}


async def test_a_cake_goes_from_its_deposit_to_the_cash_book(gateway_db, orders_api, owner):
    methods = {"methods": ["bank_transfer"], "bank_accounts": [ACCOUNT]}
    await orders_api.must("PUT", "/payment-methods", methods)
    await orders_api.must("POST", "/products", CAKE)
    async with open_browser() as browser, served(gateway_db) as url:
        context = await browser.new_context(viewport=PHONE, locale="en")
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()
        errors = []
        page.on("pageerror", lambda error: errors.append(str(error)))
        dialog = page.locator("#modal")

        async def press(name, within="main"):
            await page.locator(within).get_by_role("button", name=name).first.click()

        async def shows(selector, text):
            await expect(page.locator(selector)).to_contain_text(text)
            assert await page_problems(page) == []

        await page.goto(f"{url}/console/orders/new?customer={orders_api.customer}")
        await press("Add Kue ulang tahun")
        await page.get_by_label("Deposit (optional)").fill("50%")
        await page.keyboard.press("Tab")
        await shows("#order-total", "Rp150.000")
        await press("Place the order")
        await shows(".next-step", "Waiting for a deposit of Rp150.000")

        await press("Record payment")
        await expect(dialog.get_by_label("Amount received")).to_have_value("150.000")
        await dialog.get_by_label("Amount received").fill("160rb")
        await press("Record payment", "#modal")
        await shows(".next-step", "Rp140.000 is still due")

        await page.goto(f"{url}/console/orders")
        await page.get_by_role("link", name="Unpaid").click()
        await page.get_by_role("link", name="not handed over: Rp140.000").click()
        await shows("#payments .debtors", "Rp140.000")
        await page.locator("#payments .row-link").click()
        await page.locator("[id^=owed-] .row-link").click()
        await press("More actions")
        await press("Start preparing")
        await shows(".next-step", "Being prepared")
        await press("Mark as ready for pick-up")
        await shows(".next-step", "Ready for pick-up")
        await press("Handed over and paid")
        await shows("#modal", "Have you received Rp140.000?")
        await press("Yes, complete the order", "#modal")
        await shows(".next-step", "Completed")

        await page.goto(f"{url}/console/payments?tab=received")
        await shows("#cash-by-method [data-key=cash]", "Rp140.000")
        await shows("#cash-total dd.sum", "Rp300.000")
        assert errors == []
        await context.close()
