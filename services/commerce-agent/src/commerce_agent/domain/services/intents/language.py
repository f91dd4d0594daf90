"""Detection of the language in which to answer a customer."""

import re
from collections.abc import Iterable


def _words(text: str) -> frozenset[str]:
    return frozenset(text.split())


_INDONESIAN = _words(
    """
    apa ada yang yg dan atau di ke dari untuk utk buat ini itu saya aku kamu anda kak kakak mas mbak
    pak bu bang gan sis halo hai selamat pagi siang sore malam berapa brp harga stok stoknya ready
    mau pesan beli ambil kirim bayar tidak tdk nggak ngga gak ga enggak bukan belum blm sudah udah
    udh bisa boleh tolong mohon terima kasih makasih makasi trims dong donk ya iya kok sih deh nih
    tuh aja saja lagi juga jg dengan dgn kalau kalo klo gimana bagaimana mana kapan kenapa siapa
    enak murah mahal rekomendasi punya jual satu dua tiga
    empat lima alamat buka tutup jam hari besok bapak ibu masih bikin kasih toko barang produk
    siji loro telu papat limo sing nang ning karo wae piro pira pinten monggo nuwun suwun matur
    nggih njih iki kuwi arep tumbas hiji tilu opat weh teu moal sabaraha mangga nuhun leres muhun
    abdi hoyong meser
    """
)
_ENGLISH = _words(
    """
    the a an and or is are am was were do does did have has had what which how much many price cost
    stock available i you we it my your can could will would please thanks thank hello hi hey good
    morning afternoon evening want need like buy order send pay not no yes yeah with without for of
    to in on at this that there any some one two three coffee tea bread milk sugar hot iced cheap
    recommend open close today tomorrow where when why who got sell about tell me speak human agent
    delivery deliver
    """
)
_MENU_WORDS = _words("kopi teh roti susu gula es panas dingin")
"""Indonesian, but also part of product names, which an English sentence quotes unchanged."""
_ENGLISH_GRAMMAR = _words("i we my is are does have can could would what which how")
"""Words of a whole English sentence; Indonesians mix in others, such as "order" or "no sugar"."""
_WORD = re.compile(r"(?<![a-z0-9])[a-z]+(?![a-z0-9])")
_HOUSE = re.compile(r"\b(?:no|blok|block)\b\.? *\w+")
"""A house or block number, whose "no" must not count as English."""


def choose_language(
    customer: str | None,
    recent: Iterable[str],
    shop: str,
    *,
    spoken: tuple[str, ...] = ("id", "en"),
) -> str:
    """Choose the customer's stored language, else that of their messages, else the shop's.

    ``recent`` holds their messages, newest first; the first with a detectable language decides.
    """
    if customer in spoken:
        return customer
    for text in recent:
        if (detected := detect_language(text)) is not None:
            return detected
    return shop if shop in spoken else spoken[0]


def detect_language(text: str) -> str | None:
    """Return ``id`` or ``en``, or ``None`` if the text is inconclusive ("ok", "2 americano")."""
    words = _WORD.findall(_HOUSE.sub(" ", text.lower()))
    indonesian = sum(word in _INDONESIAN for word in words)
    if _ENGLISH_GRAMMAR.isdisjoint(words):
        indonesian += sum(word in _MENU_WORDS for word in words)
    english = sum(word in _ENGLISH for word in words)
    if indonesian == english:
        return None
    return "id" if indonesian > english else "en"
