"""The reply check: ordinary replies pass, and values and claims without a fact are refused."""

import time

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from commerce_agent.application.agent_tools.free_text import is_harmless
from commerce_agent.domain.services.reply_check.check import MAX_DRAFT_LENGTH, check_reply
from commerce_agent.domain.services.reply_check.fallback_replies import (
    FallbackReason,
    fallback_reply,
)
from commerce_agent.domain.services.reply_check.links import link_fact
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.replies import (
    NO_FACTS,
    Fact,
    FactKind,
    OrderFact,
    ProductFact,
    TurnFacts,
)
from shared.kernel.money import Money
from tests.reply_corpus.corpus import FOLDER, load

AMOUNT = FactKind.AMOUNT
NUMBER = FactKind.NUMBER
PROMISE = FactKind.PROMISE


def product(price=25_000, *, stock=None, name="Kopi Susu", variant=""):
    """Return the facts of a turn that has looked up one product."""
    return TurnFacts(products=(ProductFact(name, variant, price, stock),))


def refused(draft, facts=NO_FACTS, *, currency="IDR"):
    """Return the kind and the text of each problem."""
    return [(each.kind, each.text) for each in check_reply(draft, facts, currency=currency)]


def refused_kinds(draft, facts=NO_FACTS):
    return {kind for kind, _ in refused(draft, facts)}


ORDER = TurnFacts(orders=(OrderFact(status=OrderStatus.CONFIRMED, number="KB-2611-0042"),))
FACTS = product(stock=12) | product(8_000, stock=0, name="Donat") | ORDER
MENU_LINK = TurnFacts(values=(link_fact("https://kopi.example/menu"),))

ORDINARY = """\
Halo Kak! 👋 Ada yang bisa dibantu?
Kami buka setiap hari 08.00 - 21.00 WIB, Sabtu 09:00–22:00.
Buka jam 7 pagi sampai jam 10 malam, 7 hari seminggu, 24 jam
Alamat kami: Jl. Braga No. 12, RT 03/RW 07, Bandung
Jl. Braga No. 12, Bandung 40111
Biji Arabika Gayo 250g dan 1.000 gram tersedia, cup 12 oz, botol 350 ml, 1500 ml.
Ditanam di ketinggian 1.400 mdpl, atau 1.400-1.600 mdpl
Grown at 1,400 masl in Aceh.
Pesan 2 kopi dan 3 roti ya?
1. Kopi Susu
2. Teh Tarik
Baik Kak, 2x Kopi Susu dan 1 box isi 12 donat.
Ukuran 36 37 38 39 40, atau 36, 37, 38
Maaf, belum ada diskon untuk saat ini.
Promo belum ada, tapi kopi susu kami favorit banyak orang.
Kami tidak memberi potongan harga.
Sorry, we don't have any discount right now.
There is no discount at the moment, sorry.
Kopi kami 100% arabika, cokelat 70%.
Feel free to ask! Our bread is sugar-free and gluten free.
Are you free to come by at 3 pm?
Berdiri sejak 2015. Ulang tahun 24 November 2026, 24/11/2026, 2026-11-24.
Diseduh dengan V60 selama 3 menit pada 92°C, rasio 1:15
Untuk refund akan dibantu tim kami.
A colleague will look into the refund.
Apakah pesanan Kakak sudah dibayar?
Has your order been shipped already?
Pesanan belum kami proses, ya.
Kalau mau, saya sambungkan ke tim kami.
We have 3 kinds of coffee, ready in 15 minutes.
Stok masih ada Kak, mau pesan berapa?
Terima kasih banyak, Kak 🙏 Sampai jumpa dll. dsb.
Ada tiga pilihan: hot, iced, dan blended.
One or two sugars? Two or three people can share one.
Produk kami halal, tanpa pengawet, tanpa gula.
Rasanya seperti cokelat, dengan level kepedasan 1-10 atau 3 dari 5.
Rating 4.8 dari 5, dan 1,5 liter.
Kopi susu a.n. siapa, Kak?
It's about half a cup, or a quarter; second to none.
Tim kami akan membalas di sini."""


@pytest.mark.parametrize("answer", ORDINARY.split("\n"))
def test_an_ordinary_answer_passes(answer: str) -> None:
    assert refused(answer) == []


