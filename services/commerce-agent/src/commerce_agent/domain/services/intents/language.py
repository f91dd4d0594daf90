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
    abdi hoyong meser min mimin kk ka permisi assalamualaikum ongkir
    """
)
_MENU_WORDS = _words("kopi teh roti susu gula es panas dingin")
"""Indonesian, but also part of product names, which an English sentence quotes unchanged."""
_ENGLISH_GRAMMAR = _words("i we my is are does have can could would what which how")
"""Words of a whole English sentence; Indonesians mix in others, such as "order" or "no sugar"."""
_SENTENCE_WORDS = _ENGLISH_GRAMMAR | _words(
    "am was were do did has had you your will please want need where when why who"
)
"""English words that product names and addresses rarely have."""
_LOAN_WORDS = _words(
    """
    price cost stock order no yes yeah thanks thank hi hey good coffee tea bread milk sugar hot iced
    open close delivery in on best seller list shipping payment size chart refund
    """
)
"""English words that Indonesians mix in."""
_ENGLISH = (_SENTENCE_WORDS | _LOAN_WORDS) | _words(
    """
    the a an and or much many available it hello morning afternoon evening like buy send pay not
    with without for of to at this that there any some one two three cheap recommend today tomorrow
    got sell about tell me speak human agent deliver cheapest opening hours address located
    recommendation recommendations returns policy methods options show looking anything something
    prices catalogue discounts hiya greetings help just browsing fee under from anyone cards range
    """
)
_WORD = re.compile(r"(?<![a-z0-9])[a-z]+(?![a-z0-9])")
_HOUSE = re.compile(r"\b(?:no|blok|block)\b\.? *\w+")
"""A house or block number, whose "no" must not count as English."""
_ENGLISH_GREETING = re.compile(r"good (?:morning|afternoon|evening)\W*", re.IGNORECASE)
_SHORT_GREETING = re.compile(r"\W*(?:hi+|hey+|hello+|yo)\W*", re.IGNORECASE)
_ENGLISH_QUESTION = re.compile(r"\W*(?:what|which|how|where|when|who)\b", re.IGNORECASE)
_FORM_LINE = re.compile(r"^[^\n:=]{1,30}[:=](?![/\d)]).*$", re.MULTILINE)
_NAME = re.compile(r"(?<=[\w,] )(?!I\b)[A-Z][a-z]*\b")
"""A capitalised word inside a sentence: part of a product's name or an address."""


_SPOKEN = ("id", "en")


def choose_language(
    customer: str | None,
    recent: Iterable[str],
    shop: str,
    *,
    default: str | None = None,
) -> str:
    """Choose the customer's stored language, else that of their messages, else the shop's.

    ``recent`` holds their messages, newest first; the first with clear evidence decides. Without
    any, ``default`` decides, or else a few English words such as "hi", or else the shop.
    """
    if customer in _SPOKEN:
        return customer
    own = shop if shop in _SPOKEN else _SPOKEN[0]
    texts = list(recent)
    if language := next(filter(None, (_clear_language(text, own) for text in texts)), default):
        return language
    return "en" if any(map(_is_short_english, texts)) else own


def _is_short_english(text: str) -> bool:
    """Check for English that is too short to change a chat's language: "hi", "menu please"."""
    prose = _HOUSE.sub(" ", text.lower().replace("thank you", ""))
    words = {word for word in _WORD.findall(prose) if len(word) > 1}
    is_english = words & (_ENGLISH - _LOAN_WORDS) and words.isdisjoint(_INDONESIAN | _MENU_WORDS)
    is_mostly_known = len(words - _ENGLISH) < max(len(words & _ENGLISH), 2)
    is_no_name = is_mostly_known or _ENGLISH_QUESTION.match(text)
    return bool(_SHORT_GREETING.fullmatch(text) or (is_english and is_no_name))


def _clear_language(text: str, shop: str) -> str | None:
    """Detect a language without forms, names and loan words. Leaving the shop's takes more."""
    if _ENGLISH_GREETING.fullmatch(text):
        return "en"
    prose, fields = _FORM_LINE.subn("", text)
    prose = _NAME.sub("", prose if fields > 1 else text)
    words = set(_WORD.findall(_HOUSE.sub(" ", prose.lower().replace("thank you", ""))))
    found = {"id": words & _INDONESIAN, "en": (words & _ENGLISH) - _LOAN_WORDS}
    if len(found["id"]) == len(found["en"]):
        return None
    language = max(found, key=lambda each: len(found[each]))
    minimum = 3 if language == "en" and words.isdisjoint(_SENTENCE_WORDS) else 2
    return language if language == shop or len(found[language]) >= minimum else None
