"""A queued automatic follow-up waits while its number catches up."""

import pytest_asyncio

from tests.support import rows


@pytest_asyncio.fixture(loop_scope="session")
async def held(sender_env):
    db = sender_env.db
    chat = sender_env.conversation
    follow_up = await db.fetchval(
        "INSERT INTO follow_ups (tenant_id, id, conversation_id, kind, state, planned_at, due_at,"
        " queued_at) VALUES ($1, gen_random_uuid(), $2, 'scheduled', 'queued', now(), now(), now())"
        " RETURNING id",
        chat.tenant_id,
        chat.id,
    )
    send = await rows.a_send(db, chat, kind="follow_up", reply_id=follow_up)
    await db.execute("UPDATE channels SET heard_until = platform_now()")

    await sender_env.work()
    assert await sender_env.states(send) == ["pending"]
    return send


async def deliver(sender_env):
    for seconds in (15, 30):
        await sender_env.db.jump(seconds)
        await sender_env.work()


async def test_it_leaves_once_the_number_has_caught_up(sender_env, held):
    await sender_env.db.execute("UPDATE channels SET heard_until = NULL")
    await deliver(sender_env)

    assert await sender_env.states(held) == ["sent"]


async def test_a_reply_that_is_found_cancels_it(sender_env, held):
    await rows.an_inbound(sender_env.db, sender_env.conversation)
    await deliver(sender_env)

    assert (await sender_env.send(held))["error_code"] == "replied"


async def test_it_does_not_hold_up_a_later_message(sender_env, held):
    notice = await rows.a_send(sender_env.db, sender_env.conversation, kind="notice")
    await deliver(sender_env)

    assert await sender_env.states(held, notice) == ["sent", "sent"]