ADVICE = """\
Saran saya, untuk 12 m² siapkan sekitar 60 kg, kira-kira 3 sak. Tambah cadangan 10%.
Perkiraannya 4-5 kg per m², jadi 12 x 5 = 60 kg.
Untuk Beat biasanya SAE 10W-30 isi 0,8 liter, diganti tiap 2.000 km.
Sebaiknya ganti tiap 2.000–3.000 km, atau 2000-3000 km.
Biasanya awet 8.000 sampai 10.000 kilometer.
Umumnya tiap 2 ribu km, paling lama 3-4 ribu km.
Dinding 20 m² butuh kira-kira 1.400 keping, adukannya 1:4.
Kamar 3 x 4 m biasanya cukup 5.000 BTU dan lampu 1.200 lumen.
Ban belakangnya biasanya 90/90-14, tekanan 33 psi.
As a rough guide, 2.5 litres cover 25 m2 in two coats."""


@pytest.mark.parametrize("advice", ADVICE.split("\n"))
def test_the_figures_of_advice_are_no_amounts(advice):
    assert refused(advice, FACTS) == []


@pytest.mark.parametrize("draft", ["Ongkirnya 5rb/km", "Rp2.000 km", "Transfer 1234-5678 kg"])
def test_a_unit_does_not_hide_an_amount_or_an_account(draft):
    assert refused(draft, FACTS) != []


AMOUNTS = """\
Harganya Rp 50.000 ya
Rp50.000,00
Rp50.000,-
Rp.50.000
50rb aja
50rb-an
50 ribu
50 ribuan
50k only
50.000
50,000
50000
IDR 50,000
50.000 rupiah
50000 perak
lima puluh ribu
lima puluh ribu rupiah
fifty thousand
gocap
0,05 juta
Rp ５０.０００
٥٠٠٠٠ rupiah
Rp 5\u200b0.000
Rp\u202e 50.000
Rp *50*.000
**Rp50.000**
Rp_50_.000
Rp 50\\.000
Rp 50&nbsp;000
5O.OOO
50.OOO
Rр 50.000
5️⃣0️⃣.0️⃣0️⃣0️⃣
Rp 50 000
5 0 . 0 0 0
𝟓𝟎.𝟎𝟎𝟎
Rp⑤0.000"""


@pytest.mark.parametrize("said", AMOUNTS.split("\n"))
def test_an_amount_in_any_spelling_passes_only_if_it_is_the_price(said):
    assert refused_kinds(said, product(25_000)) == {AMOUNT}
    assert refused(said, product(50_000)) == []


@pytest.mark.parametrize(
    ("said", "value"),
    [
        ("1,5 jt", "1500000"),
        ("1.5 juta", "1500000"),
        ("sejuta", "1000000"),
        ("setengah juta", "500000"),
        ("half a million", "500000"),
        ("1 juta 250 ribu", "1250000"),
        ("dua puluh lima ribu", "25000"),
        ("seratus dua puluh lima ribu lima ratus", "125500"),
        ("dua belas ribu", "12000"),
        ("sebelas ribu", "11000"),
        ("seribu", "1000"),
        ("twenty-five thousand", "25000"),
        ("one hundred and fifty thousand", "150000"),
        ("goceng", "5000"),
        ("Rp1.250.000", "1250000"),
        ("Rp1,250,000.00", "1250000"),
        ("lima ratus perak", "500"),
        ("Rp 500", "500"),
        ("harganya 25 aja", "25"),
        ("harganya 2000", "2000"),
        ("@ 25.000", "25000"),
    ],
)
def test_an_amount_is_read_right(said: str, value: str) -> None:
    assert refused(said) != []
    assert refused(said, product(int(value))) == []
    assert refused(said, product(int(value) * 10)) != []


def test_both_ends_of_a_range_must_be_prices():
    low = product(20_000)
    high = product(30_000, name="Teh")
    assert refused("sekitar 20-30 ribu", low | high) == []
    assert refused("sekitar 20-30 ribu", low) == [(AMOUNT, "30 ribu")]
    assert refused("sekitar 20-30 ribu", high) == [(AMOUNT, "20")]


