"""Recognising a request to cancel an order."""

import pytest

from commerce_agent.domain.services.intents.cancellation import (
    accepts_cancelling,
    asks_to_cancel,
    empties_basket,
)
from commerce_agent.domain.services.intents.order_confirmation import requests_cancellation


@pytest.mark.parametrize(
    "text",
    ["bisa tolong dibatalkan?", "can you cancel my order?", "kalau gitu batal aja", "gajadi kak",
     "ga jadi deh batalin aja", "kok lama, batalin aja", "I don’t want it, cancel it",
     "salah pesan\nbatalkan ya", "ga jadi, batalin aja ya",
     "batalin ya, kalau bisa sekarang aja", "belum bayar kok, batalin", "iya boleh dibatalin"],
)  # fmt: skip
def test_a_request_cancels(text):
    assert requests_cancellation(text)


@pytest.mark.parametrize(
    "text",
    ["aduh salah pesan", "bisa dibatalkan?", "kalau batal gimana", "kok dibatalin", "ga jadi batal",
     "tidak usah dibatalkan", "gak mau batal", "no need to cancel", "can I cancel later",
     "what is your cancellation policy", "I might cancel", "why was it cancelled?", "iya tolong",
     "I didn't ask to cancel", "boleh cancel ga nanti", "I'll cancel if it's late",
     "ga jadi dikirim, saya ambil"],
)  # fmt: skip
def test_question_or_denial_does_not_cancel(text):
    assert not requests_cancellation(text)
    assert not empties_basket(text)


@pytest.mark.parametrize(
    "text", ["kosongkan keranjangnya", "hapus semua", "ga usah deh", "clear my cart", "start over"]
)
def test_a_basket_is_dropped_in_more_words(text):
    assert empties_basket(text)
    assert not requests_cancellation(text)


@pytest.mark.parametrize(
    ("message", "asks"),
    [
        ("Tidak apa-apa, Kak. Mau saya batalkan saja?", True),
        ("Apakah Kakak ingin membatalkan pesanan *KB-2612-0001*?", True),
        ("Kalau salah pesan, mau saya batalkan kak", True),
        ("Pesanannya tidak jadi, Kak? 🙏", True),
        ("No problem. Would you like me to cancel it?", True),
        ("Do you want to cancel the order? It is not paid yet.", True),
        ("Mau dibatalkan atau dilanjutkan?", False),
        ("Jadi tidak usah dibatalkan ya?", False),
        ("Bisa dibatalkan, Kak. Mau saya sambungkan ke tim kami?", False),
        ("Mau dibatalkan? Atau mau tambah donat?", False),
        ("Pesanan yang belum dibayar bisa dibatalkan.", False),
        ("Why do you want to cancel?", False),
        ("Mau dibatalkan?\n\n🧾 *Ringkasan pesanan*\nBalas *YA*", False),
    ],
)
def test_only_the_last_question_counts(message, asks):
    assert asks_to_cancel(message) is asks


@pytest.mark.parametrize(
    "text",
    ["iya", "iya tolong", "boleh kak", "yes please", "iya, maaf ya kak", "ya, salah pesan soalnya",
     "yes, sorry about that", "please do", "👍", "ok go ahead", "iya kak uangnya kepake"],
)  # fmt: skip
def test_a_yes_accepts(text):
    assert accepts_cancelling(text)


@pytest.mark.parametrize(
    "text",
    ["jangan", "no", "oke lanjut aja", "jadi kak", "ya nanti dulu", "iya tapi bentar", "makasih",
     "ya pesan", "oke saya bayar", "yes keep it", "ok?", "ya udah tetap aja", "ya, ganti donat"],
)  # fmt: skip
def test_other_answers_do_not_accept_the_cancellation(text):
    assert not accepts_cancelling(text)
