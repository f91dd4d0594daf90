"""The offline model's vocabulary: word lists for Indonesian and English chat."""

import re
from collections.abc import Iterator
from importlib import resources


def _words(text: str) -> frozenset[str]:
    return frozenset(text.split())


def _meanings(text: str) -> Iterator[tuple[str, str]]:
    """Yield each word of ``slang.txt`` with its standard form."""
    for line in text.splitlines():
        meaning, colon, written = line.partition(": ")
        if colon and not line.startswith("#"):
            yield from ((word, meaning) for word in written.split())


SLANG = dict(_meanings(resources.files(__package__).joinpath("slang.txt").read_text("utf-8")))
"""Short forms and the words they stand for."""

TYPO_TARGETS = (
    "berapa", "harga", "makasih", "selamat", "alamat", "lokasi", "pesan", "komplain",
    "rekomendasi", "tersedia", "katalog", "produk", "terima", "available", "address", "location",
    "recommend", "recommendation", "complaint", "thanks", "hello", "goodbye", "price", "opening",
    "delivery", "manusia", "bayar", "murah", "dingin", "panas", "sambungkan", "please", "admin",
)  # fmt: skip
"""Intent keywords whose typos are corrected. The catalogue search handles product names."""

INDONESIAN = _words(
    "halo hai pagi siang sore malam selamat assalamualaikum permisi kak mbak mas bang pak bu min "
    "ada apa saja yang berapa harga stok tidak mau ingin saya kami kamu anda ini itu di mana ke "
    "dari untuk dengan dan atau juga bisa boleh tolong minta lihat cari punya jual beli pesan "
    "makasih terima kasih sama ya iya oke dong sih deh kok nih lagi masih sudah belum jam buka "
    "tutup alamat lokasi sampai jumpa bukan kalau bagaimana kenapa siapa nama panggil orang "
    "manusia bicara ngobrol sambungkan komplain kecewa murah termurah paling enak rekomendasi "
    "kedua pertama ketiga nomor jualan hari besok sekarang antar kirim ongkir bayar pakai banget "
    "semua habis sisa tersedia bahasa baik jangan batal tambah hapus ganti jadi kurangi cukup "
    "ambil pesanan transfer salah tapi terus"
)
INDONESIAN_TALK = _words(
    "nanti jangan kayak kemarin begitu sampai sampe banget semua berapa barang minta mungkin "
    "tunggu langsung dulu bantu masih belum sudah tanya orang rumah kantor depan sebelah selalu "
    "kalau karena tetap sendiri ketemu hubungi kabari kirim bayar harga gimana bagaimana cepat"
)
"""Words that are often typed without their vowels."""
FOOD = _words(
    "dingin panas manis besar kecil kopi teh roti kue susu coklat keju pisang air minum minuman "
    "makan makanan cold hot iced sweet large small coffee tea bread cake milk chocolate cheese "
    "banana drink drinks food pastry pastries"
)
ENGLISH = _words(
    "hello hi hey good morning afternoon evening what which who where when how much many is are "
    "the a an i you your we they do does have has any some of for me my it this that these those "
    "want would like to can could get please thanks thank see there price cost stock available "
    "open opening close hours address location human person someone talk speak complaint order "
    "buy take cheap cheapest and or with about tell more show recommend recommendation best yes "
    "no not sure name call goodbye bye second first third one left today tomorrow in english "
    "delivery deliver pay paid will give something anything add remove change cancel checkout "
    "send ship pick up all total link also another"
)

FILLER = _words(
    "kak mbak mas bang pak bu min gan sis om tante dek bro ya iya dong sih deh kok ini itu kan "
    "lah loh lho ada apa saja yang mau ingin saya kami kamu anda tolong minta lihat liat tanya "
    "nanya cari punya jual jualan beli pesan order untuk dengan di sini situ dari ke bisa boleh "
    "dapat berapa harga stok tidak masih sudah belum lagi juga tapi terus kalau jadi bagaimana "
    "sekarang hari toko tokonya kedai nya nyari nyobain coba banget sangat paling semua jenis "
    "macam macamnya pilihan varian variannya produk barang per satu sebuah buah porsi pcs biji "
    "bungkus gelas cup cangkir botol kotak yah eh oh hmm um wah nah aduh maaf permisi infonya "
    "info halo hai hi hello hey tersedia ready kah mana begitu seperti kayak mungkin lain lainnya "
    "selain enak enaknya oke sip siap nomor no tau tahu emang memang langsung dulu nanti besok "
    "pun para oleh adalah kakaknya kira-kira kira yuk ayo dikit sedikit banyak disini a an the i "
    "we you he she it they me my your our us do does did have has had any some of for is are was "
    "be been am what which who how much many want would like to can could get got please there "
    "here this that these those one ones with in on at by from about tell show give see look "
    "looking find need let know buy take will just also still not now today and or something "
    "anything else more other price prices cost stock available sell selling serve offer make "
    "kind kinds type types options shop store item items product products so left okay ok yes "
    "sure good great nice let's too if then but"
)
"""Words that never name a product, in either language."""

