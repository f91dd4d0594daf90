"""Patterns for questions about the shop, its staff and existing orders.

They are matched against normalised text: lower case, without slang or punctuation.
"""

from typing import Final

from offline_model.parsing.intents import Intent, Phrases, phrases

_PEOPLE = (
    r"(?:manusia|orang|admin|cs|staf|staff|customer service|human|person|agent|agen|someone"
    r"|owner|bagian \S+|manajer|manager|atasan|supervisor|pemilik|penjual|kasir|operator|people"
    r"|representative|pegawai|karyawan)"
)
_SHOP = (
    r"(?:toko|kedai|bengkel|warung|salon|butik|apotek|ruko|kios|lapak|resto|gerai|outlet|lokasi"
    r"|alamat|tempat|posisi)"
)
_DEFECTS = (
    r"(?:layu|mati|salah (?:warna|ukuran|kirim)|putus|retak|pecah"
    r"|sobek|robek|bolong|penyok|bocor|luntur|lecet|cacat|hancur|busuk|bau"
    r"|asem|gosong|mentah|(?:rambut|lalat|semut|kecoa)(?:nya)?"
    r"|berjamur|jamuran|basi|rusak|tumpah|copot|patah|kesetrum|error|tidak (?:nyala|menyala|hidup"
    r"|bisa (?:(?:di)?pakai|nyala)|berfungsi|jalan|sesuai)|beda (?:warna|(?:sama|dari|dengan) foto)"
    r"|dead|cracked|torn|leaking|wilted|rotten|defective|does not work|not working)"
)
"""Defects that customers report in delivered goods."""

