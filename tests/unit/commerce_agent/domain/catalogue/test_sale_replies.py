"""What the reply check lets the agent say about a sale."""

import pytest

from commerce_agent.domain.services.reply_check.check import check_reply
from commerce_agent.domain.value_objects.replies import ProductFact, TurnFacts

ON_SALE = TurnFacts(
    products=(
        ProductFact("Kaos Polos", "", 80_000, 5, saving=20_000),
        ProductFact("Topi Rimba", "", 45_000, 5),
    )
)
ENDED = TurnFacts(products=(ProductFact("Kaos Polos", "", 100_000, 5),))


@pytest.mark.parametrize(
    "reply",
    [
        "Kaos Polos dari Rp100.000 jadi Rp80.000 sampai 31 Desember.",
        "Dari Rp100.000 jadi Rp80.000 sampai 31 Desember",
        "Lagi promo dari Rp100.000 jadi Rp80.000 sampai 31 Desember 2026, Kak.",
        "Kaos Polos harga promo Rp80.000 (normal Rp100.000), hemat Rp20.000.",
        "Kaos Polos diskon 20% jadi Rp80.000.",
        "Ada potongan Rp20.000 untuk Kaos Polos, jadi Rp80.000.",
        "2 Kaos Polos jadi Rp160.000.",
        "Kaos Polos is on sale for Rp80.000 until 31 December, down from Rp100.000.",
    ],
)
def test_a_true_sentence_passes_only_while_the_sale_runs(reply):
    assert check_reply(reply, ON_SALE) == []
    assert check_reply(reply, ENDED)


@pytest.mark.parametrize(
    "reply",
    [
        "Kaos Polos dari Rp120.000 jadi Rp80.000.",
        "Kaos Polos promo Rp70.000.",
        "Kaos Polos diskon 30%.",
        "Topi Rimba diskon 20%.",
        "Topi Rimba promo Rp80.000.",
        "Ongkirnya Rp20.000.",
    ],
)
def test_a_sale_supports_no_other_figure(reply):
    assert check_reply(reply, ON_SALE)
