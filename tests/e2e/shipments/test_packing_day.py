"""Twenty paid orders are booked, labelled and shipped on a phone, on the whole platform."""

import pytest
from playwright.async_api import Browser, Locator, expect

from tests.support.browser import looking
from tests.support.console import PHONE, page_problems, sign_in
from tests.support.fakes.fake_biteship import PICK_UP_FROM
from tests.support.gateway.packing import PackingShop
from tests.support.servers.stack import Stack

pytestmark = [pytest.mark.browser, pytest.mark.slow]

ACCOUNT = {"provider": "sandbox", "origin_postal_code": "40111", "couriers": ["jne"]}
COUNT_PRINTS = "window.prints = 0; window.print = () => { window.prints += 1; };"


async def test_twenty_orders_ship_with_couriers_and_labels_in_ten_taps(
    stack: Stack, browser: Browser
) -> None:
    shop = await stack.a_shop("butik")
    clothes = await PackingShop(shop.call).open()
    orders = [await clothes.paid(name=f"Sari {number}") for number in range(20)]
    latecomer = await clothes.placed()
    await shop.call("PUT", "/courier-account", ACCOUNT | PICK_UP_FROM)
    email, taps = await stack.hire(shop.id, name="Dewi"), []

    async def tap(control: Locator) -> None:
        taps.append(control)
        await control.tap()

    phone = {"viewport": PHONE, "has_touch": True}
    async with looking(browser, f"{stack.base_url}/console", **phone) as (page, troubles):
        await page.add_init_script(COUNT_PRINTS)
        await sign_in(page, email)
        rows = page.locator(".packing-rows > li[id]")

        await tap(page.get_by_role("link", name="Orders"))
        await tap(page.get_by_role("link", name="Packing"))
        await tap(page.get_by_label("Select all"))
        await expect(page.locator("#ticked")).to_have_text("20 selected")
        await tap(page.get_by_role("button", name="Book couriers"))
        await tap(page.get_by_role("button", name="Book 20 now"))
        await expect(rows.filter(has_text="DEMO")).to_have_count(20)

        receipt = {"method": "bank_transfer", "amount": latecomer["total"]}
        await shop.call("POST", f"/orders/{latecomer['id']}/record-payment", receipt)
        await expect(rows).to_have_count(21)
        await expect(page.locator("#ticked")).to_have_text("20 selected")
        assert await page_problems(page) == []
        await page.goto(f"{page.url}?group=ready")  # as the way back from the pick list does

        await tap(page.get_by_role("button", name="Print labels"))
        await tap(page.get_by_role("button", name="Print"))
        labels = await page.locator("article.label").all_inner_texts()
        assert await page.evaluate("window.prints") == 1

        await tap(page.get_by_role("link", name="Back"))
        await tap(page.get_by_role("button", name="Mark as shipped"))
        await tap(page.locator("#confirm").get_by_role("button", name="Mark as shipped"))
        await expect(rows).to_have_count(1)
        assert troubles == []

    assert len(taps) <= 10
    shipped = [await clothes.order(each) for each in orders]
    assert {each["status"] for each in shipped} == {"shipped"}
    assert len({each["tracking"] for each in shipped}) == 20
    for order, label in zip(shipped, labels, strict=True):
        assert order["tracking"].removeprefix("JNE ") in label
    assert (await clothes.order(latecomer))["status"] == "paid"