SHOP_PHRASES: Final[Phrases] = (
    (
        Intent.WHO,
        phrases(
            rf"(?:ini|kamu|anda) (?:siapa|bot|robot|ai|{_PEOPLE} atau bot)(?: ya)?",
            r"(?:siapa|who) (?:ini|kamu|anda|are you|is this)",
            r"are you (?:a |an )?(?:bot|robot|ai|human|real(?: person)?|person)",
            rf"ini (?:dengan )?(?:{_PEOPLE}|bot)(?: asli)? (?:atau|apa|ya|kah)(?: bot| robot)?",
            r"is this (?:a |an )?(?:bot|robot|ai|human|real person)",
            r"bot (?:ya|kah|bukan)|ini (?:benar|beneran) \S+(?: (?:apa|atau) \S+)?",
        ),
    ),
    (
        Intent.HOW_TO_ORDER,
        phrases(
            r"how (?:(?:do|can|should) (?:i|we)|to) (?:order|buy|(?:place|make) an order)$",
            r"how does (?:this|it|ordering) work|what can (?:you|i) do(?: here)?$"
            r"|^(?:can you |i need )?help(?: me)?(?: please)?$",
            r"(?:bagaimana )?cara(?:nya)? (?:pesan|order|beli|pemesanan|belanja)(?:nya)?"
            r"(?= bagaimana| kak| ya| dong|$)|(?:pesan|order)(?:nya)? bagaimana cara(?:nya)?",
        ),
    ),
    (
        Intent.PERSON,
        phrases(
            r"(?:bicara|ngobrol|ngomong|chat|hubungi|hubungkan|sambungkan|kontak|panggilkan"
            rf"|connect|talk|speak|transfer|contact|reach)(?: \S+){{0,4}}? {_PEOPLE}(?:nya)?",
            r"(?:minta|mau|butuh|need|want|get)"
            rf"(?: (?:ke|sama|dengan|a|an|to|me|langsung|real))* {_PEOPLE}(?:nya)?(?! mode)",
            r"(?:bisa |minta |tolong |boleh )*(?:di)?(?:telpon|telepon|telp)(?: \S+)?|call me"
            r"|phone call",
            r"customer service|real person|human(?: please)?|live agent",
            r"^(?:admin|cs|operator)(?:nya)?(?: (?:dong|please|mana|ada))*$",
            r"jangan bot|bukan bot|(?:tidak|no|not) (?:mau )?(?:a )?bot",
        ),
    ),
    (
        Intent.COMPLAINT,
        phrases(
            r"komplain(?:nya)?|complain|complaint|lapor|laporkan|kecewa|mengecewakan|disappointed",
            r"refund|money back|ganti rugi|(?:uang|duit|dana)\S*(?: \S+){0,2} (?:di)?"
            r"(?:kembali|balik)(?:in|kan)?"
            r"|(?:kembali|balik)(?:in|kan)(?: \S+){0,2} (?:uang|duit|dana)\S*",
            r"(?:ke|ter)potong|(?:charged|debited|bayar|transfer|tagih\S*)(?: \S+)? (?:twice|dobel"
            r"|double|(?:2|dua) kali|2x)|parah|kapok|kesal|kesel|marah|bohong|ditipu|nipu|becus"
            r"|ridiculous|unacceptable|worst|disgusting|rude|angry|jutek|kasar banget",
            r"(?:sudah|dari|been)(?=.*(?:tunggu|nunggu|waiting|belum|mana))(?: \S+){0,4}"
            r" (?:sejam|jam(?= lebih| belum| nunggu| ,|$)|menit|lama|tadi pagi|hours?|minutes)"
            r"|(?:nunggu|menunggu)(?: \S+){0,2} (?:sejam|lama|dari tadi)|kok(?: \S+){0,2} belum"
            r" (?:sampai|datang|kirim|antar)\S*",
            r"basi|sakit perut|kadaluarsa|kedaluwarsa|expired|penipu(?:an)?|scam|sudah basi"
            r"|keracunan|barang(?:nya)? rusak",
            r"(?:pesanan|orderan|order|kue|roti|kopi|paket)(?: ?nya)?(?: saya)? (?:salah|kurang"
            r"|rusak|basi|tumpah|bocor|hancur|penyok|tidak (?:sesuai|lengkap)"
            r"|belum (?:sampai|datang))",
            r"(?:dat[ae]ng|sampai|terima|diterima|beli|pesan|dibuka|dipakai|kemarin|barusan)"
            rf"(?: \S+){{0,6}} {_DEFECTS}",
            rf"(?:arrived|received|came|bought)(?: \S+){{0,5}} {_DEFECTS}",
            r"(?:pesanan|orderan|order|paket|barang)(?:nya)?(?: \S+){0,3}"
            r" belum (?:sampai|datang|tiba)",
            r"(?<!maaf )(?<!sorry )salah (?:kirim|pesanan|order|barang)"
            r"|pelayanan buruk|lama banget|jelek banget",
            r"(?:dingin|meleleh|lembek) (?:waktu|pas|saat) (?:sampai|datang|terima)"
            r"|(?:sampai|datang)(?: \S+)? sudah (?:dingin|meleleh|cair)|arrived (?:cold|melted)",
            r"wrong (?:order|item)|(?:never|not|hasn't|did not) arrived?|stale|spoiled|broken"
            r"|damaged|terrible|awful|horrible",
        ),
    ),
    (
        Intent.ORDER_STATUS,
        phrases(
            r"(?:status|cek|check|lacak|track)(?: \S+)? (?:pesanan|orderan|order|paket)(?: saya)?",
            r"(?:pesanan|orderan|paket)(?:nya)?(?: saya)?"
            r" (?:sudah|sampai|di mana|mana|kapan|bagaimana)(?: \S+)?",
            r"(?:pesanan|orderan) saya|where is my (?:order|package)|my order",
            r"batal(?:kan)? (?:pesanan|order(?:an)?)|cancel(?: my)? order",
        ),
    ),
    (
        Intent.RESTOCK,
        phrases(
            r"kapan(?: \S+)? (?:ada|ready|tersedia|masuk|datang|restok|stok)"
            r"(?: stok)?(?: lagi| baru)",
            r"(?:kabari|kabarin|infokan|infoin|info|hubungi|let me know)(?: \S+){0,3}"
            r" (?:kalau|when|if) (?:\S+ ){0,2}(?:ada|ready|tersedia|masuk|restok|available|back)",
            r"(?:kapan |bakal |akan )?(?:re-?stok|restock)(?: (?:lagi|kapan))*",
            r"when (?:will|do) (?:it|they|you)(?: be| get| have)?(?: \S+){0,2} (?:again|back|more)"
            r"(?: in stok)?|back in stok",
        ),
    ),
    (
        Intent.PROFILE_QUESTION,
        phrases(
            r"nama saya (?:siapa|apa)|siapa nama saya|what is my name",
            r"(?:apa )?(?:alamat|data|profil) saya"
            r" (?:apa|di mana|yang (?:terdaftar|tersimpan)(?: apa)?)",
            r"(?:cek|lihat) (?:alamat|data|profil) saya|what is my address|my (?:profile|details)",
            r"(?:do you )?(?:know|remember) (?:me|my name|my address)",
            r"(?:masih )?(?:ingat|kenal) saya",
        ),
    ),
    (
        Intent.HOURS,
        phrases(
            r"jam (?:buka|tutup|operasional|kerja|berapa(?: sampai jam berapa)?)(?: berapa)?"
            r"(?: \S+)?",
            r"(?:masih |sudah |apa )?(?:buka|tutup) (?:jam|sampai|hari|dari|kapan|tidak|sekarang"
            r"|besok|minggu|sabtu|terus|nya)(?: \S+){0,3}",
            r"(?:masih |sudah )(?:buka|tutup)",
            r"^(?:(?:kalau|hari|ya|and) )*(?:senin|selasa|rabu|kamis|jumat|sabtu|minggu|(?:mon|tues"
            r"|wednes|thurs|fri|satur|sun)day)s?(?: (?:kak|ya|bagaimana))*$",
            r"(?:hari ini|besok|sekarang)(?: masih)? (?:buka|tutup)(?: tidak)?",
            r"(?:toko|kedai)(?:nya)? (?:buka|tutup)(?: tidak)?|buka",
            r"(?:opening|business|store|shop|operating|your) hours|closing time",
            r"what time (?:do|are|is|does)(?: \S+){0,3}",
            r"(?:are|is|when are|when do)(?: \S+){1,2} (?:open|close|closed)(?: \S+){0,2}",
            r"open (?:today|now|until|till|on|tomorrow)(?: \S+)?",
        ),
    ),
    (
        Intent.ADDRESS,
        phrases(
            r"(?<!ubah )(?<!ganti )(?<!salah )(?:alamat|lokasi|location|address)"
            r"(?: (?:toko|kedai|lengkap|kamu|kalian|of your shop))?(?: (?:di mana|mana|apa))?",
            r"(?:toko|kedai|posisi|tempat|kalian|cabang)(?:nya)?(?: \S+)? di mana|cabang(?:nya)?",
            rf"di mana(?: {_SHOP}(?:nya)?)?|google maps?|gmaps|maps",
            rf"{_SHOP}(?:nya)? (?:sebelah|daerah|arah) mana|patokan(?:nya)?(?: apa)?",
            r"share ?loc(?:k|ation)?|located|how (?:do i|can i|to) (?:get|go) there",
            r"(?:physical|offline) (?:store|shop)|(?:toko|store)(?:nya)? (?:fisik|offline)(?:nya)?"
            r"|(?:where|how) (?:can|do) i (?:find|visit) (?:you|your (?:shop|store))",
            r"(?:so )?where (?:exactly|abouts?|is it|is that)(?: exactly)?",
            r"where (?:are you|is (?:the|your) (?:shop|store|place|cafe))(?: located)?",
        ),
    ),
    (
        Intent.DELIVERY,
        phrases(
            r"(?:berapa )?(?:ongkir|ongkos kirim|biaya kirim)(?:nya)?(?: ke(?: \S+){1,2}?)?"
            r"(?: berapa)?",
            r"(?:bisa |boleh )?(?:di)?(?:antar|anter)(?:kan|in)?(?: ke(?: \S+){1,2})?",
            r"(?:bisa )?kirim(?: ke(?: \S+){1,2})?|pengiriman|kurir|courier",
            r"(?:charge for )?(?:shipping|postage|delivery)"
            r"(?: (?:costs?|fees?|charges?))?(?: to(?: \S+){1,2})?",
            r"kapan(?: \S+)? (?:kirim|antar|sampai|tiba)(?:nya)?(?: rumah)?|when will it \S+",
            r"(?:sampai|tiba|datang)(?: \S+){0,2} (?:hari ini|besok|kapan|jam berapa)"
            r"|(?<!garansi )(?<!garansinya )(?<!tahan )(?<!awet )berapa (?:lama|hari)"
            r"(?: sampai| kirim)?"
            r"|how long (?:does|will) (?:it|delivery) take",
            r"same ?day|instant|next ?day|express",
            r"(?:can you )?(?:deliver|bring|send(?! (?:me|us) (?:your|the|a) )|(?<=you )ship)"
            r"(?:y)?(?: (?:it|them|this))?(?: to(?: \S+){1,3})?"
            r"|gofood|go-food|grabfood|shopeefood|gosend",
        ),
    ),
    (
        Intent.PAYMENT,
        phrases(
            r"(?:cara )?(?:bayar|pembayaran)(?:nya)?(?: (?:pakai|lewat|via|dengan|bagaimana))*"
            r"(?: \S+)?",
            r"(?:pakai |lewat |via |bisa )?(?:qris|transfer|gopay|ovo|dana|shopeepay|cash|tunai"
            r"|debit|cod|kartu kredit|credit card|rekening)",
            r"pay(?: (?:by|with|using|via))?(?: \S+)?|payment(?: methods?| options?)?",
            r"how (?:do|can) i pay",
        ),
    ),
    (
        Intent.PROMO,
        phrases(
            r"(?:kurangi|turunkan|turunin|murahin|murahkan)(?: \S+)? ?harga(?:nya)?|murahin"
            r"|murahkan|kurangi(?: (?:dong|lah|ya|deh|dikit|sedikit))+"
            r"|harga(?:nya)? (?:bisa |boleh )?(?:kurang|turun|nego)|gratis(?: \S+)?|free|bonus"
            r"|korting|promo(?:nya|si)?|diskon(?:nya)?|discounts?|potongan harga|voucher"
            r"|kupon|coupon",
            r"(?:ke)?mahal(?: amat| banget| ya)?(?: \S+)*"
            r"|(?:di )?(?:toko )?sebelah (?:cuma|lebih|hanya)(?: \S+)*"
            r"|too expensive|kalau (?:ambil|beli|borong) \S+"
            r"(?: bisa| boleh)?(?: kurang| murah)?(?: tidak)?",
            r"harga(?:nya)? (?:kasih |jadi )?\d+(?: saja| ya| dong| boleh)+|langganan(?:nya)?"
            r"|grosir(?:an)?|reseller|dropship(?:per)?|cashback|on sale"
            r"|special offers?|any deals?|boleh kurang|bisa kurang|nego",
        ),
    ),
)
