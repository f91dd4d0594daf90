"""Permissions of staff in the console, and recovery from errors, in a browser."""

from base64 import b64encode

import pytest
from playwright.async_api import Browser, expect

from commerce_agent.domain.value_objects.tenants.role import Role, Visibility
from tests.support.browser import a_file, looking
from tests.support.console import DESKTOP, sign_in
from tests.support.fakes.fake_waha import FakeWaha, Sent, Status
from tests.support.fakes.waha_webhooks import CUSTOMER
from tests.support.servers.stack import Stack
from tests.support.waiting import until

pytestmark = pytest.mark.browser

PDF = b"%PDF-1.4\n%%EOF"


async def test_an_agent_reads_a_conversation_once_it_is_theirs(
    stack: Stack, browser: Browser
) -> None:
    shop = await stack.a_shop("peran")
    sari = await stack.hire(shop.id, name="Sari", sees=Visibility.OWN)
    rani = await stack.hire(shop.id, name="Rani", role=Role.OWNER)
    await shop.receives(shop.hooks.message("rahasia"))
    [conversation] = await until(shop.conversations)
    console = f"{stack.base_url}/console"
    thread = f"{console}/inbox/{conversation['id']}"
    async with (
        looking(browser, console, viewport=DESKTOP) as (agent, _),
        looking(browser, console, viewport=DESKTOP) as (owner, troubles),
    ):
        await sign_in(agent, sari)
        await agent.get_by_text("No open chats").wait_for()
        for path in (thread, f"{thread}/messages", f"{thread}/about"):
            answer = await agent.goto(path)
            assert answer is not None
            assert answer.status == 404
            assert "rahasia" not in await agent.content()
        await agent.goto(console)

        await sign_in(owner, rani)
        await owner.locator(".person").click()
        await owner.get_by_label("Assigned to").select_option("Sari")
        await agent.locator(".person").click()
        await agent.locator(".row.in", has_text="rahasia").wait_for()
        assert troubles == []


async def test_staff_read_what_came_and_why_whatsapp_refused_their_answer(
    stack: Stack, browser: Browser, waha: FakeWaha
) -> None:
    shop = await stack.a_shop("dibatasi", waha=waha)
    email = await stack.hire(shop.id, name="Sari")
    waha.refusals[CUSTOMER] = 463
    await shop.receives(shop.hooks.stub())
    async with looking(browser, f"{stack.base_url}/console", viewport=DESKTOP) as (page, troubles):
        await sign_in(page, email)
        await page.locator(".person", has_text="unreadable message").click()
        await page.locator(".row.in", has_text="Open it on the shop's phone").wait_for()
        await page.get_by_label("Write a message").fill("Boleh kirim ulang, kak?")
        await page.keyboard.press("Enter")
        await page.locator(".row.by-staff", has_text="(error 463)").wait_for()
        assert troubles == []


async def test_a_file_that_did_not_arrive_is_sent_again_by_one_click(
    stack: Stack, browser: Browser, waha: FakeWaha
) -> None:
    shop = await stack.a_shop("ulang", waha=waha)
    email = await stack.hire(shop.id, name="Sari")
    await shop.receives(shop.hooks.message("minta menunya"))
    async with looking(browser, f"{stack.base_url}/console", viewport=DESKTOP) as (page, troubles):
        await sign_in(page, email)
        await page.locator(".person").click()
        waha.fault("/api/sendFile", Status(400))
        await page.locator("#picked").set_input_files(a_file("menu.pdf", PDF))
        await page.get_by_label("Write a message").fill("Ini menunya")
        await page.keyboard.press("Enter")
        await page.get_by_text("Not delivered", exact=True).wait_for()
        assert _files(waha) == []

        await page.get_by_role("button", name="Send again").click()
        await page.locator(".row.by-staff .tick.sent").wait_for()
        (sent,) = _files(waha)
        assert sent.text == "Ini menunya"
        assert sent.json["file"] == {
            "mimetype": "application/pdf",
            "filename": "menu.pdf",
            "data": b64encode(PDF).decode(),
        }
        assert troubles == []


