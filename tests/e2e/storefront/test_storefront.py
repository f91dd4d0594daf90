"""From the public catalogue to the chat's basket, in a phone's browser and on WAHA."""

import pytest
from playwright.async_api import Browser, expect

from commerce_agent.domain.services.customer_texts.storefront import basket_message
from shared.kernel.cart import CartItem
from tests.support.browser import accessibility_violations, looking
from tests.support.fakes.fake_llm import FakeLlm, Say
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.waha_webhooks import CUSTOMER
from tests.support.servers.stack import Stack
from tests.support.storefront import (
    a_dress,
    a_fish,
    add_to_basket,
    order_in_simulator,
    order_message,
)
from tests.support.waiting import until


@pytest.mark.browser
async def test_a_visitor_orders_a_variant_and_a_fraction_with_a_double_option(
    stack: Stack, browser: Browser
) -> None:
    shop = await stack.a_shop("butik", products=(a_dress(), a_fish()))
    await shop.call("PUT", "/storefront", {"enabled": True})
    url = f"{stack.base_url}/shop/{shop.slug}"
    async with looking(browser, url, viewport={"width": 360, "height": 740}) as (page, troubles):
        await page.get_by_role("link", name="Gamis Aisyah").click()
        await page.get_by_role("radio", name="L", exact=True).check()
        await expect(page.locator("#price")).to_have_text("Rp195.000")
        await page.get_by_role("radio", name="Sage").check()
        await expect(page.get_by_role("button", name="Habis")).to_be_disabled()
        assert await accessibility_violations(page) == []
        await page.go_back()

        await add_to_basket(page, "Gamis Aisyah", ["Sage", "M"])
        await page.get_by_role("button", name="Tambah").click()
        await expect(page.locator("#count")).to_have_text("2")
        assert "2 x Gamis Aisyah, Sage / M" in await order_message(page)
        await page.goto(url)
        await page.get_by_role("link", name="Nila").click()
        await page.get_by_role("radio", name="Kiloan").check()
        await expect(page.locator("#price")).to_have_text("Rp40.000/kg")
        await page.get_by_role("checkbox", name="Kuning").check()
        await page.locator(".option").get_by_role("button", name="Tambah").click()
        await page.get_by_role("textbox").fill("0,25")
        assert await accessibility_violations(page) == []
        await page.get_by_role("button", name="Tambah ke keranjang").click()

        await expect(page.locator(".total")).to_contain_text("Rp388.000")

        await order_in_simulator(page)
        answer = page.locator(".row.in", has_text="Rp388.000")
        for words in ("Sage / M", "0,25 kg", "Kuning ×2 (+Rp8.000"):
            await expect(answer).to_contain_text(words)
        assert troubles == []


async def test_code_fills_the_basket_on_waha_and_the_ai_may_link_to_the_page(
    stack: Stack, llm: FakeLlm, waha: FakeWaha
) -> None:
    shop = await stack.a_shop("butik", llm=llm, waha=waha, products=(a_dress(),))
    url = (await shop.call("PUT", "/storefront", {"enabled": True}))["url"]
    prompts = []
    llm.rule = lambda request: prompts.append(request) or Say(f"Katalog kami: {url}")
    items = [
        CartItem(sku="GA-Navy-M", name="Gamis Aisyah, Navy / M", quantity=2),
        CartItem(sku="GA-Sage-L", name="Gamis Aisyah, Sage / L"),
        CartItem(sku="GA-Navy-S", name="Gamis Aisyah, Navy / XL"),
    ]

    await shop.receives(
        shop.hooks.message(basket_message(items, shop="Butik", url=url, language="id"))
    )

    def said() -> str:
        return "\n".join(waha.texts(CUSTOMER))

    told = (url, "Rp370.000", "Sage / L sedang tidak tersedia", "Navy / XL belum masuk keranjang")
    await until(lambda: all(each in said() for each in told))
    assert url in str(prompts[0].messages[0])
    assert "Rp370.000" in prompts[0].tool_results[0]
