"""Recognising messages that only thank or acknowledge."""

import pytest

from commerce_agent.domain.services.intents.thanks import is_courtesy


@pytest.mark.parametrize(
    "text",
    [
        "makasih", "Makasih kak 🙏", "terima kasih banyak ya!", "ok siap", "thank you so much",
        "🙏", "👍👍", "baik kak, terima kasih atas bantuannya", "sip, noted",
    ],
)  # fmt: skip
def test_a_courtesy_asks_for_nothing(text: str) -> None:
    assert is_courtesy(text)


@pytest.mark.parametrize(
    "text",
    [
        None, "", "makasih, tapi masih rusak", "makasih?", "kak", "ya", "terima", "ok berapa",
        "makasih ya 2 lagi", "😡", "thanks for nothing, it broke", "!!!", "kasih tahu dong",
    ],
)  # fmt: skip
def test_message_with_more_than_thanks_is_no_courtesy(text: str | None) -> None:
    assert not is_courtesy(text)
