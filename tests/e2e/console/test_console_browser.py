"""The staff's console in a real browser, on the whole platform."""

import pytest
from playwright.async_api import Browser, Page, expect

from tests.support.browser import a_file, looking
from tests.support.console import DESKTOP, PHONE, sign_in
from tests.support.fakes.fake_llm import FakeLlm, Say
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.product_pages import a_photo
from tests.support.servers.stack import Json, Shop, Stack, a_product
from tests.support.waiting import until

pytestmark = pytest.mark.browser

HOSTILE = "<img src=x onerror=\"document.title='hacked'\"><script>document.title='hacked'</script>"
CORPUS = (
    HOSTILE,
    '"><svg onload=alert(1)>',
    "' autofocus onfocus=alert(1) x='",
    "</textarea></li></ol><script>alert(1)</script>",
    "<iframe srcdoc='<script>parent.alert(1)</script>'></iframe>",
    "<a href=javascript:alert(1)>javascript:alert(1)</a>",
    'https://toko.example/"onmouseover=alert(1)//',
    "*<b onmouseover=alert(1)>tebal</b>* _<i>_ ```<script>alert(1)</script>```",
    "<div hx-get=/console/logout hx-trigger=load hx-on:load=alert(1)></div>",
    "{{ 7*7 }} {% raw %} ${alert(1)} <!--",
)
ACTIVE = """() => [...document.body.querySelectorAll("*")].filter((each) =>
    [...each.attributes].some(({ name, value }) =>
        /^on/i.test(name) || /^hx-on/i.test(name) || /^\\s*(javascript|data):/i.test(value))
    || each.matches("iframe, object, embed, body script, base, [hx-get='/console/logout']")
).map((each) => each.outerHTML.slice(0, 200))"""


async def test_a_customer_and_two_of_staff_see_each_other_as_it_happens(
    stack: Stack, browser: Browser
) -> None:
    shop = await stack.a_shop("senja", products=(a_product("Kopi Susu", 18_000),))
    sari, tono = [await stack.hire(shop.id, name=name) for name in ("Sari", "Tono")]
    phone_at = f"{stack.base_url}/simulator/{shop.slug}"
    console = f"{stack.base_url}/console"
    async with (
        looking(browser, phone_at, viewport=PHONE) as (phone, phone_troubles),
        looking(browser, console, viewport=DESKTOP) as (chat_env, troubles),
        looking(browser, console, viewport=DESKTOP) as (beside, troubles_beside),
    ):
        for page, email in ((chat_env, sari), (beside, tono)):
            await sign_in(page, email)
            await page.get_by_text("No open chats").wait_for()
        on_phone = phone.get_by_role("log", name="Messages")
        await _say(phone, "halo, ada kopi apa?")
        for page in (chat_env, beside):
            await page.locator(".person").click()
            await page.locator(".row.by-ai", has_text="Kopi Susu").wait_for()
        await on_phone.get_by_text("Kopi Susu").first.wait_for()
        await chat_env.get_by_text("Tono is here").wait_for()
        await beside.get_by_label("Write a message").press_sequentially("Sebentar")
        await chat_env.get_by_text("Tono is typing…").wait_for()

        await chat_env.keyboard.press("t")
        await beside.locator("#talk-head .by-person").wait_for()
        await beside.get_by_text("Sari took over").wait_for()
        await _say(phone, "masih ada kak?")
        await beside.locator(".row.in", has_text="masih ada kak?").wait_for()
        await phone.locator("#photo").set_input_files(a_file("bukti.jpg", a_photo("navy")))
        await expect(beside.locator(".row.in .picture img")).to_have_js_property(
            "naturalWidth", 300
        )
        await chat_env.keyboard.press("n")
        await chat_env.keyboard.type("Dia pelanggan lama, @Tono")
        await chat_env.keyboard.press("Enter")
        await beside.locator(".row.note", has_text="pelanggan lama").wait_for()
        await chat_env.keyboard.press("Escape")
        await chat_env.keyboard.press("r")
        await chat_env.keyboard.type("Masih, saya siapkan.")
        await chat_env.keyboard.press("Enter")
        await on_phone.get_by_text("Masih, saya siapkan.").wait_for()
        await beside.locator(".row.by-staff .tick.seen").wait_for()

        await chat_env.keyboard.press("Escape")
        await chat_env.keyboard.press("a")
        await beside.locator("#talk-head .by-ai").wait_for()
        await _say(phone, "kopi susu berapa?")
        await beside.locator(".row.by-ai").nth(1).wait_for()
        await chat_env.keyboard.press("e")
        await beside.locator("#talk-head .is-resolved").wait_for()
        assert await on_phone.get_by_text("pelanggan lama").count() == 0
        assert await chat_env.get_by_label("Write a message").input_value() == ""
        assert [*phone_troubles, *troubles, *troubles_beside] == []


