"""The console on a phone: the chat above a keyboard, Back, unsaved forms and double taps."""

from datetime import timedelta

import pytest
import pytest_asyncio
from playwright.async_api import expect

from shared.kernel.clock import utc_now
from tests.support import rows
from tests.support.browser import open_browser
from tests.support.console import PHONE, page_problems
from tests.support.gateway.console import owner as owner
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.served import served
from tests.support.images import a_phone_photo, is_clean_photo

pytestmark = pytest.mark.browser

LONG_NAME = "Hj. Siti Nurhaliza Rahmawati Kusumaningrum (Reseller Bandung Timur)"
HAND_OVER = """
    UPDATE conversations SET owner = 'person', pause_cause = 'handed_over',
        owner_since = now(), attention = '{not_delivered}',
        handover = jsonb_build_object('reason', 'customer_asked', 'team', '',
                                      'summary', repeat('Ingin menukar ukuran gamis. ', 9))
    WHERE id = $1
"""
FAILED_CLOUD_NUMBER = """
    UPDATE channels SET kind = 'whatsapp_cloud', state = 'failed', session = '1',
        business_account_id = '2', api_key_ciphertext = 'x', verify_token_ciphertext = 'x'
    WHERE id = $1
"""
# As on iOS: the page keeps its height, and only the visual viewport shrinks and moves.
IOS_KEYBOARD = """([height, offsetTop]) => {
    const fixed = {height: {value: height}, offsetTop: {value: offsetTop}};
    Object.defineProperties(visualViewport, fixed);
    visualViewport.dispatchEvent(new Event("resize"));
}"""
NEXT_FRAMES = "new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))"


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def browser_and_url(gateway_db, tmp_path_factory):
    media = tmp_path_factory.mktemp("media")
    async with open_browser() as browser, served(gateway_db, media_dir=media) as url:
        yield browser, url


