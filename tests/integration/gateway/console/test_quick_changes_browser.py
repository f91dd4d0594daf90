"""Changes made in Chromium before the server has answered the one before."""

import asyncio
from contextlib import asynccontextmanager

import pytest
from playwright.async_api import expect

from tests.support.browser import open_browser, ready, without_waiting
from tests.support.console import PHONE
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.served import served
from tests.support.storefront import a_dress
from tests.support.waiting import until

pytestmark = pytest.mark.browser


@pytest.fixture
async def page(gateway_db, owner):
    async with open_browser() as browser, served(gateway_db) as url:
        context = await browser.new_context(
            viewport=PHONE, locale="en", base_url=url, service_workers="block"
        )
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        yield await context.new_page()
        await context.close()


@asynccontextmanager
async def held_changes(page):
    """Hold back every POST until the block ends. Yields the list of their bodies."""
    released, bodies = asyncio.Event(), []

    async def hold(route):
        if route.request.method == "POST":
            bodies.append(route.request.post_data)
            await released.wait()
        await route.continue_()

    await page.route("**/console/{products,tickets}/**", hold)
    with without_waiting():
        yield bodies
    released.set()
    await ready(page)


@pytest.fixture
async def stock(page, orders_api):
    product = await orders_api.must("POST", "/products", a_dress())
    await page.goto(f"/console/products/{product['id']}")
    return page.get_by_label("Stock of").first


@pytest.fixture
async def cards(page, http, orders_api):
    for subject in "ABC":
        await http.post("/v1/crm/tickets", json={"subject": subject}, headers=orders_api.key)
    await page.goto("/console/tickets/boards")
    return page.get_by_role("region", name="In progress").locator(".ticket-card")


async def move_all(page):
    for _ in "ABC":
        await page.get_by_role("region", name="Open").locator("[data-move]").first.click()


async def test_each_quick_correction_of_a_field_is_saved_once(page, stock):
    async with held_changes(page) as bodies:
        for units in ("71", "81", "71", "91"):
            await stock.fill(units)
            await stock.press("Enter")

    assert bodies == ["stock=71", "stock=81", "stock=71", "stock=91"]
    await page.reload()
    assert await stock.get_attribute("value") == "91"


async def test_what_is_typed_while_a_field_saves_stays(page, stock):
    async with held_changes(page):
        await stock.fill("71")
        await stock.press("Enter")
        await stock.fill("81")

    assert await stock.input_value() == "81"


async def test_reconnecting_saves_what_was_entered_and_not_what_is_half_typed(page, stock):
    await page.context.set_offline(True)
    await stock.fill("20")
    await stock.press("Enter")
    await stock.fill("3")

    async with page.expect_response("**/stock") as saved:
        await page.context.set_offline(False)

    assert (await saved.value).request.post_data == "stock=20"


async def test_each_odd_price_gets_its_question_unless_it_was_corrected(page, stock):
    prices = page.get_by_label("Price of")
    async with held_changes(page):
        for row, price in ((0, "1.000"), (0, "190.000"), (1, "2.000"), (2, "3.000")):
            await prices.nth(row).fill(price)
            await prices.nth(row).press("Enter")

    for _ in range(2):
        async with page.expect_response("**/price"):
            await page.get_by_role("button", name="Yes, save").click()

    await page.reload()
    saved = [await prices.nth(row).get_attribute("value") for row in range(3)]
    assert saved == ["190.000", "2.000", "3.000"]


async def test_leaving_asks_while_a_change_waits_to_be_sent(page, cards):
    may_leave = "dispatchEvent(new Event('beforeunload', {cancelable: true}))"
    async with held_changes(page):
        await move_all(page)
        assert not await page.evaluate(may_leave)

    assert await page.evaluate(may_leave)


async def test_quick_moves_on_the_board_are_all_saved(page, cards):
    async with held_changes(page):
        await move_all(page)

    await page.reload()
    assert await cards.count() == 3


async def test_moves_made_offline_are_saved_on_reconnecting(page, cards, http, orders_api):
    async def are_saved():
        tickets = (await http.get("/v1/crm/tickets", headers=orders_api.key)).json()["data"]
        return [each["status"] for each in tickets] == ["in_progress"] * 3

    await page.context.set_offline(True)
    await move_all(page)
    await page.context.set_offline(False)

    await until(are_saved)
    await expect(page.get_by_role("heading", name="In progress 3")).to_be_visible()
