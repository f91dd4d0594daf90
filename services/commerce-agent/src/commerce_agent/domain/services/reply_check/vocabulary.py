"""The Indonesian and English word classes that several parts of the reply check share."""

import re
from functools import lru_cache

AMOUNT_MASK = "¤"
"""Stands for an amount in a clause's text."""
MASKS = "■¤"


def words(alternatives: str) -> re.Pattern[str]:
    """Compile alternatives that match whole words. Write a space as ``\\s``."""
    return re.compile(rf"(?<!\w)(?:{alternatives})(?!\w)", re.IGNORECASE | re.VERBOSE)


NOT = words(
    r"""tidak | tak | tdk | n?g+a+k? | e?ngg?ak? | gk | belum | be?lom | blum | blm
    | bukan | jangan | gagal
    | not | no | never | none | nothing | cannot | unable | \w+n't | failed"""
)
DONE = words(r"sudah | udah | udh | sdh | dah | telah | berhasil | resmi | barusan | baru\ssaja")
"""The Indonesian perfective."""
MONEY = words(
    r"""pembayaran\w* | bayaran\w* | (?:ku|di)?transfer\w*(?!-proof|\s(?:data|file))
    | tf\w* | trf | uang\w* | dana(?!u)\w*
    | duit\w* | tagihan\w* | transaksi\w* | pelunasan\w* | dp | nominal\w* | saldo\w* | bayar\w*
    | byr | qris | gopay | ovo | shopeepay | va | kiriman\suang
    | payments? | money | funds? | paid | pay | transaction | deposit | invoice | bill"""
)
SHIPPING = words(
    r"""ongkir\w* | ongkos\w* | (?:biaya|tarif)\s(?:kirim|antar|peng(?:iriman|antaran)|kurir)\w*
    | pengiriman\w* | pengantaran\w* | antar(?=\sgratis) | shipping | delivery | postage"""
)
DISCOUNT = words(
    r"""diskon\w* | disc | discount\w* | potongan\w* | korting | cash\s?back | promo\w* | voucher\w*
    | kupon\w* | coupons? | harga\s(?:spesial|khusus|teman) | special\sprice"""
)
DEPOSIT = words(r"dp(?:-?nya)? | uang\smuka\w* | deposit\w* | down\spayment | panjar")
PERCENT = re.compile(r"(?<![\d.,])(\d{1,3}(?:[.,]\d{1,2})?)\s?(?:%|per[sc]ent?\b)", re.IGNORECASE)
UNIT = r"""(?:pcs?|buah|biji|porsi|cups?|gelas|packs?|pak|bungkus|botol|loyang|potong|slices?|box
    |boxes|kotak|dus|lusin|pax|units?|pieces?|items?|bags?|bottles?|pasang|pairs?|lembar|toples|sets?|ekor
    |keping|batang)"""

_FILLER_TEXT = """
    bang abang gan bos om ibu bapak bun bunda sist yaaa
    kak kakak ka kk sis bro bu pak mas mbak min ya yaa yah iya nih sih kok lho loh deh dong aja saja
    doang kan oke ok okay baik siap sip maaf mohon wah tenang hehe alhamdulillah yes sure sorry well
    great good done please unfortunately sayangnya sayang yang yg itu ini tersebut untuk utk buat di
    ke dari dan atau dengan sama juga pun per tiap setiap kami kita saya aku anda kamu mu nya ada
    masih sedang lagi lg sudah udah udh sdh dah telah belum blm tidak gak ga nggak saat sekarang
    hari cuma cuman hanya jadi adalah yaitu sebesar seharga senilai harga dijual dibanderol satu
    satuan kalau kalo tapi mau ambil beli pesan ukuran size varian warna rasa versi semua banget
    biaya stok stock sisa tinggal tersisa the a an is are was it its s that this these those one of
    for at to in on and or but we i you your our they re ve ll have has had be been only just now
    still currently right today each all as too also though price priced cost come would will with
    not no t left there here x pc pcs buah cup porsi piece unit item rp
"""
_FILLERS = frozenset(_FILLER_TEXT.split())
_SYNONYMS = {
    "hot": "panas",
    "iced": "dingin",
    "coklat": "cokelat",
    "chocolate": "cokelat",
    "cheese": "keju",
    "butter": "mentega",
    "black": "hitam",
    "white": "putih",
    "besar": "large",
    "reguler": "regular",
}
_WORD = re.compile(r"[^\W\d_]+")


@lru_cache(maxsize=8192)
def stem(word: str) -> str:
    """Reduce a word so that "donatnya" and "donat", or "mugs" and "mug", compare equal."""
    word = word.lower()
    if len(word) > 4:
        word = word.removesuffix("nya")
    word = _SYNONYMS.get(word, word)
    if word.endswith(("xes", "ches", "shes", "sses")):
        return word.removesuffix("es")
    return word.removesuffix("s") if len(word) > 3 else word


def is_filler(word: str) -> bool:
    """Check whether a word names no subject: a particle, a pronoun, "price", "only"."""
    return word.lower() in _FILLERS or stem(word) in _FILLERS


def content_words(text: str) -> frozenset[str]:
    """Return the stems of the words that say what a text is about."""
    return frozenset(stem(word) for word in _WORD.findall(text) if not is_filler(word))
