"""Outages, errors, limits: late is said once, and nothing ends in silence."""

import asyncio
import random
from datetime import timedelta

import pytest

from commerce_agent.application.ports.turns.shop_agent import EffectKey
from shared.config.settings import QueueSettings
from shared.kernel.tasks import Queue
from shared.messaging.consume import consume
from tests.support import rows
from tests.support.commerce.chat import ChatEnv, open_chat_env
from tests.support.fakes.scripted_agent import fails, hands_over, is_away, says
from tests.support.servers.postgres import TestDatabase
from tests.support.waiting import until

TURN = "conversation.turn"
CHATS = tuple(f"62812300000{number:02}@c.us" for number in range(3))
HOLDING = "Mohon tunggu sebentar ya, Kak. Pesannya sudah kami terima dan segera kami balas. 🙏"
TO_STAFF = "Baik. Percakapan ini kami teruskan ke tim kami; mereka akan membalas di sini."


async def test_an_outage_says_one_holding_line_per_conversation_and_then_answers(
    chat_env: ChatEnv,
) -> None:
    chat_env.agent.default = is_away("circuit_open")
    for chat in CHATS:
        await chat_env.hears(f"halo {chat[:13]}", chat=chat)
    for minute in range(10):
        await chat_env.db.jump(minute * 60)
        assert set(await chat_env.drain()) <= {"conversation.turn postponed"}
        if minute == 3:
            await chat_env.hears("masih di sana?", chat=CHATS[0])

    assert await chat_env.bubbles() == [HOLDING] * 3
    assert {row["trouble"] for row in await chat_env.db.fetch("SELECT * FROM conversations")} == {
        "circuit_open"
    }
    assert await chat_env.db.fetchval("SELECT max(attempts) FROM queue_messages") == 0
    assert await chat_env.db.fetchval("SELECT max(failed_turns) FROM conversations") == 0

    chat_env.agent.default = says("Halo!")
    await chat_env.db.jump(15 * 60)
    await chat_env.drain()
    assert await chat_env.bubbles("ai") == ["Halo!"] * 3
    assert set((await chat_env.answered()).values()) == {"ai"}
    recovered = await chat_env.db.fetch("SELECT trouble, incident_since FROM conversations")
    assert all(row["trouble"] is None and row["incident_since"] is None for row in recovered)


async def test_the_next_incident_has_a_holding_line_of_its_own(chat_env: ChatEnv) -> None:
    chat_env.agent.next(is_away(), says("Halo!"), is_away(), says("Halo lagi!"))
    await chat_env.hears("satu")
    await chat_env.drain()
    await chat_env.db.jump(60)
    await chat_env.drain()
    await chat_env.hears("dua")
    await chat_env.drain()
    await chat_env.db.jump(120)
    await chat_env.drain()

    assert await chat_env.bubbles() == [HOLDING, "Halo!", HOLDING, "Halo lagi!"]


