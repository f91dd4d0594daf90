"""Sends that certainly failed: refused permanently, or held until the number works again."""

from datetime import UTC, datetime, timedelta

import pytest

from tests.support import rows
from tests.support.fakes.fake_waha import OLD_VERSION, FakeWaha, Status
from tests.support.fakes.waha_webhooks import CUSTOMER
from tests.support.messenger import SenderEnv

IS_DOWN = "SELECT unable_to_send_since IS NOT NULL FROM channels"


async def state_of(sender_env: SenderEnv) -> object:
    return await sender_env.db.fetchval(
        "SELECT state FROM channels WHERE id = $1", sender_env.conversation.channel_id
    )


async def test_a_message_that_waha_refuses_fails_at_once(sender_env: SenderEnv) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation)
    after = await rows.a_send(sender_env.db, sender_env.conversation, body="berikutnya")
    sender_env.waha.fault("/api/sendText", Status(400))

    await sender_env.work()
    await sender_env.db.jump(10)
    await sender_env.work()

    row = await sender_env.send(send)
    assert (row["state"], row["error_code"]) == ("failed", "send_refused")
    assert await sender_env.states(after) == ["sent"]


async def test_a_server_that_errs_is_failing_until_a_message_goes_out(
    sender_env: SenderEnv,
) -> None:
    failure = "SELECT name || ' ' || cause FROM service_failures"
    await rows.a_send(sender_env.db, sender_env.conversation)
    sender_env.waha.fault("/api/sendText", Status(502))

    await sender_env.work()
    assert await sender_env.db.fetchval(failure) == "WAHA error"

    later = await rows.a_send(sender_env.db, sender_env.conversation, body="berikutnya")
    for seconds in (200, 400, 600):
        await sender_env.db.jump(seconds)
        await sender_env.work()
    assert await sender_env.states(later) == ["sent"]
    assert await sender_env.db.fetchval(failure) is None


async def test_a_session_that_does_not_work_holds_everything_and_burns_nothing(
    sender_env: SenderEnv,
) -> None:
    sender_env.waha.sessions["default"].status = "SCAN_QR_CODE"
    await sender_env.db.freeze(datetime.now(UTC))
    send = await rows.a_send(sender_env.db, sender_env.conversation)

    await sender_env.work()

    row = await sender_env.send(send)
    assert (row["state"], row["claim_no"]) == ("pending", 0)
    assert await state_of(sender_env) == "scan_qr_code"
    assert sender_env.waha.paths("sendText") == []
    (waiting,) = await sender_env.queued()
    assert waiting["attempts"] == 0
    assert timedelta(seconds=3) < waiting["due_in"] <= timedelta(seconds=6)

    # from now on the session is asked before anything is tried
    before = len(sender_env.waha.calls)
    await sender_env.db.jump(60)
    await sender_env.work()
    assert [call.path for call in sender_env.waha.calls[before:]] == ["/api/sessions/default"]

    sender_env.waha.sessions["default"].status = "WORKING"
    await sender_env.db.jump(180)
    await sender_env.work()

    assert await sender_env.states(send) == ["sent"]
    assert await state_of(sender_env) == "working"
    (repair,) = await sender_env.queued("crm_tasks")
    assert (repair["kind"], repair["key"]) == (
        "channel.repair",
        str(sender_env.conversation.channel_id),
    )


async def test_a_session_lost_between_claim_and_call_puts_the_bubble_back(
    sender_env: SenderEnv,
) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation)
    not_working = {"error": "no", "session": "default", "status": "STARTING", "expected": []}
    sender_env.waha.fault("/api/sendText", Status(422, not_working))

    await sender_env.work()

    row = await sender_env.send(send)
    assert (row["state"], row["claim_no"]) == ("pending", 1)
    assert row["error_code"] == "session_not_ready"
    assert await state_of(sender_env) == "starting"
    assert (await sender_env.queued())[0]["attempts"] == 0

    await sender_env.db.jump(60)
    await sender_env.work()

    row = await sender_env.send(send)
    assert (row["state"], row["claim_no"], row["error_code"]) == ("sent", 2, None)
    assert len(sender_env.waha.sent[CUSTOMER]) == 1


