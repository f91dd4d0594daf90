"""The console on a phone whose connection is slow, loses responses, and outlasts its session."""

import re

import pytest
from playwright.async_api import expect

from commerce_agent.domain.value_objects.tenants.role import Role
from tests.support.browser import looking, weak_signal, without_waiting
from tests.support.console import PASSWORD, PHONE, page_problems, sign_in
from tests.support.servers.stack import a_product
from tests.support.waiting import until

pytestmark = pytest.mark.browser

TOUCH = {"viewport": PHONE, "has_touch": True, "is_mobile": True}
CASH_BOOK = "/console/payments?tab=received"
TRACKING = "JNE 0123456789"
QUESTION = "mau bicara dengan orang"


async def press(scope, name):
    await scope.get_by_role("button", name=name, exact=True).locator("visible=true").first.click()


async def staff_sends(stack, shop):
    return await stack.database.fetch(
        "SELECT body, reply_to FROM sends WHERE tenant_id = $1 AND kind = 'staff' ORDER BY seq",
        shop.id,
    )


async def a_waiting_chat(stack, slug):
    shop = await stack.a_shop(slug, products=(a_product("Kopi Susu", 18_000),))
    email = await stack.hire(shop.id, name="Sari", role=Role.ADMIN)
    question = shop.hooks.message(QUESTION)
    await shop.receives(question)

    async def is_handed_over():
        chats = await shop.conversations()
        return chats and chats[0]["owner"] == "person" and chats[0]["last_by"] != "customer"

    await until(is_handed_over)
    return shop, email, question


@pytest.mark.whole
async def test_a_chat_becomes_a_shipped_order_with_nothing_sent_twice(stack, browser):
    shop, email, question = await a_waiting_chat(stack, "sinyal")
    async with looking(browser, f"{stack.base_url}/console", **TOUCH) as (page, _):
        await sign_in(page, email)
        await expect(page.locator(".person small")).to_have_text(QUESTION)
        signal = await weak_signal(page)
        await page.locator(".person").click()

        field = page.get_by_label("Write a message")
        await press(page, "Quote this message")
        await expect(page.locator("#quote")).to_contain_text(QUESTION)
        await field.fill("Harga bordir:")
        await field.press("Enter")
        await field.press_sequentially("15rb")
        await press(page, "Send")
        await expect(page.locator(".row.by-staff .quoted")).to_have_text(QUESTION)
        await expect(page.locator("#pending li")).to_have_count(0)

        await press(page, "Attach and more")
        await page.get_by_text("Translate", exact=True).click()
        assert await page_problems(page) == []
        await page.get_by_role("link", name="Make an order").first.click()
        await page.locator("main").get_by_role("button", name="Kopi Susu").first.click()
        await page.get_by_label("Delivery to an address").check()
        await page.get_by_label("Delivery address").fill("Jl. Mawar 9, Coblong, Bandung 40132")
        await page.get_by_label("Delivery address").blur()
        await page.locator("#order-form [type=submit]").last.click()
        await expect(page.locator("#order-form")).to_have_count(0)
        [order] = (await shop.call("GET", "/orders"))["data"]

        await page.goto(f"{stack.base_url}/console/orders/{order['id']}")
        await press(page, "Record payment")
        await press(page.locator("#modal"), "Record payment")
        await expect(page.locator("#modal")).to_be_hidden()

    [order] = (await shop.call("GET", "/orders"))["data"]
    assert order["status"] == "paid"
    reply, _bill = await staff_sends(stack, shop)
    assert tuple(reply) == ("Harga bordir:\n15rb", question.native_id)
    assert len(signal.dropped) == 3

    packer = {"email": "eka@example.com", "name": "Eka", "password": PASSWORD, "preset": "packing"}
    await shop.call("POST", "/members", packer)
    async with looking(browser, f"{stack.base_url}/console/packing", **TOUCH) as (page, _):
        await sign_in(page, packer["email"])
        signal = await weak_signal(page)
        await page.get_by_label(order["number"]).tap()
        await press(page, "Enter tracking numbers")
        await page.locator(".parcel").get_by_label(order["number"]).fill(TRACKING)
        await press(page, "Save and mark as shipped")
        await expect(page.locator("#parcels")).to_have_text("Rows saved: 1 of 1.")

    async def notices():
        [chat] = await shop.conversations()
        return [each for each in await shop.messages(chat) if TRACKING in str(each)]

    await until(notices)
    [order] = (await shop.call("GET", "/orders"))["data"]
    assert (order["status"], order["tracking"]) == ("shipped", TRACKING)
    timeline = (await shop.call("GET", f"/orders/{order['id']}/timeline"))["data"]
    assert [each["caller_name"] for each in timeline if each["name"] == "order.shipped"] == ["Eka"]
    assert (len(await notices()), len(signal.dropped)) == (1, 1)


