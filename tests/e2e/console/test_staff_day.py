"""A staff member's day in a browser: an order paid in cash, a waiting chat, the ticket board."""

import asyncio
import re

import pytest
from playwright.async_api import expect

from commerce_agent.domain.value_objects.tenants.role import Role
from tests.support.browser import looking, without_waiting
from tests.support.console import DESKTOP, PHONE, page_problems, sign_in
from tests.support.servers.stack import a_product
from tests.support.waiting import until

pytestmark = pytest.mark.browser


async def say(shop, text):
    """Write as the customer, and wait for the answer."""

    async def answers():
        chats = await shop.conversations()
        messages = await shop.messages(chats[0]) if chats else []
        # a yes counts only after the recap has gone out
        return sum(each["direction"] == "out" and each["state"] == "sent" for each in messages)

    async def is_answered():
        return await answers() > before

    before = await answers()
    await shop.receives(shop.hooks.message(text))
    await until(is_answered)


async def press(scope, name, role="button"):
    await scope.get_by_role(role, name=name).locator("visible=true").first.click()


async def test_an_order_and_a_waiting_chat_on_a_phone(stack, browser):
    shop = await stack.a_shop("harian", products=(a_product("Kopi Susu", 18_000),))
    email = await stack.hire(shop.id, name="Sari", role=Role.ADMIN)
    url = f"{stack.base_url}/console/orders"
    async with looking(browser, url, viewport=PHONE) as (page, errors):
        await sign_in(page, email)
        await page.get_by_text("No orders yet").wait_for()

        for text in ("pesan 2 kopi susu", "kirim ke Jl. Dago No. 10, Bandung", "ya"):
            await say(shop, text)
        await page.locator("#orders .row-link").click()
        await press(page, "Record payment")
        dialog = page.locator("#modal")
        await dialog.get_by_label("Amount received").fill("banyak")
        await press(dialog, "Record payment")
        await expect(dialog.locator(".field-error")).to_contain_text("Enter an amount")
        assert all("422" in each for each in errors)
        errors.clear()
        await dialog.get_by_label("Amount received").fill("36rb")
        await press(dialog, "Record payment")
        await press(page, "Ship the order")
        await dialog.get_by_label("Tracking number").fill("JNE 123")
        await press(dialog, "Mark as shipped")
        await press(page, "Mark as delivered")
        await expect(page.locator(".next-step .badge").first).to_have_text("Completed")
        assert await page_problems(page) == []

        await shop.receives(shop.hooks.message("mau bicara dengan orang"))
        await expect(page).to_have_title(re.compile(r"^\(1\) "))
        await page.locator(".nav a[href='/console/inbox']").click()
        await page.locator(".person").first.click()
        await page.get_by_label("Write a message").fill("Ada yang bisa dibantu?")
        await page.locator("#composer [type=submit]").click()
        await page.locator(".row.by-staff", has_text="bisa dibantu").wait_for()
        await expect(page).not_to_have_title(re.compile(r"^\("))
        assert errors == []

        await page.context.set_offline(True)
        # Chromium's offline mode lets open requests finish, and any response hides the banner
        await page.evaluate("window.stop()")
        await expect(page.locator("#offline")).to_be_visible()
        await page.context.set_offline(False)
        await expect(page.locator("#offline")).to_be_hidden()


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


async def test_a_form_sent_before_the_scripts_have_loaded_is_not_lost(stack, browser):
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