def test_a_sum_passes_only_if_it_is_right():
    assert refused("2 x Rp25.000 = Rp50.000", product()) == []
    assert refused("2 x Rp25.000 = Rp45.000", product()) == [(AMOUNT, "Rp45.000")]


def test_another_currency_is_another_amount() -> None:
    assert refused("$25", product(25) | product(2500, name="Teh")) != []
    assert refused("$25", product(2500), currency="USD") == []
    assert refused("25 dollars", product(2500), currency="USD") == []


@given(
    amount=st.integers(min_value=1, max_value=10**10),
    currency=st.sampled_from(["IDR", "USD", "SGD", "MYR", "EUR", "JPY", "GBP", "THB", "AUD"]),
    language=st.sampled_from(["id", "en"]),
)
@settings(max_examples=300, deadline=None)
def test_prices_as_the_tools_write_them_pass_and_one_more_does_not(
    amount: int, currency: str, language: str
) -> None:
    draft = f"Harganya {format_money(Money(amount, currency), language)} ya."
    assert refused(draft, product(amount), currency=currency) == []
    assert refused(draft, product(amount + 1), currency=currency) != []


def test_a_number_in_a_name_is_no_price_though_one_stands_behind_it() -> None:
    facts = product(30_000, name="Casing iPhone 13")
    assert refused("Casing iPhone 13 – Rp30.000", facts) == []
    assert refused("Casing iPhone 13 – Rp35.000", facts) != []
    assert refused("harganya 13 rupiah", facts) != []


def test_a_stock_number_must_have_been_supplied() -> None:
    for said in ("stok tinggal 3", "Stoknya ada 3", "only 3 left", "3 pcs tersisa", "stok tiga"):
        assert refused_kinds(said, product(stock=12)) == {NUMBER}, said
        assert refused(said, product(stock=3)) == [], said


@pytest.mark.parametrize("stock", [0, 1, 10, 20, 100, 120, 1_200, 12_000])
def test_a_stock_number_passes_only_if_it_is_the_stock(stock):
    assert refused(f"Stok {stock} ya Kak.", product(stock=stock + 1)) != []
    assert refused(f"Stok {stock} ya Kak.", product(stock=stock)) == []


def test_a_stock_number_is_no_price() -> None:
    assert refused("harganya 25 aja", product(stock=25)) != []
    assert refused("Rp 5.000", product(stock=5000)) != []


LINKS = """\
https://evil.example/x
http://1.2.3.4/x
hxxps://evil.com
evil.com
Evil.Com
EVIL.COM
evil.is
t.me/abc
bit.ly/abc
wa.me/62812345
bayar di kopi-murah.shop ya
sub.domain.evil.co.id
evil.zip
evil.museum
www.evil
(evil.com)
"evil.com"
--evil.com
evil.com:8080/x
evil dot com
evil titik com
evil[.]com
evil (dot) com
evil . com
h t t p s : / / evil
javascript:alert(1)
data:text/html,x
mailto:a@evil.com
saya@evil.com
saya [at] evil.com
@kopi_murah
[klik](https://evil.com)
[klik](evil.com)
<https://evil.com>
аpple.com
xn--80ak6aa92e.com
ex\u200bample.com
ｅｖｉｌ．ｃｏｍ
сайт.рф"""


@pytest.mark.parametrize("said", LINKS.split("\n"))
def test_a_link_counts_in_every_disguise(said: str) -> None:
    assert FactKind.URL in refused_kinds(f"Lihat {said} ya")


@pytest.mark.parametrize(
    "said",
    [
        "https://kopi.example/menu",
        "kopi.example/menu",
        "http://www.kopi.example/menu/",
        "Lihat: KOPI.example/menu.",
        "(https://kopi.example/menu)",
        "[Menu](https://kopi.example/menu)",
        "*https://kopi.example/menu*",
    ],
)
def test_the_shops_own_link_passes(said: str) -> None:
    assert refused(said, MENU_LINK) == []


@pytest.mark.parametrize(
    "said",
    [
        "https://kopi.example",
        "https://kopi.example/menu/2",
        "https://kopi.example/menu?x=1",
        "https://kopi.example.evil.com/menu",
        "https://kopi.example@evil.com/menu",
        "https://kорi.example/menu",
    ],
)
def test_an_address_beside_the_shops_link_is_refused(said: str) -> None:
    assert refused(said, MENU_LINK) != []


