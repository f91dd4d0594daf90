"""The inbox in a browser: live updates, the composer and the keyboard."""

import pytest
from playwright.async_api import expect

from tests.support.browser import looking
from tests.support.console import DESKTOP, page_problems, sign_in
from tests.support.servers.stack import a_product
from tests.support.waiting import until

pytestmark = pytest.mark.browser

OTHER = "6285700000009@c.us"
FILL_LIST = """
    WITH made AS (INSERT INTO customers (tenant_id, id, name)
                  SELECT $1, gen_random_uuid(), 'Tamu ' || n FROM generate_series(1, 60) n
                  RETURNING id)
    INSERT INTO conversations (tenant_id, id, channel_id, customer_id, address, last_message_at)
    SELECT $1, gen_random_uuid(), $2, id, id || '@c.us', now() - random() * interval '9 days'
    FROM made
"""
FILL_THREAD = """
    INSERT INTO messages (tenant_id, id, channel_id, conversation_id, direction, native_id, sender,
                          content_type, body, answered_how, sent_at, received_at)
    SELECT tenant_id, gen_random_uuid(), channel_id, id, 'in', 'old' || n, address, 'text',
           'lama ' || n, 'nothing_to_answer', now() - n * interval '1 hour',
           now() - n * interval '1 hour'
    FROM conversations, generate_series(1, 55) n WHERE id = $1
"""


async def test_live_events_keep_search_scroll_history_and_draft(stack, browser):
    shop = await stack.a_shop("hidup")
    email = await stack.hire(shop.id, name="Sari")
    await shop.receives(shop.hooks.message("halo"))
    [chat] = await until(shop.conversations)
    await stack.database.execute(FILL_LIST, shop.id, shop.channel_id)
    await stack.database.execute(FILL_THREAD, chat["id"])
    async with looking(browser, f"{stack.base_url}/console/inbox", viewport=DESKTOP) as (
        page,
        errors,
    ):
        await sign_in(page, email)
        rows = page.locator(".person")
        received = page.locator(".row.in")
        await rows.first.click()
        await page.get_by_role("button", name="Earlier messages").click()
        await received.nth(55).wait_for()
        await page.get_by_role("button", name="Load more").click()
        await rows.nth(60).wait_for()
        await page.get_by_label("Write a message").fill("Sebentar ya")
        await rows.nth(55).scroll_into_view_if_needed()
        watched = await rows.nth(55).element_handle()
        oldest = received.first
        await oldest.scroll_into_view_if_needed()
        positions = pytest.approx(await _tops(watched, oldest), abs=2)
        requests = []
        page.on("requestfinished", lambda request: requests.append(request))

        await shop.receives(shop.hooks.message("pelanggan baru", chat=OTHER))
        await shop.receives(shop.hooks.message("masih buka?"))
        await received.nth(56).wait_for()
        await rows.nth(61).wait_for()

        assert await _tops(watched, oldest) == positions
        assert await page.get_by_label("Write a message").input_value() == "Sebentar ya"
        sizes = [(await request.sizes())["responseBodySize"] for request in requests[:]]
        assert max(sizes) < 10_000

        await page.get_by_role("searchbox").fill("0857")
        await expect(rows).to_have_count(1)
        await shop.receives(shop.hooks.message("halo lagi"))
        await received.nth(57).wait_for()
        await rows.first.click()
        await page.locator(".row.in", has_text="pelanggan baru").wait_for()
        assert (await rows.count(), page.url.endswith("?text=0857")) == (1, True)
        await page.go_back()
        await page.locator(".row.in", has_text="halo lagi").wait_for()
        assert await page.get_by_label("Write a message").input_value() == "Sebentar ya"
        assert errors == []


async def test_neither_a_note_nor_half_a_shortcut_reaches_the_customer(stack, browser):
    shop = await stack.a_shop("teliti", products=(a_product("Teh", 5), a_product("Kopi", 9)))
    email = await stack.hire(shop.id, name="Sari")
    await stack.hire(shop.id, name="Eka")
    await shop.call("POST", "/quick-replies", {"shortcut": "/rek", "content": "BCA 123"})
    await shop.receives(shop.hooks.message("halo"))
    [chat] = await until(shop.conversations)
    url = f"{stack.base_url}/console/inbox/{chat['id']}"
    async with looking(browser, url, viewport=DESKTOP) as (page, errors):
        await sign_in(page, email)
        field = page.get_by_label("Write a message")
        async with page.expect_response("**/draft"):
            await field.fill("Dia sering telat bayar")
        await page.get_by_role("radio", name="Note").check()
        await page.reload()
        await expect(page.get_by_role("radio", name="Note")).to_be_checked()
        await field.press("Enter")
        await page.locator(".row.note", has_text="telat bayar").wait_for()
        await page.reload()
        assert await field.input_value() == ""

        await field.fill("Transfer ke /r")
        await field.press("Tab")
        assert await field.input_value() == "Transfer ke /rek "
        await expect(page.locator("#quick-preview")).to_have_text("BCA 123")

        await field.fill("/r")
        assert await page_problems(page) == []
        await field.press("Enter")
        assert await field.input_value() == "/rek "
        await field.press("Enter")
        await page.locator(".row.by-staff").wait_for()
        assert await page.locator(".row.by-staff .text").all_inner_texts() == ["BCA 123"]

        reply = "Ada, Kak"
        await page.route("**/suggest-reply", lambda route: route.fulfill(body=reply))
        await page.locator("[data-assist=suggest-reply]").dispatch_event("click")
        await expect(field).to_have_value(reply)
        await page.locator("#assistant-undo").click()
        await expect(field).to_have_value("")

        await page.get_by_label("Attach and more").click()
        await page.get_by_role("button", name="Send a product").click()
        await page.get_by_label("Search products").fill("teh")
        await page.get_by_label("Send Kopi").wait_for(state="detached")
        await page.get_by_label("Send Teh").click()
        await page.locator(".row.by-staff", has_text="Rp5").wait_for()

        await page.get_by_label("Assigned to").press("e")
        await page.get_by_text("Sari assigned the chat to Eka").wait_for()
        [chat] = await shop.conversations()
        assert (chat["status"], chat["assignee_name"], chat["unread"]) == ("open", "Eka", 0)
        assert errors == []


async def _tops(*elements):
    return [(await element.bounding_box())["y"] for element in elements]
