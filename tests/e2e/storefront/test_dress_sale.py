"""On a phone, an owner makes a dress and publishes her page, and a visitor buys one variant."""

import pytest
from playwright.async_api import expect

from commerce_agent.domain.value_objects.tenants.role import Role
from tests.support.browser import looking
from tests.support.console import PHONE, page_problems, sign_in
from tests.support.product_pages import DRESS, make_a_dress
from tests.support.storefront import add_to_basket, order_in_simulator

pytestmark = pytest.mark.browser


async def test_from_the_grid_to_a_paid_order(stack, browser):
    shop = await stack.a_shop("butik")
    email = await stack.hire(shop.id, name="Rina", role=Role.OWNER)
    login = f"{stack.base_url}/console/login"
    async with looking(browser, login, viewport=PHONE, locale="id-ID") as (page, troubles):
        await sign_in(page, email)
        await make_a_dress(page, stack.base_url)
        await page.goto(f"{stack.base_url}/console/settings/storefront")
        await page.get_by_role("button", name="Tayangkan halaman").click()
        link = page.locator("a[href*='/shop/']")
        url = await link.get_attribute("href")
        assert await page_problems(page) == troubles == []

    async with looking(browser, url, viewport=PHONE, locale="id-ID") as (page, troubles):
        await add_to_basket(page, DRESS, ["Maroon", "M"], quantity=2)
        await order_in_simulator(page)
        chat = page.locator("#messages")
        await expect(chat).to_contain_text("Rp390.000")
        for text, answer in (("ambil sendiri", "Diambil di toko"), ("ya", "/pay/")):
            await expect(page.locator(".row").last).to_contain_class("in")
            await page.locator("#text").fill(text)
            await page.keyboard.press("Enter")
            await expect(chat).to_contain_text(answer)
        async with page.context.expect_page() as opened:
            await page.locator("a[href*='/pay/']").last.click()
        await (await opened.value).locator("button[value=pay]").click()
        await expect(chat).to_contain_text("sudah kami terima")
        assert troubles == []

    [order] = (await shop.call("GET", "/orders"))["data"]
    [product] = (await shop.call("GET", "/products"))["data"]
    [bought] = [each for each in product["variants"] if each["name"] == "Maroon / M"]
    assert (order["status"], order["total"]["amount"]) == ("paid", 390_000)
    assert [(line["variant_id"], line["quantity"]) for line in order["lines"]] == [
        (bought["id"], 2)
    ]
