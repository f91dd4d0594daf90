"""Changes made on a phone before the server has answered the one before.

`TAP_SEEDS=10-30` plays other random sequences.
"""

import asyncio
import os
import re
from collections import Counter
from contextlib import asynccontextmanager
from random import Random

import pytest
import pytest_asyncio
from playwright.async_api import expect

from tests.support import rows
from tests.support.browser import a_file, open_browser, ready, unsteady_signal, without_waiting
from tests.support.console import PHONE
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.served import served
from tests.support.product_pages import a_photo
from tests.support.waiting import until

pytestmark = pytest.mark.browser

FIRST_SEED, LAST_SEED = map(int, os.environ.get("TAP_SEEDS", "1-1").split("-"))
GOODS = ("Bakso", "Cireng", "Dimsum", "Risol")
COLUMNS = ("open", "in_progress", "pending")
MAY_LEAVE = "dispatchEvent(new Event('beforeunload', {cancelable: true}))"


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def browser_and_url(gateway_db, tmp_path_factory):
    media = tmp_path_factory.mktemp("media")
    async with open_browser() as browser, served(gateway_db, media_dir=media) as url:
        yield browser, url


@pytest_asyncio.fixture(loop_scope="session")
async def page(browser_and_url, owner):
    browser, url = browser_and_url
    context = await browser.new_context(
        viewport=PHONE, locale="en", base_url=url, service_workers="block", has_touch=True
    )
    cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
    await context.add_cookies([cookie])
    opened = await context.new_page()
    errors = []
    opened.on("pageerror", lambda error: errors.append(str(error)))
    yield opened
    await context.close()
    assert errors == []


@asynccontextmanager
async def held_changes(page):
    """Hold back every POST until the block ends."""
    released = asyncio.Event()

    async def hold(route):
        if route.request.method == "POST":
            await released.wait()
        await route.fallback()

    await page.route("**/console/{orders,products,tickets}/**", hold)
    with without_waiting():
        yield
    released.set()
    await ready(page)


def button(page, name):
    return page.get_by_role("button", name=name, exact=True)


def tile(page, product):
    """A product's button, whose name goes on with its price and stock."""
    return page.get_by_role("button", name=f"Add {product}")


async def tap_at_once(control):
    """Press a control in one step, so that no response can move another under the finger."""
    await control.dispatch_event("click")


@pytest_asyncio.fixture(loop_scope="session")
async def goods(orders_api):
    for name in GOODS:
        variant = {"sku": name, "price": {"amount": 10_000, "currency": "IDR"}, "stock": 90}
        await orders_api.must("POST", "/products", {"name": name, "variants": [variant]})


async def placed_lines(page, orders_api):
    """Wait for the page of the saved order, and return its quantities by code."""
    await page.wait_for_url(re.compile(r"/orders/[0-9a-f-]{36}$"))
    [order] = (await orders_api.must("GET", "/orders"))["data"]
    return {line["sku"]: line["quantity"] for line in order["lines"]}


async def open_board(page, http, orders_api):
    for subject in "ABC":
        await http.post("/v1/crm/tickets", json={"subject": subject}, headers=orders_api.key)
    await page.goto("/console/tickets/boards")


async def tickets(http, orders_api):
    return (await http.get("/v1/crm/tickets", headers=orders_api.key)).json()["data"]


async def open_chat(page, gateway_db, shop, orders_api):
    chat = await rows.a_conversation(gateway_db, shop.id, shop.channel_id, orders_api.customer)
    await rows.an_inbound(gateway_db, chat)
    await page.goto(f"/console/inbox/{chat.id}")


async def reply(page, text):
    await page.get_by_label("Write a message").fill(text)
    await button(page, "Send").tap()


async def replies(gateway_db, shop):
    query = "SELECT body FROM sends WHERE tenant_id = $1 AND kind = 'staff' ORDER BY seq"
    return [each["body"] for each in await gateway_db.fetch(query, shop.id)]


