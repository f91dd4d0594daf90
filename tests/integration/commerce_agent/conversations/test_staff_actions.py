"""Staff actions in a conversation, and the limits that they put on the AI."""

import pytest

from commerce_agent.application.services.notifications.send import NothingToSend
from commerce_agent.domain.entities.conversation import ConversationNotFound
from commerce_agent.domain.entities.conversations.ownership import NotOwnedByPerson
from commerce_agent.domain.entities.customer import RecipientOptedOut
from commerce_agent.domain.value_objects.customers.phone import BadPhone
from shared.kernel.ids import ConversationId, new_id
from tests.support import rows
from tests.support.commerce.chat import ChatEnv
from tests.support.fakes.waha_webhooks import CUSTOMER


async def test_taking_over_twice_is_once(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    conversation_id = await chat_env.conversation_id()
    for actor in ("rina", "budi"):
        await chat_env.people.take_over(chat_env.tenant, conversation_id, actor=actor)

    conversation = await chat_env.conversation()
    assert (conversation["owner"], conversation["owner_epoch"]) == ("person", 2)
    assert (conversation["pause_cause"], conversation["pause_detail"]) == ("taken_over", "rina")
    assert await chat_env.count("domain_events", "name = 'conversation.taken_over'") == 1


@pytest.mark.quick
async def test_a_message_during_a_takeover_waits_and_makes_no_work(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    await chat_env.drain()
    await chat_env.people.take_over(chat_env.tenant, await chat_env.conversation_id(), actor="rina")
    await chat_env.hears("ada orang?")

    assert (await chat_env.answered())["ada orang?"] is None
    assert await chat_env.count("queue_messages", "queue = 'crm_tasks'") == 0


@pytest.mark.quick
async def test_a_staff_answer_takes_over_and_answers_what_came_before(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo", "ada kopi?")
    conversation_id = await chat_env.conversation_id()
    sent = await chat_env.people.send_as_staff(
        chat_env.tenant, conversation_id, "**Ada**, Kak.", actor="rina", reply_to="3EB0QUOTED"
    )

    send = (await chat_env.db.fetch("SELECT * FROM sends"))[0]
    assert (send["id"], send["kind"], send["body"]) == (sent[0], "staff", "*Ada*, Kak.")
    assert (send["author"], send["reply_to"]) == ("rina", "3EB0QUOTED")
    assert await chat_env.answered() == {"halo": "person", "ada kopi?": "person"}
    conversation = await chat_env.conversation()
    assert (conversation["owner"], conversation["first_unanswered_at"]) == ("person", None)
    assert await chat_env.drain() == ["conversation.turn done"]
    assert chat_env.agent.turns == []
    assert await chat_env.count("domain_events", "name = 'conversation.staff_replied'") == 1


async def test_a_staff_answer_replaces_an_ai_reply_that_has_not_begun_to_leave(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("halo")
    await chat_env.drain()
    ai = await chat_env.db.fetchval("SELECT id FROM sends")
    conversation_id = await chat_env.conversation_id()
    await chat_env.people.send_as_staff(
        chat_env.tenant, conversation_id, "Saya bantu", actor="rina"
    )
    assert await chat_env.claim_send(ai) == "cancelled"
    assert await chat_env.answered() == {"halo": "person"}

    await chat_env.people.return_to_ai(chat_env.tenant, conversation_id, actor="rina")
    assert await chat_env.drain() == []
    assert await chat_env.bubbles() == ["Saya bantu"]
    assert await chat_env.db.fetchval("SELECT outcome FROM turns") == "nothing_left"


async def test_a_staff_answer_leaves_alone_what_an_ai_reply_has_begun_to_answer(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("halo")
    await chat_env.drain()
    assert (
        await chat_env.claim_send(await chat_env.db.fetchval("SELECT id FROM sends")) == "claimed"
    )
    await chat_env.people.send_as_staff(
        chat_env.tenant, await chat_env.conversation_id(), "Saya bantu", actor="rina"
    )

    assert await chat_env.answered() == {"halo": "ai"}


async def test_return_to_ai_answers_at_once_what_waits_however_long_it_waited(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("halo")
    conversation_id = await chat_env.conversation_id()
    await chat_env.people.take_over(chat_env.tenant, conversation_id, actor="rina")
    await chat_env.hears("masih ada?")
    await chat_env.drain()
    await chat_env.db.jump(5 * 3600)
    await chat_env.people.return_to_ai(chat_env.tenant, conversation_id, actor="rina")
    await chat_env.drain()

    assert await chat_env.bubbles() == ["Jawaban untuk: halo | masih ada?"]
    conversation = await chat_env.conversation()
    assert (conversation["owner"], conversation["owner_epoch"]) == ("ai", 3)


async def test_conversation_owned_by_the_ai_cannot_be_returned_to_it(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    with pytest.raises(NotOwnedByPerson):
        await chat_env.people.return_to_ai(
            chat_env.tenant, await chat_env.conversation_id(), actor="rina"
        )
    assert (await chat_env.conversation())["owner_epoch"] == 1


async def test_a_hand_over_tells_the_customer_and_staff_in_one_transaction(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("komplain!")
    await chat_env.people.hand_over(
        chat_env.tenant,
        await chat_env.conversation_id(),
        reason="complaint",
        summary="Coffee was cold.",
        team="care",
    )

    handover = await chat_env.db.fetchval("SELECT handover::text FROM conversations")
    assert handover == ('{"team": "care", "reason": "complaint", "summary": "Coffee was cold."}')
    assert (await chat_env.bubbles("notice"))[0].endswith("akan membalas di sini.")
    assert await chat_env.answered() == {"komplain!": "handed_over"}
    send = await chat_env.db.fetchval("SELECT id FROM sends")
    claim = await chat_env.db.fetch("SELECT * FROM claim_send($1)", send)
    assert claim[0]["outcome"] == "claimed"


async def test_a_notice_leaves_owner_and_waiting_messages_as_they_are(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    await chat_env.people.send_notification(
        chat_env.tenant, await chat_env.conversation_id(), "Pesanan dikirim.", actor="key 1"
    )

    conversation = await chat_env.conversation()
    assert (conversation["owner"], conversation["owner_epoch"]) == ("ai", 1)
    assert await chat_env.answered() == {"halo": None}
    assert await chat_env.bubbles("notice") == ["Pesanan dikirim."]


async def test_opted_out_customer_gets_replies_but_no_notices(chat_env: ChatEnv) -> None:
    await chat_env.hears("jangan kirim apa-apa")
    await chat_env.db.execute("UPDATE customers SET opted_out = true")
    conversation_id = await chat_env.conversation_id()
    with pytest.raises(RecipientOptedOut):
        await chat_env.people.send_notification(
            chat_env.tenant, conversation_id, "Promo!", actor="key 1"
        )
    with pytest.raises(RecipientOptedOut):
        await chat_env.people.open(chat_env.tenant, chat_env.channel, phone="+6281230000001")
    assert await chat_env.bubbles() == []

    await chat_env.drain()
    assert await chat_env.bubbles() == ["Jawaban untuk: jangan kirim apa-apa"]


async def test_opening_by_phone_finds_the_conversation_or_makes_it(chat_env: ChatEnv) -> None:
    made = await chat_env.people.open(chat_env.tenant, chat_env.channel, phone="0812-3000-0001")
    again = await chat_env.people.open(chat_env.tenant, chat_env.channel, phone="+62 812 3000 0001")

    assert made.id == again.id
    assert made.address == "6281230000001@c.us"
    with pytest.raises(BadPhone):
        await chat_env.people.open(chat_env.tenant, chat_env.channel, phone="tidak ada")


async def test_empty_text_is_refused_and_changes_nothing(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    with pytest.raises(NothingToSend):
        await chat_env.people.send_as_staff(
            chat_env.tenant, await chat_env.conversation_id(), " \n ", actor="rina"
        )
    assert (await chat_env.conversation())["owner"] == "ai"
    assert await chat_env.bubbles() == []


async def test_another_tenants_conversation_does_not_exist(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    other = await rows.a_tenant(chat_env.db)
    conversation_id = await chat_env.conversation_id()
    for act in (
        chat_env.people.take_over(other, conversation_id, actor="x"),
        chat_env.people.return_to_ai(other, conversation_id, actor="x"),
        chat_env.people.send_as_staff(other, conversation_id, "halo", actor="x"),
        chat_env.people.hand_over(other, conversation_id, reason="r", summary="s"),
        chat_env.people.take_over(chat_env.tenant, ConversationId(new_id()), actor="x"),
    ):
        with pytest.raises(ConversationNotFound):
            await act
    assert (await chat_env.conversation())["owner"] == "ai"


async def test_watchers_are_told_after_the_commit(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    conversation_id = await chat_env.conversation_id()
    topic = f"conversation:{chat_env.tenant}:{conversation_id}"
    async with chat_env.cache.subscribe(topic) as messages:
        await chat_env.people.take_over(chat_env.tenant, conversation_id, actor="rina")
        assert await anext(messages) == b'{"type":"changed"}'
        await chat_env.hears("lagi", chat=CUSTOMER)
        assert await anext(messages) == b'{"type":"changed"}'