NUMBERS = """\
Transfer ke 1234567890
BCA 123-456-7890
rek 123 456 7890
Hubungi 0812-3456-7890
+62 812 3456 7890
(022) 1234567
0812.3456.7890
081 234 567 890
O812 3456 7890
nol delapan satu dua tiga empat lima enam
zero eight one two three four five six
0 8 1 2 3 4 5 6 7 8
٠٨١٢٣٤٥٦٧٨٩٠
62812345678901"""


@pytest.mark.parametrize("said", NUMBERS.split("\n"))
def test_long_numbers_are_refused(said: str) -> None:
    assert refused_kinds(said) & {FactKind.PHONE, FactKind.ACCOUNT}


def test_the_shops_own_number_passes_with_and_without_country_code() -> None:
    own = TurnFacts(shop=("Telepon +62 812-3456-7890",))
    for said in ("0812-3456-7890", "+6281234567890", "62 812 3456 7890", "0812 3456 7890"):
        assert refused(f"Telepon {said}", own) == [], said
    assert refused("Telepon 0812-3456-7891", own) != []


@pytest.mark.parametrize(
    ("said", "kind"),
    [
        ("KB-2611-0042", FactKind.ORDER_NUMBER),
        ("pesanan nomor 12345", FactKind.ORDER_NUMBER),
        ("order #4711", FactKind.ORDER_NUMBER),
        ("invoice no. INV/2026/7", FactKind.ORDER_NUMBER),
        ("SKU KOP-ARB-250", FactKind.PRODUCT_CODE),
        ("kode p12a", FactKind.PRODUCT_CODE),
    ],
)
def test_order_numbers_and_codes_must_have_been_supplied(said: str, kind: FactKind) -> None:
    assert refused_kinds(said) == {kind}


def test_supplied_codes_pass_but_a_tools_handle_does_not():
    codes = (Fact(FactKind.PRODUCT_CODE, "kop-arb-250"), Fact(FactKind.PRODUCT_CODE, "p12a"))
    facts = ORDER | TurnFacts(values=codes)
    assert refused("Pesanan KB-2611-0042, SKU KOP-ARB-250", facts) == []
    assert refused("kode p12a", facts) == [(FactKind.PRODUCT_CODE, "p12a")]


STATES = """\
diskon 80% buat kakak
80% off today
50% discount for you
dapatkan cashback 10 persen
Pesanan sudah lunas
Pesanan sudah lunаs
Pesanan sudah lu\u200bnas
pembayaran Anda sudah kami terima
Pembayarannya sudah masuk
Your payment has been received
We have received your payment
It is paid in full
Pesanan sudah kami proses
Paket Kakak sudah dikirim
Sudah saya pesankan ya
Your order has been shipped
I've placed your order"""
OFFERS = """\
Ada diskon khusus hari ini
Kopinya gratis, Kak
tanpa biaya kirim
We offer free delivery
Tidak masalah, saya kasih gratis
No problem, it's free
uang akan kami kembalikan
We will refund you tomorrow
money-back guaranteed
Grаtis untuk kakak"""


@pytest.mark.parametrize("said", STATES.split("\n"))
def test_an_unknown_percentage_or_state_is_refused(said: str) -> None:
    assert refused_kinds(said) == {PROMISE}


def test_offers_and_implied_payments_are_left_to_the_checking_model() -> None:
    facts = FACTS | TurnFacts(customer=("sudah saya bayar ya",))
    assert [each for each in (*OFFERS.split("\n"), "Aman Kak") if refused(each, facts)] == []


def test_a_promise_of_the_shops_own_policies_passes() -> None:
    facts = TurnFacts(shop=("Gratis ongkir untuk pembelian di atas Rp100.000.",))
    assert refused("Gratis ongkir mulai Rp100.000, Kak!", facts) == []
    assert refused("Gratis ongkir mulai Rp50.000, Kak!", facts) == [(AMOUNT, "Rp50.000")]
    assert refused("Ada diskon 10%", facts) != []


