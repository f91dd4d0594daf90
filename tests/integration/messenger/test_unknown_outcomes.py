"""A send with an unknown outcome is resolved by its echo, the history or staff, and not repeated
blindly."""

from dataclasses import replace
from datetime import timedelta
from typing import Any
from uuid import uuid4

import pytest

from messenger.domain import SendState
from messenger.infrastructure.sends import SqlSendRepository
from shared.kernel.ids import SendId
from shared.waha.send import WahaSender
from tests.support import rows
from tests.support.fakes.fake_waha import Fault, Hang, Reset, Status
from tests.support.fakes.waha_webhooks import CUSTOMER, Webhooks
from tests.support.messenger import SenderEnv


async def sending(sender_env: SenderEnv, send_id: SendId, **columns: Any) -> None:
    """As a messenger leaves it that dies between its claim and the outcome."""
    columns = {"state": "sending", "claim_no": 1} | columns
    changes = ", ".join(f"{name} = ${number}" for number, name in enumerate(columns, start=2))
    await sender_env.db.execute(
        f"UPDATE sends SET {changes}, claimed_at = platform_now() WHERE id = $1",
        send_id,
        *columns.values(),
    )


@pytest.mark.parametrize("fault", [Status(500, done=True), Reset(done=True)], ids=str)
async def test_an_answer_that_never_came_is_unknown_and_read_back_finds_it(
    sender_env: SenderEnv, fault: Fault
) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation, body="rahasia")
    sender_env.waha.fault("/api/sendText", fault)

    await sender_env.work()

    row = await sender_env.send(send)
    assert (row["state"], row["native_id"]) == ("unknown", None)
    assert row["unknown_since"] is not None
    assert "rahasia" not in row["error_detail"]
    (waiting,) = await sender_env.queued()
    assert timedelta(seconds=30) < waiting["due_in"] <= timedelta(seconds=60)
    assert waiting["attempts"] == 0

    await sender_env.db.jump(61)
    await sender_env.work()

    row = await sender_env.send(send)
    assert (row["state"], row["error_code"]) == ("sent", None)
    assert row["native_id"] == sender_env.waha.sent[CUSTOMER][0].native_id
    assert sender_env.waha.paths("sendText") == ["sendText"]  # one call, whatever happened
    assert await sender_env.events() == ["send.unknown", "send.sent"]
    assert await sender_env.queued() == []


async def test_a_call_that_hangs_is_ended_and_unknown(sender_env: SenderEnv) -> None:
    waha = sender_env.settings.waha.model_copy(
        update={"waha_timeout_seconds": timedelta(seconds=2)}
    )
    sender_env.settings = sender_env.settings.model_copy(update={"waha": waha})
    send = await rows.a_send(sender_env.db, sender_env.conversation)
    sender_env.waha.fault("/api/sendText", Hang(done=True))

    await sender_env.work()

    assert await sender_env.states(send) == ["unknown"]
    await sender_env.db.jump(61)
    await sender_env.work()
    assert await sender_env.states(send) == ["sent"]


async def test_an_echo_ends_it_without_asking_anybody(sender_env: SenderEnv) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation)
    sender_env.waha.fault("/api/sendText", Status(500, done=True))
    await sender_env.work()
    await sender_env.db.execute("UPDATE sends SET echoed_id = '3EBECHO'")
    before = len(sender_env.waha.calls)

    await sender_env.db.jump(61)
    await sender_env.work()

    row = await sender_env.send(send)
    assert (row["state"], row["native_id"]) == ("sent", "3EBECHO")
    assert len(sender_env.waha.calls) == before


@pytest.mark.parametrize("kind", ["ai", "staff", "holding"])
async def test_text_that_cannot_be_found_fails_and_is_not_repeated(
    sender_env: SenderEnv, kind: str
) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation, kind=kind)
    after = await rows.a_send(
        sender_env.db, sender_env.conversation, kind="staff", body="berikutnya"
    )
    sender_env.waha.fault("/api/sendText", Status(500))
    await sender_env.work()
    assert await sender_env.states(send, after) == ["unknown", "pending"]

    await sender_env.db.jump(61)
    await sender_env.work()
    await sender_env.db.jump(90)
    await sender_env.work()

    row = await sender_env.send(send)
    assert (row["state"], row["error_code"]) == ("failed", "unknown_outcome")
    assert sender_env.waha.texts() == ["berikutnya"]  # the line moves on
    assert sender_env.waha.paths("sendText") == ["sendText", "sendText"]


