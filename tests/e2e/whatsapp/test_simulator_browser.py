"""The whole path in a real browser: write, see the shop read and type, see its answer."""

from collections.abc import AsyncIterator
from datetime import datetime
from zoneinfo import ZoneInfo

import pytest
import pytest_asyncio
from playwright.async_api import Browser, expect

from commerce_agent.domain.value_objects.tenants.role import Role
from tests.support.browser import looking
from tests.support.fakes.fake_llm import FakeLlm, Say
from tests.support.servers.postgres import PostgresForTests
from tests.support.servers.stack import PASSWORD, Stack, a_product

pytestmark = pytest.mark.browser


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def stack(
    tmp_path_factory: pytest.TempPathFactory, embedded_postgres: PostgresForTests
) -> AsyncIterator[Stack]:
    """A stack that types as slowly as people can see."""
    settings = {"TYPING_SECONDS_PER_CHARACTER": "0.02", "TYPING_MAX_SECONDS": "2"}
    async with Stack(
        tmp_path_factory.mktemp("stack"), settings=settings, postgres=embedded_postgres
    ) as started:
        yield started


async def test_a_customer_writes_sees_typing_and_gets_a_grounded_answer(
    stack: Stack, browser: Browser
) -> None:
    products = (a_product("Kopi Susu Senja", 18_500), a_product("Kopi Hitam", 12_000))
    shop = await stack.a_shop("senja", products=products)
    url = f"{stack.base_url}/simulator/{shop.slug}"
    async with looking(browser, url, viewport={"width": 1280, "height": 800}) as (page, troubles):
        await page.get_by_text("offline demo model", exact=True).wait_for()
        await page.evaluate(
            """() => {
                window.typingSeen = false;
                const typing = document.getElementById("typing");
                new MutationObserver(() => { window.typingSeen ||= !typing.hidden; })
                    .observe(typing, { attributes: true });
            }"""
        )
        await page.get_by_label("Message", exact=True).fill("halo, ada kopi apa?")
        await page.keyboard.press("Enter")
        answer = page.locator(".row.in .text").first
        await answer.wait_for()
        await page.locator(".row.out .tick.seen").first.wait_for()
        text = await page.locator(".row.in").all_inner_texts()
        assert "Kopi Susu Senja" in " ".join(text)
        assert "Rp18.500" in " ".join(text)
        assert "Rp12.000" in " ".join(text)
        assert await page.evaluate("window.typingSeen") is True
        assert troubles == []


async def test_a_visitor_abroad_sees_the_shops_time(stack: Stack, browser: Browser) -> None:
    shop = await stack.a_shop("senja")
    url = f"{stack.base_url}/simulator/{shop.slug}"
    async with looking(browser, url, timezone_id="America/New_York") as (page, troubles):
        await page.get_by_label("Message", exact=True).fill("halo")
        await page.keyboard.press("Enter")
        time = page.locator(".row.in time").first
        sent_at = datetime.fromisoformat(await time.get_attribute("datetime"))
        await expect(time).to_have_text(f"{sent_at.astimezone(ZoneInfo('Asia/Jakarta')):%H:%M}")
        assert troubles == []


async def test_the_page_shows_when_a_person_answers(
    stack: Stack, browser: Browser, llm: FakeLlm
) -> None:
    llm.rule = lambda request: Say("Halo dari AI")
    shop = await stack.a_shop("senja", llm=llm)
    url = f"{stack.base_url}/simulator/{shop.slug}"
    async with looking(browser, url, viewport={"width": 390, "height": 844}) as (page, troubles):
        thread = page.get_by_role("log", name="Messages")
        await page.get_by_label("Message", exact=True).fill("halo")
        await page.keyboard.press("Enter")
        await thread.get_by_text("Halo dari AI").wait_for()
        [conversation] = await shop.conversations()
        path = f"/conversations/{conversation['id']}/messages"
        await shop.call("POST", path, {"text": "Halo, saya Sari."})
        await thread.get_by_text("Halo, saya Sari.").wait_for()
        assert troubles == []