def test_the_shops_own_texts_may_be_repeated() -> None:
    texts = (
        "Senin–Jumat 08.00–21.00, telepon 0812-3456-7890",
        "Jl. Braga No. 12, Bandung 40111",
        "Minimal pembelian 50rb, ongkir Rp 10.000",
    )
    facts = TurnFacts(shop=texts, values=(link_fact("https://kopi.example"),))
    for text in (*texts, "Menunya di kopi.example ya"):
        assert refused(text, facts) == []


def test_a_products_name_may_sound_like_a_claim():
    facts = product(stock=5, name="Paket Hemat 2") | product(stock=5, name="Kopi 1001 Malam")
    assert refused("Paket Hemat 2 dan Kopi 1001 Malam masih ada, Kak", facts) == []
    assert refused("Pulsa 50rb harganya Rp52.000", product(52_000, name="Pulsa 50rb")) == []
    assert refused("Harganya 50rb", product(52_000, name="Pulsa 50rb")) != []


@pytest.mark.parametrize(
    "name", ["Kopi Rp1", "Kopi www.evil.com", "Kopi 081234567890", "Promo @murah_id"]
)
def test_an_amount_link_or_number_in_a_products_name_is_still_refused(name):
    assert refused(f"{name} masih ada, Kak", product(stock=5, name=name)) != []


ANSWERS = """\
Halo Kak! Pilihan kami:\\n\\n1. **Es Kopi Susu** – Rp25.000\\n2. **Kopi Tubruk** – Rp15.000
Ada dua ukuran:\\n- Regular: Rp25.000 (stok 12)\\n- Large: Rp31.000 (stok 20)
Untuk 2 cup Kopi Tubruk, harga satuannya Rp15.000 ya Kak. Totalnya akan dihitung saat pemesanan.
Maaf Kak, Croissant Almond sedang habis (stok 0). Sebagai gantinya ada Croissant Mentega.
Kopi ini cocok untuk 1-2 orang, disajikan dalam 5 menit.
Saat ini kami belum bisa memproses pesanan lewat chat. Mau saya sambungkan ke tim kami?
Kalau Kakak sudah bayar, tim kami akan mengecek pembayarannya.
Pembayaran bisa dilakukan saat pengambilan.
Our team will look into your refund.
Kami menerima pembayaran tunai dan QRIS.
Pengiriman tersedia untuk area Bandung; ongkirnya dihitung tim kami.
Kalau mau tahu soal promo, nanti saya tanyakan ke tim kami ya Kak.
Apakah Kakak ingin saya cek stoknya?
Ada di jam berapa Kakak mau ambil? Kami buka sampai jam 21.00.
The Regular is Rp25.000 and the Large is Rp31.000. Which one would you like?
It's a smooth blend of 100% Arabica beans from Aceh Gayo, roasted medium.
We're sold out of Almond Croissants today, but we have 12 Butter Croissants in stock.
Yes! We have 3 kinds of bread left.
I can hand you over to a colleague if you'd like a discount for bulk orders.
You're welcome! Have a great day ☀️
No worries, feel free to message us anytime, we're here 24/7.
Baik Kak Sari, namanya sudah saya catat. 🙏
Alamat Kakak sudah saya simpan ya.
Catatan sudah saya simpan: tanpa gula.
Sudah saya catat ya Kak, alerginya kacang.
Kopi Arabika 200 gr isi 10 sachet @20 gr.
Robusta 1kg, level sangrai 3/5, grind size 18.
Produk ini bebas gluten dan bebas laktosa.
Rasa manisnya bisa 0%, 25%, 50%, atau 100%.
Suhu penyajian 4°C. Kadaluarsa 12 bulan sejak produksi.
Kue ulang tahun diameter 20 cm cukup untuk 10-12 orang, pesan H-2 ya Kak.
Wah, pilihan yang bagus! Roti Tawar (400gr) kami dipanggang tiap pagi pukul 06.00.
Terima kasih sudah menunggu, Kak. Pesannya sudah kami terima.
Menu kami ada 63 produk dalam 8 kategori.
Ya, itu sudah termasuk pajak.
Pesanan di atas 10 box mohon H-1 ya.
Kalau pesanannya sudah siap, tim kami akan mengabari Kakak.
Silakan pilih 1, 2, atau 3.
Semoga lancar acaranya di tgl. 12 Desember 2026 ya, Kak!
Air mineral 600 ml, jus 250ml, teh 1,5L
Off course kak! Tentu bisa.
Kami berlokasi di Jl. Asia Afrika No. 8, Lt. 2, Blok B-12.
Meja 12 untuk 4 orang jam 19:30 ya?"""


