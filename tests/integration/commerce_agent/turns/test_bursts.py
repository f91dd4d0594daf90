"""A burst gets one reply, however slowly its messages are stored."""

from tests.integration.commerce_agent.conversations.conftest import Desk


async def _accept(desk: Desk, webhook):
    """Accept an event and lease its work, as a worker does that is slow to store it."""
    await desk.deliver(webhook)
    return await desk.claim("inbox.waha")


async def test_a_due_turn_waits_for_messages_that_are_not_stored_yet(desk: Desk) -> None:
    slow = [await _accept(desk, desk.hooks.message(text)) for text in "abcde"]
    for claim in slow:
        assert await desk.bubbles() == []
        await desk.do(claim)
        await desk.db.jump(2)
        await desk.drain()

    assert len(await desk.bubbles()) == 1
    assert await desk.answered() == dict.fromkeys("abcde", "ai")
    assert len(desk.agent.turns) == 1


async def test_a_reply_is_not_committed_over_a_message_that_is_not_stored_yet(desk: Desk) -> None:
    await desk.hears("kopi")
    thinking = desk.agent.next_waits()
    turn = desk.thinking(await desk.claim("conversation.turn"))
    await thinking.entered()
    slow = await _accept(desk, desk.hooks.message("tanpa gula"))
    thinking.go_on()
    assert await turn == "postponed"

    await desk.do(slow)
    await desk.db.jump(2)
    await desk.drain()
    assert len(await desk.bubbles()) == 1
    assert await desk.answered() == {"kopi": "ai", "tanpa gula": "ai"}


async def test_other_chats_and_acks_delay_no_turn(desk: Desk) -> None:
    await desk.hears("kopi")
    await _accept(desk, desk.hooks.message("teh", chat="6281230000009@c.us"))
    await _accept(desk, desk.hooks.ack("3EB0OLD"))

    assert await desk.drain() == ["conversation.turn done"]


async def test_a_message_that_is_never_stored_delays_the_reply_for_a_limited_time(
    desk: Desk,
) -> None:
    await desk.hears("kopi")
    await _accept(desk, desk.hooks.message("macet"))
    assert await desk.drain() == ["conversation.turn postponed"]

    await desk.db.jump(46)
    assert await desk.do(await desk.claim("conversation.turn")) == "done"
    assert await desk.bubbles() == ["Jawaban untuk: kopi"]
