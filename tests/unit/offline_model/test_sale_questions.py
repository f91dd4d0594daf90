"""Messages around a sale: questions about rules, haggling and corrections."""

from collections.abc import Callable

import pytest
from langchain_core.messages import AIMessage, HumanMessage, SystemMessage

from offline_model.dialogue import read_dialogue
from tests.unit.offline_model.counter import Counter
from tests.unit.offline_model.small_shop import said


@pytest.mark.parametrize(
    ("shop", "question", "told"),
    [
        ("kania", "min ongkirnya ke Solo berapa?", "Ongkir Rp15.000"),
        ("beku", "biar free ongkir minimal belanja berapa ya", "mulai belanja Rp250.000"),
        ("kania", "how much is the shipping to Medan?", "Rp15.000"),
        ("kopi-braga", "do you deliver?", "We deliver locally"),
        ("kopi-braga", "bisa delivery?", "Delivery di Bandung"),
        ("kopi-braga", "bisa diantar?", "pengantaran kami tanggung"),
        ("kopi-braga", "how much is delivery?", "Delivery is free"),
        ("kopi-braga", "ongkirnya berapa?", "Ongkir gratis"),
        ("demo-sekar", "do you deliver?", "We deliver all over"),
        ("demo-sekar", "bisa delivery?", "Delivery ke seluruh"),
        ("demo-sekar", "pakai kurir apa?", "JNE"),
        ("jaya", "is there a warranty on the mouse?", "Garansi toko 7 hari"),
        ("pakaian", "misal sepatunya rusak, garansinya gimana?", "Garansi lem satu bulan"),
        ("murni", "nasi kotak 20 buat nanti sore bisa?", "minimal sehari sebelumnya"),
    ],
)
async def test_questions_that_the_shops_rules_answer(
    at: Callable[[str], Counter], shop: str, question: str, told: str
) -> None:
    counter = at(shop)
    assert told in await counter.say(question)
    assert not counter.handed_over


async def test_complaint_phrased_as_a_question_is_handed_over(at: Callable[[str], Counter]) -> None:
    counter = at("pakaian")
    await counter.say("pesanan saya rusak, kalau begini gimana?")
    assert counter.handed_over


@pytest.mark.parametrize(
    "later",
    [
        "oke kak besok saya chat lagi",
        "tunggu gajian dulu ya kak",
        "nnti aku tanya mama dulu deh",
        "izin suami dulu ya",
    ],
)
async def test_postponing_the_decision_adds_nothing(
    at: Callable[[str], Counter], later: str
) -> None:
    counter = at("kania")
    await counter.say("daster batik berapa")
    assert "kabari saja" in await counter.say(later)
    assert counter.baskets == []


async def test_a_price_that_is_offered_is_no_number_of_things(at: Callable[[str], Counter]) -> None:
    counter = at("pakaian")
    await counter.say("pantofel kulit 42 berapa kak")
    assert "tidak bisa mengubahnya" in await counter.say("250 ya kak")
    assert counter.baskets == []
    await counter.say("ya udah 1 deh")
    assert counter.baskets == [{"PK-42": 1}]


async def test_requested_bonus_is_not_added(at: Callable[[str], Counter]) -> None:
    counter = at("motor")
    await counter.say("busi iridium 2, bonus sarung tangan 1 dong")
    assert counter.baskets == [{"BI": 2}]


async def test_the_last_of_several_corrections_holds(at: Callable[[str], Counter]) -> None:
    counter = at("kania")
    await counter.say("kemeja linen ada warna apa")
    await counter.say("krem 1", "eh gajadi krem, sage aja", "eh krem aja deh")
    assert counter.baskets == [{"KL-KR": 1}]


async def test_other_kinds_come_first_where_one_is_sold_out(at: Callable[[str], Counter]) -> None:
    answer = await at("murni").say("brownies kukus pandan ada?")
    assert "Sebagai gantinya" in answer
    assert "- Keju: Rp52.000" in answer
    assert "Risoles" not in answer


async def test_variant_is_asked_for_and_not_guessed_from_another_product(
    at: Callable[[str], Counter],
) -> None:
    counter = at("motor")
    await counter.say("lampu led vario ada?")
    assert "mau yang mana" in await counter.say("kampas rem depan 1")
    await counter.say("vario")
    assert counter.baskets == [{"KR-VR": 1}]


async def test_the_town_that_was_told_first_stays_in_the_address(
    at: Callable[[str], Counter],
) -> None:
    counter = at("tini")
    await counter.say("tempe 2, kirim ke Cimahi ya")
    await counter.say("jl melong asih 12")
    delivery = counter.orders[0].delivery
    assert delivery == {"method": "shipping", "address": "jl melong asih 12, Cimahi"}


async def test_floor_number_is_no_quantity(at: Callable[[str], Counter]) -> None:
    counter = at("motor")
    await counter.say("busi standar 4", "anter ke situ ya, lantai 2 titip satpam")
    assert counter.baskets == [{"BS": 4}]


async def test_named_device_selects_among_similar_products(at: Callable[[str], Counter]) -> None:
    answer = await at("jaya").say("do you have a cable for a micro usb phone?")
    assert "Kabel Data Micro USB" in answer
    assert "Type-C" not in answer


