"""Search terms of Indonesian and English text: stop words, stems and synonyms.

Stored passages are indexed with `index_terms`, so changing it needs a migration that indexes them
again. Synonyms and generic words apply to queries only and may change freely.
"""

import re
import unicodedata
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import lru_cache
from importlib import resources
from typing import Final

from commerce_agent.domain.services.search.vocabulary import phonetic_key

MAX_QUERY_WORDS: Final = 30
"""The index reports matched words as the bits of a 32-bit integer."""
_MAX_WORD_LENGTH: Final = 40
_MIN_STEM_LENGTH: Final = 4
_STEM_WEIGHT: Final = 0.8
_SYNONYM_WEIGHT: Final = 0.7
_GENERIC_WEIGHT: Final = 0.5

_WORD: Final = re.compile(r"[^\W_]+")
_ACCENTS: Final = re.compile("[\u0300-\u036f\u00ad]")
_WRITTEN_APART: Final = re.compile(r"\b(wi|di|ke|take|dine|e)[ -](fi|mana|away|in|wallet|mail)\b")
_GREETING: Final = re.compile(
    r"\b(?:selamat|met|good) (?:pagi|siang|sore|malam|morning|afternoon|evening)\b|terima ?kasih"
    r"|^\W*(?:pagi|siang|sore|malam)\b(?= ?(?:,|kak|min))"
)
_CLITIC: Final = re.compile(r"(?:nya)?(?:kah|lah|pun)$|nya$|(?<=[a-z]{3})2$")
_SUFFIXES: Final = ("kan", "an", "in", "i", "ing", "ed", "es", "s", "able")
_PREFIXES: Final = (
    (re.compile(r"(?:mem|di)?per|ber|ter|di|ke"), ("",)),
    (re.compile(r"(?:me|pe)?ng(?=[aiueo])"), ("", "k")),
    (re.compile(r"(?:me|pe)ng(?=[ghk])"), ("",)),
    (re.compile(r"(?:me|pe)?ny(?=[aiueo])"), ("s",)),
    (re.compile(r"(?:me|pe)m(?=[aiueo])"), ("m", "p")),
    (re.compile(r"(?:me|pe)n(?=[aiueo])"), ("n", "t")),
    (re.compile(r"(?:me|pe)(?:m(?=[bfp])|n(?=[cdjstz])|(?=[lrwy]))"), ("",)),
)
"""Indonesian prefixes, each with the first letters of the stem that it may have replaced."""

_STOP_WORDS: Final = frozenset(
    """
    ada adakah adalah ga gak gk nggak enggak ngga tidak tdk engga tak kah ya yah y iya yaa dong
    donk deh sih nih tuh kok lah kan loh lho aja saja sj doang kak kakak ka kk min admin gan sis
    bro bang mas mbak mba bu pak halo hallo hai assalamualaikum permisi punten tolong tlg mohon
    maaf makasih mau mw pengen pengin pingin ingin apa apakah apaan ap siapa siapakah berapa
    berapakah brp brapa gimana gmn bagaimana bagaimanakah kenapa mengapa yang yg itu ini di ke dari
    dr dan dgn dengan untuk utk buat sama atau ato juga jg lagi lg dulu saya sy aku gue gw kita
    kami kamu kalian anda nya pada oleh akan sudah udah udh telah kalau kalo klo kl jika bila tapi
    tetapi karena soalnya jadi sini disini situ disitu sana disana kesana tersebut para sebagai
    dalam emang memang kira oh oke ok eh btw nanya tanya bisa bs bisakah boleh bolehkah
    hi hello hey do does did you your yours have has had any some is are am was were be there the a
    an of in on at to for me my i we us our please pls plz how what whats which who can could would
    should will may it its this that these those and or with if but so about from by as here thanks
    thank im d s m t ll ve re don not no guys
    """.split()  # noqa: SIM905
)
_GENERIC_WORDS: Final = frozenset(
    """
    dimana dmn dimanakah mana manakah kemana kapan kapankah toko kedai kafe cafe warung tempat
    barang menu makanan minuman pakai pake pakek via lewat cara info informasi soal tentang semua
    sedia tersedia punya terima dapat dapet minta kasih tahu tau masih banget sekali lama banyak
    sampai sampe hari sekarang nanti besok bawa perlu harus biasa biasanya beneran benar nama pas
    misal misalnya ternyata lain produk beli pesan pesen order pesanan orderan
    where when shop store place product products item items food drink drinks use get got want need
    like know tell much many long available offer accept take bring all today now tomorrow policy
    buy way possible allowed
    """.split()  # noqa: SIM905
)
"""Words that help to rank passages but do not say what a question is about."""


