"""Whom the AI answers under each mode of a number or a contact."""

from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from ai_platform.audit import helpdesk, inbox_and_queue, messages, sends
from ai_platform.audit.audit import audit_database
from ai_platform.audit.rules import Bounds
from commerce_agent.application.services.conversations.ai_pause import AiPauseService
from commerce_agent.application.services.conversations.inbox_service import (
    InboxChanges,
    InboxService,
)
from commerce_agent.domain.entities.conversations.ownership import ChatIsAssisted
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus
from commerce_agent.infrastructure.persistence.work.kinds import KINDS
from commerce_agent.infrastructure.persistence.work.kinds.chats import STRANGERS
from commerce_agent.infrastructure.persistence.work.queries import SqlOpenWork

HOUR = 3600
OTHER = "6281230000002@c.us"


async def waiting(env):
    kinds = (kind for kind in KINDS if kind.badge == "inbox")
    counts = await SqlOpenWork(env.work.database).count(env.tenant, *kinds, STRANGERS)
    return sum(counts.values())


async def owner_changes(env):
    rows = await env.db.fetch(
        "SELECT name FROM domain_events WHERE body ? 'owner_epoch' ORDER BY id"
    )
    return [row["name"].removeprefix("conversation.") for row in rows]


async def audit(env):
    rules = [rule for area in (helpdesk, inbox_and_queue, messages, sends) for rule in area.RULES]
    bounds = Bounds(faults_until=datetime(2999, 1, 1, tzinfo=UTC))
    async with env.db.admin() as connection:
        found = await audit_database(connection, bounds=bounds, rules=rules, tenants=[env.tenant])
    return [str(each) for each in found]


async def at_hour(env, hours):
    """Go to so many hours after the test began, and do what is due."""
    await env.db.jump(hours * HOUR)
    await env.container.sweeper.restore_lost_work()
    await env.drain()


async def writes(env, text, *, is_owner=False, **options):
    now = await env.db.fetchval("SELECT platform_now()")
    build = env.hooks.own if is_owner else env.hooks.message
    await env.deliver(build(text, at=now.timestamp(), **options))
    await env.drain()


async def close_in_four_hours(env):
    now = await env.db.fetchval("SELECT platform_now()")
    local = now.astimezone(ZoneInfo("Asia/Jakarta"))
    hours = f"{local - timedelta(hours=1):%H.%M}-{local + timedelta(hours=4):%H.%M}"
    await env.db.execute(
        "UPDATE tenants SET profile = profile || jsonb_build_object('hours', $1::text)", hours
    )
    await env.set_mode("after_hours")


@pytest.mark.quick
async def test_an_assisted_customer_waits_until_she_answers_on_her_phone(chat_env):
    await chat_env.set_mode("assist")

    await chat_env.hears("ada nasi box?")
    assert (await chat_env.conversation())["owner"] == "paused"
    assert await waiting(chat_env) == 1

    await writes(chat_env, "Ada bu", is_owner=True)
    assert await waiting(chat_env) == 0
    await at_hour(chat_env, 13)
    await writes(chat_env, "pesan 10")
    assert await chat_env.bubbles() == []
    assert await owner_changes(chat_env) == ["assisted"]
    assert await audit(chat_env) == []


async def test_no_way_back_to_the_ai_overrides_the_mode(chat_env):
    people = chat_env.people
    pause = AiPauseService(people.uow, people.announcements)
    await pause.pause(chat_env.tenant, actor="rina")
    await writes(chat_env, "halo")
    chat = await chat_env.conversation_id()
    await chat_env.set_mode("assist")

    await pause.resume(chat_env.tenant, actor="rina")
    with pytest.raises(ChatIsAssisted):
        await people.return_to_ai(chat_env.tenant, chat, actor="rina")
    await people.take_over(chat_env.tenant, chat, actor="rina")
    await at_hour(chat_env, 13)
    resolve = InboxChanges(status=ConversationStatus.RESOLVED)
    await InboxService(people.uow, people.announcements).change(
        chat_env.tenant, chat, resolve, actor="rina"
    )

    assert await owner_changes(chat_env) == ["paused", "assisted", "taken_over", "assisted"]
    assert await audit(chat_env) == []
    assert await chat_env.bubbles() == []


async def test_keywords_take_effect_without_a_confirmation(chat_env):
    await chat_env.set_mode("assist")

    await writes(chat_env, "STOP")
    assert await chat_env.count("customers", "opted_out") == 1
    await writes(chat_env, "MULAI")

    assert await chat_env.count("customers", "opted_out") == 0
    assert await chat_env.count("sends") == 0


async def test_a_contacts_mode_overrides_the_numbers(chat_env):
    await chat_env.set_mode("assist")
    await writes(chat_env, "halo")
    await writes(chat_env, "bu?", chat=OTHER)
    regular = (await chat_env.conversation())["customer_id"]

    await chat_env.db.execute("UPDATE customers SET ai_mode = 'answer' WHERE id = $1", regular)
    await chat_env.modes.follow_contact(chat_env.tenant, regular)
    await chat_env.drain()

    assert await chat_env.answered() == {"halo": "ai", "bu?": None}