async def test_a_notice_is_repeated_once_under_the_same_id(sender_env: SenderEnv) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation, kind="notice", body="dibayar")
    sender_env.waha.fault("/api/sendText", Status(500), Status(500))
    await sender_env.work()
    await sender_env.db.jump(61)
    await sender_env.work()

    row = await sender_env.send(send)
    assert (row["state"], row["resent"], row["claim_no"]) == ("unknown", True, 2)
    calls = [call.json for call in sender_env.waha.calls if call.path == "/api/sendText"]
    assert [call["id"] for call in calls] == [row["reserved_id"]] * 2

    await sender_env.db.jump(200)
    await sender_env.work()

    row = await sender_env.send(send)
    assert (row["state"], row["error_code"]) == ("failed", "unknown_outcome")
    assert len(sender_env.waha.paths("sendText")) == 2


async def test_a_notice_is_not_repeated_if_the_history_cannot_be_read(sender_env):
    send = await rows.a_send(sender_env.db, sender_env.conversation, kind="notice")
    sender_env.waha.fault("/api/sendText", Status(500, done=True))
    await sender_env.work()
    sender_env.waha.history_status = 422  # as while the session restarts
    await sender_env.db.jump(61)

    await sender_env.work()

    assert await sender_env.states(send) == ["failed"]
    assert len(sender_env.waha.sent[CUSTOMER]) == 1


async def test_a_notice_whose_echo_came_is_not_repeated(sender_env: SenderEnv) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation, kind="notice")
    sender_env.waha.fault("/api/sendText", Status(500, done=True))
    await sender_env.work()
    await sender_env.db.jump(61)

    await sender_env.work()

    assert await sender_env.states(send) == ["sent"]
    assert len(sender_env.waha.sent[CUSTOMER]) == 1


@pytest.mark.parametrize("engine", ["WEBJS"])
async def test_without_a_reserved_id_read_back_goes_by_the_text(sender_env: SenderEnv) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation, body="Ada kopi")
    sender_env.waha.fault("/api/sendText", Status(500, done=True))
    await sender_env.work()
    assert (await sender_env.send(send))["reserved_id"] is None
    await sender_env.db.jump(61)

    await sender_env.work()

    row = await sender_env.send(send)
    assert (row["state"], row["native_id"]) == (
        "sent",
        sender_env.waha.sent[CUSTOMER][0].native_id,
    )


@pytest.mark.parametrize("engine", ["WEBJS"])
async def test_equal_text_of_another_bubble_is_not_taken_for_it(sender_env: SenderEnv) -> None:
    first = await rows.a_send(sender_env.db, sender_env.conversation, body="Ada kopi")
    await sender_env.work()
    await sender_env.db.jump(10)
    second = await rows.a_send(sender_env.db, sender_env.conversation, body="Ada kopi")
    sender_env.waha.fault("/api/sendText", Status(500))
    await sender_env.work()
    await sender_env.db.jump(80)

    await sender_env.work()

    assert await sender_env.states(first, second) == ["sent", "failed"]


async def test_a_customers_equal_text_is_not_ours(sender_env: SenderEnv) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation, body="ok")
    sender_env.waha.fault("/api/sendText", Status(500))
    sender_env.waha.remember(CUSTOMER, Webhooks().payload("ok"))
    await sender_env.work()
    await sender_env.db.jump(61)

    await sender_env.work()

    assert await sender_env.states(send) == ["failed"]


async def test_an_engine_without_history_leaves_it_to_a_person(sender_env: SenderEnv) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation)
    sender_env.waha.fault("/api/sendText", Status(500, done=True))
    sender_env.waha.history_status = 400
    await sender_env.work()
    await sender_env.db.jump(61)

    await sender_env.work()

    assert (await sender_env.send(send))["error_code"] == "unknown_outcome"


async def test_a_server_that_is_away_is_asked_once_more(sender_env: SenderEnv) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation)
    sender_env.waha.fault("/api/sendText", Status(500, done=True))
    sender_env.waha.history_status = 503
    await sender_env.work()
    await sender_env.db.jump(61)
    await sender_env.work()
    assert await sender_env.states(send) == ["unknown"]

    sender_env.waha.history_status = 200
    await sender_env.db.jump(121)
    await sender_env.work()

    assert await sender_env.states(send) == ["sent"]


async def test_a_server_that_starts_slowly_after_a_power_cut_is_asked_once_more(
    sender_env: SenderEnv,
) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation, kind="notice", body="dibayar")
    await sending(sender_env, send, reserved_id="3EBCUT")
    async with sender_env.waha.client() as client:
        await WahaSender(client, "default").send_text(CUSTOMER, "dibayar", id="3EBCUT")
    sender_env.waha.history_status = 503
    for seconds in (600, 661):
        await sender_env.db.jump(seconds)
        await sender_env.work()
        assert await sender_env.states(send) == ["unknown"]

    sender_env.waha.history_status = 200
    await sender_env.db.jump(722)
    await sender_env.work()

    assert await sender_env.states(send) == ["sent"]
    assert sender_env.waha.texts() == ["dibayar"]


