"""With a mode, what the owner does on her phone leaves no false work."""

import time

import pytest
import pytest_asyncio

from shared.channels.waiting_sql import NEEDS_PERSON_SQL
from tests.support.commerce.chat import waha_env as waha_env

GREETING = "Halo!\nSilakan tulis pesanan Anda, kami segera balas."
PHRASE = "Siap kak, ditunggu ya, langsung dibuatkan"


@pytest.fixture
def start():
    return int(time.time()) - 300


@pytest_asyncio.fixture(loop_scope="session")
async def env(chat_env):
    await chat_env.db.execute("UPDATE channels SET ai_mode = 'assist', allows_demo_model = true")
    return chat_env


async def waiting_after(env, *webhooks):
    for webhook in webhooks:
        await env.deliver(webhook)
        assert await env.do(await env.claim("inbox.waha")) == "done"
    return await env.count("conversations", NEEDS_PERSON_SQL)


def thumb(env, native_id, emoji="👍"):
    return env.hooks.reaction(native_id, emoji, from_me=True, target_from_me=False)


@pytest.mark.parametrize(("text", "delay", "waiting"), [(PHRASE, 40, 0), (GREETING, 1, 4)])
async def test_before_she_confirms_only_a_prompt_text_is_automatic(
    env, start, text, delay, waiting
):
    webhooks = []
    for number in range(4):
        chat = f"628123000000{number}@c.us"
        webhooks.append(env.hooks.message("bakso 2", chat=chat, at=start))
        webhooks.append(env.hooks.own(text, chat=chat, at=start + delay))

    assert await waiting_after(env, *webhooks) == waiting


@pytest.mark.quick
@pytest.mark.parametrize(("text", "delay", "waiting"), [(PHRASE, 0, 0), (GREETING, 200, 1)])
async def test_exactly_the_confirmed_texts_are_automatic(env, start, text, delay, waiting):
    typed = GREETING.replace("\n", " ")
    await env.db.execute("UPDATE channels SET greeting_text = $1, away_text = ''", typed)
    question = env.hooks.message("bakso 2", at=start)

    assert await waiting_after(env, question, env.hooks.own(text, at=start + delay)) == waiting


async def test_what_she_answers_on_her_phone_is_read(env, start):
    async def unread_after(*webhooks):
        await waiting_after(env, *webhooks)
        return await env.db.fetchval("SELECT sum(unread) FROM conversations")

    await env.db.execute("UPDATE channels SET greeting_text = $1, away_text = ''", GREETING)
    question = env.hooks.message("bakso 2", at=start)
    later = env.hooks.message("tambah es ya", native_id="LATER", at=start + 60)

    assert await unread_after(question, env.hooks.own(GREETING, at=start + 1), later) == 2
    assert await unread_after(env.hooks.own(PHRASE, at=start + 40)) == 1
    assert await unread_after(thumb(env, "LATER")) == 0
    again = env.hooks.message("jadi berapa?", at=start + 100)
    assert await unread_after(again, env.hooks.own("30rb", at=start + 140)) == 0


async def test_her_reaction_answers_up_to_its_message(env, start):
    first = env.hooks.message("otw bu", native_id="FIRST", at=start)
    second = env.hooks.message("tambah es ya", native_id="SECOND", at=start + 5)

    assert await waiting_after(env, first, second, thumb(env, "FIRST")) == 1
    assert await env.answered() == {"otw bu": "person", "tambah es ya": None}
    assert await waiting_after(env, thumb(env, "SECOND", "")) == 1
    assert await waiting_after(env, thumb(env, "SECOND")) == 0


async def test_a_reaction_may_arrive_before_its_message(env):
    message = env.hooks.message("otw bu", native_id="FIRST")

    assert await waiting_after(env, thumb(env, "FIRST"), message) == 0


async def test_her_reaction_takes_no_message_from_the_ai(env):
    await env.db.execute("UPDATE channels SET ai_mode = 'answer'")
    await waiting_after(env, env.hooks.message("ya", native_id="YES"), thumb(env, "YES"))
    await env.drain()

    assert await env.answered() == {"ya": "ai"}


@pytest.mark.parametrize(("mode", "is_online"), [("assist", False), (None, True)])
async def test_the_check_keeps_noweb_offline_once_a_mode_is_chosen(waha_env, mode, is_online):
    env = waha_env.chat_env
    session = waha_env.waha.sessions["default"]
    session.config = {"noweb": {"markOnline": True, "store": {"enabled": True}}}
    await env.db.execute("UPDATE channels SET ai_mode = $1", mode)

    await env.enqueue("session.check", str(env.channel))
    await env.drain()

    assert session.config == {"noweb": {"markOnline": is_online, "store": {"enabled": True}}}


@pytest.mark.parametrize(("line", "waiting"), [("Sudah dikirim ya", 0), ("Jadi 40 box?", 1)])
async def test_without_a_model_thanks_wait_only_if_they_may_be_a_yes(env, start, line, waiting):
    thanks = env.hooks.message("ok makasih bu", at=start + 30)

    assert await waiting_after(env, env.hooks.own(line, at=start), thanks) == waiting