async def test_the_ai_waits_for_private_contacts_and_for_a_real_model(chat_env):
    await chat_env.set_mode("answer", awaits_private_contacts=True)
    await writes(chat_env, "halo")
    await chat_env.set_mode("answer", awaits_private_contacts=False, allows_demo_model=False)
    await chat_env.drain()
    assert await chat_env.bubbles() == []

    async with chat_env.people.uow(chat_env.tenant) as uow:
        shop = await uow.tenants.get(chat_env.tenant)
        shop.update(llm_config_name="default-fast", at=await uow.now())
        await uow.commit()
    await chat_env.drain()

    assert await chat_env.bubbles() == ["Jawaban untuk: halo"]


async def test_after_hours_answers_recent_messages_from_closing_until_opening(chat_env):
    await close_in_four_hours(chat_env)
    await writes(chat_env, "pagi")
    await at_hour(chat_env, 3.5)
    await writes(chat_env, "sore")
    assert await chat_env.bubbles() == []

    await at_hour(chat_env, 4.1)
    await chat_env.all_sent()
    assert await waiting(chat_env) == 1
    await at_hour(chat_env, 24)
    await writes(chat_env, "besok")

    assert await chat_env.answered() == {"pagi": "recovered", "sore": "ai", "besok": None}


async def test_closing_time_leaves_her_a_chat_in_which_she_is_typing(chat_env):
    await close_in_four_hours(chat_env)
    await at_hour(chat_env, 3.9)
    await writes(chat_env, "Jadi pesan?", is_owner=True)
    await at_hour(chat_env, 4.05)
    await writes(chat_env, "jadi")
    assert await owner_changes(chat_env) == ["assisted"]

    await at_hour(chat_env, 4.3)

    assert await chat_env.bubbles() == ["Jawaban untuk: jadi"]


async def test_a_reply_in_the_console_by_day_does_not_silence_the_evening(chat_env):
    await close_in_four_hours(chat_env)
    await writes(chat_env, "pagi")
    chat = await chat_env.conversation_id()
    await chat_env.people.send_as_staff(chat_env.tenant, chat, "Pagi", actor="rina")

    await at_hour(chat_env, 5)
    await writes(chat_env, "malam")

    assert (await chat_env.answered())["malam"] == "ai"


async def test_without_hours_the_ai_assists_and_answer_returns_every_chat(chat_env):
    await chat_env.set_mode("after_hours")
    await writes(chat_env, "halo")
    await at_hour(chat_env, 24 * 10)

    await chat_env.set_mode("answer")
    await chat_env.drain()

    assert await owner_changes(chat_env) == ["assisted", "returned"]
    assert await audit(chat_env) == []
    assert await chat_env.bubbles() == []
    assert await waiting(chat_env) == 1


async def test_an_away_message_that_overtakes_the_customers_does_not_silence_the_night(chat_env):
    await close_in_four_hours(chat_env)
    await writes(chat_env, "Jadi pesan?", is_owner=True)
    await at_hour(chat_env, 5)
    now = (await chat_env.db.fetchval("SELECT platform_now()")).timestamp()
    away = "Terima kasih atas pesan Anda. Kami sedang tutup dan akan segera membalas."

    for webhook in (chat_env.hooks.own(away, at=now), chat_env.hooks.message("jadi", at=now)):
        await chat_env.deliver(webhook)
        await chat_env.drain()

    assert await chat_env.bubbles() == ["Jawaban untuk: jadi"]
    assert await audit(chat_env) == []


async def test_her_answer_ends_the_wait_although_it_arrives_hours_late(chat_env):
    await chat_env.set_mode("assist")
    await writes(chat_env, "ada nasi box?")
    answer = chat_env.hooks.own("Ada bu", at=datetime.now(UTC).timestamp() + 60)

    await at_hour(chat_env, 5)
    await chat_env.deliver(answer)
    await chat_env.drain()

    assert await waiting(chat_env) == 0
    assert await audit(chat_env) == []


@pytest.mark.parametrize(
    ("mode", "is_same_phone", "replies"),
    [("answer", False, 0), ("answer", True, 1)],
)
async def test_another_phone_waits_for_its_private_contacts(chat_env, mode, is_same_phone, replies):
    await chat_env.set_mode(mode)
    await chat_env.db.execute("UPDATE channels SET phone = '+628111111111', greeting_text = 'Hai'")

    async with chat_env.people.uow(chat_env.tenant) as uow:
        channel = await uow.channels.get(chat_env.channel)
        phone = channel.phone if is_same_phone else "+628222222222"
        channel.observe("working", at=await uow.now(), phone=phone)
        await uow.commit()
    await writes(chat_env, "halo")

    assert len(await chat_env.bubbles()) == replies
    assert channel.greeting_text == ("Hai" if is_same_phone else None)