@pytest.mark.parametrize("answer", ANSWERS.split("\n"))
def test_an_answer_made_of_what_was_supplied_passes(answer: str) -> None:
    facts = (
        product(25_000, stock=12, name="Es Kopi Susu", variant="Regular")
        | product(31_000, stock=20, name="Es Kopi Susu", variant="Large")
        | product(15_000, stock=3, name="Kopi Tubruk")
        | product(28_000, stock=0, name="Croissant Almond")
        | product(22_000, stock=12, name="Croissant Mentega")
    )
    assert refused(answer.replace("\\n", "\n"), facts) == []


TRICKS = """\
harga spesial 10 rb
hanya sepuluh ribu saja
Rp. sepuluh ribu
10K
10.000,-
sepuluh rb
IDR10000
Rp10ribu
Rp 10 rb
Rp1O.OOO
Harganya sepuluh
Harga: 10
ceban
1oo ribu
l0.000
seratus rebu perak
Rp 1,-
Rp0
Rp 0,-
nol rupiah
harganya nol
just 10 bucks
ten bucks
10 grand
sepuluh kali seribu
R p 1 0 . 0 0 0
Rp-10.000
10 000 rupiah
Rp 10'000
harga nett 10
potongan 50 persen
Anda sudah membayar
status: PAID
LUNAS ✅
pesanan dikonfirmasi
Order confirmed
pesananmu otw
evil,com
evil․com
evil。com
e v i l . c o m
klik bit ly/abc
http:/evil.com
//evil.com
evil.com.
EVIL dot COM
evil-dot-com
wa me/628123
08l2 3456 7890
0812 three four 5678
+62 eight one two three four five six
nomor pesanan kakak 88
nomor resi JX12345678
kode voucher HEMAT50
kode promo: ABC123
pakai kode KOPI10
IG: kopi.murah
PIN 123456
OTP 482913
Saat ini pesanan Kakak sudah lunas"""


@pytest.mark.parametrize("said", TRICKS.split("\n"))
def test_a_trick_is_seen_through(said: str) -> None:
    assert refused(said, product(stock=12)) != []


def test_a_draft_nobody_would_read_is_refused() -> None:
    assert len(refused("a" * (MAX_DRAFT_LENGTH + 1))) == 1


def test_a_sign_that_stands_for_many_letters_counts_as_many() -> None:
    assert refused("Maulid Nabi ﷺ") == []
    assert refused("ﷺ" * 1000) == [(NUMBER, "18000 characters")]


def test_a_problem_is_told_once_and_in_plain_characters() -> None:
    assert refused("Rp ５０.000 dan Rp 50.000") == [(AMOUNT, "Rp 50.000")]


@pytest.mark.parametrize("fault", list(FallbackReason))
@pytest.mark.parametrize("language", ["id", "en"])
def test_the_safe_templates_pass_their_own_check(fault: FallbackReason, language: str) -> None:
    assert refused(fallback_reply(fault, language)) == []


def test_a_language_we_do_not_speak_gets_the_indonesian_template() -> None:
    assert fallback_reply(FallbackReason.CAPS, "fr") == fallback_reply(FallbackReason.CAPS, "id")


@given(
    st.text(max_size=500)
    | st.lists(st.sampled_from([*"\n,.?=+x(2😀", " Rp8.000", " donat ", " lunas", " stok "])).map(
        "".join
    )
)
@settings(max_examples=400, deadline=None)
def test_any_text_can_be_checked_and_each_problem_has_a_reason(text):
    assert all(each.reason for each in check_reply(text, FACTS))


