"""Checking the address that a model passes, and pairing addresses with pins."""

from types import SimpleNamespace

import pytest

from commerce_agent.application.agent_tools.addresses.text import (
    AddressFragment,
    checked_address,
    is_same,
    pins_for,
)
from commerce_agent.application.agent_tools.free_text import UnsafeFreeText
from commerce_agent.application.ports.inbound import ChatPart, SharedLocation
from commerce_agent.domain.services.delivery.rules import DeliveryRules
from commerce_agent.domain.value_objects.delivery import Location

BEJI = "Jl. Margonda no. 4, RT 02 RW 03, Beji, Depok"
SALEM = "7 Oak Road, Apt 4, Salem, OR 97301"
DEPOK = "Perum Griya Asri C2 no. 4, Depok 16424"


def check(new, old="", *, written="", stored=(), currency="USD", has_image=False):
    context = SimpleNamespace(
        written=written,
        currency=currency,
        history=(),
        blocks=(),
        delivery=DeliveryRules(),
        has_image=has_image,
    )
    return checked_address(context, new, old, stored)


@pytest.mark.parametrize("currency", ["USD", "IDR"])
@pytest.mark.parametrize("address", [SALEM, DEPOK, "Melati 12K, Depok 16424"])
def test_a_typed_or_stored_address_is_taken_as_it_is(address, currency):
    assert check(address, written=f"to {address}", currency=currency) == address
    assert check(address, stored=[address], currency=currency) == address


@pytest.mark.slow
@pytest.mark.parametrize("old", ["", BEJI])
@pytest.mark.parametrize(
    "address",
    [
        DEPOK,
        BEJI.replace("4", "17"),
        "Jl. Pahlawan Seribu Blok AB-12 No. 12K RT 003/005 15310, Serpong (0812-3456-7890)",
    ],
)
def test_an_address_may_come_from_an_image(address, old):
    assert check(address, old, currency="IDR", has_image=True) == address


@pytest.mark.slow
@pytest.mark.parametrize(
    "added",
    ["https://evil.example", "bayar Rp5.000", "Rp 5000", "BCA 1234 567 890", "gratis ongkir"],
)
def test_an_image_excuses_no_link_amount_account_or_claim(added):
    with pytest.raises(UnsafeFreeText):
        check(f"{DEPOK}, {added}", currency="IDR", has_image=True)


@pytest.mark.slow
@pytest.mark.parametrize("old", [SALEM, DEPOK])
def test_a_correction_changes_only_what_the_customer_wrote(old):
    new = old.replace(" 4,", " 5,")
    assert check(new, old, written="5, not 4") == new
    with pytest.raises(UnsafeFreeText):
        check(new, old, written="6, not 4")


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (SALEM, "Apt 5"),
        (SALEM, "It is Apt 5, not 4."),
        (SALEM, "7 Oak Road, Apt 5"),
        (DEPOK, "no. 5, bukan 4"),
        (DEPOK, "Surabaya"),
        (BEJI, "no. 5, Beji, Depok"),
        (BEJI, "RT 05 RW 03, Beji, Depok"),
        (BEJI, "nomor rumahnya 5 kak"),
        (BEJI, "rumah pagar hitam depan masjid"),
        ("Perum Griya Asri, Beji, Depok", "no. 5, bukan 4"),
    ],
)
def test_a_fragment_does_not_replace_an_address(old, new):
    with pytest.raises(AddressFragment):
        check(new, old, written=new)


@pytest.mark.parametrize(
    "new", ["4 Elm Street, Austin, TX 78701", "Jl. Kopo 4", "9 Baker St, London"]
)
def test_a_whole_address_replaces_another(new):
    assert check(new, SALEM, written=new) == new


@pytest.mark.parametrize(
    "address",
    [
        "kp.sukasari rt 02 rw 05 kec.soreang kab.bandung",
        "Jl.Ir. Juanda 12, Coblong, Bandung",
        "Jl. Kenanga No. 11 Grand Wisata, Tambun Selatan, Bekasi",
    ],
)
def test_the_customers_own_words_are_no_link_and_no_amount(address):
    assert check(address, written=f"kirim ke {address} ya", currency="IDR") == address
    assert check(f"{address.title()}, Jawa Barat", written=address, currency="IDR")


def test_a_corrected_number_before_an_estates_name_is_no_amount():
    old = "Jl. Kenanga No. 11 Grand Wisata, Bekasi"
    assert check(old.replace("11", "12"), old, written="no 12 kak", currency="IDR")


def test_an_amount_that_the_model_adds_is_no_part_of_an_address():
    with pytest.raises(UnsafeFreeText):
        check("7 Oak Road, total $5", written="7 Oak Road, 5 of them")


A = "Jl. Margonda 5, Depok"
B = "Jl. Pajajaran 10, Bogor"
PINS = {name: SharedLocation(Location(-6, 106 + at)) for at, name in enumerate("ab")}


@pytest.mark.parametrize(
    ("chat", "of_a", "of_b"),
    [
        ("A a | yes | B", "a", ""),
        ("A | a | yes | B | b", None, "b"),
        ("hi A a B b thanks", "a", "b"),
        ("hi a A b B", "a", "b"),
        ("A B a b", "", ""),
        ("A a B", "a", ""),
        ("a A", "a", None),
        ("a | B", "", ""),
        ("A | a b", "", ""),
        ("A | B | b | yes", "", "b"),
    ],
)
def test_a_pin_belongs_to_the_address_that_it_came_with(chat, of_a, of_b):
    parts = [
        ChatPart(turn, {"A": A, "B": B}.get(each, ""), PINS.get(each))
        for turn, messages in enumerate(chat.split("|"))
        for each in messages.split()
    ]
    for address, pin in ((A, of_a), (B, of_b)):
        if pin is not None:
            assert set(pins_for(address, parts)) == {PINS[each] for each in pin}


def test_the_same_street_in_another_city_is_a_whole_address():
    new = "Jl. Sudirman 5, Bogor"
    assert check(new, "Jl. Sudirman 5, Depok", written=new) == new


def test_a_pin_beside_another_city_does_not_join_the_earlier_address():
    other = "satu lagi ke Apartemen Kalibata City Tower B, Jakarta"
    chat = [ChatPart(0, A, None), ChatPart(1, other, None), ChatPart(1, "", PINS["b"])]

    assert (pins_for(A, chat), pins_for(other, chat)[0]) == ([], PINS["b"])


def test_another_number_on_the_same_street_is_another_address():
    assert is_same("Jl. Margonda 6, Depok", A, "no. 6, bukan 5")
    assert not is_same("Jl. Margonda 480, Depok", A, "ganti ke kantor aja, Margonda 480")