async def test_replies_wait_for_the_connection_and_for_a_new_session(stack, browser):
    shop, email, _ = await a_waiting_chat(stack, "putus")
    async with looking(browser, f"{stack.base_url}/console", **TOUCH) as (page, _):
        await sign_in(page, email)
        await expect(page).to_have_title(re.compile(r"^\(1\) "))
        await page.locator(".person").click()
        signal = await weak_signal(page, latency_ms=0, kbit=20_000)
        signal.drops_all = True
        field = page.get_by_label("Write a message")
        pending = page.locator("#pending .text")
        with without_waiting():
            for text in ("satu", "dua", "dua"):
                await field.fill(text)
                await press(page, "Send")
            await until(lambda: signal.dropped)
            await page.reload()
            await expect(pending).to_have_text(["satu", "dua", "dua"])
            await expect(field).to_have_value("")
            signal.drops_all = False
            await expect(pending).to_have_count(0)

            await field.fill("tiga")
            await page.context.clear_cookies()
            await field.press_sequentially("!")
            dialog = page.locator("#sign-in")
            await expect(dialog).to_contain_text("Your session has ended.")
            await dialog.get_by_label("Password").fill("salah")
            await press(dialog, "Show")
            await expect(dialog.get_by_label("Password")).to_have_attribute("type", "text")
            await page.route("**/console/login", lambda route: route.fulfill(status=502), times=1)
            await sign_in(dialog, email)
            await expect(dialog).to_contain_text("No connection.")
            await sign_in(dialog, email, "salah")
            await expect(dialog).to_contain_text("Wrong e-mail or password.")
            await sign_in(dialog, email)
            await expect(dialog).to_have_count(0)
        await expect(field).to_have_value("tiga!")
        await press(page, "Send")
        await expect(page.locator(".row.by-staff")).to_have_count(4)

    sent = [each["body"] for each in await staff_sends(stack, shop)]
    assert sent == ["satu", "dua", "dua", "tiga!"]


async def start_expense(page):
    await press(page, "Add an expense")
    await page.locator("#modal").get_by_label("Amount").fill("20.000")
    await page.locator("#modal").get_by_label("Category").select_option("other")


async def expense_count(stack, shop):
    query = "SELECT count(*) FROM expenses WHERE tenant_id = $1"
    return await stack.database.fetchval(query, shop.id)


async def test_a_new_action_does_not_get_the_key_of_a_lost_one(stack, browser):
    shop = await stack.a_shop("ulang")
    email = await stack.hire(shop.id, name="Sari", role=Role.ADMIN)
    async with looking(browser, stack.base_url + CASH_BOOK) as (page, _):
        await sign_in(page, email)
        signal = await weak_signal(page, latency_ms=0, kbit=20_000)
        signal.drops_all = True
        await start_expense(page)
        await press(page.locator("#modal"), "Save")
        await expect(page.locator("#modal .form-error")).to_contain_text("No connection.")
        await page.locator("#modal").evaluate("(dialog) => dialog.close()")
        signal.drops_all = False
        await start_expense(page)
        await press(page.locator("#modal"), "Save")
        await expect(page.locator("#modal")).to_be_hidden()

    assert await expense_count(stack, shop) == 2


async def test_a_refused_reply_stays_in_sight_until_sign_out(stack, browser):
    shop, email, _ = await a_waiting_chat(stack, "tolak")
    await stack.hire(shop.id, name="Eka")
    async with looking(browser, f"{stack.base_url}/console") as (page, _):
        await sign_in(page, email)
        await page.locator(".person").click()
        held = []
        await page.route("**/messages", lambda route: held.append(route))
        field = page.get_by_label("Write a message")
        notice = page.locator("#refused")
        with without_waiting():
            await field.fill("Stok ada")
            await press(page, "Send")
            await page.locator(".modes").get_by_text("Note", exact=True).click()
            await field.fill("Sering menawar")
            await until(lambda: held)
            gone = {"code": "not_found", "detail": "No such chat."}
            await held[0].fulfill(status=404, content_type="application/problem+json", json=gone)
            await expect(notice).to_contain_text("No such chat.")
        await expect(field).to_have_value("Sering menawar")

        await page.goto(f"{stack.base_url}/console/orders")
        await expect(notice).to_contain_text("Stok ada")
        assert await page_problems(page) == []
        await press(page, "Sign out")
        await expect(page.locator("#confirm")).to_contain_text("Unsent messages will be lost.")
        await press(page.locator("#confirm"), "Sign out")
        await expect(page.locator("[name=password]")).to_be_visible()
        stored = await page.evaluate("JSON.stringify(localStorage)")

    assert "Stok ada" not in stored
    assert "menawar" not in stored
