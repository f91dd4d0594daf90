"""The search and the settings' tabs, in Chromium on a phone's screen."""

import asyncio

import pytest
from playwright.async_api import expect

from tests.support.browser import open_browser, without_waiting
from tests.support.console import PHONE, page_problems
from tests.support.gateway.console import console_member
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.served import served

pytestmark = pytest.mark.browser


async def test_hits_follow_the_typing_and_lead_to_a_page(
    gateway_db, orders_api, shop, owner, tmp_path
):
    order = await orders_api.confirmed()
    async with open_browser() as browser, served(gateway_db, media_dir=tmp_path) as url:
        context = await browser.new_context(viewport=PHONE, locale="id", service_workers="block")
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()
        await console_member(gateway_db, shop, "agent", preset="packing")
        await page.goto(f"{url}/console/inbox")
        unassigned = page.get_by_role("link", name="Belum ditugaskan")
        await expect(unassigned).to_be_hidden()
        await console_member(gateway_db, shop, "agent")
        await page.reload()
        await expect(unassigned).to_be_visible()
        typed = asyncio.Event()

        async def load_late(route):
            await typed.wait()
            await route.continue_()

        await page.route("**/shell/main.js", load_late)
        box = page.get_by_role("searchbox")
        with without_waiting():
            await page.get_by_role("link", name="Cari", exact=True).click()
            await expect(box).to_be_focused()
            await box.fill("sa\0ri")
        typed.set()
        await expect(page.locator("#hits")).to_contain_text(order["number"])
        assert not await page_problems(page)

        badge = page.locator('[data-count="orders"]')
        await expect(badge).to_be_hidden()
        await gateway_db.execute("UPDATE orders SET proof_at = now() WHERE id = $1", order["id"])
        await orders_api.confirmed()  # any event of an order refreshes the counts
        await expect(badge).to_have_text("1")

        await box.fill("kebijakan retur")
        await page.get_by_role("link", name="Kebijakan retur").click()
        await page.wait_for_url("**/settings/returns")
        await expect(page.locator("h1")).to_have_text("Pengiriman")
        assert not await page_problems(page)