async def test_turn_retry_honours_the_providers_retry_after(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    chat_env.agent.next(is_away("rate_limit", timedelta(seconds=100)))
    await chat_env.drain()
    wait = await chat_env.db.fetchval(
        "SELECT extract(epoch FROM available_at - platform_now())::float8 FROM queue_messages"
        f" WHERE kind = '{TURN}'"
    )
    assert isinstance(wait, float)
    assert 95 < wait <= 150


async def test_after_two_hours_a_person_goes_on(chat_env: ChatEnv) -> None:
    chat_env.agent.default = is_away("circuit_open")
    await chat_env.hears("halo")
    await chat_env.drain()
    await chat_env.db.jump(7300)
    await chat_env.drain()

    conversation = await chat_env.conversation()
    assert conversation["owner"] == "person"
    assert await _handed_over_because(chat_env) == "circuit_open"
    assert await chat_env.bubbles() == [HOLDING, TO_STAFF]
    assert await chat_env.answered() == {"halo": "handed_over"}


async def test_a_turn_that_takes_too_long_is_deferred_like_an_outage(
    test_database: TestDatabase,
) -> None:
    async with open_chat_env(test_database, turn_deadline_seconds=2) as chat_env:
        await chat_env.hears("halo")
        barrier = chat_env.agent.next_waits()
        assert await chat_env.do(await chat_env.claim(TURN)) == "postponed"
        await barrier.entered()

        assert (await chat_env.conversation())["trouble"] == "turn_deadline"
        assert await chat_env.bubbles() == [HOLDING]
        await chat_env.db.jump(60)
        await chat_env.drain()
        assert (await chat_env.bubbles())[1] == "Jawaban untuk: halo"


async def test_an_unknown_error_three_times_hands_over_and_is_not_silent(chat_env: ChatEnv) -> None:
    chat_env.agent.default = fails(RuntimeError("a bug"))
    await chat_env.hears("halo")
    stop = asyncio.Event()
    loop = asyncio.create_task(
        consume(
            chat_env.work.queue,
            [Queue.CRM_TASKS],
            chat_env.container.routes,
            stop=stop,
            settings=QueueSettings(queue_poll_seconds=timedelta(seconds=0.1)),
            rng=_NoWait(),
        )
    )
    await until(lambda: chat_env.count("dead_letters"))
    stop.set()
    await loop

    assert len(chat_env.agent.turns) == 3
    conversation = await chat_env.conversation()
    assert (conversation["owner"], conversation["pause_detail"]) == (
        "person",
        "unexpected_error",
    )
    assert await chat_env.bubbles() == [TO_STAFF]
    assert await chat_env.answered() == {"halo": "handed_over"}
    assert await chat_env.count("turns", "state = 'open'") == 0
    assert await chat_env.db.fetchval("SELECT code FROM dead_letters") == "unexpected_error"


async def test_an_error_gives_the_lease_back_so_that_the_next_try_need_not_wait(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("halo")
    chat_env.agent.next(fails(RuntimeError("a bug")))
    claim = await chat_env.claim(TURN)
    with pytest.raises(RuntimeError):
        await chat_env.do(claim)
    assert (await chat_env.conversation())["lease_until"] is None
    await chat_env.work.queue.retry(claim, delay=timedelta(0))
    await chat_env.drain()
    assert await chat_env.bubbles() == ["Jawaban untuk: halo"]


async def test_templates_are_sent_twice_and_the_third_in_a_row_hands_over(
    chat_env: ChatEnv,
) -> None:
    chat_env.agent.default = says("Mohon maaf, boleh diulang?", fault="invalid_draft")
    for text in ("satu", "dua", "tiga"):
        await chat_env.hears(text)
        await chat_env.drain()
        await chat_env.all_sent()

    assert await chat_env.bubbles() == ["Mohon maaf, boleh diulang?"] * 2 + [TO_STAFF]
    assert (await chat_env.conversation())["owner"] == "person"
    assert await chat_env.answered() == {"satu": "ai", "dua": "ai", "tiga": "handed_over"}


async def test_successful_reply_resets_the_count_of_failed_turns(chat_env: ChatEnv) -> None:
    chat_env.agent.next(
        says("maaf", fault="x"), says("maaf", fault="x"), says("ini"), says("maaf", fault="x")
    )
    for text in ("satu", "dua", "tiga", "empat"):
        await chat_env.hears(text)
        await chat_env.drain()

    conversation = await chat_env.conversation()
    assert (conversation["owner"], conversation["failed_turns"]) == ("ai", 1)


async def test_hand_over_by_tool_happens_once_also_when_it_is_repeated(chat_env: ChatEnv) -> None:
    async def hand_over(effect: EffectKey) -> str:
        return await chat_env.people.hand_over(
            chat_env.tenant,
            effect.conversation_id,
            reason="wants a person",
            summary="Asks about catering.",
            team="catering",
            effect=effect,
        )

    await chat_env.hears("saya mau bicara dengan orang")
    chat_env.agent.next(hands_over(hand_over))
    assert await chat_env.drain() == ["conversation.turn done"]

    conversation = await chat_env.conversation()
    assert (conversation["owner"], conversation["owner_epoch"]) == ("person", 2)
    assert await chat_env.bubbles() == [TO_STAFF]
    assert await chat_env.count("turn_steps", "kind = 'tool'") == 1
    assert await chat_env.count("turns", "outcome = 'handed_over'") == 1
    assert await chat_env.count("domain_events", "name = 'conversation.handed_over'") == 1


async def test_a_customer_who_used_up_the_hours_turns_is_handed_over(
    test_database: TestDatabase,
) -> None:
    async with open_chat_env(test_database, turns_per_customer_hour=2) as chat_env:
        for text in ("satu", "dua", "tiga"):
            await chat_env.hears(text)
            await chat_env.drain()
        assert len(await chat_env.bubbles("ai")) == 2
        assert await _handed_over_because(chat_env) == "too_many_turns"


async def test_a_suspended_shop_answers_nobody_and_goes_on_when_it_is_back(
    chat_env: ChatEnv,
) -> None:
    await chat_env.db.execute("UPDATE tenants SET status = 'suspended'")
    await chat_env.hears("halo")
    assert await chat_env.drain() == ["conversation.turn postponed"]
    assert await chat_env.bubbles() == []

    await chat_env.db.execute("UPDATE tenants SET status = 'active'")
    await chat_env.db.jump(400)
    await chat_env.drain()
    assert await chat_env.bubbles() == ["Jawaban untuk: halo"]


async def test_another_tenants_outage_touches_nobody_else(chat_env: ChatEnv) -> None:
    other = await rows.a_tenant(chat_env.db)
    channel = await rows.a_channel(chat_env.db, other)
    await chat_env.deliver(chat_env.hooks.message("halo"), tenant=other, channel=channel)
    await chat_env.do(await chat_env.claim("inbox.waha"))
    chat_env.agent.next(is_away())
    await chat_env.drain()
    await chat_env.hears("hai")
    await chat_env.drain()

    found = await chat_env.db.fetch("SELECT tenant_id, kind FROM sends ORDER BY kind")
    assert [(row["tenant_id"], row["kind"]) for row in found] == [
        (chat_env.tenant, "ai"),
        (other, "holding"),
    ]


async def _handed_over_because(chat_env: ChatEnv) -> object:
    return await chat_env.db.fetchval("SELECT handover->>'reason' FROM conversations")


class _NoWait(random.Random):
    """Full jitter may also mean not to wait at all."""

    def random(self) -> float:
        return 0.0
