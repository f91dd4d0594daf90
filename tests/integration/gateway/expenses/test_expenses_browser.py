"""Entering and reversing an expense in Chromium, on a phone's screen."""

import pytest
from playwright.async_api import expect

from tests.support.browser import open_browser
from tests.support.console import PHONE, page_problems
from tests.support.gateway.console import owner as owner
from tests.support.gateway.served import served

pytestmark = pytest.mark.browser


async def test_an_expense_is_entered_and_reversed_on_the_cash_book(gateway_db, owner):
    async with open_browser() as browser, served(gateway_db) as url:
        context = await browser.new_context(viewport=PHONE, locale="en")
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()
        dialog = page.locator("#modal")

        await page.goto(f"{url}/console/payments?tab=received")
        await page.get_by_role("button", name="Add an expense").click()
        await dialog.get_by_label("Amount").fill("20.000")
        await dialog.get_by_label("Category").select_option("packaging")
        assert await page_problems(page) == []
        await dialog.get_by_role("button", name="Save").click()
        await expect(page.locator("#cash-total")).to_contain_text("Rp20.000")
        assert await page_problems(page) == []

        await page.get_by_role("link", name="Packaging").click()
        await dialog.get_by_role("button", name="Undo").click()
        await expect(page.locator("#cash-entries")).to_contain_text("Reversed")
