"""The messenger sends a broadcast behind replies, unnoticed by the chat, and never twice."""

import pytest_asyncio

from tests.support import rows


@pytest_asyncio.fixture(loop_scope="session")
async def broadcast(desk):
    await desk.db.execute("UPDATE customers SET marketing_consent_at = now() - interval '1 day'")
    await rows.an_inbound(desk.db, desk.conversation, answered_how="nothing_to_answer")
    return await rows.a_send(desk.db, desk.conversation, kind="broadcast")


async def test_it_waits_for_the_numbers_replies_and_delays_none(desk, broadcast):
    await desk.db.execute("UPDATE channels SET next_send_at = now() + interval '3 seconds'")
    free_at = await desk.db.fetchval("SELECT next_send_at FROM channels")
    await desk.work()
    assert await desk.states(broadcast) == ["pending"]

    await desk.db.jump(4)
    await desk.work()

    assert await desk.states(broadcast) == ["sent"]
    assert await desk.db.fetchval("SELECT next_send_at FROM channels") == free_at
    assert not [call for call in desk.waha.calls if call.path.endswith("sendSeen")]


async def test_an_unknown_outcome_is_not_sent_again(desk, broadcast):
    await desk.db.fetch("SELECT claim_send($1)", broadcast)  # and then the messenger died

    for seconds in (0, 300, 600):
        await desk.db.jump(seconds)
        await desk.work()

    send = await desk.send(broadcast)
    assert (send["state"], send["error_code"], send["claim_no"]) == ("failed", "unknown_outcome", 1)
    assert not [call for call in desk.waha.calls if call.path.endswith("sendText")]
