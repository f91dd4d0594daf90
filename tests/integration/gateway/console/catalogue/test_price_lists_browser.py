"""An owner makes a price list and gives it to a customer, in Chromium on a phone's screen."""

import pytest
from playwright.async_api import expect

from tests.support.browser import open_browser
from tests.support.console import PHONE, page_problems
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.served import served

pytestmark = pytest.mark.browser


async def test_a_reseller_gets_a_price_list(gateway_db, orders_api, owner):
    async with open_browser() as browser, served(gateway_db) as url:
        context = await browser.new_context(viewport=PHONE, locale="id")
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()

        async def press(name):
            await page.get_by_role("button", name=name).first.click()

        async def shows(selector, text):
            await expect(page.locator(selector)).to_contain_text(text)
            assert await page_problems(page) == []

        await page.goto(f"{url}/console/price-lists")
        await press("Tambah")
        await page.locator("[name=name]").fill("Agen Bandung")
        await page.locator("[name=percent]").fill("10")
        await press("Simpan")
        await press("Atur harga Kopi Arabika")
        await page.get_by_label("250g").fill("55rb")
        await press("Simpan")
        await shows("#single-prices", "Rp55.000")

        await page.goto(f"{url}/console/customers/{orders_api.customer}")
        await press("Pilih harga")
        await page.get_by_label("Agen Bandung").check()
        await shows("#modal", "Harga normal")
        await press("Simpan")
        await shows("#profile", "Agen Bandung")

        await page.goto(f"{url}/console/orders/new?customer={orders_api.customer}")
        await page.locator("main").get_by_role("button", name="Kopi Arabika").first.click()
        await shows("#order-lines", "Rp55.000 · Harga reseller")
