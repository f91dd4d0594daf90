"""An owner links the number that she already uses, and goes on selling from her phone."""

import time
from dataclasses import replace
from urllib.parse import urlsplit

import pytest
from playwright.async_api import expect

from commerce_agent.domain.value_objects.tenants.role import Role
from tests.support.browser import looking
from tests.support.console import PHONE, page_problems
from tests.support.fakes.fake_llm import CallTools
from tests.support.fakes.waha_webhooks import Webhooks
from tests.support.servers.stack import LONG_LEASES, PASSWORD, Stack, a_product
from tests.support.waiting import until

pytestmark = pytest.mark.browser

BUYER = "6281300000001@c.us"
SISTER = "6281300000002@c.us"
SISTER_LID = "44000000002@lid"
SECRET = "rahasia keluarga"
OFFER = "Nasi kotak 40 x 22rb ya bu, ambil di toko"
ORDER = {
    "messages": [2, 3, 4],
    "items": [{"product": "p1a", "quantity": 40, "price": 22000}],
    "delivery": "pick_up",
    "total": 880000,
}
PAYMENT = {"messages": [5], "order": "new1", "method": "cash", "confirmed": True}


def bookkeeper(request):
    if not request.tool_results:
        return CallTools(("search_products", {"query": "nasi kotak"}))
    return CallTools(("propose", {"orders": [ORDER], "payments": [PAYMENT]}))


def old_chats(hooks):
    """The messages of 2,000 chats, the latest chat first. The sister's is the last."""
    now = time.time()
    others = [
        hooks.payload("chat lama", chat=f"62857{n:08}@c.us", at=now - 3600 - 60 * n)
        for n in range(1998)
    ]
    offer = hooks.payload(OFFER, chat=BUYER, from_me=True, at=now - 600)
    question = hooks.payload("Bisa pesan nasi kotak?", chat=BUYER, at=now - 2 * 86400)
    return [question, offer, *others, hooks.payload(SECRET, chat=SISTER_LID, at=now - 3 * 86400)]


async def tap(page, name, role="button"):
    await page.get_by_role(role, name=name).first.tap()


async def link(page, shop, waha):
    """Link her phone, and return the shop with that number's webhook."""
    await expect(page.get_by_role("radio", name="Saya membalas")).to_be_checked()
    assert await page_problems(page) == []
    await tap(page, "Hubungkan nomor")
    await page.locator("[data-state]").wait_for()
    [(name, session)] = [each for each in waha.sessions.items() if each[0].startswith("shop-")]
    [webhook] = session.config["webhooks"]
    hooks = Webhooks(engine="GOWS", session=name, secret=webhook["hmac"]["key"])
    shop = replace(shop, hooks=hooks, webhook_url=urlsplit(webhook["url"]).path)
    async with page.expect_request_finished(lambda request: "qr.png" in request.url):
        session.status = "SCAN_QR_CODE"
    await page.goto("about:blank")  # a code that is requested after the scan is refused

    chats = old_chats(hooks)
    waha.lids[SISTER_LID] = SISTER
    session.contacts |= {SISTER: {"name": "Kak Dewi"}, BUYER: {"name": "Bu Ani"}}
    session.link(chats[:500], chats[500:], every=3)
    await shop.receives(hooks.session_status("WORKING"))
    return shop


async def tick_sister(page):
    await tap(page, "Pilih kontak pribadi", "link")
    await page.get_by_text("2000 chat dari HP").wait_for()
    boxes = page.locator("#chats").get_by_role("checkbox")
    await page.get_by_role("searchbox").fill("dewi")
    await expect(boxes).to_have_count(1)
    await tap(page, "Kak Dewi", "checkbox")
    await page.get_by_role("searchbox").fill("")
    await expect(boxes).to_have_count(50)
    await tap(page, "Tampilkan chat lainnya")
    await expect(boxes).to_have_count(100)
    await page.get_by_role("searchbox").fill("0813")
    await expect(page.get_by_role("checkbox", name="Kak Dewi")).to_be_checked()
    await expect(page.get_by_role("checkbox", name="Bu Ani")).not_to_be_checked()
    assert await page_problems(page) == []
    await page.get_by_role("searchbox").fill("")
    await expect(boxes).to_have_count(100)
    await tap(page, "Ketik nomor pribadi")
    await page.get_by_label("Nomor HP").fill("0857 1111 2222")
    await page.get_by_label("Nomor HP").press("Enter")
    await page.get_by_text("Sudah pribadi: +6285711112222").wait_for()
    await tap(page, "Jadikan pribadi (1)")
    await page.get_by_text("Kontak pribadi disimpan").wait_for()


