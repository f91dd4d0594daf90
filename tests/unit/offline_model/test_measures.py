"""The offline model sells the weight that was asked for, or asks."""

import pytest

from ai_platform.scenarios.shops import ShopSpec
from tests.unit.offline_model.counter import Counter

PRODUCTS = [
    {"name": "Granola", "sku": "GRN", "price": 120_000, "unit": "kg", "order_steps": 20},
    {"name": "Croissant Mentega", "sku": "CRM", "price": 24_000},
    {"name": "Arabika Puntang 200 g", "sku": "PUN", "price": 90_000},
]


@pytest.fixture
def counter():
    return Counter(ShopSpec.model_validate({"name": "Kedai", "products": PRODUCTS}))


@pytest.mark.parametrize(
    ("text", "kilos"),
    [
        ("mau granola dua ons", 0.2),
        ("mau granola 2,5 ons", 0.25),
        ("mau granola satu setengah ons", 0.15),
        ("granola .5 kg", 0.5),
        ("granola sekilo setengah", 1.5),
        ("granola 2 kilo setengah", 2.5),
        ("I'd like a kilo of granola", 1),
        ("I'd like half a kilo of granola", 0.5),
        ("I'd like a quarter of a kilo of granola", 0.25),
        ("mau granola 2 1/2 kg", 2.5),
        ("mau granola 1.250 kg", 1.25),
    ],
)
async def test_a_weight_is_sold_as_it_was_said(counter, text, kilos):
    await counter.say(text)

    assert counter.baskets == [{"GRN": kilos}]


@pytest.mark.parametrize(
    "text",
    [
        "mau granola dua ratus gram",
        "mau granola dua ratus lima puluh gram",
        "mau granola seratus gram",
        "granola 2 kilo seperempat",
        "granola 1 kg 200 gram",
        "granola satu koma lima kilo",
        "mau granola tiga perempat kilo",
        "I'd like three quarters of a kilo of granola",
        "I'd like a kilo and a half of granola",
        "mau croissant mentega setengah kilo",
        "mau arabika puntang 1 kg",
        "mau granola satu setengah",
        "mau granola 500",
        "mau granola 1,5",
        "mau granola 1/4",
        "mau croissant mentega setengah",
        "mau croissant mentega 2,5",
        "mau croissant mentega 2-3",
        "mau croissant mentega satu setengah lusin",
        "I'd like half a croissant mentega",
        "I'd like a dozen and a half croissant mentega",
        "I'd like thirteen croissant mentega",
        "I'd like twenty five croissant mentega",
        "I'd like 2 or 3 croissant mentega",
    ],
)
async def test_a_quantity_that_it_cannot_read_or_sell_is_asked_about(counter, text):
    reply = await counter.say(text)

    assert counter.baskets == []
    assert "?" in reply


async def test_an_unanswered_question_about_a_weight_is_reported(counter):
    await counter.say("mau granola 130 gram dan 2 croissant mentega")

    assert "Granola belum saya masukkan" in await counter.say("ambil sendiri")


@pytest.mark.parametrize(("answer", "kilos"), [("0,5", 0.5), ("1/4", 0.25), ("2", 2)])
async def test_the_answer_to_how_many_kilos_needs_no_unit(counter, answer, kilos):
    await counter.say("mau granola")

    await counter.say(answer)

    assert counter.baskets == [{"GRN": kilos}]
