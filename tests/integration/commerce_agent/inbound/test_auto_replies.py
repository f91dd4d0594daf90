"""WhatsApp Business' greeting and away message do not pause the AI; a person's typing does."""

import time

import pytest

from tests.integration.commerce_agent.conversations.conftest import Desk

GREETING = "Terima kasih sudah menghubungi Toko Kopi. Silakan tulis pesanan Anda."
AWAY = "We are closed right now and will reply as soon as possible."
CHATS = [f"628123000000{number}@c.us" for number in (1, 2, 3)]


@pytest.fixture
def start() -> int:
    return int(time.time()) - 300


async def _store(desk: Desk, *webhooks) -> None:
    for webhook in webhooks:
        await desk.deliver(webhook)
        assert await desk.do(await desk.claim("inbox.waha")) == "done"


async def _owners(desk: Desk, chats=CHATS[:1]) -> list[str]:
    return [(await desk.conversation(chat))["owner"] for chat in chats]


@pytest.mark.parametrize("delay", [0, 3])
@pytest.mark.parametrize("order", ["qga", "gqa", "gaq"])
async def test_the_customer_is_answered_in_any_order_of_arrival(
    desk: Desk, start, order, delay
) -> None:
    webhooks = {
        "q": desk.hooks.message("jual apa?", at=start),
        "g": desk.hooks.own(GREETING, at=start + delay),
        "a": desk.hooks.own(AWAY, at=start + delay),
    }
    await _store(desk, *(webhooks[letter] for letter in order))
    await desk.drain()

    assert await _owners(desk) == ["ai"]
    assert await desk.bubbles() == ["Jawaban untuk: jual apa?"]
    assert await desk.count("messages", "content ? 'automatic'") == 2


async def test_an_early_away_message_gives_back_what_it_seemed_to_answer(desk: Desk, start) -> None:
    await _store(
        desk,
        desk.hooks.message("halo", at=start - 30),
        desk.hooks.own(AWAY, at=start + 1),
        desk.hooks.message("buka?", at=start),
    )
    await desk.drain()

    assert await desk.answered() == {"halo": "ai", "buka?": "ai"}


async def test_a_known_greeting_is_recognised_however_late(desk: Desk, start) -> None:
    for chat, delay in zip(CHATS, (1, 200), strict=False):
        await _store(
            desk,
            desk.hooks.message("halo", chat=chat, at=start),
            desk.hooks.own(GREETING, chat=chat, at=start + delay),
        )

    assert await _owners(desk, CHATS[:2]) == ["ai", "ai"]


@pytest.mark.parametrize(
    ("text", "delay", "owners"),
    [(GREETING, 30, ["paused", "paused", "ai"]), ("Selamat datang!", 1, ["paused", "ai", "ai"])],
)
async def test_a_slow_or_short_greeting_is_recognised_by_its_repetition(
    desk: Desk, start, text, delay, owners
) -> None:
    for chat in CHATS:
        await _store(
            desk,
            desk.hooks.message("halo", chat=chat, at=start),
            desk.hooks.own(text, chat=chat, at=start + delay),
        )

    assert await _owners(desk, CHATS) == owners


@pytest.mark.parametrize(
    ("text", "delay", "options"),
    [("ada kak", 1, {}), (AWAY, 8, {}), (AWAY, 1, {"reply_to": "3EB0Q"})],
    ids=["short", "typed in time", "quoting"],
)
async def test_a_person_pauses_the_ai_after_a_greeting(
    desk: Desk, start, text, delay, options
) -> None:
    await _store(
        desk,
        desk.hooks.message("halo", at=start),
        desk.hooks.own(GREETING, at=start),
        desk.hooks.own(text, at=start + delay, **options),
        desk.hooks.message("berapa?", at=start + delay),
    )
    await desk.drain()

    assert await _owners(desk) == ["paused"]
    assert await desk.bubbles() == []


async def test_a_person_in_the_chat_may_send_just_as_the_customer_does(desk: Desk, start) -> None:
    await _store(
        desk,
        desk.hooks.own("sebentar", at=start - 60),
        desk.hooks.message("ada?", at=start),
        desk.hooks.own("Stoknya masih ada lima, mau ambil berapa kak?", at=start + 1),
    )

    assert await desk.answered() == {"ada?": "person"}


async def test_an_early_away_message_does_not_end_a_persons_pause(desk: Desk, start) -> None:
    await _store(
        desk,
        desk.hooks.own("sebentar", at=start - 3600),
        desk.hooks.own(AWAY, at=start + 1),
        desk.hooks.message("ada?", at=start),
    )

    assert await _owners(desk) == ["paused"]
    assert await desk.answered() == {"ada?": None}
