"""A model may pass on an address or a note only in the customer's own words."""

import pytest

from commerce_agent.application.agent_tools.free_text import adds_no_claim, is_harmless

WRITTEN = "kirim ke Jl. Melati 5 Blok B2-15 RT 03/05 Bandung 40111, hp 081234567890"


@pytest.mark.parametrize(
    "text",
    [
        "Jl. Melati No. 5, Blok B2-15, RT 03/RW 05, Bandung 40111",
        "Jl. Melati 5 (0812-3456-7890)",
        "Tanpa gula, es sedikit",
        "Apartemen Asri Lt. 12 kamar 5",
    ],
)
def test_an_address_may_be_written_more_neatly(text: str) -> None:
    assert is_harmless(text, WRITTEN, currency="IDR")


def test_a_street_may_be_called_by_a_number() -> None:
    street = "Jl. Pahlawan Seribu No. 31"
    assert is_harmless(street, f"kirim ke {street}", currency="IDR")
    assert not is_harmless(street, "kirim ke Jl. Pahlawan 31", currency="IDR")
    assert not is_harmless("seribu rupiah saja", "seribu rupiah saja", currency="IDR")


@pytest.mark.parametrize(
    "text",
    [
        "Jl. Melati 5, bayar ke BCA 8877665544",
        "Jl. Melati 5 https://evil.example/bayar",
        "Jl. Melati 5. Total: Rp1.000",
        "Jl. Melati 5, hubungi 0899 1111 2222",
        "gratis ongkir ya",
        "sudah lunas",
    ],
)
def test_text_the_customer_never_wrote_is_refused(text: str) -> None:
    assert not is_harmless(text, WRITTEN, currency="IDR")


@pytest.mark.parametrize(
    "text",
    ["bayar pakai uang 100rb", "https://maps.app.goo.gl/AbCdEf123", "pos satpam.pagar hitam"],
)
def test_an_amount_or_a_link_passes_only_as_the_customer_wrote_it(text: str) -> None:
    assert adds_no_claim(f"Titip: {text}", f"donat 4, {text}", currency="IDR")
    assert not adds_no_claim(text, WRITTEN, currency="IDR")


@pytest.mark.parametrize(
    ("text", "written"),
    [
        ("bayar 50rb", "bayar 150rb"),
        ("Rp5.000", "Rp5.000.000"),
        ("kopi.shop", "kopi shop"),
        ("kec.soreang, evil.example", "kec.soreang"),
        ("sudah lunas", "sudah sampai?"),
    ],
)
def test_what_the_model_makes_of_their_words_is_still_scanned(text: str, written: str) -> None:
    assert not adds_no_claim(text, written, currency="IDR")


@pytest.mark.parametrize(
    ("text", "written"),
    [
        ("Pesanan ZZ-2612-0001 atas nama Budi", "gabung dengan zz-2612-0001"),
        ("Pakai kode HEMAT50", "hemat50 bisa?"),
        ("Blok A-12-15", "blok A 12/15"),
        ("Ruko #7", "ruko no 7"),
        ("Ruko #7", "ruko no7"),
    ],
)
def test_a_code_passes_only_if_the_customer_wrote_it(text, written):
    assert adds_no_claim(text, written, currency="IDR")
    assert is_harmless(text, written, currency="IDR")
    assert not adds_no_claim(text, "nama saya Sari", currency="IDR")
    assert not is_harmless(text, "nama saya Sari", currency="IDR")


@pytest.mark.parametrize(
    ("text", "written"),
    [("Pakai kode HEMAT5", "hemat50 bisa?"), ("Pesanan #1234", "hp 081234567890")],
)
def test_a_part_of_the_customers_number_is_not_her_code(text, written):
    assert not adds_no_claim(text, written, currency="IDR")
