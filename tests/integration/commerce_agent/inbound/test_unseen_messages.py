"""Every customer message is answered or shown to staff as unread."""

import time

import pytest

from tests.support.commerce.chat import ChatEnv

CART = {"message": {"orderMessage": {"itemCount": 1}}}


async def _receive(chat_env: ChatEnv, *webhooks) -> None:
    for webhook in webhooks:
        await chat_env.deliver(webhook)
        await chat_env.drain()


@pytest.mark.parametrize(
    ("data", "described"),
    [
        (CART, "[catalogue cart: 1 item"),
        ({"message": {"pollCreationMessage": {}}}, "[unsupported message: poll creation]"),
    ],
)
async def test_a_message_without_text_is_answered_and_unread(
    chat_env: ChatEnv, data, described
) -> None:
    await _receive(chat_env, chat_env.hooks.message(None, _data=data))

    (reply,) = await chat_env.bubbles()
    assert reply.startswith(f"Jawaban untuk: {described}")
    assert (await chat_env.conversation())["unread"] == 1


async def test_a_message_that_was_not_decrypted_reopens_the_conversation_as_unread(
    chat_env: ChatEnv,
) -> None:
    await _receive(chat_env, chat_env.hooks.message("halo"))
    await chat_env.db.execute("UPDATE conversations SET status = 'resolved', unread = 0")
    await _receive(chat_env, chat_env.hooks.stub())

    conversation = await chat_env.conversation()
    assert (conversation["status"], conversation["unread"]) == ("open", 1)
    assert await chat_env.bubbles() == ["Jawaban untuk: halo"]


@pytest.mark.parametrize("stub_first", [True, False])
async def test_a_message_and_its_stub_are_one_message_answered_once(
    chat_env: ChatEnv, stub_first
) -> None:
    stub = chat_env.hooks.stub(native_id="3EB0SAME")
    message = chat_env.hooks.message("ada kopi?", native_id="3EB0SAME")
    again = chat_env.hooks.message("ada kopi?", native_id="3EB0SAME", event="message")
    await _receive(chat_env, *((stub, message) if stub_first else (message, stub)), again)

    assert await chat_env.answered() == {"ada kopi?": "ai"}
    assert await chat_env.bubbles() == ["Jawaban untuk: ada kopi?"]
    assert (await chat_env.conversation())["unread"] == 1
    assert await chat_env.count("message_anomalies") == 0


async def test_another_sender_cannot_replace_a_stub(chat_env: ChatEnv) -> None:
    forged = chat_env.hooks.message("batal", native_id="3EB0SAME", chat="6281230000009@c.us")
    await _receive(chat_env, chat_env.hooks.stub(native_id="3EB0SAME"), forged)

    assert await chat_env.answered() == {None: "nothing_to_answer"}
    assert await chat_env.count("message_anomalies") == 1


async def test_a_message_too_old_to_answer_is_unread_unless_a_person_replied(
    chat_env: ChatEnv,
) -> None:
    hours_ago = time.time() - 3 * 3600
    await _receive(
        chat_env,
        chat_env.hooks.own("ada kak", at=hours_ago),
        chat_env.hooks.message("ada kopi?", at=hours_ago - 60),
        chat_env.hooks.message("pesan dua", at=hours_ago + 60),
    )

    assert (await chat_env.conversation())["unread"] == 1
    assert await chat_env.bubbles() == []


async def test_protocol_traffic_opens_no_conversation(chat_env: ChatEnv) -> None:
    data = {"message": {"protocolMessage": {"type": 3}}}
    await _receive(chat_env, chat_env.hooks.message(None, _data=data, from_me=True))

    assert await chat_env.count("conversations") == 0
