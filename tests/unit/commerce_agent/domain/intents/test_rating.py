"""Reading the answer to a rating question."""

import pytest

from commerce_agent.domain.services.intents.rating import Rating, parse_rating

RATINGS = {
    "5": Rating(5),
    " *4*. ": Rating(4),
    "5️⃣": Rating(5),
    "lima kak, makasih 🙏": Rating(5),
    "5 enak banget!": Rating(5),
    "Bintang 3": Rating(3),
    "aku kasih 5 bintang": Rating(5),
    "4 out of 5": Rating(4),
    "⭐️⭐️⭐️": Rating(3),
    "⭐ 4": Rating(4),
    "2/5 kopinya dingin": Rating(2, "kopinya dingin"),
    "1, lama sekali": Rating(1, "lama sekali"),
}
OTHERS = [
    None, "", "ya", "oke", "0", "6", "10", "45", "4.5", "4,5", "4/10", "2 croissant", "2 lagi",
    "1. latte 2. donat", "1, 2 dan 3", "satu lagi dong", "pesan 2", "2x", "3 aja", "⭐⭐⭐⭐⭐⭐",
]  # fmt: skip


@pytest.mark.parametrize("text", RATINGS)
def test_a_rating_is_read(text):
    assert parse_rating(text) == RATINGS[text]


@pytest.mark.parametrize("text", OTHERS)
def test_quantities_confirmations_and_other_scales_are_no_rating(text):
    assert parse_rating(text) is None
