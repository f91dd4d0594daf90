"""The messenger sends a broadcast behind replies, unnoticed by the chat, and never twice."""

import pytest_asyncio

from tests.support import rows


@pytest_asyncio.fixture(loop_scope="session")
async def broadcast(sender_env):
    await sender_env.db.execute(
        "UPDATE customers SET marketing_consent_at = now() - interval '1 day'"
    )
    await rows.an_inbound(sender_env.db, sender_env.conversation, answered_how="nothing_to_answer")
    return await rows.a_send(sender_env.db, sender_env.conversation, kind="broadcast")


async def test_it_waits_for_the_numbers_replies_and_delays_none(sender_env, broadcast):
    await sender_env.db.execute("UPDATE channels SET next_send_at = now() + interval '3 seconds'")
    free_at = await sender_env.db.fetchval("SELECT next_send_at FROM channels")
    await sender_env.work()
    assert await sender_env.states(broadcast) == ["pending"]

    await sender_env.db.jump(4)
    await sender_env.work()

    assert await sender_env.states(broadcast) == ["sent"]
    assert await sender_env.db.fetchval("SELECT next_send_at FROM channels") == free_at
    assert not [call for call in sender_env.waha.calls if call.path.endswith("sendSeen")]


async def test_an_unknown_outcome_is_not_sent_again(sender_env, broadcast):
    await sender_env.db.fetch("SELECT claim_send($1)", broadcast)  # and then the messenger died

    for seconds in (0, 300, 600):
        await sender_env.db.jump(seconds)
        await sender_env.work()

    send = await sender_env.send(broadcast)
    assert (send["state"], send["error_code"], send["claim_no"]) == ("failed", "unknown_outcome", 1)
    assert not [call for call in sender_env.waha.calls if call.path.endswith("sendText")]
