"""Things that customers leave unsaid: all of it, the same again, which of them, for whom."""

from collections.abc import Callable

import pytest

from tests.unit.offline_model.counter import Counter


async def _basket(counter: Counter, *messages: str) -> dict[str, int]:
    for message in messages:
        await counter.say(message)
    return {} if counter.basket is None else counter.skus(counter.basket)


@pytest.mark.parametrize(
    ("change", "risoles", "lemper"),
    [
        ("jadi 30 semua ya", 30, 30),
        ("semuanya tambah 5", 25, 16),
    ],
)
async def test_one_quantity_applies_to_every_line(
    at: Callable[[str], Counter], change: str, risoles: int, lemper: int
) -> None:
    basket = await _basket(at("murni"), "risoles mayo 20, lemper 11", change)
    assert basket == {"RM": risoles, "LA": lemper}


async def test_half_can_name_a_variant(at: Callable[[str], Counter]) -> None:
    assert await _basket(at("murni"), "bolu gulung yang setengah 1") == {"BG-H": 1}


async def test_one_word_does_not_buy_several_things(at: Callable[[str], Counter]) -> None:
    basket = await _basket(at("murni"), "keripik tempe brp, sama lemper 10?", "ya itu pesen")
    assert basket == {}


async def test_take_all_orders_the_remaining_stock(at: Callable[[str], Counter]) -> None:
    basket = await _basket(at("strike"), "joran 180 ada brp stok?", "ambil semua")
    assert basket == {"JR-180": 5}


async def test_correction_within_one_message_wins(at: Callable[[str], Counter]) -> None:
    assert await _basket(at("motor"), "busi standar 1. eh busi standar 2 deng") == {"BS": 2}


async def test_asking_for_several_products_adds_none(at: Callable[[str], Counter]) -> None:
    basket = await _basket(at("murni"), "cari lemper, klepon, sama keripik tempe. ada semua?")
    assert basket == {}


@pytest.mark.parametrize(
    ("question", "told"),
    [
        ("tas joran kapan ready lagi?", "Belum ada kabar"),
        ("joran bs kurang ga harganya", "harga"),
    ],
)
async def test_undecided_questions_are_answered_and_add_nothing(
    at: Callable[[str], Counter], question: str, told: str
) -> None:
    counter = at("strike")
    assert told in await counter.say(question)
    assert counter.basket is None


@pytest.mark.parametrize(
    "complaint",
    [
        "kemarin saya beli senar, pas dateng putus dan bungkusnya sobek",
        "reel yg saya terima kmrn ga bisa dipakai",
        "the rod arrived and it is cracked",
    ],
)
async def test_complaint_about_damaged_goods_is_handed_over(
    at: Callable[[str], Counter], complaint: str
) -> None:
    counter = at("strike")
    await counter.say(complaint)
    assert counter.handed_over


@pytest.mark.parametrize(
    ("said", "basket"),
    [
        (("telur 1 kg, gula 1 kg", "eh gulanya 3 kilo deh"), {"TLR": 1, "GL": 3}),
        (("telur 1 kg, tempe 2", "tempenya jadi 4, telurnya tetep"), {"TLR": 1, "TM": 4}),
        (
            ("tempe 2", "tempenya ganti kangkung", "eh ga jadi ganti, tempe aja tetep"),
            {"TM": 2},
        ),
    ],
)
async def test_correction_changes_only_the_named_line(
    at: Callable[[str], Counter], said: tuple[str, ...], basket: dict[str, int]
) -> None:
    assert await _basket(at("tini"), *said) == basket


async def test_a_question_is_nothing_to_write_on_a_cake(at: Callable[[str], Counter]) -> None:
    counter = at("murni")
    await _basket(counter, "brownies keju 1", "diambil", "tulisannya bisa custom ga?")
    assert counter.basket is not None
    assert counter.basket.note == ""
    await counter.say('tulis "Selamat 50 Tahun Papa"')
    assert counter.basket.note == 'tulis "Selamat 50 Tahun Papa"'


