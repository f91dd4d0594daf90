"""Tokenization of product search queries, with stop word removal."""

import re
import unicodedata
from collections.abc import Container

MAX_QUERY_WORDS = 10
"""Only the first words of a long query are used."""

_MAX_TEXT_LENGTH = 500
_WORD = re.compile(r"[^\W_]+")
_SEGMENT = re.compile(r"[0-9]+|[^\W0-9_]+")
_PRICE = re.compile(r"\d+(rb|rbu|ribu|k|jt|juta)")

_INDONESIAN = """
    ada adakah ga gak gk nggak enggak ngga tidak tdk engga kah ya yah y iya yaa dong donk deh sih
    nih tuh kok lah kan loh lho aja saja sj doang kak kakak ka min admin gan sis bro bang mas mbak
    mba bu pak bos halo hallo hai selamat pagi siang sore malam assalamualaikum permisi punten misi
    tolong tlg mohon boleh bole bisa bs mau mw pengen pengin pingin ingin minta pesan pesen order
    beli bli ambil cari nyari cariin lihat liat tampilkan kasih kirim info tanya nanya tanyain jual
    dijual jualan menjual sedia tersedia ready redi stok habis kosong masih msh sisa harga harganya
    hrg berapa berapaan brp brpa brapa berape murah termurah mahal apa apakah apaan ap mana siapa
    kapan gimana gmn bagaimana kenapa yang yg itu itunya ini di ke dari dr dan dgn dengan untuk utk
    buat bt sama sm atau ato juga jg lagi lg dulu dl saya sy aku ak gue gw kita kami kamu anda nya
    semua smua daftar menu produk katalog jenis macam pilihan varian rekomendasi rekomen saran
    favorit terlaris populer enak enaknya paling terbaik apapun lain lainnya sekarang skrg hari ni
    satu dua tiga empat lima buah pcs pc porsi bungkus kalian sini disini
"""
_ENGLISH = """
    hi hello hey do does you have any some is are was there the a an of in on at to for me my i we
    us please pls plz how much many what whats which who when where can could would should want
    wanna need like get buy sell selling show tell give see look looking find got it its this that
    these those and or with price prices cost costs available availability stock left cheap
    cheapest best popular favourite favorite recommend recommendation recommendations items product
    products list catalog catalogue thanks thank im d s m t ve your here
"""
STOP_WORDS = frozenset(f"{_INDONESIAN} {_ENGLISH}".split())
"""Indonesian and English chat words that do not name a product."""


def words_of(text: str) -> list[str]:
    """Tokenize a text into case-folded words without accents or punctuation."""
    return _WORD.findall(_plain(text[:_MAX_TEXT_LENGTH]))


def segments_of(text: str) -> list[str]:
    """Split a text into runs of letters and of digits, so that "128GB" equals "128 gb"."""
    return _SEGMENT.findall(text)


def spellings_of(text: str) -> list[tuple[str, str]]:
    """Return each word of a text as a pair of its written and its normalized form."""
    if text.isascii():
        return [(word, word) for word in words_of(text)]
    written = _WORD.findall(unicodedata.normalize("NFC", text[:_MAX_TEXT_LENGTH]).casefold())
    return [(word, plain) for word in written for plain in words_of(word)]


def extract_query_terms(query: str, known: Container[str] = frozenset()) -> list[str]:
    """Return a query's distinct search words, in order.

    ``known`` is the catalogue's vocabulary. Numbers count only if they are in it. If only stop
    words remain, those in the vocabulary are used.
    """
    words = [_singular(word, known) for word in words_of(query)]
    wanted = [
        word
        for word in words
        if word not in STOP_WORDS
        and not _PRICE.fullmatch(word)
        and (not word.isdigit() or word in known)
    ]
    terms = wanted or [word for word in words if word in known]
    return list(dict.fromkeys(terms))[:MAX_QUERY_WORDS]


def _singular(word: str, known: Container[str]) -> str:
    """Remove the chat plural suffix: "kue2" is short for "kue-kue" (cakes)."""
    if word.endswith("2") and word[:-1].isalpha() and word not in known:
        return word[:-1]
    return word


def _plain(text: str) -> str:
    if text.isascii():
        return text.lower()
    folded = unicodedata.normalize("NFKD", text.casefold())
    return "".join(c for c in folded if not unicodedata.combining(c))
