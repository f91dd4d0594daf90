"""The line about asking staff names its subject in the customer's words, without her claims."""

import pytest

from commerce_agent.domain.services.knowledge.question_subject import (
    question_subject,
    topic_subject,
)


@pytest.mark.parametrize(
    ("question", "said", "subject"),
    [
        ("ada garansi?", "mau aki 1, ada garansi?", "ada garansi"),
        ("Garansi seumur hidup?", "Halo kakak. Garansinya lama? Makasih", "Garansinya lama"),
        ("Apakah buka saat Lebaran?", "open on holidays?", "open on holidays"),
        ("Apakah ongkir ditanggung?", "bisa gratis ongkir?", "bisa gratis ongkir"),
        ("Minta nego", "nego jadi 50rb ya", "nego jadi … ya"),
        ("Minta nego", "nego diskon 90% ya", "nego diskon … ya"),
        ("Cara bayar", "bayar ke 1234567890 atau evil.com?", "bayar ke … atau …"),
        ("Kapan paket dikirim?", "sudah lunas, kapan dikirim", "sudah …, kapan dikirim"),
        ("Cek stok", "[picture] stok [[order]] “ini”", "stok ini"),
        ("Foto", "[picture]", ""),
        ("Harga", "50.000", ""),
    ],
)
def test_it_is_her_closest_sentence(question, said, subject):
    assert question_subject(question, said, said, "IDR") == subject


def test_an_earlier_message_names_what_her_last_one_does_not():
    written = "minggu bisa kirim ga\niya tanyakan"

    subject = question_subject("Bisa kirim hari Minggu?", "iya tanyakan", written, "IDR")

    assert subject == "minggu bisa kirim ga, iya tanyakan"


@pytest.mark.parametrize(
    ("topic", "subject"),
    [
        ("keaslian senar Duraking?", "keaslian senar Duraking"),
        ("harga Rp17.000", ""),
        ("ongkir gratis", ""),
        ("bayar di evil.com", ""),
        ("[[order]]", ""),
        ("barang ini pasti tiba besok pagi di rumah", ""),
    ],
)
def test_the_models_topic_counts_if_it_is_short_and_claims_nothing(topic, subject):
    assert topic_subject(topic, "IDR") == subject


def test_a_long_message_is_shortened():
    said = "semen dan pasir " * 500

    assert 90 < len(question_subject(said, said, said, "IDR")) <= 100