async def test_staff_make_one_ticket_from_customer_messages(stack: Stack, browser: Browser) -> None:
    shop = await stack.a_shop("tiket")
    email = await stack.hire(shop.id, name="Sari")
    await stack.hire(shop.id, name="Eka")
    await shop.call("POST", "/labels", {"name": "Rusak", "color": "#aa0000"})
    first = shop.hooks.message("pesanannya sudah sampai")
    await shop.receives(first)
    await shop.receives(
        shop.hooks.message("gelasnya pecah\ntolong diganti", reply_to=first.native_id)
    )
    async with looking(browser, f"{stack.base_url}/console", viewport=DESKTOP) as (page, troubles):
        await sign_in(page, email)
        await page.get_by_role("link", name="Mine").click()
        await page.get_by_text("Nothing is yours").wait_for()
        await page.get_by_role("link", name="All").click()
        await page.locator(".person").click()
        broken = page.locator(".row.in", has_text="gelasnya pecah")
        assert await broken.locator(".quoted").inner_text() == "quoted"

        await broken.hover()
        for _ in range(2):
            await broken.get_by_label("Open a ticket about this").click()
            await page.get_by_role("button", name="Open ticket").click()
        tickets = (await stack.call("GET", "/v1/crm/tickets", key=shop.key))["data"]
        assert [(each["number"], each["subject"], each["description"]) for each in tickets] == [
            (1, "gelasnya pecah", "gelasnya pecah\ntolong diganti")
        ]
        shown = page.locator("#panel .ticket", has_text="gelasnya pecah")
        status = shown.get_by_label("Status of ticket 1")
        assert await status.input_value() == "open"
        await page.locator("#panel summary", has_text="Add a label").click()
        path = f"/v1/crm/tickets/{tickets[0]['id']}/move"
        await stack.call("POST", path, {"status": "in_progress"}, key=shop.key)
        await expect(status).to_have_value("in_progress")
        assert await page.locator("#panel details[open]").count() == 1
        await status.select_option("pending")
        [ticket] = (await stack.call("GET", "/v1/crm/tickets", key=shop.key))["data"]
        assert ticket["status"] == "pending"

        await page.get_by_role("button", name="Take over").click()
        await page.get_by_text("Assigned to Sari").wait_for()
        await page.get_by_role("link", name="Mine").click()
        await page.locator(".person").wait_for()
        assert troubles == []


def _files(waha: FakeWaha) -> list[Sent]:
    """Those that reached the customer."""
    return [sent for sent in waha.sent[CUSTOMER] if sent.kind == "sendFile"]


async def test_ticket_without_a_conversation_is_shown_and_resolved(
    stack: Stack, browser: Browser
) -> None:
    shop = await stack.a_shop("tugas")
    email = await stack.hire(shop.id, name="Sari")
    advice = "Rp50.000 came for an order that nobody knows.\nLook it up in the provider's books."
    body = {"subject": "A payment that belongs to no order", "description": advice}
    await stack.call("POST", "/v1/crm/tickets", body, key=shop.key)
    async with looking(browser, f"{stack.base_url}/console", viewport=DESKTOP) as (page, troubles):
        await sign_in(page, email)
        await page.get_by_role("link", name="Tickets 1").click()
        await page.get_by_role("link", name=body["subject"]).click()
        assert await page.locator("p.multiline").inner_text() == advice
        await page.get_by_role("button", name="Resolve").click()
        await page.goto(f"{stack.base_url}/console/tickets?done=true")
        await page.get_by_text(body["subject"]).wait_for()
        assert troubles == []
    [stored] = (await stack.call("GET", "/v1/crm/tickets?unsolved=false", key=shop.key))["data"]
    assert (stored["number"], stored["status"]) == (1, "resolved")
    assert (await stack.call("GET", "/v1/crm/tickets?unsolved=true", key=shop.key))["data"] == []
