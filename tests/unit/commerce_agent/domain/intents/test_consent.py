"""Checks on a message that the model proposes as consent, and the evidence that is stored."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from commerce_agent.domain.services.intents.consent import (
    Terms,
    details,
    find_objection,
    has_yes,
    is_quote,
    other_words,
    refers_to_order,
    unquoted_remarks,
)
from commerce_agent.domain.services.intents.shop_questions import after_recap, asks_something_else
from commerce_agent.domain.services.search.synonyms import with_tenant_words
from commerce_agent.domain.services.search.vocabulary import CatalogueVocabulary

NUMBERS = frozenset({2, 36_000})
PICK_UP = Terms(code="KR47", delivery="pick_up", product="Kopi Susu Hangat", numbers=NUMBERS)
SHIPPING = Terms(code="KR47", delivery="shipping", address="Jl. Braga 10, Bandung", numbers=NUMBERS)
MENU = CatalogueVocabulary(
    names=["Kopi Susu Hangat", "Donat Kentang", "Croissant Almond", "Sari Kacang", "Teh Tarik"],
    categories=["Kopi", "Roti"],
    variant_names=["Regular", "Large", "Dingin", "M"],
    synonyms=with_tenant_words(()),
)


def is_refused(text, terms):
    words = other_words(text, terms)
    return bool(find_objection(text, terms)) or MENU.names_product(
        words, besides="Kopi Susu Hangat Regular"
    )


@pytest.mark.parametrize(
    ("text", "note"),
    [
        ("oke kak, saya ambil jam 4 ya", "saya ambil jam 4 ya"),
        ("oke saya ambil jam 4", "oke saya ambil jam 4"),
        ("iya betul, atas nama Sari", "atas nama Sari"),
        ("Ya. a.n. Bagas Putra", "a.n. Bagas Putra"),
        ("ya, minta link pembayarannya", ""),
        ("oke kirim linknya ya kak", ""),
        ("sip, bayarnya ke mana kak?", ""),
        ("ok, nanti sore saya ambil", "nanti sore saya ambil"),
        ("boleh, diambil besok pukul 16.30, makasih", "diambil besok pukul 16.30"),
        ("gas, 15 menit lagi saya ke sana", "15 menit lagi saya ke sana"),
        ("siap, jam setengah lima ya", "jam setengah lima ya"),
        ("oke jam 5an saya mampir", "oke jam 5an saya mampir"),
        ("ya udah kalau gitu, ga ada tambahan", ""),
        ("betul 2, totalnya 36rb ya", "betul 2, totalnya 36rb ya"),
        ("oke, kopinya diambil suami saya", "kopinya diambil suami saya"),
        ("ya, atas nama Dina 081234567890", "atas nama Dina 081234567890"),
        ("ya, nanti jam 4 sore", "nanti jam 4 sore"),
        ("yes, can you send the payment link?", ""),
        ("KR47, ambil jam 4", "ambil jam 4"),
        ("sounds good, I'll pick it up at 5pm", "I'll pick it up at 5pm"),
        ("Yes please, under the name Tom", "under the name Tom"),
        ("yes, send me the payment link", ""),
        ("ok no problem, see you at 4:30", "see you at 4:30"),
        ("perfect, how do I pay?", ""),
        ("yes, I’ll collect it tomorrow morning", "I'll collect it tomorrow morning"),
    ],
)
def test_a_yes_with_details_passes_and_the_details_are_kept(text, note):
    assert not is_refused(text, PICK_UP)
    assert has_yes(text, PICK_UP)
    assert unquoted_remarks(text, "", PICK_UP) == []
    assert ", ".join(details(text, PICK_UP)) == note


@pytest.mark.parametrize(
    "text",
    [
        "oke, kirim jam 4 ya",
        "ya, tolong diantar besok pagi",
        "iya betul, ke Jl. Braga 10",
        "ok saya ambil",
        "yes, please deliver it before 5",
        "yes, good to go",
    ],
)
def test_a_yes_may_say_when_to_deliver(text):
    assert not is_refused(text, SHIPPING)


@pytest.mark.parametrize("text", ["hajar bosku", "sikat", "that suits me", "I'm in", "🚀"])
def test_unknown_wording_is_left_to_the_model(text):
    assert not is_refused(text, PICK_UP)
    assert not has_yes(text, PICK_UP)


@pytest.mark.parametrize(
    ("text", "quote"),
    [("ya ampun", "ya"), ("oke, saya cek saldo", "oke"), ("ok noted, will revert", "ok noted"),
     ("yeah right, lol", "yeah right"), ("oke, dompet saya ketinggalan", "")],
)  # fmt: skip
def test_a_yes_cannot_be_picked_out_of_a_message_that_says_more(text, quote):
    assert unquoted_remarks(text, quote, PICK_UP)
    assert unquoted_remarks(text, text, PICK_UP) == []


@pytest.mark.parametrize("terms", [PICK_UP, SHIPPING], ids=["pick_up", "shipping"])
@pytest.mark.parametrize(
    "text",
    [
        *("ga jadi deh", "gajadi", "oke batal aja", "ya enggak lah", "belum", "jangan dulu"),
        *("no thanks", "ok I don't want it", "yeah, not today", "ok 👎", "iya salah itu"),
        *("hmm kemahalan deh", "oke sih tapi mahal", "kayaknya oke", "ya?", "ok, bisa COD"),
        *("oke kalau gratis ongkir", "ya asal sampai jam 4", "saya pikir-pikir ya"),
        *("yes if it's fresh", "ok maybe", "ok I guess", "oke, tokonya di mana", "ok 🤔"),
        *("nanti dulu ya, tanya suami dulu", "oke nanti saya kabari", "ok besok aja", "oke bentar"),
        *("oke jam 4 saya kabarin", "ok let me ask my wife", "yes, later", "ok hold on"),
        *("oke, jam 4 saya konfirmasi", "ok I'll sleep on it", "ok bntr", "ya sudah lupakan"),
        *("ok I'll confirm tomorrow", "iya, tunggu gajian", "oke, nanti saya kirim linknya"),
        *("ya tapi jadi 3", "oke jadi 3 ya", "oke tiga", "ok 2 lagi", "ya x3", "oke tambah donat"),
        *("oke, sama donatnya", "oke yang large", "ya yang dingin ya", "oke teh tarik aja"),
        *("yes and a croissant", "yes, make it three", "ok size M", "ok with a donut"),
        *("oke 30rb ya", "ok for 30k", "ya, diskon dong", "iya, jam 4, jadi 5 ya"),
        *("oke, kirim ke Jl. Dago 5", "ya, alamatnya pindah", "yes, send it to my office"),
        *("ya atas nama Sari tapi 3", "ok https://maps.app.goo.gl/AbC", "oke " + "sekali " * 80),
    ],
)
def test_refusal_doubt_postponement_and_change_are_refused(text, terms):
    assert is_refused(text, terms)


@pytest.mark.parametrize(
    ("text", "terms"),
    [
        ("oke, dianter aja ya", PICK_UP),
        ("yes, please deliver it", PICK_UP),
        ("oke, saya ambil jam 4", SHIPPING),
        ("ya, ambil sendiri", SHIPPING),
        ("yes, I'll pick it up", SHIPPING),
        ("oke, ke kantor ya", SHIPPING),
        ("ya, Jl. Braga 12", SHIPPING),
        ("ya, nomor 12", SHIPPING),
    ],
)
def test_another_way_of_delivery_is_refused(text, terms):
    assert is_refused(text, terms)


@pytest.mark.parametrize(
    ("quote", "is_found"),
    [("oke kak", True), ("OKE, kak!", True), ("👍", True), ("ya", False), ("kak oke", False),
     ("setuju", False), ("...", False)],
)  # fmt: skip
def test_a_quote_is_whole_words_of_the_message(quote, is_found):
    assert is_quote(quote, "Oke kak, saya ambil 👍") is is_found


@pytest.mark.parametrize(
    ("text", "refers"),
    [("ya, pesanannya udah bener", True), ("oke saya ambil jam 4", True), ("ok", False),
     ("yes, send me the link", True), ("oke makasih infonya", False), ("oh jam 9, oke", False)],
)  # fmt: skip
def test_a_yes_may_say_what_it_is_for(text, refers):
    assert refers_to_order(text) is refers


@pytest.mark.parametrize(
    ("rest", "asks"),
    [
        ("", False),
        ("Terima kasih, Kak!", False),
        ("Apakah sudah sesuai, Kak? 😊", False),
        ("Is that correct?", False),
        ("Shall I place the order?", False),
        ("Mau tambah donat?", True),
        ("Mau sekalian donatnya kak 😊", True),
        ("Ada lagi, Kak? Terima kasih.", True),
        ("Sudah sesuai? Atau mau dibatalkan?", True),
        ("Bayar transfer, Kak?", True),
        ("Would you like a bag for Rp2.000", True),
    ],
)
def test_a_question_after_the_recap_is_found_unless_it_repeats_the_recaps(rest, asks):
    reply = f"Mau kopi?\n\n🧾 *Ringkasan*\n\nBalas *YA* atau *KR47* untuk memesan.\n\n{rest}"
    assert asks_something_else(after_recap(reply, "KR47")) is asks


@given(st.text(max_size=200))
def test_any_text_can_be_checked(text):
    assert is_refused(text, SHIPPING) in (True, False)
    assert all(details(text, SHIPPING))
