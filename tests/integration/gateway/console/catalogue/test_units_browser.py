"""A new shop adds an uncounted dish, eggs by the kilo and a pack, on a phone's screen."""

import pytest
from playwright.async_api import expect

from tests.support.browser import open_browser
from tests.support.console import PHONE, page_problems
from tests.support.gateway.served import served

pytestmark = pytest.mark.browser


async def test_goods_are_added_as_the_shop_sells_them(gateway_db, owner, tmp_path):
    async with open_browser() as browser, served(gateway_db, media_dir=tmp_path) as url:
        context = await browser.new_context(viewport=PHONE, locale="en")
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()
        errors = []
        page.on("pageerror", lambda error: errors.append(str(error)))
        stock = page.locator("[name=stock]")
        save = page.get_by_role("button", name="Save product")
        modal = page.locator("#modal")
        variants = page.locator("#variants")

        await page.goto(f"{url}/console/products/new")
        await page.locator("[name=name]").fill("Soto")
        await page.locator("[name=price]").fill("15rb")
        await save.click()
        await expect(page.locator(".field-error")).to_contain_text("Choose an answer")
        await page.get_by_label("No, I mark what is sold out").check()
        await expect(stock).to_be_hidden()
        await save.click()
        await page.locator(".product-name", has_text="Soto").wait_for()

        await page.goto(f"{url}/console/products/new")
        await expect(page.get_by_text("Do you count stock?")).to_have_count(0)
        await expect(stock).to_be_hidden()
        await page.locator("[name=name]").fill("Telur")
        await page.locator("[name=price]").fill("28.500")
        await page.get_by_text("Unit, selling by weight").click()
        await page.locator("[name=unit]").fill("kg")
        await expect(page.locator("[name=steps] :disabled")).to_have_count(0)
        await page.locator("[name=steps]").select_option(label="Yes, in steps of 0.05 kg")
        await page.get_by_label("Count its stock").check()
        await page.get_by_label("Stock (kg)").fill("32,5")
        await expect(stock).to_have_attribute("inputmode", "decimal")
        await page.get_by_text("Lead time, quantity prices").click()
        terms = {
            "weight": "1000",
            "cost": "25rb",
            "low_stock_at": "1/2",
            "from-0": "2,5",
            "each-0": "27rb",
        }
        for name, text in terms.items():
            await page.locator(f"[name={name}]").fill(text)
        assert await page_problems(page) == []
        await save.click()
        await page.locator(".product-name", has_text="Telur").click()

        await page.get_by_text("Sell in packs or by weight").click()
        await page.get_by_role("button", name="Add pack").click()
        await modal.get_by_label("Unit of the pack").fill("peti")
        await modal.get_by_label("One pack holds").fill("15")
        await modal.get_by_label("Price/peti").fill("400rb")
        await modal.get_by_role("button", name="Add pack").click()
        await expect(variants).to_contain_text("1 peti = 15 kg")

        for name in ("Kg", "Peti"):
            edit = page.get_by_role("button", name=f"Edit Telur {name}")
            await edit.click()
            before = await modal.locator("[name=form_version]").input_value()
            await modal.get_by_role("button", name="Save").click()
            await expect(modal).to_be_hidden()
            await edit.click()
            await expect(modal.locator("[name=form_version]")).to_have_value(before)
            await page.keyboard.press("Escape")
        assert errors == []
