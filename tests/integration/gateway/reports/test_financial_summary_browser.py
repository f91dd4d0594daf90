"""The financial summary in Chromium: on a phone's screen, and on paper."""

import io

import pdfplumber
import pytest
from playwright.async_api import expect

from commerce_agent.domain.entities.expense import ExpenseCategory
from tests.support.browser import open_browser
from tests.support.console import PHONE, page_problems
from tests.support.gateway.app import a_customer
from tests.support.gateway.console import owner as owner
from tests.support.gateway.returns import idr
from tests.support.gateway.served import served
from tests.support.gateway.shirt_shop import shirts as shirts
from tests.support.money.debts import old_debt, tab

pytestmark = pytest.mark.browser

WATCH_PRINTING = """() => {
    window.steps = [];
    window.print = () => steps.push("print");
    EventSource.prototype.close = () => steps.push("close the stream");
}"""


async def fill_every_section(shirts):
    await shirts.ships_for(12_000)
    await shirts.refund(await shirts.shipped(L=12), amount=50_000)
    await shirts.pay(await shirts.placed(M=2), 50_000, allow_partial=True)
    await shirts.do(await tab(shirts), "waive", reason="Ikhlas")
    await shirts.pay(await shirts.sent_cod(L=1), 100_000, "bank_transfer", fee=idr(12_000))
    await shirts.sent_cod(L=1)
    for category in ExpenseCategory:
        await shirts.must("POST", "/expenses", {"amount": idr(25_000), "category": category})
    for number in range(14):
        name = f"Nguyễn Thị {'binti Abdullah ' * (number % 4)}{number} Akhir"
        shirts.customer = await a_customer(shirts.db, shirts.shop, name, f"+62812000001{number:02}")
        await old_debt(shirts, 1_250_000 + number)
        await tab(shirts)


async def test_a_full_month_fits_a_phone_and_prints_every_debtor(gateway_db, shirts, owner):
    await fill_every_section(shirts)
    async with open_browser() as browser, served(gateway_db) as url:
        context = await browser.new_context(viewport=PHONE, locale="id")
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()

        await page.goto(f"{url}/console/reports")
        assert await page_problems(page) == []
        printed = await page.pdf(prefer_css_page_size=True)
        await page.evaluate(WATCH_PRINTING)
        await page.get_by_role("button", name="Cetak atau simpan PDF").click()
        assert await page.evaluate("steps") == ["close the stream", "print"]

        await page.locator(".period summary").click()
        await page.locator(".months a").first.click()
        await expect(page.locator(".stat").first).to_contain_text("Rp0")

    with pdfplumber.open(io.BytesIO(printed)) as pdf:
        sheet, rest = (each.extract_text() for each in pdf.pages)
    assert "Piutang Rp19.068.091" in sheet
    assert (sheet + rest).count("Nguyễn") == (sheet + rest).count("Akhir") == 14
