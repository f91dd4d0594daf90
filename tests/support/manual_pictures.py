"""The pictures of the English manual: the simulator, the inbox, the reports and the phone."""

import io

import httpx2
from PIL import Image
from playwright.async_api import expect

from ai_platform.embedded import credentials
from ai_platform.embedded.data_dir import DataDir
from shared.kernel.demo import CLOTHES_SHOP, COFFEE_SHOP
from tests.support.browser import looking
from tests.support.console import PHONE, sign_in

_LAPTOP = {"width": 1440, "height": 900}
_MARGIN = 32
_BACKDROP = "#dde3e6"


async def _screen(page):
    """Return the screen without the demo's banner, which a real shop lacks."""
    await page.evaluate("document.querySelector('#demo-data')?.remove()")
    return Image.open(io.BytesIO(await page.screenshot(animations="disabled")))


def _side_by_side(screens):
    width, height = screens[0].size
    step = width + _MARGIN
    sheet = Image.new("RGB", (_MARGIN + step * len(screens), height + 2 * _MARGIN), _BACKDROP)
    for index, screen in enumerate(screens):
        sheet.paste(screen, (_MARGIN + step * index, _MARGIN))
    return sheet


async def _ask(page, question, answer):
    await page.locator("#text").fill(question)
    await page.locator("#send").click()
    await expect(page.locator("#messages")).to_contain_text(answer)


async def _paid_order_id(url, api_key):
    shop = f"{url}/v1/crm/tenants/{COFFEE_SHOP}"
    headers = {"authorization": f"Bearer {api_key}"}
    async with httpx2.AsyncClient(base_url=shop, headers=headers, timeout=30) as http:
        response = await http.get("/orders", params={"status": "paid"})
    return response.json()["data"][0]["id"]


async def take_manual_pictures(browser, url, data_dir, folder):
    """Write the manual's pictures into ``folder``, and return what was wrong with their pages.

    The installation needs the demo's history.
    """
    demo = credentials.load_demo(DataDir(data_dir))
    order_id = await _paid_order_id(url, demo.api_key)
    order = f"/console/orders/{order_id}"
    login = f"{url}/console/login?shop={COFFEE_SHOP}"

    simulator = f"{url}/simulator/{CLOTHES_SHOP}"
    async with looking(browser, simulator, viewport=_LAPTOP) as (page, of_simulator):
        await page.get_by_text("Nadia Safitri").click()
        await _ask(page, "halo, ada dress apa?", "Dress Laras")
        await _ask(page, "dress laras navy M masih ada?", "Masih ada")
        (await _screen(page)).save(folder / "simulator.webp", quality=85)

    async with looking(browser, login, viewport=_LAPTOP, locale="en") as (page, of_laptop):
        await sign_in(page, demo.email, demo.password)
        await page.goto(url + order)
        chat = await page.get_by_role("link", name="Chat", exact=True).get_attribute("href")
        for name, path in {"console": chat, "reports": "/console/reports"}.items():
            await page.goto(url + path)
            (await _screen(page)).save(folder / f"{name}.webp", quality=85)

    async with looking(browser, login, viewport=PHONE, locale="en") as (page, of_phone):
        await sign_in(page, demo.email, demo.password)
        screens = []
        for path in ("/console/home", order, chat):
            await page.goto(url + path)
            screens.append(await _screen(page))
        _side_by_side(screens).save(folder / "phone.webp", quality=85)
    return of_simulator + of_laptop + of_phone
