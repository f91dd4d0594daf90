"""A real commerce agent that fails while it matches images or plays a shop's AI tests."""

import asyncio

import pytest
import pytest_asyncio

from tests.support.commerce.ai_tests import PRODUCTS, completed, last_message, only_tests, seller
from tests.support.fakes.fake_llm import Hang, Say
from tests.support.fakes.waha_webhooks import CUSTOMER, file
from tests.support.faults import plants
from tests.support.images import product_photo, screenshot_of
from tests.support.servers.stack import LONG_LEASES, Stack
from tests.support.waiting import until

AGENT = "commerce-agent"
OTHER = "628111000002@c.us"
REPLY = "Baik, Kak."
PHOTOS = [product_photo(seed) for seed in (1, 2, 3)]
LAST = "buka sampai jam berapa?"
ORDER = {"messages": ["mau pesan 1 kopi susu", "ya", LAST], "lines": {"KS": 1}}
PASSED = ("passed", "")


@pytest_asyncio.fixture(loop_scope="session")
async def shop(tmp_path, embedded_postgres, llm, waha):
    """Leases end only in `restart`, so that a slow machine adds no attempt."""
    llm.rule = seller
    settings = LONG_LEASES | {"MESSAGE_BUFFER_INITIAL_DELAY": "0.1"}
    async with Stack(tmp_path, settings=settings, postgres=embedded_postgres) as stack:
        yield await stack.a_shop("kopi", llm=llm, waha=waha, products=PRODUCTS)


async def restart(shop, plant=None):
    shop.stack.kill(AGENT)
    for table in ("queue_messages", "conversations"):
        await shop.stack.database.execute(
            f"UPDATE {table} SET lease_until = platform_now() WHERE lease_until IS NOT NULL"
            + (" AND queue = 'crm_tasks'" if table == "queue_messages" else "")
        )
    shop.stack.start(AGENT, patch=plant and f"{plants.__name__}:{plant.__name__}")


async def rows(shop, query):
    return [tuple(row) for row in await shop.stack.database.fetch(query)]


async def dead_letters(shop):
    return await rows(shop, "SELECT kind, code FROM dead_letters")


async def add_photos(shop):
    [product] = [p for p in (await shop.call("GET", "/products"))["data"] if p["name"] != "Matcha"]
    url = f"{shop.base}/products/{product['id']}/images"
    headers = {"authorization": f"Bearer {shop.key}", "content-type": "image/jpeg"}
    for photo in PHOTOS:
        (await shop.stack.http.post(url, content=photo, headers=headers)).raise_for_status()


async def send_screenshot(shop, waha):
    waha.files["/api/files/default/a.jpg"] = (screenshot_of(PHOTOS[-1]), "image/jpeg")
    await shop.receives(shop.hooks.message("yang ini ada?", media=file(name="a.jpg")))


async def answered_once(shop, waha, *chats):
    """Wait until all work has ended, and return the products in the image or the problem."""
    await until(lambda: all(map(waha.texts, chats)))
    await until(shop.stack.auditor.is_at_rest)
    assert [waha.texts(chat) for chat in chats] == [[REPLY]] * len(chats)
    threads = [await shop.messages(chat) for chat in await shop.conversations()]
    [shows] = [m["content"]["shows"] for t in threads for m in t if "shows" in m["content"]]
    return shows.get("problem") or [product["name"] for product in shows["products"]]


@pytest.mark.parametrize("vanishes", [False, True])
async def test_a_match_that_was_killed_is_made_again(shop, waha, vanishes):
    await add_photos(shop)
    await restart(shop, plants.stall_matching)
    await send_screenshot(shop, waha)
    await until((shop.stack.run_dir / plants.STALLED).exists)
    await shop.receives(shop.hooks.message("halo", chat=OTHER))
    await until(lambda: waha.texts(OTHER))
    if vanishes:
        stored = "SELECT content #>> '{file,path}' FROM messages WHERE content ? 'file'"
        (shop.stack.folder / "media" / await shop.stack.database.fetchval(stored)).unlink()

    await restart(shop)

    assert await answered_once(shop, waha, CUSTOMER, OTHER) == ([] if vanishes else ["Kopi Susu"])
    assert await dead_letters(shop) == []