async def test_initials_end_no_address(at: Callable[[str], Counter]) -> None:
    counter = at("tini")
    await _basket(counter, "tempe 2", "kirim ya", "gang H. Saidi no 7 rt 5")
    assert counter.orders[0].delivery == {
        "method": "shipping",
        "address": "gang H. Saidi no 7 rt 5",
    }


async def test_request_to_hurry_leads_back_to_the_order(
    at: Callable[[str], Counter],
) -> None:
    counter = at("tini")
    await counter.say("tempe 2")
    assert "Mau tambah apa lagi" in await counter.say("tolong cepet ya")


@pytest.mark.parametrize(
    ("shop", "said", "basket"),
    [
        ("kania", ("kemeja linen 1 krem 2 sage",), {"KL-KR": 1, "KL-SG": 2}),
        ("murni", ("nasi kotak 4", "lempernya juga 2", "yang rendang"), {"NK-R": 4, "LA": 2}),
        ("strike", ("kail no 5 2 bungkus", "kailnya upgrade ke yg no 8 ya"), {"KC-8": 2}),
    ],
)
async def test_several_variants_of_one_product_are_added(
    at: Callable[[str], Counter], shop: str, said: tuple[str, ...], basket: dict[str, int]
) -> None:
    assert await _basket(at(shop), *said) == basket


@pytest.mark.parametrize(("has_pictures", "told"), [(True, "Ini fotonya"), (False, "belum ada")])
async def test_a_picture_goes_with_the_answer(
    at: Callable[[str], Counter], has_pictures: bool, told: str
) -> None:
    counter = at("murni")
    counter.has_pictures = has_pictures
    await counter.say("brownies kukus brp?")
    assert told in await counter.say("ada fotonya ga kak")
    assert ("send_product_image", {"product": "p6"}) in counter.calls


@pytest.mark.parametrize(
    ("shop", "said", "basket"),
    [
        (
            "strike",
            ("ada apa aja?", "reel yg 1000 1, sama yg pertama yg 165 1"),
            {"RL-1000": 1, "JR-165": 1},
        ),
        ("murni", ("nasi kotak rendang 3", "sorry yg empal 3"), {"NK-E": 3}),
        ("tini", ("telur 2 kg, tempe 1", "telornya kebanyakan, sekilo aja"), {"TLR": 1, "TM": 1}),
        ("murni", ("nasi kotak empal 1, rendang 2", "yg empal 2 jg"), {"NK-E": 2, "NK-R": 2}),
        ("strike", ("reel 1000 2", "yang 1000 batal, 3000 aja"), {"RL-3000": 2}),
        ("tini", ("beras 10 kg 1, beras 5 kg 1", "yg 10 kg batal"), {"BR5": 1}),
        ("tini", ("ada promo ga? kalo ga ada ya udah tempe 10 aja",), {"TM": 10}),
        ("murni", ("lemper 3, klepon 1", "kleponnya kemahalan, gausah"), {"LA": 3}),
        (
            "murni",
            ("mau order nasi kotak, yang empal sama yang rendang, masing-masing dua",),
            {"NK-E": 2, "NK-R": 2},
        ),
        ("strike", ("reel 3000 ada? kalo ada mau 1. kalo ga ada yg 1000 aja",), {"RL-3000": 1}),
        ("strike", ("reel 1000 sama 3000 masing2 satu", "yg gede ga jadi"), {"RL-1000": 1}),
        (
            "tini",
            ("beras sama minyak 1", "beras yg 5 kilo, minyaknya 1 liter"),
            {"BR5": 1, "MG1": 1},
        ),
    ],
)
async def test_which_of_several_is_told_by_its_place_size_or_stock(
    at: Callable[[str], Counter], shop: str, said: tuple[str, ...], basket: dict[str, int]
) -> None:
    assert await _basket(at(shop), *said) == basket


