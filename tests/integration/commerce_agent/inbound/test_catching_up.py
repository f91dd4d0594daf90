"""A number has heard everything only until an outage, and until it has read what it missed."""

import asyncio
import time
from datetime import timedelta

import pytest
import pytest_asyncio

from ai_platform.backup.review import begin_review
from commerce_agent.infrastructure.persistence.channels.downtime import DowntimeCheck
from shared.kernel.clock import utc_now
from shared.kernel.errors import Unavailable
from shared.messaging.heartbeats import beat_for_webhooks
from shared.messaging.port import Route
from tests.support import rows
from tests.support.commerce.chat import ChatEnv, open_chat_env
from tests.support.fakes.fake_waha import FakeWaha, Status
from tests.support.fakes.waha_webhooks import CUSTOMER, file
from tests.support.waiting import until

HOUR = timedelta(hours=1)
AS_CLOUD = """
    UPDATE channels SET kind = 'whatsapp_cloud', business_account_id = '1',
        api_key_ciphertext = '', verify_token_ciphertext = ''
    """


@pytest_asyncio.fixture(loop_scope="session")
async def waha():
    async with FakeWaha() as server:
        yield server


@pytest_asyncio.fixture(loop_scope="session")
async def shop(test_database, waha):
    async with open_chat_env(test_database, waha=waha) as chat_env:
        await chat_env.db.execute("UPDATE channels SET state = 'working'")
        yield chat_env


@pytest_asyncio.fixture(loop_scope="session")
async def relinked(shop, waha):
    """A shop whose number was logged out an hour ago, and has just been linked again."""
    await shop.db.freeze(utc_now() - HOUR)
    await look(shop)
    waha.sessions["default"].status = "SCAN_QR_CODE"
    await look(shop)
    waha.sessions["default"].status = "WORKING"
    await look(shop, after_minutes=60)
    return shop


async def look(shop: ChatEnv, *, after_minutes: float = 0, drains: bool = True) -> None:
    now = await shop.db.fetchval("SELECT platform_now()")
    await shop.db.freeze(now + timedelta(minutes=after_minutes))
    await shop.container.sweeper.look_after_channels()
    await shop.do(await shop.claim("channel.repair"))
    if drains:
        await shop.drain()


async def heard_until(shop: ChatEnv):
    return await shop.db.fetchval("SELECT heard_until FROM channels WHERE id = $1", shop.channel)


def history_gets(shop: ChatEnv, waha: FakeWaha, text: str, **more) -> None:
    waha.remember(CUSTOMER, shop.hooks.payload(text, at=time.time() - 1800, **more))


async def test_history_is_read_from_the_outages_start_until_it_stops_growing(relinked, waha):
    logged_out_at = await heard_until(relinked)
    assert logged_out_at <= utc_now() - HOUR
    waha.history_pending = True
    history_gets(relinked, waha, "mau pesan")
    await look(relinked, after_minutes=5)
    assert await relinked.count("messages") == 0

    waha.history_pending = False
    await relinked.container.sweeper.check_sessions()
    await relinked.drain()
    assert await relinked.answered() == {"mau pesan": "ai"}

    history_gets(relinked, waha, "sambal roa 3")
    await look(relinked, after_minutes=3)
    await look(relinked, after_minutes=1)
    assert await heard_until(relinked) == logged_out_at

    await look(relinked, after_minutes=1)
    assert await heard_until(relinked) is None
    assert await relinked.count("messages") == 2


async def test_a_missing_history_gets_ten_minutes(relinked, waha):
    waha.history_status = 400
    await look(relinked, after_minutes=9)
    assert await heard_until(relinked) is not None

    await look(relinked, after_minutes=1)
    assert await heard_until(relinked) is None


async def test_a_history_that_comes_after_the_wait_is_still_read(relinked, waha):
    await look(relinked, after_minutes=30)
    history_gets(relinked, waha, "halo")
    await look(relinked, after_minutes=31)

    assert await relinked.count("messages") == 1
    is_recent = "history_watermark = platform_now() - interval '10 minutes'"
    assert await relinked.count("channels", is_recent) == 1


async def test_the_wait_lasts_until_a_found_photo_is_stored_and_downloaded(relinked, waha):
    history_gets(relinked, waha, "bukti", media=file())
    await look(relinked, drains=False)
    for kind in ("inbox.waha", "message.file"):
        await look(relinked, after_minutes=3, drains=False)
        assert await heard_until(relinked) is not None
        await relinked.do(await relinked.claim(kind))

    await look(relinked, drains=False)
    assert await heard_until(relinked) is None


async def test_a_history_that_cannot_be_read_ends_no_wait(relinked, waha):
    waha.fault("/api/default/chats", Status(503))
    with pytest.raises(Unavailable):
        await look(relinked, after_minutes=30)
    assert await heard_until(relinked) is not None


async def test_a_second_outage_keeps_the_start_and_repeats_the_wait(relinked):
    logged_out_at = await heard_until(relinked)
    await relinked.db.execute("UPDATE channels SET state = 'failed'")
    await look(relinked, after_minutes=30)
    assert await heard_until(relinked) == logged_out_at

    await relinked.db.execute("UPDATE channels SET active = false")
    assert await heard_until(relinked) is None


async def test_a_cloud_number_that_cannot_send_still_hears(shop):
    await shop.db.execute(f"{AS_CLOUD}, state = 'failed'")
    assert await shop.count("channels", "unable_to_send_since IS NOT NULL") == 1
    assert await heard_until(shop) is None


async def test_a_cloud_number_waits_for_metas_retries(shop):
    await shop.db.execute(f"{AS_CLOUD}, heard_until = platform_now() - interval '5 hours'")
    await look(shop)
    await look(shop, after_minutes=59)
    assert await heard_until(shop) is not None

    await look(shop, after_minutes=1)
    assert await heard_until(shop) is None


async def test_a_restore_holds_back_only_real_linked_numbers(shop):
    await rows.a_channel(shop.db, shop.tenant, kind="simulator")
    unlinked = await rows.a_channel(shop.db, shop.tenant)
    await shop.db.execute(
        "UPDATE channels SET state = 'unknown', phone = NULL WHERE id = $1", unlinked
    )
    backup_at = utc_now() - HOUR
    async with shop.db.admin() as connection:
        await begin_review(connection, missing_since=backup_at)

    assert await heard_until(shop) == backup_at
    assert await shop.count("channels", "heard_until IS NOT NULL") == 1


@pytest.mark.parametrize("is_gateway_back", [True, False])
async def test_downtime_is_known_before_an_overdue_task_runs(shop, is_gateway_back):
    gateway = asyncio.create_task(beat_for_webhooks(shop.work.database))
    await until(lambda: shop.count("heartbeats"))
    gateway.cancel()
    await asyncio.wait([gateway])
    seen = []

    async def handle(_claim):
        seen.append(await heard_until(shop))

    check = DowntimeCheck(shop.work.database)
    route = check.before(Route(handle=handle))
    await route.handle(None)
    await shop.db.execute(
        "UPDATE heartbeats SET beat_at = beat_at - interval '1 hour'"
        " WHERE service = 'heard' OR NOT $1",
        is_gateway_back,
    )
    check.now = lambda: utc_now() + HOUR
    await route.handle(None)

    assert seen[0] is None
    assert HOUR <= utc_now() - seen[1] < 2 * HOUR
    assert await check.hold_numbers_back() == (0 if is_gateway_back else 1)
