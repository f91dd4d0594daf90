"""A staff member's day in a browser: the ticket board, and a page that loads slowly."""

import asyncio

import pytest
from playwright.async_api import expect

from tests.support.browser import looking, without_waiting
from tests.support.console import DESKTOP, page_problems, sign_in
from tests.support.waiting import until

pytestmark = pytest.mark.browser


async def press(scope, name, role="button"):
    await scope.get_by_role(role, name=name).locator("visible=true").first.click()


async def test_tickets_move_on_the_board_by_mouse_and_keyboard(stack, browser):
    shop = await stack.a_shop("papan")
    email = await stack.hire(shop.id, name="Sari")
    url = f"{stack.base_url}/console/tickets/boards"
    async with looking(browser, url, viewport=DESKTOP) as (page, errors):
        await sign_in(page, email)
        body = {"subject": "Gelas pecah", "priority": "high"}
        ticket = await stack.call("POST", "/v1/crm/tickets", body, key=shop.key)
        path = f"/v1/crm/tickets/{ticket['id']}"

        async def has_status(status):
            async def holds():
                return (await stack.call("GET", path, key=shop.key))["status"] == status

            await until(holds)

        card = page.locator(".ticket-card")
        await card.drag_to(page.get_by_role("region", name="In progress"))
        await has_status("in_progress")
        await card.get_by_role("link").press("Shift+ArrowRight")
        await has_status("pending")
        await expect(page.get_by_role("region", name="Waiting").get_by_role("link")).to_be_focused()
        assert await page_problems(page) == []

        await page.keyboard.press("Enter")
        await page.get_by_label("Add a step").fill("Minta foto")
        await page.keyboard.press("Enter")
        await page.get_by_label("Minta foto").check()
        await page.get_by_label("Comment").fill("Draf yang belum dikirim")
        await page.get_by_label("Priority").select_option("urgent")
        await page.get_by_text("changed the priority to Urgent").wait_for()
        assert await page.get_by_label("Comment").input_value() == "Draf yang belum dikirim"

        await press(page, "Close for good")
        await press(page.locator("#confirm"), "Go back")
        await has_status("pending")
        await press(page, "Close for good")
        await press(page.locator("#confirm"), "Close for good")
        await has_status("closed")
        assert (await stack.call("GET", path, key=shop.key))["checklist"][0]["done"]
        assert errors == []


async def test_an_early_tap_is_not_lost_and_a_lost_connection_is_shown(stack, browser):
    shop = await stack.a_shop("lambat")
    email = await stack.hire(shop.id, name="Sari")
    async with looking(browser, f"{stack.base_url}/console/tickets") as (page, _):
        await sign_in(page, email)
        arrives = asyncio.Event()

        async def slowly(route):
            await arrives.wait()
            await route.continue_()

        await page.route("**/shell/main.js", slowly)
        with without_waiting():
            await page.goto(f"{stack.base_url}/console/account", wait_until="commit")
            for name in ("current_password", "new_password", "repeated_password"):
                await page.locator(f"[name={name}]").fill("not the password")
            await press(page, "Change password")
        arrives.set()
        await expect(page.locator(".field-error")).to_contain_text("is wrong")

        await page.context.set_offline(True)
        # Chromium's offline mode lets open requests finish, and any response hides the banner
        await page.evaluate("window.stop()")
        await expect(page.locator("#offline")).to_be_visible()
        await page.context.set_offline(False)
        await expect(page.locator("#offline")).to_be_hidden()