async def test_a_wrong_key_holds_until_it_is_right(sender_env: SenderEnv) -> None:
    key = sender_env.waha.api_key
    sender_env.waha.api_key = "another"
    send = await rows.a_send(sender_env.db, sender_env.conversation)

    await sender_env.work()

    assert await sender_env.states(send) == ["pending"]
    assert await state_of(sender_env) == "failed"
    sender_env.waha.api_key = key
    await sender_env.db.jump(60)
    await sender_env.work()
    assert await sender_env.states(send) == ["sent"]


async def test_a_server_that_is_down_holds_and_ages(sender_env: SenderEnv) -> None:
    async with FakeWaha() as gone:
        port = gone.port
    await sender_env.db.execute("UPDATE channels SET base_url = $1", f"http://127.0.0.1:{port}")
    sender_env.settings = sender_env.settings.model_copy(
        update={
            "security": sender_env.settings.security.model_copy(
                update={"outbound_allow_hosts": (f"127.0.0.1:{port}",)}
            )
        }
    )
    send = await rows.a_send(sender_env.db, sender_env.conversation)

    await sender_env.work()
    assert await sender_env.states(send) == ["pending"]
    await sender_env.db.jump(1800)
    await sender_env.work()
    assert await sender_env.states(send) == ["pending"]
    assert (await sender_env.send(send))["claim_no"] == 0
    await sender_env.db.jump(3700)
    await sender_env.work()

    row = await sender_env.send(send)
    assert (row["state"], row["error_code"]) == ("failed", "too_old")
    assert await sender_env.queued() == []


async def test_a_private_address_is_not_followed(sender_env: SenderEnv) -> None:
    await sender_env.db.execute("UPDATE channels SET base_url = 'http://127.0.0.1:9'")
    send = await rows.a_send(sender_env.db, sender_env.conversation)

    await sender_env.work()

    assert await sender_env.states(send) == ["pending"]


async def test_a_channel_that_is_switched_off_holds(sender_env: SenderEnv) -> None:
    await sender_env.db.execute("UPDATE channels SET active = false")
    send = await rows.a_send(sender_env.db, sender_env.conversation)

    await sender_env.work()
    assert await sender_env.states(send) == ["pending"]
    await sender_env.db.execute("UPDATE channels SET active = true")
    await sender_env.db.jump(60)
    await sender_env.work()

    assert await sender_env.states(send) == ["sent"]


async def test_a_dead_session_does_not_slow_another(sender_env: SenderEnv) -> None:
    tenant = sender_env.conversation.tenant_id
    sender_env.waha.sessions["dead"].status = "FAILED"
    channel = await rows.a_channel(
        sender_env.db, tenant, base_url=sender_env.waha.url, session="dead"
    )
    dead = await rows.a_conversation(
        sender_env.db, tenant, channel, sender_env.conversation.customer_id
    )
    held = await rows.a_send(sender_env.db, dead)
    sent = await rows.a_send(sender_env.db, sender_env.conversation)

    await sender_env.work()

    assert await sender_env.states(held, sent) == ["pending", "sent"]


async def test_failed_seen_and_typing_calls_do_not_block_the_send(sender_env: SenderEnv) -> None:
    for path in ("/api/sendSeen", "/api/startTyping", "/api/stopTyping"):
        sender_env.waha.fault(path, Status(500))
    sender_env.waha.fault("/new-message-id", Status(500))
    send = await rows.a_send(sender_env.db, sender_env.conversation)

    await sender_env.work()

    assert await sender_env.states(send) == ["sent"]
    assert (await sender_env.send(send))["reserved_id"] is None


async def test_a_sealed_key_that_does_not_open_fails_the_bubble(sender_env: SenderEnv) -> None:
    await sender_env.db.execute(
        "UPDATE channels SET api_key_ciphertext = webhook_secret_ciphertext"
    )
    send = await rows.a_send(sender_env.db, sender_env.conversation)

    await sender_env.work()

    row = await sender_env.send(send)
    assert (row["state"], row["error_code"]) == ("failed", "undecipherable")
    assert await sender_env.db.fetchval("SELECT count(*) FROM dead_letters") == 1


async def test_status_429_leaves_the_send_pending(sender_env: SenderEnv) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation)
    sender_env.waha.fault("/api/sendText", Status(429))

    await sender_env.work()

    row = await sender_env.send(send)
    assert (row["state"], row["claim_no"], row["error_code"]) == ("pending", 1, "not_sent")
    assert len(sender_env.waha.sent[CUSTOMER]) == 0


