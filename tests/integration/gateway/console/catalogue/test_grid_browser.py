"""A dress in three colours and three sizes, in Chromium on a phone's screen."""

import asyncio

import pytest
from playwright.async_api import expect

from tests.support.browser import open_browser, ready, without_waiting
from tests.support.console import PHONE, page_problems
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.served import served
from tests.support.product_pages import DRESS, make_a_dress

pytestmark = pytest.mark.browser


async def save_during_a_refresh(page):
    """A refresh from before a save must not bring the old price back."""
    refreshes = asyncio.Queue()

    async def hold(route):
        if route.request.headers.get("x-region") != "variants":
            return await route.continue_()
        return await refreshes.put((route, await route.fetch()))

    await page.route(page.url, hold)
    await page.evaluate("document.dispatchEvent(new CustomEvent('live:changed', {detail: {}}))")
    route, before_the_save = await refreshes.get()
    row = page.locator(".variant", has_text="Hitam / S")
    price = page.get_by_label(f"Price of {DRESS} Hitam / S")
    with without_waiting():
        await row.get_by_role("button", name="Rp185.000").click()
        await price.fill("190.000")
        await price.press("Enter")
    await expect(page.locator("#toast")).to_contain_text("Variants changed: 1")

    later_route, after_the_save = await refreshes.get()
    await later_route.fulfill(response=after_the_save)
    await expect(row).to_contain_text("Rp190.000")

    await route.fulfill(response=before_the_save, body="An old price")
    await ready(page)

    await expect(row).to_contain_text("Rp190.000")


async def test_a_dress_is_made_changed_and_repriced(gateway_db, orders_api, owner, tmp_path):
    async def dress():
        [found] = (await orders_api.must("GET", "/products?search=gamis"))["data"]
        return found, {v["name"]: (v["price"]["amount"], v["stock"]) for v in found["variants"]}

    async with open_browser() as browser, served(gateway_db, media_dir=tmp_path) as url:
        context = await browser.new_context(viewport=PHONE, locale="en")
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()
        errors = []
        page.on("pageerror", lambda error: errors.append(str(error)))

        async def shows(selector, text):
            await expect(page.locator(selector)).to_contain_text(text)

        await make_a_dress(page, url)
        product, cells = await dress()
        assert len(cells) == 9
        assert [cells[name] for name in ("Hitam / S", "Navy / L", "Maroon / M")] == [
            (185_000, 5),
            (185_000, 2),
            (195_000, 5),
        ]
        assert [product["axes"][0]["images"][c] for c in ("Hitam", "Navy", "Maroon")] == product[
            "images"
        ]

        price = page.get_by_role("button", name="Rp185.000+")
        await price.click()
        await expect(page.get_by_label(f"Price of {DRESS} Hitam / S")).to_be_focused()
        await page.keyboard.type("18.500")
        await page.keyboard.press("Enter")
        await shows("#confirm", "from Rp185.000 to Rp18.500")
        await page.get_by_role("button", name="Yes, save").click()
        await shows("#toast", "Variants changed: 1")
        assert (await dress())[1]["Hitam / S"] == (18_500, 5)
        await page.get_by_role("button", name="Undo").click()
        await shows("#toast", "Undone.")
        await expect(price).to_be_visible()

        for name in ("Sold elsewhere", "Navy / M +1", "Take off the stock"):
            await page.get_by_role("button", name=name).first.click()
        await page.get_by_role("button", name="Stock 41").click()
        assert await page_problems(page) == []
        await page.get_by_role("button", name="Mark sold out").nth(1).click()
        await shows(".product >> nth=0", "Stock 36")
        cells = (await dress())[1]
        assert (cells["Navy / M"][1], cells["Hitam / M"][1]) == (4, 0)

        await page.get_by_role("link", name=DRESS).click()
        await page.locator(".photos select").first.select_option("Navy")
        await expect(page.locator(".photos select").nth(1)).to_have_value("")
        black, _, maroon = product["images"]
        assert (await dress())[0]["axes"][0]["images"] == {"Navy": black, "Maroon": maroon}

        await save_during_a_refresh(page)

        await page.goto(f"{url}/console/products/new")
        await page.get_by_text("Unit, selling by weight").click()
        await page.locator("[name=unit]").fill("kg")
        await expect(page.get_by_label("Stock (kg)")).to_have_attribute("inputmode", "decimal")
        assert errors == []
        await context.close()
