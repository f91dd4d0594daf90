"""Every customer message is answered or shown to staff as unread."""

import time

import pytest

from tests.integration.commerce_agent.conversations.conftest import Desk

CART = {"message": {"orderMessage": {"itemCount": 1}}}


async def _receive(desk: Desk, *webhooks) -> None:
    for webhook in webhooks:
        await desk.deliver(webhook)
        await desk.drain()


@pytest.mark.parametrize(
    ("data", "described"),
    [
        (CART, "[catalogue cart: 1 item"),
        ({"key": {"isViewOnce": True}}, "[view once media"),
        ({"message": {"pollCreationMessage": {}}}, "[unsupported message: poll creation]"),
    ],
)
async def test_a_message_without_text_is_answered_and_unread(desk: Desk, data, described) -> None:
    await _receive(desk, desk.hooks.message(None, _data=data))

    (reply,) = await desk.bubbles()
    assert reply.startswith(f"Jawaban untuk: {described}")
    assert (await desk.conversation())["unread"] == 1


async def test_a_message_that_was_not_decrypted_reopens_the_conversation_as_unread(
    desk: Desk,
) -> None:
    await _receive(desk, desk.hooks.message("halo"))
    await desk.db.execute("UPDATE conversations SET status = 'resolved', unread = 0")
    await _receive(desk, desk.hooks.stub())

    conversation = await desk.conversation()
    assert (conversation["status"], conversation["unread"]) == ("open", 1)
    assert await desk.bubbles() == ["Jawaban untuk: halo"]


@pytest.mark.parametrize("stub_first", [True, False])
async def test_a_message_and_its_stub_are_one_message_answered_once(desk: Desk, stub_first) -> None:
    stub = desk.hooks.stub(native_id="3EB0SAME")
    message = desk.hooks.message("ada kopi?", native_id="3EB0SAME")
    again = desk.hooks.message("ada kopi?", native_id="3EB0SAME", event="message")
    await _receive(desk, *((stub, message) if stub_first else (message, stub)), again)

    assert await desk.answered() == {"ada kopi?": "ai"}
    assert await desk.bubbles() == ["Jawaban untuk: ada kopi?"]
    assert (await desk.conversation())["unread"] == 1
    assert await desk.count("message_anomalies") == 0


async def test_another_sender_cannot_replace_a_stub(desk: Desk) -> None:
    forged = desk.hooks.message("batal", native_id="3EB0SAME", chat="6281230000009@c.us")
    await _receive(desk, desk.hooks.stub(native_id="3EB0SAME"), forged)

    assert await desk.answered() == {None: "nothing_to_answer"}
    assert await desk.count("message_anomalies") == 1


async def test_a_message_too_old_to_answer_is_unread_unless_a_person_replied(desk: Desk) -> None:
    hours_ago = time.time() - 3 * 3600
    await _receive(
        desk,
        desk.hooks.own("ada kak", at=hours_ago),
        desk.hooks.message("ada kopi?", at=hours_ago - 60),
        desk.hooks.message("pesan dua", at=hours_ago + 60),
    )

    assert (await desk.conversation())["unread"] == 1
    assert await desk.bubbles() == []


@pytest.mark.parametrize("from_me", [False, True])
async def test_protocol_traffic_opens_no_conversation(desk: Desk, from_me) -> None:
    data = {"message": {"protocolMessage": {"type": 3}}}
    await _receive(desk, desk.hooks.message(None, _data=data, from_me=from_me))

    assert await desk.count("conversations") == 0
