"""Replies about goods by weight, packs and counted options."""

import pytest

from commerce_agent.domain.services.reply_check.check import check_reply
from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.domain.value_objects.replies import ProductFact, TurnFacts

KILO = Unit("kg", 20)
PRODUCTS = (
    ProductFact("Telur", "", 28_000, 2.5, unit=KILO, quantity_prices=((5, 26_000),)),
    ProductFact("Bawang Merah", "", 44_000, 12, unit=KILO),
    ProductFact("Gula Pasir 1 kg", "", 17_500, 9),
    ProductFact("Mie", "Ecer", 3_300, 130, unit=Unit("pcs")),
    ProductFact(
        "Mie", "Dus", 118_000, 3, unit=Unit("dus"), holds=40, quantity_prices=((10, 113_000),)
    ),
    ProductFact("Seblak", "", 15_000, surcharges=(("Ceker", 4_000),), is_not_counted=True),
)


def problems(reply):
    facts = TurnFacts(products=PRODUCTS, customer=("telur seperempat berapa?",))
    return check_reply(reply, facts, currency="IDR")


@pytest.mark.parametrize(
    "reply",
    [
        "1,5 kg jadi Rp42.000",
        "seperempat Rp7.000",
        "Rp28.000/kg",
        "sisa 2,5 kg",
        "1 dus isi 40",
        "Rp7.000 ya, Kak.",
        "Telur Rp28.000 per kilo, jadi 1½ kg Rp42.000.",
        "Telur 1 kg Rp28.000, setengah kilo Rp14.000.",
        "Telur Rp28.000 sekilo, 250 gram Rp7.000.",
        "Telur 0,35 kg jadi Rp9.800.",
        "Telur 1,5 kg x Rp28.000 = Rp42.000",
        "Telur 1,5 kg x Rp28.000/kg = Rp42.000",
        "Telur sekilo setengah Rp42.000, bawang merah 1/4 Rp11.000. Total Rp53.000.",
        "Telur 5,5 kg jadi Rp143.000 (Rp26.000/kg).",
        "Bawang merah 2 ons Rp8.800, stoknya 12 kg.",
        "Half a kilo of Telur is Rp14.000, and we have 2.5 kg left.",
        "Mie Rp3.300/pcs, Rp118.000/dus isi 40.",
        "Mie 1 dus isi 40 pcs Rp118.000, stok 3 dus isi 40.",
        "Mie 1 dus dan 10 pcs ecer, total Rp151.000.",
        "Seblak dobel ceker jadi Rp23.000.",
        "Seblak dengan Ceker ×2 (+Rp8.000) jadi Rp23.000.",
        "2 seblak pakai 2 ceker jadi Rp46.000.",
        "Seblak masih ada. Telur ready setengah jam lagi.",
    ],
)
def test_a_true_reply_passes(reply):
    assert problems(reply) == []


@pytest.mark.parametrize(
    "reply",
    [
        "Telur Rp1.400.",
        "Telur 1 kg Rp1.400.",
        "Telur 1,5 kg jadi Rp28.000.",
        "Telur 1,5 kg jadi Rp45.000.",
        "Telur 1,5 kg x Rp28.000 = Rp140.000",
        "Telur sisa 50 kg.",
        "Telur sisa 3,5 kg.",
        "Mie Rp3.300/dus.",
        "Mie 1 dus isi 40 Rp113.000.",
        "Mie 1 dus dan 10 pcs ecer, total Rp146.000.",
        "Mie dus stoknya 40.",
        "Seblak pakai ceker jadi Rp23.000.",
    ],
)
def test_a_false_reply_is_stopped(reply):
    assert problems(reply)


@pytest.mark.parametrize(
    "reply", ["Telur Rp1.400/kg", "Telur kelipatan 0,05 kg, Rp1.400 per kg", "Telur Rp7.000 sekilo"]
)
def test_no_checking_model_can_make_a_parts_price_the_kilos(reply):
    [problem] = problems(reply)

    assert problem.doubt is None
    assert "000/kg" in problem.reason


def test_goods_without_a_count_are_not_called_made_to_order():
    [problem] = problems("Seblak habis.")

    assert problem.reason == "Seblak is available, and the shop does not count it"
