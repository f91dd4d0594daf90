"""The owner brings her books to the bank's balance, in Chromium on a phone's screen."""

import pytest
from playwright.async_api import expect

from tests.support.bank.page import PAGE, QRIS_SETTLEMENT
from tests.support.bank.page import bank as bank
from tests.support.browser import open_browser
from tests.support.console import PHONE, page_problems
from tests.support.gateway.console import owner as owner
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.served import served

pytestmark = pytest.mark.browser


async def test_a_few_taps_make_the_books_match_the_bank(bank, gateway_db, owner):
    await bank.record(await bank.placed(), 112_000, method="qris")
    suggested = await bank.placed(("GAMIS-M", 2))
    searched = await bank.placed(("GAMIS-M", 3))
    fee = await bank.reports(-17_000, "BIAYA ADM", ago=2)
    banked = await bank.reports(500_000, "SETORAN TUNAI", ago=1)
    await bank.reports("111215.50", QRIS_SETTLEMENT)  # it books itself
    by_amount = await bank.reports(
        212_000, "TRSF E-BANKING CR 2511/FTSCY/WS95031 212000.00SITI AMINAH"
    )
    part = await bank.reports(150_000, "BI-FAST CR TRANSFER DR 009 RINA MARLINA")
    await bank.reports(1_000_000, "TRSF E-BANKING CR DARI SUAMI")
    await bank.reports(-1_000_000, "TARIKAN ATM")
    async with open_browser() as browser, served(gateway_db) as url:
        context = await browser.new_context(viewport=PHONE, locale="en")
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()

        async def press(name, within="main"):
            await page.locator(within).get_by_role("button", name=name).first.click()

        await page.goto(f"{url}/console/payments?tab=received")
        await page.get_by_role("link", name="Bank", exact=True).click()
        await expect(page).to_have_url(url + PAGE)
        await expect(page.locator("[data-part=total]")).to_have_text("+Rp3.294.999,85")
        assert await page_problems(page) == []

        await press("Use the bank's opening balance")
        await press("Choose what it is", f"#line-{by_amount}")
        await press(f"Pays {suggested['number']}", "#modal")

        await press("Find the order", f"#line-{part}")
        await page.get_by_role("searchbox", name="Number, name").fill("312rb")
        await expect(page.locator("#order-choices input")).to_have_count(1)
        await page.get_by_label(searched["number"]).check()
        await press("Record payment", "#modal")
        await page.get_by_label("The customer pays it later").check()
        assert await page_problems(page) == []
        await press("Record payment", "#modal")

        await press("More", f"#line-{banked}")
        await press("From another account", f"#line-{banked}")
        await press("Save", "#modal")
        await press("Expense", f"#line-{fee}")
        await press("Fees", "#modal")

        await press("The rest is not the shop's")
        await expect(page.locator("#modal").get_by_text("DARI SUAMI")).to_be_visible()
        assert await page_problems(page) == []
        await press("Not the shop's", "#modal")
        await expect(page.locator(".bank-actions")).to_have_count(0)
        await press("Undo", "#toast")
        await expect(page.locator(".bank-actions")).to_have_count(2)
        await press("The rest is not the shop's")
        await press("Not the shop's", "#modal")

        await expect(page.locator("#comparison")).to_contain_text("Matches")
        await expect(page.locator("#bank-lines")).to_contain_text("Every line of the shop")
    assert await bank.state(searched) == ("confirmed", 150_000, 162_000)
    assert (await bank.holds("bank"), await bank.holds("cash")) == (3_406_216, -500_000)
