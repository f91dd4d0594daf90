"""A chat's last week before the first linking is loaded at its first new message."""

import time

import pytest
import pytest_asyncio

from commerce_agent.application.services.customers.customer_service import CustomerService
from shared.kernel.clock import utc_now
from tests.support.commerce.chat import open_chat_env
from tests.support.fakes.fake_waha import FakeWaha, Status
from tests.support.fakes.waha_webhooks import CUSTOMER, file

TASK = "conversation.earlier"
LID = "99887766@lid"
DAY = 86400


@pytest_asyncio.fixture(loop_scope="session")
async def waha():
    async with FakeWaha(engine="GOWS") as server:
        yield server


@pytest_asyncio.fixture(loop_scope="session")
async def env(test_database, waha):
    """A number with a mode that was linked an hour ago."""
    async with open_chat_env(test_database, waha=waha) as env:
        await env.db.execute(
            "UPDATE channels SET ai_mode = 'answer', allows_demo_model = true,"
            " first_linked_at = now() - interval '1 hour'"
        )
        yield env


def old(env, text, days=1, **options):
    return env.hooks.payload(text, at=time.time() - days * DAY, **options)


async def earlier(env):
    rows = await env.db.fetch(
        "SELECT body FROM messages WHERE content ? 'earlier' ORDER BY sent_at"
    )
    return [row["body"] for row in rows]


async def run(env, kind=TASK):
    await env.db.execute("UPDATE queue_messages SET available_at = now() WHERE kind = $1", kind)
    return await env.do(await env.claim(kind))


@pytest.mark.quick
async def test_the_week_is_loaded_before_the_first_turn_and_never_answered(env, waha):
    other = "628555000111@c.us"
    waha.lids[LID] = CUSTOMER
    waha.remember(other, old(env, "chat lain", chat=other))
    waha.remember(LID, old(env, "40 x 22rb", 2, chat=LID, from_me=True))
    waha.remember(
        CUSTOMER,
        old(env, "terlalu lama", 8),
        old(env, "yang ini", media=file()),
        old(env, "sesudah ditautkan", 0.01),
    )
    await env.hears("jadi ya")
    assert await run(env, "conversation.turn") == "postponed"
    events = await env.count("domain_events")

    assert await run(env) == "done"

    assert await earlier(env) == ["40 x 22rb", "yang ini"]
    assert await env.count("domain_events") == events
    assert await env.count("conversations", "unread = 1") == await env.count("customers") == 1
    assert await run(env, "conversation.turn") == "done"
    assert await env.bubbles() == ["Jawaban untuk: jadi ya"]
    await env.hears("halo?")
    assert await env.count("queue_messages", f"kind IN ('{TASK}', 'message.file')") == 0


async def test_a_message_from_the_phone_loads_it_too(env, waha):
    waha.remember(CUSTOMER, old(env, "ada?"))
    await env.deliver(env.hooks.own("ada bu"))
    await env.drain()
    assert await earlier(env) == ["ada?"]


@pytest.mark.parametrize(
    "change", ["ai_mode = NULL", "awaits_private_contacts = true", "first_linked_at = NULL"]
)
async def test_some_numbers_load_nothing(env, change):
    await env.db.execute(f"UPDATE channels SET {change}")
    await env.hears("halo")
    assert await env.count("queue_messages", f"kind = '{TASK}'") == 0


async def test_history_that_is_still_arriving_is_read_once_more_when_it_is_complete(env, waha):
    await env.db.execute("UPDATE channels SET first_linked_at = NULL, state = 'scan_qr_code'")
    await env.hears("jadi ya")
    assert await run(env) == "postponed"
    await env.deliver(env.hooks.session_status("WORKING"))
    await run(env, "inbox.waha")
    await run(env, "session.check")
    waha.sessions["default"].link([old(env, "kedua")], every=0)

    await run(env)

    assert (await env.conversation())["earlier_loaded"]
    is_last = f"kind = '{TASK}' AND priority < 0 AND available_at > now() + interval '9 minutes'"
    assert await env.count("queue_messages", is_last) == 1

    waha.sessions["default"].link([old(env, "pertama", 2)], every=0)
    await env.db.execute("UPDATE channels SET first_linked_at = now() - interval '10 minutes'")
    await run(env)

    assert await earlier(env) == ["pertama", "kedua"]
    assert await env.count("queue_messages", f"kind = '{TASK}'") == 0


async def test_linking_again_does_not_move_the_week(env):
    for status in ("SCAN_QR_CODE", "WORKING"):
        await env.deliver(env.hooks.session_status(status))
        await env.drain()
    assert await env.count("channels", "first_linked_at < now() - interval '59 minutes'") == 1


@pytest.mark.parametrize("erased_as", [pytest.param(CUSTOMER, marks=pytest.mark.quick), LID])
async def test_an_erased_customer_who_writes_again_gets_nothing_back(env, waha, erased_as):
    waha.remember(erased_as, old(env, "alamat saya", chat=erased_as))
    await env.hears("hapus data saya", chat=erased_as)
    await run(env)
    assert await earlier(env) == ["alamat saya"]
    chat = await env.conversation(erased_as)
    await CustomerService(env.people.uow, utc_now).forget(chat["tenant_id"], chat["customer_id"])
    waha.lids[LID] = CUSTOMER

    await env.hears("halo lagi")

    assert await run(env) == "done"
    assert await earlier(env) == []


@pytest.mark.parametrize(
    "change",
    ["ai_mode = 'private'", pytest.param("private_until = now()", marks=pytest.mark.quick)],
)
async def test_a_contact_who_is_or_was_private_is_not_loaded(env, waha, change):
    waha.remember(CUSTOMER, old(env, "rahasia"))
    await env.hears("halo")
    await env.db.execute(f"UPDATE customers SET {change}")
    assert await run(env) == "done"
    assert await earlier(env) == []


async def test_a_failing_server_delays_the_reply_only_briefly(env, waha):
    waha.remember(CUSTOMER, old(env, "kemarin"))
    waha.fault("/messages", Status(503))
    await env.hears("halo")
    assert await run(env) == "postponed"
    await env.db.execute("UPDATE conversations SET earlier_requested_at = now() - interval '11 s'")
    assert await run(env, "conversation.turn") == "done"
    assert await run(env) == "done"
    assert await earlier(env) == ["kemarin"]


async def test_a_server_without_a_store_ends_the_wait(env, waha):
    waha.history_status = 400
    await env.hears("halo")
    assert await run(env) == "done"
    assert await run(env, "conversation.turn") == "done"


async def test_a_hidden_address_that_only_a_message_named_is_read_with_codes_masked(env, waha):
    waha.remember(LID, old(env, "kode OTP 482913", chat=LID))
    await env.deliver(env.hooks.message("jadi pesan 2", chat=LID, alternate=CUSTOMER))
    await run(env, "inbox.waha")
    await run(env)
    assert await earlier(env) == ["kode OTP ••••••"]


async def test_an_earlier_message_of_the_other_side_schedules_the_reading(env, waha):
    await env.db.execute("UPDATE channels SET ai_mode = 'assist'")
    waha.remember(CUSTOMER, old(env, "40 x 22rb", from_me=True))
    await env.hears("jadi ya")
    assert (await env.conversation())["reading_due_at"] is None

    await run(env)
    assert (await env.conversation())["reading_due_at"] is not None