@pytest.mark.parametrize(
    ("plant", "deaths", "code"),
    [(plants.fail_matching, 0, "unexpected_error"), (plants.die_matching, 3, "attempts_spent")],
)
async def test_an_image_that_can_never_be_matched_is_answered(shop, waha, plant, deaths, code):
    await add_photos(shop)
    await restart(shop, plant)
    await send_screenshot(shop, waha)
    await shop.receives(shop.hooks.message("halo", chat=OTHER))

    async def is_given_up():
        no_backoff = "UPDATE queue_messages SET available_at = now() WHERE kind = 'message.match'"
        await shop.stack.database.execute(no_backoff)
        return await dead_letters(shop)

    for _ in range(deaths):
        await until(lambda: shop.stack.has_ended(AGENT))
        await restart(shop, plant)
    await until(is_given_up)

    assert await answered_once(shop, waha, CUSTOMER, OTHER) == code
    assert await dead_letters(shop) == [("message.match", code)]


async def test_indexing_that_was_killed_goes_on(shop, waha):
    indexed = "SELECT count(*) FROM image_features WHERE retry_at IS NULL"
    shop.stack.stop(AGENT)
    await add_photos(shop)
    shop.stack.start(AGENT, patch=f"{plants.__name__}:die_indexing_the_second_photo")
    await until(lambda: shop.stack.has_ended(AGENT))
    assert await rows(shop, indexed) == [(1,)]

    await restart(shop)

    await until(shop.stack.auditor.is_at_rest)
    assert await rows(shop, indexed) == [(len(PHOTOS),)]
    await send_screenshot(shop, waha)
    assert await answered_once(shop, waha, CUSTOMER) == ["Kopi Susu"]
    assert await dead_letters(shop) == []


def asked(llm, text):
    return sum(last_message(request) == text for request in llm.requests)


async def interrupted_run(shop, llm, step):
    """Start three tests. Return when the second has placed its order and gets ``step``."""
    first, last = ({"messages": [text], "order_placed": False} for text in ("halo", "permisi"))
    await only_tests(shop, first, ORDER, last)
    llm.rule = lambda request: step if last_message(request) == LAST else seller(request)
    run = await shop.call("POST", "/ai/test-runs")
    await until(lambda: asked(llm, LAST))
    return run


async def verdicts(shop, waha, run):
    """Wait for the run's end, and check that it touched nothing real."""
    results = (await completed(shop, run))["results"]
    await until(shop.stack.auditor.is_at_rest)
    for table in ("customers", "conversations", "messages", "sends", "orders", "payments"):
        assert await rows(shop, f"SELECT id FROM {table}") == [], table
    assert await rows(shop, "SELECT on_hand, reserved FROM variants WHERE sku = 'KS'") == [(10, 0)]
    assert not waha.sent
    return [(each["verdict"], each["outcome"]["cause"]) for each in results]


async def test_a_run_that_was_killed_repeats_only_the_interrupted_test(shop, llm, waha):
    run = await interrupted_run(shop, llm, Hang())
    llm.rule = seller

    await restart(shop)

    assert await verdicts(shop, waha, run) == [PASSED] * 3
    assert [asked(llm, text) for text in ("halo", LAST, "permisi")] == [1, 2, 1]


async def test_a_run_that_is_killed_every_time_ends_without_verdicts(shop, llm, waha):
    run = await interrupted_run(shop, llm, Hang())

    for attempt in (1, 2, 3):
        await until(lambda attempt=attempt: asked(llm, LAST) == attempt)
        await restart(shop)

    assert await verdicts(shop, waha, run) == [PASSED, *[("no_verdict", "attempts_spent")] * 2]
    assert await dead_letters(shop) == [("ai_tests.play", "attempts_spent")]


async def test_a_run_that_loses_its_connection_writes_to_no_real_table(shop, llm, waha):
    """The temporary tables end with the connection, so the next one sees the real ones."""
    run = await interrupted_run(shop, llm, Say(REPLY, after=(is_broken := asyncio.Event())))

    ended = await rows(
        shop,
        "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity"
        " WHERE datname = current_database() AND usename = 'platform_app'",
    )
    assert ended
    shop.stack.kill("gateway")  # or it may respond with one 503
    shop.stack.start("gateway")
    await shop.stack.ready()
    is_broken.set()

    assert await verdicts(shop, waha, run) == [
        PASSED,
        ("no_verdict", "database_unavailable"),
        PASSED,
    ]