@dataclass(frozen=True, slots=True)
class QueryWord:
    """A word of a query, which any of its weighted terms can match."""

    text: str
    terms: Mapping[str, float]
    is_generic: bool = False


def content_words(text: str) -> list[str]:
    """Return a text's words in order, case-folded and without accents or stop words."""
    plain = _ACCENTS.sub("", unicodedata.normalize("NFKD", text.casefold()))
    words = _WORD.findall(_WRITTEN_APART.sub(r"\1\2", plain))
    return [word[:_MAX_WORD_LENGTH] for word in words if word not in _STOP_WORDS]


@lru_cache(maxsize=20_000)
def index_terms(word: str) -> tuple[str, ...]:
    """Return the terms under which a word is found: itself first, then its possible stems.

    Without a dictionary, "pengiriman" may come from "kirim" or "irim", so both are indexed.
    """
    if not (base := _without_clitic(word)).isalpha():
        return (word,)
    return tuple(dict.fromkeys(map(phonetic_key, (base, word, *_stems(base)))))


def query_words(query: str) -> list[QueryWord]:
    """Return the distinct words of a query, each with its stems and synonyms."""
    words = {
        index_terms(word)[0]: word
        for word in content_words(_GREETING.sub(" ", query.casefold()))
        if _without_clitic(word) not in _STOP_WORDS
    }
    return [_query_word(word) for word in list(words.values())[:MAX_QUERY_WORDS]]


def topic_of(question: str) -> str:
    """Return a key that is the same for rewordings such as "Ada wifi?" and "wifinya ada ga kak"."""
    return " ".join(sorted(index_terms(word.text)[0] for word in query_words(question)))


def _query_word(word: str) -> QueryWord:
    own = index_terms(word)
    terms = {synonym: _SYNONYM_WEIGHT for term in own for synonym in _SYNONYMS.get(term, ())}
    terms |= dict.fromkeys(own, _STEM_WEIGHT) | {own[0]: 1.0}
    base = _without_clitic(word)
    if base not in _GENERIC_WORDS:
        return QueryWord(base, terms)
    terms = {term: weight * _GENERIC_WEIGHT for term, weight in terms.items()}
    return QueryWord(base, terms, is_generic=True)


def _without_clitic(word: str) -> str:
    base = _CLITIC.sub("", word)
    return base if len(base) >= _MIN_STEM_LENGTH - 1 else word


def _stems(word: str) -> Iterator[str]:
    for form in (word, *_without_suffix(word)):
        stems = [form]
        for prefix, initials in _PREFIXES:
            if match := prefix.match(form):
                stems += [initial + form[match.end() :] for initial in initials]
        yield from (stem for stem in stems if len(stem) >= _MIN_STEM_LENGTH)


def _without_suffix(word: str) -> Iterator[str]:
    for suffix in _SUFFIXES:
        if word.endswith(suffix):
            yield word.removesuffix(suffix)
            if suffix in ("ing", "ed"):
                yield f"{word.removesuffix(suffix)}e"


def _load_synonyms() -> dict[str, set[str]]:
    synonyms: dict[str, set[str]] = {}
    for line in (
        resources.files(__package__).joinpath("synonyms.txt").read_text("utf-8").split("\n")
    ):
        group = {index_terms(word)[0] for word in line.partition("#")[0].split()}
        for term in group:
            synonyms.setdefault(term, set()).update(group)
    return synonyms


_SYNONYMS: Final = _load_synonyms()
