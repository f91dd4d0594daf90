"""A customer's edits: of answered messages, of keywords, and those that cannot be read."""

import json
import time
from dataclasses import replace

import pytest

from commerce_agent.domain.services.text.message_text import _LABEL, _QUOTE, without_quote
from shared.channels.choices import Choice, Choices
from tests.support.fakes.waha_webhooks import ENGINES, file, new_native_id

OLD = "Jl. Kenanga 4"
NEW = "Jl. Kenanga 41"


async def store(chat_env, *webhooks):
    for webhook in webhooks:
        await chat_env.deliver(webhook)
        assert await chat_env.do(await chat_env.claim("inbox.waha")) == "done"


async def answer(chat_env):
    await chat_env.drain()
    await chat_env.all_sent()


async def answered_message(chat_env, text=OLD):
    [webhook] = await chat_env.hears(text)
    await answer(chat_env)
    return webhook.native_id


def last_read(chat_env):
    """Return what the agent read last: the text that was replaced, and the new one."""
    [text] = chat_env.agent.seen[-1]
    match = _QUOTE.match(text)
    return _LABEL.sub("", match[1]) if match else "", without_quote(text)


async def staff_reply(chat_env, **options):
    chat = await chat_env.conversation_id()
    await chat_env.people.send_as_staff(chat_env.tenant, chat, "Siap", actor="Dewi", **options)


async def has_stopped(chat_env):
    return await chat_env.db.fetchval("SELECT opted_out FROM customers")


@pytest.mark.parametrize("engine", ENGINES)
async def test_each_edit_of_an_answered_message_quotes_the_text_before_it(chat_env, engine):
    hooks = replace(chat_env.hooks, engine=engine)
    native_id = await answered_message(chat_env)
    unread = (await chat_env.conversation())["unread"]

    await store(chat_env, hooks.edited(native_id, NEW))
    assert (await chat_env.conversation())["unread"] == unread + 1
    await answer(chat_env)
    assert last_read(chat_env) == (OLD, NEW)
    assert "edited" in chat_env.agent.seen[-1][0]
    assert await chat_env.answered() == {OLD: "ai", NEW: "ai"}

    await store(chat_env, hooks.edited(native_id, OLD))
    await answer(chat_env)
    assert last_read(chat_env) == (NEW, OLD)
    assert await chat_env.count("domain_events", "name = 'conversation.message_changed'") == 2
    assert await chat_env.count("domain_events", "name = 'conversation.message_received'") == 3


@pytest.mark.parametrize(
    ("engine", "order"),
    [("NOWEB", (0, 1, 2)), ("NOWEB", (2, 0, 1)), ("WEBJS", (0, 2, 1)), ("WEBJS", (2, 1, 0))],
    ids=str,
)
async def test_the_newest_text_wins_and_a_repeated_edit_counts_once(chat_env, engine, order):
    hooks = replace(chat_env.hooks, engine=engine)
    native_id = new_native_id()
    now = time.time()

    def events():
        return [
            hooks.message("satu", native_id=native_id, at=now - 9),
            hooks.edited(native_id, "dua", edit_id="3EB0E1", at=now - 6),
            hooks.edited(native_id, "tiga", edit_id="3EB0E2", at=now - 3),
        ]

    for position in order:
        await store(chat_env, events()[position])
        await answer(chat_env)
    turns = len(chat_env.agent.seen)
    await store(chat_env, *events())
    await answer(chat_env)

    assert last_read(chat_env)[1] == "tiga"
    assert len(chat_env.agent.seen) == turns == await chat_env.count("messages")


async def test_two_edits_before_the_next_reply_are_one_message(chat_env):
    native_id = await answered_message(chat_env)
    await store(chat_env, *(chat_env.hooks.edited(native_id, text) for text in ("Jl. K", NEW)))
    await answer(chat_env)

    assert last_read(chat_env) == (OLD, NEW)


async def test_an_edit_that_changes_nothing_is_not_answered(chat_env):
    native_id = await answered_message(chat_env)
    await store(chat_env, chat_env.hooks.edited(native_id, OLD))

    assert await chat_env.drain() == []
    assert await chat_env.count("messages") == 1


async def test_an_edited_caption_quotes_its_photo(chat_env):
    photo = chat_env.hooks.message("yang ini 1", media=file())
    await store(chat_env, photo)
    await answer(chat_env)
    await store(chat_env, chat_env.hooks.edited(photo.native_id, "yang ini 2"))
    await answer(chat_env)

    assert last_read(chat_env) == ("yang ini 1", "yang ini 2")
    assert "picture" in chat_env.agent.seen[-1][0]


async def test_deleting_a_message_deletes_its_edits(chat_env):
    native_id = await answered_message(chat_env)
    await store(chat_env, chat_env.hooks.edited(native_id, NEW), chat_env.hooks.revoked(native_id))
    await chat_env.drain()

    assert await chat_env.answered() == {OLD: "ai", NEW: "revoked"}
    assert await chat_env.count("messages", "revoked_at IS NULL") == 0
    assert (await chat_env.conversation())["first_unanswered_at"] is None


