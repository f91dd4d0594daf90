"""The grammar of requests to stop. The phrases and their labels are model-written."""

import pytest

from commerce_agent.domain.services.intents.stop_request import parse_stop_request
from commerce_agent.domain.value_objects.customers.contact import StopRequest, StopScope


def phrases(text):
    return [each.strip() for line in text.strip().splitlines() for each in line.split("|")]


EVERYTHING = phrases("""
    STOP | *Berhenti!* | Stop ya kak | stop kak 🙏 | stoppp | unreg | OPT OUT | opt_out
    berhenti langganan | Berhenti berlangganan | saya mau berhenti langganan
    tolong stop kirim pesan | stop kak, jangan chat lagi | jgn wa sy lg | gausah chat lagi
    jangan dikirim lagi | jangan spam | jangan hubungi saya | jangan kontak saya lagi
    hapus nomor saya dari daftar | unsubscribe me | please stop messaging me
    don't text me again | can you stop texting me? | no more messages | take me off your list
    I don't want to receive messages anymore | stop promo. jangan chat lagi
    stop kak, saya tidak tertarik | Mohon nomor saya dihapus dari daftar | matikan notifikasinya
    Stop promo dan jangan chat lagi | stop semua pesan termasuk promo | jangan ganggu
    leave me alone | Selamat siang, saya ingin berhenti berlangganan. Terima kasih
    Mohon untuk tidak menghubungi saya lagi | tolong nomor saya dihapus aja
    stop broadcast nya min | Assalamualaikum, berhenti langganan
""")
OFFERS = phrases("""
    stop promo | STOP PROMO ya | Berhenti promosi | Berhenti berlangganan promo | STOP_PROMOTIONS
    jangan kirim promo lagi | jgn krm promo2 lg dong | ga usah kirimin promo
    promonya distop aja | promonya jangan dikirim lagi | stop, jangan kirim promo lagi
    bisa stop promonya? | hentikan iklan | stop promo dulu | saya tidak mau terima promo
    Stop promotions | no more offers please | stop sending me ads
    unsubscribe from the newsletter | I don't want any more promos
    I'm not interested in your offers anymore | saya tidak mau promo | stop iklannya
    stop sending me discounts | I don't want your promotions | ogah dapet promo lagi
    nggak minat promonya, jangan dikirim lagi | jangan kirim katalog lagi
    info diskon gak usah dikirim lagi
""")
OTHER_TALK = phrases("""
    kapan promonya berhenti? | promonya sudah berhenti ya | promo berhenti?
    jangan kirim dulu paketnya | stop kontak ada? | stop kontak | stop kontaknya kak
    jangan kirim pakai JNE | jangan kirim dulu | stop dulu kak | stop, salah ukuran
    jangan berhenti kirim promo | jangan lupa kirim promo lagi ya
    cara berhenti langganan gimana | bisa berhenti langganan? | kalau sudah, jangan chat lagi
    gak usah pakai promo | ga lagi promo kak | kok gak kirim promo lagi | gak mau pesan lagi
    ga usah kirim lagi | jangan kirim ke saya | stop pesanan saya | berhenti langganan katering
    sudah berhenti kak | Balas STOP untuk berhenti | langganan promo | batalkan promo | ya kak
    I don't get notifications | don't add more | remove my promo | take my number
    near the bus stop | don't stop the offers | how do I unsubscribe? | don't send it yet
    no more stock? | ga usah kak | hapus dari keranjang | gak usah diskon | selamat siang
    jangan kirim katalog | malas keluar | gak dapet diskon
""")


@pytest.mark.parametrize("text", EVERYTHING)
def test_a_request_that_names_no_offers_stops_everything(text):
    assert parse_stop_request(text) == StopRequest(StopScope.ALL)


@pytest.mark.parametrize("text", OFFERS)
def test_a_request_that_names_offers_stops_only_marketing(text):
    assert parse_stop_request(text) == StopRequest(StopScope.MARKETING)


@pytest.mark.parametrize("text", [*OTHER_TALK, None, "", "?", "stop " * 5000])
def test_questions_and_shop_talk_stop_nothing(text):
    assert parse_stop_request(text) is None


@pytest.mark.parametrize(
    ("text", "scope"),
    [
        ("Stop promo ya. Pesanan saya kapan dikirim?", StopScope.MARKETING),
        ("saya sudah bilang jangan kirim promo lagi capek", StopScope.MARKETING),
        ("kok masih dikirimi promo? stop promo", StopScope.MARKETING),
        ("promo mulu, stop", StopScope.MARKETING),
        ("Kenapa chat terus sih. Tolong stop kirim pesan", StopScope.ALL),
        ("kenapa spam terus? STOP", StopScope.ALL),
        ("Salah sambung, jangan hubungi saya lagi", StopScope.ALL),
    ],
)
def test_the_rest_of_a_message_still_needs_a_reply(text, scope):
    assert parse_stop_request(text) == StopRequest(scope, is_whole_message=False)
