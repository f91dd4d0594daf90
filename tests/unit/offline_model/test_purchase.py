"""Parsing purchase messages."""

import pytest

from offline_model.parsing.destinations import destination
from offline_model.parsing.items import Item, read_items
from offline_model.parsing.normalise import read
from offline_model.parsing.order_actions import OrderAction
from offline_model.parsing.purchase import read_purchase


def _told(item: Item | None) -> str:
    """``2 arabika <200g>``"""
    if item is None:
        return ""
    sizes = (f"<{size}>" for size in item.sizes)
    place = f"@{item.ordinal}" if item.ordinal else ""
    parts = (str(item.quantity or ""), place, *item.words, *sizes)
    return " ".join(part for part in parts if part)


@pytest.mark.parametrize(
    ("text", "items"),
    [
        ("2 arabika 250g sama 1 croissant", ["2 arabika <250g>", "1 croissant"]),
        ("arabika gayo 200 gr 2, croissant 3", ["2 arabika gayo <200g>", "3 croissant"]),
        ("kopi susu 2 teh tarik 3", ["2 kopi susu", "3 teh tarik"]),
        ("2 kopi susu 3 teh tarik", ["2 kopi susu", "3 teh tarik"]),
        ("cold brew x2", ["2 cold brew"]),
        ("2x latte + 1x es teh", ["2 latte", "1 es teh"]),
        ("setengah kilo arabika", ["arabika <500g>"]),
        ("selusin donat kentang", ["12 donat kentang"]),
        ("half a dozen donuts and a cold brew", ["6 donuts", "cold brew"]),
        ("dua puluh lima nasi kotak", ["25 nasi kotak"]),
        ("drip bag isi 5 dua", ["2 drip bag <isi5>"]),
        ("sepatu hitam ukuran 42", ["sepatu hitam <42>"]),
        ("3 bungkus kopi bubuk 200 gram", ["3 kopi bubuk <200g>"]),
        ("yang kedua 2", ["2 @2"]),
        ("nomor 2 tiga porsi", ["3 @2"]),
        ("the large one", ["large"]),
        ("kabel nym 2x1.5 20 meter", ["kabel nym <2x1.5> <20m>"]),
        ("endog sakilo", ["telur <1kg>"]),
        ("beras kencur yang literan", ["beras kencur <1l>"]),
    ],
)
def test_things_and_their_numbers_are_read(text: str, items: list[str]) -> None:
    assert [_told(item) for item in read_items(read(text).words)] == items


@pytest.mark.parametrize(
    ("text", "changes"),
    [
        ("mau croissant mentega", ["add croissant mentega"]),
        ("mau 2 croissant, 1 latte sama donat", ["add 2 croissant", "add 1 latte", "add donat"]),
        ("i'd like two iced lattes please", ["add 2 iced lattes"]),
        ("apakah saya bisa memesan bolu satu buah?", ["add 1 bolu"]),
        ("tambah 1 lagi", ["add 1"]),
        ("pesanan 0003 tambah 2 kuas", ["add 2 kuas"]),
        ("mau 2 kuas dan 5 besi 10", ["add 2 kuas", "add 5 besi <10>"]),
        ("jadi 3 aja ya", ["set 3"]),
        ("croissantnya jadi 3", ["set 3 croissant"]),
        ("make it 3", ["set 3"]),
        ("hapus croissantnya", ["remove croissant"]),
        ("croissant ga jadi", ["remove croissant"]),
        ("remove the croissant please", ["remove croissant"]),
        ("kurangi 1", ["less 1"]),
        ("ganti yang 500g", ["replace  by <500g>"]),
        ("ganti croissant jadi donat", ["replace croissant by donat"]),
        ("change the latte to a cappuccino", ["replace latte by cappuccino"]),
        ("bukan yang panas tapi yang dingin", ["replace panas by dingin"]),
        ("ga jadi lattenya, ganti teh tarik", ["remove latte", "replace  by teh tarik"]),
        ("croissant sama donat masing-masing 2", ["add 2 croissant", "add 2 donat"]),
        ("croissant sama donat 10 10", ["add 10 croissant", "add 10 donat"]),
        ("salah kak, croissantnya yang keju", ["replace  by croissant keju"]),
        # questions and talk change nothing
        ("croissant ada?", []),
        ("2 croissant berapa?", []),
        ("mau tanya dong", []),
        ("saya transfer 50.000 ya", []),
        ("diskon 50% dong", []),
        ("mau ngobrol sama admin", []),
    ],
)
def test_changes_of_the_basket_are_read(text: str, changes: list[str]) -> None:
    purchase, _ = read_purchase(text)
    told = [
        f"{change.kind} {_told(change.item)}" + (f" by {_told(change.by)}" if change.by else "")
        for change in purchase.changes
    ]
    assert told == changes


