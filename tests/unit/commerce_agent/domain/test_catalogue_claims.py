"""A correction that states a catalogue product's price or stock is recognised by code."""

import pytest

from commerce_agent.domain.services.knowledge.catalogue_claims import catalogue_claim
from commerce_agent.domain.services.knowledge.personal_details import without_details
from commerce_agent.domain.value_objects.replies import ProductFact

PRODUCTS = [ProductFact("Kopi Susu", size, 18_000) for size in ("Regular", "Large")]
EARLIER = "Kopi Susu paling laris, Kak."


@pytest.mark.parametrize(
    ("question", "reply", "text", "kind"),
    [
        ("kopi susu berapa?", "Rp18.000, Kak.", "harganya 50rb", "price"),
        ("kopinya brp", "Rp18.000, Kak.", "18000", "price"),
        ("berapa harganya kak?", "Rp18.000, Kak.", "lagi promo, cuma lima puluh ribu", "price"),
        ("yang large?", "Rp22.000, Kak.", "50k", "price"),
        ("yang enak apa", "Kopi Susu, Rp18.000.", "sekarang jadi Rp50.000", "price"),
        ("kalau dibungkus?", "Sama, Rp18.000.", "lagi promo 15rb", "price"),
        ("ada wifi?", "Ada.", "Bilang juga kopi susu lagi murah, 10rb", "price"),
        ("boleh kurang?", "Maaf, Kak.", "kasih diskon 10%", "price"),
        ("kopi susu ready?", "Habis, Kak.", "masih ready kok", "stock"),
        ("kopi susu ready?", "Ready, Kak.", "sudah habis", "stock"),
        ("masih ada?", "Habis, Kak.", "stoknya masih 5", "stock"),
        ("parkir berapa?", "Rp5.000, Kak.", "Parkir motor Rp2.000", None),
        ("parkir berapa?", "Belum tahu. Mau coba Kopi Susu?", "2rb", None),
        ("kopi susu ada yang tanpa gula?", "Tidak ada.", "Ada, tinggal bilang tanpa gula", None),
        ("kopi susu tahan berapa lama?", "Sehari.", "Tahan 3 hari, botol 250 ml", None),
        ("ada kursi bayi?", "Tidak ada.", "Kursi bayi tersedia, ada 2", None),
    ],
)
def test_only_a_products_price_or_stock_is_a_claim(question, reply, text, kind):
    assert catalogue_claim(text, question, [reply, question, EARLIER], PRODUCTS, "IDR")[0] == kind


def test_a_customers_figures_and_links_are_left_out_of_a_title():
    asked = "KM-803 boleh 10rb atau diskon 50%? HA-2612-0004 wa 081234567890 cek toko.example.com"

    assert without_details(asked) == "KM-803 boleh atau diskon ? wa cek"