BUYING = _words(
    "tukar ganti ubah hapus batal salah rusak butuh perlu pilih titip pikir pikir-pikir kabari "
    "kabarin assalamualaikum alhamdulillah sesuai pas banyakan kebanyakan kejauhan jauh dekat "
    "motor normal sayang tersebut keduanya ketiganya masing-masing sebanyak kira-kira "
    "garansi warna ukuran rasa model tadi kemarin barusan semula awal usah sndiri sendiri "
    "sendirian kurangi segitu apa-apa harganya kasih lebih kurang ambil tambah bungkus bungkusin "
    "bikin bikinin buatkan masukkan masukin catat siapkan get have take add give gimme bring put "
    "include pesankan order-in another extra jadikan total wants mohon segera buruan cepat hari "
    "tanggal kali kali-ini sekalian dibungkus ditambah maksud pesanan uang duit struk bukti saldo "
    "bca bri bni bsi mandiri seabank jago cimb "
    "rekening qris gopay ovo dana shopeepay transfer tunai cash cod debit diskon discount promo "
    "gratis free bonus murah murahin nego korting kalo rumah alamat kirim antar ambilnya bayar "
    "pembayaran payment pay lain-lain daftar pakai pelanggan makasih thanks terima nama selamat "
    "pagi siang sore malam sama-sama kabar hehe haha wkwk wkwkwk hihi name thank morning evening "
    "kegedean kepanjangan kependekan kesempitan kelonggaran kemanisan keasinan kepedesan "
    "kemahalan kebesaran kekecilan libur kembalikan retur klaim juta ribu rupiah mililiter "
    "sentimeter yup nett net tunggu nunggu menunggu susul pisah "
    "dipisah minimal minimum maksimal satuan persis tulisan persen percent status resi "
    "proses diproses tunda ditunda cetak cetakin kebalik terbalik ketuker tertukar keliru mateng "
    "matang"
)
"""Shopping and payment words, which never name a product."""

COUNTERS = _words(
    "tangkai kuntum stems stem susun warna daun loaf loaves jar jars cans tray tub bar bars pcs "
    "pc buah biji bungkus porsi cup cups gelas cangkir botol kotak box dus pack pak paket potong "
    "loyang toples kaleng batang lembar pasang ekor helai keping slice slices pieces piece "
    "bottles bottle packs boxes bags bag pairs pair set kantong sachet item items mangkuk piring "
    "glasses glass of strip sak karung rim kodi tablet tube jerigen galon roll rol renteng ikat "
    "karton kardus krat tusuk bks btl ktk unit tabung slop gros sisir buket drum ember"
)
"""Counting units, which stand between a number and an item."""

VOCATIVES = _words(
    "oma opa eyang mbah budhe bude pakde pakdhe paman bibi haji ustad ustadz lurah mak kak kakak "
    "mbak mas bang abang pak bapak bu ibu bun bund bunda min gan sis sist om tante dek adek bro "
    "bos boss juragan neng kang uda uni cak cik ci koh ko mpok say beb mom mami cuy coy nak kek "
    "nek sob guys pok ncang encing bli mbok daeng lik lek gus dong deh sih nih lah kok yah "
    "please plis"
)
"""Forms of address and chat particles, which can be dropped without changing the meaning."""

YES_WORDS = _words(
    "ya iya yup yap yep yoi yes yeah yea oke sip siap setuju deal lanjut gas gass gaskeun boleh "
    "benar betul bener tentu sure right correct confirm confirmed agreed ok jadi mau baik cocok "
    "perfect sah segitu"
)
YES_FILLERS = VOCATIVES | _words(
    "silakan nah oh ooh begitu tersebut silahkan proses diproses kak mbak mas bang pak bu min gan "
    "sis dong deh sih nih lah itu saja ini sudah semua apa-apa please thanks thank you makasih "
    "terima kasih that is the it all of course go ahead i am we good great fine tolong langsung "
    "aku saya bos om tante banget sekali and dan looks everything ditunggu segera kok lho "
    "totalnya alamatnya jumlahnya hehe haha wkwk alhamdulillah"
)
"""Words that may accompany a yes without changing its meaning."""

