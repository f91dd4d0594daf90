"""In the simulator: a customer subscribes, the owner broadcasts, and the reply fills a basket."""

import pytest
from PIL import Image

from commerce_agent.domain.value_objects.tenants.role import Role
from tests.support.browser import looking
from tests.support.console import PHONE, page_problems, sign_in
from tests.support.fakes.waha_webhooks import CUSTOMER
from tests.support.servers.stack import a_product
from tests.support.waiting import until


@pytest.mark.browser
async def test_a_reply_to_a_broadcast_fills_the_basket(stack, browser, tmp_path):
    products = (a_product("Croissant", 25_000), a_product("Kopi Susu", 20_000))
    shop = await stack.a_shop("kopi", products=products)
    email = await stack.hire(shop.id, name="Sari", role=Role.OWNER)

    async def customer_sees(words):
        query = "SELECT count(*) FROM simulator_messages WHERE strpos(body, $1) > 0"
        await until(lambda: stack.database.fetchval(query, words))

    await shop.receives(shop.hooks.message("Langganan promo", chat=CUSTOMER))
    await customer_sees("Kabar promo akan kami kirim")

    async with looking(browser, f"{stack.base_url}/console", viewport=PHONE) as (page, troubles):
        await sign_in(page, email)
        await page.goto(f"{stack.base_url}/console/broadcasts/new")
        await page.locator("[name=name]").fill("Promo")
        await page.locator("[name=text]").fill("*Croissant* ready! ")
        await page.get_by_role("button", name="First name").click()
        Image.new("RGB", (80, 80), "teal").save(tmp_path / "poster.png")
        await page.get_by_label("poster of your own").set_input_files(tmp_path / "poster.png")
        await page.locator("#preview img").wait_for()
        await page.get_by_label("Send the poster").uncheck()
        await page.locator("#preview img").wait_for(state="detached")
        await page.get_by_label("Send the poster").check()
        await page.get_by_label("Paid orders, at least").fill("1")
        await page.get_by_text("0 recipients").wait_for()
        await page.get_by_label("Paid orders, at least").fill("")
        await page.get_by_text("1 recipient", exact=True).wait_for()
        await page.locator("summary", has_text="Speed").click()
        await page.get_by_label("quiet hours").uncheck()
        await page.get_by_role("button", name="Save and review").click()
        assert await page.locator(".message-preview img").count() == 1
        await page.locator("#send-now").click()
        await page.locator("#confirm [value=yes]").click()
        await page.get_by_text("1 of 1 sent").wait_for()
        await page.locator("#progress").get_by_text("Finished").wait_for()
        assert await page_problems(page) + troubles == []
        report = page.url.partition("/console")[2] + "/report"

    await shop.receives(shop.hooks.message("mau 2", chat=CUSTOMER))
    await customer_sees("50.000")
    figures = await shop.call("GET", report)
    assert [figures[name] for name in ("delivered", "read", "replied")] == [1, 1, 1]

    await shop.receives(shop.hooks.message("STOP PROMO", chat=CUSTOMER))
    await customer_sees("tidak akan mengirim promo")
    assert (await shop.call("GET", report))["opted_out"] == 1
