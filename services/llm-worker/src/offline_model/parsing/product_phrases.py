"""Patterns for product questions, matched against normalised text."""

from typing import Final

from offline_model.parsing.intents import Intent, Phrases, phrases

_REASON: Final = r"(?: (?:untuk|kalau|for|if)(?: [^\s,]+)+)?"
"""An optional purpose clause: "… buat laptop"."""

PRODUCT_PHRASES: Final[Phrases] = (
    (
        Intent.BROWSE,
        phrases(r"send (?:me|us) (?:your|the|a) (?:price ?list|menu|katalog|catalog(?:ue)?)"),
    ),
    (
        Intent.PHOTO,
        phrases(
            r"(?:(?:ada|minta|boleh|bisa|lihat|kirim|share|tolong) )*(?:foto|gambar|pict?)(?:nya)?"
            r"(?: (?:asli|aslinya|produk|barang|dong|ada|tidak))*",
            r"(?:(?:can i see|do you have|send me|show me|have you got) )?(?:(?:a|the|any|some) )*"
            r"(?:photo|picture)s?(?: of)?",
        ),
    ),
    (
        Intent.COMPARE,
        phrases(
            r"(?:lebih )?(?:mending(?:an)?|bagus(?:an)?|enak(?:an)?|baik(?:an)?|pilih|awet(?:an)?"
            rf"|worth it)(?: (?:ambil|beli|pilih))? (?:yang )?mana{_REASON}",
            r"(?:mending(?:an)?|baiknya|bagusan|enakan)(?: (?:ambil|beli|pilih))?"
            r"(?= .*\b(?:atau|apa)\b)",
            r"which (?:one |of them )?(?:is |would be |should i )(?:better|best|get|take|buy)"
            rf"{_REASON}"
            r"|should i (?:get|take|buy)(?= .*\bor\b)",
        ),
    ),
    (
        Intent.RECOMMEND,
        phrases(
            r"(?:ada |kasih |minta |your )?(?:rekomendasi(?:in|kan)?|recommend(?:ation)?s?"
            r"|saran(?:in|kan)?|suggest(?:ion)?s?)"
            r"(?: (?:menu|apa|dong|ya|some|something|anything))*",
            r"best ?-?sellers?|terlaris|paling (?:laku|laris|enak|favorit|populer)|andalan(?:nya)?",
            r"favorit(?:nya)?|favou?rites?|most popular|popular|signature",
            r"enaknya(?: \S+)? apa|apa(?: yang)? enak|yang enak(?: apa)?|what is good",
            r"what do (?:most )?people(?: usually)? (?:order|buy|get)",
            r"what do you recommend|what (?:should|must) (?:i|we) (?:try|get|order|buy|have)",
            r"(?:(?:yang|ada) )*(?:mirip|serupa|sejenis)(?: (?:apa|itu|ini|ada|saja))*"
            r"|alternatif(?:nya)?(?: apa)?|gantinya apa|(?:selain|pengganti) (?:itu|ini)(?: apa)?"
            r"|alternatives?|(?:any|some)thing similar",
            r"yang (?:paling |lebih )?(?:gampang|mudah|awet|tahan|aman|ringan|kuat|irit|hemat)"
            r"(?: \S+)? apa(?: saja)?",
            r"(?:yang )?(?:bagus|cocok|pas)(?:nya)?(?= untuk(?: \S+){1,4} apa(?:\s|$))",
            r"(?:yang )?(?:bagus|cocok)(?:nya)? apa(?: saja)?|apa (?:yang )?(?:bagus|cocok)",
        ),
    ),
    (
        Intent.ORDER,
        phrases(
            r"(?:(?:mau|ingin|boleh|bisa|saya) )*"
            r"(?:pesan|order|beli|checkout|ambil|booking)(?:kan|in)?",
            r"(?:i )?(?:want|would like|like) to (?:order|buy|get)",
            r"i would like(?= \d| one | two | three | a dozen )",
            r"(?:can|could|may) (?:i|we) (?:order|buy|get|have)|i will (?:take|have|get)",
            r"(?:place|make) an order|give me|buy|take",
        ),
    ),
    (
        Intent.BROWSE,
        phrases(
            r"^(?:\S+ , )?(?:yang |hari ini )*(?:ready|tersedia) apa saja",
            r"what (?:kind|sort|type) of (?:shop|store|place|business)|what is this (?:shop|place)"
            r"|(?:tell me )?about (?:your|the|this) (?:shop|store)|(?:toko|kedai) apa",
            r"what (?:are you|(?:\S+ ){1,3}do you(?: guys)?|do you guys|does (?:the|this|your) \S+)"
            r" (?:sell|offer|carry)(?:ing)?",
            r"what is (?:on offer|for sale|new)|what can i (?:buy|order|get)",
            r"anything new$|^ada yang baru$",
            r"(?:show me )?what is (?:available|in stok)(?: today| now)?$",
            r"how (?:expensive|much) (?:is|are) your (?:things|stuff|products|items|goods)",
            r"^(?:\S+ , )?(?:(?:kisaran|range) harga(?:nya)?|harga(?:nya)? mulai(?: dari)?)"
            r"(?: berapa)?|(?:what is )?(?:your |the )?price range|(?:what are )?your prices",
        ),
    ),
    (
        Intent.STOCK,
        phrases(
            r"(?:sisa )?stok(?: (?:masih|ada|berapa|ready|tersedia|sisa))*",
            r"(?:apa |is |are )?(?:masih ada|masih ready|ready|tersedia|in stok|out of stok"
            r"|available|sold out|masih sisa|sisa|sudah habis|habis)"
            r"(?: (?:stok|tidak|berapa))*",
            r"left|remaining",
        ),
    ),
    (Intent.BROWSE, phrases(r"daftar harga|price ?list|harga semua")),
    (
        Intent.PRICE,
        phrases(
            r"(?:harga |kena |jatuhnya )?berapa(?! (?:lama|hari|jam))"
            r"(?: (?:harga|duit|ya|sih|rupiah))*"
            r"|daftar harga|price list|harga",
            r"how much(?: (?:is|are|does|do|for))?(?: the| a| it| they)?(?: cost)?",
            r"prices?|costs?",
        ),
    ),
    (
        Intent.DETAILS,
        phrases(
            r"(?:itu|ini) apa|apa itu|apa sih|terbuat dari(?: apa)?|deskripsi(?:nya)?",
            r"(?:ada )?(?:isi|bahan|komposisi|rasa|ukuran|kandungan|warna|motif|varian|model"
            r"|size)(?:nya)?"
            r"(?: apa(?: saja)?| bagaimana| seperti apa)?",
            r"(?:what is )?(?:the )?difference(?: between)?(?: \S+)?"
            r"|(?:apa )?beda(?:nya)?(?: apa)?",
            r"(?:lihat |minta )?detail(?:nya|s)?",
            r"(?:tolong )?(?:jelaskan|jelasin|ceritakan|ceritain)",
            r"tell me (?:more )?about|more about|what is in|ingredients?|describe|made of",
            r"what is(?= \S+)(?! on)|halal(?: tidak)?|alergi|allerg\S+",
        ),
    ),
    (
        Intent.BROWSE,
        phrases(
            r"(?:lihat |minta |ada |boleh |cek |daftar |semua |the |your |see |full )*"
            r"(?:menu|katalog|catalog|catalogue|produk|products|item list)(?:nya)?"
            r"(?: (?:apa saja|nya|lengkap|list|please))*",
            r"(?:jual|punya|ada|jualan|tersedia)(?:nya)? apa(?: saja)?"
            r"(?: (?:di sini|kak|ya|nih))*",
            r"apa saja(?: yang)?(?: (?:ada|dijual|tersedia|kamu jual))?",
            r"what (?:else )?(?:do|can) you (?:have|sell|offer|serve|got)",
            r"what (?:have you got|is available)|what is on (?:the|your) menu",
            r"show me (?:everything|what you have)|see everything",
        ),
    ),
)
