"""Edits, deletions, reactions and ticks, also when they come before their message."""

from tests.support.commerce.chat import ChatEnv
from tests.support.fakes.waha_webhooks import Webhook, new_native_id
from tests.support.locks import until_blocked


async def _stored(chat_env: ChatEnv, *webhooks: Webhook) -> None:
    await chat_env.deliver(*webhooks)
    for _ in webhooks:
        assert await chat_env.do(await chat_env.claim("inbox.waha")) == "done"


async def test_a_revoked_message_is_marked_and_waits_no_longer(chat_env: ChatEnv) -> None:
    [webhook] = await chat_env.hears("rahasia")
    await _stored(chat_env, chat_env.hooks.revoked(webhook.native_id))

    message = (await chat_env.db.fetch("SELECT answered_how, revoked_at FROM messages"))[0]
    assert message["answered_how"] == "revoked"
    assert message["revoked_at"] is not None
    assert (await chat_env.conversation())["first_unanswered_at"] is None
    assert await chat_env.drain() == ["conversation.turn done"]
    assert chat_env.agent.turns == []


async def test_a_message_revoked_after_its_answer_keeps_how_it_was_answered(
    chat_env: ChatEnv,
) -> None:
    [webhook] = await chat_env.hears("halo")
    await chat_env.drain()
    await _stored(chat_env, chat_env.hooks.revoked(webhook.native_id))

    assert await chat_env.answered() == {"halo": "ai"}
    send_id = await chat_env.db.fetchval("SELECT id FROM sends")
    claim = await chat_env.db.fetch("SELECT * FROM claim_send($1)", send_id)
    assert claim[0]["outcome"] == "cancelled"
    assert await chat_env.count("queue_messages", "kind = 'conversation.turn'") == 0


async def test_a_revocation_that_waited_for_a_claim_came_after_it(chat_env: ChatEnv) -> None:
    """Moments are taken under the conversation's lock, so that they tell who was first."""
    [webhook] = await chat_env.hears("halo")
    await chat_env.drain()
    send_id = await chat_env.db.fetchval("SELECT id FROM sends")
    await chat_env.deliver(chat_env.hooks.revoked(webhook.native_id))
    async with chat_env.db.admin() as connection, connection.transaction():
        await connection.execute("SELECT FROM conversations FOR NO KEY UPDATE")
        revoking = chat_env.thinking(await chat_env.claim("inbox.waha"))
        await until_blocked(chat_env.db, revoking)
        await connection.execute("SELECT claim_send($1)", send_id)
    assert await revoking == "done"

    claimed_at = await chat_env.db.fetchval("SELECT claimed_at FROM sends")
    assert await chat_env.db.fetchval("SELECT revoked_at > $1 FROM messages", claimed_at) is True


async def test_revoked_text_never_enters_a_later_prompt(chat_env: ChatEnv) -> None:
    first, _ = await chat_env.hears("nomor kartu 1234", "ada kopi?")
    thinking = chat_env.agent.next_waits()
    turn = chat_env.thinking(await chat_env.claim("conversation.turn"))
    await thinking.entered()
    await _stored(chat_env, chat_env.hooks.revoked(first.native_id))
    await chat_env.hears("yang panas")
    thinking.go_on()
    await turn
    await chat_env.hears("terima kasih")
    await chat_env.drain()

    assert chat_env.agent.seen[1] == ["ada kopi?", "yang panas"]
    prompts = [said.text for said in chat_env.agent.turns[-1].history]
    assert not any("1234" in text for text in prompts)


async def test_a_revocation_before_its_message_is_applied_when_it_comes(chat_env: ChatEnv) -> None:
    native_id = new_native_id()
    await _stored(chat_env, chat_env.hooks.revoked(native_id))
    assert await chat_env.count("early_events") == 1
    await _stored(chat_env, chat_env.hooks.message("halo", native_id=native_id))

    assert await chat_env.answered() == {"halo": "revoked"}
    assert await chat_env.count("early_events") == 0
    assert await chat_env.count("queue_messages") == 0