async def test_nothing_that_anybody_writes_is_ever_run(
    stack: Stack, browser: Browser, waha: FakeWaha, llm: FakeLlm
) -> None:
    llm.rule = lambda request: Say("Baik kak.")
    shop = await stack.a_shop("jahil", llm=llm, waha=waha)
    email = await stack.hire(shop.id, name="Sari")
    for text in CORPUS:
        await shop.receives(shop.hooks.message(text))
    [conversation] = await until(shop.conversations)
    await _fill_the_helpdesk(shop, conversation)
    async with looking(browser, f"{stack.base_url}/console", viewport=DESKTOP) as (page, troubles):
        page.on("dialog", lambda dialog: troubles.append(dialog.message))
        await sign_in(page, email)
        await page.locator(".person").click()
        said = page.locator(".row.in .text")
        await said.nth(len(CORPUS) - 1).wait_for()
        assert await said.first.inner_text() == HOSTILE
        await page.get_by_label("Write a message").fill("/")
        await page.locator("#suggestions [role=option]").first.wait_for()
        for shown in (".row.note", ".event", ".chip", ".ticket", "[role=option]"):
            assert await page.locator(shown).count() >= 1, shown
        await page.mouse.move(640, 400)
        assert await page.evaluate(ACTIVE) == []
        await page.keyboard.press("Escape")
        await page.locator("#suggestions").wait_for(state="hidden")
        await page.get_by_role("button", name="Why this reply?").last.click()
        await page.locator(".steps").wait_for()
        assert await page.evaluate(ACTIVE) == []
        await page.get_by_role("searchbox").fill(HOSTILE[:60])
        await page.get_by_text("Nothing found").or_(page.locator(".person")).first.wait_for()
        assert await page.evaluate(ACTIVE) == []
        assert "hacked" not in await page.title()
        assert troubles == []


async def _say(phone: Page, text: str) -> None:
    await phone.get_by_label("Message", exact=True).fill(text)
    await phone.keyboard.press("Enter")


async def _fill_the_helpdesk(shop: Shop, conversation: Json) -> None:
    """The customer's name, labels, notes, a ticket and a quick reply as hostile as the messages."""

    async def post(path: str, body: Json) -> Json:
        return await shop.stack.call("POST", f"/v1/crm{path}", body, key=shop.key)

    which = conversation["id"]
    await shop.call("PATCH", f"/customers/{conversation['customer_id']}", {"name": HOSTILE[:90]})
    for number, text in enumerate(CORPUS):
        label = {"name": f"{number} {text}"[:40], "color": "#aa0000"}
        made = await shop.call("POST", "/labels", label)
        await post(f"/conversations/{which}/labels", {"label_ids": [made["id"]]})
        await shop.call("POST", f"/conversations/{which}/notes", {"text": text})
    await post("/tickets", {"subject": HOSTILE, "customer_id": conversation["customer_id"]})
    await shop.call("POST", "/quick-replies", {"shortcut": "/jahil", "content": HOSTILE})
