"""The conversation and message queries of the console and REST."""

import time

import pytest

from commerce_agent.application.queries.conversation_queries import (
    ReplyNotFound,
)
from commerce_agent.domain.entities.conversation import ConversationNotFound
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.ids import ReplyId
from commerce_agent.infrastructure.persistence.conversations.queries import (
    SqlConversationQueries,
)
from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.commerce.chat import ChatEnv


@pytest.fixture
def queries(chat_env: ChatEnv) -> SqlConversationQueries:
    return SqlConversationQueries(chat_env.work.database)


async def test_a_conversation_with_all_that_a_list_shows(
    chat_env: ChatEnv, queries: SqlConversationQueries
) -> None:
    await chat_env.hears("halo")
    await chat_env.db.execute("UPDATE customers SET name = 'Ani'")
    row = await queries.get(chat_env.tenant, await chat_env.conversation_id())

    assert (row.customer_name, row.customer_phone) == ("Ani", "+6281230000001")
    assert (row.owner, row.unanswered) == (Owner.AI, 1)
    assert (row.last_by, row.last_text) == ("customer", "halo")
    await chat_env.drain()
    row = await queries.get(chat_env.tenant, row.id)
    assert (row.unanswered, row.last_by, row.last_text) == (0, "ai", "Jawaban untuk: halo")


async def test_pages_go_through_all_conversations_the_latest_first(
    chat_env: ChatEnv, queries: SqlConversationQueries
) -> None:
    chats = [f"62812300000{number:02}@c.us" for number in range(5)]
    for chat in chats:
        await chat_env.hears("halo", chat=chat)
    found: list[str] = []
    cursor = None
    while True:
        page = await queries.list(chat_env.tenant, limit=2, cursor=cursor)
        found += [row.address for row in page.data]
        cursor = page.next_cursor
        if cursor is None:
            break

    assert sorted(found) == chats
    latest = [row.last_message_at for row in (await queries.list(chat_env.tenant, limit=200)).data]
    assert latest == sorted(latest, key=lambda at: at.timestamp() if at else 0, reverse=True)


async def test_the_thread_shows_both_sides_with_their_states(
    chat_env: ChatEnv, queries: SqlConversationQueries
) -> None:
    await chat_env.hears("halo")
    await chat_env.drain()
    await chat_env.db.execute("UPDATE sends SET state = 'sent', native_id = '3EB0OURS', ack = 3")
    conversation_id = await chat_env.conversation_id()
    await chat_env.people.send_as_staff(chat_env.tenant, conversation_id, "Ada lagi?", actor="rina")
    await chat_env.hears("tidak")

    page = await queries.messages(chat_env.tenant, conversation_id)
    shown = [(row.direction, row.by, row.text, row.state, row.ack) for row in page.data]
    assert shown == [
        ("in", "customer", "tidak", "waiting", None),
        ("out", "staff", "Ada lagi?", "pending", None),
        ("out", "ai", "Jawaban untuk: halo", "sent", 3),
        ("in", "customer", "halo", "ai", None),
    ]
    assert page.data[1].author == "rina"
    assert page.data[2].reply_id == page.data[3].reply_id


async def test_messages_of_one_second_are_ordered_by_arrival(
    chat_env: ChatEnv, queries: SqlConversationQueries
) -> None:
    second = float(int(time.time()))
    await chat_env.deliver(chat_env.hooks.message("satu", at=second))
    await chat_env.deliver(chat_env.hooks.message("dua", at=second))
    first = await chat_env.claim("inbox.waha")
    last = await chat_env.claim("inbox.waha")
    assert [await chat_env.do(claim) for claim in (last, first)] == ["done", "done"]
    page = await queries.messages(chat_env.tenant, await chat_env.conversation_id())
    assert [message.text for message in page.data] == ["dua", "satu"]


async def test_the_thread_in_pages_misses_and_repeats_nothing(
    chat_env: ChatEnv, queries: SqlConversationQueries
) -> None:
    texts = [f"pesan {number}" for number in range(7)]
    await chat_env.hears(*texts)
    conversation_id = await chat_env.conversation_id()
    found: list[str | None] = []
    cursor = None
    while True:
        page = await queries.messages(chat_env.tenant, conversation_id, limit=3, cursor=cursor)
        found += [row.text for row in page.data]
        cursor = page.next_cursor
        if cursor is None:
            break
    assert sorted(text for text in found if text) == texts


async def test_why_returns_the_turn_and_steps_of_a_reply(
    chat_env: ChatEnv, queries: SqlConversationQueries
) -> None:
    await chat_env.hears("halo")
    await chat_env.drain()
    reply_id = ReplyId(await chat_env.db.fetchval("SELECT reply_id FROM sends"))  # type: ignore[arg-type]
    turn = await queries.get_turn(chat_env.tenant, reply_id)

    assert (turn.outcome, turn.model, turn.prompt_version) == ("replied", "scripted", "test-1")
    assert [(step.kind, step.name) for step in turn.steps] == [
        ("read", None),
        ("model", "scripted"),
    ]
    assert turn.steps[0].body["text"] == "halo"
    with pytest.raises(ReplyNotFound):
        await queries.get_turn(chat_env.tenant, ReplyId(new_id()))


async def test_another_tenant_sees_nothing(
    chat_env: ChatEnv, queries: SqlConversationQueries
) -> None:
    await chat_env.hears("halo")
    await chat_env.drain()
    other = await rows.a_tenant(chat_env.db)
    conversation_id = await chat_env.conversation_id()
    reply_id = ReplyId(await chat_env.db.fetchval("SELECT reply_id FROM sends"))  # type: ignore[arg-type]

    assert (await queries.list(other)).data == ()
    with pytest.raises(ConversationNotFound):
        await queries.get(other, conversation_id)
    with pytest.raises(ConversationNotFound):
        await queries.messages(other, conversation_id)
    with pytest.raises(ReplyNotFound):
        await queries.get_turn(other, reply_id)
