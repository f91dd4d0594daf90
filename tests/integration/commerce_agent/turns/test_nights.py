"""What the time of day changes about a hand-over and the AI's return."""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from tests.support.audit.auditor import Auditor

pytestmark = pytest.mark.usefixtures("shop_nights")

MIDNIGHT = datetime(2031, 3, 4, tzinfo=ZoneInfo("Asia/Jakarta"))


async def at_hour(env, hour, text=None):
    """Move the clock, let the customer write, and do what is due."""
    now = MIDNIGHT + timedelta(hours=hour)
    await env.db.freeze(now)
    if text:
        await env.deliver(env.hooks.message(text, at=now.timestamp()))
    await env.container.sweeper.restore_lost_work()
    await env.drain()
    await env.all_sent()


async def left_with_staff(env):
    """The AI is due to take the chat back at 22.00, with a message of the morning."""
    await at_hour(env, 10, "halo")
    await env.people.take_over(env.tenant, await env.conversation_id(), actor="rina")
    await at_hour(env, 10.1, "masih ada?")


async def test_an_old_message_waits_for_the_morning(chat_env):
    await left_with_staff(chat_env)

    for hour in (22.1, 27, 31.9):
        await at_hour(chat_env, hour)
        assert (await chat_env.answered())["masih ada?"] is None
        assert (await chat_env.conversation())["owner"] == "ai"
    await Auditor(chat_env.db).assert_clean(settled=False)

    await at_hour(chat_env, 32.1)
    assert (await chat_env.bubbles())[1:] == ["Jawaban untuk: masih ada?"]
    assert (await chat_env.conversation())["attention"] is None


async def test_a_customer_who_writes_at_night_is_answered(chat_env):
    await left_with_staff(chat_env)

    for hour, text in [(22.1, None), (27, "kak")]:
        await at_hour(chat_env, hour, text)

    assert await chat_env.answered() == {"halo": "ai", "masih ada?": "ai", "kak": "ai"}


async def test_a_chat_that_staff_return_at_night_is_answered(chat_env):
    await left_with_staff(chat_env)
    await at_hour(chat_env, 21.5)

    here = await chat_env.conversation_id()
    await chat_env.people.return_to_ai(chat_env.tenant, here, actor="rina")
    await chat_env.drain()

    assert (await chat_env.answered())["masih ada?"] == "ai"


@pytest.mark.parametrize(("written", "state"), [(7, "ai"), (9, None)])
async def test_the_wait_never_outlasts_the_service_window(chat_env, written, state):
    await at_hour(chat_env, 6, "halo")
    here = await chat_env.conversation_id()
    await chat_env.people.take_over(chat_env.tenant, here, actor="rina")
    await at_hour(chat_env, written, "masih ada?")
    await chat_env.db.execute(
        "UPDATE channels SET kind = 'whatsapp_cloud', business_account_id = '1',"
        " verify_token_ciphertext = api_key_ciphertext"
    )

    await at_hour(chat_env, 22.1)

    assert (await chat_env.answered())["masih ada?"] == state


@pytest.mark.parametrize(
    ("hours", "hour", "added"),
    [
        (
            "08.00–17.00",
            18,
            "Sekarang di luar jam layanan; kami kembali Rabu, 5 Maret pukul 08.00.",
        ),
        ("Senin-Jumat 08-17", 23, "Jam layanan kami: Senin-Jumat 08-17."),
    ],
)
async def test_a_hand_over_names_a_time_only_if_the_shop_may_be_closed(
    chat_env, hours, hour, added
):
    await chat_env.db.execute(
        "UPDATE tenants SET profile = jsonb_build_object('hours', $1::text)", hours
    )
    await at_hour(chat_env, hour, "komplain")
    words = "Saya teruskan ke staf, Pak Dedi."

    here = await chat_env.conversation_id()
    await chat_env.people.hand_over(chat_env.tenant, here, reason="x", summary="x", words=words)

    assert await chat_env.bubbles("notice") == [f"{words}\n\n{added}".strip()]
