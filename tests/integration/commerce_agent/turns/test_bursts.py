"""A burst gets one reply, however slowly its messages are stored."""

from tests.support.commerce.chat import ChatEnv


async def _accept(chat_env: ChatEnv, webhook):
    """Accept an event and lease its work, as a worker does that is slow to store it."""
    await chat_env.deliver(webhook)
    return await chat_env.claim("inbox.waha")


async def test_a_due_turn_waits_for_messages_that_are_not_stored_yet(chat_env: ChatEnv) -> None:
    slow = [await _accept(chat_env, chat_env.hooks.message(text)) for text in "abcde"]
    for claim in slow:
        assert await chat_env.bubbles() == []
        await chat_env.do(claim)
        await chat_env.db.jump(2)
        await chat_env.drain()

    assert len(await chat_env.bubbles()) == 1
    assert await chat_env.answered() == dict.fromkeys("abcde", "ai")
    assert len(chat_env.agent.turns) == 1


async def test_a_reply_is_not_committed_over_a_message_that_is_not_stored_yet(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("kopi")
    thinking = chat_env.agent.next_waits()
    turn = chat_env.thinking(await chat_env.claim("conversation.turn"))
    await thinking.entered()
    slow = await _accept(chat_env, chat_env.hooks.message("tanpa gula"))
    thinking.go_on()
    assert await turn == "postponed"

    await chat_env.do(slow)
    await chat_env.db.jump(2)
    await chat_env.drain()
    assert len(await chat_env.bubbles()) == 1
    assert await chat_env.answered() == {"kopi": "ai", "tanpa gula": "ai"}


async def test_other_chats_and_acks_delay_no_turn(chat_env: ChatEnv) -> None:
    await chat_env.hears("kopi")
    await _accept(chat_env, chat_env.hooks.message("teh", chat="6281230000009@c.us"))
    await _accept(chat_env, chat_env.hooks.ack("3EB0OLD"))

    assert await chat_env.drain() == ["conversation.turn done"]


async def test_a_message_that_is_never_stored_delays_the_reply_for_a_limited_time(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("kopi")
    await _accept(chat_env, chat_env.hooks.message("macet"))
    assert await chat_env.drain() == ["conversation.turn postponed"]

    await chat_env.db.jump(46)
    assert await chat_env.do(await chat_env.claim("conversation.turn")) == "done"
    assert await chat_env.bubbles() == ["Jawaban untuk: kopi"]
