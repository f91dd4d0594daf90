"""Safety questions and price wishes are recognised in customers' words."""

import pytest

from commerce_agent.domain.services.intents.safety import is_safety_question
from commerce_agent.domain.services.search.preferences import MAX_PRICE, parse_preferences


@pytest.mark.parametrize(
    "text",
    [
        "saya alergi telur, tiramisunya aman?",
        "anakku alergi susu sapi boleh makan donatnya ga",
        "browniesnya mengandung kacang ga ya kak",
        "browniesnya ada kacangnya?",
        "lagi hamil 3 bulan, cold brew aman kan",
        "serum ini aman untuk ibu menyusui?",
        "aman buat anak 2 tahun?",
        "ada efek sampingnya?",
        "Does the carrot cake contain nuts",
        "is it gluten-free?",
        "I'm diabetic, can I drink this?",
    ],
)
def test_safety_questions(text):
    assert is_safety_question(text)


@pytest.mark.parametrize(
    "text",
    [
        "bayar lewat link ini aman?",
        "packingnya aman ga kak",
        "boleh lihat baju hamil?",
        "ada obat alergi?",
        "saya ga ada alergi kok, ada rekomendasi?",
        "es kopi susu 2 bisa?",
        "ada kacang mete?",
        "catatan: tanpa kacang ya",
    ],
)
def test_other_messages_are_no_safety_questions(text):
    assert not is_safety_question(text)


def test_an_allergy_named_earlier_still_counts():
    assert is_safety_question("kalau donat aman?", earlier="saya alergi telur")


@pytest.mark.parametrize(
    ("query", "words", "order", "low", "high"),
    [
        ("kopi yang paling murah", "kopi yang", "cheapest", 0, MAX_PRICE),
        ("best-selling cake", "cake", "best_selling", 0, MAX_PRICE),
        ("roti terlaris di bawah 30rb", "roti", "best_selling", 0, 29_999),
        ("under Rp30.000", "", None, 0, 29_999),
        ("kue dibawah 30", "kue", None, 0, 29_999),
        ("hampers budget 1,5 juta", "hampers", None, 0, 1_500_000),
        ("kopi 25k ke bawah", "kopi", None, 0, 25_000),
        ("tidak lebih dari lima puluh ribu", "", None, 0, 50_000),
        ("teh 20-30rb", "teh", None, 20_000, 30_000),
        ("between 20k and 30k", "", None, 20_000, 30_000),
        ("di atas 20rb di bawah 40rb", "", None, 20_001, 39_999),
        ("ketel di bawah 600 ml", "ketel di bawah 600 ml", None, 0, MAX_PRICE),
        ("dripper v60", "dripper v60", None, 0, MAX_PRICE),
    ],
)
def test_price_and_order(query, words, order, low, high):
    wanted = parse_preferences(query, "IDR")
    assert (" ".join(wanted.words.split()), wanted.order) == (words, order)
    assert (wanted.min_price, wanted.max_price) == (low, high)


def test_prices_are_in_the_shops_minor_units():
    assert parse_preferences("mugs under $12.50", "USD").max_price == 1249