async def test_an_edit_while_the_model_thinks_discards_what_was_made_from_the_old_text(
    chat_env: ChatEnv,
) -> None:
    [webhook] = await chat_env.hears("satu kopi")
    thinking = chat_env.agent.next_waits()
    turn = chat_env.thinking(await chat_env.claim("conversation.turn"))
    await thinking.entered()
    await _stored(chat_env, chat_env.hooks.edited(webhook.native_id, "dua kopi"))
    thinking.go_on()
    await turn

    assert chat_env.agent.seen == [["satu kopi"], ["dua kopi"]]
    assert await chat_env.bubbles() == ["Jawaban untuk: dua kopi"]


async def test_an_edit_before_the_reply_is_claimed_takes_the_reply_back(chat_env: ChatEnv) -> None:
    [webhook] = await chat_env.hears("satu kopi")
    await chat_env.drain()
    await _stored(chat_env, chat_env.hooks.edited(webhook.native_id, "dua kopi"))
    assert await chat_env.drain() == ["conversation.turn done"]

    assert await chat_env.bubbles() == ["Jawaban untuk: dua kopi"]
    assert await chat_env.count("sends", "state = 'cancelled' AND error_code = 'edited'") == 1
    assert await chat_env.count("turns") == 1


async def test_a_reaction_is_kept_and_asks_for_no_answer(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    await chat_env.drain()
    await chat_env.db.execute("UPDATE sends SET state = 'sent', native_id = '3EB0OURS'")
    await _stored(chat_env, chat_env.hooks.reaction("3EB0OURS", "❤️"))

    reaction = (await chat_env.db.fetch("SELECT * FROM messages WHERE kind = 'reaction'"))[0]
    assert (reaction["body"], reaction["reply_to"]) == ("❤️", "3EB0OURS")
    assert reaction["answered_how"] == "nothing_to_answer"
    assert await chat_env.count("queue_messages", "queue = 'crm_tasks'") == 0


async def test_a_reaction_before_its_message_is_stored_when_it_comes(chat_env: ChatEnv) -> None:
    native_id = new_native_id()
    await _stored(chat_env, chat_env.hooks.reaction(native_id, "👍"))
    assert await chat_env.count("messages") == 0
    await _stored(chat_env, chat_env.hooks.message("halo", native_id=native_id))

    assert await chat_env.count("messages", "kind = 'reaction' AND body = '👍'") == 1


async def test_the_highest_tick_wins_whatever_the_order(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    await chat_env.drain()
    await chat_env.db.execute("UPDATE sends SET state = 'sent', native_id = '3EB0OURS'")
    for level in (1, 3, 2):
        await _stored(chat_env, chat_env.hooks.ack("3EB0OURS", level, chat="99887766554433@lid"))

    assert await chat_env.db.fetchval("SELECT ack FROM sends") == 3


async def test_a_tick_before_the_id_is_known_is_applied_with_the_echo(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    await chat_env.drain()
    await chat_env.db.execute(
        "UPDATE sends SET state = 'sending', claim_no = 1, claimed_at = now()"
    )
    await _stored(chat_env, chat_env.hooks.ack("3EB0OURS", 2), chat_env.hooks.ack("3EB0OURS", 1))
    assert await chat_env.db.fetchval("SELECT body FROM early_events") == '{"": {"level": 2}}'
    await _stored(chat_env, chat_env.hooks.own("Jawaban untuk: halo", native_id="3EB0OURS"))

    assert await chat_env.db.fetchval("SELECT ack FROM sends") == 2
    assert await chat_env.count("early_events") == 0


async def test_a_tick_of_a_message_typed_on_the_phone_is_kept_with_it(chat_env: ChatEnv) -> None:
    await _stored(chat_env, chat_env.hooks.own("dari HP", native_id="3EB0PHONE"))
    await _stored(chat_env, chat_env.hooks.ack("3EB0PHONE", 3), chat_env.hooks.ack("3EB0PHONE", 2))

    assert await chat_env.db.fetchval("SELECT content->>'ack' FROM messages") == "3"