@pytest.mark.parametrize(
    ("text", "action"),
    [
        ("udah itu aja kak, totalnya berapa?", OrderAction.CHECK_OUT),
        ("that's all, thanks", OrderAction.CHECK_OUT),
        ("checkout dong", OrderAction.CHECK_OUT),
        ("batalin pesanannya ya", OrderAction.CANCEL),
        ("udah bayar ya kak", OrderAction.PAID),
        ("i paid", OrderAction.PAID),
        ("link bayarnya mana", OrderAction.PAY),
        ("pesanan saya sampai mana?", OrderAction.STATUS),
        ("where's my order?", OrderAction.STATUS),
        ("pesan yang sama kayak kemarin", OrderAction.REORDER),
        ("what's in my cart", OrderAction.BASKET),
    ],
)
def test_steps_of_an_order_are_read(text: str, action: OrderAction) -> None:
    assert read_purchase(text)[0].actions == (action,)


@pytest.mark.parametrize(
    ("text", "method", "address"),
    [
        ("kirim ke jl merdeka no 10 bandung ya kak", "shipping", "jl merdeka no 10 bandung"),
        (
            "Jl. Merdeka No. 10, RT 3/RW 4, Bandung 40111. makasih",
            "shipping",
            "Jl. Merdeka No. 10, RT 3/RW 4, Bandung 40111",
        ),
        ("deliver to 12 Orchard Road, Bandung please", "shipping", "12 Orchard Road, Bandung"),
        ("ambil sendiri aja", "pick_up", ""),
        ("I'll pick it up tomorrow", "pick_up", ""),
        ("dikirim aja kak", "shipping", ""),
        ("kirim ke lokasi tadi", "shipping", ""),
    ],
)
def test_where_it_goes_is_read(text: str, method: str, address: str) -> None:
    place, _ = destination(text)
    assert place is not None
    assert (place.method, place.address) == (method, address)


@pytest.mark.parametrize(
    "text", ["bisa kirim ke cimahi?", "alamatnya dimana ya", "mau ambil 2 croissant", "ambil 2"]
)
def test_a_question_about_delivery_sends_nothing(text: str) -> None:
    assert destination(text)[0] is None


@pytest.mark.parametrize(
    "wish", ["manisnya normal", "es nya dikit", "pedesnya sedang", "normal ice"]
)
def test_how_it_should_taste_is_a_wish_and_nothing_to_buy(wish: str) -> None:
    purchase, _ = read_purchase(f"2 teh tarik. {wish}")
    assert [_told(change.item) for change in purchase.changes] == ["2 teh tarik"]
    assert purchase.notes == (wish,)


def test_one_message_holds_an_order_an_address_a_wish_and_a_question() -> None:
    purchase, rest = read_purchase(
        "halo kak, mau 2 teh tarik, less sugar ya, kirim ke jl merdeka 10. bisa bayar qris?"
    )
    assert [_told(change.item) for change in purchase.changes] == ["2 teh tarik"]
    assert purchase.notes == ("less sugar",)
    assert purchase.destination is not None
    assert purchase.destination.address == "jl merdeka 10"
    assert "bisa bayar qris?" in rest
    assert "teh" not in rest