async def test_an_english_visitor_orders_transfers_and_opens_the_chat_in_the_console(
    stack: Stack, browser: Browser
) -> None:
    shop = await stack.a_shop("senja", products=(a_product("Espresso", 18_000),))
    email = await stack.hire(shop.id, name="Rina", role=Role.OWNER)
    account = {"bank": "BCA", "number": "1234567890", "holder": "Rina"}
    methods = {"methods": ["bank_transfer"], "bank_accounts": [account], "unique_amount": True}
    await shop.call("PUT", "/payment-methods", methods)
    await shop.call("PUT", "/storefront", {"enabled": True})
    accounts = await shop.call("GET", "/money-accounts")
    url = f"{stack.base_url}/simulator/{shop.slug}"
    async with looking(browser, url, viewport={"width": 390, "height": 844}) as (page, troubles):
        chat = page.locator("#messages")
        await expect(page.locator("#suggestions")).to_contain_text("what do you sell?")
        await expect(page.locator("#to-catalogue")).to_have_attribute("href", f"/shop/{shop.slug}")
        await page.locator("#text").fill("I would like 2 espresso, I will pick them up")
        await page.keyboard.press("Enter")
        await page.get_by_role("button", name="Confirm").click()
        await page.get_by_role("button", name="Send a test transfer of Rp36.").click()
        await expect(chat).to_contain_text("We have received your payment")
        await expect(page.locator("#transfers")).to_be_empty()

        await page.get_by_role("link", name="See this chat in the console").click()
        await page.locator("[name=email]").fill(email)
        await page.locator("[name=password]").fill(PASSWORD)
        await page.keyboard.press("Enter")
        [conversation] = await shop.conversations()
        in_console = f"{stack.base_url}/console/inbox/{conversation['id']}"
        await expect(page).to_have_url(in_console)
        await page.goto(url)
        await expect(chat).to_contain_text("We have received your payment")
        await page.locator("#to-console").click()
        await expect(page).to_have_url(in_console)
        assert troubles == []

    [order] = (await shop.call("GET", "/orders"))["data"]
    assert order["status"] == "paid"
    assert await shop.call("GET", "/money-accounts") == accounts
    assert (await shop.call("GET", "/bank-lines"))["data"] == []


async def test_a_visitor_answers_a_chat_herself_and_sees_its_card(
    stack: Stack, browser: Browser
) -> None:
    shop = await stack.a_shop("senja", products=(a_product("Espresso", 18_000),))
    url = f"{stack.base_url}/simulator/{shop.slug}"
    async with looking(browser, url, viewport={"width": 390, "height": 844}) as (page, troubles):

        async def write(side: str, text: str) -> None:
            await page.get_by_role("button", name=side, exact=True).click()
            await page.locator("#text").fill(text)
            await page.keyboard.press("Enter")
            await expect(page.locator("#messages")).to_contain_text(text)

        card = page.locator(".book-card")
        await page.get_by_text("Offline demo model.").wait_for()
        await page.get_by_label("I answer myself").click()
        await write("Customer", "I would like 2 espresso")
        await page.locator(".row.out .tick.stored").wait_for()
        await write("Owner", "Ok, ready at 4")
        await expect(card).to_contain_text("Espresso × 2", timeout=30_000)
        await expect(card).to_contain_text("Rp36.000")

        await write("Customer", "make it 3")
        await write("Owner", "Sure")
        await expect(card).to_contain_text("Rp54.000", timeout=30_000)
        await expect(page.locator(".row.in")).to_have_count(2)
        assert troubles == []

    [proposal] = (await shop.call("GET", "/proposals"))["data"]
    assert proposal["kind"] == "order"
    assert (await shop.call("GET", "/orders"))["data"] == []
