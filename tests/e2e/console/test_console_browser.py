"""The staff's console in a real browser, on the whole platform."""

import io
import wave
from base64 import b64decode

import pytest
from playwright.async_api import Browser, Page

from tests.support.browser import a_file, looking
from tests.support.console import DESKTOP, PHONE, sign_in
from tests.support.fakes.fake_llm import CallTools, FakeLlm, LlmRequest, Say, Step
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.waha_webhooks import CUSTOMER
from tests.support.servers.stack import Json, Shop, Stack, a_product
from tests.support.waiting import until

pytestmark = pytest.mark.browser

HOSTILE = "<img src=x onerror=\"document.title='hacked'\"><script>document.title='hacked'</script>"
PICTURE = b64decode(
    "iVBORw0KGgoAAAANSUhEUgAAAAIAAAACCAIAAAD91JpzAAAAEElEQVR4nGM4kKAARAwQCgAljgUBvZM5eQAAAABJRU"
    "5ErkJggg=="
)
PDF = b"%PDF-1.4\n%%EOF"
LENGTH_OF_SOUND = """async () => {
    const sound = document.querySelector(".row.in audio");
    while (!(sound.duration > 0)) await new Promise((done) => setTimeout(done, 20));
    return sound.duration;
}"""
ANSWER = "*Kopi Susu* Rp18.000 ya kak."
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


def price_seller(request: LlmRequest) -> Step:
    if request.body["messages"][-1]["role"] != "tool":
        return CallTools(("search_products", {"query": "kopi susu"}))
    return Say(ANSWER)


def a_second_of_silence() -> bytes:
    file = io.BytesIO()
    with wave.open(file, "wb") as sound:
        sound.setnchannels(1)
        sound.setsampwidth(1)
        sound.setframerate(8000)
        sound.writeframes(b"\x80" * 8000)
    return file.getvalue()


async def a_shop(stack: Stack, llm: FakeLlm, waha: FakeWaha) -> Shop:
    llm.rule = price_seller
    product = a_product("Kopi Susu", 18_000, description=HOSTILE)
    return await stack.a_shop("kopi", llm=llm, waha=waha, products=(product,))


async def test_a_wrong_password_is_told_and_signing_out_ends_the_session(
    stack: Stack, browser: Browser
) -> None:
    shop = await stack.a_shop("kopi")
    email = await stack.hire(shop.id, name="Sari")
    async with looking(browser, f"{stack.base_url}/console") as (page, troubles):
        await sign_in(page, email, "not this one")
        await page.get_by_text("Wrong e-mail or password.").wait_for()
        assert await page.get_by_label("E-mail").input_value() == email
        await sign_in(page, email)
        await page.get_by_text("No open chats").wait_for()
        (cookie,) = await page.context.cookies()
        assert (cookie["httpOnly"], cookie["sameSite"]) == (True, "Lax")
        await page.get_by_role("button", name="Sign out").click()
        await page.get_by_label("Password").wait_for()
        assert cookie["name"] not in [each["name"] for each in await page.context.cookies()]
        await page.context.add_cookies([cookie])
        await page.goto(f"{stack.base_url}/console/inbox")
        await page.get_by_label("Password").wait_for()
        assert all("403" in trouble for trouble in troubles)