SMALL_TALK = _words(resources.files(__package__).joinpath("small_talk.txt").read_text("utf-8"))
"""The commonest words of both languages, after the lists of stopwords-iso (MIT), and of chats."""

JOINERS = frozenset({"dan", "sama", "and", "plus", "atau", "or", ",", "&", "+"})

QUANTITIES = _words(
    "satu dua tiga empat lima enam tujuh delapan sembilan sepuluh sebiji setengah one two three "
    "four five six seven eight nine ten dozen lusin couple"
)

MODIFIERS = {
    "dingin": ("dingin", "ice", "iced", "es", "cold"),
    "es": ("dingin", "ice", "iced", "es", "cold"),
    "ice": ("dingin", "ice", "iced", "es", "cold"),
    "iced": ("dingin", "ice", "iced", "es", "cold"),
    "cold": ("dingin", "ice", "iced", "es", "cold"),
    "panas": ("panas", "hot", "hangat"),
    "hangat": ("panas", "hot", "hangat"),
    "hot": ("panas", "hot", "hangat"),
    "besar": ("besar", "large", "jumbo", "l"),
    "gede": ("besar", "large", "jumbo", "l"),
    "large": ("besar", "large", "jumbo", "l"),
    "kecil": ("kecil", "small", "mini", "regular", "s"),
    "small": ("kecil", "small", "mini", "regular", "s"),
    "manis": ("manis", "sweet", "gula"),
    "sweet": ("manis", "sweet", "gula"),
    "asin": ("asin", "savory", "gurih", "keju"),
    "gurih": ("gurih", "asin", "savory", "keju"),
    "savory": ("gurih", "asin", "savory", "keju"),
    "coklat": ("coklat", "cokelat", "chocolate", "choco"),
    "chocolate": ("coklat", "cokelat", "chocolate", "choco"),
    "keju": ("keju", "cheese"),
    "cheese": ("keju", "cheese"),
}
"""Words that narrow the current topic, with their synonyms in product names."""

FLAVOURS = _words("coklat cokelat chocolate keju cheese")
"""Modifiers that are also products, except after "yang" ("yang keju")."""

COLOURS = _words(
    "hitam putih merah biru hijau kuning krem pink abu abu-abu ungu oranye sage navy maroon black "
    "white red blue green yellow brown grey gray purple cream "
    "emas perak gold silver toska tosca lilac beige khaki mustard"
)
SIZE_WORDS = _words(
    "s m l xl xxl xs regular reguler medium sedang jumbo large small besar kecil gede"
)
CHEAP = _words("murah termurah cheap cheapest affordable terjangkau")
SUPERLATIVES = _words("paling termurah cheapest")
SMALL_WORDS = (
    _words("terkecil kecil pendek small short mini little tipis smallest smaller shorter") | CHEAP
)
LARGE_WORDS = _words(
    "terbesar besar gede panjang jumbo large big long tinggi tebal biggest largest larger bigger "
    "longer"
)
EXTREMES = SMALL_WORDS | LARGE_WORDS
"""Words that select the smallest or largest of numerically named variants."""
VARIANT_WORDS = (
    COLOURS
    | SIZE_WORDS
    | _words(
        "utuh potong coklat whole slice bubuk biji giling halus kasar original ori pedas plain"
        " polos"
    )
)
"""Words that describe a variant and never name a product."""

ORDINALS = {
    "pertama": 1, "kesatu": 1, "kedua": 2, "ketiga": 3, "keempat": 4, "kelima": 5, "keenam": 6,
    "ketujuh": 7, "kedelapan": 8, "terakhir": -1, "first": 1, "second": 2, "third": 3,
    "fourth": 4, "fifth": 5, "sixth": 6, "seventh": 7, "eighth": 8, "last": -1,
}  # fmt: skip

EMOJI = re.compile(r"[\U0001F000-\U0001FAFF\u2190-\u2BFF\uFE0F\u200D]+")