@pytest_asyncio.fixture(loop_scope="session")
async def page(browser_and_url, owner):
    browser, url = browser_and_url
    context = await browser.new_context(
        viewport=PHONE, locale="id", base_url=url, has_touch=True, is_mobile=True
    )
    await context.add_cookies(
        [{"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}]
    )
    opened = await context.new_page()
    errors = []
    opened.on("pageerror", lambda error: errors.append(str(error)))
    yield opened
    await context.close()
    assert errors == []


async def a_chat(db, shop, **message):
    customer = await rows.a_customer(db, shop.id, name=LONG_NAME)
    chat = await rows.a_conversation(db, shop.id, shop.channel_id, customer)
    for number in range(14):
        await rows.an_inbound(db, chat, body=f"Kak, gamis nomor {number} masih ada?", **message)
    await db.execute(HAND_OVER, chat.id)
    return chat


async def press(page, name):
    await page.get_by_role("button", name=name, exact=True).click()


async def go_back(page):
    await page.evaluate("setTimeout(() => history.back())")


async def test_messages_get_most_of_what_the_keyboard_leaves(page, gateway_db, shop, http, owner):
    await gateway_db.execute(FAILED_CLOUD_NUMBER, shop.channel_id)
    then = utc_now() - timedelta(days=2)
    chat = await a_chat(gateway_db, shop, sent_at=then, received_at=then)
    await http.post("/console/inbox/ai/pause", headers=owner)
    await page.goto(f"/console/inbox/{chat.id}")
    await expect(page.locator(".banner:visible")).to_have_count(1)
    await page.locator("#chat-notices summary").click()
    for notice in (
        "#handover",
        "#attention-not_delivered",
        "[data-disconnected]",
        ".service-window .notice",
    ):
        await expect(page.locator(notice)).to_be_visible()
    await page.get_by_label("Tulis pesan").fill("Sebentar ya kak")

    async def check(height, top=0):
        await page.evaluate(NEXT_FRAMES)
        header, thread, newest, composer = [
            await page.locator(each).last.bounding_box()
            for each in (".chat-header", "#thread", ".row", "#composer")
        ]
        assert thread["height"] >= 0.6 * height
        assert thread["y"] <= newest["y"] <= thread["y"] + thread["height"] - newest["height"]
        assert top <= header["y"] < composer["y"] <= top + height - composer["height"]

    for width, height in ((390, 480), (360, 400)):
        await page.set_viewport_size({"width": width, "height": height})
        await check(height)
    await expect(page.locator("[data-disconnected]")).to_be_visible()
    assert await page_problems(page) == []
    await page.set_viewport_size(PHONE)
    await page.evaluate(IOS_KEYBOARD, [430, 300])
    await check(430, top=300)


async def test_a_note_a_reply_and_a_large_photo_are_sent_from_the_chat(
    page, gateway_db, shop, tmp_path
):
    chat = await a_chat(gateway_db, shop)
    await page.goto("/console/inbox?view=all&with=notes")
    await page.locator(".person").click()
    await page.wait_for_url(f"**/inbox/{chat.id}*")
    await page.locator("#chat-notices summary").click()
    field = page.get_by_label("Tulis pesan")
    await press(page, "Lampiran dan lainnya")
    assert await page_problems(page) == []
    await press(page, "Catatan untuk tim")
    await expect(field).to_be_focused()
    await field.fill("Pelanggan lama")
    await press(page, "Simpan catatan")
    await expect(page.locator(".row.note")).to_be_visible()
    await expect(page.locator("#handover")).to_be_visible()

    await press(page, "Lampiran dan lainnya")
    await press(page, "Balas ke pelanggan")
    await field.fill("Bisa kak")
    await press(page, "Kirim")
    await expect(page.locator("#handover")).to_have_count(0)
    await rows.an_inbound(gateway_db, chat)
    assert 'id="handover"' not in await (await page.request.get(f"/console/inbox/{chat.id}")).text()

    photo = tmp_path / "foto.jpg"
    photo.write_bytes(a_phone_photo(size=(4000, 3000)).ljust(17_000_000, b"\0"))
    await page.locator("#picked").set_input_files(photo)
    await page.locator("#composer .send").click()

    await expect(page.locator("#files li")).to_have_count(0)
    await expect(page.locator("#toast")).to_have_text("Mengunggah… 100%")
    await expect(page.locator("#toast")).to_be_hidden()
    image = page.locator(".row.by-staff img")
    await expect(image).to_have_js_property("naturalHeight", 1600)
    assert is_clean_photo(await (await page.request.get(await image.get_attribute("src"))).body())

    await field.fill("Draf ini tersimpan")
    await press(page, "Menu chat")
    await press(page, "Info pelanggan")
    await expect(page.locator("#panel")).to_be_visible()
    await go_back(page)
    await expect(page.locator("#panel")).to_be_hidden()
    await expect(field).to_be_visible()
    await go_back(page)
    await expect(page.locator(".person")).to_be_visible()


async def test_leaving_a_changed_form_asks_first(page, orders_api):
    asked = []

    async def stay(dialog):
        asked.append(dialog.type)
        await dialog.dismiss()

    page.on("dialog", stay)
    await page.goto("/console/products")
    await page.locator("main").get_by_role("searchbox").fill("kopi")
    await page.locator("main a[href='/console/products/new']").first.click()
    name = page.locator("[name=name]")
    chats = page.locator(".nav a[href='/console/inbox']")
    await name.click()
    await name.fill("Gamis")
    await chats.click()
    await press(page, "Lanjut mengisi")
    await go_back(page)
    await press(page, "Lanjut mengisi")
    async with page.expect_event("dialog"):
        await page.evaluate("setTimeout(() => location.reload())")
    await expect(name).to_have_value("Gamis")
    await go_back(page)
    await press(page, "Buang")
    await page.wait_for_url(lambda url: "/new" not in url)

    await page.goto("/console/products/new")
    await name.fill("Gamis")
    await name.fill("")
    await chats.click()
    await page.wait_for_url("**/inbox")

    await page.goto(f"/console/orders/new?customer={orders_api.customer}")
    await page.locator("main").get_by_role("button", name="Kopi Arabika").first.click()
    await expect(page.locator("#order-lines")).to_contain_text("Kopi")
    await chats.click()
    await press(page, "Buang")
    await page.wait_for_url("**/inbox")

    await page.goto("/console/products/new")
    await name.fill("Gamis")
    await page.locator("[name=price]").fill("185.000")
    await page.locator("[name=stock]").fill("5")
    await page.locator("main [type=submit]").click()
    await expect(page.locator("#toast")).to_be_visible()
    await chats.click()
    await page.wait_for_url("**/inbox")
    assert asked == ["beforeunload"]


async def test_back_and_a_double_tap_close_a_dialog_and_do_nothing_else(page):
    await page.goto("/console/home")
    await page.goto("/console/price-lists")
    sheet = page.locator("dialog[open]:not(#confirm)")
    add = page.get_by_role("button", name="Tambah").first
    await add.click()
    await expect(sheet).to_be_visible()
    await go_back(page)
    await expect(sheet).to_be_hidden()

    await add.click()
    await sheet.locator("[name=name]").fill("Agen")
    await page.keyboard.press("Escape")
    await press(page, "Lanjut mengisi")
    await go_back(page)
    await press(page, "Buang")
    await expect(sheet).to_be_hidden()
    assert page.url.endswith("/price-lists")
    await go_back(page)
    await page.wait_for_url("**/home")

    await page.goto("/console/inbox")
    await press(page, "Jeda AI")
    await expect(page.locator("#confirm")).to_be_visible()
    box = await page.locator("#confirm [value=yes]").bounding_box()
    touch = await page.context.new_cdp_session(page)
    point = {"x": box["x"] + 30, "y": box["y"] + box["height"] / 2}
    start = utc_now().timestamp()

    async def tap(after):
        # Each tap carries its own time, so a slow machine does not pull the two apart.
        for kind, points in (("touchStart", [point]), ("touchEnd", [])):
            event = {"type": kind, "touchPoints": points, "timestamp": start + after}
            await touch.send("Input.dispatchTouchEvent", event)

    await tap(0)
    await expect(page.locator("#confirm")).to_be_hidden()
    await tap(0.18)
    await expect(page.locator("#ai-paused")).to_be_visible()
    assert page.url.endswith("/inbox")
    await tap(1)
    await page.wait_for_url(lambda url: not url.endswith("/inbox"))


async def test_official_regions_are_offered_while_a_zone_is_typed(page):
    await page.goto("/console/settings/shipping")
    await press(page, "Tambah zona")
    places = page.locator("#modal textarea")
    await places.fill("Cimahi, deli s")
    await page.get_by_role("button", name="Kabupaten Deli Serdang", exact=True).click()
    await expect(places).to_have_value("Cimahi\nKabupaten Deli Serdang\n")