@pytest.mark.parametrize("engine", ["GOWS"])
@pytest.mark.parametrize("code", [463, 403])
async def test_a_refusal_that_gows_reports_as_500_keeps_its_reason_and_is_not_repeated(
    sender_env: SenderEnv, code: int
) -> None:
    sender_env.waha.refusals[CUSTOMER] = code
    send = await rows.a_send(sender_env.db, sender_env.conversation, kind="notice", body="rahasia")

    for _ in range(3):
        await sender_env.work()
        await sender_env.db.jump(120)

    row = await sender_env.send(send)
    assert (row["state"], row["error_code"]) == ("failed", "send_refused")
    assert row["error_detail"].startswith(f"WhatsApp refused the message (error {code}).")
    assert ("restart the session" in row["error_detail"]) == (code == 403)
    assert "rahasia" not in row["error_detail"]
    assert sender_env.waha.paths("sendText") == ["sendText"]


async def test_a_customers_text_in_a_500_is_not_taken_for_a_refusal(sender_env: SenderEnv) -> None:
    sender_env.waha.fault("/api/sendText", Status(500))
    send = await rows.a_send(
        sender_env.db, sender_env.conversation, body="server returned error 463"
    )

    await sender_env.work()

    assert await sender_env.states(send) == ["unknown"]


async def test_a_message_waits_while_the_engine_has_no_connection(sender_env):
    sender_env.waha.engine = "GOWS"
    session = sender_env.waha.sessions["default"]
    session.connected = False
    send = await rows.a_send(sender_env.db, sender_env.conversation)

    for seconds in (0, 60):
        await sender_env.db.jump(seconds)
        await sender_env.work()
        assert await sender_env.states(send) == ["pending"]
        assert await sender_env.db.fetchval(IS_DOWN)
    assert sender_env.waha.paths("sendText") == ["sendText"]

    session.connected = True
    await sender_env.db.jump(180)
    await sender_env.work()
    assert await sender_env.states(send) == ["sent"]
    assert len(sender_env.waha.texts()) == 1
    assert not await sender_env.db.fetchval(IS_DOWN)


async def send_to_new_chats(sender_env, numbers):
    """Send a message to each chat in one messenger's run, without pacing."""
    unpaced = sender_env.settings.waha.model_copy(update={"send_pace_seconds": timedelta(0)})
    sender_env.settings = sender_env.settings.model_copy(update={"waha": unpaced})
    first = sender_env.conversation
    sends = []
    for number in numbers:
        chat = await rows.a_conversation(
            sender_env.db, first.tenant_id, first.channel_id, address=f"62812999000{number}@c.us"
        )
        sends.append(await rows.a_send(sender_env.db, chat))
    await sender_env.work()
    return sends


async def test_unknown_outcomes_in_three_chats_hold_later_messages_for_a_restart(sender_env):
    sender_env.waha.fault("/api/sendText", *[Status(500)] * 3)
    unknown = await send_to_new_chats(sender_env, range(3))
    later = await send_to_new_chats(sender_env, [3])

    assert await sender_env.states(*unknown, *later) == ["unknown"] * 3 + ["pending"]
    assert await sender_env.db.fetchval(IS_DOWN)
    assert [task["kind"] for task in await sender_env.queued("crm_tasks")] == ["session.check"]

    await sender_env.db.execute("UPDATE channels SET problem = NULL")  # as a restart does
    await sender_env.db.jump(600)
    await sender_env.work()
    assert await sender_env.states(*unknown, *later) == ["failed"] * 3 + ["sent"]
    assert len(sender_env.waha.paths("sendText")) == 4


async def test_whatsapps_restrictions_are_no_outage(sender_env):
    sender_env.waha.refusals = {f"62812999000{number}@c.us": 463 for number in range(4)}

    sends = await send_to_new_chats(sender_env, range(4))

    assert await sender_env.states(*sends) == ["failed"] * 4
    assert not await sender_env.db.fetchval(IS_DOWN)


async def test_a_file_that_an_old_server_refuses_names_the_cause(sender_env):
    sender_env.waha.version = OLD_VERSION
    media = '{"type": "document", "data": "JVBERg==", "mimetype": "application/pdf"}'
    send = await rows.a_send(sender_env.db, sender_env.conversation, media=media)

    await sender_env.work()

    assert "too old" in (await sender_env.send(send))["error_detail"]