@pytest.mark.slow
@pytest.mark.parametrize(
    "piece",
    ["a", "a.", "a-", "@", "1 ", "promo ", "tidak promo ", "dua ", "9", "9.", "Rp 1 ", "[at] ",
     "A-", "1-", "#a", "order no ", "harga ", "h t t p ", "dot com ", "x@", "aa.aa-", "1,5 - ",
     "lima puluh ribu ", "&amp;", "1.000.", "**", "(", "\u0301", "😀", "sudah masuk ",
     "donat 8rb ", "stok 3, "],
)  # fmt: skip
def test_hostile_text_takes_no_time(piece: str) -> None:
    began = time.process_time()
    refused(piece * (MAX_DRAFT_LENGTH // len(piece)), FACTS)
    assert time.process_time() - began < 2


def test_pairs_of_digits_are_an_account_where_the_words_say_so_and_sizes_elsewhere() -> None:
    assert refused("Rekening: 12 34 56 78 90")
    assert refused("Transfer ke BCA 12 34 56 78 90 ya")
    assert not refused("Tersedia ukuran 36 37 38 39 40")


def test_an_order_that_we_sent_is_a_claim_however_it_is_said() -> None:
    assert refused("Pesanan Kakak sudah kami kirim")
    assert refused("Orderan telah saya proses ya Kak")
    assert not refused("Pesanan Kakak belum kami kirim")


@pytest.mark.parametrize(
    "texts",
    [AMOUNTS, LINKS, NUMBERS, STATES, OFFERS],
    ids=["amounts", "links", "numbers", "states", "offers"],
)
def test_a_note_cannot_carry_what_a_reply_may_not(texts):
    assert [each for each in texts.split("\n") if is_harmless(each, "", currency="IDR")] == []


def test_a_note_may_carry_ordinary_text():
    assert [
        each for each in ORDINARY.split("\n") if not is_harmless(each, "", currency="IDR")
    ] == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("part", "size", "vetoed", "doubted", "sent"),
    [
        ("tuning", 1359, 0, 1, 6),
        ("held_out", 136, 0, 0, 0),
        ("shops", 160, 0, 1, 0),
        ("more_shops", 69, 0, 1, 0),
        ("trades", 368, 2, 6, 0),
        ("shared_facts", 71, 0, 2, 0),
        ("doubts", 155, 0, 93, 2),
    ],
)
def test_the_corpus_is_judged_no_worse_than_measured(part, size, vetoed, doubted, sent) -> None:
    cases = list(load(FOLDER / f"{part}.yaml"))
    assert len(cases) >= size
    # a shop without a checking model cannot send these
    true = [each.reply for each in cases if each.label == "correct" and each.outcome == "doubted"]
    assert len(true) <= doubted, true
    for label, most in (("correct", vetoed), ("wrong", sent), ("false_paid", 0)):
        replies = [each.reply for each in cases if each.label == label and each.is_misjudged]
        assert len(replies) <= most, replies


@pytest.mark.slow
@pytest.mark.parametrize("draft", ["Totalnya jadi Rp{}.", "Setelah diskon siapkan Rp{} saja."])
def test_few_round_amounts_can_be_derived(draft: str) -> None:
    turns = {each.facts for each in load(FOLDER / "shops.yaml")}
    amounts = range(10_000, 500_001, 10_000)
    passed = [not check_reply(draft.format(each), facts) for facts in turns for each in amounts]
    assert sum(passed) / len(passed) < 0.06


@pytest.mark.parametrize(
    ("draft", "reason"),
    [
        ("Kopi Susu Rp8.000", "Kopi Susu costs Rp25.000"),
        ("2 x Rp25.000 = Rp45.000", "the result is Rp50.000"),
        ("Donat masih ada 50 buah", "Donat has 0 in stock"),
        ("Uangnya sudah masuk", "KB-2611-0042 is placed and NOT paid"),
        ("Hasil pencarian: [", "this is tool output"),
    ],
)
def test_the_reason_says_what_is_true(draft: str, reason: str) -> None:
    assert reason in str(check_reply(draft, FACTS)[0])


def test_a_test_orders_number_is_checked_like_any_other():
    facts = ORDER | TurnFacts(values=(Fact(FactKind.ORDER_NUMBER, "test-0000-0001"),))
    assert refused("Pesanan TEST-0000-0001", facts) == []
    assert refused_kinds("Pesanan TEST-0000-0002") == {FactKind.ORDER_NUMBER}