async def test_send_found_in_state_sending_becomes_unknown_without_a_call(
    sender_env: SenderEnv,
) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation)
    await sending(sender_env, send)

    await sender_env.work()

    assert await sender_env.states(send) == ["unknown"]
    assert sender_env.waha.calls == []
    (row,) = await sender_env.queued()
    assert timedelta(seconds=30) < row["due_in"] <= timedelta(seconds=60)
    assert row["attempts"] == 0


async def test_unknown_is_not_resolved_while_a_call_may_be_running(sender_env: SenderEnv) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation)
    await sending(sender_env, send, state="unknown")

    await sender_env.work()

    assert await sender_env.states(send) == ["unknown"]
    assert sender_env.waha.calls == []
    (row,) = await sender_env.queued()
    assert row["due_in"] > timedelta(seconds=55)


async def test_the_outcome_of_an_older_claim_changes_nothing(sender_env: SenderEnv) -> None:
    send_id = await rows.a_send(sender_env.db, sender_env.conversation)
    claim = await sender_env.claim()
    sends = SqlSendRepository(sender_env.database)
    send = await sends.load(sender_env.conversation.tenant_id, send_id)
    assert send is not None
    await sending(sender_env, send_id, claim_no=2)

    assert not await sends.end(claim, send, 1, SendState.SENT, native_id="3EBOLD")
    assert not await sends.mark_unknown(send, 1, "late")
    assert not await sends.put_back(send, 1, "late")

    row = await sender_env.send(send_id)
    assert (row["state"], row["claim_no"], row["native_id"]) == ("sending", 2, None)
    assert await sender_env.events() == []
    assert len(await sender_env.queued()) == 1


async def test_a_late_outcome_still_counts_for_its_own_claim(sender_env: SenderEnv) -> None:
    """Another messenger called it unknown meanwhile; the one that made the call knows better."""
    send_id = await rows.a_send(sender_env.db, sender_env.conversation)
    claim = await sender_env.claim()
    sends = SqlSendRepository(sender_env.database)
    send = await sends.load(sender_env.conversation.tenant_id, send_id)
    assert send is not None
    await sending(sender_env, send_id, state="unknown")

    assert await sends.end(claim, send, 1, SendState.SENT, native_id="3EBNEW")

    assert await sender_env.states(send_id) == ["sent"]
    assert await sender_env.queued() == []


async def test_an_echo_may_come_before_the_answer(sender_env: SenderEnv) -> None:
    """The store keeps the echo as evidence while the call runs; the outcome decides."""
    send = await rows.a_send(sender_env.db, sender_env.conversation)
    await sender_env.db.execute("UPDATE sends SET echoed_id = '3EBECHO'")

    await sender_env.work()

    row = await sender_env.send(send)
    assert row["state"] == "sent"
    assert row["native_id"] == sender_env.waha.sent[CUSTOMER][0].native_id


async def test_a_claim_whose_commit_is_unclear_is_taken_back_by_its_holder_alone(
    sender_env: SenderEnv,
) -> None:
    send_id = await rows.a_send(sender_env.db, sender_env.conversation)
    claim = await sender_env.claim()
    sends = SqlSendRepository(sender_env.database)
    send = await sends.load(sender_env.conversation.tenant_id, send_id)
    assert send is not None
    assert (await sends.claim(claim, send)).number == 1

    await sends.take_back(replace(claim, lease_id=uuid4()), send)  # another's row by now
    assert await sender_env.states(send_id) == ["sending"]

    await sends.take_back(claim, send)
    row = await sender_env.send(send_id)
    assert (row["state"], row["claim_no"]) == ("pending", 1)
    await sends.take_back(claim, send)
    assert await sender_env.states(send_id) == ["pending"]


@pytest.mark.parametrize("state", ["unknown", "sent", "failed"])
async def test_take_back_leaves_unknown_sent_and_failed_sends_alone(
    sender_env: SenderEnv, state: str
) -> None:
    send_id = await rows.a_send(sender_env.db, sender_env.conversation)
    claim = await sender_env.claim()
    sends = SqlSendRepository(sender_env.database)
    send = await sends.load(sender_env.conversation.tenant_id, send_id)
    assert send is not None
    await sending(sender_env, send_id, state=state)

    await sends.take_back(claim, send)
    assert await sender_env.states(send_id) == [state]
