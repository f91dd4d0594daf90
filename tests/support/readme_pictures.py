"""One sale of the demo's coffee shop, as the customer and the owner see it, for the README."""

import io

import httpx2
from PIL import Image
from playwright.async_api import expect

from ai_platform.embedded import credentials
from ai_platform.embedded.data_dir import DataDir
from shared.kernel.demo import COFFEE_SHOP
from tests.support.browser import looking
from tests.support.console import page_problems, sign_in

_PHONE = {"viewport": {"width": 412, "height": 915}, "device_scale_factor": 2, "has_touch": True}


async def _photograph(page, file):
    """Save the screen without the demo's banner and links, which a real shop lacks."""
    await page.evaluate("document.querySelector('#demo-data, .to-console-links')?.remove()")
    Image.open(io.BytesIO(await page.screenshot(animations="disabled"))).save(file, quality=85)


async def _buy(page):
    await expect(page.locator("#suggestions")).to_contain_text("what do you sell?")
    await page.locator("#text").fill("I would like 2 flat white, I will pick them up")
    await page.locator("#send").click()
    await page.get_by_role("button", name="Confirm").click()
    await page.get_by_role("button", name="Send a test transfer").click()
    await expect(page.locator("#messages")).to_contain_text("We have received your payment")
    await expect(page.locator("#transfers")).to_be_empty()


async def take_readme_pictures(browser, url, data_dir, folder):
    """Write the README's pictures into ``folder``, and return what was wrong with their pages.

    The coffee shop must have no chats or orders yet.
    """
    demo = credentials.load_demo(DataDir(data_dir))
    shop = f"{url}/v1/crm/tenants/{COFFEE_SHOP}"
    headers = {"authorization": f"Bearer {demo.api_key}"}
    account = {"bank": "BCA", "number": "1234567890", "holder": "Kopi Braga"}
    methods = {"methods": ["bank_transfer"], "bank_accounts": [account], "unique_amount": True}
    async with (
        httpx2.AsyncClient(base_url=shop, headers=headers, timeout=30) as http,
        looking(browser, f"{url}/simulator/{COFFEE_SHOP}", **_PHONE) as (page, troubles),
    ):
        (await http.put("/payment-methods", json=methods)).raise_for_status()
        await _buy(page)
        await _photograph(page, folder / "customer.webp")

        [order] = (await http.get("/orders")).json()["data"]
        await page.goto(f"{url}/console/login?shop={COFFEE_SHOP}")
        await sign_in(page, demo.email, demo.password)
        await page.goto(f"{url}/console/orders/{order['id']}")
        await _photograph(page, folder / "owner.webp")
        return await page_problems(page) + troubles