async def test_greeting_card_text_becomes_a_note_and_not_the_address(
    at: Callable[[str], Counter],
) -> None:
    counter = at("murni")
    await _basket(counter, "brownies keju 1", "kirim ke Jl. Braga 10, kasih kartu ucapan Met Ultah")
    assert counter.basket is not None
    assert counter.basket.delivery == {"method": "shipping", "address": "Jl. Braga 10"}
    assert counter.basket.note == "kartu ucapan Met Ultah"


async def test_an_address_in_a_bubble_of_its_own(at: Callable[[str], Counter]) -> None:
    counter = at("murni")
    await counter.say("lemper 10", "dikirim pagi ya", "ke Hotel Pangeran kamar 212")
    assert counter.orders[0].delivery == {
        "method": "shipping",
        "address": "Hotel Pangeran kamar 212",
    }


async def test_how_it_should_be_wrapped_is_a_note(at: Callable[[str], Counter]) -> None:
    counter = at("murni")
    await _basket(counter, "brownies keju 1", "tolong bungkus kado ya", "diambil")
    assert counter.basket is not None
    assert counter.basket.note == "bungkus kado"


@pytest.mark.parametrize(
    ("shop", "said", "basket"),
    [
        ("glowy", "mau yg spf 50", {"SS-50": 1}),
        ("glowy", "yg spf 50 dua sama kapas 1", {"SS-50": 2, "KW-100": 1}),
        ("glowy", "sabun yg buat kulit berjerawat 3", {"SM-JE": 3}),
        ("glowy", "lip cream pink 2 nude 1 ya", {"LC-PK": 2, "LC-NU": 1}),
        ("bocil", "puzzle hewan 1 angka 2", {"PZ-HW": 1, "PZ-AK": 2}),
        ("gowes", "one water bottle please", {"BM-600": 1}),
    ],
)
async def test_words_that_tell_which_one(
    at: Callable[[str], Counter], shop: str, said: str, basket: dict[str, int]
) -> None:
    assert await _basket(at(shop), said) == basket


async def test_numbers_that_were_swapped(at: Callable[[str], Counter]) -> None:
    basket = await _basket(
        at("bocil"), "puzzle hewan 3 angka 1", "eh kebalik, hewan nya 1 angka nya 3"
    )
    assert basket == {"PZ-HW": 1, "PZ-AK": 3}


async def test_two_kinds_in_one_question(at: Callable[[str], Counter]) -> None:
    answer = await at("bocil").say("boneka beruang yg kecil brp yg gede brp")
    assert "Rp45.000" in answer
    assert "Rp120.000" in answer


@pytest.mark.parametrize(
    ("shop", "chat", "basket"),
    [
        ("bocil", ["boneka beruang ada ukuran apa?", "yg besar"], {"BB-B": 1}),
        ("glowy", ["sabun muka buat jerawat 2"], {"SM-JE": 2}),
        ("gowes", ["ban luar sama gembok 2 2 ya", "yang 26"], {"BL-26": 2, "GK-01": 2}),
        ("euis", ["dodol 3, yg 1 buat ibu, 2 buat kakak"], {"DG-500": 3}),
        ("bocil", ["bola 1, slime 1", "slimenya ga usah", "ganti kartu"], {"BO-01": 1, "KP-01": 1}),
        ("glowy", ["maskara 1", "anakku alergi soalnya", "kapas 2"], {"MK-01": 1, "KW-100": 2}),
    ],
)
async def test_product_is_inferred_from_earlier_messages(
    at: Callable[[str], Counter], shop: str, chat: list[str], basket: dict[str, int]
) -> None:
    assert await _basket(at(shop), *chat) == basket


