"""Messages of the shop's own number: echoes of our sends, and typing on the phone."""

import time
from uuid import UUID

from tests.support.commerce.chat import ChatEnv
from tests.support.fakes.waha_webhooks import CUSTOMER, Webhook, new_native_id


async def _stored(chat_env: ChatEnv, *webhooks: Webhook) -> None:
    await chat_env.deliver(*webhooks)
    for _ in webhooks:
        await chat_env.do(await chat_env.claim("inbox.waha"))


async def _replied(chat_env: ChatEnv) -> UUID:
    """One reply that is committed and not sent yet."""
    await chat_env.hears("halo")
    await chat_env.drain()
    send_id = await chat_env.db.fetchval("SELECT id FROM sends")
    assert isinstance(send_id, UUID)
    return send_id


async def _is(chat_env: ChatEnv, state: str, *, ago: float = 0, **columns: object) -> None:
    """Put the only send into a state, claimed ``ago`` seconds before now."""
    names = ", ".join(f"{name} = ${number}" for number, name in enumerate(columns, 3))
    await chat_env.db.execute(
        "UPDATE sends SET state = $1, claim_no = 1,"
        f" claimed_at = platform_now() - make_interval(secs => $2){', ' if names else ''}{names}",
        state,
        ago,
        *columns.values(),
    )


async def test_typing_on_the_phone_pauses_the_ai_and_answers_what_came_before(
    chat_env: ChatEnv,
) -> None:
    now = int(time.time())
    await _stored(chat_env, chat_env.hooks.message("halo", at=now - 20))
    await _stored(chat_env, chat_env.hooks.message("nanti", at=now - 5))
    await _stored(chat_env, chat_env.hooks.own("saya balas ya", at=now - 10))

    conversation = await chat_env.conversation()
    assert (conversation["owner"], conversation["owner_epoch"]) == ("paused", 2)
    assert await chat_env.answered() == {"halo": "person", "nanti": None}
    typed = (await chat_env.db.fetch("SELECT * FROM messages WHERE direction = 'out'"))[0]
    assert typed["body"] == "saya balas ya"
    assert await chat_env.drain() == ["conversation.turn done"]
    assert chat_env.agent.turns == []
    assert await chat_env.count("domain_events", "name = 'conversation.paused'") == 1


