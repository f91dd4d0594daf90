"""WhatsApp Business' greeting and away message do not pause the AI; a person's typing does."""

import time

import pytest

from tests.support.commerce.chat import ChatEnv

GREETING = "Terima kasih sudah menghubungi Toko Kopi. Silakan tulis pesanan Anda."
AWAY = "We are closed right now and will reply as soon as possible."
CHATS = [f"628123000000{number}@c.us" for number in (1, 2, 3)]


@pytest.fixture
def start() -> int:
    return int(time.time()) - 300


async def _store(chat_env: ChatEnv, *webhooks) -> None:
    for webhook in webhooks:
        await chat_env.deliver(webhook)
        assert await chat_env.do(await chat_env.claim("inbox.waha")) == "done"


async def _owners(chat_env: ChatEnv, chats=CHATS[:1]) -> list[str]:
    return [(await chat_env.conversation(chat))["owner"] for chat in chats]


@pytest.mark.parametrize("order", ["qga", "gqa", "gaq"])
async def test_the_customer_is_answered_in_any_order_of_arrival(
    chat_env: ChatEnv, start, order
) -> None:
    webhooks = {
        "q": chat_env.hooks.message("jual apa?", at=start),
        "g": chat_env.hooks.own(GREETING, at=start + 3),
        "a": chat_env.hooks.own(AWAY, at=start + 3),
    }
    await _store(chat_env, *(webhooks[letter] for letter in order))
    await chat_env.drain()

    assert await _owners(chat_env) == ["ai"]
    assert await chat_env.bubbles() == ["Jawaban untuk: jual apa?"]
    assert await chat_env.count("messages", "content ? 'automatic'") == 2


async def test_an_early_away_message_gives_back_what_it_seemed_to_answer(
    chat_env: ChatEnv, start
) -> None:
    await _store(
        chat_env,
        chat_env.hooks.message("halo", at=start - 30),
        chat_env.hooks.own(AWAY, at=start + 1),
        chat_env.hooks.message("buka?", at=start),
    )
    await chat_env.drain()

    assert await chat_env.answered() == {"halo": "ai", "buka?": "ai"}


async def test_a_known_greeting_is_recognised_however_late(chat_env: ChatEnv, start) -> None:
    for chat, delay in zip(CHATS, (1, 200), strict=False):
        await _store(
            chat_env,
            chat_env.hooks.message("halo", chat=chat, at=start),
            chat_env.hooks.own(GREETING, chat=chat, at=start + delay),
        )

    assert await _owners(chat_env, CHATS[:2]) == ["ai", "ai"]


async def test_a_slow_greeting_is_recognised_by_its_repetition(chat_env: ChatEnv, start) -> None:
    for chat in CHATS:
        await _store(
            chat_env,
            chat_env.hooks.message("halo", chat=chat, at=start),
            chat_env.hooks.own(GREETING, chat=chat, at=start + 30),
        )

    assert await _owners(chat_env, CHATS) == ["paused", "paused", "ai"]


@pytest.mark.parametrize(
    ("text", "delay", "options"),
    [("ada kak", 1, {}), (AWAY, 1, {"reply_to": "3EB0Q"})],
    ids=["short", "quoting"],
)
async def test_a_person_pauses_the_ai_after_a_greeting(
    chat_env: ChatEnv, start, text, delay, options
) -> None:
    await _store(
        chat_env,
        chat_env.hooks.message("halo", at=start),
        chat_env.hooks.own(GREETING, at=start),
        chat_env.hooks.own(text, at=start + delay, **options),
        chat_env.hooks.message("berapa?", at=start + delay),
    )
    await chat_env.drain()

    assert await _owners(chat_env) == ["paused"]
    assert await chat_env.bubbles() == []


async def test_a_person_in_the_chat_may_send_just_as_the_customer_does(
    chat_env: ChatEnv, start
) -> None:
    await _store(
        chat_env,
        chat_env.hooks.own("sebentar", at=start - 60),
        chat_env.hooks.message("ada?", at=start),
        chat_env.hooks.own("Stoknya masih ada lima, mau ambil berapa kak?", at=start + 1),
    )

    assert await chat_env.answered() == {"ada?": "person"}


async def test_an_early_away_message_does_not_end_a_persons_pause(chat_env: ChatEnv, start) -> None:
    await _store(
        chat_env,
        chat_env.hooks.own("sebentar", at=start - 3600),
        chat_env.hooks.own(AWAY, at=start + 1),
        chat_env.hooks.message("ada?", at=start),
    )

    assert await _owners(chat_env) == ["paused"]
    assert await chat_env.answered() == {"ada?": None}