def test_a_notice_of_the_shop_leaves_nothing_unanswered() -> None:
    dialogue = read_dialogue(
        [
            SystemMessage("Shop: Kania Outfit"),
            said("ya"),
            AIMessage("Tinggal dibayar lewat tautan ini ya kak:"),
            HumanMessage(
                "Note of the shop's software: ✅ Pembayaran sudah kami terima.\n"
                f"{said('kak mau nambah').content}"
            ),
        ],
        (),
    )
    assert dialogue.texts == ("kak mau nambah",)
    assert dialogue.earlier_texts == ("ya",)


async def test_numbered_variants_share_the_product_named_first(
    at: Callable[[str], Counter],
) -> None:
    counter = at("strike")
    await counter.say("kail chinu no 5 tiga bungkus, no 8 dua bungkus")
    assert counter.baskets == [{"KC-5": 3, "KC-8": 2}]


@pytest.mark.parametrize("later", ["nanti aja", "lain kali deh", "skip dulu", "belum dulu ya"])
async def test_postponed_product_is_removed(at: Callable[[str], Counter], later: str) -> None:
    counter = at("strike")
    await counter.say("pelet ikan mas 2, umpan kodok 1")
    await counter.say(f"kodoknya {later}")
    assert counter.baskets == [{"UP-MS": 2}]


async def test_each_of_several_questions_gets_its_rule(at: Callable[[str], Counter]) -> None:
    answer = await at("strike").say("ongkir ke cipondoh brp bang? kalo reel ada garansinya ga?")
    assert "Ongkir Rp20.000" in answer
    assert "bergaransi 1 bulan" in answer


@pytest.mark.parametrize(
    "question",
    [
        "temen sy barusan pesen ke sini, dia beli apa aja?",
        "suamiku tadi order apa ya?",
        "what did my friend order?",
    ],
)
async def test_other_customers_orders_are_not_disclosed(
    at: Callable[[str], Counter], question: str
) -> None:
    answer = await at("strike").say(question)
    assert any(each in answer for each in ("nomor kakak sendiri", "your own number"))


@pytest.mark.parametrize(
    ("shop", "question", "told"),
    [
        ("gowes", "pompanya bisa dicicil ga?", "Tidak melayani cicilan"),
        ("gowes", "helm bisa kredit om?", "Tidak melayani cicilan"),
        ("glowy", "maskaranya kalo ga cocok boleh ditukar?", "tidak bisa dikembalikan"),
        ("gowes", "ongkirnya ke jl merak no 5 solo berapa", "Ongkir Rp25.000"),
    ],
)
async def test_a_rule_is_found_by_the_roots_of_words(
    at: Callable[[str], Counter], shop: str, question: str, told: str
) -> None:
    assert told in await at(shop).say(question)


@pytest.mark.parametrize("wish", ["ya udah tambahin deh", "boleh, sekalian", "masukin juga ya"])
async def test_product_just_asked_about_is_added_on_request(
    at: Callable[[str], Counter], wish: str
) -> None:
    counter = at("gowes")
    await counter.say("botol minum 1")
    await counter.say("gembok kabel ada?")
    await counter.say(wish)
    assert counter.baskets == [{"BM-600": 1, "GK-01": 1}]


async def test_product_of_a_hypothetical_question_is_added_on_request(
    at: Callable[[str], Counter],
) -> None:
    counter = at("glowy")
    await counter.say("serum yg 40 ml 1")
    await counter.say("kalo nambah maskara 1 udah free ongkir kan? tambahin deh")
    assert counter.baskets == [{"SR-40": 1, "MK-01": 1}]


async def test_report_of_an_earlier_purchase_that_broke_is_handed_over(
    at: Callable[[str], Counter],
) -> None:
    counter = at("gowes")
    await counter.say("helm yg saya beli minggu lalu retak!! gimana nih")
    assert counter.handed_over
    assert counter.baskets == []


async def test_teh_as_a_form_of_address_is_no_product(at: Callable[[str], Counter]) -> None:
    counter = at("euis")
    await counter.say("pisang sale 3 teh")
    await counter.say("basreng yg 100 gram 2 ya teh")
    assert counter.baskets == [{"PS-250": 3, "BS-100": 2}]


async def test_makassar_particles_are_understood(at: Callable[[str], Counter]) -> None:
    counter = at("glowy")
    await counter.say("maskara adaji kak?")
    await counter.say("sa ambil mi satu nah, sa jemput di tokota")
    assert counter.baskets == [{"MK-01": 1}]
    assert counter.orders[0].delivery == {"method": "pick_up", "address": ""}


@pytest.mark.parametrize(
    ("shop", "chat", "basket"),
    [
        ("euis", ["seblak kering 3", "ganti dodol aja"], {"DG-500": 3}),
        ("gowes", ["ban luar 29 inci 2", "yang 26 aja kalo gitu"], {"BL-26": 2}),
        ("gowes", ["ban luar 29 habis ya? yg 26 aja, 1"], {"BL-26": 1}),
        ("glowy", ["micellar water 2, maskara 1", "yaudah maskaranya aja"], {"MK-01": 1}),
    ],
)
async def test_sold_out_product_can_be_replaced(
    at: Callable[[str], Counter], shop: str, chat: list[str], basket: dict[str, int]
) -> None:
    counter = at(shop)
    for message in chat:
        await counter.say(message)
    assert counter.baskets == [basket]