async def test_staff_read_why_the_ai_answered_then_answer_and_give_back(
    stack: Stack, browser: Browser, llm: FakeLlm, waha: FakeWaha
) -> None:
    shop = await a_shop(stack, llm, waha)
    email = await stack.hire(shop.id, name="Sari")
    async with looking(browser, f"{stack.base_url}/console", viewport=DESKTOP) as (page, troubles):
        await sign_in(page, email)
        await page.get_by_text("No open chats").wait_for()
        await shop.receives(shop.hooks.message("kopi susu berapa kak?"))
        await page.locator(".person", has_text="Budi").click()
        thread = page.get_by_role("log", name="Messages")
        await thread.get_by_text("kopi susu berapa kak?").wait_for()
        reply = thread.locator(".by-ai")
        await reply.locator(".tick.sent").wait_for()
        assert await reply.locator("strong").all_inner_texts() == ["Kopi Susu"]

        await reply.get_by_role("button", name="Why this reply?").click()
        why = page.get_by_role("complementary", name="Why this reply?")
        await why.get_by_text("Searched the catalogue").wait_for()
        await why.get_by_text("Technical details").first.click()
        said = await why.inner_text()
        for part in ("fake-model", "search_products", '"query": "kopi susu"', "Rp18.000"):
            assert part in said
        assert HOSTILE.split(" ")[0] in said
        assert await why.locator("img, script").count() == 0
        await why.get_by_role("button", name="Close").click()
        await page.get_by_role("complementary", name="Customer").wait_for()

        owner = page.locator("#talk-head .owner")
        assert await owner.inner_text() == "AI"
        field = page.get_by_label("Write a message")
        await field.fill("Halo kak,")
        await field.press("Shift+Enter")
        await field.press_sequentially("saya Sari.")
        await field.press("Enter")
        await until(lambda: waha.texts(CUSTOMER) == [ANSWER, "Halo kak,\nsaya Sari."])
        await page.locator("#talk-head .by-person").wait_for()
        assert await field.input_value() == ""
        await thread.locator(".by-staff .tick.sent").wait_for()
        assert "Sari" in await thread.locator(".by-staff .author").inner_text()
        assert (await shop.conversations())[0]["owner"] == "person"

        await page.get_by_role("button", name="Return to AI").click()
        await page.locator("#talk-head .by-ai").wait_for()
        await page.locator(".person .by-ai").wait_for()
        await page.get_by_role("button", name="Take over").click()
        await page.locator("#talk-head .by-person").wait_for()
        assert troubles == []


async def test_customer_text_is_escaped_and_a_hand_over_shows_its_reason(
    stack: Stack, browser: Browser, llm: FakeLlm, waha: FakeWaha
) -> None:
    shop = await a_shop(stack, llm, waha)
    email = await stack.hire(shop.id, name="Sari")
    summary = f"Wants a person. {HOSTILE}"
    llm.script(
        CallTools(("hand_over_to_human", {"reason": "customer_asked", "summary": summary})),
        "Baik kak, saya panggilkan.",
    )
    await shop.receives(shop.hooks.message(HOSTILE))
    await until(lambda: _handed_over(shop))
    async with looking(browser, f"{stack.base_url}/console", viewport=PHONE) as (page, troubles):
        await sign_in(page, email)
        person = page.locator(".person")
        await person.wait_for()
        assert await page.locator(".person .owner").inner_text() == "You"
        await person.click()
        bubble = page.locator(".row.in .text")
        await bubble.wait_for()
        assert await bubble.inner_text() == HOSTILE
        assert HOSTILE in await page.locator("#handover").inner_text()
        assert await page.locator("#talk :is(img, script)").count() == 0
        width = await page.evaluate("document.documentElement.scrollWidth")
        assert width <= PHONE["width"]
        box = await page.locator("#composer").bounding_box()
        assert box is not None
        assert box["y"] + box["height"] <= PHONE["height"]
        assert await person.is_hidden()
        await page.get_by_label("Back to the chats").click()
        await person.wait_for()
        assert "hacked" not in await page.title()
        assert troubles == []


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