async def test_an_order_is_placed_with_all_quick_taps_or_not_at_all(page, orders_api, goods):
    await page.goto("/console/orders/new")
    async with held_changes(page):
        for name in (*GOODS, "Risol"):
            await tile(page, name).tap()
        await tap_at_once(button(page, "Choose a customer"))
        await tap_at_once(page.get_by_role("button", name="Sari"))
    await expect(page.locator("h1")).to_have_text("New order for Sari")
    await expect(page.locator("#order-lines li")).to_have_count(len(GOODS))

    refusal = {"content_type": "application/problem+json", "json": {"detail": "It is gone."}}
    preview = re.compile("/preview")
    await page.route(preview, lambda route: route.fulfill(status=404, **refusal))
    async with held_changes(page):
        await tile(page, "Cireng").tap()
        await button(page, "Place the order").tap()
    await expect(page.locator("#order-form .form-error")).to_have_text("It is gone.")
    assert (await orders_api.must("GET", "/orders"))["data"] == []
    await page.unroute(preview)

    # The first removal replaces and renumbers the other rows.
    async with held_changes(page):
        await button(page, "Remove Bakso").tap()
        await button(page, "Remove Cireng").tap()
        await page.get_by_label("Quantity of Dimsum").fill("7")
        await tile(page, "Bakso").tap()
        await button(page, "Place the order").tap()

    assert await placed_lines(page, orders_api) == {"Bakso": 1, "Dimsum": 7, "Risol": 2}


async def test_photos_chosen_offline_are_all_added_and_a_refusal_stays(page, orders_api):
    await page.goto(f"/console/products/{orders_api.product['id']}")
    await page.context.set_offline(True)
    for content in (a_photo("red"), b"no photo", a_photo("navy")):
        await page.get_by_label("Add photos").set_input_files(a_file("foto.jpg", content))
    assert not await page.evaluate(MAY_LEAVE)

    await page.context.set_offline(False)

    await expect(page.locator(".photos img")).to_have_count(2)
    await page.reload()
    await expect(page.locator("#refused")).to_contain_text("A change was not saved")
    await button(page, "Discard").tap()
    await expect(page.locator("#refused")).to_be_empty()


async def test_the_event_stream_passes_from_tab_to_tab(page):
    def a_stream(tab):
        return tab.expect_request("**/console/stream")

    leads = "import('/static/console/shell/live.js').then((live) => live.isLeadingTab())"
    async with a_stream(page):
        await page.goto("/console/orders")
    other = await page.context.new_page()
    async with a_stream(other):
        await other.goto("/console/orders")

    async def has_given_up():
        return not await page.evaluate(leads)

    await until(has_given_up)
    async with a_stream(page):
        await other.close()
    assert await page.evaluate(leads)


async def tap_an_order(page, random):
    """Add and remove goods, place the order, and return the quantities that were tapped."""
    basket = Counter()
    for _ in range(10):
        name = random.choice(GOODS)
        if basket[name] and len(+basket) > 1 and random.random() < 0.4:
            await tap_at_once(button(page, f"Remove {name}"))
            basket[name] = 0
        else:
            await tap_at_once(tile(page, name))
            basket[name] += 1
    await tap_at_once(button(page, "Place the order"))
    return +basket


async def tap_moves(page, random):
    """Move the tickets back and forth, and return the status that each was moved to."""
    places = dict.fromkeys("ABC", 0)
    for _ in range(6):
        subject = random.choice("ABC")
        step = random.choice([each for each in (-1, 1) if 0 <= places[subject] + each < 3])
        card = page.locator(".ticket-card", has=page.get_by_role("link", name=subject, exact=True))
        await tap_at_once(card.locator(f"[data-move=Arrow{'Right' if step > 0 else 'Left'}]"))
        places[subject] += step
    return {subject: COLUMNS[place] for subject, place in places.items()}


@pytest.mark.parametrize("seed", range(FIRST_SEED, LAST_SEED + 1))
@pytest.mark.whole
async def test_random_taps_on_an_unsteady_connection_are_stored_as_tapped(
    page, gateway_db, shop, http, orders_api, goods, seed
):
    random = Random(seed)
    await page.goto(f"/console/orders/new?customer={orders_api.customer}")
    lost = await unsteady_signal(page, Random(seed))
    with without_waiting():
        basket = await tap_an_order(page, random)
    assert await placed_lines(page, orders_api) == basket

    await open_board(page, http, orders_api)
    with without_waiting():
        statuses = await tap_moves(page, random)
    await until(lambda: page.evaluate(MAY_LEAVE))
    assert {each["subject"]: each["status"] for each in await tickets(http, orders_api)} == statuses

    await open_chat(page, gateway_db, shop, orders_api)
    texts = random.choices(("ada", "ya kak", "siap"), k=5)
    with without_waiting():
        for text in texts:
            await reply(page, text)
            if random.random() < 0.2:
                await page.reload()
    await expect(page.locator(".row.by-staff:not(#pending *)")).to_have_count(len(texts))
    await expect(page.locator("#pending li")).to_have_count(0)
    assert await replies(gateway_db, shop) == texts
    assert lost