async def test_an_open_question_is_narrowed(at: Callable[[str], Counter]) -> None:
    counter = at("pakaian")
    first = await counter.say("sneakers kanvas 1")
    assert "Putih 40" in first
    second = await counter.say("yang putih")
    assert "Putih 42" in second
    assert "Hitam" not in second
    assert await _basket(counter, "42") == {"SK-P42": 1}


async def test_ya_udah_deh_does_not_accept_a_hand_over(at: Callable[[str], Counter]) -> None:
    counter = at("bunda")
    await counter.say("popok ukuran L 2 pack")
    assert "sambungkan" in await counter.say("anakku 9 kg cukup L?")
    await counter.say("ya udah deh")
    assert not counter.handed_over


async def test_accessory_is_not_offered_for_the_product(at: Callable[[str], Counter]) -> None:
    assert "Kabel" not in await at("jaya").say("mau mouse wireless 1")


@pytest.mark.parametrize(
    ("shop", "chat", "basket"),
    [
        ("gowes", ["ban dalam 20 sama 26 masing2 3"], {"BD-20": 3, "BD-26": 3}),
        ("bocil", ["bola 2 slime 1", "bolanya tambah 1 slimenya ga usah"], {"BO-01": 3}),
        ("bocil", ["boneka kecil 1, boneka besar 1", "yang gede aja deh"], {"BB-B": 1}),
        ("pakaian", ["sneakers putih 40 1", "eh kakiku 42"], {"SK-P42": 1}),
        (
            "pakaian",
            ["sandal gunung 41 1 sama kaos kaki 2", "eh ukurannya 43 aja deh"],
            {"SG-43": 1, "KKK": 2},
        ),
        (
            "pakaian",
            ["pantofel 40 sepasang sama semir 1", "nomornya 42 aja"],
            {"PK-42": 1, "SSH": 1},
        ),
        ("pakaian", ["sneakers hitam 42 ada?", "41 aja deh"], {"SK-H41": 1}),
    ],
)
async def test_kinds_by_number_and_by_what_was_said_before(
    at: Callable[[str], Counter], shop: str, chat: list[str], basket: dict[str, int]
) -> None:
    assert await _basket(at(shop), *chat) == basket


async def test_number_in_a_preference_is_a_note_and_no_quantity(
    at: Callable[[str], Counter],
) -> None:
    counter = at("murni")
    basket = await _basket(counter, "lemper 8, yg 2 jangan pedes", "ambil di toko")
    assert basket == {"LA": 8}
    assert counter.orders[0].note == "yg 2 jangan pedes"


async def test_product_the_customer_already_has_is_removed(at: Callable[[str], Counter]) -> None:
    basket = await _basket(at("gowes"), "pompa 1 gembok 1", "yg pompa ga jadi udah ada di rumah")
    assert basket == {"GK-01": 1}


@pytest.mark.parametrize(
    ("shop", "chat", "basket"),
    [
        ("rotiku", ["kue sus 1, bolu marmer 1", "bolunya ganti kue sus lagi aja jd 2"], {"KS": 2}),
        ("cetak", ["mau cetak kartu nama", "2 box yang dua sisi"], {"KN-2": 2}),
        ("yati", ["dimsum 2bks", "nugget 250gr 3pcs"], {"FBY-DIM": 2, "FBY-NUG-250": 3}),
        ("pojok", ["hvs a4 80gsm 2 rim", "ganti yg 70gsm aja"], {"PJA-HVS-70": 2}),
        ("nayla", ["gamis rania M 2", "kurangin dong jadi 150rb, kan beli 2"], {"HNY-GR-M": 2}),
        ("yati", ["sosis 5", "oh tinggal 3? ya udah 3 aja"], {"FBY-SOS": 3}),
    ],
)
async def test_numbers_that_belong_to_something_else(
    at: Callable[[str], Counter], shop: str, chat: list[str], basket: dict[str, int]
) -> None:
    assert await _basket(at(shop), *chat) == basket


