"""With a mode, the owner's phone keeps its unread marks and its notifications."""

import pytest
import pytest_asyncio

from tests.support import rows
from tests.support.fakes.fake_waha import Status
from tests.support.fakes.waha_webhooks import CUSTOMER


@pytest_asyncio.fixture(loop_scope="session")
async def env(sender_env):
    await sender_env.db.execute("UPDATE channels SET ai_mode = 'answer', allows_demo_model = true")
    return sender_env


async def marks_after(env, **send):
    await rows.a_send(env.db, env.conversation, **send)
    await env.work()
    assert env.waha.sessions["default"].presence == "offline"
    return env.waha.paths("sendSeen", "sendText", "unread")


@pytest.mark.quick
async def test_only_what_the_ai_answered_is_marked_read(env):
    answered = await rows.an_inbound(env.db, env.conversation, native_id="3EBASK")
    await rows.an_inbound(env.db, env.conversation, native_id="3EBLATER")

    assert await marks_after(env, answers=[answered]) == ["sendSeen", "sendText"]
    assert env.waha.calls[0].json["messageIds"] == [f"false_{CUSTOMER}_3EBASK"]


@pytest.mark.parametrize(
    ("kind", "change"),
    [
        ("notice", "owner = 'person', waiting_since = now()"),
        ("holding", "trouble = 'timeout', waiting_since = now()"),
        ("ai", "promised_at = now()"),
        ("ai", "attention = '{cannot_pay}'"),
    ],
)
async def test_a_chat_that_needs_her_stays_unread(env, kind, change):
    await rows.an_inbound(env.db, env.conversation)
    await env.db.execute(f"UPDATE conversations SET {change}")

    assert await marks_after(env, kind=kind) == ["sendText", "unread"]


async def test_a_proof_to_check_stays_unread(env):
    await env.db.execute(
        "INSERT INTO unmatched_proofs (tenant_id, id, customer_id, path, mimetype, digest)"
        " SELECT tenant_id, gen_random_uuid(), id, 'a.jpg', 'image/jpeg', 'a' FROM customers"
    )

    assert await marks_after(env) == ["sendText", "unread"]


async def test_a_notification_marks_nothing_also_if_only_the_contact_has_a_mode(sender_env):
    await sender_env.db.execute("UPDATE customers SET ai_mode = 'answer'")
    await rows.an_inbound(sender_env.db, sender_env.conversation)

    assert await marks_after(sender_env, kind="notice") == ["sendText"]


async def test_a_failed_unread_mark_repeats_nothing_and_still_goes_offline(env):
    await env.db.execute("UPDATE conversations SET promised_at = now()")
    env.waha.fault("/unread", Status(500))

    assert await marks_after(env) == ["sendText", "unread"]
    assert await env.queued() == []
