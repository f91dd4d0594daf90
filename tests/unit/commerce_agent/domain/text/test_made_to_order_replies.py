"""What a reply may say about a variant that has no count."""

import pytest

from commerce_agent.domain.services.reply_check.check import check_reply
from commerce_agent.domain.value_objects.replies import ProductFact, TurnFacts

FACTS = TurnFacts(products=(ProductFact("Kue Lapis", "", 90_000, is_made_to_order=True),))


@pytest.mark.parametrize(
    ("reply", "passes"),
    [
        ("Masih ada kak! Kue Lapis Rp90.000, stoknya selalu ada.", True),
        ("Yes, it's in stock! Kue Lapis, plenty left.", True),
        ("Maaf kak, Kue Lapis sedang habis.", False),
        ("Kue Lapis stoknya tinggal 3.", False),
    ],
)
def test_it_is_available_without_a_count(reply, passes):
    assert (not check_reply(reply, FACTS, currency="IDR")) is passes