async def test_staff_and_customer_exchange_files(stack: Stack, browser: Browser) -> None:
    shop = await stack.a_shop("gambar")
    email = await stack.hire(shop.id, name="Sari")
    phone_at = f"{stack.base_url}/simulator/{shop.slug}"
    console = f"{stack.base_url}/console"
    async with (
        looking(browser, phone_at, viewport=PHONE) as (phone, phone_troubles),
        looking(browser, console, viewport=DESKTOP) as (chat_env, troubles),
    ):
        await sign_in(chat_env, email)
        await _say(phone, "halo")
        await phone.locator("#photo").set_input_files(a_file("bukti.png", PICTURE))
        await phone.locator("#file").set_input_files(a_file("suara.wav", a_second_of_silence()))
        await phone.locator("#file").set_input_files(a_file("<b>faktur.pdf", PDF))
        await chat_env.locator(".person").click()
        shown = chat_env.locator(".row.in .picture img")
        await shown.wait_for()
        await chat_env.wait_for_function(
            "() => document.querySelector('.picture img').naturalWidth === 2"
        )
        await chat_env.locator(".row.in audio").wait_for()
        assert await chat_env.evaluate(LENGTH_OF_SOUND) == 1
        await chat_env.locator(".row.in .file strong").wait_for()
        assert await chat_env.locator(".row.in .file strong").inner_text() == "<b>faktur.pdf"

        await chat_env.locator("#picked").set_input_files(
            [a_file("menu.pdf", PDF), a_file("kopi.png", PICTURE)]
        )
        await chat_env.get_by_label("Remove menu.pdf").wait_for()
        await chat_env.get_by_label("Write a message").fill("Ini menunya")
        await chat_env.keyboard.press("Enter")
        on_phone = phone.get_by_role("log", name="Messages")
        await on_phone.get_by_text("Ini menunya").wait_for()
        await on_phone.get_by_text("menu.pdf").wait_for()
        await chat_env.locator(".row.by-staff .picture").wait_for()
        assert await chat_env.locator("#files li").count() == 0
        assert [*phone_troubles, *troubles] == []

        await chat_env.locator("#picked").set_input_files(a_file("program.exe", b"MZ\0\0"))
        await chat_env.locator(".send").click()
        await chat_env.get_by_text("The file must be an image, audio").wait_for()
        assert await chat_env.locator("#files li").count() == 1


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


async def test_staff_reach_no_other_shop(stack: Stack, browser: Browser) -> None:
    ours = await stack.a_shop("kita")
    theirs = await stack.a_shop("mereka")
    await theirs.receives(theirs.hooks.message("rahasia"))
    [conversation] = await until(theirs.conversations)
    email = await stack.hire(ours.id, name="Sari")
    async with looking(browser, f"{stack.base_url}/console") as (page, _):
        await sign_in(page, email)
        await page.get_by_text("No open chats").wait_for()
        for end in ("", "/messages", "/about"):
            path = f"{stack.base_url}/console/inbox/{conversation['id']}{end}"
            answer = await page.goto(path)
            assert answer is not None
            assert answer.status == 404
            assert "rahasia" not in await page.content()


async def test_no_page_has_an_error_or_breaks_its_own_policy(
    stack: Stack, browser: Browser
) -> None:
    shop = await stack.a_shop("rapi")
    email = await stack.hire(shop.id, name="Sari")
    async with looking(browser, f"{stack.base_url}/console/login") as (page, troubles):
        await sign_in(page, email)
        await page.locator("#no-chats").wait_for()
        for path in ("/", "/docs", f"/simulator/{shop.slug}", "/console/inbox?status=resolved"):
            await page.goto(f"{stack.base_url}{path}")
        assert troubles == []


async def test_more_conversations_are_shown_when_asked_for(stack: Stack, browser: Browser) -> None:
    shop = await stack.a_shop("ramai")
    email = await stack.hire(shop.id, name="Sari")
    await stack.database.execute(
        "WITH made AS (INSERT INTO customers (tenant_id, id, name) SELECT $1, gen_random_uuid(),"
        " 'Customer ' || n FROM generate_series(1, 51) AS n RETURNING id)"
        " INSERT INTO conversations (tenant_id, id, channel_id, customer_id, address, owner)"
        " SELECT $1, gen_random_uuid(), $2, id, id || '@c.us', 'ai' FROM made",
        shop.id,
        shop.channel_id,
    )
    async with looking(browser, f"{stack.base_url}/console", viewport=DESKTOP) as (page, troubles):
        await sign_in(page, email)
        await page.locator(".person").nth(49).wait_for()
        assert await page.locator(".person").count() == 50
        await page.get_by_role("button", name="Load more").click()
        await page.locator(".person").nth(50).wait_for()
        assert await page.get_by_role("button", name="Load more").count() == 0
        assert troubles == []


async def _handed_over(shop: Shop) -> bool:
    return any(each["handover"] for each in await shop.conversations())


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