_PAIRS = """
    pizza piza|burger hamburger
    exchange tukar ganti fit muat kegedean kebesaran kekecilan kesempitan|return kembalikan
    warranty guarantee garansi|size ukuran|cleaner pembersih|fresh segar
    leather kulit|sunflower matahari|lily lilies lili|wheat gandum|teether gigit
    diapers nappies popok|wipes tisu|sausage sosis|bun buns roti|mouse mice|kopi coffee|teh tea
    susu milk|roti bread|kue cake bolu|cokelat coklat chocolate choco|keju cheese|mentega butter
    gula sugar|madu honey|jahe ginger|pisang banana|jeruk orange|stroberi strawberry
    mangga mango|alpukat avocado alpokat|kelapa coconut|kacang peanut nut|telur egg eggs
    sapi beef|ayam chicken|ikan fish|udang shrimp prawn|nasi rice|mie mi noodle
    donat donut doughnut|kentang potato|mawar rose|buket bouquet|tangkai stem stems batang
    anggrek orchid|kartu card|kukis cookie cookies|es ice iced dingin cold|panas hot hangat
    manis sweet|asin salty|besar gede large big jumbo|kecil small mini|large l|small s
    reguler regular sedang medium|medium m|hitam black item|putih white|merah red|biru blue
    hijau green|kuning yellow|abu-abu abu grey gray|cokelat coklat brown|tua dark|muda light
    krem cream|merah-muda pink|utuh whole
    potong slice sliced potongan|bubuk powder ground giling|biji beans bean|sabun soap
    baju shirt kemeja|kaos tshirt t-shirt|celana pants trousers|sepatu shoes|tas bag
    topi hat cap|air water|sirup syrup|bunga flower flowers|lilin candle|buku book|pena pen
    pedas spicy pedes|original ori biasa polos plain|pria cowok men laki-laki|wanita cewek women
    fries goreng|fried goreng|grilled bakar panggang|steamed kukus|school sekolah
    coloring colouring mewarnai warna|pencil pensil|eraser penghapus|doll boneka|toy mainan
    ball bola|umbrella payung|wallet dompet|belt sabuk|scarf syal|socks sock|towel handuk
    pillow bantal|blanket selimut|bottle botol|glass gelas|plate piring|bowl mangkuk
    spoon sendok|knife pisau|pan wajan|lamp lampu|cable kabel|battery baterai|phone hp ponsel
    case casing|screen layar|headset earphone|cat kucing|dog anjing|bird burung
    food makanan pakan|sand pasir litter|plant tanaman|soil tanah|fertilizer pupuk
    seed seeds benih bibit|vegetable vegetables sayur|fruit fruits buah|apple apel
    grape grapes anggur|watermelon semangka|pineapple nanas|corn jagung|carrot wortel
    onion bawang|elpiji lpg gas|chili cabai sambal|tofu tahu|soup sup soto|meatball meatballs bakso
    dumpling dumplings pangsit siomay|cracker crackers kerupuk|chips keripik|juice jus
    oil minyak|salt garam|flour tepung|shampoo sampo|toothpaste odol|diaper diapers popok
    tissue tisu|medicine obat|mask masker|glove gloves|brush kuas sikat|nail nails paku
    cement semen|screw sekrup baut|wood kayu|iron besi|rope tali|ladder tangga|hammer palu
    bike bicycle sepeda|tire tyre ban|helmet helm|motorcycle motor|bed kasur|table meja
    chair kursi|cupboard lemari|curtain gorden|carpet karpet|mirror cermin|broom sapu
    bucket ember|ring cincin|necklace kalung|bracelet gelang|earrings anting|perfume parfum
    lipstick lipstik|dress gaun gamis|skirt rok|jacket jaket|sandal sandals sandal
    dry kering|wet basah|adult dewasa|warranty garansi|shipping ongkir postage
    complaint complain komplain keluhan|broken damaged rusak cacat|deliver antar pengantaran
    return retur tukar exchange kembalikan|return retur diretur dikembalikan kembalikan
    arrives arrive sampai tiba datang
    cicilan cicil kredit angsuran installments installment instalments instalment
    folding foldable lipat|hardcover hardback keras|softcover paperback biasa
    micin msg vetsin|english inggris|dictionary kamus|comic comics komik|prayer sholat salat
    drinking water minum
    shuttlecock kok|racket raket|mat matras|skipping lompat|kit set paket
    veil hijab kerudung jilbab|girl perempuan|baby bayi|kid kids anak|set set paket
"""
_GROUPS = [frozenset(each.split()) for each in _PAIRS.replace("\n", "|").split("|")]
SYNONYMS = {
    word: frozenset().union(*(group for group in _GROUPS if word in group)) - {word}
    for group in _GROUPS
    for word in group
}
"""Synonyms for products, colours and sizes, since shops mix both languages."""