async def chat(shop, *webhooks):
    waiting = "SELECT count(*) = 0 FROM inbox_events WHERE state = 'received'"
    for webhook in webhooks:
        await shop.receives(webhook)
        await until(lambda: shop.stack.database.fetchval(waiting))


async def record_in_one_tap(page, stack):
    await stack.database.jump(200)  # the chat goes quiet
    await page.goto(f"{stack.base_url}/console/proposals")
    await until(lambda: stack.database.fetchval("SELECT count(*) = 2 FROM proposals"))
    assert await page_problems(page) == []
    await tap(page, "Catat semua yang dicentang")
    await expect(page.locator(".proposal")).to_have_count(0)


async def test_she_sells_from_her_phone_and_records_it_in_one_tap(
    tmp_path, embedded_postgres, browser, waha, llm
):
    waha.engine = "GOWS"
    llm.rule = bookkeeper
    settings = LONG_LEASES | {"WAHA_SERVER_URL": waha.url, "WAHA_API_KEY": waha.api_key}
    async with Stack(tmp_path, postgres=embedded_postgres, settings=settings) as stack:
        db = stack.database
        products = (a_product("Nasi Kotak", 25000, stock=100),)
        shop = await stack.a_shop("warung", llm=llm, products=products)
        await db.execute("UPDATE channels SET is_test = true")  # as the set-up link leaves it
        email = await stack.hire(shop.id, name="Rina", role=Role.OWNER)
        url = f"{stack.base_url}/console/settings/numbers"
        phone = {"viewport": PHONE, "has_touch": True, "locale": "id-ID"}
        async with looking(browser, url, **phone) as (page, troubles):
            await page.locator("[name=email]").fill(email)
            await page.locator("[name=password]").fill(PASSWORD)
            await tap(page, "Masuk")
            shop = await link(page, shop, waha)
            hooks = shop.hooks
            await chat(
                shop, hooks.message(SECRET, chat=SISTER_LID), hooks.message("jadi ya", chat=BUYER)
            )
            await page.goto(f"{stack.base_url}/console/home")
            await tick_sister(page)
            assert not llm.requests

            await chat(
                shop,
                hooks.own("Siap bu, totalnya 880rb", chat=BUYER),
                hooks.message(SECRET, chat=SISTER),
                hooks.own(SECRET, chat=SISTER_LID),
                hooks.own("Tunai sudah diterima, lunas", chat=BUYER),
            )
            await until(lambda: db.fetchval("SELECT bool_and(earlier_loaded) FROM conversations"))
            [conversation] = await shop.conversations()
            await page.goto(f"{stack.base_url}/console/inbox/{conversation['id']}")
            await expect(page.get_by_text(OFFER)).to_be_visible()
            await record_in_one_tap(page, stack)
            assert troubles == []

        is_idle = "SELECT count(*) = 0 FROM queue_messages WHERE available_at <= platform_now()"
        await until(lambda: db.fetchval(is_idle))
        [order] = (await shop.call("GET", "/orders"))["data"]
        assert (order["status"], order["total"]["amount"]) == ("paid", 880000)
        assert (await shop.call("GET", "/reports/ai-share"))["total"]["chats"] == 1
        prompts = str([request.body for request in llm.requests])
        assert (OFFER in prompts, SECRET in prompts) == (True, False)
        assert SECRET not in str([each["body"] for each in await db.fetch("TABLE inbox_events")])
        for table, count in (("customers", 3), ("messages", 5), ("sends", 0)):
            assert await db.fetchval(f"SELECT count(*) FROM {table}") == count
    assert [path for path in waha.paths() if path.startswith(("send", "startTyping"))] == []