@pytest.mark.parametrize(
    "next_wish", ["croissant mentega 1 ya", "ada croissant?", "ongkirnya brp?"]
)
async def test_an_open_question_is_asked_until_it_is_answered(
    at: Callable[[str], Counter], next_wish: str
) -> None:
    counter = at("kopi-braga")
    await counter.say("cappuccino 2")
    assert "*Cappuccino* × 2, mau yang mana" in await counter.say(next_wish)
    assert (await _basket(counter, "yang large"))["KP-CAP-L"] == 2


@pytest.mark.parametrize("instead", ["croissant mentega aja 1", "ga jadi, croissant mentega 1"])
async def test_open_question_is_dropped_with_its_product(
    at: Callable[[str], Counter], instead: str
) -> None:
    counter = at("kopi-braga")
    await counter.say("cappuccino 2")
    assert "Cappuccino" not in await counter.say(instead)


@pytest.mark.parametrize(
    ("shop", "chat", "basket"),
    [
        ("strike", ["joran 180 2", "jorannya 1 aja"], {"JR-180": 1}),
        ("sri", ["temulawak botol kecil 2", "jamunya ganti yg 1 liter"], {"JMS-TL-1L": 2}),
        ("kania", ["gamis ada?", "istriku kurusan skrg"], {}),
    ],
)
async def test_product_is_found_by_a_partial_name(
    at: Callable[[str], Counter], shop: str, chat: list[str], basket: dict[str, int]
) -> None:
    assert await _basket(at(shop), *chat) == basket


@pytest.mark.parametrize(
    ("shop", "chat", "basket"),
    [
        ("perabot", ["sapu lantai 1, ember 20 liter 2", "sapunya mahal ya, ga usah deh"], "EMB-20"),
        ("perabot", ["ember 10 liter 2", "embernya kekecilan buat mandi, ganti yg 20"], "EMB-20"),
        ("perabot", ["sapu lantai 1, keset biru 3", "ga jadi semua, ember 20 liter 2"], "EMB-20"),
        ("perabot", ["ember 20 liter 2", "raknya kegedean ga ya?"], "EMB-20"),
        ("perabot", ["ember 20 liter 1", "+1 ember 20 liter"], "EMB-20"),
        ("perabot", ["ember 20 liter 2", "embernya ganti yg itu ya"], "EMB-20"),
    ],
)
async def test_remarks_about_a_product_are_read_with_the_basket(
    at: Callable[[str], Counter], shop: str, chat: list[str], basket: str
) -> None:
    assert await _basket(at(shop), *chat) == {f"PBJ-{basket}": 2}


async def test_shown_product_and_another_are_added_in_one_message(
    at: Callable[[str], Counter],
) -> None:
    chat = [
        "do you have a big chocolate hamper?",
        "Perfect, I'll take it. And a gift box too.",
        "1",
    ]
    assert await _basket(at("kirana"), *chat) == {"KKR-HC-L": 1, "KKR-KOT": 1}


async def test_paying_when_it_is_fetched_is_a_question(at: Callable[[str], Counter]) -> None:
    assert "COD" in await at("glow").say("bisa bayar cod pas diambil ga kak?")


@pytest.mark.parametrize("place", ["ntar sore tak ambil", "tar malem kuambil di toko"])
async def test_pick_up_among_small_talk_leads_to_the_recap(
    at: Callable[[str], Counter], place: str
) -> None:
    counter = at("perabot")
    await counter.say("sapu lantai 1")
    assert "Ringkasan" in await counter.say(place)


async def test_first_dimension_selects_the_size(at: Callable[[str], Counter]) -> None:
    assert await _basket(at("cetak"), "spanduk yang 3 meter 1") == {"SP-31": 1}


async def test_a_question_beside_an_order_is_answered(at: Callable[[str], Counter]) -> None:
    assert "tulis tangan" in await at("kirana").say("kartu ucapan 1, tulisannya tangan bukan?")