async def test_staff_get_an_edit_as_unread_and_their_quote_points_at_the_original(chat_env):
    native_id = await answered_message(chat_env)
    await staff_reply(chat_env)
    await store(chat_env, chat_env.hooks.edited(native_id, NEW, edit_id="3EB0EDIT"))

    chat = await chat_env.conversation()
    assert (chat["unread"], chat["waiting_since"] is not None) == (1, True)
    assert await chat_env.count("queue_messages", "kind = 'conversation.turn'") == 0

    await staff_reply(chat_env, reply_to="3EB0EDIT")
    assert await chat_env.db.fetchval("SELECT max(reply_to) FROM sends") == native_id


async def test_an_edit_of_what_staff_have_read_but_not_answered_is_unread_again(chat_env):
    await answered_message(chat_env, "halo")
    await staff_reply(chat_env)
    [webhook] = await chat_env.hears(OLD)
    await chat_env.db.execute("UPDATE conversations SET unread = 0")
    await store(chat_env, chat_env.hooks.edited(webhook.native_id, NEW))

    assert (await chat_env.conversation())["unread"] == 1
    assert await chat_env.answered() == {"halo": "ai", NEW: None}


@pytest.mark.parametrize("state", ["unknown", "reply_unclaimed", "answered"])
async def test_an_edit_to_stop_stops(chat_env, state):
    message = chat_env.hooks.message("halo")
    if state != "unknown":
        await store(chat_env, message)
    if state in ("reply_unclaimed", "answered"):
        await chat_env.drain()
    if state == "answered":
        await chat_env.all_sent()
    turns = len(chat_env.agent.seen)

    for _ in range(2):
        await store(chat_env, chat_env.hooks.edited(message.native_id, "STOP", edit_id="3EB0E"))
    await chat_env.drain()

    assert await has_stopped(chat_env)
    assert len(await chat_env.bubbles("notice")) == 1
    assert len(chat_env.agent.seen) == turns
    assert (await chat_env.conversation())["first_unanswered_at"] is None


async def test_a_number_picks_a_choice_neither_by_an_edit_nor_after_one(chat_env):
    native_id = await answered_message(chat_env)
    choices = Choices((Choice("confirm", "Ya"),)).to_json()
    await chat_env.db.execute("UPDATE sends SET choices = $1::text::jsonb", json.dumps(choices))
    [typed] = await chat_env.hears("1")
    assert await chat_env.count("messages", "content ? 'row_id'") == 1

    await store(chat_env, chat_env.hooks.edited(typed.native_id, "tidak jadi"))
    await store(chat_env, chat_env.hooks.edited(native_id, "1"))

    assert await chat_env.answered() == {OLD: "ai", "tidak jadi": None, "1": None}
    assert await chat_env.count("messages", "content ? 'row_id'") == 0


@pytest.mark.parametrize("shape", ["message.any", "empty", "unknown_target"])
async def test_an_unreadable_edit_blanks_nothing_and_needs_a_person(chat_env, shape):
    hooks = chat_env.hooks
    native_id = await answered_message(chat_env)

    def edit():
        if shape == "empty":
            return hooks.edited(native_id, "", edit_id="3EB0E")
        if shape == "unknown_target":
            return hooks.encrypted_edit("3EB0NEVER", edit_id="3EB0E")
        return hooks.encrypted_edit(native_id, event=shape, edit_id="3EB0E")

    await store(chat_env, edit(), edit())

    rows = await chat_env.db.fetch("SELECT content_type, body FROM messages ORDER BY received_at")
    assert [tuple(row) for row in rows] == [("text", OLD), ("unknown", None)]
    assert (await chat_env.conversation())["attention"] == ["unreadable"]


@pytest.mark.parametrize("step", [1, -1], ids=["encrypted first", "readable first"])
async def test_an_edit_that_comes_encrypted_and_readable_counts_once(chat_env, step):
    [message] = await chat_env.hears(OLD)
    await answer(chat_env)
    encrypted = chat_env.hooks.encrypted_edit(message.native_id, edit_id="3EB0E")
    readable = chat_env.hooks.edited(message.native_id, NEW, edit_id="3EB0E")

    await store(chat_env, *[encrypted, readable][::step])
    await answer(chat_env)

    assert (await chat_env.answered())[NEW] == "ai"
    assert await chat_env.count("messages", "content_type = 'unknown'") == 0
    assert not (await chat_env.conversation())["attention"]


async def test_an_unreadable_edit_on_the_shops_phone_changes_nothing(chat_env):
    await store(chat_env, chat_env.hooks.own("dari HP", native_id="3EB0PHONE"))
    await store(chat_env, chat_env.hooks.encrypted_edit("3EB0PHONE", from_me=True))

    assert await chat_env.db.fetchval("SELECT array_agg(body) FROM messages") == ["dari HP"]
    assert not (await chat_env.conversation())["attention"]
