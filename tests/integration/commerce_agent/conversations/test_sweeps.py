"""Lost queue rows are found and made due, by any number of sweepers."""

import asyncio
from datetime import timedelta

from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from shared.kernel.ids import new_id
from shared.kernel.tasks import Queue
from tests.support import rows
from tests.support.commerce.chat import ChatEnv
from tests.support.servers.postgres import TestDatabase


async def _lose_everything(chat_env: ChatEnv) -> None:
    await chat_env.db.execute("DELETE FROM queue_messages")
    await chat_env.db.jump(60)


async def test_an_event_in_the_inbox_without_work_is_found(chat_env: ChatEnv) -> None:
    await chat_env.deliver(chat_env.hooks.message("halo"))
    await _lose_everything(chat_env)

    assert await chat_env.container.sweeper.restore_lost_work() == 1
    await chat_env.drain()
    assert await chat_env.bubbles() == ["Jawaban untuk: halo"]


async def test_unsent_bubbles_without_work_are_found_in_their_order(chat_env: ChatEnv) -> None:
    for text in ("satu", "dua"):
        await chat_env.hears(text)
        await chat_env.drain()
    before = await chat_env.db.fetch(
        "SELECT key, ordering_key, position FROM queue_messages ORDER BY position"
    )
    await _lose_everything(chat_env)

    assert await chat_env.container.sweeper.restore_lost_work() == 2
    after = await chat_env.db.fetch(
        "SELECT key, ordering_key, position FROM queue_messages ORDER BY position"
    )
    assert after == before


async def test_sweep_skips_finished_work_and_conversations_owned_by_staff(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("halo")
    await chat_env.drain()
    await chat_env.db.execute("UPDATE sends SET state = 'sent'")
    await chat_env.hears("kedua", chat="6281230000009@c.us")
    other = await chat_env.conversation_id("6281230000009@c.us")
    await chat_env.people.take_over(chat_env.tenant, other, actor="rina")
    await _lose_everything(chat_env)

    assert await chat_env.container.sweeper.restore_lost_work() == 0
    assert await chat_env.count("queue_messages") == 0


async def test_two_sweepers_at_once_do_no_harm(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    await chat_env.deliver(chat_env.hooks.message("lagi"))
    await _lose_everything(chat_env)
    second = SqlSweeper(chat_env.work.database)
    await asyncio.gather(chat_env.container.sweeper.restore_lost_work(), second.restore_lost_work())

    assert await chat_env.count("queue_messages") == 2
    await chat_env.drain()
    assert set((await chat_env.answered()).values()) == {"ai"}
    assert await chat_env.count("messages") == 2


async def test_sweeps_see_all_tenants_and_write_as_each(
    chat_env: ChatEnv, test_database: TestDatabase
) -> None:
    other = await rows.a_tenant(test_database)
    channel = await rows.a_channel(test_database, other)
    await chat_env.deliver(chat_env.hooks.message("satu"))
    await chat_env.deliver(chat_env.hooks.message("dua"), tenant=other, channel=channel)
    await _lose_everything(chat_env)

    assert await chat_env.container.sweeper.restore_lost_work() == 2
    tenants = await chat_env.db.fetch("SELECT tenant_id FROM queue_messages")
    assert {row["tenant_id"] for row in tenants} == {chat_env.tenant, other}


async def test_every_active_waha_channel_is_looked_after(chat_env: ChatEnv) -> None:
    await rows.a_channel(chat_env.db, chat_env.tenant, kind="simulator")
    await rows.a_channel(chat_env.db, chat_env.tenant, active=False)
    suspended = await rows.a_tenant(chat_env.db, status="suspended")
    await rows.a_channel(chat_env.db, suspended)

    assert await chat_env.container.sweeper.look_after_channels() == 1
    found = await chat_env.db.fetch("SELECT kind, key FROM queue_messages")
    assert [(row["kind"], row["key"]) for row in found] == [
        ("channel.repair", str(chat_env.channel))
    ]


async def test_a_turn_of_a_conversation_that_is_gone_is_finished(chat_env: ChatEnv) -> None:
    await chat_env.enqueue("conversation.turn", str(new_id()))
    assert await chat_env.drain() == ["conversation.turn done"]
    assert await chat_env.count("queue_messages") == 0


async def test_an_event_that_cannot_be_stored_is_parked_when_it_is_given_up(
    chat_env: ChatEnv,
) -> None:
    await chat_env.deliver(chat_env.hooks.message("halo"))
    claim = (await chat_env.work.queue.claim(Queue.CRM_TASKS, 1, wait=timedelta(0)))[0]
    route = chat_env.container.routes["inbox.waha"]
    await chat_env.work.queue.dead_letter(claim, code="a_bug", detail="", give_up=route.give_up)

    event = (await chat_env.db.fetch("SELECT state, reason FROM inbox_events"))[0]
    assert (event["state"], event["reason"]) == ("parked", "a_bug")
    await chat_env.db.jump(60)
    assert await chat_env.container.sweeper.restore_lost_work() == 0