async def test_typing_while_the_model_thinks_sends_nothing(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    thinking = chat_env.agent.next_waits()
    turn = chat_env.thinking(await chat_env.claim("conversation.turn"))
    await thinking.entered()
    await _stored(chat_env, chat_env.hooks.own("dari HP", at=time.time() + 1))
    thinking.go_on()
    assert await turn == "done"

    assert await chat_env.bubbles() == []
    assert await chat_env.answered() == {"halo": "person"}
    assert await chat_env.count("turns", "outcome = 'answered_by_person'") == 1


async def test_a_person_who_has_it_keeps_it_when_somebody_types(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    await chat_env.people.take_over(chat_env.tenant, await chat_env.conversation_id(), actor="rina")
    await _stored(chat_env, chat_env.hooks.own("dari HP"))

    conversation = await chat_env.conversation()
    assert (conversation["owner"], conversation["owner_epoch"]) == ("person", 2)


async def test_an_echo_with_a_reserved_id_does_not_pause_and_is_kept_as_evidence(
    chat_env: ChatEnv,
) -> None:
    native_id = new_native_id()
    await _replied(chat_env)
    await _is(chat_env, "sending", reserved_id=native_id)
    await _stored(chat_env, chat_env.hooks.own("Jawaban untuk: halo", native_id=native_id))

    send = (await chat_env.db.fetch("SELECT state, echoed_id, native_id FROM sends"))[0]
    assert (send["state"], send["echoed_id"], send["native_id"]) == ("sending", native_id, None)
    assert (await chat_env.conversation())["owner"] == "ai"
    assert await chat_env.count("messages", "direction = 'out'") == 0
    found = await chat_env.db.fetchval(
        "SELECT reason FROM inbox_events ORDER BY sequence DESC LIMIT 1"
    )
    assert found == "echo"


async def test_an_echo_with_an_unknown_id_is_matched_by_its_text_while_a_call_runs(
    chat_env: ChatEnv,
) -> None:
    await _replied(chat_env)
    await _is(chat_env, "sending")
    for event in ("message.any", "message"):
        await _stored(
            chat_env,
            chat_env.hooks.own("  Jawaban untuk:  halo ", native_id="3EB0ECHO", event=event),
        )

    assert (await chat_env.conversation())["owner"] == "ai"
    assert await chat_env.db.fetchval("SELECT echoed_id IS NOT NULL FROM sends") is True


async def test_an_echo_ends_a_send_that_is_unknown_past_the_call_window(chat_env: ChatEnv) -> None:
    native_id = new_native_id()
    await _replied(chat_env)
    await _is(chat_env, "unknown", ago=61, reserved_id=native_id)
    await _stored(
        chat_env, chat_env.hooks.own("Jawaban untuk: halo", native_id=native_id, source="api")
    )

    send = (await chat_env.db.fetch("SELECT state, native_id, ended_at FROM sends"))[0]
    assert (send["state"], send["native_id"]) == ("sent", native_id)
    assert send["ended_at"] is not None


async def test_an_echo_ends_a_send_that_waits_for_its_repeat(chat_env: ChatEnv) -> None:
    native_id = new_native_id()
    await _replied(chat_env)
    await _is(chat_env, "pending", ago=70, resent=True, reserved_id=native_id, kind="notice")
    await _stored(
        chat_env, chat_env.hooks.own("Jawaban untuk: halo", native_id=native_id, source="api")
    )

    assert await chat_env.db.fetchval("SELECT state FROM sends") == "sent"


async def test_an_echo_within_the_call_window_leaves_the_outcome_to_the_call(
    chat_env: ChatEnv,
) -> None:
    native_id = new_native_id()
    await _replied(chat_env)
    await _is(chat_env, "unknown", ago=20, reserved_id=native_id)
    await _stored(chat_env, chat_env.hooks.own("Jawaban untuk: halo", native_id=native_id))

    assert await chat_env.db.fetchval("SELECT state FROM sends") == "unknown"
    assert await chat_env.db.fetchval("SELECT echoed_id FROM sends") == native_id


async def test_the_late_echo_of_a_send_that_was_unknown_is_never_taken_for_typing(
    chat_env: ChatEnv,
) -> None:
    await _replied(chat_env)
    await _is(chat_env, "failed", ago=120)
    await chat_env.db.execute("UPDATE sends SET unknown_since = platform_now() - interval '9 min'")
    await _stored(chat_env, chat_env.hooks.own("Jawaban untuk: halo"))
    assert (await chat_env.conversation())["owner"] == "ai"

    await chat_env.db.execute(
        "UPDATE sends SET unknown_since = platform_now() - interval '11 min', echoed_id = NULL"
    )
    await _stored(chat_env, chat_env.hooks.own("Jawaban untuk: halo"))
    assert (await chat_env.conversation())["owner"] == "paused"


async def test_message_sent_by_another_api_client_is_stored_and_does_not_pause_the_ai(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("halo")
    await _stored(chat_env, chat_env.hooks.own("promo", source="api"))

    assert (await chat_env.conversation())["owner"] == "ai"
    assert await chat_env.answered() == {"halo": None}
    assert await chat_env.count("messages", "direction = 'out'") == 1


async def test_typing_in_a_chat_that_nobody_knows_opens_it_paused(chat_env: ChatEnv) -> None:
    await _stored(chat_env, chat_env.hooks.own("halo, pesanannya siap"))

    conversation = await chat_env.conversation(CUSTOMER)
    assert conversation["owner"] == "paused"


async def test_old_own_messages_pause_nothing(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    await _stored(chat_env, chat_env.hooks.own("dulu", at=time.time() - 8000))

    assert (await chat_env.conversation())["owner"] == "ai"
    assert (
        await chat_env.db.fetchval("SELECT recovered FROM messages WHERE direction = 'out'") is True
    )


async def test_typing_twice_delivered_pauses_once(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    typed = chat_env.hooks.own("dari HP", native_id="3EB0TYPED", event="message.any")
    await _stored(chat_env, typed)
    await chat_env.people.return_to_ai(
        chat_env.tenant, await chat_env.conversation_id(), actor="rina"
    )
    await _stored(chat_env, chat_env.hooks.own("dari HP", native_id="3EB0TYPED", event="message"))

    assert (await chat_env.conversation())["owner"] == "ai"
    assert await chat_env.count("messages", "direction = 'out'") == 1
